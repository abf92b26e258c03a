# SPDX-License-Identifier: GPL-2.0-or-later
"""Keepers and a database, without Pacemaker: who is granted a promotion, who
is refused and why, and what then becomes of the commits."""
import time

import pytest

from tests.harness import database, speed
from tests.harness.by_hand import DatabasesByHand
from tests.harness.story import run_steps
from tests.lab.cluster import LabError

pytestmark = pytest.mark.smoke

NODES = ("n1", "n2", "n3")


class Grants(DatabasesByHand):

    @classmethod
    def start_keeper(cls, node):
        super().start_keeper(node)
        cls.register(node)

    def seen(self, by, node):
        """The report of a node, as another node's keeper has it; {} if it is old."""
        for report in self.keepers.status(by)["nodes"]:
            if report["id"] == int(node[1:]) and report["presence"] == "heard":
                return report
        return {}

    def wait_for(self, by, node, **facts):
        self.lab.wait_until(
            lambda: all(self.seen(by, node).get(name) == value
                        for name, value in facts.items()),
            60, f"{by} sees {node} as {facts}")

    def wait_for_standbys(self, primary, *standbys):
        names = {f"ANY 1 ({','.join(order)})" for order in (standbys, standbys[::-1])}
        self.lab.wait_until(
            lambda: database.by_node(self.keepers.status(primary)["rule"]["names"]) in names
            and len(self.keepers.status(primary)["record"]["rules"]) == 1,
            60, f"{standbys} are the standbys of {primary}, and the record says so")

    def insert(self, node, value):
        database.sql(self.lab, node, "create table if not exists t (a int)",
                     f"insert into t values ({value})")

    def values(self, node):
        return database.sql(self.lab, node, "select a from t order by a").split()

    @pytest.mark.speed
    def test_only_a_node_with_every_commit_is_granted_a_promotion(self):
        self.keepers.wait_for_view(*NODES)
        run_steps(self)

    def step_the_first_promotion_waits_until_every_database_was_heard(self):
        self.start_database("n1", "n2")
        self.wait_for("n1", "n2", answered=True)
        self.wait_for("n2", "n1", answered=True)
        word, sentence = self.promote("n1")
        self.assertEqual(word, "refused")
        self.assertIn("2 of 3 databases answer", sentence)

    def step_the_first_primary_acknowledges_by_its_rule(self):
        self.start_database("n3")
        self.wait_for("n1", "n3", answered=True)
        self.assert_promoted("n1")
        self.insert("n1", 1)
        self.wait_for_standbys("n1", "n2", "n3")

    def step_the_death_of_a_keeper_leaves_its_primary_alone(self):
        # And one that nobody starts again.
        self.lab.exec_("n1", "systemctl", "kill", "gausshad", check=True)
        self.insert("n1", 2)
        self.keepers.wait_for_view("n2", "n3")
        self.insert("n1", 3)
        word, sentence, _, _ = self.keepers.ask("n1", "grant-ask", "deadline_ms=1000")
        self.assertEqual(word, "no-keeper", sentence)
        self.start_keeper("n1")
        self.keepers.wait_for_view(*NODES)
        self.wait_for("n2", "n1", role="Primary")
        self.wait_for_standbys("n1", "n2", "n3")

    def step_a_dead_postmaster_is_told_at_once(self):
        self.kill_database("n1")
        begun = time.monotonic()
        self.lab.wait_until(lambda: self.seen("n2", "n1").get("running") is False,
                            20, "n2 knows", 0.01)
        speed.limit(time.monotonic() - begun, 1.0, "the report of the death")

    def step_a_standby_that_has_all_is_promoted_and_nothing_is_lost(self):
        for node in ("n2", "n3"):
            self.wait_for("n2", node, answered=True, receiving=False)
        self.assert_promoted("n2")
        self.insert("n2", 4)
        self.assertEqual(self.values("n2"), ["1", "2", "3", "4"])
        self.wait_for("n2", "n3", role="Standby", receiving=True)
        self.start_database("n1")
        self.wait_for_standbys("n2", "n1", "n3")

    def step_a_primary_that_lost_its_standbys_waits_with_its_commits(self):
        self.kill_database("n1")
        self.kill_database("n3")
        self.wait_for("n2", "n1", running=False)
        with self.assertRaises(LabError):
            database.sql(self.lab, "n2", "insert into t values (5)", timeout=3)
        self.start_database("n1", "n3")
        self.wait_for_standbys("n2", "n1", "n3")
        self.insert("n2", 6)

    def step_who_may_lack_a_commit_is_refused_with_the_reason(self):
        self.kill_database("n3")
        self.wait_for_standbys("n2", "n1")
        self.insert("n2", 7)
        self.kill_database("n2")
        self.kill_database("n1")
        self.start_database("n3")
        self.wait_for("n1", "n3", answered=True)
        self.wait_for("n3", "n3", answered=True)
        word, sentence = self.promote("n3")
        self.assertEqual(word, "refused")
        self.assertIn("n3 may not be promoted", sentence)
        self.assertIn("n1", sentence)

    def step_it_heals_when_one_returns_who_has_everything(self):
        self.start_database("n1")
        self.wait_for("n1", "n1", answered=True)
        self.wait_for("n3", "n1", answered=True)
        self.assert_promoted("n1")
        self.assertIn("7", self.values("n1"))
        self.insert("n1", 8)

    def step_a_keeper_killed_with_a_grant_in_hand_is_granted_a_later_one(self):
        self.start_database("n2")
        self.wait_for_standbys("n1", "n2", "n3")
        self.kill_database("n1")
        word, deadline = "refused", time.monotonic() + 30
        while word != "granted" and time.monotonic() < deadline:
            # A standby that loses its primary may not answer for a moment.
            word, first, sentence, _ = (
                self.keepers.ask("n2", "grant-ask", "deadline_ms=20000") if word == "refused"
                else self.keepers.ask("n2", "grant-state"))
        self.assertEqual(word, "granted", sentence)
        self.keepers.signal("n2", "KILL")
        self.start_keeper("n2")
        self.keepers.wait_for_view(*NODES)
        self.assertEqual(self.keepers.ask("n2", "grant-state")[0], "no-grant")
        self.wait_for("n2", "n2", answered=True)
        self.assert_promoted("n2")
        self.assertGreater(self.keepers.status("n2")["record"]["term"], first)
        self.insert("n2", 9)
        self.start_database("n1")
        self.wait_for_standbys("n2", "n1", "n3")

    def step_a_switchover_loses_nothing(self):
        database.everywhere(self.lab, ["n2"], "gs_ctl stop", "gs_ctl", "stop", "-D",
                            database.DATADIR, "-m", "fast")
        self.start_database("n2")
        self.wait_for("n3", "n2", role="Standby", answered=True)
        self.assert_promoted("n3")
        self.insert("n3", 10)
        self.wait_for_standbys("n3", "n1", "n2")
        self.assertEqual(self.values("n3")[-1], "10")

    def step_every_node_has_the_same_history(self):
        histories = {self.keepers.ask(node, "history")[3] for node in NODES}
        self.assertEqual(len(histories), 1, histories)
        self.assertIn('"to":"n2"', histories.pop())
