# SPDX-License-Identifier: GPL-2.0-or-later
"""Readers block a standby's replay in every way, and then another node must take over."""
import json
import os
import re
import subprocess
from unittest import mock

import pytest

from tests.harness import database
from tests.harness.kept import Kept
from tests.lab.cluster import address

pytestmark = pytest.mark.rotating

PSQL = f"psql -XAtq -h {database.SOCKETS} -p {database.PORT + 1}"
SNAPSHOT = "begin isolation level repeatable read; select count(*) from sales;"
LOCK = "begin; lock sales in access share mode;"
SLEEP = "select pg_sleep(600);"
FLOOD = "copy (select repeat('x', 10000) from sales) to stdout;"
SALES = "create table sales as select generate_series(1, 1000) as id"
GO_ON = "/tmp/readers-go-on"


class Readers(Kept):

    def setUp(self):
        self.clients = {}
        self.stage.wait_whole()
        self.wait("both standbys count", self.stage.all_standbys_count)
        self.primary = self.stage.need_primary()
        self.other, self.busy = [node for node in self.stage.names if node != self.primary]
        self.set("max_standby_streaming_delay=-1", self.stage.names)
        self.write("drop table if exists sales", SALES)

    def wait(self, what, holds):
        self.stage.wait(holds, 60, what)

    def sql(self, node, *statements, **options):
        return database.sql(self.lab, node, *statements, **options)

    def set(self, setting, nodes):
        database.reload(self.lab, nodes, "-c", setting)

    def write(self, *statements, **options):
        """Returns when both standbys have replayed them."""
        self.sql(self.primary, *statements, **options)
        end = self.sql(self.primary, "select pg_current_xlog_location()")
        has = (f"select 1 from pg_last_xlog_replay_location() "
               f"where pg_xlog_location_diff(lsn, '{end}') >= 0")
        self.wait("it is replayed", lambda: self.sql(self.busy, has) and self.sql(self.other, has))

    def said(self, *words):
        return self.lab.exec_(self.other, "gaussha", *words).stdout

    def shell(self, node, name, command):
        child = self.lab.popen(node, "env", f"PGAPPNAME={name}", "sh", "-c", command,
                               user=database.OWNER, stdin=subprocess.PIPE)
        self.addCleanup(child.__exit__, None, None, None)
        self.addCleanup(child.kill)
        return child

    def sessions(self, node, name, condition="true"):
        return self.sql(node, "select sessionid from pg_stat_activity "
                        f"where application_name = '{name}' and {condition}")

    def read(self, node, name, *statements, db="postgres", psql=PSQL):
        """Returns the session's id once the last statement has begun.  Nothing reads the output."""
        child = self.clients[name] = self.shell(node, name, f"exec {psql} -d {db}")
        child.stdin.write("\n".join(statements) + "\n")
        child.stdin.flush()
        last = statements[-1].split(";")[-2].strip()
        self.wait(f"{name} runs", lambda: self.sessions(node, name, f"query like $$%{last}%$$"))
        self.addCleanup(self.end, node, name)
        return self.sessions(node, name)

    def end(self, node, name):
        self.sql(node, "select pg_terminate_session(pid, sessionid) from pg_stat_activity "
                 f"where application_name = '{name}'")

    def await_blocked(self, node, session="", vacuum=False):
        def is_named():
            if vacuum:  # openGauss's first one may remove nothing
                self.sql(self.primary, "vacuum sales")
            return f"replay on {node} is blocked by session {session}" in self.said("status")
        self.wait(f"status names session {session} on {node}", is_named)

    def cause(self):
        return json.loads(self.said("history", "--json"))["databases"][0]["promotions"][-1]["cause"]

    def lose_primary(self):
        """Cuts its power.  A killed server restarts as a standby and can refuse in place
        of the blocked one, whose readers then stay."""
        fault = self.stage.power_off()
        self.addCleanup(self.stage.power_on, fault.old)
        return fault

    def survives(self, fault, *named):
        """Nothing is lost, the history has these words, and every standby streams again."""
        judged = self.stage.judge(fault)
        self.assertEqual((judged["lost"], judged["violations"]), (0, []))
        self.wait(f"history says {named}", lambda: all(words in self.cause() for words in named))
        print(f"\n{judged['silence_s']:.1f} s: {self.cause()}", flush=True)
        self.wait("nothing is blocked", lambda: "is blocked" not in self.said("status"))

    @pytest.mark.belief
    def test_a_report_is_ended_after_a_power_cut_and_no_other_reader(self):
        pooled = self.read(self.busy, "pooled", "select 1;")
        report = self.read(self.busy, "report", SNAPSHOT, SLEEP)
        younger = self.read(self.busy, "younger", "begin; lock pg_am in access share mode;")
        self.sql(self.primary, "delete from sales")
        self.await_blocked(self.busy, f"{report} (omm, report, local)", vacuum=True)
        elsewhere = self.read(self.other, "elsewhere", LOCK.replace("sales", "pg_am"))
        self.assertIn(f"{self.other} would take over", self.said("status"))
        self.assertEqual(self.sessions(self.busy, "report"), report)
        fault = self.lose_primary()
        self.survives(fault, f"{self.busy} ended session {report} (omm, report)")
        self.assertTrue(self.cause().endswith("(omm, report)"), self.cause())
        self.assertEqual(self.cause().count("ended"), 1)
        # openGauss may end the sessions of the standby that it promotes.
        for node, name, session in ((self.busy, "pooled", pooled), (self.busy, "younger", younger),
                                    (self.other, "elsewhere", elsewhere)):
            if node != fault.new:
                self.assertEqual(self.sessions(node, name), session)

    def test_idle_transactions_hold_a_lock_on_both_standbys_in_a_switchover(self):
        holders = {node: self.read(node, "idle", LOCK) for node in (self.busy, self.other)}
        self.sql(self.primary, "truncate sales")
        for node, session in holders.items():
            self.await_blocked(node, session)
        self.survives(self.stage.switchover(self.busy), *(f"{node} ended session" for node in holders))

    @pytest.mark.release
    def test_a_cursor_pins_a_buffer_and_another_has_files_in_a_dropped_tablespace(self):
        """The first one's snapshot is too young to conflict."""
        place = "/var/lib/opengauss/scratch"
        for node in self.stage.names:
            self.lab.exec_(node, "mkdir", "-m", "700", place, user=database.OWNER, check=True)
        self.write(f"create tablespace scratch location '{place}'",
                   "alter table sales set (autovacuum_enabled = off)",
                   "delete from sales where id between 2 and 9")
        self.write("checkpoint")
        cursor = self.read(self.busy, "cursor", "begin; declare c cursor for select * from sales;",
                           "fetch 1 from c;")
        sorter = self.read(self.other, "sorter", "set temp_tablespaces = scratch; set work_mem = 64;",
                           "begin; declare c cursor for select * from generate_series(1, 100000);",
                           "fetch 1 from c;", "select 2;")
        self.sql(self.primary, "drop tablespace scratch")
        self.await_blocked(self.other, sorter)
        self.await_blocked(self.busy, cursor, vacuum=True)
        self.survives(self.lose_primary(), f"{self.busy} ended session {cursor}",
                      f"{self.other} ended session {sorter}")

    def test_clients_of_a_truncated_table_and_of_a_dropped_database_do_not_read(self):
        self.write("create database shop")
        self.write(SALES, database="shop")
        homeless = self.read(self.other, "homeless", FLOOD, db="shop")
        deaf = self.read(self.busy, "deaf", FLOOD)
        self.sql(self.primary, "drop database shop", "truncate sales")
        if os.environ.get("GAUSSHOME"):     # the stand-in ends such a session by itself
            self.await_blocked(self.other, homeless)
        self.await_blocked(self.busy, deaf)
        self.survives(self.lose_primary(), f"{self.busy} ended session {deaf}")

    def remove_the_function_that_disconnects(self):
        """As in openGauss 6.0.0.  A real server's functions are built in."""
        name = "pg_terminate_active_session_socket"
        if database.is_double(self.lab):
            self.write(f"alter function {name} rename to hidden")
            self.addCleanup(lambda: self.sql(self.stage.need_primary(), f"alter function hidden rename to {name}"))
        elif self.sql(self.primary, f"select 1 from pg_proc where proname = '{name}'"):
            self.skipTest(f"this openGauss has {name}")

    def test_the_kernel_disconnects_a_client_if_the_server_cannot(self):
        self.remove_the_function_that_disconnects()
        self.write(f"grant select on sales to {database.CLIENT_USER}")
        psql = (f"env PGPASSWORD={database.PASSWORD} psql -XAtq -h {address(self.busy)} "
                f"-p {database.PORT} -U {database.CLIENT_USER}")
        pooled = self.read(self.busy, "pooled", "select 1;", psql=psql)
        deaf = self.read(self.busy, "deaf", FLOOD.replace("10000", "100000"), psql=psql)
        self.sql(self.primary, "truncate sales")
        self.await_blocked(self.busy, deaf)
        fault = self.lose_primary()
        self.survives(fault, f"{self.busy} ended session {deaf}")
        self.assertIn("reset the connections of readers", "".join(self.lab.logs([self.busy])))
        if fault.new != self.busy:
            self.assertEqual(self.sessions(self.busy, "pooled"), pooled)

    @pytest.mark.release
    def test_the_log_names_the_remedy_if_a_client_cannot_be_disconnected(self):
        self.remove_the_function_that_disconnects()
        deaf = self.read(self.busy, "deaf", FLOOD)
        self.sql(self.primary, "truncate sales")
        self.await_blocked(self.busy, deaf)
        self.lab.power_off(self.primary)
        self.addCleanup(self.stage.power_on, self.primary)
        self.wait("the log says why", lambda: "end its client program" in "".join(self.lab.logs([self.busy])))
        self.clients["deaf"].stdout.close()
        self.stage.wait_server(lambda node: node != self.primary, "another node serves")

    @pytest.mark.release
    def test_readers_reconnect_at_once(self):
        self.lab.exec_(self.busy, "touch", GO_ON, check=True)
        for _ in range(6):
            self.shell(self.busy, "eager", f"while test -e {GO_ON}; do "
                       f"{PSQL} -d postgres -c '{LOCK} {SLEEP}'; done >/dev/null 2>&1")
        self.addCleanup(self.end, self.busy, "eager")
        self.addCleanup(self.lab.exec_, self.busy, "rm", GO_ON)
        self.wait("all run", lambda: len(self.sessions(self.busy, "eager", "state = 'active'").split()) == 6)
        self.sql(self.primary, *["truncate sales"] * 20)
        self.await_blocked(self.busy)
        self.survives(self.lose_primary(), "(omm, eager) +")

    def test_status_names_the_awaited_standby_and_its_readers_stay(self):
        """Its server cannot record a refusal, which is no fault of a reader."""
        reader = self.read(self.busy, "innocent", LOCK)
        path = f"{database.DATADIR}/disable_conn_file"
        self.lab.exec_(self.busy, "sh", "-c", f"rm -f {path} && mkdir {path}", check=True)
        self.stage.update_database(f"promoted_last={self.busy}")
        self.addCleanup(self.stage.update_database, "promoted_last=")
        self.wait("it comes last", lambda: self.lab.attribute(self.busy, "master-db") == "20")
        self.lab.power_off(self.primary)
        self.addCleanup(self.stage.power_on, self.primary)
        sentence = f"{self.other} may not be promoted: waiting for {self.busy}: "
        self.wait("status says why", lambda: re.search(f"no primary: {sentence}.*disable_conn_file",
                                                       self.said("status")))

        def is_refused():
            self.assertNotIn(f"{self.other} may be promoted", self.said("status"))
            return sentence in "\n".join(self.lab.logs([self.other]))
        self.wait("the agent is told the same", is_refused)
        self.assertEqual(self.sessions(self.busy, "innocent"), reader)
        self.lab.exec_(self.busy, "rmdir", path, check=True)
        self.stage.wait_server(lambda node: node != self.primary, "another node serves")


@pytest.mark.real
class ParallelRedo(Readers):
    """The stand-in replays with one process."""

    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(database.SETTINGS, recovery_max_workers=4))
        super().setUpClass()
