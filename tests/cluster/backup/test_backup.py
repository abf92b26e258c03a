# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha backup on three nodes, with faults of the storage and of nodes."""
import contextlib
import re
import time

import pytest

from tests.harness import database
from tests.harness.backups import BACKUP_S, CONFIG, RESULT, STORAGE, TIMER, Backing
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

CATALOG, ARCHIVE = f"{STORAGE}/backup", f"{STORAGE}/archive"
BACKUPS = f"{CATALOG}/backups/db"


class Backups(Backing):
    def setUp(self):
        self.stage.end_writing()
        self.primary = self.stage.need_primary()
        self.chosen, self.other = [node for node in self.stage.names if node != self.primary]
        self.ids = []

    def await_rotation(self):
        """The new backup is proven, and has then displaced the oldest."""
        self.await_proof(self.ids)
        self.stage.wait(lambda: self.tick() == [] and self.good()[:-1] == self.ids[1:],
                        BACKUP_S, "the oldest backup is deleted")
        self.ids = self.good()

    def switch_wal(self):
        return database.sql(self.lab, self.primary, "create table switched (i int)",
                            "drop table switched", "select pg_xlogfile_name(pg_switch_xlog())")

    def await_archived(self, name):
        self.stage.wait(lambda: name in self.own(self.other, f"ls {ARCHIVE}"), 120,
                        f"{name} is archived")

    @contextlib.contextmanager
    def power_cut_with_lock_kept(self):
        """As an NFS server keeps the lock of a dead client."""
        holder = self.lab.popen(
            self.other, "python3", "-uc", "import fcntl, os, signal, sys; "
            "fcntl.lockf(os.open(sys.argv[1], os.O_RDWR), fcntl.LOCK_EX, 1); "
            "print(os.getpid()); signal.pause()", f"{BACKUPS}/.gaussha-lock")
        self.lab.power_off(self.chosen)
        pid = int(holder.stdout.readline())
        try:
            yield
        finally:
            self.shell(self.other, f"kill {pid}")
            holder.communicate()

    @contextlib.contextmanager
    def hanging(self, node, path):
        """Every access to this directory waits, as on NFS."""
        holder = self.lab.popen(node, "sh", "-ec", f"""[ -e /dev/fuse ] || mknod /dev/fuse c 10 229
            exec 7<>/dev/fuse
            mount -i -t fuse -o fd=7,rootmode=40000,user_id=0,group_id=0,allow_other dead {path}
            echo $$; exec sleep infinity""")
        pid = int(holder.stdout.readline())
        try:
            yield
        finally:
            self.shell(node, f"kill {pid}; umount -cl {path}")
            holder.communicate()

    def hide_storage(self, node):
        """An empty mount point, in which somebody has made the directories."""
        self.shell(node, f"mount -t tmpfs -o mode=755 none {STORAGE}; "
                   f"install -d -o {database.OWNER} {ARCHIVE} {CATALOG}")

    @pytest.mark.timeout(1500)
    def test_backups_outlast_faults_of_the_storage_and_of_nodes(self):
        run_steps(self)

    def step_a_directory_that_is_not_shared_or_open_to_all_is_refused(self):
        self.shell(self.primary, f"mkdir {STORAGE}")
        self.assertEqual(self.tick(), [])
        self.hide_storage(self.other)
        self.assertIn(f"{self.other}: {STORAGE} is not the same directory", self.shell(
            self.primary, f"gaussha backup setup {STORAGE} --keep 2 --yes", check=False))
        self.shell(self.other, f"umount {STORAGE}; chmod 777 {STORAGE}")
        self.assertIn(f"every user can write to {STORAGE}, and", self.shell(
            self.primary, f"gaussha backup setup {STORAGE} --keep 2 --yes", check=False))
        self.shell(self.other, f"chmod 755 {STORAGE}")
        self.assertIn("Nothing was changed", self.shell(
            self.primary, f"gaussha backup setup {STORAGE} --keep 2 --dry-run"))
        self.assertEqual(self.shell(self.primary, f"ls -A {STORAGE}"), "")

    def step_a_catalog_that_was_made_by_hand_is_taken_over(self):
        self.shell(self.primary, f"install -d -o {database.OWNER} -m 700 {ARCHIVE} {CATALOG}; "
                   "gaussha set archive_mode=on --apply --yes "
                   f"archive_command='/usr/libexec/gaussha/gaussha-archive %p {ARCHIVE}/%f'")
        self.own(self.primary, f"gs_probackup init -B {CATALOG}; gs_probackup add-instance "
                 f"-B {CATALOG} --instance db -D {database.DATADIR}; gs_probackup backup "
                 f"-B {CATALOG} --instance db -b FULL -h {database.SOCKETS} "
                 f"-p {database.PORT} -d postgres")
        at = time.strftime("%H:%M", time.localtime(time.time() - 3600))
        self.shell(self.primary, f"echo yes | gaussha backup setup {STORAGE}/ --keep 2 --at {at}")
        self.ids = self.good()
        self.assertEqual(len(self.ids), 2)
        self.assertEqual(len(self.listed()["restorable"]), 1)
        self.assertIn("Can be restored: ", self.shell(self.chosen, "gaussha backup list"))
        self.shell(self.chosen, f"gaussha backup setup {STORAGE} --yes")
        self.assertEqual(self.await_proof([])["proof"]["node"], self.chosen)
        self.assertEqual(self.good(), self.ids)
        self.await_findings()

    def step_one_standby_makes_the_next_and_deletes_the_oldest_with_its_wal(self):
        first = min(self.own(self.other, f"ls {ARCHIVE}").split())
        self.make_due()
        self.assertEqual(self.tick(), [self.chosen])
        self.await_rotation()
        self.await_archived(self.switch_wal())
        self.assertNotIn(first, self.own(self.other, f"ls {ARCHIVE}").split())
        self.assertEqual([span["limit"] for span in self.listed()["restorable"]], ["archive"])
        started = self.listed()["backups"][-1]["started"]
        self.stage.wait(lambda: re.search(
            rf"^gaussha_last_backup_timestamp_seconds\S* {started}$",
            self.lab.exec_(self.primary, "gaussha", "metrics").stdout, re.M), 90, "the metric")

    def step_the_first_listed_time_of_a_busy_standbys_backup_is_restored(self):
        self.stage.begin_writing()
        self.shell(self.chosen, "gaussha backup now")
        self.assertEqual(self.good()[:-1], self.ids)
        self.await_rotation()
        first = self.listed()["backups"][-1]["restores_from"]
        self.stage.wait(lambda: time.time() > first + 1, 5, "commits follow that time")
        self.stage.end_writing()
        self.await_archived(self.switch_wal())
        said = self.shell(self.chosen, f"gaussha restore --trial --to \"$(date -d @{first} '+%F %T')\"")
        self.assertIn(f"Unpacking the backup {self.ids[-1]}", said)
        self.assertIn("The trial has succeeded", said)

    def step_nothing_is_written_into_an_empty_mount_point(self):
        self.hide_storage(self.primary)
        name = self.switch_wal()
        self.assertIn("is the storage mounted?",
                      self.shell(self.primary, "gaussha backup now", check=False))
        self.assertEqual(self.tick(), [])
        self.assertIn(self.primary, self.await_findings("backup_storage"))
        self.make_due()
        self.assertEqual(self.tick(), [self.chosen], "the primary needs no storage to start a backup")
        self.stage.wait(lambda: self.lab.exec_(
            self.primary, "grep", "-rqs", "is not this database's archive",
            "/var/lib/opengauss", "/var/log", "--include=*.log").returncode == 0, 90,
            "the server has tried to archive")
        self.assertEqual(self.shell(self.primary, f"find {STORAGE} -mindepth 2"), "")
        self.shell(self.primary, f"umount {STORAGE}")
        self.await_archived(name)
        self.await_rotation()
        self.await_findings()

    def step_a_storage_that_hangs_after_its_check_is_reported(self):
        with self.hanging(self.primary, f"{BACKUPS}/{self.ids[0]}"):
            self.assertIn("does not respond", self.shell(self.primary, TIMER, check=False))
            self.assertIn(self.primary, self.await_findings("backup_storage"))
        self.make_due()
        with self.hanging(self.chosen, f"{BACKUPS}/{self.ids[-1]}"):
            self.assertEqual(self.tick(), [self.other])
        self.await_rotation()
        self.await_findings()

    def step_the_schedule_keeps_its_zone_on_every_node(self):
        """In the nodes' own zone, this time of day follows the newest backup."""
        minute = (self.listed()["backups"][-1]["started"] // 60 + 1) * 60
        at = time.strftime("%H:%M", time.localtime(minute))
        zone = f"AAA{-time.localtime().tm_gmtoff // 3600 + 3}"
        self.shell(self.chosen, f"TZ={zone} gaussha backup setup {STORAGE} --at {at} --yes")
        self.assertIn(f"daily at {at} {zone}.",
                      self.shell(self.other, f"gaussha backup setup {STORAGE} --yes"))
        self.stage.wait(lambda: time.time() > minute, 90, "that time has come")
        self.assertEqual(self.tick(), [])

    def step_a_full_disk_costs_no_backup(self):
        self.shell(self.chosen, f"""mkdir /run/small
            mount -t tmpfs -o size=$(($(du -sm {CATALOG} | cut -f1) + 10))m none /run/small
            cp -a {CATALOG}/. /run/small; mount --bind /run/small {CATALOG}""")
        self.make_due()
        self.assertEqual(self.tick(), [])
        self.assertIn("is full", self.await_findings("backup_failed"))
        self.assertEqual(self.own(self.chosen, f"ls {BACKUPS}").split(),
                         [*self.ids, "pg_probackup.conf"])
        self.own(self.chosen, f"gs_probackup validate -B {CATALOG} --instance db -i {self.ids[0]}")
        self.assertEqual(self.tick(), [])
        self.shell(self.chosen, f"umount {CATALOG} /run/small; gaussha backup now")
        self.await_rotation()
        self.await_findings()

    def step_a_backup_that_fails_its_proof_displaces_none_and_is_replaced(self):
        self.shell(self.chosen, "gaussha backup now")
        bad = self.good()[-1]
        self.own(self.chosen, f"echo >>{BACKUPS}/{bad}/database/backup_label")
        self.shell(self.primary, TIMER, check=False)
        self.await_findings("backup_proof_failed")
        self.assertIn(f"The proof of {bad} has failed on {self.chosen}",
                      self.shell(self.other, "gaussha backup list"))
        self.assertEqual(self.good()[:2], self.ids)
        self.await_proof([*self.ids, bad])
        self.stage.wait(lambda: self.tick() == [] and self.ids[0] not in self.good(),
                        BACKUP_S, "the oldest backup is deleted")
        self.assertIn(self.ids[1], self.good())
        self.await_findings()

    def step_without_room_nothing_is_deleted_until_a_directory_is_named(self):
        for node in self.stage.names:
            self.shell(node, "mkdir /run/cramped; mount -t tmpfs -o size=1m none /run/cramped")
        self.assertIn("every user can write to /run/cramped", self.shell(
            self.chosen, f"gaussha backup setup {STORAGE} --proofs /run/cramped --yes", check=False))
        for node in self.stage.names:
            self.shell(node, f"chown {database.OWNER} /run/cramped; chmod 700 /run/cramped")
        self.shell(self.chosen, f"gaussha backup setup {STORAGE} --proofs /run/cramped --yes")
        before = self.good()
        self.shell(self.chosen, "gaussha backup now")
        for node in (self.chosen, self.other, self.primary):
            self.assertIn(f"cannot be proven on {node}", self.shell(self.primary, TIMER, check=False))
        self.assertIn("no node has room", self.await_findings("backup_unproven"))
        self.assertEqual(self.good()[:-1], before)
        self.shell(self.chosen, f"gaussha backup setup {STORAGE} --proofs on --yes")
        self.await_proof(before)
        self.stage.wait(lambda: self.tick() == [] and len(self.listed()["backups"]) == 2,
                        BACKUP_S, "the older backups are deleted")
        self.ids = self.good()
        self.await_findings()

    def step_a_power_cut_during_a_backup_is_reported_and_made_up(self):
        self.make_due()
        self.own(self.other, f"touch {CATALOG}/.double-holds")
        child = self.lab.popen(self.primary, "sh", "-c", TIMER)
        self.stage.wait(lambda: len(self.own(self.other, f"ls {BACKUPS}").split()) == 4,
                        BACKUP_S, "the backup has begun")
        self.assertEqual(self.tick(), [], "a second backup has begun")
        with self.power_cut_with_lock_kept():
            child.communicate(timeout=BACKUP_S)
            self.own(self.other, f"rm {CATALOG}/.double-holds")
            self.assertEqual(self.good(), self.ids)
            self.stage.wait(lambda: self.chosen not in self.stage.status().online, 60, "it is missed")
            self.await_chosen(self.other)
            self.assertIn(f"{self.chosen} is offline but still has its lock",
                          self.shell(self.primary, TIMER, check=False))
            self.assertIn("delete the file .gaussha-lock", self.await_findings("backup_failed"))
        self.assertEqual(self.tick(), [self.other])
        self.await_rotation()
        self.assertEqual([one["status"] for one in self.listed()["backups"]], ["OK", "OK"])
        self.await_findings()
        self.stage.power_on(self.chosen)

    def set_attempt(self, words):
        self.shell(self.other, f"crm_attribute --type crm_config --name {RESULT} --update '{words}'")

    def restore(self):
        database.sql(self.lab, self.primary, "create table lost (i int)")
        before = database.sql(self.lab, self.primary, "select clock_timestamp()")
        database.sql(self.lab, self.primary, "drop table lost")
        self.assertNotIn("by hand", self.shell(
            self.primary, f"gaussha restore --to '{before}' --yes --timeout {BACKUP_S}"))
        database.sql(self.lab, self.primary, "drop table lost")
        self.stage.wait_whole(BACKUP_S)
        self.await_chosen(self.chosen)
        self.set_attempt(f"ended={int(time.time())} node={self.chosen} failure=a pause follows")
        self.shell(self.primary, TIMER)
        self.assertIn("since the restore", self.await_findings("backup_needed", "backup_failed"))

    def step_a_repeated_setup_makes_the_backup_after_a_restore(self):
        """In test_backup_nights.py the timer makes it."""
        self.stage.wait_whole(BACKUP_S)
        self.restore()
        self.assertIn(f"is made on {self.primary}",
                      self.shell(self.primary, f"gaussha backup setup {STORAGE} --yes"))
        self.await_findings()
        self.assertEqual(self.tick(), [])

    def step_backups_and_archive_continue_after_a_failover(self):
        self.lab.power_off(old := self.primary)
        self.primary = self.stage.wait_server(lambda new: new != old, "another node serves")
        self.other, = [node for node in self.stage.names
                       if node != self.primary and self.lab.is_on(node)]
        self.make_due()
        self.stage.wait(lambda: len(self.tick()) == 1, BACKUP_S, "a node has made the backup")
        self.await_archived(self.switch_wal())
        self.assertEqual([span["limit"] for span in self.listed()["restorable"]], ["restore", "archive"])

    def step_without_hot_standby_the_primary_makes_the_backup(self):
        for node in self.left():
            self.own(node, f"echo hot_standby = off >>{database.DATADIR}/postgresql.conf")
        self.assertIn("type the command on the primary",
                      self.shell(self.other, "gaussha backup now", check=False))
        self.make_due()
        self.assertEqual(self.tick(), [self.primary])

    def step_a_node_that_cannot_read_its_data_says_why(self):
        program = self.own(self.other, "command -v pg_controldata").strip()
        self.shell(self.other, f"mount --bind /bin/false {program}; crm_attribute --type crm_config "
                   f"--name gaussha-backup-storage-db-{self.other} --update doubtful")
        self.assertRegex(self.shell(self.other, TIMER), "takes no part in the backups.*pg_controldata")
        self.shell(self.other, f"umount {program}; {TIMER}")

    def step_a_schedule_that_does_not_run_is_reported_until_it_is_off(self):
        self.set_word(RESULT, "good", time.time() - 2 * 86400)
        self.set_word(CONFIG, "since", time.time() - 2 * 86400)
        self.await_findings("backup_overdue")
        self.shell(self.primary, "gaussha backup off")
        self.await_findings()
        self.assertFalse(self.listed()["scheduled"])

    def is_growing(self):
        return any(one["id"] == "archive_growing" for one in self.stage.keeper(self.other)["findings"])

    def step_the_archive_is_reported_until_it_is_ended_too(self):
        self.stage.wait(self.is_growing, 90, "the archive is reported")
        ask = "echo {} | script -qec 'gaussha backup off' /dev/null"
        self.assertIn("WAL is still archived", self.shell(self.primary, ask.format("no")))
        self.assertIn("No WAL is archived", self.shell(self.primary, ask.format("yes")))
        self.stage.wait(lambda: not self.is_growing(), 90, "the primary does not archive")
        self.assertIn("No WAL is archived", self.shell(self.other, "gaussha backup off --end-archive"))
        listed = self.listed()
        self.assertLessEqual(listed["restorable"][-1]["latest"], listed["archived"])
        self.assertIn("it archives no WAL", self.shell(self.other, "gaussha backup events"))
