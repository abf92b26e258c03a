# SPDX-License-Identifier: GPL-2.0-or-later
"""Unlogged tables keep their rows over a stop, and a switchover empties them only with consent."""
import subprocess

import pytest

from tests.harness import database
from tests.harness.kept import Bed
from tests.harness.story import run_steps

pytestmark = pytest.mark.rotating

WARNING = "warning: the switchover empties these unlogged tables: "
NAMED = WARNING + '"Shop".etl."Day 1", postgres.public.staging\n'
ROWS = "as select generate_series(1, 1000) as id"


class Unlogged(Bed):

    def test_no_planned_command_loses_rows(self):
        self.stage.wait(self.stage.all_standbys_count, 120, "both standbys count")
        self.stage.wait(self.stage.all_have_scores, 60, "both standbys may be promoted")
        self.primary = self.stage.need_primary()
        self.standby = self.standbys(self.primary)[0]
        run_steps(self)

    def sql(self, *statements, **options):
        return database.sql(self.lab, self.primary, *statements, timeout=120, **options)

    def gaussha(self, *words, node=None, **options):
        return self.lab.exec_(node or self.standby, "gaussha", *words, timeout=120, check=True, **options)

    def assert_refused(self, reason, *words, **options):
        done = self.lab.exec_(self.standby, "gaussha", *words, timeout=120, **options)
        self.assertEqual(done.returncode, 1, done.stdout)
        self.assertIn(reason, " ".join(done.stderr.split()))
        self.assertIn("--empty-unlogged", done.stderr)
        self.assertEqual(self.stage.served(), self.primary)

    def switch(self):
        self.stage.wait(self.stage.all_standbys_count, 120, "both standbys count")
        self.stage.wait(self.stage.all_have_scores, 60, "both standbys may be promoted")
        done = self.gaussha("switchover", "--to", self.standby, "--empty-unlogged")
        self.primary, self.standby = self.standby, self.primary
        self.stage.wait_whole(180)
        return done.stderr

    def stop_and_start(self):
        self.gaussha("stop", "--yes")
        self.gaussha("start")
        self.stage.wait_whole(180)
        self.assertEqual(self.stage.served(), self.primary)

    def own_files(self, node):
        return self.lab.exec_(node, "find", database.DATADIR, "-regex", r".*/gaussha\.\(saved\|hidden\|unlogged\).*",
                              check=True).stdout

    def step_empty_and_ordinary_tables_are_not_named(self):
        self.sql("create unlogged table unused (id int primary key, note text)", f"create table kept {ROWS}",
                 f"create unlogged table cleared {ROWS}", "truncate cleared")
        done = self.gaussha("switchover", "--dry-run")
        self.assertEqual(done.stderr, "")
        self.assertIn("and nothing would be lost", done.stdout)

    def step_a_member_of_haclient_needs_no_consent_without_rows(self):
        self.assertEqual(self.gaussha("switchover", "--to", self.standby, user="hacluster").stderr, "")
        self.primary, self.standby = self.standby, self.primary
        self.stage.wait_whole(180)
        self.stage.wait(self.stage.all_standbys_count, 120, "both standbys count")
        self.stage.wait(self.stage.all_have_scores, 60, "both standbys may be promoted")

    def step_a_column_store_is_named_only_with_rows(self):
        if database.is_double(self.lab):
            return  # The stand-in has none.
        self.sql("create unlogged table facts (id int) with (orientation = column)", "insert into facts values (1)")
        self.assertEqual(self.gaussha("switchover", "--dry-run").stderr, f"{WARNING}postgres.public.facts\n")
        self.sql("truncate facts")
        self.assertEqual(self.gaussha("switchover", "--dry-run").stderr, "")

    def step_every_node_names_the_tables_of_all_databases(self):
        self.sql('create database "Shop"', f"create unlogged table staging {ROWS}")
        self.sql("create schema etl", f'create unlogged table etl."Day 1" {ROWS}', database="Shop")
        for node in self.primary, self.standby:
            done = self.gaussha("switchover", "--dry-run", node=node)
            self.assertEqual(done.stderr, NAMED)
            self.assertIn("and nothing else would be lost", done.stdout)

    def step_only_a_restart_of_the_primary_names_them(self):
        self.assertEqual(self.gaussha("restart", "--all", "--dry-run").stderr, NAMED)
        self.assertEqual(self.gaussha("restart", "--dry-run", "--node", self.standby).stderr, "")

    def step_another_user_learns_that_they_were_not_searched(self):
        self.assertIn("could not be searched for them: only root may",
                      self.gaussha("switchover", "--dry-run", user="hacluster").stderr)
        self.assert_refused("only root may", "switchover", user="hacluster")

    def step_a_locked_table_is_named(self):
        with self.lab.popen(self.primary, "psql", "-XAtq", "-h", database.SOCKETS, "-p", database.PORT + 1,
                            "postgres", user=database.OWNER, stdin=subprocess.PIPE) as loader:
            print("begin; lock staging; select 1;", file=loader.stdin, flush=True)
            self.assertEqual(loader.stdout.readline(), "1\n")
            self.assertEqual(self.gaussha("switchover", "--dry-run").stderr, NAMED)

    def step_a_move_needs_its_own_consent(self):
        for words in (["switchover"], ["switchover", "--yes"], ["restart", "--all"]):
            self.assert_refused("postgres.public.staging", *words)

    def step_the_switchover_names_ten_and_empties_them(self):
        self.sql(*(f"create unlogged table t{i} {ROWS}" for i in range(10)))
        self.assertRegex(self.switch(), f"{WARNING}.*postgres.public.t7 and 2 more\n")
        self.assertEqual(self.sql("select count(*) from staging", "select count(*) from kept"), "0\n1000")
        self.stage.wait(lambda: not self.own_files(self.standby), 30, "the old primary has dropped its rows")

    def step_a_stop_keeps_the_primary_and_its_rows(self):
        """The primary is not the first node now, which a tie would promote."""
        self.sql("insert into unused select id, repeat(md5(id::text), id) from kept")
        rows = ("select count(*), sum(length(note)) from unused", "set enable_seqscan = off",
                "select length(note) from unused where id = 999")
        before = self.sql(*rows)
        self.stop_and_start()
        self.assertEqual(self.sql(*rows), before)
        self.assertEqual(self.own_files(self.primary), "")
        self.sql("delete from unused where id > 10")
        self.stop_and_start()
        self.assertEqual(self.sql("select count(*) from unused"), "10")

    def step_no_rows_return_after_another_primary(self):
        self.switch()
        self.assertEqual(self.sql("select count(*) from staging"), "0")
        self.switch()
        self.assertEqual(self.sql("select count(*) from unused"), "0")
        self.sql("insert into unused values (1)")
