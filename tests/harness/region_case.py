# SPDX-License-Identifier: GPL-2.0-or-later
"""The base of test cases that share one lab of two regions."""
import os

from kept import Logged
from regions import Regions


class RegionCase(Logged):
    @classmethod
    def make_stage(cls, name, nodes=4):
        cls.stage = Regions(os.environ.get("LAB_NAME") or name, nodes)
        cls.lab = cls.stage.lab
        cls.addClassCleanup(cls.lab.down)

    def settle(self, leading):
        """Waits until this region, first, leads, and the other one, second, follows."""
        self.first, self.second = leading, self.stage.other(leading)
        self.stage.wait_pair(leading)
