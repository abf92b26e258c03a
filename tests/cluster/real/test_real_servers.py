# SPDX-License-Identifier: GPL-2.0-or-later
"""Three servers without keepers or Pacemaker behave as doc/developers/beliefs.md states.

In a cluster most of these beliefs could be false without a failed case, because a loss also
needs a race."""
import contextlib
import subprocess
import unittest
from unittest import mock

import pytest

from tests.harness import database
from tests.harness.database import DATADIR
from tests.lab.cluster import Lab, LabError
from tests.polling import poll

pytestmark = [pytest.mark.real, pytest.mark.belief]

NODES = ("n1", "n2", "n3")
CLOSED = "ANY 1 (gaussha_none)"
WAIT_S, BUILT_S = 60, 300
# A standby reconnects, and a new list releases a commit, within this time.
STAYS_S = 4
# Longer than wal_sender_timeout, after which the primary drops a silent standby.
DROPPED_S = 8
PROHIBIT = "select disable_conn('prohibit_connection', '', 0)"
LOCALLY = "; set local synchronous_commit = local"
WAITERS = ("select tid from pg_thread_wait_status "
           "where wait_status = 'wait wal sync' or wait_event = 'WalSyncRepWaitLock'")


def any_of(count, *nodes):
    return f"ANY {count} ({','.join(map(database.instance, nodes))})"


class Servers(unittest.TestCase):
    """Each case begins with a primary whose commits need one of its two standbys."""

    @classmethod
    def setUpClass(cls):
        cls.lab = Lab()
        cls.addClassCleanup(cls.lab.down)
        cls.lab.down()
        cls.lab.up(len(NODES), cluster=False, keeper=False)
        database.initialise(cls.lab, NODES)
        # With the global cache a login can crash the promotion of 6.0.2, and nothing here restarts a server.
        database.everywhere(cls.lab, NODES, "gs_guc", "gs_guc", "set", "-D", DATADIR,
                            "-c", "enable_global_syscache=off", "-c", f"synchronous_standby_names='{CLOSED}'")
        cls.start(*NODES)
        cls.term = 1
        cls.promote("n1")

    @classmethod
    def own(cls, nodes, program, verb, *words):
        database.finish(f"{program} {verb}", {node: database.own(
            cls.lab, node, program, verb, "-D", DATADIR, *words) for node in nodes}, BUILT_S)

    @classmethod
    def start(cls, *nodes):
        cls.own(nodes, "gs_ctl", "start", "-M", "standby", "-t", BUILT_S)

    @classmethod
    def promote(cls, node):
        cls.term += 1
        cls.fail_over(node, "-T", cls.term)
        cls.primary = node

    @classmethod
    def fail_over(cls, node, *words):
        """gs_ctl asks for the new role.  If that query prunes a page, it waits under the closed names."""
        child = database.own(cls.lab, node, "gs_ctl", "failover", "-D", DATADIR, *words)

        def has_ended():
            with contextlib.suppress(LabError):
                cls.sql(node, "select pg_terminate_backend(pid) from pg_stat_activity "
                        f"where application_name = 'gs_ctl' and pid in ({WAITERS})")
            return child.poll() is not None
        poll(has_ended, BUILT_S, 0.5)
        database.finish("gs_ctl failover", {node: child}, 1)

    @classmethod
    def sql(cls, node, *statements):
        """Like GaussHA's queries, these do not wait for standbys."""
        sent = [each + LOCALLY if each.startswith(("select", "show")) else each for each in statements]
        return database.sql(cls.lab, node, *sent, timeout=WAIT_S)

    def setUp(self):
        self.first, self.second = self.standbys = [node for node in NODES if node != self.primary]
        for node in self.standbys:
            self.sql(node, "select disable_conn('polling_connection', '', 0)")
        self.wait("both standbys stream", lambda: self.streaming() == set(self.standbys))
        self.set_names(any_of(1, *self.standbys), *self.standbys)
        self.sql(self.primary, "drop table if exists t", "create table t (n int)")
        self.await_replayed(*self.standbys)

    def wait(self, what, holds):
        self.lab.wait_until(holds, WAIT_S, what, 0.1)

    def rows(self, node):
        return int(self.sql(node, "select count(*) from t"))

    def streaming(self):
        return database.streaming(self.lab, self.primary)

    def end_of_wal(self):
        return self.sql(self.primary, "select pg_current_xlog_location()")

    def has_replayed(self, node, position):
        return bool(self.sql(node, "select 1 from pg_last_xlog_replay_location() "
                             f"where pg_xlog_location_diff(lsn, '{position}') >= 0"))

    def await_replayed(self, *nodes):
        end = self.end_of_wal()
        self.wait("all is replayed", lambda: all(self.has_replayed(node, end) for node in nodes))

    def set_names(self, names, *counted):
        """Returns when the walsenders of exactly these standbys count."""
        self.sql(self.primary, f"alter system set synchronous_standby_names='{names}'")
        self.wait(f"'{names}' is in force", lambda: self.sql(
            self.primary, "show synchronous_standby_names") == names and database.names_in(self.sql(
                self.primary, "select application_name from pg_stat_replication "
                "where sync_state <> 'Async'")) == set(counted))

    def signal(self, node, name):
        self.lab.exec_(node, "sh", "-c", f"kill -{name} $(head -1 {DATADIR}/postmaster.pid)", check=True)

    def kill(self, *nodes):
        for node in nodes:
            self.signal(node, "KILL")
        self.wait("the servers have ended", lambda: not any(
            self.lab.exec_(node, "pgrep", "-x", "gaussdb").stdout for node in nodes))

    @contextlib.contextmanager
    def stopped(self, node):
        self.signal(node, "STOP")
        try:
            yield
        finally:
            self.signal(node, "CONT")

    def write_locally(self, node, rows=1):
        self.sql(node, "set synchronous_commit = local", f"insert into t select generate_series(1, {rows})")

    def waiting_commit(self, seconds=STAYS_S, before="select"):
        """Returns the client of an insert on the primary, which has waited for so long."""
        client = self.lab.popen(
            self.primary, "psql", "-XAt", "-h", database.SOCKETS, "-p", database.PORT + 1, "-d", "postgres",
            "-c", f"{before} 1", "-c", "insert into t values (0)", user=database.OWNER)
        self.addCleanup(client.__exit__, None, None, None)
        self.addCleanup(client.kill)
        self.wait("the server reports a waiting commit",
                  lambda: client.poll() is not None or self.sql(self.primary, WAITERS))
        self.assert_waits(client, seconds)
        return client

    def assert_waits(self, client, seconds=STAYS_S):
        with self.assertRaises(subprocess.TimeoutExpired):
            print(client.communicate(timeout=seconds))

    def assert_acknowledged(self, client):
        self.assertEqual(client.communicate(timeout=WAIT_S), ("1\nINSERT 0 1\n", ""))

    def assert_not_acknowledged(self, client):
        output, errors = client.communicate(timeout=WAIT_S)
        self.assertTrue("INSERT" not in output or "WARNING" in errors, (output, errors))

    def prohibits(self, node):
        try:
            self.sql(node, PROHIBIT)
        except LabError as error:
            self.assertIn("could not add lock", str(error))
            return False
        return True

    def cut_stream(self, node):
        self.sql(node, "select disable_conn('specify_connection', '127.0.0.9', 1)")

    def refuse(self, *nodes):
        for node in nodes:
            self.cut_stream(node)
        for node in nodes:
            self.wait(f"{node} refuses", lambda node=node: self.prohibits(node))

    def rebuild(self, node, mode):
        self.own([node], "gs_ctl", "build", "-b", mode, "-M", "standby")


class Replay:
    """The cases that depend on how a standby replays."""

    def test_a_refusal_ends_acknowledgements_also_after_a_restart(self):
        self.set_names(any_of(1, self.first), self.first)
        self.assertFalse(self.prohibits(self.first))
        self.refuse(self.first)
        client = self.waiting_commit()
        self.kill(self.first)
        self.start(self.first)
        self.assert_waits(client)
        self.sql(self.first, "select disable_conn('polling_connection', '', 0)")
        self.assert_acknowledged(client)

    def test_a_refusing_standby_reports_all_that_it_has_acknowledged(self):
        self.set_names(any_of(1, self.first), self.first)
        self.sql(self.first, "select pg_xlog_replay_pause()")
        self.sql(self.primary, "insert into t select generate_series(1, 50000)")
        end = self.end_of_wal()
        self.sql(self.primary, "insert into t values (0)")
        self.cut_stream(self.first)
        self.assertFalse(poll(lambda: self.prohibits(self.first), STAYS_S, 0.2))
        self.assertFalse(self.has_replayed(self.first, end))
        self.sql(self.first, "select pg_xlog_replay_resume()")
        self.refuse(self.first)
        position = "select * from pg_last_xlog_replay_location()"
        reported = self.sql(self.first, position)
        self.assertTrue(self.has_replayed(self.first, end))
        self.assertEqual(self.rows(self.first), 50001)
        self.assertFalse(poll(lambda: self.sql(self.first, position) != reported, STAYS_S, 0.2))

    def test_a_killed_standby_is_promoted_with_commits_that_it_had_not_replayed(self):
        old, new = self.primary, self.first
        self.set_names(any_of(1, new), new)
        self.refuse(self.second)
        self.sql(new, "select pg_xlog_replay_pause()")
        self.sql(old, *["insert into t select generate_series(1, 1000)"] * 20)
        self.assertLess(self.rows(new), 20000)
        self.kill(old, new)
        self.start(new)
        self.refuse(new)
        self.promote(new)
        self.assertEqual(self.rows(new), 20000)
        self.rebuild(old, "auto")


class ParallelRedo(Replay, Servers):
    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(database.SETTINGS, recovery_max_workers=4))
        super().setUpClass()

    def setUp(self):
        super().setUp()
        self.assertIn("pageredo", self.lab.exec_(self.first, "ps", "-eLo", "comm", check=True).stdout)


class ExtremeRto(Servers):
    """The other cases of Replay need a paused replay, and this one did not pause."""
    test_a_refusal_ends_acknowledgements_also_after_a_restart = (
        Replay.test_a_refusal_ends_acknowledgements_also_after_a_restart)

    @classmethod
    def setUpClass(cls):
        database.need_extreme_rto()
        cls.enterClassContext(mock.patch.dict(database.SETTINGS, database.EXTREME_RTO))
        super().setUpClass()

    def test_replay_ends_only_after_a_rejected_refusal(self):
        def has_finished():
            return self.sql(self.first, "select redo_finished from read_disable_conn_file()") == "true"
        self.cut_stream(self.first)
        self.assertFalse(poll(has_finished, STAYS_S, 0.2))
        self.assertFalse(self.prohibits(self.first))
        self.wait("the replay has ended", has_finished)
        self.assertTrue(self.prohibits(self.first))


class SerialRedo(Replay, Servers):
    def test_the_closed_names_acknowledge_nothing(self):
        self.set_names(CLOSED)
        client = self.waiting_commit(before="set statement_timeout = 2000; select")
        with self.assertRaisesRegex(LabError, "still ran"):
            database.sql(self.lab, self.primary, "select * from t", timeout=2)
        self.sql(self.primary, f"select pg_cancel_backend(tid) from ({WAITERS}) as waiters")
        self.assert_waits(client)
        self.sql(self.primary, f"select pg_terminate_backend(tid) from ({WAITERS}) as waiters")
        self.assert_not_acknowledged(client)

    def waits_after_a_write(self, query):
        """The server computes which rows are dead at the end of a write, about once a second."""
        self.write_locally(self.primary)
        try:
            database.sql(self.lab, self.primary, query, timeout=STAYS_S)
        except LabError as error:
            self.assertIn("still ran", str(error))
            return True
        return False

    def test_a_query_that_prunes_a_page_waits_unless_its_commit_is_local(self):
        self.sql(self.primary, "drop table if exists u, v", *(
            f"create table {name} with (autovacuum_enabled = off) as select generate_series(1, 2000) as n"
            for name in "uv"), "update u set n = -n", "update v set n = -n")
        self.set_names(CLOSED)
        # After a restart no snapshot needs the old rows.
        self.kill(self.primary)
        self.start(self.primary)
        self.promote(self.primary)
        self.wait("a query waits", lambda: self.waits_after_a_write("select count(*) from v"))
        self.assertEqual(self.sql(self.primary, "select count(*) from u"), "2000")
        self.assertEqual(self.sql(self.primary, f"select pg_terminate_backend(tid) from ({WAITERS}) as waiters "
                                  "where tid in (select pid from pg_stat_activity where query like '%from v')"), "t")

    def test_a_commit_needs_the_named_standbys_however_long_they_are_away(self):
        for names in (any_of(2, *self.standbys), f"{any_of(1, self.first)},{any_of(1, self.second)}"):
            self.wait("both standbys stream", lambda: self.streaming() == set(self.standbys))
            self.set_names(names, *self.standbys)
            with self.stopped(self.first):
                client = self.waiting_commit(DROPPED_S)
                self.wait("the standby is dropped", lambda: self.streaming() == {self.second})
                self.assert_waits(client)
            self.assert_acknowledged(client)

    def test_a_former_member_does_not_acknowledge_after_the_marks(self):
        self.sql(self.primary, f"alter system set synchronous_standby_names='{any_of(1, self.first)}'",
                 "select pg_reload_conf()")
        self.wait("a session has the names", lambda: self.sql(
            self.primary, "show synchronous_standby_names") == any_of(1, self.first))
        mark = "select pg_create_restore_point('gaussha'), txid_current()"
        self.sql(self.primary, "set synchronous_commit = local", mark, "select pg_sleep(0.1)", mark)
        self.await_replayed(*self.standbys)
        with self.stopped(self.first):
            client = self.waiting_commit()
        self.assert_acknowledged(client)

    def test_after_empty_names_a_probe_that_waits_proves_that_commits_wait(self):
        self.set_names("")
        self.sql(self.primary, "insert into t values (1)")
        self.set_names(CLOSED)

        def probe_waits():
            with self.lab.popen(self.primary, "psql", "-X", "-h", database.SOCKETS, "-p", database.PORT + 1,
                                "-d", "postgres", "-c", "select pg_create_restore_point('gaussha'), txid_current()",
                                user=database.OWNER) as probe:
                poll(lambda: probe.poll() is not None or self.sql(self.primary, WAITERS), WAIT_S, 0.1)
                return self.sql(self.primary, f"select pg_terminate_backend(tid) from ({WAITERS}) as waiters")
        self.wait("the probe waits", probe_waits)
        client = self.waiting_commit()
        self.set_names(any_of(1, *self.standbys), *self.standbys)
        self.assert_acknowledged(client)

    def test_a_standby_that_is_promoted_beside_its_primary_keeps_the_closed_names(self):
        """The primary sends its other settings to the standby."""
        old, second = self.primary, self.first
        self.own([second], "gs_guc", "set", "-c", f"synchronous_standby_names='{CLOSED}'")
        self.own([second], "gs_ctl", "restart", "-M", "standby")
        self.sql(old, "alter system set wal_keep_segments = 17")
        self.wait("the settings arrive", lambda: self.sql(second, "show wal_keep_segments") == "17")
        self.fail_over(second)
        with mock.patch.object(self, "primary", second):
            client = self.waiting_commit()
        self.kill(second)
        self.assert_not_acknowledged(client)
        self.rebuild(second, "auto")

    def test_a_former_primary_starts_as_a_standby_and_reports_all_its_wal(self):
        old = self.primary
        self.refuse(*self.standbys)
        self.write_locally(old, 1000)
        end = self.end_of_wal()
        self.sql(old, "checkpoint")
        self.kill(old)
        self.start(old)
        with self.assertRaisesRegex(LabError, "read-only"):
            self.write_locally(old)
        self.refuse(old)
        self.assertTrue(self.has_replayed(old, end))
        self.assertFalse(self.has_replayed(self.first, end))
        self.promote(old)
        self.assertEqual(self.rows(old), 1000)
        # Before its first checkpoint, a crashed primary answers while it still recovers.
        self.write_locally(old, 1000)
        end = self.end_of_wal()
        self.kill(old)
        self.start(old)
        self.refuse(old)
        self.assertTrue(self.has_replayed(old, end))
        self.promote(old)

    def test_the_term_of_a_promotion_is_in_the_wal_and_survives_a_restart(self):
        self.kill(self.primary)
        self.start(self.primary)
        type(self).term += 100000
        self.promote(self.primary)
        self.write_locally(self.primary)
        self.await_replayed(self.first)
        self.refuse(self.first)
        self.kill(self.first)
        self.start(self.first)
        self.refuse(self.first)
        self.assertEqual(self.sql(self.first, "select term from pg_last_xlog_replay_location()"), str(self.term))

    def test_a_standby_rejects_a_primary_with_a_lower_term(self):
        old, new = self.primary, self.first
        self.refuse(*self.standbys)
        self.promote(new)
        # A restart forgets a term that is in no WAL record.
        self.write_locally(new)
        self.kill(new)
        self.start(new)
        self.sql(new, "select disable_conn('polling_connection', '', 0)")
        self.wait("its log names the term", lambda: self.lab.exec_(
            new, "grep", "-rF", f"smaller than local. remote term[{self.term - 1}], local term[{self.term}]",
            f"{database.LOGS}/pg_log").stdout)
        self.assertEqual(database.streaming(self.lab, old), set())
        self.kill(old)
        self.refuse(new)
        self.promote(new)
        self.rebuild(old, "auto")

    def test_diverged_data_acknowledges_nothing_until_a_build_replaces_its_incarnation(self):
        node, path = self.first, f"{DATADIR}/gaussha.incarnation"
        for mode in ("incremental", "full"):
            self.wait("both standbys stream", lambda: self.streaming() == set(self.standbys))
            self.sql(self.primary, "delete from t", "checkpoint")
            self.await_replayed(node)
            for each in (self.primary, node):
                self.lab.exec_(each, "sh", "-c", f"echo 0123456789abcdef {each} >{path}",
                               user=database.OWNER, check=True)
            self.set_names(any_of(1, node), node)
            self.fail_over(node)
            self.write_locally(node, 7)
            self.write_locally(self.primary, 1000)
            self.own([node], "gs_ctl", "restart", "-M", "standby")
            client = self.waiting_commit()
            self.wait("it reports the divergence", lambda: self.sql(
                node, "select detail_information from pg_stat_get_stream_replications()") == "WAL segment removed")
            self.rebuild(node, mode)
            self.assert_acknowledged(client)
            self.wait("it has the primary's rows", lambda: self.rows(node) == 1001)
            self.assertNotIn(node, self.lab.exec_(node, "cat", path).stdout)

    def test_a_shutdown_acknowledges_no_waiting_commit(self):
        self.set_names(CLOSED)
        client = self.waiting_commit(1)
        self.own([self.primary], "gs_ctl", "stop", "-m", "fast")
        self.assert_not_acknowledged(client)
        self.start(self.primary)
        self.promote(self.primary)
