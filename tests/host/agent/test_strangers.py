# SPDX-License-Identifier: GPL-2.0-or-later
"""Local users without rights at the keeper's socket: what they cost.  The stand-in
for the keeper (keeper_double.c) has the product's own server, in a network of its
own.  Needs root."""
import os
import subprocess

import pytest

from tests.host.agent.own_keeper import KEEPER, OwnKeeper

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]

IDLE = 500
# As libqb names it: the whole address, ended by zeros.
IDLE_CONNECTIONS = f"""
import socket, sys
idle = [socket.socket(socket.AF_UNIX) for _ in range({IDLE})]
for one in idle:
    one.connect(b"\\0gaussha".ljust(108, b"\\0"))
print("connected", flush=True)
sys.stdin.read()
"""
# Connects again and again, so that the socket's queue is always full.
FLOOD = """
import socket
print("connects", flush=True)
while True:
    one = socket.socket(socket.AF_UNIX)
    one.setblocking(False)
    try:
        one.connect(b"\\0gaussha".ljust(108, b"\\0"))
    except BlockingIOError:
        pass
    one.close()
"""


class Strangers(OwnKeeper):
    def setUp(self):
        super().setUp()
        self.keeper = subprocess.Popen(
            ["unshare", "--net", KEEPER, self.directory], stdout=subprocess.PIPE, text=True,
            env=self.environment)
        self.addCleanup(self.end)
        self.assertEqual(self.keeper.stdout.readline(), "ready\n")

    def end(self):
        self.keeper.terminate()
        self.keeper.communicate()

    def here(self, *command):
        """A command of a user without rights, in the keeper's network."""
        return ["nsenter", "--target", str(self.keeper.pid), "--net", "setpriv",
                "--reuid=nobody", "--regid=nogroup", "--clear-groups", *command]

    def ask(self):
        """As root."""
        return subprocess.run(
            ["nsenter", "--target", str(self.keeper.pid), "--net", f"{self.directory}/ask",
             "unregister", "db"], stdout=subprocess.PIPE, text=True, check=False).stdout

    def test_no_socket_that_others_can_take_carries_a_request(self):
        self.assertIn("done", self.ask())
        self.assertEqual(self.logged(), [])

    def test_connections_that_send_nothing_take_no_more_than_their_share(self):
        self.assertIn("done", self.ask())
        with subprocess.Popen(self.here("/usr/bin/python3", "-c", IDLE_CONNECTIONS), text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as stranger:
            self.assertEqual(stranger.stdout.readline(), "connected\n")
            self.assertIn("done", self.ask())
            held = len(os.listdir(f"/proc/{self.keeper.pid}/fd"))
            stranger.communicate("")
        self.assertLess(held, 100)

    def test_a_full_queue_makes_no_request_of_root_fail(self):
        with subprocess.Popen(self.here("/usr/bin/python3", "-c", FLOOD), text=True,
                              stdout=subprocess.PIPE) as stranger:
            self.addCleanup(stranger.kill)
            self.assertEqual(stranger.stdout.readline(), "connects\n")
            said = [self.ask() for _ in range(100)]
            stranger.kill()
        self.assertEqual([one for one in said if "done" not in one], [])

    def test_refused_connections_are_logged_once_a_minute(self):
        for _ in range(20):
            done = subprocess.run(self.here(f"{self.directory}/ask", "status", "db"),
                                  stdout=subprocess.PIPE, text=True, check=False)
            self.assertIn("only root and members of haclient", done.stdout)
        lines = self.logged()
        self.assertEqual(len(lines), 1, lines)
        self.assertIn("connection refused", lines[0])

    def logged(self):
        with open(self.log, encoding="utf-8") as file:
            return file.read().splitlines()
