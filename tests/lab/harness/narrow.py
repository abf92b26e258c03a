# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of links that lose long packets share."""
import contextlib

from tests.harness import database
from tests.harness.kept import Kept
from tests.harness.stage import Fault, Stage, now_ms
from tests.lab.cluster import PowerCut

WAIT_S = 60
# A stalled Corosync spins.  In real time it would starve the nodes that share its cores.
FAVOURED = """for thread in $(ls /proc/$(pidof -s corosync)/task); do
chrt --other -p 0 $thread; renice --priority -15 -p $thread; done"""
WIDE = "create table wide{} as select md5(i::text) from generate_series(1, 2000) i"


class QuickToken(Stage):
    """The token rotates as often as by Corosync's default, so a stalled ring fails as soon."""
    TOTEM = {"seqno_unchanged_const": 30}

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, fence=True, wait=False, totem=self.TOTEM)


class Narrow(Kept):
    def setUp(self):
        self.heal()
        if self.NODES <= 3:     # of more standbys, only two are synchronous
            self.stage.wait(self.stage.all_standbys_count, WAIT_S, "all standbys count")
        self.primary = self.stage.need_primary()
        self.postmaster = self.stage.postmaster(self.primary)
        self.standbys = [node for node in self.stage.names if node != self.primary]
        for node in self.stage.names:
            self.lab.exec_(node, "sh", "-c", FAVOURED, check=True)
        self.begun_ms = now_ms()

    def wait_whole(self):
        """Boots the nodes that were fenced."""
        self.stage.power_on(*self.stage.names)

    def heal(self):
        self.lab.heal()
        self.wait_whole()
        self.wait_no_finding()

    def wait_no_finding(self):
        self.stage.wait(lambda: "bytes are lost" not in self.output("n1", "status"), WAIT_S,
                        "no packets are lost")

    def output(self, node, command):
        return " ".join(self.lab.exec_(node, "gaussha", *command.split()).stdout.split())

    def has_logged(self, node, text):
        return sum(text in line for line in self.lab.logs([node]))

    def wait_named(self, node, text):
        """By status, check and the log of that node."""
        self.stage.wait(lambda: text in self.output(node, "status"), WAIT_S, f"status says '{text}'")
        self.assertIn(text, self.output(node, "check --local"))
        self.assertTrue(self.has_logged(node, text))

    def send_long_message(self, node):
        """Through Corosync.  The command hangs while the ring is stalled."""
        with contextlib.suppress(PowerCut):
            self.lab.exec_(node, "timeout", "1", "attrd_updater", "--private", "--name", "long",
                           "--update", str(now_ms()) * 1500)

    def wait_switched_off(self, node):
        self.stage.wait(lambda: not self.lab.is_on(node), WAIT_S, f"{node} is fenced")

    def assert_served(self, primary):
        """Also a commit with more WAL than fits into a packet."""
        self.stage.wait_answer(now_ms(), WAIT_S)
        database.sql(self.lab, primary, WIDE.format(now_ms()))
        judged = self.stage.judge(Fault("narrow", self.begun_ms, now_ms(), self.primary, primary))
        print(f"clients waited {judged['silence_s']:.1f} s", flush=True)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))

    def assert_primary_stayed(self):
        self.assert_served(self.primary)
        self.assertEqual(self.stage.postmaster(self.primary), self.postmaster)
