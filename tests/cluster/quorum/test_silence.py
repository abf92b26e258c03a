# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair as the README installs it, whose nodes fall silent or lose each other behind
gateways of all kinds.  A client writes at the virtual IP."""
import time
from unittest import mock

import pytest

from tests.harness import database, pairs, speed
from tests.harness.created import Saved
from tests.harness.kept import Kept
from tests.harness.stage import BUSY_MS, QUICK_RETRIES, now_ms

pytestmark = pytest.mark.rotating

BLIND_S = 15    # a keeper that has just started proves nothing against the other node
SWITCHES = """
pcs stonith create gate fence_gaussha mode=gate pcmk_off_timeout=5
pcs stonith create power fence_lab pcmk_host_check=static-list pcmk_host_list='n1 n2' pcmk_reboot_action=off
for node in n1 n2; do
    pcs stonith level add 1 $node gate power
    pcs stonith level add 2 $node fence
done
"""


class Pair(Kept):
    PAUSE_MS = BUSY_MS
    NODES, STAGE = 2, Saved
    IF_THE_STANDBY_FAILS = "the primary would stop until"

    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.object(database, "SOCKETS", "/tmp"))
        super().setUpClass()

    def setUp(self):
        self.addCleanup(self.mend)
        self.stage.wait_whole()
        self.stage.wait_ready()
        self.primary = self.stage.need_primary()
        self.standby, = set(self.stage.names) - {self.primary}
        self.devices = pairs.Pair(self.lab)
        self.devices.keepers = self.keepers
        self.devices.wait_whole()
        self.wait_status(f"if {self.standby} failed, {self.IF_THE_STANDBY_FAILS}")
        self.begun = now_ms()

    def mend(self):
        self.lab.heal()
        self.lab.relay(True)
        self.stage.power_on()

    def wait_status(self, words, timeout=30):
        self.stage.wait(lambda: all(words in self.lab.exec_(node, "gaussha", "status").stdout
                                    for node in self.stage.names), timeout, f"the status says: {words}")

    def commits(self, node):
        return self.lab.is_on(node) and self.lab.exec_(
            node, "timeout", 4, "psql", "-XAtq", "-h", database.SOCKETS, "-p", database.PORT + 1,
            "-d", "postgres", "-c", "create table probe (i int); drop table probe",
            user=database.OWNER).returncode == 0

    def wait_given_up(self, node):
        self.stage.wait(lambda: not self.devices.quorate(node) if self.lab.is_on(node) else True,
                        30, f"{node} has no quorum")

    def assert_serves(self, node):
        """Returns the clients' wait in seconds."""
        fault = self.stage.settled(self.id(), self.begun, self.primary, lambda new: new == node)
        judged = self.stage.judge(fault)
        print(f"silence {judged['silence_s']} s", flush=True)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        return judged["silence_s"]

    def assert_only_writer(self, node):
        other, = set(self.stage.names) - {node}
        self.stage.wait(lambda: self.devices.acting(node) == (int(node[1:]),), 60,
                        f"{node} acts alone")
        self.stage.wait(lambda: self.commits(node), 60, f"{node} commits")
        self.wait_given_up(other)
        self.assertFalse(self.commits(other))
        self.assert_serves(node)

    def split_gateway(self, behind_new_master, pause_s):
        """As VRRP in two rooms: the second gateway has the same MAC address."""
        self.lab.cut_ways(self.lab.ways("n1", "n2") + self.lab.ways(behind_new_master, "gateway"))
        self.lab.relay(False)
        self.devices.stay(pause_s)
        self.lab.heal(behind_new_master, "gateway")


class Default(Pair):
    def test_a_gateway_that_does_not_relay_makes_no_second_writer(self):
        self.lab.relay(False)
        self.devices.wait_relay("does not relay")
        self.lab.cut("n1", "n2")
        self.assert_only_writer(self.standby)

    def test_a_gateway_that_splits_makes_no_second_writer(self):
        self.split_gateway(self.standby, 0.5)
        self.assert_only_writer(self.standby)

    @pytest.mark.speed
    def test_a_primary_without_power_is_replaced(self):
        self.stage.wait(lambda: time.monotonic() - self.stage.booted_at > BLIND_S, 30,
                        "the keepers know all leases")
        self.stage.end_writing()
        self.stage.begin_writing(options=QUICK_RETRIES)
        self.begun = now_ms()
        self.lab.power_off(self.primary)
        speed.limit(self.assert_serves(self.standby), 5, "clients' wait")

    def lose_standby(self):
        self.lab.power_off(self.standby)
        self.wait_given_up(self.primary)
        self.assertFalse(self.commits(self.primary))

    def test_writes_wait_for_a_silent_standby_until_it_returns(self):
        self.lose_standby()
        self.stage.power_on(self.standby)
        self.assert_serves(self.stage.need_primary())

    def test_writes_wait_for_a_silent_standby_until_it_is_confirmed_off(self):
        self.lose_standby()
        self.lab.exec_(self.primary, "gaussha", "quorum", "confirm", "--off", self.standby, "--yes",
                       timeout=60, check=True)
        self.assert_serves(self.primary)

    @pytest.mark.speed
    def test_a_standby_that_is_shut_down_does_not_stop_the_primary(self):
        postmaster = self.stage.postmaster(self.primary)
        self.lab.exec_(self.standby, "pcs", "cluster", "stop", timeout=120, check=True)
        self.lab.exec_(self.standby, "systemctl", "stop", "gaussha-quorumd", check=True)
        self.lab.power_off(self.standby)
        self.stage.wait(lambda: self.devices.acting(self.primary) == (int(self.primary[1:]),), 30,
                        "the primary's node acts alone")
        speed.limit(self.assert_serves(self.primary), 4, "clients' wait")
        self.assertEqual(self.stage.postmaster(self.primary), postmaster)


class LostRecord(Pair):
    def test_only_force_gives_up_the_commits_of_a_node_that_served_alone(self):
        self.lab.power_off(self.standby)
        self.wait_given_up(self.primary)
        self.lab.exec_(self.primary, "gaussha", "quorum", "confirm", "--off", self.standby, "--yes",
                       timeout=60, check=True)
        self.assert_serves(self.primary)
        self.lab.power_off(self.primary)
        self.lab.power_on(self.primary, services=False)
        self.lab.exec_(self.primary, "sh", "-c", f"rm -r /var/lib/gaussha/db.record* {database.DATADIR}",
                       check=True)
        self.lab.start_services([self.primary])
        self.lab.power_on(self.standby)
        self.wait_status(f"{self.primary} may have acknowledged commits", 120)
        self.assertFalse(self.commits(self.standby))
        self.lab.exec_(self.standby, "gaussha", "promote", "--force", self.standby, "--yes",
                       timeout=120, check=True)
        self.stage.wait(lambda: self.commits(self.standby), 60, "the standby commits")


class Declared(Pair):
    IF_THE_STANDBY_FAILS = "the primary would continue alone"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.lab.exec_("n1", "gaussha", "quorum", "declare", "single", "--yes", timeout=120,
                      check=True)

    def test_the_primary_continues_without_its_standby(self):
        postmaster = self.stage.postmaster(self.primary)
        self.lab.power_off(self.standby)
        self.assert_only_writer(self.primary)
        self.assertEqual(self.stage.postmaster(self.primary), postmaster)

    def test_a_gateway_that_pauses_for_the_standby_stops_the_standby(self):
        self.split_gateway(self.standby, 1)
        self.assert_only_writer(self.primary)

    def test_a_gateway_that_pauses_for_the_primary_stops_the_primary(self):
        self.split_gateway(self.primary, 1)
        self.assert_only_writer(self.standby)

    def test_without_a_relay_the_pair_falls_back_and_says_why(self):
        self.lab.relay(False)
        self.wait_status("because it does not relay between the nodes")
        self.lab.cut("n1", "n2")
        self.assert_only_writer(self.standby)


class WithSwitches(Pair):
    IF_THE_STANDBY_FAILS = "the primary would stop unless a power switch"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.lab.exec_("n1", "sh", "-ec", SWITCHES, timeout=120, check=True)

    def test_the_primary_switches_a_silent_standby_off_and_continues(self):
        self.lab.cut(self.standby)
        self.assert_only_writer(self.primary)
        self.assertFalse(self.lab.is_on(self.standby))

    def test_the_primary_continues_when_a_switch_is_tested_on_the_standby(self):
        self.lab.exec_(self.primary, "pcs", "stonith", "fence", self.standby, timeout=120, check=True)
        self.assert_only_writer(self.primary)

    def test_the_standby_takes_over_from_a_primary_that_cannot_reach_the_switch(self):
        self.lab.fence_deny(self.primary)
        self.addCleanup(self.lab.fence_allow, self.primary)
        self.lab.relay(False)
        self.lab.cut("n1", "n2")
        self.assert_only_writer(self.standby)
