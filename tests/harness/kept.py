# SPDX-License-Identifier: GPL-2.0-or-later
"""What most tests of a cluster begin with: one lab for all cases of a class."""
import os
import unittest

import keepers
from stage import CHECKOUT, Stage
from cluster import Lab


class Logged(unittest.TestCase):
    """If a case or its setUp fails, the logs of self.stage are kept as build/CASE.log."""

    def run(self, result=None):
        wrong = len(result.failures) + len(result.errors)
        super().run(result)
        if len(result.failures) + len(result.errors) > wrong:
            self.stage.write_log(f"{CHECKOUT}/build/{self._testMethodName[:80]}.log")


class Kept(Logged):
    """The README's resources, keepers that can be asked, and a client that writes."""
    NAME, NODES, STAGE = "", 3, Stage

    @classmethod
    def setUpClass(cls):
        keepers.build()
        cls.stage = cls.STAGE(os.environ.get("LAB_NAME") or cls.NAME, nodes=cls.NODES)
        cls.addClassCleanup(cls.stage.lab.down)
        cls.addClassCleanup(cls.stage.drop_writer)
        cls.stage.set_up()
        cls.lab = cls.stage.lab
        cls.keepers = keepers.Keepers(cls.lab)
        cls.stage.begin_writing()


class ByHand(unittest.TestCase):
    """Three nodes without resources, whose keepers the test starts."""
    NAME, NODES = "", ("n1", "n2", "n3")

    @classmethod
    def setUpClass(cls):
        keepers.build()
        cls.lab = Lab(cls.NAME)
        cls.addClassCleanup(cls.lab.down)
        cls.lab.down()
        cls.lab.up(len(cls.NODES), keeper=False)
        cls.keepers = keepers.Keepers(cls.lab)

    @classmethod
    def start_keeper(cls, node):
        cls.keepers.start(node)
        cls.lab.wait_until(lambda: cls.keepers.ask(node, "status")[0] != "no-keeper",
                           20, f"the keeper of {node} answers")
