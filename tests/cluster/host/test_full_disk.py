# SPDX-License-Identifier: GPL-2.0-or-later
"""The disk of /var/lib is full, or read-only, on a node whose database has a disk of
its own."""
import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.stage import Stage, now_ms
from tests.harness.story import run_steps

pytestmark = pytest.mark.rotating

DISK = "/mnt"
RECORDS = "/var/lib/gaussha"
PARTS = f"{RECORDS} /var/lib/pacemaker /var/lib/corosync"


class SmallDisk(Stage):
    """What the cluster keeps in /var/lib is on a small disk of its own."""

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, fence=True, cluster=False)
        for node in self.names:
            self.lab.exec_(node, "sh", "-ec", f"mount -t tmpfs -o size=16m tmpfs {DISK}; "
                           f"for part in {PARTS}; do cp -a --parents $part {DISK}; "
                           f"mount --bind {DISK}$part $part; done", check=True)
        self.lab.start_services(self.names, "pacemaker")


class FullDisk(Kept):
    STAGE = SmallDisk

    def setUp(self):
        self.primary = self.stage.need_primary()
        self.standbys = [node for node in self.stage.names if node != self.primary]

    def says(self, node, command):
        return self.lab.exec_(node, "gaussha", *command.split()).stdout

    def await_answer(self, limit_s):
        begun = now_ms()
        self.stage.wait_answer(begun, 60)
        speed.limit((now_ms() - begun) / 1000, limit_s, "clients' wait")

    def is_witness(self, node):
        status = self.keepers.status(node)
        return status is not None and status["view"]["witness"]

    @pytest.mark.speed
    def test_the_cluster_serves_with_a_read_only_and_a_full_disk(self):
        run_steps(self)

    def step_a_primary_whose_record_cannot_be_written_stays_the_primary(self):
        self.lab.exec_(self.primary, "sh", "-ec", f"mount --bind {RECORDS} {RECORDS}; "
                       f"mount -o remount,ro,bind {RECORDS}", check=True)
        self.keepers.signal(self.standbys[0], "KILL")   # the next view is written by all
        self.stage.wait(lambda: not self.is_witness(self.primary), 60,
                        "the record cannot be written")
        self.keepers.wait_for_view(*self.stage.names, timeout=60)
        self.assertIn(f"the disk of {RECORDS} is read-only",
                      self.says(self.primary, "check --local"))
        self.lab.unmount(self.primary, RECORDS)
        self.stage.wait(lambda: self.is_witness(self.primary), 60, "the record is written again")
        self.assertEqual(self.stage.need_primary(), self.primary)
        self.await_answer(5)

    def step_a_standby_with_a_full_disk_holds_up_no_failover(self):
        full, other = self.standbys
        self.lab.exec_(full, "sh", "-c", f"cat /dev/zero >{DISK}/log")
        for command in ("check --local", "status"):
            self.assertIn(f"the disk of {RECORDS} is 100 % full", self.says(full, command))
        self.assertNotIn("gaussha survive", self.says(full, "status"))
        self.lab.power_off(self.primary)
        self.stage.wait_server(lambda new: new in (full, other), "a standby was promoted")
        self.await_answer(10)
