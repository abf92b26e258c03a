# SPDX-License-Identifier: GPL-2.0-or-later
"""gauss/ against living servers: a primary and its standby, both doubles.

Needs root, so that the change of user for a connect is seen to work.
"""
import os
import signal
import subprocess
import tempfile
import time
import unittest

import pytest

from tests.host.agent.opengauss_bed import install_driver
from tests.lab.double.bed import (
    AS_OWNER, BASE_PORT, ENVIRONMENT, HOME, OWNER, PSQL, copy_template, install, print_logs)
from tests.harness import speed
from tests.harness.one_host import wait_for

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]


class Bed:
    """n1 is the primary, and n2 streams from it."""

    def __init__(self):
        install()
        self.top = tempfile.mkdtemp(prefix="gauss-double-")
        os.chmod(self.top, 0o755)
        self.probe_path = self.path("gauss_probe")
        install_driver(self.probe_path)
        os.mkdir(self.path("data"))
        os.chown(self.path("data"), OWNER.pw_uid, OWNER.pw_gid)
        for number in (1, 2):
            self.make(number)
        self.tool("gs_ctl", "start", "-W", "-D", self.datadir(1), "-M", "primary")
        wait_for("n1 answers", lambda: self.probe(1, "state")[0])
        self.tool("gs_ctl", "start", "-W", "-D", self.datadir(2), "-M", "standby")
        wait_for("n2 streams", lambda: self.streams(2) and
                 self.probe(1, "senders")[1].get("state") == "Streaming")

    def path(self, name):
        return os.path.join(self.top, name)

    def datadir(self, number):
        return self.path(f"data/n{number}")

    def tool(self, *words):
        done = subprocess.run([*AS_OWNER, f"{HOME}/bin/{words[0]}", *words[1:]], env=ENVIRONMENT,
                              stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, timeout=90, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{' '.join(words)}: {done.stdout}")

    def make(self, number):
        copy_template(self.datadir(number))
        hba = os.path.join(self.datadir(number), "pg_hba.conf")
        with open(hba, encoding="utf-8") as file:
            rules = file.read()
        with open(hba, "w", encoding="utf-8") as file:
            file.write("local all app md5\n" + rules)
        mine, other = BASE_PORT + 20 * number, BASE_PORT + 20 * (3 - number)
        with open(os.path.join(self.datadir(number), "postgresql.conf"), "a",
                  encoding="utf-8") as file:
            file.write(f"""
port = {mine}
password_encryption_type = 1
unix_socket_directory = '{self.path("data")}'
application_name = 'n{number}'
synchronous_standby_names = ''
replconninfo1 = 'localhost=127.0.0.1 localport={mine + 1} \
remotehost=127.0.0.1 remoteport={other + 1}'
""")

    def probe(self, number, verb, *arguments, ms=10000):
        """(succeeded, {key: value}, seconds) of one call."""
        begun = time.monotonic()
        done = subprocess.run(
            [self.probe_path, self.datadir(number), HOME, str(ms), verb, *arguments],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, timeout=60,
            check=False)
        found = dict(line.partition("=")[::2] for line in done.stdout.splitlines())
        return done.returncode == 0, found, time.monotonic() - begun

    def pid(self, number):
        return int(self.probe(number, "find")[1]["pid"])

    def streams(self, number):
        well, state, _ = self.probe(number, "state")
        return well and state["role"] == "Standby" and state["receiving"] == "1"


class OnTheDouble(unittest.TestCase):
    def setUp(self):
        self.bed = Bed()
        self.addCleanup(print_logs, self.bed.path("data/*/pg_log/*.log"))

    def ask(self, number, verb, *arguments, ms=10000):
        well, found, _ = self.bed.probe(number, verb, *arguments, ms=ms)
        self.assertTrue(well, found)
        return found

    def test_a_primary_and_its_standby_say_what_they_are(self):
        primary = self.ask(1, "state")
        self.assertEqual("Primary", primary["role"])
        self.assertEqual("Normal", primary["db_state"])
        self.assertNotEqual("0/0", primary["lsn"])
        standby = self.ask(2, "state")
        self.assertEqual("Standby", standby["role"])
        self.assertEqual("127.0.0.1", standby["upstream"])
        self.assertEqual("1", standby["receiving"])

    def test_after_a_connect_we_are_who_we_were(self):
        self.assertEqual("0", self.ask(1, "state")["euid"])

    def test_a_peer_is_asked_over_its_ha_port(self):
        self.assertEqual("Primary", self.ask(2, "peer")["role"])

    def test_a_primary_names_its_standby(self):
        senders = self.ask(1, "senders")
        self.assertEqual("1", senders["senders"])
        self.assertEqual("n2", senders["name"])
        self.assertEqual("Streaming", senders["state"])

    def test_a_setting_that_is_altered_is_in_force_at_once(self):
        self.ask(1, "alter", "synchronous_standby_names", "ANY 1 (n2)")
        wait_for("the reload", lambda: self.ask(
            1, "setting", "synchronous_standby_names")["value"] == "ANY 1 (n2)")
        wait_for("the quorum", lambda: self.ask(
            1, "senders")["sync_state"] == "Quorum")
        self.ask(1, "alter", "synchronous_standby_names", "")

    def test_queries_that_prune_a_page_do_not_wait_for_a_standby(self):
        self.ask(1, "alter", "synchronous_standby_names", "ANY 1 (nobody)")
        wait_for("the reload", lambda: self.ask(1, "senders")["sync_state"] == "Async" and self.ask(
            1, "setting", "synchronous_standby_names")["value"] == "ANY 1 (nobody)")
        with open(f"{self.bed.datadir(1)}/.double/reads_prune", "w", encoding="ascii"):
            pass
        self.assertEqual("Primary", self.ask(1, "state")["role"])
        self.assertEqual("Primary", self.ask(2, "peer")["role"])
        self.assertEqual("n2", self.ask(1, "senders")["name"])
        self.assertEqual("on", self.ask(1, "setting", "synchronous_commit")["value"])

    def test_booleans_may_be_numbers(self):
        """As a database made with dbcompatibility=B prints them."""
        printed = "set allow_system_table_mods = on; " \
            "update pg_type set typoutput = '{}'::regproc where typname = 'bool'"
        try:
            for function in ("boolout", "int4out"):
                self.ask(1, "tell", printed.format(function))
                self.assertEqual("1", self.ask(1, "drain")["repairs_pages"], function)
        finally:
            self.ask(1, "tell", printed.format("boolout"))

    def test_a_client_that_calls_itself_gs_clean_counts_as_a_client(self):
        self.ask(1, "tell", "create user app password 'Gauss@1234'")
        self.assertEqual("0", self.ask(1, "drain")["clients"])
        environment = {"PATH": os.environ["PATH"], "PGAPPNAME": "gs_clean",
                       "PGPASSWORD": "Gauss@1234"}
        with subprocess.Popen(
                [PSQL, "-X", "-h", self.bed.path("data"), "-p", str(BASE_PORT + 20), "-U", "app",
                 "postgres", "-c", "select pg_sleep(100)"], env=environment) as client:
            try:
                wait_for("the client counts", lambda: self.ask(1, "drain")["clients"] == "1")
            finally:
                client.terminate()

    def test_the_control_file_of_both_has_one_identifier(self):
        first, second = self.ask(1, "control"), self.ask(2, "control")
        self.assertEqual("in production", first["state"])
        self.assertEqual("in archive recovery", second["state"])
        self.assertEqual(first["system_identifier"], second["system_identifier"])

    @pytest.mark.speed
    def test_a_stopped_server_costs_the_deadline_and_no_more(self):
        pid = self.bed.pid(2)
        os.kill(pid, signal.SIGSTOP)
        well, found, seconds = self.bed.probe(2, "state", ms=500)
        self.assertFalse(well)
        self.assertEqual("no answer", found["failure"])
        speed.limit(seconds, 1.5, "the query")
        well, found, _ = self.bed.probe(2, "find")
        self.assertEqual(("running", "1"), (found["presence"], found["stuck"]))
        os.kill(pid, signal.SIGCONT)

    def test_without_a_primary_a_standby_says_where_its_wal_ends(self):
        self.ask(1, "kill", ms=5000)
        state = wait_for("the end of the redo", lambda: (
            lambda s: s if s["receiving"] == "0" and s["replayed_all"] == "1" else None)(
                self.ask(2, "state")))
        self.assertEqual("Need repair", state["db_state"])
        self.assertIn(state["detail"], ("Disconnected", "Connecting..."))
        self.assertNotEqual("0/0", state["lsn"])

    def test_a_killed_server_is_absent_and_refuses(self):
        self.ask(2, "kill", ms=5000)
        self.assertEqual("absent", self.ask(2, "find")["presence"])
        well, found, _ = self.bed.probe(2, "state")
        self.assertFalse(well)
        self.assertEqual("refused", found["failure"])

    def test_a_server_starts_as_a_standby_and_is_promoted(self):
        self.ask(1, "kill", ms=5000)
        self.bed.tool("gs_ctl", "stop", "-D", self.bed.datadir(2), "-m", "fast")
        self.assertEqual("absent", self.ask(2, "find")["presence"])
        self.ask(2, "start", ms=20000)
        self.ask(2, "failover", "7", ms=20000)
        state = self.ask(2, "state")
        self.assertEqual(("Primary", "7"), (state["role"], state["term"]))
        self.assertFalse(os.path.exists(os.path.join(self.bed.datadir(2), "failover")))

    def test_a_setting_is_written_while_the_server_is_down(self):
        self.bed.tool("gs_ctl", "stop", "-D", self.bed.datadir(2), "-m", "fast")
        self.ask(2, "set", "synchronous_standby_names", "ANY 1 (gaussha_none)")
        self.ask(2, "start", ms=20000)
        self.assertEqual("ANY 1 (gaussha_none)", self.ask(
            2, "setting", "synchronous_standby_names")["value"])
        self.ask(2, "alter", "synchronous_standby_names", "")

    def test_a_standby_that_refuses_follows_nobody_until_it_is_let(self):
        state = self.ask(2, "refuse", ms=10000)
        self.assertEqual("0", state["receiving"])
        wait_for("its walsender has ended", lambda: self.ask(1, "senders")["senders"] == "0")
        self.ask(2, "follow")
        wait_for("n2 streams again", lambda: self.bed.streams(2))
