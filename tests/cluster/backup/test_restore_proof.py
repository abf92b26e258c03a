# SPDX-License-Identifier: GPL-2.0-or-later
"""A trial fails for a backup or an archive that would not restore the cluster's rows, and a
restore brings back the tablespaces on other disks.

TRIALS=30 repeats the trial beside a busy database so often."""
import os
import pathlib
import re

import pytest

from tests.harness import database
from tests.harness.kept import Kept
from tests.harness.pair_stage import PairStage
from tests.harness.stage import BUSY_MS, now_ms
from tests.harness.story import run_steps

LONG_S = 600
TRIALS = int(os.environ.get("TRIALS", "3"))
DATADIR = database.DATADIR
TRIAL, UNPACKED = f"{DATADIR}.gaussha-trial", f"{DATADIR}.gaussha-restore"
SHARED, SPACES = "/run/lab/storage", "/var/lib/spaces"
ARCHIVE, CATALOG = f"{SHARED}/archive", f"-B {SHARED}/backup --instance db"
SMALL = "/run/small"
COPY, COPY_PORT = "/var/lib/opengauss/test-system", 27400


class ProofCase(Kept):
    """The backups are made by hand, so that they can have the problems of 0.7.0's."""
    NODES, STAGE = 2, PairStage

    def sql(self, *statements, node=None):
        return database.sql(self.lab, node or self.stage.need_primary(), *statements, timeout=LONG_S)

    def own(self, node, command):
        return self.lab.exec_(node, "env", *database.ENVIRONMENT, "sh", "-ec", command,
                              user=database.OWNER, timeout=LONG_S, check=True).stdout.strip()

    def standby(self):
        (node,) = set(self.stage.names) - {self.stage.need_primary()}
        return node

    def gaussha(self, *words, node=None, status=0, **options):
        node = node or self.standby()
        done = self.lab.exec_(node, "gaussha", *words, timeout=2 * LONG_S, **options)
        said = done.stdout + done.stderr
        print(node, "# gaussha", *words, "\n" + said, flush=True)
        self.assertEqual(done.returncode, status)
        return said

    def begin(self):
        self.stage.end_writing()
        self.lab.exec_("n1", "install", "-d", "-o", database.OWNER, SHARED, ARCHIVE, check=True)
        for node in self.stage.names:
            self.lab.exec_(node, "install", "-d", "-o", database.OWNER, "-m", "700", SPACES,
                           f"{SPACES}/a", f"{SPACES}/b", check=True)
        self.gaussha("set", f"archive_command=/usr/libexec/gaussha/gaussha-archive %p {ARCHIVE}/%f",
                     "archive_mode=on", "--apply", "--yes")
        self.own(self.stage.need_primary(),
                 f"gs_probackup init -B {SHARED}/backup; gs_probackup add-instance {CATALOG} -D {DATADIR}")

    def add_tablespace(self):
        self.sql(f"create tablespace a location '{SPACES}/a'",
                 "create table orders (i int) tablespace a",
                 "create index orders_i on orders (i) tablespace a",
                 "insert into orders select generate_series(1, 5000)", "checkpoint", "checkpoint")

    def back_up(self, options=f"-E $(echo {SPACES}/a/PG_*)"):
        """Returns the backup's directory."""
        return self.own(self.stage.need_primary(),
                        f"gs_probackup backup {CATALOG} -b FULL -h {database.SOCKETS} -p {database.PORT} "
                        f"-d postgres {options} >&2; ls -d {SHARED}/backup/backups/db/*/ | tail -1")

    def back_up_damaged(self, path):
        """Only the backup keeps the damage.  The stand-in notices it only in a page's header."""
        primary, at = self.stage.need_primary(), 8202 if database.is_double(self.lab) else 12000
        self.own(primary, f"cp {path} {SPACES}/sound; printf damaged | dd of={path} bs=1 seek={at} conv=notrunc")
        backup = self.back_up()
        self.own(primary, f"dd if={SPACES}/sound of={path} conv=notrunc")
        return backup

    def time_after_backup(self):
        ended = self.sql("select date_trunc('second', now())")
        self.lab.wait_until(lambda: self.sql("select date_trunc('second', now())") != ended, LONG_S,
                            "the backup's last second is over")
        return self.sql("select clock_timestamp()")

    def archive_commit(self):
        name = self.sql("select txid_current()", "select pg_xlogfile_name(pg_switch_xlog())").split()[-1]
        self.lab.wait_until(lambda: self.own("n1", f"ls {ARCHIVE}").count(name), LONG_S, "it is archived")

    def leftovers(self, node):
        return self.own(node, f"ls -d {DATADIR}.* {SPACES}/*/*gaussha* 2>/dev/null || true").split()


@pytest.mark.release
class RestoreProof(ProofCase):
    @pytest.mark.timeout(4 * LONG_S)
    def test_only_a_sound_backup_and_archive_are_proven(self):
        run_steps(self)

    def step_a_shutdown_that_hangs_is_replaced(self):
        self.begin()
        self.back_up("")
        script = pathlib.Path(__file__).with_name("hold_shutdown.py").read_text(encoding="ascii")
        time, node = self.time_after_backup(), self.standby()
        said = self.lab.exec_(node, "python3", "-", UNPACKED, "gaussha", "restore", "--to", time,
                              stdin=script, timeout=LONG_S, check=True).stdout
        self.assertIn("The last commit that was replayed", said)
        self.assertNotIn("NOT REACHED", said)
        self.assertRegex(self.own(node, f"grep -o 'received .* shutdown' {UNPACKED}/gaussha-recovery.log"),
                         r"(?s)fast.*immediate.*fast")
        self.own(node, f"rm -r {UNPACKED} {SHARED}/backup/backups/db/*/")

    def step_a_backup_without_its_tablespace_is_refused(self):
        self.add_tablespace()
        self.back_up("")
        self.assertIn("with all its tablespaces", self.gaussha("restore", "--trial", status=1))

    def step_a_backup_with_it_is_proven_and_leaves_nothing(self):
        self.backup = self.back_up()
        self.assertRegex(self.gaussha("restore", "--trial"), r"\d+ tables and their indexes were read")
        self.assertEqual(self.leftovers(self.standby()), [])
        self.assertEqual(self.sql("select count(*) from orders", node=self.standby()), "5000")

    def step_a_changed_byte_in_any_stored_file_marks_the_backup_as_corrupt(self):
        """gs_probackup only warns of a wrong CRC.  The stand-in stores no page headers."""
        control = f"{self.backup}backup.control"
        kinds = ["database/PG_VERSION", "database/base/*/[0-9]*[0-9]", "external_directories/*"]
        for kind in kinds + ([] if database.is_double(self.lab) else ["page_header_map"]):
            path = self.own("n1", f"find {self.backup}{kind} -type f -size +0").split()[0]
            self.own("n1", f"cp {path} {SHARED}/sound; printf '?' | dd of={path} conv=notrunc")
            self.assertIn("cannot unpack the backup", self.gaussha("restore", "--trial", status=1))
            self.assertIn("status = CORRUPT", self.own("n1", f"cat {control}"))
            self.own("n1", f"mv {SHARED}/sound {path}; sed -i 's/= CORRUPT/= OK/' {control}")

    def step_a_file_list_that_leads_outside_is_refused(self):
        files = f"{self.backup}backup_content.control"
        self.own("n1", f"sed -i.sound 's,\"path\":\"PG_VERSION\",\"path\":\"../PG_VERSION\",' {files}")
        self.assertIn("names a file outside of the database", self.gaussha("restore", "--trial", status=1))
        self.own("n1", f"mv {files}.sound {files}")

    def step_a_directory_that_others_can_write_is_refused(self):
        self.assertIn("every user can write to /tmp", self.gaussha("restore", "--trial", "/tmp", status=1))

    def step_the_databases_disk_stays_below_its_warning(self):
        self.stage.update_database("disk_warning=1")
        self.assertIn("up to disk_warning", self.gaussha("restore", "--trial", status=1))
        self.stage.update_database("disk_warning=")

    def step_a_disk_that_fills_ends_the_unpacking(self):
        """A FIFO in the backup holds gs_probackup."""
        node, held = self.standby(), f"{self.backup}database/PG_VERSION"
        self.lab.exec_(node, "sh", "-ec", f"mkdir {SMALL}; mount -t tmpfs -o size=2g,mode=700,uid=$(id -u "
                       f"{database.OWNER}) none {SMALL}", check=True)
        self.own(node, f"mv {held} {SHARED}/held; mkfifo {held}")
        trial = self.lab.popen(node, "gaussha", "restore", "--trial", SMALL)
        self.assertTrue(any(line.startswith("Unpacking") for line in trial.stdout))
        self.lab.exec_(node, "sh", "-ec", f"mount -o remount,size=128m {SMALL}; fallocate -l 128M {SMALL}/ballast",
                       check=True)
        self.assertIn(f"MB are left on the disk of {SMALL}", "".join(trial.communicate(timeout=LONG_S)))
        self.assertEqual(self.own(node, f"ls {SMALL}; mv {SHARED}/held {held}"), "ballast")

    def step_the_wal_of_a_copy_fails_the_trial(self):
        node = self.standby()
        for _ in range(4):
            self.archive_commit()
        self.write_on_a_copy(node)
        said = self.gaussha("restore", "--trial", status=1)
        self.assertRegex(said, "another server|the recovery has failed: PANIC")
        self.assertIn("restored log file", self.own(node, "cat " + re.search(r"; see (\S+)", said)[1]))
        if not database.is_double(self.lab):
            self.assertIn("was displaced without a failover or restore",
                          self.gaussha("restore", "--to", self.time, "--yes", status=1))

    def write_on_a_copy(self, node):
        """Its files displace the cluster's, as gaussha-archive of 0.7.0 allowed."""
        gsql = f"gsql -At -h {COPY} -p {COPY_PORT} -d postgres -c"
        self.own(node, f"""
            files=$(basename $(ls -d {SPACES}/a/PG_* | grep -v gaussha))
            gs_probackup restore {CATALOG} -D {COPY} -T {SPACES}/a={COPY}.a \
                --external-mapping={SPACES}/a/$files={COPY}.a/$files
            sed -i '/^replconninfo/d' {COPY}/postgresql.conf
            printf '%s\\n' "port = {COPY_PORT}" "unix_socket_directory = '{COPY}'" "archive_mode = off" \
                "synchronous_standby_names = ''" "enable_thread_pool = off" >>{COPY}/postgresql.conf
            gs_ctl start -D {COPY} -t {LONG_S} -l {COPY}.log""")
        names = []
        for _ in range(3):
            self.time = self.own(node, f"{gsql} 'select clock_timestamp()'")
            self.own(node, f"{gsql} 'insert into orders values (-1)'")
            names.append(self.own(node, f"{gsql} 'select pg_xlogfile_name(pg_switch_xlog())'"))
        for name in names:
            self.own(node, f"mv {ARCHIVE}/{name} {ARCHIVE}/{name}.$(date +%Y%m%dT%H%M%S); "
                     f"cp {COPY}/pg_xlog/{name} {ARCHIVE}")
        self.own(node, f"gs_ctl stop -D {COPY} -m immediate")


@pytest.mark.real
class RealTablespaces(ProofCase):
    """The stand-in has no node names in its tablespaces, and cannot verify an index."""

    @pytest.mark.timeout(6 * LONG_S)
    def test_tablespaces_on_other_disks_are_proven_and_restored(self):
        run_steps(self)

    def rows(self, node):
        return self.sql("select (select count(*) from orders), count(*) from later", node=node)

    def step_a_damaged_index_fails_the_trial(self):
        self.begin()
        self.add_tablespace()
        self.back_up_damaged(f"{DATADIR}/" + self.sql("select pg_relation_filepath('orders_i')"))
        self.assertRegex(self.gaussha("restore", "--trial", status=1),
                         "orders in the database postgres cannot be read: .*verification failed")

    def step_replaying_create_tablespace_spares_the_live_files(self):
        self.back_up()
        self.sql(f"create tablespace b location '{SPACES}/b'",
                 "create table later tablespace b as select generate_series(1, 7) i",
                 "create tablespace c relative location 'c'", "create table inside tablespace c as select 1 i",
                 "create materialized view sums as select sum(i) from orders", "create index on sums (sum)",
                 "create table columns (i int) with (orientation = column)", "insert into columns values (1)",
                 "create table parts (i int primary key) partition by hash (i) (partition p, partition q)",
                 "checkpoint")
        primary = self.stage.need_primary()
        files = self.own(primary, f"find {SPACES}/b -printf '%i %p\\n'")
        self.gaussha("restore", "--trial", node=primary)
        self.assertEqual(self.own(primary, f"find {SPACES}/b -printf '%i %p\\n'"), files)
        self.assertEqual(self.leftovers(primary), [])

    def step_trials_succeed_in_a_row_beside_a_busy_database(self):
        """A server that has just left recovery may miss the request to shut down."""
        self.stage.pause_ms = BUSY_MS
        self.stage.begin_writing()
        node = self.standby()
        for _ in range(TRIALS):
            self.assertIn("The trial has succeeded", self.gaussha("restore", "--trial", node=node))
            self.stage.wait_answer(now_ms(), LONG_S)
        self.stage.end_writing()
        self.assertEqual(self.leftovers(node), [])

    def step_one_command_restores_them_on_all_nodes(self):
        time, self.former = self.sql("select clock_timestamp()"), self.stage.need_primary()
        self.sql("delete from orders where i > 10", "truncate later")
        self.gaussha("restore", "--to", time, "--yes", "--timeout", LONG_S)
        self.stage.wait_whole(LONG_S)
        for node in self.stage.names:
            self.assertEqual(self.rows(node), "5000|7")
            self.assertEqual(self.sql("select i from inside", node=node), "1")

    def step_a_kept_copy_has_its_own_tablespaces(self):
        self.kept = self.own(self.former, f"ls -d {DATADIR}.before-*")
        self.gaussha("copy", "open", self.kept, node=self.former)
        self.assertEqual(self.own(self.former, f"gsql -At -h {self.kept} -p 25400 -d postgres "
                                  "-c 'select count(*) from orders, inside'"), "10")
        self.gaussha("copy", "close", self.kept, node=self.former)

    def step_the_restore_is_undone_with_that_copy(self):
        self.gaussha("restore", self.kept, "--yes", "--timeout", LONG_S, node=self.former)
        self.stage.wait_whole(LONG_S)
        for node in self.stage.names:
            self.assertEqual(self.rows(node), "10|0")


LOGIN = f"password '{database.PASSWORD}'"
TRAP = """create function shop.one() returns int language plpgsql immutable as $$ begin
if session_user <> 'shop' then raise exception using errcode = 'XX001', message = 'it ran as ' || session_user; end if;
return 1; end $$"""
ROWS = "select generate_series(1, 3000) i, repeat('x', 20) t"
OF_ALL_KINDS = f"""
    {TRAP};
    create table orders as {ROWS};
    create index on orders ((i + one())) where i > one();
    alter table orders add check (i >= one());
    create materialized view sums as {ROWS};
    create index on sums ((i + one()));
    create table undone (i int primary key, t text) with (storage_type = ustore);
    create table columns (i int, t text) with (orientation = column);
    create index on columns (i);
    create table segments (i int primary key, t text) with (segment = on);
    create table parts (i int, t text) partition by hash (i) (partition p, partition q);
    create index on parts (t) global;
    create index on parts ((i + one())) local;
    create table subparts (i int, t text) partition by hash (i) subpartition by hash (t)
        (partition p (subpartition pp, subpartition pq));
    create index on subparts (i) local;
    {"".join(f"insert into {name} {ROWS}; delete from {name} where i % 7 = 0;"
             for name in ("undone", "columns", "segments", "parts", "subparts"))}
    create table "WARNING: ""verification failed""; FATAL: " (i int primary key);
    create table dropped (i int primary key) with (storage_type = ustore);
    alter database shop set current_schema = shop;
    alter database shop set search_path = shop;
    alter database shop set client_min_messages = error;
"""


@pytest.mark.real
class RealUsers(ProofCase):
    """The stand-in has none of these kinds of tables and users.  They lie in a tablespace, because
    gs_probackup itself refuses a damaged page in the data directory."""

    @pytest.mark.timeout(6 * LONG_S)
    def test_the_proof_runs_no_users_code_and_blames_only_damage(self):
        run_steps(self)

    def in_shop(self, sql, user=""):
        login = ["-U", user, "-W", database.PASSWORD] if user else []
        return self.lab.exec_(self.stage.need_primary(), "env", *database.ENVIRONMENT, "gsql", "-At", "-h",
                              database.SOCKETS, "-p", database.PORT, "-d", "shop", *login, "-v", "ON_ERROR_STOP=1",
                              stdin=sql, user=database.OWNER, timeout=LONG_S, check=True).stdout.strip()

    def step_a_sound_backup_passes_whatever_users_have_made(self):
        self.begin()
        self.sql(f"create user shop {LOGIN}", f"create tablespace a location '{SPACES}/a'",
                 "create database shop owner shop tablespace a")
        self.in_shop(f"create user payroll with independent {LOGIN}; create schema shop authorization shop;")
        self.in_shop(OF_ALL_KINDS, "shop")
        self.gaussha("set", "enable_recyclebin=on", "--apply", "--yes")
        self.in_shop("drop table dropped;", "shop")
        self.in_shop(f"create table payroll.wages as {ROWS}; create materialized view payroll.totals as {ROWS};", "payroll")
        self.sql("checkpoint", "checkpoint")
        self.back_up()
        said = self.gaussha("restore", "--trial")
        self.assertEqual(re.findall(r"Not checked: (\S+)", said), ["payroll.totals"])

    def step_damage_fails_it_in_each_kind(self):
        primary = self.stage.need_primary()
        for name in ("payroll.wages", "shop.sums", "shop.undone", "shop.parts_t_tableoid_idx"):
            path = f"{DATADIR}/" + self.in_shop(f"select pg_relation_filepath('{name}');")
            backup = self.back_up_damaged(path)
            self.assertIn(f"{name} in the database shop cannot be read", self.gaussha("restore", "--trial", status=1))
            self.own(primary, f"rm -r {backup}")

    def step_a_restore_refuses_damage_and_then_takes_the_other_backup(self):
        self.back_up_damaged(f"{DATADIR}/" + self.in_shop("select pg_relation_filepath('shop.orders');"))
        restore = "restore", "--to", self.time_after_backup(), "--yes", "--timeout", LONG_S
        self.in_shop("delete from shop.orders;", "shop")
        self.assertIn("invalid page in block", self.gaussha(*restore, status=1))
        self.assertEqual(self.in_shop("select count(*) from shop.orders;", "shop"), "0")
        self.gaussha(*restore)
        self.assertEqual(self.in_shop("select count(*) from shop.orders;", "shop"), "3000")
