# SPDX-License-Identifier: GPL-2.0-or-later
"""With --pooler, PgBouncer's clients get no error, and no failure leaves it paused."""
import contextlib
import statistics
import subprocess
import unittest

import pytest

from tests.harness import applications, database, releases, speed
from tests.harness.applications import Application, Pooler
from tests.harness.stage import Stage, now_ms
from tests.harness.story import run_steps
from tests.harness.upgrading import Upgrading

pytestmark = pytest.mark.release

WAIT_LIMIT_S = 2
# The guards' last resort comes after 60 s, and must not be what passes a test.
RESUME_S = 45


class Pooled(unittest.TestCase):
    DRIVERS, WORKERS, TRANSACTION_S = ("psycopg2",), 2, 0.1

    def setUp(self):
        self.stage = self.enterContext(Stage())
        self.lab = self.stage.lab
        self.stage.set_up()
        applications.create_table(self.stage)
        self.pooler = self.enterContext(Pooler(self.stage))
        # On a busy host a short transaction may outlast the default.
        self.options = ("--pooler", self.pooler.conninfo, "--wait", "100")
        self.running = [self.enterContext(Application(self.stage, driver, "pooler", self.WORKERS, self.TRANSACTION_S))
                        for driver in self.DRIVERS]
        applications.wait_all(self.running)

    def settle(self):
        self.stage.wait_whole()
        self.stage.wait(self.stage.all_standbys_count, 60, "all standbys count")
        self.stage.wait(self.stage.all_have_scores, 60, "every node has a score")
        self.primary = self.stage.need_primary()

    def gaussha(self, *words, status=0):
        done = self.lab.exec_("n1", "gaussha", *words, timeout=300)
        print(done.stdout + done.stderr, flush=True)
        self.assertEqual(done.returncode, status)
        return done.stdout + done.stderr

    def assert_unharmed(self, has_switched):
        applications.wait_all(self.running)
        self.assertEqual([line for one in self.running for line in one.lines("error")], [])
        self.stage.wait_server(lambda primary: (primary != self.primary) == has_switched, "the right node serves")
        self.assertEqual(applications.lost_keys(self.stage, self.running), set())


class UnderLoad(Pooled):
    DRIVERS, WORKERS, TRANSACTION_S = ("JDBC", "psycopg2", "libpq"), 3, 0.05

    @pytest.fixture(autouse=True)
    def choose_switchovers(self, pytestconfig):
        """The limit on the longest wait needs more samples."""
        self.switchovers = 20 if pytestconfig.getoption("speed") else 3

    @pytest.mark.speed
    def test_switchovers_cause_no_error(self):
        waits = []
        for _ in range(self.switchovers):
            self.settle()
            begun_ms = now_ms()
            self.gaussha("switchover", *self.options)
            self.assert_unharmed(has_switched=True)
            waits.append(max(one.longest_wait_s(begun_ms) for one in self.running))
            print(f"the longest wait was {waits[-1]:.2f} s", flush=True)
        print(f"the median of {len(waits)} switchovers is {statistics.median(waits):.2f} s")
        self.assertNotIn("connect failed", self.pooler.log.read_text(), "a resume came before the address")
        speed.limit(max(waits), WAIT_LIMIT_S, "longest wait behind the pooler")


class Maintenance(Upgrading, Pooled):
    def test_a_restart_and_an_upgrade_cause_no_error(self):
        self.settle()
        self.gaussha("restart", "--all", *self.options)
        self.assert_unharmed(has_switched=True)
        self.assertEqual(self.pooler.pauses(), 1)
        if not database.is_double(self.lab):
            self.skipTest("the later release is one of the stand-in")
        self.unpack(releases.make(f"{self.lab.state}/later"))
        self.settle()
        self.upgrade("--apply", *self.options)
        self.assert_unharmed(has_switched=True)
        self.assertEqual(self.pooler.pauses(), 2)


class Failures(Pooled):
    def test_no_failure_leaves_the_pooler_paused(self):
        run_steps(self, self.settle)

    @contextlib.contextmanager
    def long_transaction(self):
        conninfo = f"{applications.strings('pooler')['libpq']} password={database.PASSWORD}"
        with self.lab.popen("client", "psql", "-XAt", conninfo, stdin=subprocess.PIPE) as psql:
            print("begin;", file=psql.stdin, flush=True)
            self.assertEqual(psql.stdout.readline(), "BEGIN\n")
            yield

    @contextlib.contextmanager
    def pausing(self, *options, node="n1"):
        """Yields a switchover that has sent its PAUSE, and a function that signals it."""
        before = self.pooler.pauses()
        with self.lab.popen(node, "sh", "-c", 'echo $$; exec env --default-signal "$@"', "sh",
                            "gaussha", "switchover", *self.options, *options) as command:
            try:
                pid = command.stdout.readline().strip()
                self.lab.wait_until(lambda: self.pooler.pauses() > before, 60, "the pause begins", 0.02)
                yield command, lambda name: self.lab.exec_(node, "kill", f"-{name}", pid, check=True)
            finally:
                command.kill()

    def wait_no_guard(self):
        self.stage.wait(lambda: all(self.lab.exec_(node, "pgrep", "-x", "gaussha-pooler").returncode == 1
                                    for node in self.stage.names if self.lab.is_on(node)),
                        RESUME_S, "the guards have ended")

    def assert_resumed(self, has_switched):
        self.wait_no_guard()
        self.assertIn("not paused", self.pooler.console("RESUME").stderr)
        self.assert_unharmed(has_switched)

    def step_bad_input_pauses_nothing(self):
        good = self.pooler.conninfo
        for reason, conninfo in (("password must not", f"{good} password=hidden"),
                                 ("password must not", "postgresql://gaussha:hidden@client:6432"),
                                 ("no connection string", "client:6432"),
                                 ("cannot connect to the pooler", f"{good} port=6499"),
                                 ("no password supplied", f"{good} passfile=/nonexistent")):
            for command in ("switchover", "restart", "upgrade"):
                printed = self.gaussha(command, "--pooler", conninfo, status=1)
                self.assertIn(reason, printed)
                self.assertNotIn("hidden", printed)
        self.assertIn("only with --pooler", self.gaussha("restart", "--wait", "5", status=2))
        self.assertIn("already the primary", self.gaussha("switchover", "--to", self.primary, *self.options))
        self.gaussha("switchover", "--dry-run", *self.options)
        self.assertEqual(self.pooler.pauses(), 0)

    def step_the_pause_of_another_administrator_stays(self):
        with Pooler(self.stage, port=6433) as second:
            both = ("switchover", *self.options, "--pooler", second.conninfo)
            second.console("PAUSE")
            self.assertIn("is paused already", self.gaussha(*both, status=1))
            self.assert_resumed(has_switched=False)
            self.assertEqual(second.console("RESUME").stdout, "RESUME\n")
            self.assertNotIn("warning", self.gaussha(*both))
            self.assertEqual(second.pauses(), 2)
            self.assertIn("not paused", second.console("RESUME").stderr)
            self.assert_resumed(has_switched=True)
            second.console("SET stats_users = 'gaussha'")
            second.console("SET admin_users = 'other'")
            self.assertIn("one of its admin_users", self.gaussha(*both, status=1))

    def step_roots_files_apply_but_root_does_not_connect(self):
        service = "\n".join(["[pool]", *self.pooler.conninfo.split(), "passfile=/root/pool's", ""])
        self.lab.exec_("n1", "sh", "-c", """cat >/root/.pg_service.conf; mv /root/.pgpass "/root/pool's" """,
                       stdin=service, check=True)
        self.gaussha("switchover", "--dry-run", "--pooler", "service=pool")
        self.assertIn('"other" not found', self.gaussha("switchover", "--pooler", "service=other", status=1))
        self.lab.exec_("n1", "mv", "/root/pool's", "/root/.pgpass", check=True)
        with self.long_transaction(), self.pausing() as (_, send):
            for node in self.stage.names:
                sockets = self.lab.exec_(node, "ss", "-Htne", "state", "established", "dport", "6432").stdout
                user = self.lab.exec_(node, "id", "-u", "gaussha").stdout.strip()
                self.assertEqual({f" uid:{user} " in line for line in sockets.splitlines()}, {True}, sockets)
            send("INT")
            self.assert_resumed(has_switched=False)

    def step_a_long_transaction_prevents_the_switchover(self):
        self.lab.exec_("n2", "mv", "/root/.pgpass", "/root/away", check=True)
        with self.long_transaction():
            printed = self.gaussha("switchover", "--pooler", self.pooler.conninfo, status=1)
            self.assertIn("still has a transaction after 2 s", printed)
            self.assertIn("warning: n2 could not resume", printed)
            self.assert_resumed(has_switched=False)
        self.lab.exec_("n2", "mv", "/root/away", "/root/.pgpass", check=True)

    def step_ctrl_c_during_the_pause(self):
        with self.long_transaction(), self.pausing() as (command, send):
            send("INT")
            self.assertIn("the nodes resume the pooler", command.communicate(timeout=30)[1])
            self.assert_resumed(has_switched=False)

    def step_a_stopped_command_does_not_switch_later(self):
        with self.long_transaction(), self.pausing() as (command, send):
            send("STOP")
            self.assert_resumed(has_switched=False)
            send("CONT")
            self.assertIn("this command has stalled", command.communicate(timeout=30)[1])

    def step_sigkill_during_the_switchover(self):
        with self.pausing() as (command, send):
            self.assertTrue(any("is to be the primary" in line for line in command.stdout))
            send("KILL")
            self.assertNotIn("resumed", command.stdout.read())
        self.assert_resumed(has_switched=True)

    def step_the_pooler_is_unreachable_for_a_while(self):
        def nft(text):
            self.lab.exec_("client", "nft", text, check=True)
        with self.long_transaction(), self.pausing("--wait", "10") as (command, _):
            nft("add table inet away { chain input { type filter hook input priority 0; "
                f"iif != lo tcp dport {Pooler.PORT} drop; }}; }}")
            self.assertIn("may still be paused", command.communicate(timeout=60)[1])
            nft("delete table inet away")
            self.assert_resumed(has_switched=False)

    def step_the_commands_node_loses_power(self):
        with self.long_transaction(), self.pausing(node=self.primary):
            self.lab.power_off(self.primary)
            self.wait_no_guard()
        self.assertIn("not paused", self.pooler.console("RESUME").stderr)
        applications.wait_all(self.running)
