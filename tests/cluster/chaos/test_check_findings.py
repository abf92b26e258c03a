# SPDX-License-Identifier: GPL-2.0-or-later
"""Each direction of the check of findings fails when it should, and only then."""
import pytest

from tests.cluster.chaos.check_findings import Reading, check

pytestmark = pytest.mark.quick

S = 10 ** 6


def readings(until_s, absent=(), findings=(), has_primary=True, from_s=0, process="7"):
    return [Reading(second * S, ("n1", process), has_primary, frozenset(absent),
                    frozenset(findings)) for second in range(from_s, until_s, 3)]


def kinds(*arguments):
    return {one.kind for one in check(*arguments)}


def test_a_standby_that_is_absent_for_long_needs_a_finding_that_names_it():
    assert kinds(readings(60, ["n2"])) == {"no finding"}
    assert kinds(readings(60, ["n2"], [("standby_no_stream", "n3")])) == {"no finding"}
    assert kinds(readings(60, ["n2"], [("wal_kept", "n2")])) == {"no finding"}
    assert kinds(readings(60, ["n2"], [("node_offline", "n2")])) == set()
    assert kinds(readings(40, ["n2"])) == set()


def test_a_restarted_keeper_begins_to_count_again():
    assert kinds(readings(30, ["n2"]) + readings(60, ["n2"], from_s=30, process="8")) == set()


def test_a_long_time_without_a_primary_needs_a_finding():
    assert kinds(readings(60, has_primary=False)) == {"no finding"}
    assert kinds(readings(60, findings=[("no_primary", "")], has_primary=False)) == set()


def test_a_whole_cluster_has_no_finding_about_results():
    stale = readings(20, findings=[("standby_no_stream", "n2")])
    assert kinds(stale) == {"false finding"}
    assert kinds(stale, [(0, 15 * S)]) == set()
    assert kinds(stale, [(0, None)]) == set()
    assert kinds(readings(20)) == set()
