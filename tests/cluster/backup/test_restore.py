# SPDX-License-Identifier: GPL-2.0-or-later
"""After a wrong DELETE, one command takes all nodes back to a backup.

RESTORE_MB is the size of the table, 8 by default.  The lab needs seven times as much
room; LAB_STATE names a larger place, which must not be below /var."""
import json
import os
import shlex
import subprocess

import pytest

from tests.harness import database
from tests.harness.kept import Kept
from tests.harness.stage import LabError, now_ms
from tests.harness.story import run_steps
from tests.lab.cluster import address

pytestmark = pytest.mark.rotating

MB = int(os.environ.get("RESTORE_MB", "8"))
ROWS_PER_MB, BATCH_MB = 128, 100    # a row fills a page
ROWS = MB * ROWS_PER_MB
DELETED = 100
COPY_S = 180 + MB // 2              # for each step that copies all data
DATADIR = database.DATADIR
RESTORED = f"{DATADIR}.restored"
ARCHIVE = "/var/lib/opengauss/archive"
ARCHIVER = "/usr/libexec/gaussha/gaussha-archive"


class Restore(Kept):

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.stage.end_writing()
        cls.old = cls.stage.need_primary()
        cls.source, cls.absent = [node for node in cls.stage.names if node != cls.old]

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements, timeout=COPY_S)

    def own(self, node, command):
        """What a shell command prints, run by the database's owner."""
        return self.lab.exec_(node, "env", *database.ENVIRONMENT, "sh", "-ec", command,
                              user=database.OWNER, timeout=COPY_S, check=True).stdout.strip()

    def has(self, node, path):
        return self.lab.exec_(node, "test", "-e", path).returncode == 0

    def kept(self, node):
        return self.own(node, f"ls -d {DATADIR}.before-* 2>/dev/null || true").split()

    def restore(self, *words, node=None, **options):
        done = self.lab.exec_(node or self.source, "gaussha", "restore", *words,
                              "--timeout", min(COPY_S, 3600), timeout=2 * COPY_S, **options)
        print(done.stdout + done.stderr, flush=True)
        return done

    def refused(self, why, *words, **options):
        done = self.restore(*words, **options)
        self.assertEqual(done.returncode, 1)
        self.assertIn(why, done.stderr)
        return done.stdout

    def interrupt(self, has_come, what):
        child = self.lab.popen(self.source, "sh", "-c",
                               f"echo $$; exec gaussha restore --yes {RESTORED}")
        pid = child.stdout.readline().strip()
        self.lab.wait_until(lambda: has_come() or child.poll() is not None, COPY_S, what, 0.05)
        killed = self.lab.exec_(self.source, "kill", "-KILL", pid)
        said = "".join(child.communicate())
        print(said, flush=True)
        self.assertEqual(killed.returncode, 0, said)

    def assert_recovers_without_tcp(self):
        self.stage.wait(lambda: self.has(self.source, f"{RESTORED}/gaussha-sockets/.s.PGSQL.29400"),
                        COPY_S, "its server listens")
        pid = self.lab.exec_(self.source, "head", "-1", f"{RESTORED}/postmaster.pid", check=True).stdout.strip()
        self.assertIn(f"pid={pid},", self.lab.exec_(self.source, "ss", "-lxp", check=True).stdout)
        self.assertNotIn(f"pid={pid},", self.lab.exec_(self.source, "ss", "-ltnp", check=True).stdout)

    def reports(self):
        said = self.lab.exec_(self.source, "gaussha", "status", "--json").stdout
        return {node["name"]: node for node in json.loads(said)["databases"][0]["nodes"]}

    def wait_rows(self, nodes, rows):
        def has_them(node):
            try:
                return self.sql(node, "select count(*) from wide") == str(rows)
            except LabError:
                return False    # a standby may cancel a query
        for node in nodes:
            self.stage.wait(lambda node=node: has_them(node), COPY_S, f"{node} has {rows} rows")

    def load(self):
        self.sql(self.old, "create table wide (id int primary key, body text)",
                 "alter table wide alter body set storage plain")
        for first in range(0, ROWS, BATCH_MB * ROWS_PER_MB):
            last = min(first + BATCH_MB * ROWS_PER_MB, ROWS)
            self.sql(self.old, "insert into wide select i, repeat('x', 7900) "
                     f"from generate_series({first + 1}, {last}) i")

    def archive_all(self, node):
        """Returns the name of the last complete WAL file."""
        name = self.sql(node, "create table switched (i int)", "drop table switched",
                        "select pg_xlogfile_name(pg_switch_xlog())"
                        if not database.is_double(self.lab) else
                        "select pg_walfile_name(pg_switch_wal())")
        same = ("cmp", "-s", f"{DATADIR}/pg_xlog/{name}", f"{ARCHIVE}/{name}")
        self.stage.wait(lambda: self.lab.exec_(node, *same).returncode == 0, COPY_S,
                        f"{node} has archived {name}")
        return name

    def write_target(self, time):
        self.own(self.source, f"cat >{RESTORED}/recovery.conf <<END\n"
                 f"restore_command = 'cp {ARCHIVE}/%f %p'\n"
                 f"recovery_target_time = '{time}'\nEND")

    @pytest.mark.timeout(10 * COPY_S)
    def test_deleted_rows_are_restored_and_the_restore_is_undone(self):
        run_steps(self)

    def step_a_backup_is_made_and_then_rows_are_deleted(self):
        """Each node has an archive of its own, so the primary's is copied."""
        self.load()
        for node in self.stage.names:
            self.own(node, f"mkdir {ARCHIVE}; gs_guc reload -D {DATADIR} "
                     f"-c \"archive_command='{ARCHIVER} %p {ARCHIVE}/%f'\" -c archive_mode=on")
        self.own(self.source, f"mkdir -m 700 {RESTORED}; gs_basebackup -D {RESTORED} -X stream "
                 f"-c fast -h {address(self.old)} -p {database.PORT}")
        # Only the archive has this row.
        self.sql(self.old, "insert into wide values (0, 'after the backup')")
        self.write_target(self.sql(self.old, "select clock_timestamp()"))
        self.sql(self.old, f"delete from wide where id between 1 and {DELETED}")
        self.first_file = self.archive_all(self.old)
        for _ in range(2):
            self.archive_all(self.old)
        read = self.lab.command(self.old, "tar", "-C", ARCHIVE, "-c", ".", user=database.OWNER)
        write = self.lab.command(self.source, "tar", "-C", ARCHIVE, "-x", user=database.OWNER)
        subprocess.run(["bash", "-o", "pipefail", "-c",
                        f"{shlex.join(read)} | {shlex.join(write)}"], check=True)
        self.wait_rows(self.stage.names, ROWS + 1 - DELETED)

    def step_wrong_commands_change_nothing(self):
        self.refused("there is no directory", "--yes", f"{DATADIR}.typo")
        self.refused("is not a data directory", "--yes", ARCHIVE)
        self.refused("pcs resource disable db", "--yes", DATADIR)
        self.refused("run it as root", "--yes", RESTORED, user=database.OWNER)
        if MB <= 500:
            self.own(self.source, f"cp -a {RESTORED} {DATADIR}.late; sed -i "
                     f"\"s/_time = .*/_time = '2099-01-01'/\" {DATADIR}.late/recovery.conf")
            for _ in range(2):  # the second command finds the recovery done
                self.refused("the WAL ended before the recovery target", "--yes", f"{DATADIR}.late")
            said = self.refused("nothing was done", f"{DATADIR}.late", stdin="yes\n")
            self.assertIn("THE TARGET WAS NOT REACHED", said)
            self.own(self.source, f"rm -r {DATADIR}.late")
        self.assertEqual(self.stage.need_primary(), self.old)
        self.assertTrue(self.stage.is_whole())

    def step_the_rows_are_back_though_the_command_is_interrupted_and_a_node_is_off(self):
        self.lab.power_off(self.absent)
        self.stage.wait_fenced(self.absent)
        self.interrupt(lambda: self.has(self.source, f"{RESTORED}/postmaster.pid"),
                       "the recovery begins")
        self.assert_recovers_without_tcp()
        self.assertEqual(self.stage.need_primary(), self.old)
        self.interrupt(lambda: not self.has(self.source, RESTORED), "the data is replaced")
        # The old primary has more WAL, but its data is not even started.
        self.lab.exec_(self.source, "pcs", "resource", "enable", "db-clone", check=True)
        self.stage.wait(lambda: self.reports()[self.old]["wants_build"] and
                        self.reports()[self.source]["answered"], 60, "both are started")
        self.assertFalse(self.reports()[self.old]["running"])
        self.assertEqual(self.kept(self.old), [])
        done = self.restore("--yes", RESTORED)
        self.assertEqual(done.returncode, 0)
        self.assertIn(f"{self.old}: its former data is in {self.kept(self.old)[0]}", done.stdout)
        self.assertIn(f"{self.absent}: is rebuilt later", done.stdout)
        self.assertEqual(self.kept(self.source), self.kept(self.old))
        self.assertEqual(self.stage.need_primary(), self.source)
        self.wait_rows((self.source, self.old), ROWS + 1)
        self.assertIn("gaussha restore, by root",
                      self.lab.exec_(self.old, "gaussha", "history").stdout)

    def step_the_archive_has_the_new_wal_under_the_old_names(self):
        last = self.archive_all(self.source)
        for name in self.own(self.source, f"ls {DATADIR}/pg_xlog").split():
            if len(name) == len(last) and self.first_file <= name <= last:
                self.own(self.source, f"cmp {DATADIR}/pg_xlog/{name} {ARCHIVE}/{name}")
        self.assertEqual(len(self.own(self.source, f"ls {ARCHIVE}/{self.first_file}*").split()), 2)

    def step_the_node_that_was_off_is_rebuilt_and_the_rows_stay_after_a_failover(self):
        self.stage.power_on(self.absent, timeout=COPY_S)
        self.assertEqual(self.kept(self.absent), self.kept(self.old))
        self.stage.begin_writing()
        fault = self.stage.kill_primary()
        self.assertNotEqual(fault.new, self.source)
        self.stage.wait_whole(COPY_S)
        self.stage.end_writing()
        self.wait_rows(self.stage.names, ROWS + 1)
        # Typed once more, the command neither promotes nor rebuilds.
        self.assertIn("has replaced the data already", self.restore("--yes", RESTORED).stdout)
        self.assertEqual(self.stage.need_primary(), fault.new)

    def step_the_kept_data_is_restored_in_place_and_that_undoes_it(self):
        kept = self.kept(self.old)[0]
        if self.stage.need_primary() != self.old:
            self.lab.exec_(self.old, "gaussha", "switchover", "--to", self.old, check=True,
                           timeout=120)
        self.lab.exec_(self.old, "pcs", "resource", "disable", "db", f"--wait={COPY_S}",
                       timeout=COPY_S, check=True)
        self.own(self.old, f"rm -r {DATADIR}; mv {kept} {DATADIR}")
        for node in (self.source, self.absent):
            self.own(node, f"rm -r {kept}")
        # Without the right to rename it, the answer gives a node's data up.
        self.own(self.absent, f"chmod u-w {os.path.dirname(DATADIR)}")
        done = self.restore(DATADIR, node=self.old, stdin=f"{self.old}\n")
        self.assertEqual(done.returncode, 0)
        self.assertIn(f"{self.absent} lacks room", done.stdout.partition("Stopping db")[0])
        # The last primary's node is promoted without waiting for a standby, too.
        self.assertIn("is being rebuilt", done.stdout.partition("commits wait until")[2])
        self.assertIn(f"{self.absent}: its former data is not kept", done.stdout)
        self.wait_rows(self.stage.names, ROWS + 1 - DELETED)
        self.stage.begin_writing()
        self.stage.wait_answer(now_ms(), 20)
        self.assertEqual(self.stage.wait_no_complaint(), [])
