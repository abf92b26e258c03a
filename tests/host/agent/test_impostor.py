# SPDX-License-Identifier: GPL-2.0-or-later
"""A process of another user has the name of the keeper's socket.  The stand-in for
the keeper (keeper_double.c) has the product's own server; all runs in a network and
with a /run/gaussha of its own.  Needs root."""
import subprocess

import pytest

from tests.host.agent.own_keeper import OwnKeeper

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]

NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
PLACE = """mkdir -p /run/gaussha && mount -t tmpfs -o mode=755 tmpfs /run/gaussha &&
echo ready && exec cat"""
SECOND_NAME = "/run/gaussha/keeper.socket"
# As libqb names it: the whole address, ended by zeros.
BINDS_ONLY = r"""
import socket, sys
one = socket.socket(socket.AF_UNIX)
one.bind(b"\0gaussha".ljust(108, b"\0"))
print("ready", flush=True)
sys.stdin.read()
"""


class Impostor(OwnKeeper):
    def setUp(self):
        super().setUp()
        self.place = self.start("unshare", "--net", "--mount", "sh", "-c", PLACE)

    def start(self, *command):
        """Returns when the process is ready."""
        # pylint: disable-next=consider-using-with
        process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
            env=self.environment)
        self.addCleanup(self.end, process)
        self.assertEqual(process.stdout.readline(), "ready\n")
        return process

    @staticmethod
    def end(process):
        if process.returncode is None:
            process.terminate()
            process.communicate()

    def here(self, *command):
        return ["nsenter", "--target", str(self.place.pid), "--net", "--mount", *command]

    def start_keeper(self, *user):
        return self.start(*self.here(*user, f"{self.directory}/keeper_double", self.directory))

    def ask(self, *user):
        return subprocess.run(self.here(*user, f"{self.directory}/ask", "status", "db"),
                              stdout=subprocess.PIPE, text=True, check=False).stdout

    def has_second_name(self):
        return subprocess.run(self.here("test", "-e", SECOND_NAME), check=False).returncode == 0

    def logged(self):
        with open(self.log, encoding="utf-8") as file:
            return file.read()

    def test_a_client_of_root_believes_no_keeper_of_another_user(self):
        impostor = self.start_keeper(*NOBODY)
        said = self.ask()
        self.assertIn("no-keeper", said)
        self.assertIn(f"process {impostor.pid} of user 65534", said)

    def test_a_keeper_serves_while_another_user_has_the_name_of_its_socket(self):
        impostor = self.start_keeper(*NOBODY)
        keeper = self.start_keeper()
        self.assertIn(f"process {impostor.pid} of user 65534", self.logged())
        self.assertIn("refused", self.ask())
        self.assertIn("only root and members of haclient", self.ask(*NOBODY))
        self.end(keeper)
        self.assertIn("no-keeper", self.ask())
        self.end(impostor)
        self.start_keeper()
        self.assertFalse(self.has_second_name())
        self.assertIn("refused", self.ask())

    def test_a_keeper_serves_while_the_name_is_bound_and_nobody_listens(self):
        self.start(*self.here(*NOBODY, "/usr/bin/python3", "-c", BINDS_ONLY))
        self.start_keeper()
        self.assertTrue(self.has_second_name())
        self.assertIn("accepts no connections", self.logged())
        self.assertIn("refused", self.ask())
