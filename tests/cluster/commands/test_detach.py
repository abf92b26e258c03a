# SPDX-License-Identifier: GPL-2.0-or-later
"""Patch night: gaussha detach, a power cut, and gaussha attach, while a client writes."""
import json
from unittest import mock

import pytest

from tests.harness import database
from tests.harness.created import Created
from tests.harness.kept import Kept
from tests.harness.stage import now_ms

pytestmark = pytest.mark.release

TIMEOUT_S = 180


class Patched(Kept):
    STAGE = Created

    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.object(database, "SOCKETS", "/tmp"))
        super().setUpClass()
        cls.stage.wait_ready()

    def gaussha(self, node, *words, status=0):
        done = self.lab.exec_(node, "gaussha", *words, timeout=3 * TIMEOUT_S)
        print(f"{node}# gaussha", *words, f"\n{done.stdout}{done.stderr}")
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def maintenance(self, node):
        return json.loads(self.lab.exec_(node, "gaussha", "status", "--json").stdout)["maintenance"]

    def patch(self, node, typed_on, meanwhile=lambda other: None):
        """No node but this one notices its power cut."""
        other = next(name for name in self.stage.names if name != node)
        words = ("--timeout", TIMEOUT_S, *([] if typed_on == node else [node]))
        begun, old = now_ms(), self.stage.need_primary()
        self.assertIn(f"{node} is detached", self.gaussha(typed_on, "detach", *words))
        if typed_on == node:
            self.assertEqual(self.gaussha(node, "detach").count("\n"), 1)
        self.lab.power_off(node)
        primary = self.stage.need_primary()
        server = self.stage.postmaster(primary)
        self.assertTrue(primary == old or node == old)
        self.stage.wait_answer(now_ms(), 10)
        said = self.gaussha(other, "status")
        self.assertIn(f"{node} is detached", said)
        self.assertNotIn("has not finished", said)
        self.assertFalse(self.maintenance(other)["next_may_go"])
        self.assertEqual(self.gaussha(other, "detach", node).count("\n"), 1)
        meanwhile(other)
        self.stage.switch_on(node)
        self.assertIn(f"{node} is attached", self.gaussha(typed_on, "attach", *words))
        self.assertTrue(self.stage.all_standbys_count())
        self.assertTrue(self.maintenance(typed_on)["next_may_go"], self.maintenance(typed_on))
        self.assertEqual(self.gaussha(other, "attach", node), f"{node} is attached\n")
        self.assertEqual(self.stage.postmaster(primary), server)
        self.assert_nothing_lost(self.stage.settled(f"the patch of {node}", begun, old))

    def refuses(self, node):
        self.assertIn("would lose the quorum", self.gaussha(node, "detach", status=1))
        self.stage.wait_answer(now_ms(), 10)


class Three(Patched):
    def test_all_hosts_are_patched_in_turn_and_a_second_one_is_refused(self):
        self.assertIn('the cluster has no node "n9"', self.gaussha("n1", "detach", "n9", status=1))
        self.assertIn("Nothing was changed", self.gaussha(self.stage.need_primary(), "detach", "--dry-run"))
        self.patch("n1", "n1", self.refuses)
        self.patch("n2", "n1")
        self.patch("n3", "n3")


class Pair(Patched):
    NODES = 2

    def test_the_primary_of_a_default_pair_serves_while_the_other_host_is_off(self):
        first = self.stage.need_primary()
        second, = set(self.stage.names) - {first}
        self.patch(second, first, self.refuses)
        self.patch(first, first, self.refuses)
