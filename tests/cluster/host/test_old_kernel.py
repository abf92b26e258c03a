# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster whose kernel has no pidfd, as RHEL 8's: a process that is killed, a
switchover, a stop."""
import os
import time

import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.log_tail import LogTail

pytestmark = pytest.mark.rotating

STOP_S = 120    # a stop's timeout, of which one that sees no end takes most
PIDFD = "import os; os.pidfd_open(os.getpid())"


class OldKernel(Kept):

    @classmethod
    def setUpClass(cls):
        os.environ["LAB_OLD_KERNEL"] = "1"
        cls.addClassCleanup(os.environ.pop, "LAB_OLD_KERNEL")
        super().setUpClass()

    def runs_on(self, node):
        return any(resource == "db" and where == node
                   for resource, _, where in self.stage.status().places)

    @pytest.mark.speed
    def test_the_end_of_a_process_is_seen_and_waited_for(self):
        self.assertIn("Function not implemented",
                      self.lab.exec_("n1", "python3", "-c", PIDFD).stderr)
        log = LogTail(self.lab)
        old = self.stage.need_primary()
        pid = self.stage.postmaster(old)
        fault = self.stage.kill_primary()
        self.assert_nothing_lost(fault)
        self.assertEqual(len(log.of(old, "gausshad", f"postmaster (process {pid}) has ended")), 1)

        self.stage.wait_whole()
        self.assert_nothing_lost(self.stage.switchover())

        self.stage.wait_whole()
        standby = next(node for node in self.stage.names
                       if node != self.stage.need_primary())
        begun = time.monotonic()
        self.lab.exec_("n1", "pcs", "node", "standby", standby, check=True)
        self.stage.wait(lambda: not self.runs_on(standby), STOP_S,
                        f"the database of {standby} is stopped")
        speed.limit(time.monotonic() - begun, STOP_S / 4, "the stop")
        self.assertEqual(log.anywhere("stop did not end the database"), [])
        self.lab.exec_("n1", "pcs", "node", "unstandby", standby, check=True)
        self.stage.wait_whole()
        self.assertEqual(self.stage.wait_no_complaint(), [])
