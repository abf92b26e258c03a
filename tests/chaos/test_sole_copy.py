# SPDX-License-Identifier: GPL-2.0-or-later
"""Which waits for a lost primary are excused, by lines that were captured in the lab.

sole-copy.log: n2 was promoted and lost its power while n3, its only standby, was rebuilt.
n1 and n3 waited for it for 26 s.
"""
import datetime
import pathlib
import types

import pytest

from tests.chaos import faults, foreign_steps, nemesis, report, sole_copy
from tests.chaos.sole_copy import SoleCopy

pytestmark = pytest.mark.quick

SECOND = 10 ** 6
EPOCH_US = round(datetime.datetime(2026, 12, 29, 12, 21).timestamp()) * SECOND
LINES = (pathlib.Path(__file__).parent / "captures/sole-copy.log").read_text("utf-8").splitlines()


def copies(lines=LINES):
    return sole_copy.find(lines, 2026, EPOCH_US)


def silent_run(found, off, since_s, until_s):
    """Three nodes are silent from second 30 to 100, and one is off for a while."""
    marks = [(since_s * SECOND, off, "power", False), (until_s * SECOND, off, "power", True)]
    return report.Run(1, ["n1", "n2", "n3"], 30 * SECOND, 100 * SECOND, 0, [], [], marks, [], [],
                      copies=found)


def needless_s(*args):
    run = silent_run(*args)
    return round(run.needless_s(run.begun, run.ended), 1)


def test_it_lasts_from_the_warning_until_a_new_rule_is_recorded_alone():
    assert copies() == [SoleCopy("n2", 33246000, 64862000)]


def test_it_does_not_end_before_the_record_has_changed():
    assert copies([line for line in LINES if "rule: recorded" not in line]) == [
        SoleCopy("n2", 33246000)]


def test_without_the_warning_nothing_is_excused():
    found = copies([line for line in LINES if "until then n2 alone" not in line])
    assert needless_s(found, "n2", 34, 60) == 70


def test_the_clock_starts_again_when_that_node_returns():
    assert needless_s(copies(), "n2", 34, 60) == 40


def test_the_loss_of_another_node_is_not_excused():
    assert needless_s(copies(), "n1", 34, 60) == 70


def test_a_later_loss_of_that_node_is_not_excused():
    assert needless_s(copies(), "n2", 66, 90) == 70


@pytest.mark.parametrize("off, steps, changes, seconds", [
    pytest.param("n3", [], [], 70, id="its primary could rebuild it"),
    pytest.param("n2", [], [], 10, id="its primary is off"),
    pytest.param("n2", [], [(40 * SECOND, "n3", {"is_primary": True})], 60, id="another is promoted"),
    pytest.param("n2", [foreign_steps.Step(foreign_steps.BUILD, "n1", 21 * SECOND, 29 * SECOND)], [], 70,
                 id="it was rebuilt"),
])
def test_a_half_built_node_is_excused_only_without_a_source(off, steps, changes, seconds):
    fault = faults.HalfBuilt(types.SimpleNamespace(pid=lambda node: 1), "n1", None)
    fault.has_struck, fault.primary = True, "n2"
    run = silent_run([], off, 30, 90)
    run.faults = [nemesis.Done("", "", 20 * SECOND, fault=fault, lasts=False)]
    run.steps, run.changes = steps, changes
    assert run.needless_s(run.begun, run.ended) == seconds


def test_the_report_names_the_node():
    assert ("from 3.2 s only n2 had all commits, because its standbys had to be rebuilt\n"
            "      without the waits for these: 40.0 s"
            ) in report.text(silent_run(copies(), "n2", 34, 60))
