# SPDX-License-Identifier: GPL-2.0-or-later
"""What a silence was spent on, by logs of the lab: captures/ has their lines that matter."""
import os
import unittest
from datetime import datetime, timedelta

import pytest

from tests.bench import waterfall
from tests.bench.drills.catalog import DRILLS

pytestmark = pytest.mark.quick

HERE = os.path.dirname(os.path.realpath(__file__))

# When clients had no answer, by the writer's journal.
SILENCES = {"switchover": ("06:29:42.986", "06:29:46.917"),
            "kill": ("06:29:58.848", "06:30:03.145"),
            "power-off": ("06:30:05.287", "06:30:11.165"),
            "apart": ("02:15:59.068", "02:16:20.563")}


def moment(text, day="2026-12-20"):
    return datetime.fromisoformat(f"{day} {text}")


def steps(fault, is_kept=lambda line: True, before=()):
    with open(f"{HERE}/captures/{fault}.log", encoding="utf-8") as file:
        lines = [line.rstrip("\n") for line in file if is_kept(line)]
    day = "2026-12-28" if fault == "apart" else "2026-12-20"
    return waterfall.steps([*before, *lines], *(moment(text, day) for text in SILENCES[fault]))


def lengths(found):
    """{name: ms}, in the order in which they began."""
    sums = {}
    for step in found:
        sums[step.name] = sums.get(step.name, 0) + step.length_ms
    return sums


class Waterfall(unittest.TestCase):
    def holds(self, found, *expected):
        """These steps are among them, in this order."""
        names = [(step.name, step.whose, step.length_ms) for step in found]
        self.assertEqual([one for one in names if one in expected], list(expected))

    def test_the_steps_cover_the_whole_silence(self):
        for fault, (begin, end) in SILENCES.items():
            at = 0
            for step in steps(fault):
                self.assertEqual(step.begin_ms, at)
                self.assertGreater(step.length_ms, 0)
                at += step.length_ms
            self.assertEqual(timedelta(milliseconds=at), moment(end) - moment(begin))

    def test_a_switchover_waits_for_the_old_server_to_end_and_the_new_to_begin(self):
        self.holds(steps("switchover"),
                   ("stopping the address", "GaussHA", 102),
                   ("ending the old primary", "openGauss", 857),
                   ("demoting the old primary", "GaussHA", 143),
                   ("promoting the database", "openGauss", 999),
                   ("starting the address", "GaussHA", 132),
                   ("putting names in force", "GaussHA", 134))

    def test_a_death_is_noticed_and_told_before_pacemaker_decides(self):
        found = steps("kill")
        self.assertEqual([(step.name, step.length_ms) for step in found[:3]], [
            ("noticing the death", 23), ("telling Pacemaker of the death", 197),
            ("deciding what to do", 52)])
        self.assertNotIn("ending the old primary", lengths(found))

    def test_a_node_that_leaves_in_order_need_not_be_noticed(self):
        stop = "Dec 20 06:30:05.200 n3 pacemakerd [25] notice: Shutting down Pacemaker"
        self.assertNotIn("noticing the lost node", lengths(steps("power-off", before=[stop])))

    def test_a_lost_node_is_corosyncs_then_pacemakers_then_the_keepers(self):
        self.holds(steps("power-off"),
                   ("noticing the lost node", "corosync", 2161),
                   ("electing a coordinator", "Pacemaker", 452),
                   ("fencing", "Pacemaker", 428),
                   ("waiting for refusals", "GaussHA", 186),
                   ("promoting the database", "openGauss", 609))

    def test_what_no_line_explains_is_nobodys(self):
        found = steps("power-off", lambda line: "membership" not in line)
        self.assertEqual((found[0].whose, found[0].length_ms), ("nobody", 2169))
        self.assertEqual([step.whose for step in steps("kill", lambda line: False)], ["nobody"])

    def test_an_action_that_its_node_did_not_live_to_end_does_not_count(self):
        found = steps("switchover", lambda line: "vip stop" not in line)
        self.assertNotIn("stopping the address", lengths(found))

    def test_a_silence_may_last_into_the_new_year(self):
        lines = ["Dec 31 23:59:59.500 n1 x: executing - rsc:vip action:start call_id:1",
                 "Jan  1 00:00:00.250 n1 x: vip start (call 1, PID 2) exited with status 0"]
        begin = moment("23:59:59.500", "2026-12-31")
        found = waterfall.steps(lines, begin, begin + timedelta(seconds=1))
        self.assertEqual(lengths(found), {"starting the address": 750,
                                          "connecting and writing again": 250})

    def test_the_table_ends_with_the_sums_and_leaves_nothing_out(self):
        found = steps("kill")
        *rows, last = waterfall.table(found)
        self.assertEqual(sum(int(row[46:52]) for row in rows[1:]), 4297)
        self.assertEqual(last, "  in all: GaussHA 2585 ms, openGauss 1231 ms, "
                               "Pacemaker 356 ms, clients 125 ms")


class Excuses(unittest.TestCase):
    """All nodes were apart for 10 s, on a busy host."""
    APART = next(drill for drill in DRILLS if drill.name == "all nodes apart for 10 s")
    # After the links had returned: the ring, the election, and the most for decisions.
    CLUSTER_S = 0.996 + 1.104 + 1

    def test_the_restart_is_excused_but_a_slow_start_only_in_part(self):
        found = steps("apart")
        self.assertEqual(lengths(found)["starting a server"], 4072)
        self.assertAlmostEqual(self.APART.excused_s(found, 10), self.CLUSTER_S + 3)

    def test_a_step_that_the_logs_do_not_show_is_not_excused(self):
        found = steps("apart", lambda line: "db start (" not in line)
        self.assertAlmostEqual(self.APART.excused_s(found, 10), self.CLUSTER_S)

    def test_the_promotion_is_not_excused(self):
        promotion = [step for step in steps("apart") if 18420 <= step.begin_ms < 20400]
        self.assertIn("promoting the database", lengths(promotion))
        self.assertEqual(self.APART.excused_s(promotion, 10), 0)

    def test_no_other_drill_has_an_excuse(self):
        found = steps("apart")
        self.assertEqual([drill.name for drill in DRILLS
                          if drill.excused_s(found, 0) and "apart" not in drill.name], [])
