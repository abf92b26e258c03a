# SPDX-License-Identifier: GPL-2.0-or-later
"""Plans, outages and pages of the chaos test, without a cluster."""
import datetime
import os
import tempfile
import types
import unittest
import xml.etree.ElementTree as xml
from unittest import mock

import pytest

from tests.cluster.chaos import faults, history, missing, nemesis, outage, report, run, schedule, tally
from tests.cluster.chaos.verdict import Finding
from tests.harness.stage import CHECKOUT
from tests.lab.links import Links

pytestmark = pytest.mark.quick

SECOND = 10 ** 6


def acks(*seconds):
    return [history.Op(1, seq, "append", invoked=int(at * SECOND) - 5, ended=int(at * SECOND),
                       outcome="ok", node="n1", role="primary", term=2)
            for seq, at in enumerate(seconds, 1)]


def fault(word, begun, healed, **more):
    return nemesis.Done(word, "n1", int(begun * SECOND), int(healed * SECOND), **more)


class Missing(unittest.TestCase):
    NODES = ["n1", "n2", "n3"]
    # n1 loses its power at second 10.
    LOG = (
        (1, "n1 gausshad[9]: info: db: view 1 of 3 keepers is active"),
        (1, "n2 gausshad[9]: info: db: view 1 of 3 keepers is active"),
        (2, "n1 gausshad[9]: info: db: commits return, by term 2"),
        (11, "n2 gausshad[9]: info: db: view 1 has ended: nothing is decided until the next"),
        (13, "n2 gausshad[9]: info: db: view 2 of 2 keepers is active"),
        (13, "n2 pacemaker-controld  [8] notice: Requesting fencing (off) of node n1 | action=1"),
        (16, "n2 pacemaker-controld  [8] notice: Peer n1 was terminated (off) by n2"),
        (19, "n2 pacemaker-attrd [7] notice: Setting db-promotion[n2]: (unset) -> n2 may not be "
             "promoted: too few nodes"),
        (19, "n2 gausshad[9]: info: db: the database runs as process 5"),
        (24, "n2 pacemaker-attrd [7] notice: Setting db-promotion[n2]: n2 may not be promoted: "
             "too few nodes -> (unset)"),
        (30, "n2 gausshad[9]: info: db: promotion: recorded, so from recording the grant to "
             "taking the lease: every member knows"),
        (37, "n2 gausshad[9]: info: db: commits return, by term 3"))

    def test_each_second_goes_to_the_first_condition_that_is_missing(self):
        marks = [(3 * SECOND, "n1", "vip", True), (10 * SECOND, "n1", "power", False),
                 (45 * SECOND, "n2", "vip", True)]
        changes = missing.changes_of(
            [f"Jan  5 00:00:{at:02}.000 {words}" for at, words in self.LOG], marks, 2026,
            round(datetime.datetime(2026, 1, 5).timestamp()) * SECOND)
        self.assertEqual(missing.conditions(changes, self.NODES, 11 * SECOND, 54 * SECOND), {
            missing.MAJORITY: 2, missing.FENCING: 3, missing.SERVER: 3, missing.REFUSAL: 5,
            missing.ORDER: 6, missing.LEASE: 7, missing.ADDRESS: 8, missing.COMMIT: 9})

    def test_a_fencing_that_has_failed_is_no_longer_waited_for(self):
        log = (*self.LOG[4:6], (16, "n2 pacemaker-controld  [8] notice: Peer n1 was not "
                                    "terminated (off) by n2"))
        changes = missing.changes_of(
            [f"Jan  5 00:00:{at:02}.000 {words}" for at, words in log], [], 2026,
            round(datetime.datetime(2026, 1, 5).timestamp()) * SECOND)
        self.assertEqual(missing.conditions(changes, self.NODES, 13 * SECOND, 20 * SECOND),
                         {missing.SERVER: 4, missing.FENCING: 3})

    def raw_s(self, struck, marks):
        return tally.of_silence(report.Run(1, self.NODES, 0, 0, 0, [], struck, marks, [], []), 0, 60 * SECOND).raw_s

    def with_majority_s(self, marks, *cuts):
        """Of a minute, in which these links are cut from second 10 to 20."""
        links = faults.Links(types.SimpleNamespace(pid=lambda node: 1), "n1", None)
        links.made = [{"a": a, "b": b} for a, b in cuts]
        return self.raw_s([fault("cut", 10, 20, fault=links)], marks)

    def test_a_boot_ends_a_full_disk(self):
        def longest(kind, marks):
            fault = kind(types.SimpleNamespace(pid=lambda node: 1), "n1", None)
            return self.raw_s([nemesis.Done("", "", 0, fault=fault, lasts=kind.lasts)],
                              [(0, "n3", "power", False), *marks])
        boot = [(10 * SECOND, "n1", "power", False), (20 * SECOND, "n1", "power", True)]
        self.assertEqual(longest(faults.FullDisk, []), 0)
        self.assertEqual(longest(faults.FullDisk, boot), 40)
        self.assertEqual(longest(faults.Loss, boot), 0)

    def test_a_majority_is_two_nodes_that_are_on_and_reach_each_other(self):
        off = [(0, "n3", "power", False)]
        self.assertEqual(self.with_majority_s([], ("n1", "all")), 60)
        self.assertEqual(self.with_majority_s(off, ("n1", "gateway")), 60)
        self.assertEqual(self.with_majority_s(off, ("n1", "n2")), 40)
        self.assertEqual(self.with_majority_s([], ("n1", "all"), ("n2", "n3")), 40)
        self.assertEqual(self.with_majority_s([*off, (5 * SECOND, "n2", "power", False)]), 5)


class Plans(unittest.TestCase):
    def test_a_seed_makes_the_same_plan_again(self):
        for seed in range(50):
            self.assertEqual(schedule.make(seed, 90), schedule.make(seed, 90))
        self.assertNotEqual(schedule.make(1, 90), schedule.make(2, 90))

    def test_nothing_is_struck_behind_the_end_and_all_is_in_order(self):
        for seed in range(200):
            plan = schedule.make(seed, 60)
            self.assertTrue(plan)
            self.assertEqual(plan, sorted(plan, key=lambda one: one.at))
            self.assertTrue(all(one.at < 60 and one.until > one.at for one in plan))

    def test_every_fault_is_drawn_some_time(self):
        drawn = {one.kind for seed in range(200) for one in schedule.make(seed, 300, nodes=4)}
        self.assertEqual(drawn, set(faults.BY_NAME) - {"LyingFence", "Abandoned", "Misjudged"})

    def test_a_node_is_removed_only_of_four_or_more_and_is_added_again(self):
        for seed in range(200):
            for nodes, expected in ((3, []), (4, ["NodeRemoval", "NodeAddition"])):
                plan = schedule.make(seed, 300, nodes=nodes)
                self.assertEqual([one.kind for one in plan if one.kind.startswith("Node")], expected)

    def test_a_short_run_has_no_lasting_fault(self):
        drawn = {one.kind for seed in range(200) for one in schedule.make(seed, 90)}
        self.assertFalse(drawn & {kind.__name__ for kind in faults.LASTING})

    def test_some_faults_wait_for_a_keeper_s_word(self):
        self.assertTrue(any(one.aim for one in schedule.make(1, 90)))


class Aims(unittest.TestCase):
    def test_the_synchronous_standby_is_known_by_its_application_name(self):
        lab = mock.Mock(nodes=lambda: ["n1", "n2", "n3"], is_frozen=lambda node: False)
        aiming = nemesis.Nemesis(lab, [], mock.Mock(choice=list), lambda: ("n2", "ANY 1 (dn_6001)"))
        self.assertEqual([aiming.target(role, None) for role in ("sync", "async0")], [["n1"], ["n3"]])

    def test_who_said_it_is_found_whether_keeper_or_agent_and_no_earlier_word_counts(self):
        with tempfile.TemporaryDirectory() as state:
            def say(node, name, line):
                path = f"{state}/{node}/var/log/{name}"
                os.makedirs(os.path.dirname(path), exist_ok=True)
                with open(path, "a", encoding="utf-8") as file:
                    file.write(line + "\n")
            agent = "n2 opengauss(db)[7] info: The standby is rebuilt from the primary"
            say("n2", "pacemaker/pacemaker.log", agent)
            say("n1", "messages", "n1 gausshad[3]: info: begun")
            heard = nemesis.Sayings(types.SimpleNamespace(state=state, nodes=lambda: ["n1", "n2"]))
            self.assertIsNone(heard.find("is rebuilt"))
            say("n2", "pacemaker/pacemaker.log", "n2 pacemaker-based is rebuilt")
            self.assertIsNone(heard.find("is rebuilt"))
            say("n2", "pacemaker/pacemaker.log", agent)
            self.assertEqual(heard.find("is rebuilt"), "n2")
            say("n1", "messages", "n1 gausshad[3]: info: to setting the names")
            self.assertEqual(heard.find("to setting the names"), "n1")
            heard.close()


class Outages(unittest.TestCase):
    def test_a_long_silence_names_all_that_was_at_work(self):
        done = [fault("isolated", 1, 3), fault("power off", 19, 40), fault("kill", 30, 31),
                fault("early", 0, 0.5)]
        found = outage.long_ones(done, [(12 * SECOND, 29 * SECOND), (50 * SECOND, 51 * SECOND)])
        (begin, end, at_work), = found
        self.assertEqual((begin, end), (12 * SECOND, 29 * SECOND))
        self.assertEqual([one.word for one in at_work], ["isolated", "power off"])

    def test_a_silence_counts_for_the_fault_before_it(self):
        gaps = outage.silences(acks(1, 1.1, 3, 3.1), SECOND, int(3.1 * SECOND))
        self.assertEqual(gaps, [(int(1.1 * SECOND), 3 * SECOND)])
        (one, seconds, healed), = outage.by_fault([fault("kill", 1.12, 9)], gaps)
        self.assertEqual((one.word, round(seconds, 2), healed), ("kill", 1.9, False))

    def test_a_silence_that_ends_after_the_heal_is_told_so(self):
        gaps = outage.silences(acks(1, 5), SECOND, 5 * SECOND)
        self.assertTrue(outage.by_fault([fault("cut", 1.1, 4)], gaps)[0][2])
        self.assertFalse(outage.by_fault([fault("kill", 1.1, 4, lasts=False)], gaps)[0][2])

    def test_what_comes_directly_to_a_node_does_not_end_a_silence(self):
        ops = acks(1, 3)
        ops[0].via = "hosts"
        self.assertEqual(outage.silences(ops, 0, 3 * SECOND), [(0, 3 * SECOND)])

    def test_the_pulse_reads_whole_lines_and_counts_only_rows_through_the_address(self):
        with tempfile.NamedTemporaryFile("w", buffering=1) as journal:
            pulse = history.Pulse(journal.name)
            journal.write("session 1 vip\nsession 2 hosts\ninvoke 2 1 1 append\nok 2 1 1000000 n1 primary 2 0/1 -\n"
                          "invoke 1 1 1 append\nok 1 1 3000000 n1 prim")
            self.assertEqual(pulse.served(), [])
            journal.write("ary 2 0/2 -\n")
            self.assertEqual(pulse.served(), [3])

    def test_the_table_has_count_median_and_worst(self):
        self.assertEqual(outage.table([("a", 1, False), ("a", 3, True), ("a", 2, False)]),
                         [("a", 3, 2, 3, 1)])


class Fencing(unittest.TestCase):
    def test_a_node_that_is_fenced_for_a_dead_postmaster_is_told(self):
        marks = [(0, "n1", "power", True), (2 * SECOND, "n1", "power", False)]
        kill = fault("kill", 1, 3, fences=False)
        self.assertEqual([one.kind for one in run.needless_fencing([kill], marks)],
                         ["needless fencing"])
        self.assertEqual(run.needless_fencing([kill, fault("cut", 1, 3)], marks), [])

    def test_two_cuts_at_once_may_leave_no_way_though_each_leaves_one(self):
        marks = [(2 * SECOND, "n2", "power", False)]
        lab = types.SimpleNamespace(pid=lambda node: 7)
        cuts = [fault(kind.word, 1, 3, fences=False, fault=kind(lab, "n2", None))
                for kind in (faults.ReplicationCut, faults.Interconnect)]
        self.assertEqual(run.needless_fencing(cuts, marks), [])
        for cut in cuts:
            self.assertEqual([one.kind for one in run.needless_fencing([cut], marks)],
                             ["needless fencing"])


class Power(unittest.TestCase):
    def kept_off(self, kind):
        """By a fault at n1 that is not healed."""
        lab = types.SimpleNamespace(pid=lambda node: 7)
        struck = nemesis.Nemesis(lab, [], None, None)
        struck.done.append(fault(kind.word, 1, 0, fault=kind(lab, "n1", None)))
        return [node for node in ("n1", "n2") if struck.holds(node)]

    def test_only_who_was_switched_off_stays_off_until_it_is_healed(self):
        self.assertEqual(self.kept_off(faults.PowerOff), ["n1"])
        self.assertEqual(self.kept_off(faults.Blackout), ["n1", "n2"])
        for kind in (faults.PostmasterStop, faults.Freeze, faults.Isolate, faults.KeeperStop):
            self.assertEqual(self.kept_off(kind), [])

    def test_a_fault_without_an_end_is_healed_after_a_long_silence(self):
        lab = mock.Mock(nodes=lambda: ["n1"], is_frozen=lambda node: False)
        for silent_s, until, is_held in ((48, history.NEVER, True), (49, history.NEVER, False), (49, 99, True)):
            struck = nemesis.Nemesis(lab, [], None, lambda: ("n1", ""), mock.Mock(return_value=silent_s))
            struck.strike(schedule.Strike(0, "PowerOff", "primary", until), None)
            struck.relent()
            self.assertEqual(struck.holds("n1"), is_held)

    def test_a_boot_undoes_what_was_done_to_a_process(self):
        boots = [7]
        signals = []
        lab = types.SimpleNamespace(pid=lambda node: boots[-1], is_on=lambda node: True,
                                    is_frozen=lambda node: False,
                                    exec_=lambda *words, **_: signals.append(words))
        for again, count in ((7, 2), (8, 1)):
            stopped = faults.KeeperStop(lab, "n1", None)
            stopped.strike()
            boots.append(again)
            stopped.heal()
            self.assertEqual(len(signals), count)
            signals.clear()
            boots[:] = [7]

    def test_a_stopped_keeper_is_killed_when_systemd_would_kill_it(self):
        with open(f"{CHECKOUT}/packaging/systemd/gausshad.service", encoding="utf-8") as unit:
            self.assertIn(f"WatchdogSec={faults.KeeperStop.longest_s}\n", list(unit))
        for planned_s, stopped_s, signal in ((9, 9, "-CONT"), (17, 10, "-KILL")):
            lab = mock.Mock(nodes=lambda: ["n1"], is_frozen=lambda node: False)
            struck = nemesis.Nemesis(lab, [], None, lambda: ("n1", ""))
            with mock.patch("time.monotonic", return_value=0) as clock:
                struck.strike(schedule.Strike(0, "KeeperStop", "primary", planned_s), None)
                self.assertEqual(struck.done[0].fault.until, stopped_s)
                clock.return_value = stopped_s
                struck.heal(struck.done[0])
            self.assertIn(signal, lab.exec_.call_args.args)

    def test_a_link_stays_cut_until_its_last_fault_is_healed(self):
        lab = mock.Mock(**{"nodes.return_value": ["n1", "n2"], "is_frozen.return_value": False,
                           "machines.return_value": ["n1", "n2", "client"]})
        lab.ways = types.MethodType(Links.ways, lab)
        struck = nemesis.Nemesis(lab, [], mock.Mock(choice=min), lambda: ("n1", ""))
        for kind in ("Isolate", "Thinned", "PairCut"):
            struck.strike(schedule.Strike(0, kind, "primary", 9), None)
        for done in (struck.done[2], struck.done[0], struck.done[1]):
            struck.heal(done)
        isolated = {("cut", *way): 100 for way in lab.ways("n1", "all")}
        thinned = {("cut", "n1", "n2", net): 30 for net in ("service", "interconnect")}
        self.assertIn(("cut", "client", "n1", "service"), isolated)
        self.assertEqual([call.args[0] for call in lab.impair.call_args_list],
                         [isolated] * 4 + [thinned, {}])

    def test_losses_and_delays_of_one_node_do_not_undo_each_other(self):
        lab = mock.Mock(**{"nodes.return_value": ["n1", "n2"], "is_frozen.return_value": False})
        dice = mock.Mock(**{"choice.side_effect": [40, 5, 10]})
        struck = nemesis.Nemesis(lab, [], dice, lambda: ("n1", ""))
        for kind in ("Loss", "Loss", "Delay"):
            struck.strike(schedule.Strike(0, kind, "primary", 9), None)
        for done in struck.done:
            struck.heal(done)
        self.assertEqual(
            [[call.args[0].get((kind, "n1", "service")) for kind in ("loss", "delay")]
             for call in lab.impair.call_args_list],
            [[40, None], [40, None], [40, 10], [5, 10], [None, 10], [None, None]])


class Pages(unittest.TestCase):
    def page(self):
        return report.Run(
            7, ["n1", "n2"], SECOND, 9 * SECOND, 8 * SECOND, acks(1, 2, 2.1, 5, 6),
            [fault("power <off>", 2.2, 4, fault=faults.PowerOff(mock.Mock(), "n1", None))],
            [(SECOND, "n1", "vip", True), (3 * SECOND, "n1", "vip", False),
             (3 * SECOND, "n2", "vip", True)],
            [(SECOND, "n1", "primary"), (3 * SECOND, "n1", "none")],
            [Finding("lost", "append 3 of session 1", int(2.1 * SECOND))])

    def test_a_violation_is_told_with_what_happened_around_it(self):
        text = report.text(self.page())
        for words in ("1 violations", "1.100 s  lost: append 3 of session 1",
                      "1.200 s  power <off> n1", "2.000 s  n2 has the address"):
            self.assertIn(words, text)

    def test_the_page_needs_nothing_else_and_its_picture_is_xml(self):
        page = report.page(self.page())
        picture = page[page.index("<svg"):page.index("</svg>") + 6]
        self.assertTrue(xml.fromstring(picture).findall(".//{*}rect"))
        self.assertNotIn("http://", page.replace("http://www.w3.org/2000/svg", ""))
        self.assertNotIn("power <off>", page)
