# SPDX-License-Identifier: GPL-2.0-or-later
"""A real openGauss with pgbench's tables, and the loads that run on it during a fault."""
import contextlib
import dataclasses
import functools
import glob
import itertools
import os
import re
import select
import subprocess
import time

from tests.harness import database, saved
from tests.harness.created import CREATE_S, Created, client_changes
from tests.harness.database import CLIENT_DATABASE, CLIENT_USER, DATADIR, OWNER
from tests.lab.cluster import LabError

SCALES = {"small": 5, "large": 50}      # by schema; a unit has 16 MB
SESSIONS = 2000
SETTINGS = ("shared_buffers=64MB", f"max_connections={SESSIONS + 100}", f"port={database.PORT}",
            "listen_addresses='*'", "remote_read_mode=non_authentication")
FILL_S, LOGINS_S = 1800, 600
BALLAST_MB = 370
# pgbench -i leaves the fillers empty, which openGauss stores as NULL.
TABLES = """
create schema {schema} authorization {user};
set search_path = {schema};
create table pgbench_branches (bid int primary key, bbalance int, filler char(88));
create table pgbench_tellers (tid int primary key, bid int, tbalance int, filler char(84));
create table pgbench_accounts (aid int not null, bid int, abalance int, filler char(84));
create table pgbench_history (tid int, bid int, aid int, delta int, mtime timestamp, filler text);
grant all on all tables in schema {schema} to {user};
insert into pgbench_branches select generate_series(1, {scale}), 0;
insert into pgbench_tellers select generate_series(1, {scale} * 10), 1, 0;
insert into pgbench_accounts select generate_series(1, {scale} * 100000), 1, 0, 'x';
alter table pgbench_accounts add primary key (aid);
vacuum analyze pgbench_accounts
"""
BULK = "insert into pgbench_history (aid, filler) select generate_series(1, 1000), repeat('x', 1000)"
STEADY = ("--client=4", "--rate=50")
RATES = {"rate-write": (), "rate-read": ("--select-only",), "rate-login": ("--select-only", "--connect")}
RATE_S = 5
# Holds logged-in sessions, and replaces those that end.  Prints a line when it has all.
POOL = """
import psycopg2, resource, select, sys, time
most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
held, events, wanted = {}, select.epoll(), int(sys.argv[2])
while True:
    for fd, _ in events.poll(0 if len(held) < wanted else -1):
        held.pop(fd).close()
    try:
        session = psycopg2.connect(sys.argv[1])
    except psycopg2.OperationalError:
        time.sleep(0.25)
        continue
    held[session.fileno()] = session
    events.register(session, select.EPOLLRDHUP)
    if len(held) == wanted:
        print(flush=True)
"""


@dataclasses.dataclass(frozen=True)
class Load:
    options: tuple          # of pgbench
    schema: str = "small"
    script: str = ""        # in place of pgbench's own transaction
    sessions: int = 0       # idle ones beside pgbench's
    before_s: int = 5       # how long it runs before the fault


LOADS = {"idle": None, "steady": Load(STEADY), "large": Load(STEADY, schema="large"),
         "crowd": Load(STEADY, sessions=SESSIONS),
         "bulk": Load(("--client=1",), script=BULK, before_s=10)}


def run_program(lab, node, *command):
    database.everywhere(lab, [node], command[0], *command, "-D", DATADIR)


def fill(lab, node, statements):
    database.create(lab, node)
    for change in client_changes("host"):
        run_program(lab, node, "gs_guc", "set", *change)
    run_program(lab, node, "gs_ctl", "start", "-o", f"-p {database.PORT} -c enable_thread_pool=on "
                "-c checkpoint_segments=4 -c wal_keep_segments=2 -c maintenance_work_mem=1GB")
    database.make_client_database(lab, node)
    database.sql(lab, node, *statements.split(";"), "checkpoint", "checkpoint",
                 database=CLIENT_DATABASE, timeout=FILL_S)
    run_program(lab, node, "gs_ctl", "stop")


def install(lab, node, schemas):
    """Gives the node a stopped instance with the tables.  Filling takes minutes, so it is kept."""
    statements = ";".join(TABLES.format(schema=schema, scale=SCALES[schema], user=CLIENT_USER)
                          for schema in schemas)
    kept = saved.path("tables", database.pristine(lab), statements)
    if os.path.exists(kept):
        database.restore(lab, node, kept)
    else:
        fill(lab, node, statements)
        database.keep(lab, node, kept)
    run_program(lab, node, "gs_guc", "set", *(word for one in SETTINGS for word in ("-c", one)))


class Loaded(Created):
    """gaussha create finds the tables on the first node."""

    schemas = tuple(SCALES)

    def before_create(self):
        install(self.lab, "n1", self.schemas)

    def after_create(self):
        """The instance admits the client already.  It gets TLS, as a new one has."""
        if not self.root:
            self.lab.exec_("n1", "gaussha", "tls", "on", "--apply", "--yes", timeout=CREATE_S, check=True)


class Plain(Loaded):
    def after_create(self):
        """TLS stays off."""


class Sized(Loaded):
    """Has the small tables, and another database that brings it to a size."""

    schemas = ("small",)

    def sql(self, *statements, **options):
        return database.sql(self.lab, self.need_primary(), *statements, timeout=FILL_S, **options)

    def after_create(self):
        """Each row has a page to itself, so the table costs little WAL."""
        self.sql("create database ballast")
        self.sql("create table ballast with (fillfactor=10) as select repeat('x', 450) "
                 f"from generate_series(1, {BALLAST_MB * 128})", "vacuum freeze", database="ballast")
        self.checkpoint()

    def size_mb(self):
        return float(self.sql("select sum(pg_database_size(oid)) / 1e6 from pg_database"))

    def resize(self, megabytes):
        """Adds or drops tables.  A new one gets a copy of the first one's frozen file on each node,
        which is much quicker than inserting and replaying its rows."""
        change = round((megabytes - self.size_mb()) * 1e6 / (BALLAST_MB << 20))
        if not change:
            return
        sql = functools.partial(self.sql, database="ballast")
        count = int(sql("select count(*) from pg_class where relname like 'ballast%'"))
        added = [f"ballast{i}" for i in range(count, count + change)]
        first, *files = sql(*(f"drop table ballast{i}" for i in range(count + change, count)),
                            *(f"create table {name} (like ballast)" for name in added),
                            *(f"select pg_relation_filepath('{name}')" for name in ("ballast", *added))).split()
        self.checkpoint()
        for file, node in itertools.product(files, self.names):
            self.lab.exec_(node, "dd", f"if={DATADIR}/{first}", f"of={DATADIR}/{file}", "bs=16M",
                           "oflag=dsync", user=OWNER, timeout=FILL_S, check=True)

    def checkpoint(self):
        """No later recovery or build has to repeat what was done so far."""
        end = self.sql("checkpoint", "select pg_current_xlog_location()")
        query = f"select pg_xlog_location_diff(lsn, '{end}') >= 0 from pg_last_xlog_replay_location()"
        for node in self.status().nodes_of("db", "Unpromoted"):
            self.wait(lambda node=node: database.sql(self.lab, node, query) == "t", FILL_S,
                      f"{node} has replayed the checkpoint")
            database.sql(self.lab, node, "checkpoint", timeout=FILL_S)


@contextlib.contextmanager
def on_client(stage, *command, **options):
    """The command and its children end with the block."""
    with stage.lab.popen("client", "timeout", "1h", *command, stderr=subprocess.DEVNULL,
                         **options) as child:
        try:
            yield child
        finally:
            child.terminate()


def find_pgbench():
    """Debian's wrapper would cost CPU time during the failover."""
    return max(glob.glob("/usr/lib/postgresql/*/bin/pgbench"), default="pgbench")


def rate(stage, options):
    """Transactions per second of pgbench at full speed."""
    printed = stage.lab.exec_(
        "client", find_pgbench(), "--no-vacuum", f"--time={RATE_S}", "--client=4", "--protocol=prepared",
        *options, f"{database.conninfo(stage.host)} options=-csearch_path=small",
        timeout=RATE_S + 60, check=True).stdout
    return float(re.search(r"^tps = ([\d.]+)", printed, re.MULTILINE)[1])


def pgbench(stage, load, conninfo):
    """pgbench ends when it loses its connections, so a loop starts it again."""
    options = ["--no-vacuum", "--time=3600", "--protocol=prepared", *load.options]
    if load.script:
        with open(f"{stage.lab.state}/load.sql", "w", encoding="ascii") as file:
            file.write(load.script)
        options.append(f"--file={file.name}")
    return on_client(stage, "sh", "-c", 'while :; do "$@"; sleep 1; done', "sh", find_pgbench(), *options,
                     f"{conninfo} options=-csearch_path={load.schema}", stdout=subprocess.DEVNULL)


def warm_up(stage, primary, load):
    """Lets the load run, and prints what it has achieved."""
    def progress():
        rows, wal, seconds = database.sql(
            stage.lab, primary, "select count(*), pg_xlog_location_diff(pg_current_xlog_location(), '0/0'), "
            f"extract(epoch from now()) from {load.schema}.pgbench_history",
            database=CLIENT_DATABASE).split("|")
        return int(rows), int(wal), float(seconds)
    stage.wait(lambda: progress()[0], 60, "pgbench commits")
    before = progress()
    time.sleep(load.before_s)
    rows, wal, seconds = (new - old for new, old in zip(progress(), before))
    if not rows:
        raise LabError("pgbench has stopped before the fault")
    print(f"    {rows / seconds:.0f} new rows and {wal / seconds / 1e6:.1f} MB of WAL per second", flush=True)


@contextlib.contextmanager
def running(stage, load):
    """The load runs during the block.  Dumps of earlier crashes are removed, because they are in memory."""
    for node in stage.names:
        stage.lab.exec_(node, "find", DATADIR, "-maxdepth", 1, "-name", "core*", "-delete", user=OWNER)
    conninfo = f"{database.conninfo(stage.host)} connect_timeout=2 tcp_user_timeout=3000 keepalives_idle=3"
    with contextlib.ExitStack() as stack:
        if load and load.sessions:
            pool = stack.enter_context(on_client(
                stage, "/usr/bin/python3", "-c", POOL, database.conninfo(stage.host), load.sessions))
            if not (select.select([pool.stdout], [], [], LOGINS_S)[0] and pool.stdout.readline()):
                raise LabError(f"{load.sessions} sessions could not log in")
        if load:
            primary = stage.need_primary()
            database.sql(stage.lab, primary, f"truncate {load.schema}.pgbench_history",
                         database=CLIENT_DATABASE)
            stack.enter_context(pgbench(stage, load, conninfo))
            warm_up(stage, primary, load)
        yield
