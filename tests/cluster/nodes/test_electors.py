# SPDX-License-Identifier: GPL-2.0-or-later
"""Machines are lost one after the other until two of five are left, and nobody does
anything about it; then all return."""
import pytest

from tests.harness.kept import Bed
from tests.harness.stage import BUSY_MS, LabError, now_ms

pytestmark = pytest.mark.rotating

COUNTED_S = 60      # a deadline; a lost node stops counting after five seconds


class OneAfterTheOther(Bed):
    PAUSE_MS = BUSY_MS
    NODES = 5

    def setUp(self):
        self.stage.power_on()
        self.wait_all_count()

    def wait_all_count(self):
        """Four electors need three votes as well, so the quorum alone does not show it.
        Until a node has been lost, all count and the status lists none."""
        primary = self.stage.need_primary()
        self.stage.wait(lambda: len(self.view(primary).get("electors", self.stage.names)) == 5,
                        COUNTED_S, "all five count")
        self.wait_needed(3)

    def view(self, node):
        return self.keepers.status(node)["view"]

    def needed(self):
        """By the keepers of those who are left, and by corosync; None: not agreed yet."""
        views = [self.view(node) for node in self.left()]
        found = {view["quorum"] for view in views if view["active"]}
        told = self.lab.exec_(self.left()[0], "corosync-quorumtool", "-s").stdout
        found.add(int(told.partition("Quorum:")[2].split()[0]))
        return found.pop() if len(found) == 1 else None

    def wait_needed(self, quorum):
        self.lab.wait_until(lambda: self.needed() == quorum, COUNTED_S,
                            f"{quorum} votes are needed where {len(self.left())} are left", 0.3)

    def lose_the_primary(self):
        begun, old = now_ms(), self.stage.need_primary()
        self.lab.power_off(old)
        fault = self.stage.settled(f"{len(self.left())} left", begun, old,
                                   lambda new: new != old)
        judged = self.assert_nothing_lost(fault)
        print(f"{fault.name}: {old} -> {fault.new}, {judged['silence_s']:.2f} s without an "
              "answer", flush=True)

    def test_two_of_five_are_left_and_all_return(self):
        self.lose_the_primary()
        self.lose_the_primary()
        self.wait_needed(2)
        self.lose_the_primary()
        left = self.left()
        self.assertEqual(len(left), 2)
        begun, primary = now_ms(), self.stage.need_primary()
        self.stage.power_on()
        fault = self.stage.settled("all return", begun, primary)
        self.assertEqual(fault.new, primary)
        self.assert_nothing_lost(fault)
        self.wait_all_count()

    @pytest.mark.release
    def test_who_was_left_goes_on_after_a_power_cut_of_all(self):
        """The others stay off; corosync.conf still lists five."""
        off = [node for node in self.stage.names if node != self.stage.need_primary()][:2]
        for node in off:
            self.lab.power_off(node)
        self.wait_needed(2)
        left = self.left()
        begun, primary = now_ms(), self.stage.need_primary()
        for node in left:
            self.lab.power_off(node)
        with self.assertRaises(LabError):
            self.stage.wait_answer(now_ms(), 2)
        for node in left:
            self.lab.power_on(node)
        fault = self.stage.settled("three boot", begun, primary)
        self.assert_nothing_lost(fault)
