# SPDX-License-Identifier: GPL-2.0-or-later
"""CI's choice of further cases."""
import fnmatch
import os
import pathlib
import subprocess

import pytest

from tests import CHECKOUT
from tests.harness import ci_choice
from tests.harness.ci_choice import FAILED, Case, choose
from tests.harness.results import Result

pytestmark = pytest.mark.quick


def name(suite, case="a"):
    return f"tests/cluster/test_{suite}.py::Group::test_{case}"


def chosen(suites, patterns=(), passed=None, budget_s=30, salt=0):
    """Each suite is a letter, and has one case of 10 s."""
    passed = {name(suite): when for suite, when in (passed or {}).items()}
    names = choose([Case(name(suite), 10) for suite in suites], patterns, passed, budget_s, salt)
    return "".join(sorted(map(ci_choice.suite_of, names)))


def test_changed_subjects_come_first_but_leave_room_for_the_oldest():
    passed = dict(zip("abcdef", range(1, 7)))
    assert chosen("abcdef", (), passed) == "abc"
    assert chosen("abcdef", ["f"], passed) == "abf"
    assert chosen("abcdef", ["[def]"], passed) == "ade"


def test_a_failed_case_is_repeated_and_a_new_one_precedes_old_ones():
    assert chosen("abcd", ["[ab]"], {"a": 1, "b": 2, "d": FAILED}) == "acd"


def test_without_a_history_the_days_reach_all_cases():
    assert set("".join(chosen("abcdefghi", salt=day) for day in range(20000, 20030))) == set("abcdefghi")


def test_a_long_group_is_split_and_a_long_case_still_runs():
    many = [Case(name("many", number), 10) for number in range(9)]
    assert choose(many, (), {}, 60, 0) == {name("many", number) for number in range(3)}
    assert choose([Case(name("long"), 50)], (), {}, 60, 0) == {name("long")}


def test_a_set_up_is_paid_in_full_and_only_once():
    shared = [Case(name("shared", number), 1, 20) for number in range(3)]
    assert choose(shared, ["shared"], {}, 20, 0) == set()
    assert choose(shared, ["shared"], {}, 46, 0) == {case.name for case in shared}


def test_the_budget_holds_when_everything_has_changed():
    assert len(chosen("abcdefghi", ["*"])) == 3


def test_a_file_selects_the_suites_of_its_nearest_folder():
    table = {"keeper": ["keeper"], "keeper/lease": ["lease"], "tests/cluster/chaos": ["chaos"]}
    assert ci_choice.patterns_for(["keeper/lease/a.c", "README.md"], table) == {"lease"}
    assert ci_choice.patterns_for(["keeper/new/a.c", "tests/cluster/chaos/test_x.py"], table) == {"keeper", "x"}


def test_only_a_green_run_moves_the_commit_from_which_changes_count(tmp_path):
    file, good, bad = tmp_path / "cache/history", Result("passed", 1, "rotating"), Result("failed", 1, "release")
    a, b, c = map(name, "abc")
    ci_choice.note_run(file, {a: good, b: good}, "first", 5)
    ci_choice.note_run(file, {b: bad, c: good}, "second", 6)
    assert ci_choice.read_history(file) == ({a: 5, b: FAILED, c: 6}, "first")


def test_the_history_drops_what_ci_does_not_choose_but_heeds_its_failure(tmp_path):
    file, (a, b) = tmp_path / "history", map(name, "ab")
    file.write_text(f"first\tcommit\n-1\tmake lint\n5\t{a}\n5\t{b}\n")
    assert ci_choice.read_history(file).passed == {"make lint": FAILED, a: 5, b: 5}
    ci_choice.note_run(file, {b: Result("passed", 1, "smoke"), "make check": Result("failed", 0, "")}, "second", 6)
    assert ci_choice.read_history(file) == ({a: 5}, "first")


def test_changes_count_from_the_green_commit_or_else_for_a_day(tmp_path):
    subprocess.run(["git", "init", "-q", tmp_path], check=True)
    for file, hour in (("old", 0), ("green", 30), ("new", 31)):
        (tmp_path / file).touch()
        subprocess.run(f"git add {file} && git -c user.name=a -c user.email=a@localhost commit -qm {file}",
                       shell=True, cwd=tmp_path, check=True,
                       env={**os.environ, "GIT_COMMITTER_DATE": f"@{20000 * 86400 + hour * 3600} +0000"})
    assert ci_choice.changes("HEAD~", tmp_path) == (["new"], 20001)
    for unknown in ("", "0" * 40):
        assert ci_choice.changes(unknown, tmp_path) == (["new", "green"], 20001)


def test_the_subjects_name_existing_suites_and_every_folder_of_the_product():
    top, table = pathlib.Path(CHECKOUT), ci_choice.subjects()
    suites = [ci_choice.suite_of(file.name) for file in top.glob("tests/**/test_*.py")]
    assert [folder for folder in table if not (top / folder).is_dir()] == []
    assert [pattern for patterns in table.values() for pattern in patterns
            if not fnmatch.filter(suites, pattern)] == []
    sources = [file.relative_to(top) for depth in ("*/*.c", "*/*/*.c") for file in top.glob(depth)]
    assert [file for file in sources if not file.parts[0].startswith(("build", "tests"))
            and not ci_choice.patterns_for([file], table)] == []
