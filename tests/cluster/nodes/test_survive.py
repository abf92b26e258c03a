# SPDX-License-Identifier: GPL-2.0-or-later
"""Two of three nodes are lost for good: one command has the third one serve.  The
two come back all the same, and must do nothing."""
import json
import subprocess
import time

import pytest

from tests.harness import database, speed
from tests.harness.kept import Kept
from tests.harness.stage import LabError, now_ms
from tests.lab import pcsd

pytestmark = pytest.mark.rotating

SERVED_S = 15       # after the command
WATCHED_S = 18      # longer than the nodes that come back need to promote


class Survive(Kept):

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        pcsd.start(cls.lab, cls.stage.names)

    def survive(self, node, *more, **options):
        return self.lab.exec_(node, "gaussha", "survive", *more, timeout=120, **options)

    def has_primary(self, node):
        try:
            said = database.sql(self.lab, node, "select pg_is_in_recovery()")
        except LabError:
            return False    # it is off, or has no database
        return said.strip() == "f"

    def says(self, node, words):
        return words in self.lab.exec_(node, "gaussha", "status").stdout

    def watch(self, left, back):
        """Those who are back do nothing, and the one that is left serves."""
        until = time.monotonic() + WATCHED_S
        while time.monotonic() < until:
            self.assertEqual([node for node in back if self.has_primary(node)], [])
            time.sleep(0.5)
        self.assertEqual(self.stage.need_primary(), left)
        self.stage.wait_answer(now_ms(), 60)
        for node in back:
            self.stage.wait(lambda node=node: self.says(node, "taken out of the cluster"), 60,
                            f"{node} says that it was taken out")

    @pytest.mark.speed
    def test_the_last_node_serves_when_told_so_and_the_lost_ones_do_nothing_when_they_are_back(
            self):
        self.stage.wait_whole()
        primary = self.stage.need_primary()
        left, other = [node for node in self.stage.names if node != primary]
        lost = sorted((primary, other))
        refused = self.survive(left, "--yes")
        self.assertEqual(refused.returncode, 1)
        self.assertIn("no node is lost", refused.stderr)
        refused = self.survive(left, "--yes", other)
        self.assertIn(f'there is no database "{other}"', refused.stderr)
        # One is not off, but not reached either.
        self.lab.power_off(other)
        self.lab.cut(left)
        self.stage.wait(lambda: self.says(left, "the keepers have no majority"), 30,
                        "the last node says why it does not serve")
        refused = self.survive(left, "--yes")
        self.assertEqual(refused.returncode, 1)
        self.assertIn(f"{primary} is not off, according to its fence device fence", refused.stderr)
        self.lab.power_off(primary)
        self.lab.heal(left)
        refused = self.survive(left, stdin="no\n")
        self.assertEqual(refused.returncode, 1)
        self.assertIn("nothing was done", refused.stderr)
        self.assertIn(f"It may lack the last commits that {primary} acknowledged:",
                      refused.stdout)
        self.assertIn("run gaussha survive", self.lab.exec_(left, "gaussha", "status").stdout)
        undecided = self.lab.popen(left, "gaussha", "survive", stdin=subprocess.PIPE)
        asks = iter(undecided.stdout.readline, "")
        self.assertTrue(any("stays out of the cluster" in line for line in asks))
        refused = self.survive(left, "--yes")
        undecided.communicate("no\n")
        self.assertIn("another gaussha command that changes corosync.conf", refused.stderr)
        begun = time.monotonic()
        done = self.survive(left, "--yes")
        print(done.stdout, flush=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.stage.wait_answer(now_ms(), 60)
        speed.limit(time.monotonic() - begun, SERVED_S, "clients' wait after the command")
        for node in lost:
            self.lab.power_on(node)
        self.watch(left, lost)
        refused = self.survive(lost[0], "--yes")
        out = f"taken out of the cluster, which goes on with {left}"
        self.assertIn(out, refused.stderr)
        self.assertIn(out, self.lab.exec_(lost[0], "gaussha", "check", "--local").stdout)
        listed = self.lab.exec_(left, "gaussha", "status", "--json", check=True).stdout
        self.assertEqual([node["name"] for node in json.loads(listed)["databases"][0]["nodes"]],
                         [left])
        self.lab.power_off(lost[0])
        self.watch(left, lost[1:])
        self.lab.power_on(lost[0])
        self.let_in(left, lost)

    def let_in(self, left, lost):
        """They follow, or are rebuilt."""
        pcsd.let_in(self.lab, left, lost)
        self.stage.wait_whole()
        self.assertEqual(self.stage.need_primary(), left)
