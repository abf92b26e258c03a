# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that switch over name the unlogged tables whose rows will be lost."""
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

    def test_tables_with_rows_are_named_before_they_are_emptied(self):
        self.stage.wait(self.stage.all_standbys_count, 120, "both standbys count")
        self.stage.wait(self.stage.all_have_scores, 60, "both standbys may be promoted")
        self.primary = self.stage.need_primary()
        self.standby = self.standbys(self.primary)[0]
        run_steps(self)

    def sql(self, *statements, **options):
        return database.sql(self.lab, self.primary, *statements, timeout=120, **options)

    def gaussha(self, *words, node=None, **options):
        return self.lab.exec_(node or self.standby, "gaussha", *words, timeout=120, check=True, **options)

    def step_empty_and_ordinary_tables_are_not_named(self):
        self.sql("create unlogged table unused (id int primary key, note text)", f"create table kept {ROWS}",
                 f"create unlogged table cleared {ROWS}", "truncate cleared")
        done = self.gaussha("switchover", "--dry-run")
        self.assertEqual(done.stderr, "")
        self.assertIn("and nothing would be lost", done.stdout)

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

    def step_a_locked_table_is_named(self):
        with self.lab.popen(self.primary, "psql", "-XAtq", "-h", database.SOCKETS, "-p", database.PORT + 1,
                            "postgres", user=database.OWNER, stdin=subprocess.PIPE) as loader:
            print("begin; lock staging; select 1;", file=loader.stdin, flush=True)
            self.assertEqual(loader.stdout.readline(), "1\n")
            self.assertEqual(self.gaussha("switchover", "--dry-run").stderr, NAMED)

    def step_the_switchover_names_ten_and_empties_them(self):
        self.sql(*(f"create unlogged table t{i} {ROWS}" for i in range(10)))
        self.assertRegex(self.gaussha("switchover", "--to", self.standby).stderr,
                         f"{WARNING}.*postgres.public.t7 and 2 more\n")
        self.primary = self.standby
        self.assertEqual(self.sql("select count(*) from staging", "select count(*) from kept"), "0\n1000")
