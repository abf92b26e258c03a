# SPDX-License-Identifier: GPL-2.0-or-later
"""The quorum device in a pair: the faults that matter most, its own death, and
its set-up.  All faults, many times each: tests/cluster/quorum/quorum_table."""
import signal
import time
import unittest

import pytest

from tests.harness import pairs, rights, speed
from tests.harness.log_tail import LogTail
from tests.lab.cluster import Lab

pytestmark = pytest.mark.rotating

# The command prints nothing before its end, so tests/lab/harness/walk.py cannot interrupt it.
KILL_ENABLE = """
gaussha quorum enable --gateway 10.99.0.1 &
timeout 20 sh -c 'until grep -q 10.99.0.1 /etc/corosync/corosync.conf; do :; done'
kill -KILL $!; wait $!
"""


class Device(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.pair = pairs.Pair(Lab())
        cls.addClassCleanup(cls.pair.lab.down)
        cls.pair.up()
        cls.pair.wait_relay()

    def setUp(self):
        self.pair.mend()
        self.log = LogTail(self.pair.lab)

    def shell(self, node, command):
        return self.pair.lab.exec_(node, "sh", "-c", command, check=True).stdout

    def assert_fault(self, name):
        _, seconds, wrong = pairs.run(self.pair, name, grace_s=30)
        self.assertEqual(wrong, [])
        if seconds is not None:
            speed.limit(seconds, pairs.SETTLE_S, "the time until a node acts alone")
        return seconds

    @pytest.mark.speed
    def test_a_dead_node_is_survived_and_corosync_had_its_answer_at_once(self):
        self.assertIsNotNone(self.assert_fault("second off"))
        answers = self.log.of("n1", "corosync had its answer")
        delays = [int(line.split("after ")[1].split(" ")[0]) for line in answers]
        speed.limit(delays[0], 50, "Corosync's wait for the vote, in ms")
        self.assertTrue(self.log.of("n1", "device votes for n1, without n2"))

    @pytest.mark.speed
    def test_of_two_that_lost_each_other_the_lower_gives_up(self):
        self.assert_fault("cut from each other, both see the gateway, which relays")
        self.assertTrue(self.log.of("n2", "has given up"))
        self.assertTrue(self.log.of("n1", "have said that they stop"))

    def test_without_its_gateway_a_survivor_stops_and_says_why(self):
        self.assert_fault("gateway dead, then the second off")
        self.assertFalse(self.pair.quorate("n1"))
        self.assertTrue(self.log.of("n1", "does not vote for n1", "gateway does not answer"))

    def confirm(self, node, off):
        return self.pair.lab.exec_(node, "gaussha", "quorum", "confirm", "--off", off,
                                   "--yes")

    def answer_wrongly(self, node, off):
        asked = self.pair.lab.exec_(node, "gaussha", "quorum", "confirm", "--off", off,
                                    stdin="another\n")
        self.assertEqual(asked.returncode, 1, asked.stdout)
        return asked.stderr

    def assert_not_said(self, node, off, reason):
        said = self.confirm(node, off)
        self.assertEqual(said.returncode, 1, said.stdout)
        self.assertIn(reason, said.stderr)

    @pytest.mark.release
    def test_without_its_gateway_a_survivor_goes_on_when_an_administrator_says_so(self):
        self.assert_not_said("n1", "n2", "it is with this node")
        self.assert_not_said("n1", "n7", "no such node")
        self.assert_fault("gateway dead, then the second off")
        self.assertIn("not confirmed", self.answer_wrongly("n1", "n2"))
        self.assertEqual(self.pair.acting("n1"), ())
        # A device that was started since is believed: it is the keeper that knows.
        self.shell("n1", "kill -9 $(pgrep -x gaussha-quorumd)")
        self.pair.lab.wait_until(
            lambda: "not confirmed" in self.answer_wrongly("n1", "n2"), 20,
            "it may be said to a device that was started anew")
        # It answers pings.
        self.pair.lab.power_on("n2", services=False)
        self.pair.lab.wait_until(
            lambda: "still alive" in self.answer_wrongly("n1", "n2"), 20,
            "it is not asked about a node that lives")
        self.assert_not_said("n1", "n2", "it is still alive")
        self.pair.lab.power_off("n2")
        self.pair.lab.wait_until(
            lambda: self.confirm("n1", "n2").returncode == 0, 20, "it is believed")
        self.assertEqual(self.pair.acting("n1"), (1,))
        self.assertTrue(self.log.of("n1", "an administrator says that the missing"))
        self.assertIn("administrator", self.shell("n1", "gaussha history"))
        # It was the lone last view, and is so after a boot; the other waits for it.
        self.pair.lab.power_off("n1")
        self.pair.lab.power_on("n2")
        self.pair.stay(pairs.SETTLE_S)
        self.assertEqual(self.pair.acting("n2"), ())
        self.assert_not_said("n2", "n1", "no vote by that alone")

    def test_a_frozen_node_that_slept_through_it_does_not_act(self):
        self.assert_fault("frozen, the other acted and is gone, thawed")
        self.assertFalse(self.pair.quorate("n1"))

    def test_the_death_of_the_daemon_takes_no_quorum_and_it_comes_back(self):
        before = self.shell("n1", "pgrep -x gaussha-quorumd")
        self.shell("n1", "kill -9 $(pgrep -x gaussha-quorumd)")
        until = time.monotonic() + 8
        while time.monotonic() < until:
            self.assertTrue(self.pair.quorate("n1"))
            time.sleep(0.5)
        self.assertNotEqual(self.shell("n1", "pgrep -x gaussha-quorumd"), before)
        self.assertIn("A,V", self.shell("n1", "corosync-quorumtool -s"))

    def test_a_daemon_that_hangs_takes_no_quorum_from_the_pair(self):
        self.shell("n1", "kill -STOP $(pgrep -x gaussha-quorumd)")
        try:
            # Longer than corosync waits for its vote.
            until = time.monotonic() + 7
            while time.monotonic() < until:
                self.assertTrue(self.pair.quorate("n1"))
                self.assertEqual(self.pair.acting("n1"), (1, 2))
                time.sleep(0.5)
        finally:
            self.shell("n1", "kill -CONT $(pgrep -x gaussha-quorumd)")
        self.pair.lab.wait_until(
            lambda: "A,V" in self.shell("n1", "corosync-quorumtool -s"), 20,
            "the device votes again")

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_survivor_whose_device_was_late_has_its_quorum_all_the_same(self):
        """It hangs while the other node dies, and longer than corosync waits for it.
        A declared gateway could have split meanwhile, so this holds only by default."""
        self.addCleanup(self.pair.declare, "yes")
        for seconds in (3, 5):
            with self.subTest(seconds=seconds):
                self.pair.declare("no")
                self.shell("n1", "kill -STOP $(pgrep -x gaussha-quorumd)")
                try:
                    self.pair.lab.power_off("n2")
                    self.pair.stay(seconds)
                finally:
                    self.shell("n1", "kill -CONT $(pgrep -x gaussha-quorumd)")
                speed.limit(self.pair.wait_acting(("n1",)), 15, "the time until n1 acts alone")
                self.assertTrue(self.pair.quorate("n1"))

    def test_what_reads_packets_is_not_root_and_has_the_network_s_rights_only(self):
        readers = rights.of_readers(self.pair.lab, "n1", 5415)
        self.assertEqual(readers, [rights.of_user(self.pair.lab, "n1", 1 << 13)])

    def test_crm_mon_shows_the_gateway_and_the_relay(self):
        shown = self.shell("n1", "crm_mon -1A")
        self.assertIn("gaussha-gateway", shown)
        self.pair.wait_relay()
        self.pair.lab.relay(False)
        self.pair.lab.wait_until(
            lambda: self.pair.attribute("n1", "gaussha-relay") == "does not relay", 20,
            "it is shown that the gateway does not relay")
        self.pair.lab.cut("n1", "gateway")
        self.pair.lab.wait_until(
            lambda: self.pair.attribute("n1", "gaussha-gateway") == "0", 20,
            "it is shown that n1 does not reach the gateway")

    def test_a_reload_is_taken_over_and_nonsense_is_told(self):
        self.shell("n1", "sed -i 's/relay: .*/relay: perhaps/' "
                   "/etc/corosync/corosync.conf && corosync-cfgtool -R")
        self.pair.lab.wait_until(
            lambda: self.log.of("n1", "half of the nodes would get no vote", "relay"), 20,
            "it is told that the value makes no sense")
        self.assertTrue(self.pair.quorate("n1"))
        self.shell("n1", "sed -i 's/relay: .*/relay: on/' "
                   "/etc/corosync/corosync.conf && corosync-cfgtool -R")


class SetUp(unittest.TestCase):
    """A pair as pcs sets it up, with two_node, that runs."""

    def test_a_running_pair_gets_the_device_and_loses_it_again(self):
        with Lab() as lab:
            lab.down()
            lab.up(2)
            self.assertIn("2Node", lab.exec_("n1", "corosync-quorumtool", "-s").stdout)
            killed = lab.exec_("n1", "sh", "-c", KILL_ENABLE)
            self.assertEqual(killed.returncode, 128 + signal.SIGKILL, killed.stdout)
            for node in ("n1", "n2"):
                done = lab.exec_(node, "gaussha", "quorum", "enable", "--gateway",
                                 "10.99.0.1")
                self.assertEqual(done.returncode, 0, done.stderr + done.stdout)
            self.assertIn("On every other node", done.stdout)
            lab.wait_until(lambda: "A,V" in lab.exec_(
                "n1", "corosync-quorumtool", "-s").stdout, 20, "the device votes")
            self.assertNotIn("2Node", lab.exec_("n1", "corosync-quorumtool", "-s").stdout)
            lab.exec_("n1", "test", "-s", "/etc/corosync/corosync.conf.before-gaussha",
                      check=True)
            self.assertEqual(lab.exec_("n1", "gaussha", "quorum", "status").returncode, 0)
            refused = lab.exec_("n1", "gaussha", "quorum", "enable", "--gateway", "gw")
            self.assertEqual(refused.returncode, 1)
            self.assertIn("neither IPv4 nor IPv6", refused.stderr)
            for node in ("n1", "n2"):
                lab.exec_(node, "gaussha", "quorum", "disable", check=True)
            self.assertNotIn("Qdevice", lab.exec_(
                "n1", "corosync-quorumtool", "-s").stdout.partition("Flags")[2])
