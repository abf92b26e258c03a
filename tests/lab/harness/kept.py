# SPDX-License-Identifier: GPL-2.0-or-later
"""What most tests of a cluster begin with: one lab for all cases of a class."""
import unittest

from tests.harness import keepers
from tests.harness.stage import CALM_MS, Stage


class Kept(unittest.TestCase):
    """The README's resources, keepers that can be asked, and a client that writes."""
    NODES, STAGE = 3, Stage
    PAUSE_MS = CALM_MS

    @classmethod
    def setUpClass(cls):
        keepers.build()
        cls.stage = cls.STAGE(nodes=cls.NODES)
        cls.addClassCleanup(cls.stage.lab.down)
        cls.addClassCleanup(cls.stage.drop_writer)
        cls.stage.pause_ms = cls.PAUSE_MS
        cls.stage.set_up()
        cls.lab = cls.stage.lab
        cls.keepers = keepers.Keepers(cls.lab)
        cls.stage.begin_writing()

    def left(self):
        return [node for node in self.stage.names if self.lab.is_on(node)]

    def assert_nothing_lost(self, fault):
        judged = self.stage.judge(fault)
        self.assertEqual(judged["violations"], [])
        self.assertEqual(judged["lost"], 0)
        self.assertGreater(judged["acknowledged"], 0)
        return judged


class Bed(Kept):
    """The same, with the questions and assertions of failover tests."""

    def attribute(self, node, name):
        """As crm_mon -A shows it; "" when there is none."""
        return self.lab.attribute(node, f"db-{name}")

    def outlook(self, node):
        """What gaussha status says there, in one line."""
        return " ".join(self.lab.exec_(node, "gaussha", "status").stdout.split())

    def rule(self, node):
        """(k, names) of the only rule of the record, as a node's keeper has it."""
        status = self.keepers.status(node)
        rules = status["record"]["rules"]
        if len(rules) != 1 or len(rules[0]["groups"]) != 1:
            return None
        group = rules[0]["groups"][0]
        return group["k"], sorted(one["name"] for one in group["of"])

    def standbys(self, primary):
        return [node for node in self.stage.names if node != primary]

    @classmethod
    def answers(cls, node):
        """What n1's keeper has heard of a node's database last."""
        return any(one["name"] == node and one["presence"] == "heard" and one["receiving"]
                   for one in cls.keepers.status("n1")["nodes"] if "name" in one)

    @classmethod
    def switch_over(cls, node):
        """As soon as the keepers know what Pacemaker, and the primary, know: a
        database that was started a moment ago has not answered its keeper yet."""
        cls.lab.wait_until(lambda: cls.answers(node), 30,
                           f"{node} is heard, and streams", 0.3)
        cls.lab.exec_("n1", "gaussha", "switchover", "--to", node, check=True, timeout=60)
        cls.stage.wait_server(lambda primary: primary == node, f"{node} serves")

    @classmethod
    def make_cascaded(cls, node, follow):
        """follow() names it in the parameters.  Whoever was promoted first is no
        cascade as long as it is the primary."""
        if cls.stage.need_primary() == node:
            cls.switch_over("n1")
            cls.stage.wait_whole()
        cls.stage.cascades = {node}
        follow()
