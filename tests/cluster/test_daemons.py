# SPDX-License-Identifier: GPL-2.0-or-later
"""What crashes of Pacemaker is started again, and costs a healthy database nothing:
fence_gaussha is the only device, and a client writes."""
import os
import time

import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.proven import Proven
from tests.harness.stage import LabError, now_ms

pytestmark = pytest.mark.rotating

# As the kernel cuts their names; execd has the watches of what it started.
CONTROLLER, ATTRIBUTES = "pacemaker-contr", "pacemaker-attrd"
CIB_MANAGER = "pacemaker-based"
OTHERS = ("pacemaker-fence", "pacemaker-sched")
# pacemakerd asks corosync before it starts one, and takes an answer that a signal
# interrupts for none: the attribute manager and the fencer end with the CIB manager.
NOT_STARTED = "subdaemon until cluster returns"
SCORE = "//transient_attributes//nvpair[@name='master-db']"
# A score that was forgotten is there again within that, on a host that has time.
AGAIN_S = 10
# A node that was spared is fenced if Pacemaker requests it again within this time.
INSIST_S = 60
ROUNDS = int(os.environ.get("ROUNDS", "2"))


class Daemons(Kept):
    STAGE = Proven
    next_controller_crash = 0   # the earliest time at which it is spared again

    def setUp(self):
        self.stage.wait_whole()
        self.keepers.wait_for_view(*self.stage.names)
        self.primary = self.stage.need_primary()
        self.standby = next(node for node in self.stage.names if node != self.primary)
        self.pids = {node: self.stage.postmaster(node) for node in self.stage.names}
        self.lab.wait_until(lambda: self.lasting() == {self.primary}, 30,
                            "the primary alone has a lasting score")
        self.lab.wait_until(lambda: self.scores() == set(self.stage.names), 30,
                            "every node has a score")

    def lasting(self):
        """Nodes that have the score that Pacemaker does not forget."""
        return {node for node in self.stage.names if self.lab.exec_(
            self.primary, "crm_attribute", "--type=nodes", f"--node={node}",
            "--name=master-db", "--query", "--quiet").stdout.strip() == "800"}

    def scores(self):
        """Nodes whose own score is in the CIB."""
        return {node for node in self.stage.names if self.lab.exec_(
            self.primary, "cibadmin", "--query", "--xpath",
            f"//node_state[@uname='{node}']{SCORE}").returncode == 0}

    def crash(self, node, name):
        """Kills it; returns when another one is there and the score is told again."""
        if name in (CONTROLLER, CIB_MANAGER):
            time.sleep(max(0, Daemons.next_controller_crash - time.monotonic()))
        pid = self.lab.exec_(node, "pgrep", "-x", name, check=True).stdout.strip()
        begun = now_ms()
        self.lab.exec_(node, "kill", "-KILL", pid, check=True)
        self.lab.wait_until(
            lambda: self.lab.exec_(node, "pgrep", "-x", name).stdout.strip() not in ("", pid),
            20, f"pacemakerd has started another {name}")
        return begun

    def spared(self, name, begun):
        """Nobody was moved, restarted or fenced.  Judged."""
        time.sleep(5)   # what Pacemaker thought of it has been carried out
        if name in (CONTROLLER, CIB_MANAGER):
            self.stage.wait(lambda: not self.stage.is_fencing(self.standby), 90, "no fencing is pending")
            Daemons.next_controller_crash = time.monotonic() + INSIST_S
        fault = self.stage.settled(name, begun, self.primary, lambda new: new == self.primary)
        judged = self.stage.judge(fault)
        self.assertEqual(judged["violations"], [])
        self.assertEqual(judged["lost"], 0)
        self.assertEqual({node: self.stage.postmaster(node) for node in self.stage.names},
                         self.pids)
        print(f"({name}: {judged['silence_s']:.1f} s) ", end="", flush=True)

    def wait_told_again(self, node):
        took = self.stage.wait(lambda: node in self.scores(), 60,
                               f"Pacemaker knows the score of {node} again")
        speed.limit(took, AGAIN_S, "the time without a score")

    @pytest.mark.speed
    def test_a_crashed_attribute_manager_costs_a_primary_nothing(self):
        for _ in range(ROUNDS):
            begun = self.crash(self.primary, ATTRIBUTES)
            self.wait_told_again(self.primary)
            self.spared("attributes", begun)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_standby_whose_attribute_manager_crashed_has_its_score_again(self):
        for _ in range(ROUNDS):
            begun = self.crash(self.standby, ATTRIBUTES)
            self.wait_told_again(self.standby)
            self.spared("standby", begun)

    @pytest.mark.speed
    def test_a_crashed_controller_costs_a_primary_nothing(self):
        for _ in range(ROUNDS):
            begun = self.crash(self.primary, CONTROLLER)
            # The others forget it as soon as they see that it is gone.
            time.sleep(2)
            self.wait_told_again(self.primary)
            self.spared(CONTROLLER, begun)

    @pytest.mark.speed
    @pytest.mark.release
    def test_any_other_daemon_that_crashes_costs_a_primary_nothing(self):
        for name in OTHERS:
            begun = self.crash(self.primary, name)
            time.sleep(2)
            self.wait_told_again(self.primary)
            self.spared(name, begun)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_crashed_cib_manager_costs_a_primary_nothing_where_it_is_started_again(self):
        begun = now_ms()
        try:
            begun = self.crash(self.primary, CIB_MANAGER)
            time.sleep(2)
            self.wait_told_again(self.primary)
            self.spared(CIB_MANAGER, begun)
        except (LabError, AssertionError):
            if not any(NOT_STARTED in line for line in self.lab.logs([self.primary])):
                raise
            # A node without Pacemaker is fenced; nobody else switches it on.
            fault = self.stage.settled(CIB_MANAGER, begun, self.primary,
                                       lambda new: new != self.primary)
            self.assertEqual(self.stage.judge(fault)["lost"], 0)
            self.lab.power_on(self.primary)
            print("(not started again) ", end="", flush=True)

    def test_the_lasting_score_goes_where_the_role_goes(self):
        begun = now_ms()
        self.lab.exec_(self.primary, "gaussha", "switchover", "--to", self.standby,
                       timeout=120, check=True)
        self.stage.settled("moved", begun, self.primary, lambda new: new == self.standby)
        self.lab.wait_until(lambda: self.lasting() == {self.standby}, 30,
                            "the new primary alone has it")
