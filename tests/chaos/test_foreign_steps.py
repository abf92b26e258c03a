# SPDX-License-Identifier: GPL-2.0-or-later
"""Which waits are excused, by lines that were captured in the lab with Pacemaker 2.1.5.

builds.log: both standbys were left half built.
repeated-build.log: n3's source lost its power, on openGauss 5.0.3.
restart.log: seed 302; n3 is promoted again and waits for n2's build, while n1 boots.
lost-result.log: n1's controller was stopped; the timeout and cluster-delay were 3 s each.
lost-fencing.log: n1 lost its power while it fenced n3; stonith-timeout was 10 s.
"""
import datetime
import pathlib
import re

import pytest

from tests.chaos import foreign_steps, report
from tests.chaos.foreign_steps import BUILD, LOST_FENCING, LOST_RESULT, START

pytestmark = pytest.mark.quick

SECOND = 10 ** 6
EPOCH_US = round(datetime.datetime(2026, 12, 28, 2, 16).timestamp()) * SECOND


def steps(capture, old="", new=""):
    text = (pathlib.Path(__file__).parent / "captures" / f"{capture}.log").read_text("utf-8")
    assert re.search(old, text)
    return foreign_steps.find(re.sub(old, new, text).splitlines(), 2026, EPOCH_US)


def spans(found):
    return [(step.name, step.node, step.begun / SECOND, step.ended / SECOND) for step in found]


def silent_run(found, begin_s, end_s, off=()):
    """A run of three nodes that consists of one silence."""
    return report.Run(1, ["n1", "n2", "n3"], begin_s * SECOND, end_s * SECOND, 0, [], [],
                      [(0, node, "power", False) for node in off], [], [], steps=found)


def needless_s(*args, **more):
    run = silent_run(*args, **more)
    return round(run.needless_s(run.begun, run.ended), 1)


def test_each_step_is_found_with_its_times():
    assert spans(steps("builds")) == [(BUILD, "n1", 42.468, 52.812), (BUILD, "n2", 44.024, 54.736)]
    assert spans(steps("lost-result")) == [(LOST_RESULT, "n1", 64.472, 70.472)]
    assert spans(steps("lost-fencing")) == [(LOST_FENCING, "n3", 80.988, 92.996)]


@pytest.mark.parametrize("capture, old, new", [
    pytest.param("builds", "unset", "", id="unfinished build"),
    pytest.param("repeated-build", r"\[597\] info: The standby", "", id="build that was ended"),
    pytest.param("lost-result", "action timeout plus cluster-delay",
                 "ignoring because transition not in progress", id="result not awaited"),
    pytest.param("lost-fencing", "Node n1 state is now lost", "", id="same membership"),
    pytest.param("lost-fencing", "Fencing did not complete within a total timeout",
                 "Fence agent did not complete", id="hung fence agent"),
    pytest.param("lost-fencing", "id=e4b69ef3 state", "id=0 state", id="another request"),
])
def test_a_similar_wait_is_no_step(capture, old, new):
    assert steps(capture, old, new) == []


def test_the_waits_before_and_after_a_build_are_no_part_of_it():
    step, = steps("repeated-build")
    assert (step.name, step.node, (step.ended - step.begun) / SECOND) == (BUILD, "n3", 12.432)


def test_of_a_repeated_build_only_the_last_try_is_a_step():
    assert spans(steps("builds", "n2 opengauss", "n1 opengauss")) == [(BUILD, "n1", 44.024, 52.812)]


def test_a_build_is_excused_only_while_no_other_standby_could_acknowledge():
    both = steps("builds")
    assert needless_s(both[:1], 39, 55) == 16
    assert needless_s(both[:1], 39, 55, off=["n2"]) == 5.7
    assert needless_s(both, 39, 55) == 7.2
    assert needless_s(both, 39, 54) == 6.2


def test_a_build_is_excused_if_the_primary_has_logged_that_commits_need_it():
    assert needless_s(steps("restart"), 1200, 1217) == 5.7
    assert needless_s(steps("restart", "n2 must be rebuilt", "n1 must be rebuilt"), 1200, 1217) == 17


def test_only_a_successful_start_of_a_server_is_a_step():
    assert spans(steps("restart"))[:2] == [(START, "n3", 1196.016, 1197.028),
                                           (START, "n2", 1196.08, 1197.592)]
    for old, new in (("status 0", "status 1"), ("runs as process", "")):
        assert [step.name for step in steps("restart", old, new)] == [BUILD]


def test_a_start_is_excused_only_if_the_majority_needs_that_node():
    start = steps("restart")[:1]
    assert needless_s(start, 1190, 1200) == 10
    assert needless_s(start, 1190, 1200, off=["n1"]) == 9


def test_a_step_that_outlasts_the_silence_excuses_nothing():
    assert needless_s(steps("lost-fencing"), 70, 90) == 20
    assert needless_s(steps("builds"), 30, 50) == 20


@pytest.mark.parametrize("name, seconds, excused_s", [
    (START, [(100, 102)], 2), (START, [(100, 160)], 5), (START, [(90, 104)], 4),
    (START, [(100, 103), (110, 113), (120, 123)], 5),
    (BUILD, [(100, 111)], 11), (BUILD, [(100, 160)], 20), (BUILD, [(100, 115), (120, 135)], 20),
    (LOST_RESULT, [(100, 180)], 80),
])
def test_slow_or_repeated_starts_and_builds_are_excused_only_in_part(name, seconds, excused_s):
    found = [foreign_steps.Step(name, "n1", begun * SECOND, ended * SECOND) for begun, ended in seconds]
    assert needless_s(found, 100, 200) == 100 - excused_s


def test_the_waits_before_and_after_a_step_add_up():
    assert silent_run(steps("lost-fencing"), 75, 100).needless_silences() == []
    assert silent_run(steps("lost-fencing"), 72, 101).needless_silences() == [
        (72 * SECOND, 101 * SECOND)]


def test_the_report_names_the_step_and_the_rest():
    text = report.text(silent_run(steps("lost-result"), 60, 80))
    assert f"4.5 to 10.5 s: {LOST_RESULT} n1\n      without the waits for these: 14.0 s" in text
