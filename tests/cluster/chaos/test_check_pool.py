# SPDX-License-Identifier: GPL-2.0-or-later
"""When a worker of the pool hangs, and when that is excused."""
import pytest

from tests.cluster.chaos import check_pool, nemesis
from tests.harness.applications import Line

pytestmark = pytest.mark.quick

SECOND = 10 ** 6
MOVED = [(20 * SECOND, "n1", "vip", False)]


def lines(*times_ms):
    return [Line(ms, "0", "", "") for ms in times_ms]


def kinds(commits=range(10000, 20000, 200), errors=(), served=range(25, 70), marks=MOVED, faults=()):
    """By default it commits for 10 s, and is silent after the power cut at second 20."""
    hangs = check_pool.hangs(lines(*commits), lines(*errors), 1, 0, served)
    struck = [nemesis.Done("", "", begun * SECOND, healed * SECOND) for begun, healed in faults]
    return [one.kind + "?" * one.warning for one in check_pool.check(hangs, marks, struck)]


def test_a_worker_without_a_reply_or_an_error_hangs():
    assert kinds() == ["pool hangs"]
    assert kinds(errors=[40000]) == []


def test_only_seconds_with_service_count():
    assert kinds(served=[*range(0, 20), *range(200, 240)]) == []


def test_a_connection_that_the_nodes_could_not_share_is_excused():
    assert kinds(errors=[17500]) == ["pool hangs?"]
    assert kinds(commits=[*range(10000, 16000, 200), 19000, 19200]) == ["pool hangs?"]
    assert kinds(faults=[(11, 30)]) == ["pool hangs?"]


def test_three_calm_seconds_end_that_excuse():
    assert kinds(errors=[16500]) == ["pool hangs"]
    assert kinds(faults=[(14, 30)]) == ["pool hangs"]


def test_nothing_is_excused_if_the_address_has_stayed():
    assert kinds(errors=[17500], marks=[]) == ["pool hangs"]
