# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha upgrade is interrupted once on each of its ways.  tests/unit/mocked/test_walk_upgrade.c
interrupts it at every step, and test_walk_unpack.c beside it does so for --archive."""
import unittest

import pytest

from tests.harness import releases
from tests.harness.releases import NEW, OLD
from tests.harness.stage import Stage
from tests.harness.upgrading import UPGRADE, Upgrading
from tests.harness.walk import CTRL_C, POWER_CUT, Walk

pytestmark = [pytest.mark.release, pytest.mark.timeout(1800)]


class Upgrade(Upgrading, unittest.TestCase):

    def walk_upgrade(self, way, at, *options):
        Walk(self.lab, "n1", way, lambda: self.boot_node("n1"), at=at).run(*UPGRADE, *options)

    def test_upgrade(self):
        self.stage = self.enterContext(Stage())
        self.lab = self.stage.lab
        self.stage.set_up()
        self.execute("create table kept as select 'a row'::text")
        later = releases.make(f"{self.lab.state}/later")
        self.unpack(later, ["n2", "n3"])
        releases.deliver(self.lab, later, ["n1"])
        self.walk_upgrade(CTRL_C, None, "--archive", releases.ARCHIVE)
        self.walk_upgrade(POWER_CUT, "line Preparing the catalog", "--apply")
        self.assert_servers(OLD, 2, True)
        self.walk_upgrade(CTRL_C, "line Rolling back the catalog", "--undo")
        self.assert_servers(OLD, 0, False)
        self.upgrade("--apply")
        self.walk_upgrade(CTRL_C, "line Leaving the upgrade mode", "--commit")
        self.assert_servers(NEW, 0, True)
        self.assertEqual(self.execute("table kept"), "a row")
        self.assertEqual(self.lab.crashes(), [])
