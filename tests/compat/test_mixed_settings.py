# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha set, hba and restart while two of three nodes run 0.6.0."""
import unittest

import pytest

from tests.harness import database
from tests.harness.mixed import CURRENT, Mixed
from tests.harness.stage import FAILOVER_S

pytestmark = pytest.mark.release

RULE = "host all app 10.5.0.0/16 sha256"


class Settings(unittest.TestCase):
    def gaussha(self, node, *words):
        done = self.stage.lab.exec_(node, "gaussha", *words, timeout=300, check=True)
        print(node, *words, f"\n{done.stdout}", flush=True)
        return done.stdout

    def change(self, node, *words):
        return self.gaussha(node, *words, "--apply", "--yes")

    def wait_value(self, name, value):
        stage = self.stage
        stage.wait(lambda: {database.sql(stage.lab, node, f"show {name}") for node in stage.names}
                   == {value}, FAILOVER_S, f"all have {name}={value}")

    def test_both_releases_change_what_the_new_one_shows(self):
        self.stage = stage = Mixed(nodes=3, version="0.6.0")
        self.addCleanup(stage.lab.down)
        stage.set_up(("n2",))
        stage.install("n2", CURRENT)
        stage.wait_one_view()
        stage.wait_whole()

        self.assertIn("n2 has the default", self.change("n1", "set", "archive_timeout=7min"))
        self.change("n1", "set", "archive_command=true %41")
        shown = self.gaussha("n2", "set", "archive_command")
        self.assertIn("n2 runs with", shown)
        self.assertIn("n3 has 'true %41' in postgresql.conf; its GaussHA 0.6.0", shown)
        self.assertIn("n3 has '7min'", self.change("n2", "set", "--default", "archive_timeout"))
        self.wait_value("archive_timeout", "0")

        self.change("n2", "hba", "add", RULE)
        self.assertRegex(self.gaussha("n2", "hba", "list"), f"(?s)\n  {RULE}\n.*clients are equal")
        self.assertIn(f"n2 has '{RULE}'", self.change("n1", "hba", "remove", RULE))
        for node in "n1", "n2":
            self.assertNotIn("--apply", self.gaussha(node, "switchover", "--dry-run"))

        plan = self.gaussha("n2", "restart", "--dry-run")
        self.assertIn("n2 needs no restart", plan)
        self.assertIn("n3 may need a restart", plan)
