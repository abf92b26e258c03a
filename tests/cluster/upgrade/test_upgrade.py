# SPDX-License-Identifier: GPL-2.0-or-later
"""Three nodes are upgraded from the release before, one after the other, and go
back to it, under a database that runs and a client that writes; while they are of
two releases a process is killed, a power is cut and the primary is moved.  dpkg
does it, with the packages' own scripts.  tests/unit/compat/test_mixed.py has more."""
import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.mixed import CURRENT, FORMER, Mixed

pytestmark = pytest.mark.rotating


@pytest.mark.speed
class Upgrade(Kept):
    STAGE = Mixed

    def keeper(self, node):
        """The oldest of that name: a new child has it too, for a moment."""
        return self.lab.exec_(node, "pgrep", "-o", "-x", "gausshad").stdout.split()

    def processes(self):
        """The databases and Pacemaker, none of which may be another afterwards."""
        return {node: (self.stage.postmaster(node), self.lab.exec_(
            node, "pgrep", "-x", "pacemakerd").stdout) for node in self.stage.names}

    def judge(self, fault):
        judged = self.stage.judge(fault)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0), fault.name)
        return judged["silence_s"]

    def change(self, version, *nodes):
        """One node after the other; nobody must notice."""
        before = self.processes()
        for node in nodes:
            old = self.keeper(node)
            fault = self.stage.quietly(
                f"{node} gets {version}", lambda node=node: self.stage.install(node, version))
            speed.limit(self.judge(fault), 1, f"clients' wait while {fault.name}")
            self.assertEqual(fault.new, fault.old)
            new = self.keeper(node)
            self.assertTrue(old and new and new != old, f"{node}: {old}, {new}")
            self.assertEqual(self.stage.dpkg(node, "-V", "gaussha"), "")
            self.stage.wait_one_view()
        self.assertEqual(self.processes(), before)
        self.assertEqual(self.stage.wait_no_complaint(), [])

    def test_an_upgrade_and_a_downgrade_restart_the_keeper_and_nobody_notices(self):
        stage = self.stage
        self.change(FORMER, *(node for node in stage.names if stage.versions[node] != FORMER))
        primary = stage.need_primary()
        first, second = [node for node in stage.names if node != primary]
        self.change(CURRENT, first)
        self.judge(stage.kill_primary())
        stage.wait_whole()
        self.change(CURRENT, *(node for node in (second, primary)
                               if node != stage.need_primary()))
        # The one that is left has the database, or is the last standby.
        fault = stage.power_off()
        self.judge(fault)
        stage.power_on(fault.old)
        stage.wait_one_view()
        self.change(CURRENT, *(node for node in stage.names
                               if stage.versions[node] != CURRENT))
        self.change(FORMER, stage.need_primary())
        self.judge(stage.switchover())
        stage.wait_whole()
        self.change(FORMER, *(node for node in stage.names
                              if stage.versions[node] != FORMER))

    def test_the_keeper_comes_with_corosync_and_stays_when_it_stops(self):
        """As its unit says, on the standby's node."""
        self.stage.wait_whole()
        primary = self.stage.need_primary()
        node = next(node for node in self.stage.names if node != primary)
        self.change(CURRENT, node)
        old = self.keeper(node)
        self.lab.exec_(node, "pcs", "cluster", "stop", timeout=120, check=True)
        self.assertEqual(self.keeper(node), old)
        self.lab.exec_(node, "systemctl", "stop", "gausshad", check=True)
        self.lab.wait_until(lambda: not self.keeper(node), 30, "the keeper has ended")
        self.lab.exec_(node, "pcs", "cluster", "start", timeout=120, check=True)
        self.assertTrue(self.keeper(node))
        self.stage.wait_whole()
