# SPDX-License-Identifier: GPL-2.0-or-later
"""The tolerance of a pair changes while a client writes: undisturbed, and interrupted.
Each case begins and ends with 2 s.  tests/unit/mocked/test_walk_tolerate.c interrupts every
step."""
import contextlib
import json
import re
import time
import unittest

import pytest

from tests.harness import created
from tests.harness.interrupted import CREATE, LONG_S, InterruptedCase
from tests.harness.new_hosts import COROSYNC_CONF
from tests.harness.stage import CALM_MS, Fault, now_ms
from tests.harness.walk import CTRL_C, POWER_CUT

pytestmark = pytest.mark.release

APPLY = ("--apply", "--yes")
NODES = ("n1", "n2")
CREATE_PAIR = [word for word in CREATE[1:] if word != "n3"]


class Tolerate(InterruptedCase, unittest.TestCase):
    def setUp(self):
        super().setUp()
        if self.has_cluster:
            return
        self.start_hosts(prepared=NODES)
        self.stage.names, self.stage.count = list(NODES), len(NODES)
        self.on("n1", "echo 'flags : hypervisor' >/run/cpuinfo; mount --bind /run/cpuinfo /proc/cpuinfo")
        self.assertIn("stalls of 5 s, the default in a virtual machine", self.gaussha(*CREATE_PAIR))
        self.share_cluster()
        created.admit_client(self.stage)
        self.assert_tolerates(5)
        self.gaussha("tolerate", "2", *APPLY)

    def gaussha(self, *words, node="n1", status=0, answer=None):
        done = self.lab.exec_(node, "gaussha", *words, timeout=2 * LONG_S, stdin=answer)
        said = done.stdout + done.stderr
        print(f"{time.strftime('%T')} gaussha {' '.join(words)}\n{said}", flush=True)
        self.assertEqual(done.returncode, status, said)
        return said

    def standby(self):
        return "n1" if self.stage.need_primary() == "n2" else "n2"

    def configuration(self, node):
        return self.on(node, f"cat {COROSYNC_CONF}; cibadmin --query --scope resources")

    def assert_tolerates(self, seconds):
        for node in NODES:
            self.assertIn(f"tolerates stalls of {seconds} s", self.on(node, "gaussha status"))
            self.assertEqual(self.sql(node, "show wal_receiver_timeout"), f"{2 * seconds + 2}s")
        self.assertIn("Nothing is left to be done", self.gaussha("tolerate", str(seconds), node="n2"))
        monitor = re.search(r'<op [^>]*id="vip-monitor[^>]*>', self.configuration("n1"))[0]
        self.assertIn(f'timeout="{max(20, seconds + 10)}s"', monitor)

    @contextlib.contextmanager
    def writing(self):
        """No row is lost.  Without a power cut no write fails, and no server restarts."""
        primary = self.stage.need_primary()
        servers, begun = [self.stage.postmaster(node) for node in NODES], now_ms()
        self.addCleanup(self.stage.drop_writer)
        self.stage.pause_ms = CALM_MS
        self.stage.begin_writing(options=() if self.WAY == POWER_CUT else ("--limit-ms", "60000"))
        yield
        self.stage.wait_answer(now_ms(), LONG_S)
        fault = Fault("tolerance", begun, now_ms(), primary, self.stage.need_primary())
        self.stage.end_writing()
        judged = self.stage.judge(fault)
        print(judged, flush=True)
        self.assertEqual((judged["lost"], judged["violations"]), (0, []))
        if self.WAY != POWER_CUT:
            self.assertEqual((judged["failed"], judged["unknown"]), (0, 0))
            self.assertEqual([self.stage.postmaster(node) for node in NODES], servers)

    def stall_primary(self):
        """For longer than the default timeouts of Pacemaker and openGauss."""
        primary, standby = self.stage.need_primary(), self.standby()
        self.lab.freeze(primary)
        time.sleep(22)
        self.lab.thaw(primary)
        self.stage.wait(lambda: json.loads(self.on(standby, "gaussha status --json"))[
            "longest_stall_ms"] > 20000, 30, "the other node has measured the stall")
        self.assertRegex(self.gaussha("check"), r"gaussha tolerate [45]\d --apply")

    def test_a_change_in_both_directions_and_a_stall_between(self):
        before = self.configuration("n1")
        self.assertIn("wal_sender_timeout from 6 s to 34 s", self.gaussha("tolerate", "30"))
        self.gaussha("tolerate", "30", "--apply", answer="no\n", status=1)
        self.assertEqual(self.configuration("n1"), before)
        with self.writing():
            self.gaussha("tolerate", "30", "--apply", answer="yes\n")
            self.assertNotIn("gaussha tolerate", self.gaussha("create", *NODES))
            self.gaussha("quorum", "enable", "--gateway", "10.99.0.1")
            self.assert_tolerates(30)
            self.assertNotRegex(self.gaussha("check"), "too short|other timers")
            self.stall_primary()
            self.gaussha("tolerate", "2", *APPLY, node="n2")
            self.assert_tolerates(2)

    def test_offline_node_prevents_a_change(self):
        primary, standby = self.stage.need_primary(), self.standby()
        before = self.configuration(primary)
        self.on(standby, "pcs cluster stop --force")
        self.assertIn(f"{standby} is offline", self.gaussha("tolerate", "30", *APPLY, node=primary, status=1))
        self.assertEqual(self.configuration(primary), before)
        self.on(standby, "pcs cluster start")
        self.assert_whole()

    def interrupt_change(self, way, seconds, at):
        self.WAY = way
        with self.writing():
            self.walk(self.standby(), "gaussha", "tolerate", str(seconds), *APPLY, at=at,
                      ready=lambda: self.stage.wait_whole(LONG_S))
            self.assert_whole()
            self.assert_tolerates(seconds)

    def test_an_interrupted_change_is_finished(self):
        self.interrupt_change(POWER_CUT, 5, "line # Write the timers")
        self.interrupt_change(CTRL_C, 2, "child .*gaussha set")
