# SPDX-License-Identifier: GPL-2.0-or-later
"""A standby takes over from a primary that dumps or admits no client: doc/developers/deaths.md."""
import os

import pytest

from tests.harness import database, speed
from tests.harness.healing import Healing, now_ms
from tests.harness.stage import BUSY_MS, Stage

pytestmark = [pytest.mark.release, pytest.mark.speed]

AUDITS = f"{database.LOGS}/pg_audit"


class SmallAuditDisk(Stage):
    def make_database(self):
        super().make_database()
        for node in self.names:
            self.lab.exec_(node, "mount", "-t", "tmpfs", "-o", "size=48m,uid=1900,gid=1900,mode=700",
                           "tmpfs", AUDITS, check=True)


class Deaths(Healing):
    PAUSE_MS = BUSY_MS
    STAGE = SmallAuditDisk

    def setUp(self):
        super().setUp()
        self.stage.wait(self.stage.all_standbys_count, 90, "all standbys count")

    def shell(self, script):
        return self.lab.exec_(self.primary, "sh", "-c", script).stdout

    def await_successor(self, name, begun):
        fault = self.stage.settled(name, begun, self.primary, lambda new: new != self.primary)
        print(f"[{name}: a successor after {(now_ms() - begun) / 1000:.1f} s] ", flush=True)
        return fault

    @pytest.mark.belief
    def test_the_successor_does_not_wait_for_the_dump(self):
        crashed, slow = self.stage.postmaster(self.primary), f"{database.DATADIR}/.double/slow_dump"
        self.shell(f"touch {slow}")
        begun = now_ms()
        self.kill(self.primary, "SEGV")
        fault = self.await_successor("crash", begun)
        status = self.shell(f"cat /proc/{crashed}/status; rm -f {slow}")
        if "CoreDumping:\t1" in status:
            self.assertFalse(database.is_double(self.lab), "the stand-in has a dumper")
            self.stage.wait(lambda: not self.shell(f"cat /proc/{crashed}/status"), 180,
                            "the kernel's dump is complete")
        else:
            self.assertIn("t (tracing stop)", status)
            self.stage.wait(lambda: self.shell(f"ls {database.DATADIR}/core-gaussdb-{crashed}-*"), 180,
                            "the dump is complete")
        speed.limit(self.assert_healed(fault)["silence_s"], 2, "clients' wait")
        self.assert_nobody_was_fenced()
        self.assertFalse(self.logged(self.primary, "not promoted: the database is not running"))
        self.assertFalse(self.logged(self.primary, "the standby has ended"))

    @pytest.mark.belief
    def test_a_full_audit_disk_is_named_and_the_primary_hands_over(self):
        begun = now_ms()
        self.shell(f"cat /dev/zero >{AUDITS}/other")
        try:
            self.stage.wait(lambda: f"{AUDITS} is full" in self.outlook(self.primary), 60,
                            "status names the disk")
            fault = self.await_successor("audits", begun)
            speed.limit((now_ms() - begun) / 1000, 30, "the handover")
        finally:
            self.shell(f"rm {AUDITS}/other")
        self.assert_healed(fault)

    @pytest.mark.skipif(bool(os.environ.get("GAUSSHOME")),
                        reason="a real openGauss admits clients despite pre_auth_delay")
    def test_a_primary_whose_logins_hang_is_replaced(self):
        conf, server = f"{database.DATADIR}/postgresql.conf", self.stage.postmaster(self.primary)
        self.shell(f"echo 'sync_config_strategy = none_node' >>{conf}; kill -HUP {server}")
        begun = now_ms()
        self.shell(f"echo 'pre_auth_delay = 60' >>{conf}; kill -HUP {server}")
        self.await_said(self.primary, "takes connections, but does not answer", 60)
        # Without a reload, this affects only the next server.
        self.shell(f"sed -i '/^pre_auth_delay/d; /= none_node$/d' {conf}")
        fault = self.await_successor("logins", begun)
        speed.limit((now_ms() - begun) / 1000, 45, "the failover")
        self.await_logged(self.primary, "has not answered its monitors: it is killed")
        self.assertFalse(self.logged(self.primary, "checkpoint before the stop"), "a checkpoint was awaited")
        self.stage.wait_whole()
        self.assert_nothing_lost(fault)
