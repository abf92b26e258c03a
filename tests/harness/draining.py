# SPDX-License-Identifier: GPL-2.0-or-later
"""Cases of test_standbys.py: gaussha switchover --wait."""
import subprocess

from tests.harness import database
from tests.lab.cluster import VIP

SETTING = "default_transaction_read_only"


class Draining:
    def psql(self, *words):
        return "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", *words, database.conninfo(VIP)

    def client(self, statement):
        return self.lab.exec_("client", *self.psql("-c", statement))

    def can_write(self):
        return self.client("insert into drained values (0)").returncode == 0

    def begin_transaction(self, value):
        self.client("create table drained (value int)")
        session = self.lab.popen("client", *self.psql(), stdin=subprocess.PIPE)
        self.addCleanup(session.communicate, timeout=20)
        session.stdin.write(f"begin; insert into drained values ({value});\nselect 'open';\n")
        session.stdin.flush()
        self.assertEqual(session.stdout.readline(), "open\n")
        return session

    def begin_waiting(self, node, *words):
        self.wait("a switchover is possible", lambda: self.lab.exec_(
            node, "gaussha", "switchover", "--dry-run", *words).returncode == 0)
        command = self.lab.popen(node, "gaussha", "switchover", "--wait", "60", *words)
        self.addCleanup(command.wait)
        self.addCleanup(command.kill)
        self.assertIn("new transactions are read-only, waiting for", command.stdout.readline())
        return command

    def in_file(self, node):
        return self.lab.exec_(node, "sed", "-n", rf"s/^{SETTING} *= *'*\([A-Za-z]*\).*/\1/p",
                              f"{database.DATADIR}/postgresql.conf", check=True).stdout.split()

    def wait_off_everywhere(self):
        self.stage.wait_whole()
        self.wait("no node keeps the setting", lambda: all(
            self.in_file(node) in ([], ["off"])
            and database.sql(self.lab, node, f"show {SETTING}") == "off"
            for node in self.stage.names))

    def test_c_drain_lets_a_transaction_end_and_no_new_one_write(self):
        target, other = self.standbys
        session = self.begin_transaction(1)
        command = self.begin_waiting(other, "--to", target)
        self.assertIn("read-only transaction", self.client("insert into drained values (2)").stderr)
        self.assertIn("a switchover waits for running transactions", self.said("status"))
        session.stdin.write("insert into drained values (1); commit;\nselect 'done';\n")
        session.stdin.flush()
        self.assertEqual(session.stdout.readline(), "done\n")
        out, err = command.communicate(timeout=50)
        self.assertEqual(command.returncode, 0, out + err)
        self.assertIn("all running transactions have ended", out)
        self.assertEqual(database.sql(self.lab, target, f"show {SETTING}"), "off")
        self.wait("its rows are there",
                  lambda: self.client("select sum(value) from drained").stdout == "2\n")
        self.wait_off_everywhere()

    def test_d_drain_ends_when_its_command_its_keeper_or_its_primary_is_killed(self):
        self.begin_transaction(3)
        for with_keeper in (False, True):
            command = self.begin_waiting(self.primary)
            command.kill()
            if with_keeper:
                self.keepers.signal(self.primary, "KILL")
            self.wait("writes resume", self.can_write, 15)
        command = self.begin_waiting(self.standbys[0])
        self.stage.kill_primary()
        self.assertIn("the primary was lost during the wait", command.communicate(timeout=30)[1])
        self.assertTrue(self.can_write())
        self.wait_off_everywhere()

    def test_e_drain_is_limited_in_time_and_keeps_an_administrators_setting(self):
        target = self.standbys[0]
        self.begin_transaction(4)
        self.reload(self.primary, f"{SETTING}=on")
        self.wait("the standby has it", lambda: self.in_file(target) == ["on"])
        self.assertIn("the time is over", self.said("switchover", "--wait", "1", "--to", target))
        self.assertEqual(database.sql(self.lab, target, f"show {SETTING}"), "on")
        self.assertEqual(self.in_file(target), ["on"])
        for node in self.stage.names:
            self.wait(f"{node} runs", lambda node=node: self.node(node)["answered"])
            self.reload(node, f"{SETTING}=off")
        self.wait_off_everywhere()
