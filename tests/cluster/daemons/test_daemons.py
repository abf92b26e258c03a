# SPDX-License-Identifier: GPL-2.0-or-later
"""What crashes of Pacemaker is started again, and costs a healthy database nothing:
fence_gaussha is the only device, and a client writes."""
import re
import time

import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.proven import Proven
from tests.harness.stage import LabError, now_ms
from tests.harness.story import run_steps

pytestmark = pytest.mark.rotating

# As the kernel cuts their names; execd has the watches of what it started.
CONTROLLER, ATTRIBUTES = "pacemaker-contr", "pacemaker-attrd"
CIB_MANAGER = "pacemaker-based"
OTHERS = ("pacemaker-fence", "pacemaker-sched")
# pacemakerd asks corosync before it starts one, and takes an answer that a signal
# interrupts for none: the attribute manager and the fencer end with the CIB manager.
NOT_STARTED = r"Not respawning (\S+) subdaemon until cluster returns"
SCORE = "//transient_attributes//nvpair[@name='master-db']"
# A score that was forgotten is there again within that, on a host that has time.
AGAIN_S = 10
# A node that was spared is fenced if Pacemaker requests it again within this time.
INSIST_S = 60
# A controller that starts within 10 s of pacemakerd does not count as restarted.
OLD_ENOUGH_S = 12


class Daemons(Kept):
    STAGE = Proven

    @pytest.mark.speed
    def test_each_daemon_crashes_and_the_primary_stays(self):
        """The other daemons crash while INSIST_S passes between the controller's two crashes."""
        self.spared_again_at = {}
        run_steps(self, before=self.await_scores)

    def await_scores(self):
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
            self.stage.wait(lambda: self.lab.exec_(node, "pgrep", "--older", OLD_ENOUGH_S, "-x",
                                                   "pacemakerd").stdout, 60, "Pacemaker is old enough")
            time.sleep(max(0, self.spared_again_at.get(node, 0) - time.monotonic()))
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
            self.spared_again_at[self.primary] = time.monotonic() + INSIST_S
        fault = self.stage.settled(name, begun, self.primary, lambda new: new == self.primary)
        judged = self.assert_nothing_lost(fault)
        self.assertEqual({node: self.stage.postmaster(node) for node in self.stage.names},
                         self.pids)
        print(f"({name}: {judged['silence_s']:.1f} s) ", end="", flush=True)

    def wait_told_again(self, node):
        took = self.stage.wait(lambda: node in self.scores(), 60,
                               f"Pacemaker knows the score of {node} again")
        speed.limit(took, AGAIN_S, "the time without a score")

    def survives(self, node, name):
        begun = self.crash(node, name)
        if name != ATTRIBUTES:
            # The others forget the score as soon as they see that the daemon is gone.
            time.sleep(2)
        self.wait_told_again(node)
        self.spared(name, begun)

    def step_the_controller(self):
        self.survives(self.primary, CONTROLLER)

    def step_the_attribute_managers_and_their_successors(self):
        for node in (self.primary, self.standby) * 2:
            self.survives(node, ATTRIBUTES)

    def step_the_fencer_and_the_scheduler(self):
        for name in OTHERS:
            self.survives(self.primary, name)

    def step_the_next_controller(self):
        self.survives(self.primary, CONTROLLER)

    def step_the_lasting_score_goes_where_the_role_goes(self):
        begun = now_ms()
        self.lab.exec_(self.primary, "gaussha", "switchover", "--to", self.standby,
                       timeout=120, check=True)
        self.stage.settled("moved", begun, self.primary, lambda new: new == self.standby)
        self.lab.wait_until(lambda: self.lasting() == {self.standby}, 30,
                            "the new primary alone has it")

    def step_the_cib_manager_where_it_is_started_again(self):
        begun = now_ms()
        try:
            self.survives(self.primary, CIB_MANAGER)
        except (LabError, AssertionError):
            missing = set(re.findall(NOT_STARTED, "\n".join(self.lab.logs([self.primary]))))
            if not missing:
                raise
            if missing == {ATTRIBUTES}:
                self.spared(ATTRIBUTES, begun)
            else:
                # The node is fenced because its Pacemaker is down.  It stays off
                # until the test boots it.
                fault = self.stage.settled(CIB_MANAGER, begun, self.primary,
                                           lambda new: new != self.primary)
                self.assertEqual(self.stage.judge(fault)["lost"], 0)
                self.lab.power_on(self.primary)
            print(f"(not started again: {sorted(missing)}) ", end="", flush=True)
