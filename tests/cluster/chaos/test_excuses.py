# SPDX-License-Identifier: GPL-2.0-or-later
"""Which waits are excused, and for how long.  The captures are from the lab's Pacemaker 2.1.5.

restart.log: n3 and n2 start their servers.
lost-result.log: n1's controller was stopped; the timeout and cluster-delay were 3 s each.
lost-fencing.log: n1 lost its power while it fenced n3; stonith-timeout was 10 s.
lost-sync.log: n1 left and n2 joined at the same time; n3 was the coordinator.
"""
import datetime
import pathlib
import re
import types

import pytest

from tests.cluster.chaos import excuses, faults, history, logtime, nemesis, report, tally
from tests.cluster.chaos.excuses import BUILD, HALF_BUILT, LOST_FENCING, LOST_RESULT, LOST_SYNC, SOLE_COPY, START, Excuse
from tests.cluster.chaos.history import NEVER

pytestmark = pytest.mark.quick

SECOND = 10 ** 6
EPOCH_US = round(datetime.datetime(2026, 12, 28, 2, 16).timestamp()) * SECOND
LAB = types.SimpleNamespace(pid=lambda node: 1)


def captured(name, old="", new=""):
    text = (pathlib.Path(__file__).parent / "captures" / f"{name}.log").read_text("utf-8")
    assert re.search(old, text)
    return re.sub(old, new, text).splitlines()


def in_us(marks):
    return sorted((round(at * SECOND), *rest) for at, *rest in marks)


def build(node, begun, ended):
    return [(begun, node, "build", True), (begun + 1, node, "unfinished", True),
            (ended - 0.1, node, "unfinished", False), (ended, node, "build", False)]


def off(node, since=0, until=1000):
    return [(since, node, "power", False), (until, node, "power", True)]


def found(lines=(), marks=(), replies=(), struck=()):
    """(kind, node, from, to) in seconds.  replies: (second, node, role, term)."""
    ops = [history.Op(1, 1, "watch", ended=at * SECOND, outcome="ok", node=node, role=role, term=term)
           for at, node, role, term in replies]
    return [(one.kind, one.node, one.begun / SECOND, one.ended / SECOND)
            for one in excuses.find(logtime.timed(lines, 2026, EPOCH_US), in_us(marks), ops, struck)]


def silent_run(spans, begin_s, end_s, marks=(), struck=(), nodes=("n1", "n2", "n3")):
    """A run that consists of one silence."""
    return report.Run(1, list(nodes), begin_s * SECOND, end_s * SECOND, 0, [], struck, in_us(marks), [], [],
                      excuses=[Excuse(kind, node, begun * SECOND, ended * SECOND, *standby)
                               for kind, node, begun, ended, *standby in spans])


def counted_s(*args, **more):
    return round(silent_run(*args, **more).slowest_recovery_s(), 1)


def test_pacemaker_s_timeouts_are_found_with_their_times():
    assert found(captured("lost-result")) == [(LOST_RESULT, "n1", 64.472, 70.472)]
    assert found(captured("lost-fencing")) == [(LOST_FENCING, "n3", 80.988, 92.996)]


@pytest.mark.parametrize("later, length_s", [
    ("Finalizing join-2", 30), ("Processing graph 4", 10.404), ("DC role released", 10.404),
    ("Starting Pacemaker controller", 10.404)])
def test_a_lost_request_for_the_cib_is_excused_only_while_its_coordinator_waits(later, length_s):
    (kind, node, begun, ended), = found(captured("lost-sync", "Finalizing join-2", later))
    assert (kind, node, round(begun % 60, 3), round(ended - begun, 3)) == (LOST_SYNC, "n3", 43.333, length_s)


@pytest.mark.parametrize("capture, old, new", [
    pytest.param("lost-result", "action timeout plus cluster-delay",
                 "ignoring because transition not in progress", id="result not awaited"),
    pytest.param("lost-result", "pacemaker-controld", "gausshad", id="logged by the product"),
    pytest.param("lost-fencing", "Node n1 state is now lost", "", id="same membership"),
    pytest.param("lost-fencing", "Fencing did not complete within a total timeout",
                 "Fence agent did not complete", id="hung fence agent"),
    pytest.param("lost-fencing", "id=e4b69ef3 state", "id=0 state", id="another request"),
    pytest.param("lost-sync", "Node n1 is no longer a peer", "", id="CIB of a member"),
])
def test_a_similar_wait_is_not_excused(capture, old, new):
    assert found(captured(capture, old, new)) == []


def test_the_product_s_log_proves_no_start_no_build_and_no_sole_copy():
    lines = captured("restart")
    for words in ("runs as process", "must be rebuilt before commits return", "The standby is rebuilt"):
        assert any(words in line for line in lines)
    assert found(lines) == []


def test_a_start_needs_success_and_a_new_server():
    launches = [(1196.7, "n3", "launch", True), (1190, "n2", "launch", True)]
    assert found(captured("restart"), launches) == [(START, "n3", 1196.016, 1197.028)]
    assert found(captured("restart", "status 0", "status 1"), launches) == []


def test_only_a_build_that_completes_the_data_is_excused():
    whole = build("n1", 40, 50)
    assert found(marks=whole) == [(BUILD, "n1", 40, 50)]
    assert found(marks=whole[:2] + whole[3:]) == []
    assert found(marks=whole[:3]) == []
    assert found(marks=[(0, "n1", "unfinished", False), whole[0], whole[3]]) == []
    assert found(marks=[(30, "n1", "build", True), (35, "n1", "build", False), *whole]) == [(BUILD, "n1", 40, 50)]


def test_a_build_is_excused_only_while_no_other_standby_could_acknowledge():
    both = [(BUILD, "n1", 42, 52), (BUILD, "n2", 44, 55)]
    assert counted_s(both[:1], 39, 55) == 16
    assert counted_s(both[:1], 39, 55, off("n2")) == 6
    assert counted_s(both, 39, 55) == 8
    assert counted_s(both, 39, 54) == 7


def test_a_build_is_excused_only_until_another_standby_has_power():
    run = silent_run([], 39, 55, [*build("n1", 42, 52), *off("n2", 0, 44), (50, "n2", "launch", True)])
    run.excuses = excuses.find([], run.marks, [], [])
    assert run.slowest_recovery_s() == 14


def test_a_start_is_excused_only_if_the_majority_needs_that_node():
    start = [(START, "n3", 96, 97)]
    assert counted_s(start, 90, 100) == 10
    assert counted_s(start, 90, 100, off("n1")) == 9


def test_a_step_that_outlasts_the_silence_excuses_nothing():
    assert counted_s([(LOST_FENCING, "n3", 80, 92)], 70, 90) == 20
    assert counted_s([(BUILD, "n1", 42, 52)], 30, 50, off("n2")) == 20


def test_the_waits_before_and_after_a_step_add_up():
    assert counted_s([(LOST_FENCING, "n3", 80, 92)], 72, 101) == 17


@pytest.mark.parametrize("kind, node, cap_s", [
    (START, "n1", 5), (BUILD, "n1", 20), (LOST_RESULT, "n1", 80), (LOST_FENCING, "n1", 72),
    (LOST_SYNC, "n1", 30), (SOLE_COPY, "n3", 60), (HALF_BUILT, "n3", 60)])
def test_a_long_or_repeated_wait_is_excused_only_up_to_its_cap(kind, node, cap_s):
    assert counted_s([(kind, node, 90, 102)], 100, 300, off("n3")) == 198
    assert counted_s([(kind, node, 100, 290)], 100, 300, off("n3")) == 200 - cap_s
    assert counted_s([(kind, node, at, at + 2) for at in range(100, 290, 2)], 100, 300, off("n3")) == 200 - cap_s


PROMOTED = [(10, "n1", "primary", 2), (29, "n2", "primary", 3), (30, "n3", "standby", 2)]
BEGUN = [(33, "n3", "build", True)]


def test_a_sole_copy_lasts_from_the_promotion_until_another_node_has_its_wal():
    assert found(marks=BEGUN, replies=[*PROMOTED[1:], (64, "n1", "standby", 4)]) == [(SOLE_COPY, "n2", 29, 67)]
    assert found(marks=BEGUN, replies=PROMOTED) == [(SOLE_COPY, "n2", 29, NEVER)]


@pytest.mark.parametrize("marks, replies", [
    pytest.param([], [], id="no rebuild"),
    pytest.param(BEGUN, [(31, "n1", "standby", 3)], id="another standby follows"),
    pytest.param(BEGUN + off("n3", 20, 32), [], id="the rebuilt node was off at the promotion"),
    pytest.param([(33, "n2", "build", True)], [], id="the primary itself is rebuilt"),
])
def test_without_such_evidence_there_is_no_sole_copy(marks, replies):
    assert found(marks=marks, replies=PROMOTED[1:] + replies) == []


def test_only_the_absence_of_the_sole_copy_is_excused():
    copy = [(SOLE_COPY, "n2", 33, 65)]
    assert counted_s(copy, 30, 100, off("n2", 34, 60)) == 40
    assert counted_s(copy, 30, 100, off("n1", 34, 60)) == 70
    assert counted_s(copy, 30, 100, off("n2", 66, 90)) == 70


def test_the_recovery_before_the_loss_of_a_sole_copy_is_limited_and_charged():
    one, = silent_run([(SOLE_COPY, "n2", 33, 65)], 14, 65, off("n2", 34, 60)).tallies()
    assert (one.raw_s, one.counted_s, one.excused_s) == (51, 20, 46)


@pytest.mark.parametrize("marks, replies, ended", [
    pytest.param([], [(40, "n2", "primary", 2)], NEVER, id="its primary returns"),
    pytest.param([], [(40, "n3", "primary", 3)], 40, id="another is promoted"),
    pytest.param(build("n1", 21, 29), [], 29, id="it was rebuilt"),
])
@pytest.mark.parametrize("kind", [faults.HalfBuilt, faults.DamagedWal])
def test_a_standby_is_half_built_from_the_fault_on(kind, marks, replies, ended):
    fault = kind(LAB, "n1", None, "n2")
    struck = [nemesis.Done("", "", 20 * SECOND, fault=fault, lasts=False)]
    assert HALF_BUILT not in [one[0] for one in found((), marks, replies, struck)]
    fault.has_struck = True
    assert found((), marks, replies, struck)[0] == (HALF_BUILT, "n2", 20, ended)


def test_a_half_built_standby_is_excused_only_without_its_source():
    half = [(HALF_BUILT, "n2", 20, NEVER, "n1")]
    assert counted_s(half, 30, 100, off("n3", 30, 90)) == 70
    assert counted_s(half, 30, 100, off("n2", 30, 90)) == 10
    assert counted_s(half, 30, 100, off("n2", 30, 90), nodes=("n1", "n2", "n3", "n4", "n5")) == 70


@pytest.mark.parametrize("kind, killed_s, reply, expected", [
    (faults.PostmasterKill, 8, (7.8, "n3", "primary"), (12, 8)),
    (faults.Crash, 17, (16.8, "n3", "primary"), (17, 17)),
    (faults.PostmasterKill, 8, (7.8, "n3", "standby"), (20, 0)),
    (faults.PostmasterKill, 8, (7.8, "n2", "primary"), (20, 0)),
    (faults.PostmasterKill, 8, (6.5, "n3", "primary"), (20, 0)),
    (faults.PostmasterKill, 0.2, (0.1, "n3", "primary"), (20, 0)),
    (faults.KeeperKill, 8, (7.8, "n3", "primary"), (20, 0)),
])
def test_a_recovery_begins_anew_only_if_a_fault_kills_its_primary(kind, killed_s, reply, expected):
    struck = [nemesis.Done("", "", killed_s * SECOND, fault=kind(LAB, "n3", None), lasts=False)]
    run = silent_run([], 0, 20, struck=struck)
    run.ops = [history.Op(1, 1, "watch", ended=reply[0] * SECOND, outcome="ok", node=reply[1], role=reply[2])]
    one, = run.tallies()
    assert (one.counted_s, one.excused_s, one.raw_s) == (*expected, 20)


def test_a_majority_is_counted_among_the_members():
    struck = [nemesis.Done("", "", begun * SECOND, healed * SECOND, fault=kind(LAB, "n4", None), lasts=False)
              for kind, begun, healed in ((faults.NodeRemoval, 10, 15), (faults.NodeAddition, 35, 40))]
    four = ("n1", "n2", "n3", "n4")
    assert counted_s([], 0, 60, off("n1") + off("n4"), struck, four) == 30
    assert counted_s([], 0, 60, off("n1") + off("n2"), struck, four) == 0


def test_the_raw_outage_is_limited_whatever_is_excused():
    spans = [(LOST_RESULT, "n1", 0, 80), (LOST_FENCING, "n1", 80, 110)]
    assert silent_run(spans, 0, 120).excesses() == []
    assert counted_s(spans, 0, 121) == 11
    assert silent_run(spans, 0, 121).excesses() == ["a majority did not serve for 121.0 s, and the limit is 120 s"]


def test_the_excused_seconds_of_all_silences_are_limited_together():
    one, = silent_run([(LOST_RESULT, "n1", 0, 61)], 0, 65).tallies()
    assert tally.excesses([one]) == []
    assert tally.excesses([one, one]) == ["the excused waits add up to 122.0 s, and the limit is 120 s"]


def test_the_report_names_the_excuse_and_the_rest():
    text = report.text(silent_run([(LOST_RESULT, "n1", 64, 70)], 60, 80))
    assert f"excused for 6.0 s: {LOST_RESULT} n1\n      without the waits for these: 14.0 s" in text
    assert "the longest outage 20.0 s, the slowest recovery 14.0 s, excused 6.0 s in all" in text
