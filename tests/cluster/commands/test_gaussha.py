# SPDX-License-Identifier: GPL-2.0-or-later
"""The command line, asked on nodes with keepers and a database: what it shows
of them, what it foretells, and what it makes the keepers do."""
import json
import re

import pytest

from tests.harness import database
from tests.harness.by_hand import DatabasesByHand
from tests.harness.story import run_steps
from tests.lab.cluster import LabError

pytestmark = pytest.mark.rotating

NODES = ("n1", "n2", "n3")
GAUSSHA = "/usr/bin/gaussha"


class CommandLine(DatabasesByHand):

    def gaussha(self, node, *words, **more):
        return self.lab.exec_(node, GAUSSHA, *words, **more)

    def said(self, node, *words):
        done = self.gaussha(node, *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def refused(self, node, *words, status=1):
        done = self.gaussha(node, *words)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stderr

    def verdict(self, node="n2"):
        """The sentence of status; "" while there is no answer."""
        lines = self.gaussha(node, "status").stdout.splitlines()
        return lines[-1] if lines else ""

    def wait_for_verdict(self, words, node="n2"):
        try:
            self.lab.wait_until(lambda: words in self.verdict(node), 60, words)
        except LabError:
            self.fail(f"{node} does not foretell: {words}\n"
                      + self.gaussha(node, "status").stdout)

    def wait_for_row(self, by, pattern):
        self.lab.wait_until(
            lambda: re.search(pattern, self.gaussha(by, "status").stdout, re.M), 60,
            f"{by} shows {pattern}")

    def test_the_commands_describe_a_cluster_from_its_start_to_the_loss_of_its_majority(self):
        run_steps(self)

    def step_a_keeper_without_a_database_says_so(self):
        self.assertIn("knows no database yet", self.said("n1", "status"))
        self.assertIn("knows no database yet", self.said("n1", "history"))
        self.assertIn("knows no database yet", self.refused("n1", "pause"))
        self.assertIn("no database of this name", self.refused("n1", "status", "dc"))

    def step_the_first_promotion_needs_all_and_status_says_so(self):
        for node in NODES:
            self.register(node)
        self.start_database("n1", "n2")
        self.wait_for_verdict("no primary, and nobody may be promoted: the first promotion "
                              "needs all 3 databases, 2 of them online")
        self.start_database("n3")
        self.wait_for_verdict("no primary: n1 may be promoted, nothing would be lost")

    def step_of_a_healthy_database_everything_is_shown(self):
        self.assert_promoted("n1")
        self.wait_for_verdict("n2 would take over, nothing would be lost")
        self.assertIn("n2 is a node, not a database", self.refused("n1", "status", "n2"))
        for node in NODES:
            for standby in ("n2", "n3"):
                self.wait_for_row(node, rf"^{standby} .* 0 B +Quorum( +held \(soft\))?$")
            lines = self.said(node, "status").splitlines()
            self.assertRegex(lines[0], r"^db: primary n1, term \d+$")
            self.assertEqual(lines[1].split()[:6],
                             ["NODE", "KEEPER", "ROLE", "STATE", "TERM", "LSN"])
            self.assertRegex(lines[2], r"^n1 +online +Primary +Normal +\d+ +\d+/[0-9A-F]+( +held \(soft\))?$")
            self.assertRegex(lines[3], r"^n2 +online +Standby +Normal ")
            self.assertEqual(len([line for line in lines if "ssl is off on" in line]), 1, lines)
            self.assertEqual(len([line for line in lines if "tolerates stalls" not in line]), 7, lines)
        self.assertEqual(self.said("n1", "status", "db").splitlines()[0], lines[0])

    def step_a_command_runs_on_one_node_of_a_role(self):
        for role, place in (("primary", "n1"), ("standby", "n2"), ("any", "n2")):
            ran = [node for node in NODES
                   if self.said(node, "run", "--on", role, "--", "echo", "here")]
            self.assertEqual(ran, [place], role)
        self.refused("n1", "run", "--on", "primary", "--", "sh", "-c", "exit 7", status=7)
        self.refused("n1", "run", "--on", "primary", "--", "/no/program", status=127)

    def step_for_programs_it_is_json(self):
        status = json.loads(self.said("n3", "status", "--json"))["databases"][0]
        self.assertEqual(status["outlook"]["sentence"],
                         "n2 would take over, nothing would be lost")
        self.assertIs(status["outlook"]["safe"], True)
        self.assertEqual([node["objection"] for node in status["nodes"]], [""] * 3)
        self.assertEqual(status["view"]["keepers"], 3)

    def step_a_watcher_sees_what_changes(self):
        watcher = self.lab.popen("n3", GAUSSHA, "status", "--watch")
        try:
            self.assertIn("n2 would take over", self.wait_for_line(watcher, "would take over"))
            self.said("n1", "pause")
            self.assertIn("nobody could take over: promotions are paused",
                          self.wait_for_line(watcher, "nobody"))
        finally:
            watcher.kill()
            watcher.communicate(timeout=10)

    def wait_for_line(self, child, words):
        """The next line that has the words; each comes within a second or two."""
        for _ in range(100):
            line = child.stdout.readline()
            if words in line or not line:
                return line
        return ""

    def step_a_pause_is_shown_until_it_is_over(self):
        self.assertIn("promotions are paused", self.said("n2", "status").splitlines()[0])
        word, _, sentence, _ = self.keepers.ask("n2", "grant-ask", "deadline_ms=5000")
        self.assertIn(word, ("waiting", "refused"))
        self.lab.wait_until(lambda: "paused" in self.keepers.ask("n2", "grant-state")[2],
                            60, "the promotion is refused")
        self.assertEqual(self.said("n3", "resume", "db"), "promotions of db are allowed\n")
        self.assertEqual(self.said("n3", "resume", "db"), "promotions of db are allowed\n")
        self.wait_for_verdict("n2 would take over, nothing would be lost")

    def step_asking_for_what_holds_succeeds_without_a_change(self):
        for *words, changed in (("switchover", "--to", "n1", False), ("promote", "--force", "n1", False),
                                ("resume", False), ("pause", True), ("pause", False), ("resume", True)):
            self.assertIs(json.loads(self.said("n2", *words, "--json"))["changed"], changed, words)
        self.wait_for_verdict("n2 would take over, nothing would be lost")

    def step_senseless_switchovers_and_promotions_are_refused_at_once(self):
        for words, sentence in (
                (("switchover", "--to", "n9"), 'the keepers know no node "n9"'),
                (("switchover", "--to", "n2", "dc"), "no database of this name"),
                (("switchover", "n2"),
                 "n2 is a node, not a database: run gaussha switchover --to n2"),
                (("promote", "--force", "n2", "--yes"),
                 "n1 is the primary and answers: use gaussha switchover, which loses nothing")):
            self.assertIn(sentence, self.refused("n2", *words))

    def step_who_lacks_a_commit_is_foretold_and_what_force_would_lose_is_said(self):
        def waits_for_n2_alone():
            status = self.keepers.status("n1")
            return "(dn_6002)" in status["rule"]["names"] and [["n2"]] == [
                [one["name"] for group in rule["groups"] for one in group["of"]]
                for rule in status["record"]["rules"]]

        self.kill_database("n3")
        self.lab.wait_until(waits_for_n2_alone, 60, "n1 waits for n2 alone")
        database.sql(self.lab, "n1", "create table t (a int)", "insert into t values (1)")
        self.kill_database("n1")
        self.kill_database("n2")
        self.start_database("n3")
        self.wait_for_verdict("no primary, and nobody may be promoted: 1 of the nodes that may "
                              "have commits of n1 must be online, and n2 is not", "n3")
        done = self.gaussha("n3", "promote", "--force", "n3")
        self.assertEqual(done.returncode, 1)
        self.assertIn("Acknowledged commits may be lost", done.stdout)
        self.assertIn("commits of n1 are on 1 of n2 (its database is not running)",
                      done.stdout)
        self.assertIn("not confirmed: nothing was done", done.stderr)

    def step_without_a_view_nobody_may_and_the_missing_are_counted(self):
        self.lab.power_off("n1")
        self.lab.power_off("n2")
        self.wait_for_verdict("nobody may be promoted: the keepers have no majority, 1 of 3 is "
                              "online", "n3")
        self.assertIn("the keepers have no majority", self.refused("n3", "pause"))

    def step_history_tells_what_happened(self):
        lines = self.said("n3", "history").splitlines()
        self.assertEqual(lines[0], "db:")
        self.assertEqual(lines[1].split(), ["WHEN", "FROM", "TO", "TERM", "LSN", "TOOK", "CAUSE"])
        self.assertRegex(lines[2], r"^\d{4}-.* - +n1 .* s  the first promotion$")
        history = json.loads(self.said("n3", "history", "--json"))
        self.assertEqual(history["databases"][0]["promotions"][0]["to"], "n1")
