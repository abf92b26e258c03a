# SPDX-License-Identifier: GPL-2.0-or-later
"""The archive keeps all WAL through its outages and through promotions, or its gap is a fault until
the next backup."""
import math
import time

import pytest

from tests.harness import database
from tests.harness.backups import BACKUP_S, STORAGE, TIMER, Backing
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

ARCHIVE, WAL = f"{STORAGE}/archive", f"{database.DATADIR}/pg_xlog"
UNPACKED = f"{database.DATADIR}.gaussha-restore"
KEPT, HELD = "4", "1000004"


class Archiving(Backing):
    def setUp(self):
        self.primary = self.stage.need_primary()
        self.other, *self.rest = (node for node in self.stage.names if node != self.primary)
        self.sql("create table orders (i int)")
        self.shell(self.other, f"mkdir {STORAGE}; gaussha backup setup {STORAGE} --keep 3 --yes "
                   f"--proofs off --at {time.strftime('%H:%M', time.localtime(time.time() - 3600))}")
        self.stage.end_writing()
        # A gap in the backup's last second would leave no time that can be restored.
        self.next_second()

    def sql(self, *statements):
        return database.sql(self.lab, self.primary, *statements, timeout=BACKUP_S)

    def close_file(self):
        return self.sql("insert into orders values (1)", "select pg_xlogfile_name(pg_switch_xlog())")

    def is_archived(self, name):
        return self.lab.exec_(self.primary, "test", "-e", f"{WAL}/archive_status/{name}.done").returncode == 0

    def archive_file(self):
        name = self.close_file()
        self.stage.wait(lambda: self.is_archived(name), BACKUP_S, f"{name} is archived")
        return name

    def limits(self):
        return [span["limit"] for span in self.listed()["restorable"]]

    def faults(self):
        return [one["id"] for one in self.stage.keeper(self.other)["findings"] if one["severity"] == "fault"]

    def next_second(self):
        moment = math.ceil(time.time())
        self.stage.wait(lambda: time.time() > moment, 5, "a second has begun")
        return moment

    def rows_at(self, moment):
        """Restores beside the cluster."""
        text = time.strftime("%Y-%m-%d %H:%M:%S+00", time.gmtime(moment))
        said = self.shell(self.other, f"echo no | gaussha restore --to '{text}' --timeout {BACKUP_S}",
                          check=False)
        self.assertIn("not confirmed", said)
        self.assertNotIn("NOT REACHED", said)
        self.shell(self.other, f"gaussha copy open {UNPACKED}")
        rows = self.own(self.other, f"gsql -At -h {UNPACKED} -p 25400 -d postgres -c 'select count(*) from orders'")
        self.shell(self.other, f"gaussha copy close {UNPACKED}")
        return rows.strip()


class Gaps(Archiving):
    NODES = 2

    def await_setting(self, value):
        self.stage.wait(lambda: all(database.sql(self.lab, node, "show wal_keep_segments") == value
                                    for node in self.stage.names), BACKUP_S, f"{value} files are kept")

    def pass_checkpoints(self):
        for _ in range(3):
            self.sql("insert into orders values (1)", "checkpoint")
            if database.is_double(self.lab):
                database.sql(self.lab, self.other, "checkpoint")

    @pytest.mark.timeout(1500)
    def test_a_gap_is_prevented_closed_or_reported(self):
        run_steps(self)

    def step_an_empty_file_ends_the_span_until_a_node_has_copied_it(self):
        _, name, _ = (self.archive_file() for _ in range(3))
        self.own(self.other, f"truncate -s 0 {ARCHIVE}/{name}")
        self.assertEqual(self.limits(), ["gap"])
        self.assertIn(f"{name} is missing or damaged", self.shell(self.other, "gaussha check", check=False))
        self.assertEqual(self.tick(), [])
        self.assertEqual(self.limits(), ["archive"])

    def step_so_does_a_file_with_a_corrupt_record(self):
        self.sql("insert into orders select generate_series(1, 20000)")
        name, _ = self.archive_file(), self.archive_file()
        self.own(self.other, f"printf corrupt | dd of={ARCHIVE}/{name} bs=1 seek=20000 conv=notrunc")
        self.assertEqual(self.limits(), ["gap"])
        self.assertEqual(self.tick(), [])
        self.assertEqual(self.limits(), ["archive"])

    def step_the_archive_continues_after_a_deleted_file_and_gets_the_standbys(self):
        self.shell(self.primary, f"mount -t tmpfs none {STORAGE}")
        name, _ = self.close_file(), self.close_file()
        self.stage.wait(lambda: self.lab.exec_(self.other, "test", "-e", f"{WAL}/archive_status/{name}.done")
                        .returncode == 0, BACKUP_S, "the standby has the file")
        self.shell(self.primary, f"rm {WAL}/{name}; umount {STORAGE}")
        self.archive_file()
        self.assertEqual(self.limits(), ["gap"])
        self.assertEqual(self.tick(), [])
        self.assertEqual(self.limits(), ["archive"])

    def step_a_switchover_loses_no_waiting_file(self):
        self.shell(self.primary, f"gaussha set wal_keep_segments={KEPT} --apply --yes; chmod 500 {ARCHIVE}")
        waiting = [self.close_file() for _ in range(3)]
        self.await_setting(HELD)
        waiting += [self.close_file() for _ in range(8)]
        self.pass_checkpoints()
        self.shell(self.primary, "gaussha switchover")
        self.primary, self.other = self.other, self.primary
        self.stage.wait_whole(BACKUP_S)
        self.pass_checkpoints()
        self.shell(self.primary, f"chmod 700 {ARCHIVE}")
        self.archive_file()
        self.assertEqual(set(waiting) - set(self.own(self.other, f"ls {ARCHIVE}").split()), set())
        self.await_setting(KEPT)

    def step_a_gap_that_no_node_can_close_is_a_fault_until_the_backup_that_follows_at_once(self):
        name, _ = self.archive_file(), self.archive_file()
        self.pass_checkpoints()
        for node in self.stage.names:
            self.own(node, f"rm -f {WAL}/{name} {ARCHIVE}/{name}")
        self.await_chosen(self.other)
        self.own(self.other, f"touch {STORAGE}/backup/.double-holds")
        with self.lab.popen(self.primary, "sh", "-c", TIMER) as timer:
            try:
                self.stage.wait(lambda: "archive_gap" in self.faults(), 90, "the gap is a fault")
            finally:
                self.own(self.other, f"rm {STORAGE}/backup/.double-holds")
            self.stage.begin_writing()
            self.assertIn("is made on", timer.communicate(timeout=BACKUP_S)[0])
        self.stage.wait(lambda: "archive_gap" not in self.faults(), 90, "the fault has ended")
        self.assertNotIn("has a gap", self.lab.exec_(self.other, "gaussha", "check").stdout)
        self.stage.wait(lambda: self.limits() == ["gap", "archive"], 60, "a new span begins")


class ForcedPromotion(Archiving):
    @pytest.mark.timeout(1500)
    def test_both_histories_can_be_restored(self):
        run_steps(self)

    def leave(self, node):
        self.shell(self.primary, f"pcs node standby {node}")
        self.stage.wait(lambda: self.lab.exec_(node, "test", "-e", f"{database.DATADIR}/postmaster.pid")
                        .returncode != 0, BACKUP_S, f"{node} has stopped")

    def step_the_primary_commits_and_archives_alone(self):
        self.shell(self.primary, "pcs resource update db sync_least=0")
        self.leave(*self.rest)
        self.sql("insert into orders select generate_series(1, 100)")
        self.leave(self.other)
        self.sql("insert into orders select generate_series(1, 50)")
        self.abandoned = self.next_second()
        self.name = self.archive_file()
        self.archive_file()
        self.lab.power_off(self.primary)

    def step_the_standby_is_promoted_by_force_and_reuses_the_names(self):
        self.primary = self.other
        self.shell(self.other, f"pcs node unstandby {self.other}")
        self.stage.wait(lambda: self.lab.exec_(self.other, "gaussha", "promote", "--force", self.other, "--yes",
                                               timeout=BACKUP_S).returncode == 0, BACKUP_S, "it is promoted")
        self.stage.wait(lambda: self.stage.served() == self.other, BACKUP_S, "it serves")
        self.sql("insert into orders select generate_series(1, 7)")
        self.present = self.next_second()
        self.archive_file()
        self.assertIn(f"{self.name}.", self.own(self.other, f"ls {ARCHIVE}"))
        self.assertEqual(self.limits(), ["promotion", "archive"])

    def step_each_time_has_the_rows_of_its_history(self):
        self.assertEqual(self.rows_at(self.abandoned), "150")
        self.assertEqual(self.rows_at(self.present), "107")

    def step_a_backup_follows_at_once(self):
        self.assertEqual(self.tick(), [self.other])
        self.assertEqual(self.tick(), [])
