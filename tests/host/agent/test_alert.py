# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha-alert sends JSON to a recipient, whose address no other user sees."""
import http.server
import json
import os
import subprocess
import tempfile
import threading
import unittest

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick


ALERT = f"{CHECKOUT}/packaging/alerts/gaussha-alert"
# Notes its arguments, which ps shows, and does its work.
CURL = """#!/bin/sh
printf '%s\\n' "$@" >"${0%/*}/arguments"
exec /usr/bin/curl "$@"
"""


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):  # noqa: N802
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.received.append((self.path, json.loads(body)))
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


class Alert(unittest.TestCase):
    def setUp(self):
        # pylint: disable-next=consider-using-with
        self.directory = tempfile.TemporaryDirectory()
        self.addCleanup(self.directory.cleanup)
        with open(f"{self.directory.name}/curl", "w", encoding="ascii") as file:
            file.write(CURL)
        os.chmod(file.name, 0o755)
        self.server = http.server.HTTPServer(("127.0.0.1", 0), Receiver)
        self.server.received = []
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def test_the_recipient_s_address_is_no_argument(self):
        path = '/hook?token=a"b\\c'
        done = subprocess.run(
            [ALERT], env={"PATH": f"{self.directory.name}:/usr/bin:/bin",
                          "CRM_alert_kind": "node", "CRM_alert_node": "n1",
                          "CRM_alert_desc": "lost", "CRM_alert_recipient":
                          f"http://127.0.0.1:{self.server.server_port}{path}"},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            text=True, timeout=60, check=False)
        self.assertEqual((done.returncode, done.stdout), (0, ""))
        (called, said), = self.server.received
        self.assertEqual((called, said["text"]), (path, "node n1 is lost"))
        with open(f"{self.directory.name}/arguments", encoding="utf-8") as file:
            self.assertNotIn("token", file.read())

    def told(self, own="n2", **event):
        """The message that the node `own` sends, while n1 is the primary."""
        place = self.directory.name
        with open(f"{place}/db.alerts", "w", encoding="ascii") as file:
            file.write("cluster sales\npromotions\nprimary n1\n")
        with open(f"{place}/crm_node", "w", encoding="ascii") as file:
            file.write(f'#!/bin/sh\n[ "$1" = --name ] && echo {own} || echo "n4 n3 n2 "\n')
        os.chmod(file.name, 0o755)
        subprocess.run([ALERT], timeout=60, check=True, env={
            "PATH": f"{place}:/usr/bin:/bin", "GAUSSHA_RUN_DIRECTORY": place,
            "GAUSSHA_TEXT": event.pop("text", ""),
            "CRM_alert_recipient": f"http://127.0.0.1:{self.server.server_port}/",
            **{f"CRM_alert_{name}": value for name, value in event.items()}})
        return self.server.received.pop()[1] if self.server.received else None

    def test_the_keeper_s_message_replaces_pacemaker_s_about_the_primary(self):
        self.assertIsNone(self.told(kind="node", node="n1", desc="lost"))
        self.assertIsNone(self.told(kind="fencing", node="n1", desc="OK", rc="0"))
        self.assertIsNone(self.told(kind="resource", node="n2", rsc="db", task="promote"))
        self.assertIsNone(self.told(kind="resource", node="n1", rsc="db", task="monitor", rc="7",
                                    desc="not running"))
        said = self.told(kind="failover", node="n2", rsc="db", text='a "b"\nc')
        self.assertEqual((said["text"], said["cluster_name"], said["kind"]),
                         ('sales: db: a "b" c', "sales", "failover"))

    def test_other_events_are_sent_by_one_node(self):
        self.assertEqual(self.told(kind="node", node="n3", desc="lost")["text"],
                         "sales: node n3 is lost")
        self.assertIsNone(self.told("n4", kind="node", node="n3", desc="lost"))
        self.assertEqual(self.told(kind="fencing", node="n1", desc="Error", rc="1")["text"],
                         "sales: node n1 could not be fenced: Error")
        self.assertEqual(self.told(kind="resource", node="n1", rsc="ip", task="monitor", rc="7",
                                   desc="not running")["text"],
                         "sales: monitor of ip failed on n1: not running")
