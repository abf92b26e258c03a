# SPDX-License-Identifier: GPL-2.0-or-later
"""S9: a restore has exactly the rows of its time, whatever follows that time in the WAL, and
whatever has happened to the settings and the storage."""
import os
import time
from unittest import mock

import pytest

from tests.harness import database
from tests.harness.backups import BACKUP_S, STORAGE
from tests.harness.restores import UNPACKED, Restoring, text_of
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

ROWS = "select count(*) from orders"


class Exact(Restoring):

    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(
            database.SETTINGS, max_prepared_transactions=10, max_locks_per_transaction=256))
        super().setUpClass()

    def ask_at(self, moment, name="postgres"):
        """Returns the prepared transactions, and the number of rows."""
        self.said = self.unpack(moment)
        self.assertNotIn("NOT REACHED", self.said)
        answer = self.open_copy(), self.ask_copy(ROWS, name)
        self.shell(self.other, f"gaussha copy close {UNPACKED}")
        return answer

    def change_settings(self, script, stored):
        for node in (self.primary, self.other):
            self.own(node, f"cd {database.DATADIR}; {script}")
        self.stage.wait(lambda: self.lab.exec_(self.other, "grep", "-q", stored, "/var/lib/gaussha/db.postgresql.conf")
                        .returncode == 0, BACKUP_S, "the agent has stored the settings")

    @pytest.mark.timeout(6 * BACKUP_S)
    def test_a_restore_has_exactly_its_rows(self):
        run_steps(self, self.find_roles)

    def step_a_backup_is_made(self):
        self.sql("create table orders as select generate_series(1, 100) i", "create database dropped")
        self.sql("create table orders as select generate_series(1, 7) i", name="dropped")
        self.set_up_backups()

    def step_a_later_two_phase_commit_is_left_out(self):
        self.sql("insert into orders values (101)", "begin", "delete from orders", "prepare transaction 'x'")
        self.while_prepared = time.time()
        self.sql("commit prepared 'x'", "begin", "insert into orders values (1)", "prepare transaction 'y'",
                 "commit prepared 'y'")
        self.assertEqual(self.ask_at(self.while_prepared), (["x"], ["101"]))
        self.assertIn("remain prepared: 1", self.said)

    def step_a_database_that_was_dropped_later_has_its_files(self):
        if database.is_double(self.lab):
            return  # PostgreSQL marks the database as invalid before the commit
        before = time.time()
        self.stage.wait(lambda: self.sql("select count(*) from pg_stat_activity where datname = 'dropped'") == "0",
                        BACKUP_S, "the database is unused")
        self.sql("drop database dropped")
        self.assertEqual(self.ask_at(before, "dropped"), ([], ["7"]))

    def step_a_commit_with_a_wrong_clock_does_not_end_the_replay(self):
        self.stage.set_ahead(self.primary, 8 * 3600)
        self.sql("insert into orders values (2)")
        self.skipped = time.time()
        self.stage.set_ahead(self.primary, 0)
        self.find_roles()
        self.sql("insert into orders select generate_series(3, 100)")
        self.wanted = time.time()
        self.sql("delete from orders")
        self.assertEqual(self.ask_at(self.wanted), ([], ["100"]))
        self.assertIn("clock was set", self.shell(
            self.other, f"gaussha restore --to '{text_of(self.skipped)}' --yes --timeout {BACKUP_S}", check=False))

    def step_prepared_transactions_beyond_the_present_limit_are_refused(self):
        self.change_settings("gs_guc set -D . -c max_prepared_transactions=0", "^max_prepared_transactions *= *0")
        self.assertIn("raise max_prepared_transactions", self.shell(
            self.other, f"gaussha restore --to '{text_of(self.while_prepared)}' --yes --timeout {BACKUP_S}",
            check=False))
        self.change_settings("gs_guc set -D . -c max_prepared_transactions=10", "^max_prepared_transactions *= *10")

    def step_a_restore_that_has_deleted_its_nodes_data_is_abandoned(self):
        self.shell(self.other, "gaussha restore --abandon --yes")
        self.own(self.other, f"test ! -e {UNPACKED}; chmod u-w {os.path.dirname(database.DATADIR)}")
        self.assertIn("--abandon", self.shell(
            self.other, f"gaussha restore --to '{text_of(self.skipped)}' --yes --timeout {BACKUP_S}", check=False))
        self.own(self.other, f"test ! -e {database.DATADIR}/base; chmod u+w {os.path.dirname(database.DATADIR)}")
        self.assertIn(f"unpacked on {self.other}", self.shell(self.primary, "gaussha restore --abandon --yes", check=False))
        self.shell(self.other, f"gaussha restore --abandon --yes --timeout {BACKUP_S}")
        self.find_roles()
        self.assertEqual(self.sql(ROWS), "0")
        self.assertNotIn("has not finished", self.shell(self.other, "gaussha status || true"))

    def step_a_lowered_limit_a_new_included_file_and_read_only_backups_are_no_obstacle(self):
        self.change_settings("gs_guc set -D . -c max_locks_per_transaction=128; echo \"work_mem = 48MB # $(hostname)\" >site.conf; "
                             "echo \"include 'site.conf'\" >>postgresql.conf", "site.conf")
        self.own(self.other, f"find {STORAGE}/backup -maxdepth 3 -type d -exec chmod a-w {{}} +")
        self.shell(self.other, f"gaussha restore --to '{text_of(self.wanted)}' --yes --timeout {BACKUP_S}")
        self.find_roles()
        self.assertEqual(self.sql(ROWS, "show work_mem").split(), ["100", "48MB"])
        for node in self.stage.names:
            self.assertEqual(self.own(node, f"cat {database.DATADIR}/site.conf"), f"work_mem = 48MB # {node}\n")
