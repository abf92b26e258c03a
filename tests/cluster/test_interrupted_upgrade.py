# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha upgrade is interrupted at every step, as the commands of test_interrupted.py are."""
import unittest

import pytest

from tests.harness import releases
from tests.harness.releases import NEW, OLD
from tests.harness.stage import Stage
from tests.harness.upgrading import UPGRADE, Upgrading
from tests.harness.walk import CTRL_C, FAILURE, POWER_CUT, Walk

pytestmark = [pytest.mark.release, pytest.mark.timeout(7200)]


class Upgrade(Upgrading):
    WAY = None

    def walk_upgrade(self, *options):
        Walk(self.lab, "n1", self.WAY, lambda: self.boot_node("n1")).run(*UPGRADE, *options)

    def test_upgrade(self):
        self.stage = self.enterContext(Stage())
        self.lab = self.stage.lab
        self.stage.set_up()
        self.execute("create table kept as select 'a row'::text")
        later = releases.make(f"{self.lab.state}/later")
        self.unpack(later, ["n2", "n3"])
        releases.deliver(self.lab, later, ["n1"])
        self.walk_upgrade("--archive", releases.ARCHIVE)
        self.walk_upgrade("--apply")
        self.assert_servers(OLD, 2, True)
        self.walk_upgrade("--undo")
        self.assert_servers(OLD, 0, False)
        self.upgrade("--apply")
        self.walk_upgrade("--commit")
        self.assert_servers(NEW, 0, True)
        self.assertEqual(self.execute("table kept"), "a row")
        self.assertEqual(self.lab.crashes(), [])


class CtrlC(Upgrade, unittest.TestCase):
    WAY = CTRL_C


class Failure(Upgrade, unittest.TestCase):
    WAY = FAILURE


class PowerCut(Upgrade, unittest.TestCase):
    WAY = POWER_CUT
