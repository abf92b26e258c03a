# SPDX-License-Identifier: GPL-2.0-or-later
"""The base of test cases that share one lab of two regions."""
import os
import unittest

from regions import Regions
from stage import CHECKOUT


class RegionCase(unittest.TestCase):
    """The nodes' logs are kept of a case that fails."""

    @classmethod
    def make_stage(cls, name, nodes=4):
        cls.stage = Regions(os.environ.get("LAB_NAME") or name, nodes)
        cls.lab = cls.stage.lab
        cls.addClassCleanup(cls.lab.down)

    def run(self, result=None):
        wrong = len(result.failures) + len(result.errors)
        super().run(result)
        if len(result.failures) + len(result.errors) > wrong:
            self.stage.write_log(f"{CHECKOUT}/build/{self.id().split('.')[-1][:40]}.log")

    def settle(self, leading):
        """Waits until this region, first, leads, and the other one, second, follows."""
        self.first, self.second = leading, self.stage.other(leading)
        self.stage.wait_pair(leading)
