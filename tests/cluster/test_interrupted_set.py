# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha set and gaussha hba are interrupted at every step (walk.py).  Typed again, they
finish."""
import unittest

import pytest

from tests.harness.database import DATADIR
from tests.harness.interrupted import InterruptedCase
from tests.harness.walk import CTRL_C, FAILURE, POWER_CUT

pytestmark = [pytest.mark.release, pytest.mark.timeout(3600)]


class Settings(InterruptedCase, unittest.TestCase):
    def change(self, *words):
        node = next(one for one in self.stage.names if one != self.stage.need_primary())
        self.walk(node, "gaussha", *words, "--apply", "--yes", ready=self.assert_whole,
                  ways_back={"it is already removed": None})
        self.wait(lambda: "-change-" not in self.on(node, "cibadmin -Q -o nodes"),
                  "the queue is empty")

    def assert_count(self, text, file, count):
        for node in self.stage.names:
            self.assertEqual(self.on(node, f"cat {DATADIR}/{file}").count(text), count, node)

    def walk_commands(self, way, number):
        type(self).WAY = way
        self.need_cluster()
        self.change("set", f"archive_command=true {number}", f"work_mem={number}MB")
        self.assert_count(f"archive_command = 'true {number}'", "postgresql.conf", 1)
        for node in self.stage.names:
            self.assertEqual(self.sql(node, "show work_mem"), f"{number}MB")
        rule = f"host all app 10.{number}.0.0/16 sha256"
        self.change("hba", "add", rule)
        self.assert_count(rule, "pg_hba.conf", 1)
        self.change("hba", "remove", rule)
        self.assert_count(rule, "pg_hba.conf", 0)
        self.assert_whole()

    def test_ctrl_c(self):
        self.walk_commands(CTRL_C, 11)

    def test_failure(self):
        self.walk_commands(FAILURE, 12)

    def test_power_cut(self):
        self.walk_commands(POWER_CUT, 13)
