# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster's own services, on nodes without a power switch: one that ends comes
back by itself, and an administrator may stop them in maintenance."""
import time

import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.proven import Proven
from tests.harness.stage import Fault, now_ms

pytestmark = pytest.mark.rotating

LONGER_THAN_A_LEASE_S = 6
SILENCE_S = 3


@pytest.mark.speed
class Services(Kept):
    STAGE = Proven

    def setUp(self):
        self.stage.wait_whole()
        self.primary = self.stage.need_primary()
        self.standby = next(node for node in self.stage.names if node != self.primary)
        self.postmaster = self.stage.postmaster(self.primary)
        self.begun = now_ms()

    def assert_unnoticed(self):
        """By clients."""
        judged = self.stage.judge(Fault("service", self.begun, now_ms(), self.primary,
                                        self.primary))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertEqual(self.stage.postmaster(self.primary), self.postmaster)
        speed.limit(judged["silence_s"], SILENCE_S, "clients' wait")

    def pid(self, program):
        return self.lab.exec_(self.standby, "pgrep", "-x", program).stdout.strip()

    def assert_comes_back(self, program, signal):
        old = self.pid(program)
        self.assertNotEqual(old, "")
        self.lab.exec_(self.standby, "pkill", f"-{signal}", "-x", program, check=True)
        self.lab.wait_until(lambda: self.pid(program) not in ("", old), 60,
                            f"another {program} runs on {self.standby}")
        self.stage.wait_whole(90)
        self.assertEqual(self.stage.need_primary(), self.primary)
        self.assert_unnoticed()

    def test_a_corosync_that_was_killed_on_a_standby_comes_back_and_the_standby_streams(self):
        self.assert_comes_back("corosync", "KILL")

    def test_a_pacemaker_that_ended_cleanly_on_a_standby_comes_back(self):
        self.assert_comes_back("pacemakerd", "TERM")

    def status(self, node):
        return self.lab.exec_(node, "gaussha", "status").stdout

    def set_maintenance(self, value):
        self.lab.exec_(self.standby, "pcs", "property", "set", f"maintenance-mode={value}",
                       check=True)

    def test_in_maintenance_the_cluster_is_stopped_and_the_database_runs_on(self):
        self.set_maintenance("true")
        self.lab.wait_until(lambda: "the database runs on if the cluster is stopped"
                            in self.status(self.primary), 60, "the keepers have agreed")
        self.lab.exec_(self.primary, "pcs", "cluster", "stop", timeout=120, check=True)
        time.sleep(LONGER_THAN_A_LEASE_S)
        # Ended too early, the maintenance gives nobody else the role.
        self.set_maintenance("false")
        self.lab.wait_until(lambda: f"type pcs cluster start {self.primary}"
                            in self.status(self.standby), 60, "status says what to do")
        self.lab.exec_(self.primary, "pcs", "cluster", "start", timeout=120, check=True)
        self.lab.wait_until(lambda: "promotions" not in self.status(self.standby), 60,
                            "promotions are allowed")
        self.stage.wait_whole()
        self.assertEqual(self.stage.need_primary(), self.primary)
        self.assert_unnoticed()
