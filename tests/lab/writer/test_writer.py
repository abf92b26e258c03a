# SPDX-License-Identifier: GPL-2.0-or-later
"""The writer and its judge against a PostgreSQL that is made to misbehave.

The server listens on a unix socket in a temporary directory only.
"""
import glob
import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import unittest

import pytest

from tests import CHECKOUT
from tests.harness import speed
from tests.harness.one_host import wait_for

pytestmark = pytest.mark.quick

WRITER = os.environ.get("WRITER", f"{CHECKOUT}/build/writer")
BINARIES = sorted(glob.glob("/usr/lib/postgresql/*/bin"))[-1:]
DEADLINE_S = 20


def as_postgres(*command, **options):
    """Runs a program of PostgreSQL, which refuses to be root."""
    become = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
    return subprocess.run([*(become if os.geteuid() == 0 else []), *command], text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=True,
                          stdin=subprocess.DEVNULL, cwd="/", **options).stdout


class Server:
    """One PostgreSQL instance of our own."""

    def __init__(self):
        self.top = tempfile.mkdtemp(prefix="gaussha-writer-")
        if os.geteuid() == 0:
            shutil.chown(self.top, "postgres", "postgres")
        self.conninfo = f"host={self.top} port=5432 user=postgres dbname=postgres"
        as_postgres(f"{BINARIES[0]}/initdb", "-D", f"{self.top}/d", "-A", "trust",
                    "-U", "postgres", "-N")
        self.start()

    def start(self):
        self.ctl("start", "-o", f"-k {self.top} -c listen_addresses='' -F")

    def ctl(self, verb, *more):
        as_postgres(f"{BINARIES[0]}/pg_ctl", "-D", f"{self.top}/d", "-w", "-l",
                    f"{self.top}/log", verb, *more)

    def sql(self, *statements, timeout=DEADLINE_S):
        words = [word for text in statements for word in ("-c", text)]
        return as_postgres(f"{BINARIES[0]}/psql", "-XAtq", "-v", "ON_ERROR_STOP=1", self.conninfo,
                           *words, timeout=timeout)

    def pids(self, where):
        return [int(pid) for pid in self.sql(
            f"select pid from pg_stat_activity where {where}").split()]

    def close(self):
        self.ctl("stop", "-m", "immediate")
        shutil.rmtree(self.top)


class Writer(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.close)
        cls.run_writer("prepare")

    @classmethod
    def run_writer(cls, command, *more, conninfo=None):
        return subprocess.run(
            [WRITER, command, "--conninfo", conninfo or cls.server.conninfo, *more],
            text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
            timeout=60, check=False)

    def setUp(self):
        self.journal = f"{self.server.top}/{self._testMethodName}"

    def begin(self, *more, conninfo=None):
        child = subprocess.Popen(
            [WRITER, "run", "--conninfo", conninfo or self.server.conninfo,
             "--journal", self.journal, *more])
        self.addCleanup(child.wait)
        self.addCleanup(child.kill)
        wait_for("rows are acknowledged", lambda: self.count("ok") > 20)
        return child

    def end(self, child, by=signal.SIGTERM):
        child.send_signal(by)
        return child.wait(timeout=DEADLINE_S)

    def lines(self):
        try:
            with open(self.journal, encoding="utf-8") as file:
                return file.read().splitlines()
        except FileNotFoundError:
            return []

    def count(self, word):
        return sum(line.startswith(word + " ") for line in self.lines())

    def judge(self, *more):
        judged = self.run_writer("judge", "--journal", self.journal, "--json", *more)
        self.assertIn(judged.returncode, (0, 1), judged.stderr)
        found = json.loads(judged.stdout)
        self.assertEqual(judged.returncode == 0, not found["violations"])
        return found

    def test_what_several_sessions_were_told_is_what_is_there(self):
        child = self.begin("--sessions", "3")
        self.assertEqual(self.end(child), 0)
        found = self.judge()
        self.assertEqual(found["acknowledged"], self.count("ok"))
        self.assertEqual((found["violations"], found["unknown"]), ([], 0))
        self.assertEqual({line.split()[1] for line in self.lines()[1:]}, {"1", "2", "3"})

    def test_a_host_that_does_not_answer_is_tried_again_before_the_limit(self):
        # The kernel drops requests for a connection while the backlog is full.
        with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, \
                socket.create_connection(silent.getsockname()):
            self.run_writer("run", "--journal", self.journal, "--duration-s", "1",
                            "--limit-ms", "600000", "--tcp-limit-ms", "30",
                            conninfo=f"host=127.0.0.1 port={silent.getsockname()[1]}")
        self.assertIn("the host does not answer", self.lines()[-1])

    @pytest.mark.speed
    def test_a_run_with_a_duration_ends_by_itself(self):
        done = self.run_writer("run", "--journal", self.journal, "--duration-s", "1")
        self.assertEqual(done.returncode, 0)
        acknowledged = self.judge()["acknowledged"]
        self.assertGreater(acknowledged, 0)
        speed.limit(1 / acknowledged, 1 / 20, "seconds for a row")

    def test_a_killed_writer_leaves_a_journal_and_no_session(self):
        child = self.begin()
        self.end(child, signal.SIGKILL)
        wait_for("the session has gone too",
                 lambda: not self.server.pids("application_name <> 'psql' and query ~ 'insert'"))
        found = self.judge()
        self.assertEqual(found["violations"], [])
        self.assertLessEqual(found["unknown"], 1)

    def test_a_commit_with_a_warning_and_one_that_broke_off_are_unknown(self):
        child = self.begin("--limit-ms", "8000")
        self.addCleanup(self.server.sql, "alter system reset synchronous_standby_names",
                        "select pg_reload_conf()")
        self.server.sql("alter system set synchronous_standby_names = 'nobody'",
                        "select pg_reload_conf()")
        for end in ("pg_cancel_backend", "pg_terminate_backend"):
            before = self.count("unknown")
            wait_for("a commit waits", lambda: self.server.pids("wait_event = 'SyncRep'"))
            self.server.sql(f"select {end}(pid) from pg_stat_activity "
                            "where wait_event = 'SyncRep'")
            wait_for("the commit is of unknown outcome", lambda: self.count("unknown") > before)
        self.end(child, signal.SIGKILL)
        found = self.judge()
        self.assertEqual(found["violations"], [])
        self.assertGreaterEqual(found["unknown_there"], 2)

    @pytest.mark.speed
    def test_a_server_that_hangs_costs_the_limit_and_is_asked_anew(self):
        child = self.begin("--limit-ms", "300")
        before = self.count("unknown")
        self.addCleanup(self.server.sql, "select pg_terminate_backend(pid) from pg_stat_activity "
                        "where wait_event = 'PgSleep'",
                        "alter table gaussha_writer drop constraint hang", "drop sequence once")
        # Only the next insert hangs.
        self.server.sql("create sequence once",
                        "alter table gaussha_writer add constraint hang check (case when "
                        "nextval('once') > 1 then true else pg_sleep(600) is null end) not valid")
        wait_for("a statement hangs", lambda: self.server.pids("wait_event = 'PgSleep'"))
        wait_for("the hung statement is given up", lambda: self.count("unknown") > before)
        acknowledged = self.count("ok")
        wait_for("a new session is served", lambda: self.count("ok") > acknowledged + 5)
        self.end(child)
        found = self.judge()
        self.assertEqual(found["violations"], [])
        self.assertGreaterEqual(found["gap_ms"], 300)
        speed.limit(found["gap_ms"], 2000, "the gap in ms")

    def test_a_statement_that_was_refused_has_failed_for_certain(self):
        child = self.begin()
        self.addCleanup(self.server.sql, "alter table gaussha_writer drop constraint odd")
        self.server.sql("alter table gaussha_writer add constraint odd "
                        "check (seq < 0) not valid")
        wait_for("statements are refused", lambda: self.count("failed") > 3)
        self.end(child)
        found = self.judge()
        self.assertEqual((found["violations"], found["unknown"]), ([], 0))
        self.assertEqual(found["failed"], self.count("failed"))

    def test_of_several_hosts_the_one_that_takes_writes_is_found(self):
        conninfo = (f"host=/nonexistent,{self.server.top} port=5432 user=postgres "
                    "dbname=postgres target_session_attrs=read-write")
        child = self.begin(conninfo=conninfo)
        self.server.sql("alter system set default_transaction_read_only = on",
                        "select pg_reload_conf()")
        wait_for("no host takes writes", lambda: self.count("failed") > 4)
        self.server.sql("set default_transaction_read_only = off",
                        "alter system reset default_transaction_read_only",
                        "select pg_reload_conf()")
        acknowledged = self.count("ok")
        wait_for("one takes them again", lambda: self.count("ok") > acknowledged + 5)
        self.end(child)
        self.assertEqual(self.judge()["violations"], [])

    @pytest.mark.speed
    def test_the_time_without_an_answer_is_that_of_the_fault(self):
        child = self.begin()
        self.server.ctl("stop", "-m", "immediate")
        time.sleep(2)   # much longer than the gaps that a busy host causes
        self.server.start()
        acknowledged = self.count("ok")
        wait_for("the server is back", lambda: self.count("ok") > acknowledged + 5)
        back = time.monotonic_ns() // 1000000
        wait_for("some time passes", lambda: self.count("ok") > acknowledged + 50)
        self.end(child)
        found = self.judge()
        self.assertEqual(found["violations"], [])
        self.assertGreater(found["gap_ms"], 20)
        self.assertLess(found["gap_end_ms"], back)
        later = self.judge("--since-ms", str(back))
        self.assertGreaterEqual(later["gap_end_ms"], back)
        speed.limit(later["gap_ms"], found["gap_ms"], "the longest gap after the fault, in ms")

    def test_a_writer_at_work_is_judged_by_what_it_was_told_so_far(self):
        child = self.begin("--pause-ms", "0", "--sessions", "4")
        for _ in range(10):
            self.assertEqual(self.judge()["violations"], [])
        self.end(child)
        self.assertEqual(self.judge()["violations"], [])

    def test_damage_is_found_and_said(self):
        self.end(self.begin())
        run = self.lines()[0].split()[1]
        self.server.sql(f"delete from gaussha_writer where run = {run} and seq = 3",
                        f"insert into gaussha_writer values ({run}, 1, 5), ({run}, 9, 9)")
        found = self.judge()
        self.assertEqual((found["lost"], found["twice"], found["strange"]), (1, 1, 1))
        self.assertIn("row 3 of session 1 was acknowledged and is lost",
                      found["violations"])

    def test_what_cannot_be_judged_is_not_called_good(self):
        for content in ("", "nonsense\n", "writer 1 5\nok 1 1 6\n"):
            with open(self.journal, "w", encoding="utf-8") as file:
                file.write(content)
            with self.subTest(content):
                done = self.run_writer("judge", "--journal", self.journal)
                self.assertEqual(done.returncode, 2)
                self.assertIn(self.journal, done.stderr)
