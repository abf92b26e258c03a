# SPDX-License-Identifier: GPL-2.0-or-later
"""The runner and the checks of the unit tests report every kind of failure."""
import os
import subprocess

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick

FAILING = {
    "numbers": ("CHECK_EQ(~0ull, ~0ull - 1);", "18446744073709551615 == 18446744073709551614"),
    "texts": (r'CHECK_STR("a\n", "a");', r'false: "a\n" equals "a"'),
    "parts": ('CHECK_LACKS("abc", "b");', 'true: "abc" contains "b"'),
    "bytes": ('CHECK(IS_LT(1, 2) && IS_MEM("ab", "ac", 2));', "from byte 1, 62 equals 63"),
    "crashes": ("raise(SIGKILL);", "killed: Killed"),
    "exits": ("exit(0);", "exited with status 0"),
    "leaks": ('for (int i = 0; i < 9; i++) CHECK(malloc(9) != NULL);', "LeakSanitizer"),
    "fails_first": ('CHECK(0); check_skip("late");', "failed: 0"),
}
OTHERS = {
    "counts_once": "CHECK_EQ(++count, 1);",
    "counts_again": "CHECK_EQ(++count, 1);",
    "needs_tools": "check_need_tools();",
    "is_slow": "CHECK_SPEED(7, 5);",
}


@pytest.fixture(scope="module")
def units(tmp_path_factory):
    program = tmp_path_factory.mktemp("runner") / "cases"
    bodies = {**{name: body for name, (body, _) in FAILING.items()}, **OTHERS}
    lines = ["#include <signal.h>", "#include <stdlib.h>", '#include "tests/unit/check.h"', "static int count;",
             *(f"static void {name}(void) {{ {body} }}" for name, body in bodies.items()),
             f"CHECK_CASES({', '.join(bodies)})"]
    subprocess.run(["cc", "-D_GNU_SOURCE", "-I.", "-fsanitize=address", "-o", program, "tests/unit/check.c",
                    "tests/unit/runner.c", "-xc", "-"], input="\n".join(lines), text=True, cwd=CHECKOUT, check=True)

    def run(words, *options, speed=""):
        done = subprocess.run([f"{CHECKOUT}/tests/units", *options, "--only", words, program], text=True,
                              capture_output=True, env={**os.environ, "SPEED": speed}, check=False)
        return done.returncode, done.stdout + done.stderr
    return run


@pytest.mark.parametrize("name", FAILING)
def test_a_failure_names_the_case_and_the_values(units, name):
    status, printed = units(name)
    first, *_, last = printed.splitlines()
    assert (status, first, last) == (1, f"FAILED <stdin>:{name}", "0 passed, 1 failed")
    assert FAILING[name][1] in printed


def test_cases_share_no_state(units):
    assert units("counts") == (0, "2 passed, 0 failed\n")


def test_skipped_cases_are_counted(units):
    assert units("once tools") == (0, "2 passed, 0 failed\n")
    assert units("once tools", "--self-contained") == (0, "1 passed, 0 failed, 1 skipped\n")


def test_a_word_that_matches_nothing_is_an_error(units):
    assert units("counts typo") == (2, 'units: no case has "typo" in its name\n')


def test_limits_on_time_count_only_on_request(units):
    assert units("is_slow") == (0, "1 passed, 0 failed\n")
    assert "false: 7 < 5\n0 passed, 1 failed" in units("is_slow", speed="1")[1]
