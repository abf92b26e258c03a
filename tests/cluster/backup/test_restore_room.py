# SPDX-License-Identifier: GPL-2.0-or-later
"""One command and one answer restore nodes that lack room, or whose data directory is a mount
point. After an interruption, another node finishes the restore by the advice of gaussha status.

On a real server the table lies in a tablespace on another disk."""
import json
import re
import shlex
import time

import pytest

from tests.harness import database
from tests.harness.backups import TIMER
from tests.harness.kept import Kept
from tests.harness.stage import Stage, now_ms
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

LONG_S = 600
DATADIR, DISK = database.DATADIR, "/var/lib/opengauss"
STORAGE, OTHER_DISK = "/run/lab/storage", "/var/lib/other"
INNER = f"{DATADIR}/db.gaussha-restore"
TIGHT_MB = 450      # free on a node without room


class SmallDisks(Stage):
    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=5000, fence=True, disk_mb=3500, wait=False)


class Room(Kept):
    STAGE = SmallDisks

    def sql(self, *statements, node=None):
        return database.sql(self.lab, node or self.stage.need_primary(), *statements, timeout=LONG_S)

    def shell(self, node, script, **options):
        return self.lab.exec_(node, "sh", "-ec", script, timeout=LONG_S, check=True, **options).stdout.strip()

    def gaussha(self, node, *words, status=0, **options):
        done = self.lab.exec_(node, "gaussha", *words, timeout=2 * LONG_S, **options)
        said = done.stdout + done.stderr
        print(node, "# gaussha", *words, "\n" + said, flush=True)
        self.assertEqual(done.returncode, status)
        return said

    def back_up(self, node):
        self.stage.wait_can_back_up(node, LONG_S)
        self.gaussha(node, "backup", "now")

    def has(self, node, path):
        return self.lab.exec_(node, "test", "-e", path).returncode == 0

    def kept(self, node):
        return self.shell(node, f"ls -d {DATADIR}.* 2>/dev/null || true").split()

    def delete_copies(self):
        for node in self.stage.names:
            self.shell(node, f"rm -f {DISK}/ballast")
            for copy in self.kept(node):
                self.gaussha(node, "copy", "delete", copy, "--yes")

    def fill(self, node):
        self.shell(node, f"cd {DISK}; rm -f ballast; "
                   f"fallocate -l $(($(df -m --output=avail . | tail -1) - {TIGHT_MB}))M ballast")

    def drop_table(self):
        """Returns the options that restore the time before."""
        listed = json.loads(self.shell("n1", "gaussha backup list --json"))
        first_s = listed["backups"][-1]["restores_from"]
        self.lab.wait_until(lambda: time.time() >= first_s, 5, "the newest backup leads to the present", 0.05)
        self.rows += 1
        self.sql(f"insert into orders values ({self.rows})")
        before = self.sql("select clock_timestamp()")
        self.sql("drop table orders")
        return "--to", before, "--timeout", str(LONG_S)

    def interrupt(self, node, words, has_come):
        """Returns the command that gaussha status advises on another node, and the output."""
        child = self.lab.popen(node, "sh", "-c", f"echo $$; exec gaussha restore {shlex.join(words)} <<END\n{node}\nEND")
        pid = child.stdout.readline().strip()
        self.lab.wait_until(lambda: has_come() or child.poll() is not None, LONG_S, "it has come so far", 0.05)
        killed = self.lab.exec_(node, "kill", "-TERM", pid)
        said = "".join(child.communicate())
        print(said, flush=True)
        self.assertEqual(killed.returncode, 0)
        status = self.lab.exec_("n3", "gaussha", "status").stdout
        return shlex.split(re.search(r"type: gaussha (restore .*?) +# finishes it", status)[1]), said

    def assert_restored(self, primary):
        self.assertEqual(self.stage.need_primary(), primary)
        self.stage.wait_whole(LONG_S)
        for node in self.stage.names:
            self.assertEqual(self.sql("select count(*) from orders", node=node), str(self.rows))
            self.assertNotIn("has not finished", self.lab.exec_(node, "gaussha", "status").stdout)
        self.stage.begin_writing()
        self.stage.wait_answer(now_ms(), 60)
        self.stage.drop_writer()

    @pytest.mark.timeout(6 * LONG_S)
    def test_one_answer_restores_every_layout(self):
        run_steps(self)

    def step_a_backup_is_made(self):
        self.stage.end_writing()
        self.rows = 0
        for node in self.stage.names:
            self.shell(node, f"install -d -o {database.OWNER} -m 700 {OTHER_DISK} {OTHER_DISK}/space")
        if database.is_double(self.lab):
            self.sql("create table orders (i int)")
        else:
            self.sql(f"create tablespace space location '{OTHER_DISK}/space'",
                     "create tablespace inside relative location 'inside'",
                     "create table orders (i int) tablespace space",
                     "create index orders_i on orders (i) tablespace inside")
        self.shell("n1", f"mkdir {STORAGE}; gaussha backup setup {STORAGE} --keep 7 --proofs {OTHER_DISK} --yes")

    def step_the_question_names_the_standby_without_room(self):
        self.fill("n2")
        words = self.drop_table()
        self.assertIn("n2 lacks room", self.gaussha("n1", "restore", *words, "--dry-run"))
        plan = self.gaussha("n1", "restore", *words, stdin="n1\n").partition("Stopping db")[0]
        self.assertRegex(plan, r"n2 lacks room \(.*\): it DELETES its former data once the restored database runs")
        self.assertIn("n3 keeps its former data", plan)
        self.assertRegex(plan, r"no database for about \d+ s, and no writes for about \d+ ")
        self.assertRegex(plan, r"for \d+ MB at \d+ MB/s, the speed of the last full backup")
        self.assert_restored("n1")
        self.assertEqual([len(self.kept(node)) for node in self.stage.names], [1, 0, 1])

    def step_another_node_finishes_after_the_data_directory_was_renamed(self):
        self.delete_copies()
        advice, _ = self.interrupt("n2", self.drop_table(),
                                   lambda: any("before" in path for path in self.kept("n2")))
        for change in (("set", "work_mem=65MB"), ("hba", "add", "host all app 10.0.5.0/24 sha256"),
                       ("restart",), ("tls", "on"), ("backup", "off")):
            self.assertIn("a restore on n2 has not finished",
                          self.gaussha("n3", *change, "--apply", "--yes", status=1))
        self.assertIn("begun on n2", self.gaussha("n3", *advice, stdin="n3\n"))
        self.assert_restored("n2")
        self.assertNotIn("has replaced the data already", self.gaussha("n1", *advice, "--dry-run"))

    def step_without_room_anywhere_the_others_keep_their_data_until_it_runs(self):
        self.delete_copies()
        self.back_up("n2")
        for node in self.stage.names:
            self.fill(node)
        words = self.drop_table()
        self.assertIn("no proven backup leads to it", self.gaussha("n1", "restore", *words, "--yes", status=1))
        self.lab.wait_until(lambda: any("is proven" in self.shell(node, TIMER) for node in self.stage.names),
                            LONG_S, "the backup is proven")
        advice, said = self.interrupt("n1", words, lambda: self.has("n1", f"{INNER}/base"))
        self.assertEqual(re.findall(r"(n\d) lacks room", said.partition("Stopping db")[0]), self.stage.names)
        self.assertFalse(self.has("n1", f"{DATADIR}/base"))
        self.assertIn("not confirmed", self.gaussha("n3", *advice, stdin="no\n", status=1))
        self.assertIn("has not finished", self.gaussha("n3", "start", status=1))
        self.assertTrue(self.has("n2", f"{DATADIR}/base") and self.has("n3", f"{DATADIR}/base"))
        self.gaussha("n3", *advice, stdin="n3\n")
        self.assert_restored("n1")
        self.assertEqual([self.kept(node) for node in self.stage.names], [[], [], []])

    def step_mount_points_stay_and_their_data_is_copied_where_it_fits(self):
        """On a real server n2 also has its WAL elsewhere."""
        self.delete_copies()
        self.gaussha("n1", "stop", "--yes", "--timeout", LONG_S)
        for node in self.stage.names:
            self.shell(node, f"mv {DATADIR} {OTHER_DISK}/db; mkdir {DATADIR}; mount --bind {OTHER_DISK}/db {DATADIR}")
        if not database.is_double(self.lab):
            self.shell("n2", f"mv {DATADIR}/pg_xlog {OTHER_DISK}/wal; ln -s {OTHER_DISK}/wal {DATADIR}/pg_xlog",
                       user=database.OWNER)
        wal = self.shell("n2", f"realpath {DATADIR}/pg_xlog")
        self.gaussha("n1", "start", "--timeout", LONG_S)
        self.stage.wait_whole(LONG_S)
        self.back_up("n2")
        self.fill("n3")
        plan = self.gaussha("n2", "restore", *self.drop_table(), stdin="n2\n").partition("Stopping db")[0]
        self.assertEqual(re.findall(r"(n\d) copies its former data", plan), ["n2", "n1"])
        self.assertIn("n3 lacks room (its data directory cannot be renamed", plan)
        self.assert_restored("n2")
        self.assertEqual(self.shell("n2", f"realpath {DATADIR}/pg_xlog"), wal)
        self.assertEqual(self.kept("n3"), [])
        for node in ("n1", "n2"):
            (copy,) = self.kept(node)
            self.gaussha(node, "copy", "open", copy)
            self.assertEqual(self.lab.exec_(
                node, "env", *database.ENVIRONMENT, "gsql", "-At", "-h", copy, "-p", "25400", "-d", "postgres",
                "-c", "select count(*) from pg_class where relname = 'orders'",
                user=database.OWNER, check=True).stdout.strip(), "0")
            self.gaussha(node, "copy", "close", copy)

    def step_such_a_copy_undoes_the_restore(self):
        (copy,) = self.kept("n1")
        self.gaussha("n1", "restore", copy, "--timeout", LONG_S, stdin="n1\n")
        self.stage.wait_whole(LONG_S)
        self.assertFalse(self.has("n1", copy))
        for node in self.stage.names:
            self.assertEqual(self.sql("select count(*) from pg_class where relname = 'orders'", node=node), "0")
