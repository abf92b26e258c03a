# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha upgrade between real releases, in a cluster of gaussha create, while a client writes.

GAUSSHOME is an installation of 5.0.3, and UPGRADE_ARCHIVE an archive of 6.0.2 with its scripts."""
import os
import unittest

import pytest

from tests.harness.created import Created
from tests.harness.story import run_steps
from tests.harness.upgrading import Upgrading

pytestmark = [pytest.mark.real, pytest.mark.timeout(7200)]

OLD, NEW = 92862, 92974


class RealReleases(Upgrading, unittest.TestCase):
    NEW_TABLE, NEW_TYPE = "pg_proc_ext", "vector"

    def test_an_upgrade_an_undo_and_a_power_cut_lose_no_row(self):
        self.archive = os.environ["UPGRADE_ARCHIVE"]
        self.begin(self.enterContext(Created()))
        run_steps(self)

    def step_the_archive_is_unpacked(self):
        self.assert_servers(OLD, 0, False)
        self.unpack(self.archive)

    def step_the_upgrade_needs_one_switchover(self):
        self.switch_once("--apply")
        self.assert_servers(OLD, 2, True)

    def step_the_old_release_reads_what_the_new_one_wrote(self):
        """6.0 has a new format for equal keys in a B-tree."""
        self.execute("create table meanwhile (i int)", "create index on meanwhile (i)",
                     "insert into meanwhile select generate_series(1, 5000) % 5")
        self.switch_once("--undo")
        self.assert_servers(OLD, 0, False)
        self.assertIn(" 5.0.3 ", self.execute("select version()"))
        self.assertEqual(self.execute("set enable_seqscan = off",
                                      "select count(*) from meanwhile where i = 1"), "1000")

    def step_the_primary_loses_power_while_the_programs_are_mixed(self):
        self.apply_with_power_cut(" is restarted")

    def step_the_primary_loses_power_in_the_scripts(self):
        self.apply_with_power_cut("Upgrading the catalog", lambda: self.execute(
            "select count(*) > 0 from pg_locks where mode = 'AccessExclusiveLock' and database = "
            "(select oid from pg_database where datname = 'template1')") == "t")

    def step_the_upgrade_is_finished_and_committed(self):
        self.upgrade("--apply")
        self.commit_and_restart_by_hand(OLD, NEW)

    def step_the_catalog_has_the_new_objects(self):
        self.execute("create database fresh")
        self.assertEqual(self.execute("select '[0,3]'::vector <-> '[4,0]'", name="fresh"), "5")
        self.assertNotIn("catalog is older", self.findings())

    def step_no_row_is_lost(self):
        self.assert_no_loss()
