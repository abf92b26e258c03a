# SPDX-License-Identifier: GPL-2.0-or-later
"""The watchdog resets the node of a primary whose keeper is gone, before any other node
acts, but not if the keeper comes back.  Nothing else fences here, and Pacemaker lets a lost
primary run on.  test_fence.py has the keeper and the machine that hang."""
import os
import subprocess
import time

import pytest

from tests.harness.leased import WAIT_S, WATCHDOG_S, Leased
from tests.harness.stage import Stage, now_ms
from tests.lab.cluster import BUILT

pytestmark = pytest.mark.rotating

# Another program that has the device, as sbd would: it feeds it, and stops it.
ENOUGH = "/run/enough"
INTRUDER = (f"exec 3>/dev/watchdog; while [ ! -e {ENOUGH} ]; do echo >&3; sleep 0.2; done; "
            "printf V >&3")


class Guarded(Stage):
    watchdog = True

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=1000, watchdog=True, wait=False, properties={
            "stonith-enabled": "false", "no-quorum-policy": "freeze"})


class Watchdogs(Leased):
    STAGE = Guarded

    def setUp(self):
        super().setUp()
        self.lab.wait_until(self.all_receive, 30, "the keepers see every standby receive")
        self.wait_shown(self.primary, "held (watchdog)")
        self.resets = {node: self.count(node, "reset") for node in self.stage.names}

    def tearDown(self):
        self.lab.heal()
        for node in self.stage.names:
            print(node, self.lab.watchdog_said(node))
            if self.lab.is_on(node) and self.lab.is_frozen(node):
                self.lab.thaw(node)
            self.lab.power_on(node)

    def all_receive(self):
        status = self.keepers.status(self.primary)
        return {node["name"] for node in status["nodes"] if node.get("receiving")} >= set(
            self.standbys)

    # What the devices say.

    def count(self, node, word):
        return sum(line.startswith(word) for line in self.lab.watchdog_said(node))

    def is_running(self, node):
        """The watchdog of that node, by what it did last."""
        for line in reversed(self.lab.watchdog_said(node)):
            if line.startswith(("started", "stopped", "reset")):
                return line == "started"
        return False

    def assert_reset(self, *nodes):
        """These and no others, once each, since the test began."""
        for node in self.stage.names:
            self.assertEqual(self.count(node, "reset") - self.resets[node],
                             int(node in nodes), self.lab.watchdog_said(node))

    # And the others.

    def shown(self, node):
        """The lease of that node in `gaussha status`, asked elsewhere."""
        asked = next(name for name in self.stage.names if name != node)
        out = self.lab.exec_(asked, "gaussha", "status").stdout
        row = next((line for line in out.splitlines() if line.startswith(node + " ")), "")
        return row[row.find("held"):].strip() if "held" in row else ""

    def wait_shown(self, node, text):
        self.lab.wait_until(lambda: self.shown(node) == text, 30,
                            f"{node} shows '{text}', not '{self.shown(node)}'")
        self.lab.wait_until(lambda: self.lab.attribute(node, "db-lease") == text, 30,
                            f"crm_mon shows '{text}' of {node}")

    def checked(self, node):
        """What `gaussha check` says there, without its line breaks."""
        return " ".join(self.lab.exec_(node, "gaussha", "check", "--local").stdout.split())

    def judge(self, name, begun, wanted=lambda new: True):
        fault = self.stage.settled(name, begun, self.primary, wanted)
        self.stage.power_on(self.primary)
        self.assert_nothing_lost(fault)

    # What it guards against.

    @pytest.mark.speed
    def test_a_keeper_that_does_not_come_back_costs_its_node(self):
        begun, since = now_ms(), time.monotonic()
        self.lab.exec_(self.primary, "systemctl", "kill", "gausshad", check=True)
        self.assert_reset_in_time(since)
        self.judge("no keeper", begun, lambda new: new != self.primary)
        self.assert_reset(self.primary)

    @pytest.mark.speed
    @pytest.mark.release
    def test_an_inherited_watchdog_that_is_too_slow_is_replaced_under_the_primary(self):
        """As at an upgrade from a release that took any device."""
        second = f"{self.primary}-second"
        subprocess.run([f"{BUILT}/lab-watchdog", str(self.lab.need_pid(self.primary)),
                        self.lab.watchdog_log(second), "/dev/watchdog1"],
                       check=True, stdout=subprocess.DEVNULL)
        identity = self.lab.watchdog_log(self.primary) + ".identity"
        with open(identity, "w", encoding="ascii") as file:
            file.write("iTCO_wdt")
        try:
            self.keepers.signal(self.primary, "KILL")
            self.lab.wait_until(lambda: self.is_running(second), 30, "the second one runs")
            self.assert_lives_for(WAIT_S)
            self.assertFalse(self.is_running(self.primary))
            self.wait_shown(self.primary, "held (watchdog)")
            self.assertRegex(self.checked(self.primary), r"ok +db +the watchdog /dev/watchdog1 ")
            # The next keeper keeps the choice.
            opened = self.count(second, "opened")
            self.keepers.signal(self.primary, "KILL")
            self.assert_lives_for(WAIT_S)
            self.assertEqual(self.count(second, "opened"), opened)
            self.assertTrue(self.is_running(second))
        finally:
            os.remove(identity)
        begun, since = now_ms(), time.monotonic()
        self.keepers.signal(self.primary, "STOP")
        self.assert_reset_in_time(since)
        self.assertEqual(self.count(second, "reset"), 1)
        self.judge("replaced", begun, lambda new: new != self.primary)
        self.assert_reset()

    # What it does not touch.

    def test_a_keeper_that_comes_back_costs_nothing_and_takes_the_watchdog_over(self):
        opened = self.count(self.primary, "opened")
        self.keepers.signal(self.primary, "KILL")
        self.assert_lives_for(WAIT_S + 2)
        self.assertTrue(self.log.of(self.primary, "was handed over"))
        self.assertEqual(self.count(self.primary, "opened"), opened)
        self.wait_shown(self.primary, "held (watchdog)")
        # Told to end and started, nobody keeps it: it is opened again.
        self.lab.exec_(self.primary, "systemctl", "restart", "gausshad", check=True)
        self.assert_lives_for(WAIT_S + 2)
        self.assertTrue(self.log.of(self.primary, "was opened again"))
        self.assertTrue(self.is_running(self.primary))
        self.assert_reset()

    # What is shown.

    @pytest.mark.release
    def test_soft_leases_are_shown_and_stop_the_watchdog(self):
        self.stage.update_database("lease=soft")
        try:
            self.wait_shown(self.primary, "held (soft)")
            self.assertFalse(self.is_running(self.primary))
            self.keepers.signal(self.primary, "STOP")
            time.sleep(WATCHDOG_S + 1)
            self.keepers.signal(self.primary, "CONT")
        finally:
            self.lab.exec_("n1", "pcs", "resource", "update", "db", "lease=watchdog",
                           check=True)
        self.stage.wait_pacemaker_idle("n1")
        self.stage.wait_whole()
        self.assert_reset()

    @pytest.mark.release
    def test_a_node_whose_watchdog_is_anothers_is_not_promoted_and_says_why(self):
        standby = self.standbys[0]
        self.keepers.stop(standby)
        intruder = self.lab.popen(standby, "sh", "-c", INTRUDER)
        try:
            self.lab.wait_until(lambda: self.is_running(standby), 30,
                                f"the watchdog of {standby} is in use")
            self.keepers.start(standby)
            self.lab.wait_until(
                lambda: "is another program's" in
                self.lab.attribute(standby, "db-promotion"), 30,
                f"{standby} says why it is not promoted")
            self.assertEqual(self.lab.attribute(standby, "master-db"), "-INFINITY")
            self.assertRegex(self.checked(standby), r"fault +db +the watchdog /dev/watchdog is "
                             r"another program's: .*: this node is not promoted")
        finally:
            self.lab.exec_(standby, "touch", ENOUGH, check=True)
            intruder.communicate(timeout=20)
        # It is tried again.
        self.lab.wait_until(lambda: self.lab.attribute(standby, "db-promotion") == "",
                            20, f"{standby} may be promoted")
        self.assertRegex(self.checked(standby), r"ok +db +the watchdog /dev/watchdog resets this "
                         r"node when its keeper is silent for 3 s, before the lease of 4\.4 s")
        self.assert_reset()
