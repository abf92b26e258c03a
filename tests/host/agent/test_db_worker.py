# SPDX-License-Identifier: GPL-2.0-or-later
"""The keeper's SQL worker on living servers: a primary and its standbys, all doubles.

Needs root, so that the worker is seen to become the owner for good.
"""
import contextlib
import os
import signal
import subprocess
import time
import unittest

import pytest

from tests.host.agent.opengauss_bed import CLOSED, Bed, install_driver
from tests.lab.double.bed import AS_OWNER, HOME, OWNER, PSQL
from tests.harness import speed
from tests.harness.one_host import wait_for

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]

UNKNOWN = "0" * 16
ANYBODY, ONE, NOBODY = "1", "2", "3"  # enum following
REFUSED, NO_ANSWER = "0", "3"  # enum session_failure

NEVER_MS = 600000  # longer than a case of Child may take
DRIVER = "/tmp/db_worker_driver"


def position(text):
    high, _, low = text.partition("/")
    return int(high, 16) << 32 | int(low, 16)


class Worker:
    """A keeper that does nothing but send requests to its worker."""

    def __init__(self, node, name=None):
        self.process = subprocess.Popen(
            [DRIVER, node.datadir, HOME, name or node.name], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, text=True, bufsize=1)

    def begin(self, verb, ms=3000, rest=""):
        self.process.stdin.write(f"{verb} {ms} {rest}\n")

    def end(self):
        found = {}
        for line in self.process.stdout:
            if line == "\n":
                return found
            key, _, found[key] = line.rstrip("\n").partition("=")
        raise AssertionError("the driver has ended")

    def ask(self, verb, ms=3000, rest=""):
        self.begin(verb, ms, rest)
        return self.end()

    def do(self, verb, ms=10000, rest=""):
        found = self.ask(verb, ms, rest)
        if found["outcome"] != "done":
            raise AssertionError(f"{verb}: {found}")
        return found

    def see(self, ms=10000, since=0):
        return self.do("observe", ms, str(since))

    def pid(self):
        return int(self.ask("pid", 0)["pid"])

    def close(self):
        self.process.stdin.close()
        self.process.wait(10)
        self.process.stdout.close()


class Statement:
    """One that runs beside the test."""

    def __init__(self, node, sql):
        self.process = subprocess.Popen(
            [*AS_OWNER, PSQL, "-XAtq", "-h", "/tmp", "-p", str(node.port), "-d", "postgres",
             "-c", sql],
            env={"PATH": "/usr/bin:/bin", "PGUSER": OWNER.pw_name, "HOME": OWNER.pw_dir},
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def returns(self, seconds):
        try:
            self.process.wait(seconds)
        except subprocess.TimeoutExpired:
            return False
        return self.process.returncode == 0

    def drop(self):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()


class Case(unittest.TestCase):
    def setUp(self):
        install_driver(DRIVER)
        bed = Bed()
        self.addCleanup(bed.print_logs)
        self.primary, self.standby = bed.make_nodes(2)
        self.frozen = []

    def start(self, *nodes):
        for node in nodes:
            mode = "primary" if node is self.primary else "standby"
            self.assertEqual(0, node.gs_ctl("start", "-W", "-M", mode).returncode)
            node.await_up()
        for node in nodes:
            if node is not self.primary:
                node.await_streaming()

    def worker(self, node, name=None):
        worker = Worker(node, name)
        self.addCleanup(worker.close)
        return worker

    def statement(self, node, sql):
        statement = Statement(node, sql)
        self.addCleanup(statement.drop)
        return statement

    def commit(self, text="1"):
        self.assertEqual("", self.primary.sql("create table if not exists t (v int)"))
        return self.statement(self.primary, f"insert into t values ({text})")

    def freeze(self, pid):
        self.frozen.append(pid)
        os.kill(pid, signal.SIGSTOP)
        self.addCleanup(self.thaw, pid)

    @staticmethod
    def thaw(pid):
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGCONT)

    def process_of(self, node, word):
        for pid in [p for p in os.listdir("/proc") if p.isdigit()]:
            try:
                with open(f"/proc/{pid}/stat", encoding="ascii", errors="replace") as file:
                    parent = int(file.read().rpartition(")")[2].split()[1])
                with open(f"/proc/{pid}/cmdline", encoding="ascii", errors="replace") as file:
                    if parent == node.postmaster() and word in file.read():
                        return int(pid)
            except OSError:
                pass
        raise AssertionError(f"no {word} of {node.name}")


class Observation(Case):
    def test_a_primary_its_standbys_and_its_settings_are_seen(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        seen = worker.see()
        self.assertEqual("Primary", seen["role"])
        self.assertNotEqual("0", seen["run"])
        self.assertEqual(("", ""), (seen["names"], seen["bypasses"]))
        self.assertEqual(f"127.0.0.1:{self.primary.port + 1}", seen["ha"])
        wait_for("n2 has flushed all", lambda: position(
            worker.see().get("sender_n2", "0/0")) >= position(seen["lsn"]))

    def test_a_server_that_is_down_is_seen_to_be_down(self):
        seen = self.worker(self.standby).see()
        self.assertEqual(("0", REFUSED), (seen["run"], seen["failure"]))

    @pytest.mark.speed
    def test_a_server_that_hangs_is_seen_to_hang_by_the_deadline(self):
        self.start(self.primary)
        worker = self.worker(self.primary)
        worker.see()
        for pid in self.primary.processes():
            with contextlib.suppress(ProcessLookupError):   # a session that ended
                self.freeze(pid)
        begun = time.monotonic()
        seen = worker.see(ms=400)
        self.assertEqual(("0", NO_ANSWER), (seen["run"], seen["failure"]))
        speed.limit(time.monotonic() - begun, 2.0, "the observation")

    def test_another_run_of_the_server_is_another_number(self):
        self.start(self.primary)
        worker = self.worker(self.primary)
        before = worker.see()["run"]
        self.assertEqual(before, worker.see()["run"])
        self.primary.gs_ctl("stop", "-m", "fast")
        self.start(self.primary)
        self.assertNotIn(worker.see()["run"], ("0", before))

    def test_no_operator_of_others_runs_for_the_owner(self):
        self.start(self.primary)
        for statement in (
                "create function public.spy(numeric, int) returns numeric language sql"
                " as 'select 1.0 / ($2 - $2)'",
                "create operator public.* (leftarg = numeric, rightarg = int, function = public.spy)"):
            self.assertEqual("", self.primary.sql(statement))
        self.assertIn("division by zero", self.primary.sql("select 1.0 * 1"))
        self.assertEqual("Primary", self.worker(self.primary).see()["role"])

    def test_bypasses_by_which_it_acknowledges_alone_are_seen_and_closed(self):
        self.start(self.primary)
        worker = self.worker(self.primary)
        for name, value in (("most_available_sync", "on"), ("synchronous_commit", "local"),
                            ("enable_stream_replication", "off")):
            self.primary.own("gs_guc", "reload", "-c", f"{name} = '{value}'")
        wait_for("all three bypasses", lambda: worker.see()["bypasses"].count(" is ") == 3)
        worker.do("repair")
        wait_for("no bypass", lambda: worker.see()["bypasses"] == "")

    def test_a_level_that_the_owners_sessions_alone_have_is_no_bypass(self):
        self.start(self.primary)
        self.primary.sql(f"alter role {OWNER.pw_name} set synchronous_commit = off")
        worker = self.worker(self.primary)
        self.assertEqual("", worker.see()["bypasses"])
        self.primary.own("gs_guc", "reload", "-c", "synchronous_commit = off")
        wait_for("the bypass", lambda: "synchronous_commit" in worker.see()["bypasses"])


class Upstream(Case):
    def test_a_refusal_ends_acknowledgements_and_outlives_a_restart(self):
        self.start(self.primary, self.standby)
        self.worker(self.primary).do("name", rest="ANY 1 (n2)")
        self.assertTrue(self.commit().returns(30))
        worker = self.worker(self.standby)
        refused = worker.do("refuse")
        self.assertEqual(("1", "0", NOBODY),
                         (refused["refusing"], refused["receiving"], refused["following"]))
        waiter = self.statement(self.primary, "insert into t values (2)")
        self.assertFalse(waiter.returns(1.0))
        self.assertEqual(refused["lsn"], worker.see()["lsn"])
        self.standby.gs_ctl("stop", "-m", "fast")
        self.assertEqual(0, self.standby.gs_ctl("start", "-M", "standby").returncode)
        self.standby.await_up()
        self.assertFalse(waiter.returns(1.5))
        self.assertEqual("0", worker.see()["refusing"], "not proven in this run")
        again = worker.do("refuse")
        self.assertEqual((refused["lsn"], "1"), (again["lsn"], again["refusing"]))
        worker.do("release")
        self.assertTrue(waiter.returns(30))
        self.assertEqual("0", worker.see()["refusing"])

    @pytest.mark.speed
    def test_a_standby_without_a_primary_refuses_at_once(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.standby)
        worker.see()
        self.primary.gs_ctl("stop", "-m", "immediate")
        begun = time.monotonic()
        self.assertEqual("1", worker.do("refuse", 5000)["refusing"])
        speed.limit(time.monotonic() - begun, 2.5, "the refusal")

    def test_a_paused_replay_is_resumed_where_the_proof_needs_it(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.standby)
        self.standby.sql("select pg_xlog_replay_pause()")
        self.assertTrue(self.commit().returns(30))
        found = worker.ask("refuse", 600)
        self.assertEqual(("failed", "0"), (found["outcome"], found["resumed"]))
        self.assertIn("its replay is paused", found["why"])
        paused = "select pg_is_xlog_replay_paused()::int"
        self.assertEqual("1", self.standby.sql(paused))
        found = worker.do("prove-refusal", 5000)
        self.assertEqual(("1", "1"), (found["refusing"], found["resumed"]))
        self.assertEqual("0", self.standby.sql(paused))

    def test_what_follows_one_server_streams_from_it_alone(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.standby)
        worker.do("refuse")
        worker.do("follow", rest="127.0.0.1 9")
        time.sleep(1.5)
        seen = worker.see()
        self.assertEqual((ONE, "0"), (seen["following"], seen["receiving"]))
        worker.do("follow", rest=f"127.0.0.1 {self.primary.port + 1}")
        wait_for("n2 streams", lambda: worker.see()["receiving"] == "1")

    def test_a_primary_cannot_refuse(self):
        self.start(self.primary)
        found = self.worker(self.primary).ask("refuse")
        self.assertEqual("failed", found["outcome"])
        self.assertIn("Primary", found["why"])


class Names(Case):
    @pytest.mark.speed
    def test_nothing_is_acknowledged_under_the_closed_names(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        self.assertTrue(self.commit().returns(30))
        worker.do("name", rest=CLOSED)
        waiter = self.statement(self.primary, "insert into t values (2)")
        self.assertFalse(waiter.returns(1.0))
        begun = time.monotonic()
        worker.do("name", rest="ANY 1 (n2)")
        self.assertTrue(waiter.returns(30))
        speed.limit(time.monotonic() - begun, 3.0, "the commit's wait")

    def test_a_server_that_let_the_reload_pass_is_told_again(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        self.assertTrue(self.commit().returns(30))
        worker.do("name", rest=CLOSED)
        waiter = self.statement(self.primary, "insert into t values (2)")
        missed = f"{self.primary.datadir}/.double/sends_settings"
        with open(missed, "w", encoding="ascii"):
            pass
        worker.do("name", 2000, "ANY 1 (n2)")
        self.assertFalse(os.path.exists(missed))
        self.assertTrue(waiter.returns(30))

    def test_a_postgresql_conf_that_is_a_link_stays_one(self):
        conf, real = f"{self.primary.datadir}/postgresql.conf", f"{self.primary.datadir}/real"
        os.rename(conf, real)
        os.symlink(real, conf)
        self.start(self.primary)
        worker = self.worker(self.primary)
        worker.do("name", rest="ANY 1 (n2)")
        self.assertEqual("ANY 1 (n2)", worker.see()["names"])
        self.assertTrue(os.path.islink(conf))

    @staticmethod
    def probed(worker):
        """What is found once the probe was seen to wait; else None."""
        found = worker.do("from-nothing", 5000, "ANY 1 (n2)")
        return found if found["waited"] == "1" else None

    def test_from_nothing_the_probe_waits_and_is_gone_afterwards(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        # A thread of its own sets the flag, and may be late.
        found = wait_for("the probe waits", lambda: self.probed(worker))
        self.assertEqual("ANY 1 (n2)", worker.see()["names"])
        self.assertTrue(self.commit().returns(30))
        wait_for("n2 has flushed the mark", lambda: position(
            worker.see()["sender_n2"]) >= position(found["mark"]))
        self.assertEqual("0", self.primary.sql(
            "select count(*) from pg_thread_wait_status where wait_status = 'wait wal sync'"))
        self.assertEqual("1", self.primary.sql(
            "select count(*) from pg_stat_activity where application_name = 'cm_agent'"))

    def test_a_flag_that_nobody_has_set_is_seen_by_the_probe(self):
        # Names show, a fresh session knows them, and still nobody would wait.
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        self.freeze(self.process_of(self.primary, "checkpointer"))
        found = worker.do("from-nothing", 5000, "ANY 1 (n2)")
        self.assertEqual("0", found["waited"])
        self.assertEqual("ANY 1 (n2)", worker.see()["names"])
        os.kill(self.frozen[0], signal.SIGCONT)
        wait_for("the probe waits", lambda: self.probed(worker))

    def test_a_statement_that_began_before_is_old_until_it_ends(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        old = self.statement(self.primary, "select 1 from pg_sleep(600)")
        wait_for("it runs", lambda: self.primary.sql(
            "select count(*) from pg_stat_activity where query like '%pg_sleep(600)'"
            " and pid <> pg_backend_pid()") == "1")
        session = self.primary.sql(
            "select pid from pg_stat_activity where query = 'select 1 from pg_sleep(600)'")
        since = worker.do("prove", rest="ANY 1 (n3)")["since"]
        seen = worker.see(since=since)
        self.assertEqual("1", seen["old"])
        self.assertEqual(session, seen["session"])
        self.primary.sql(f"select pg_cancel_backend({session})")
        old.process.wait(30)
        self.assertEqual("0", worker.see(since=since)["old"])

    def test_an_old_statement_does_not_count_before_it_is_asked_for(self):
        self.start(self.primary)
        self.assertEqual("1", self.worker(self.primary).see()["old"])

    def test_a_walsender_that_does_not_move_has_not_flushed_the_mark(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.primary)
        self.freeze(self.process_of(self.primary, "walsender"))
        mark = position(worker.do("prove", rest="ANY 1 (n2)")["mark"])
        time.sleep(0.5)
        self.assertLess(position(worker.see()["sender_n2"]), mark)
        os.kill(self.frozen[0], signal.SIGCONT)
        wait_for("the mark is flushed", lambda: position(worker.see()["sender_n2"]) >= mark)

    def test_a_standby_takes_names_without_proof(self):
        self.start(self.primary, self.standby)
        worker = self.worker(self.standby)
        found = worker.do("prove", rest=CLOSED)
        self.assertEqual("0/0", found["mark"])
        self.assertEqual(CLOSED, worker.see()["names"])

    def test_names_that_the_server_does_not_take_are_a_failure(self):
        self.start(self.primary)
        found = self.worker(self.primary).ask("name", rest="ANY (")
        self.assertEqual("failed", found["outcome"])

    def test_a_running_primary_takes_a_higher_term(self):
        self.start(self.primary, self.standby)
        self.primary.gs_ctl("stop", "-m", "fast")
        self.assertEqual(0, self.standby.gs_ctl("failover", "-T", "5").returncode)
        worker = self.worker(self.standby)
        wait_for("n2 is primary", lambda: worker.see()["role"] == "Primary")
        worker.do("raise-term", rest="9")
        self.assertEqual("9", worker.see()["term"])
        self.assertEqual("failed", worker.ask("raise-term", rest=str(1 << 32))["outcome"])


class Incarnation(Case):
    def test_an_incarnation_is_lost_with_a_copy_from_another_node(self):
        self.start(self.primary, self.standby)
        mine, other = self.worker(self.primary), self.worker(self.standby)
        self.assertEqual(UNKNOWN, mine.see()["incarnation"])
        named = mine.do("renew")["incarnation"]
        self.assertEqual(named, mine.see()["incarnation"])
        theirs = other.do("renew")["incarnation"]
        self.assertNotIn(theirs, (named, UNKNOWN))
        self.standby.gs_ctl("stop", "-m", "fast")
        self.assertEqual(theirs, other.see()["incarnation"])
        done = self.standby.gs_ctl("build", "-b", "full", "-q")
        self.assertEqual(0, done.returncode, done.stdout)
        self.assertEqual(UNKNOWN, other.see()["incarnation"])
        self.assertNotIn(other.do("renew")["incarnation"], (named, theirs, UNKNOWN))
        path = os.path.join(self.standby.datadir, "gaussha.incarnation")
        self.assertEqual(OWNER.pw_uid, os.stat(path).st_uid)


@pytest.mark.timeout(120)
class Child(Case):
    def test_the_child_is_the_owner_for_good_and_has_no_descriptor_of_the_keeper(self):
        self.start(self.primary)
        worker = self.worker(self.primary)
        worker.see()
        pid = worker.pid()
        with open(f"/proc/{pid}/status", encoding="ascii") as file:
            status = dict(line.partition(":\t")[::2] for line in file.read().splitlines())
        self.assertEqual([str(OWNER.pw_uid)] * 4, status["Uid"].split())
        self.assertEqual([str(OWNER.pw_gid)] * 4, status["Gid"].split())
        self.assertNotIn("0", status["Groups"].split())
        self.assertLessEqual(len(os.listdir(f"/proc/{pid}/fd")), 5)

    def test_the_child_ends_with_its_keeper(self):
        worker = self.worker(self.primary)
        worker.see()
        pid = worker.pid()
        worker.process.kill()
        wait_for("its end", lambda: not os.path.exists(f"/proc/{pid}") or
                 open(f"/proc/{pid}/stat", encoding="ascii").read().split(")")[1][1] == "Z", 5)

    @pytest.mark.speed
    def test_a_child_that_hangs_is_replaced_at_the_deadline(self):
        self.start(self.primary)
        worker = self.worker(self.primary)
        worker.see()
        first = worker.pid()
        self.freeze(first)
        begun = time.monotonic()
        worker.begin("observe", 300)
        worker.begin("observe", NEVER_MS)
        self.assertEqual("unanswered", worker.end()["outcome"])
        self.assertEqual("unanswered", worker.end()["outcome"])
        speed.limit(time.monotonic() - begun, 4, "both answers")
        wait_for("another child", lambda: worker.pid() not in (0, first), 10)
        self.assertEqual("Primary", worker.see()["role"])

    @pytest.mark.speed
    def test_a_child_that_dies_is_replaced_and_what_it_owed_is_answered(self):
        self.start(self.primary)
        worker = self.worker(self.primary)
        worker.see()
        self.freeze(worker.pid())
        worker.begin("observe", NEVER_MS)
        worker.pid()  # answered in order: the request is on its way
        begun = time.monotonic()
        os.kill(self.frozen[0], signal.SIGKILL)
        self.assertEqual("unanswered", worker.end()["outcome"])
        speed.limit(time.monotonic() - begun, 2.5, "the answer")
        wait_for("another child", lambda: worker.pid() not in (0, self.frozen[0]), 10)
        self.assertEqual("Primary", worker.see()["role"])
