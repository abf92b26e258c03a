# SPDX-License-Identifier: GPL-2.0-or-later
"""The packet filter where no database runs: on a node that is excluded, while the
resource is stopped, and before it exists."""
import contextlib
import unittest
import re
import subprocess

import pytest

from tests.harness import database, keepers, saved
from tests.harness.stage import Stage, now_ms
from tests.harness.story import run_steps
from tests.lab.cluster import address

pytestmark = pytest.mark.rotating

PAIR, THIRD = ["n1", "n2"], "n3"
PORTS = (database.PORT, database.PORT + 1)
STRANGER = "hacluster"
SECOND_LINK = "10.99.1.11"      # of n1
# The client stands for a node of the other region.
REGIONS = (f"north={address('n1')},{address('n2')} "
           f"south={address('client')},{address('gateway')}")

SERVER = """
import socket, sys
servers = [socket.create_server(("", int(port)), backlog=1024) for port in sys.argv[1:]]
print("listens")
sys.stdin.read()
"""


class FilterScope(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        keepers.build()
        stage = cls.stage = Stage()
        lab = cls.lab = stage.lab
        cls.addClassCleanup(lab.down)
        cls.addClassCleanup(stage.drop_writer)
        stage.start_lab()
        database.make(lab, PAIR)
        stage.wait_online()
        cls.keepers = keepers.Keepers(lab)
        saved.configure(lab, "n1", [
            *stage.taught("resources"), "pcs resource meta db-clone clone-max=2".split(),
            f"pcs constraint location add away db-clone {THIRD} -INFINITY resource-discovery=never".split()])
        primary = stage.wait_first_primary()
        stage.wait(lambda: database.streaming(lab, primary), 90, "the standby streams")

    def on(self, node, command):
        return self.lab.exec_(node, "sh", "-c", command, check=True, timeout=90).stdout

    def rules(self, node, table="gaussha_access"):
        return self.lab.exec_(node, "nft", "list", "table", "inet", table).stdout

    def reached(self, node, host, user=None):
        """Returns the ports at which this user can connect."""
        return tuple(port for port in PORTS if self.lab.exec_(
            node, "timeout", "5", "bash", "-c", f": </dev/tcp/{host}/{port}",
            user=user).returncode == 0)

    def wait(self, holds, what):
        self.stage.wait(holds, 30, what)

    def wait_fault(self, node, without_rules):
        fault = f"fault +db +local_access=owner has no full effect on {without_rules}"
        self.wait(lambda: re.search(
            fault, self.lab.exec_(node, "gaussha", "check", "--local").stdout),
                  f"gaussha check reports that {without_rules} has no rules")

    @contextlib.contextmanager
    def listening(self, node, user=None):
        server = self.lab.popen(node, "/usr/bin/python3", "-u", "-c", SERVER, *PORTS,
                                user=user, stdin=subprocess.PIPE)
        try:
            self.assertEqual(server.stdout.readline(), "listens\n")
            yield
        finally:
            server.communicate()  # it ends with its input

    @contextlib.contextmanager
    def without_nft(self, node):
        """Its keeper has no rules, and cannot set any."""
        self.on(node, "systemctl stop gausshad && nft flush ruleset && "
                "mount --bind /bin/false $(which nft) && systemctl start gausshad")
        try:
            yield
        finally:
            self.on(node, "umount -l $(which nft) && systemctl restart gausshad")

    def boot(self, node):
        """Does what a boot does to the filter, up to the keeper's start."""
        self.on(node, "systemctl stop gausshad && nft flush ruleset && gausshad --local-access")


class Running(FilterScope):
    def test_a_node_that_never_runs_the_database_has_rules(self):
        primary = address(self.stage.need_primary())
        self.wait(lambda: not self.reached(THIRD, primary, STRANGER) and
                  self.reached(THIRD, primary, database.OWNER) == PORTS,
                  "of the third node's users only the owner reaches the primary")

    def test_a_node_without_rules_is_refused_and_reported(self):
        primary = self.stage.need_primary()
        with self.without_nft(THIRD):
            self.wait(lambda: not self.reached(THIRD, address(primary)),
                      "the primary refuses even root of the third node")
            self.wait_fault(primary, THIRD)
        self.wait(lambda: self.reached(THIRD, address(primary)) == PORTS, "it is admitted again")

    def test_a_silent_keeper_closes_the_ports_only_to_a_node_that_needs_none(self):
        primary = self.stage.need_primary()
        standby = next(node for node in PAIR if node != primary)
        self.stage.begin_writing()
        for node in (standby, THIRD):
            self.keepers.stop(node)
            try:
                self.wait(lambda node=node: self.keepers.have_view(
                    [one for one in self.stage.names if one != node]), f"{node} is missed")
                if node == THIRD:
                    self.wait(lambda: not self.reached(THIRD, address(primary)), "it is refused")
                self.stage.wait_answer(now_ms(), 30)
                self.assertEqual(self.reached(standby, address(primary), database.OWNER), PORTS)
            finally:
                self.keepers.start(node)
            self.keepers.wait_for_view(*self.stage.names)
        self.stage.end_writing()
        self.assertEqual(self.stage.need_primary(), primary)

    def test_a_flush_opens_nothing(self):
        primary = self.stage.need_primary()
        standby = next(node for node in PAIR if node != primary)
        if self.lab.exec_(standby, "nft", "table inet probe { flags owner; }").returncode != 0:
            self.skipTest("the kernel or nft lacks the flag owner")
        self.wait(lambda: self.rules(standby) and self.rules(standby, "gaussha_held"),
                  "the standby has both tables")
        self.keepers.signal(standby, "STOP")    # so that it does not repair them
        try:
            self.on(standby, "nft flush ruleset")
            self.assertEqual(self.rules(standby), "")
            self.assertEqual(self.reached(standby, address(primary), STRANGER), ())
        finally:
            self.keepers.signal(standby, "CONT")
        self.wait(lambda: self.rules(standby), "the other table is there again")
        self.on(standby, "kill -KILL $(pgrep -x gausshad-rules)")
        self.wait(lambda: self.rules(standby, "gaussha_held"), "a new process holds the rules")


class Stopped(FilterScope):
    def set_regions(self):
        self.on("n1", f"pcs resource update db 'regions={REGIONS}'")
        self.wait(lambda: all(address("client") in self.rules(node) for node in PAIR),
                  "the rules have the other region")

    def test_the_rules_last_from_the_stop_to_the_deletion(self):
        run_steps(self)

    def step_the_other_region_is_admitted_only_at_the_address_in_regions(self):
        self.set_regions()
        self.on("client", f"ip route replace {SECOND_LINK} via {address('n1')}")
        self.on("client", f"ping -c 1 -W 5 {SECOND_LINK}")
        self.on("n1", "nft list table inet gaussha_access >/root/before")
        self.on("n1", "pcs resource disable db-clone --wait=80")
        # A keeper that is stopped leaves the rules as they were while the database ran.
        self.on("n1", "systemctl stop gausshad && nft flush ruleset && nft -f /root/before")
        try:
            with self.listening("n1", database.OWNER):
                self.assertEqual(self.reached("client", address("n1")), PORTS)
                self.assertEqual(self.reached("client", SECOND_LINK), ())
        finally:
            self.keepers.start("n1")

    def step_a_stopped_database_keeps_the_other_region_closed_over_a_boot(self):
        other = address("client")
        with self.listening("client"):
            for node in ("n2", THIRD):
                self.assertEqual(self.reached(node, other, STRANGER), (), node)
                self.boot(node)
                self.assertEqual(self.reached(node, other, STRANGER), (), node)
                self.assertEqual(self.reached(node, other, database.OWNER), PORTS, node)
                self.keepers.start(node)

    def step_a_change_takes_effect_while_the_database_is_stopped_everywhere(self):
        added = "10.99.0.60"
        self.on("n1", f"pcs resource update db 'regions={REGIONS},{added}'")
        self.wait(lambda: all(added in self.rules(node) for node in self.stage.names),
                  "all nodes have the new address")

    def step_check_reports_a_node_that_has_had_no_order(self):
        self.on(THIRD, "systemctl stop gausshad && rm -f /var/lib/gaussha/local-access && "
                "nft flush ruleset")
        self.keepers.start(THIRD)
        self.keepers.wait_for_view(*self.stage.names)
        self.wait_fault("n1", THIRD)

    def step_the_rules_for_gaussha_create_outlive_a_boot_and_others_end_with_the_resource(self):
        order = (self.keepers.tools["ask"], "close", "new", "port=26000", "ndatabases=3",
                 f"cause={database.OWNER}")
        self.wait(lambda: self.lab.exec_("n1", *order).stdout.startswith("done"),
                  "all nodes have the rules for the new database")
        self.on("n1", "pcs resource delete db --force")
        self.boot("n1")
        self.assertIn("26000", self.rules("n1"))
        self.keepers.start("n1")
        self.wait(lambda: str(database.PORT) not in self.rules("n1"),
                  "the keeper has found that one resource is deleted")
        self.assertIn("26000", self.rules("n1"))
        self.wait(lambda: not any(str(database.PORT) in self.on(node, "nft list ruleset")
                                  for node in self.stage.names), "no table has the old rules")
