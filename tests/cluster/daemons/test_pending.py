# SPDX-License-Identifier: GPL-2.0-or-later
"""After a partition, a late update of the former DC can leave joined nodes "pending".  That race
is rare, so these cases write the same update."""
import pytest

from tests.harness.kept import Bed
from tests.harness.stage import now_ms
from tests.lab.nodefiles import number

pytestmark = pytest.mark.rotating


class Pending(Bed):

    def setUp(self):
        self.stage.wait_whole()
        self.stage.wait(self.stage.all_have_scores, 30, "every node has a score")
        self.primary = self.stage.need_primary()

    def expect_down(self, *nodes):
        """The attribute makes the scheduler read the update."""
        states = "".join(f'<node_state id="{number(node)}" expected="down"/>' for node in nodes)
        self.lab.exec_(self.primary, "cibadmin", "--modify", "--scope=status",
                       f"--xml-text=<status>{states}</status>", check=True)
        self.lab.exec_(self.primary, "attrd_updater", "--name=transition", f"--update={now_ms()}", check=True)

    def carry_out(self, *command):
        self.lab.exec_(self.primary, *command, check=True)
        self.stage.wait_pacemaker_idle(self.primary)

    def test_the_servers_of_the_majority_keep_running(self):
        late, standby = self.standbys(self.primary)
        self.carry_out("crm_standby", "--node", late, "--update=on")
        servers, begun = {node: self.stage.postmaster(node) for node in (self.primary, standby)}, now_ms()
        self.expect_down(*servers)
        self.carry_out("crm_standby", "--node", late, "--delete")
        self.stage.wait_whole()
        self.assert_nothing_lost(self.stage.settled("pending", begun, self.primary, lambda new: new == self.primary))
        self.assertEqual({node: self.stage.postmaster(node) for node in servers}, servers)

    def test_a_dead_primary_is_replaced(self):
        self.expect_down(*self.stage.names)
        self.assert_nothing_lost(self.stage.kill_primary())

    def test_a_standby_that_stays_online_loses_no_commit(self):
        begun = now_ms()
        self.expect_down(self.primary)
        self.stage.wait_whole()
        self.assert_nothing_lost(self.stage.settled("pending", begun, self.primary))

    def test_nodes_that_have_run_no_server_since_their_boot_start_them(self):
        begun, stop = now_ms(), ("crm_attribute", "--name=stop-all-resources")
        self.carry_out(*stop, "--update=true")
        for node in self.stage.names:
            self.lab.power_off(node)
        self.lab.power_on_together(self.stage.names)
        self.stage.wait_online()
        self.stage.wait_pacemaker_idle(self.primary)
        self.expect_down(*self.stage.names)
        self.carry_out(*stop, "--delete")
        self.stage.wait_whole()
        self.assert_nothing_lost(self.stage.settled("pending", begun, self.primary))
