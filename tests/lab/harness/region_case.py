# SPDX-License-Identifier: GPL-2.0-or-later
"""The base of test cases that share one lab of two regions."""
import unittest

from tests.harness.regions import Regions


class RegionCase(unittest.TestCase):
    @classmethod
    def make_stage(cls, nodes=4):
        cls.stage = Regions(nodes=nodes)
        cls.lab = cls.stage.lab
        cls.addClassCleanup(cls.lab.down)

    def settle(self, leading):
        """Waits until this region, first, leads, and the other one, second, follows."""
        self.first, self.second = leading, self.stage.other(leading)
        self.stage.wait_pair(leading)
