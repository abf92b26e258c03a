# SPDX-License-Identifier: GPL-2.0-or-later
"""The faults of the storage: their plans, their order, and what is demanded of them."""
import dataclasses
from unittest import mock

import pytest

from tests.cluster.chaos import check_storage, faults, history, nemesis, schedule
from tests.cluster.chaos.check_storage import Restored
from tests.harness.stage import LabError

pytestmark = pytest.mark.quick

SECOND = 10 ** 6
KINDS = {kind.__name__ for kind in faults.OF_STORAGE}


def of_storage(*args, **options):
    return sorted(one.kind for one in schedule.make(*args, **options) if one.kind in KINDS)


def test_a_long_run_damages_wal_once_and_a_short_one_never():
    for seed in range(1, 7):
        assert of_storage(seed, 300) == ["Backup", "Backup", "DamagedWal", "DiskStall"]
        assert of_storage(seed, 239) == of_storage(seed, 300, regions=True) == []


def test_the_full_run_of_the_tests_does_not_pause():
    assert of_storage(301, 300) == []


def test_the_other_strikes_of_a_seed_do_not_depend_on_those_of_the_storage():
    for seed in range(50):
        plan = schedule.make(seed, 300, nodes=4)
        with mock.patch.object(schedule, "storage_faults", return_value=[]):
            assert [one for one in plan if one.kind not in KINDS] == schedule.make(seed, 300, nodes=4)


def test_no_strike_comes_between_an_aimed_one_and_its_cause():
    for seed in range(200):
        plan = schedule.make(seed, 300)
        assert not any(one.kind in KINDS and after.aim for one, after in zip(plan, plan[1:]))


def test_a_stall_hits_a_whole_cluster_and_the_next_fault_waits_for_its_end():
    lab = mock.Mock(nodes=lambda: ["n1"], is_frozen=lambda node: False)
    plan = [schedule.Strike(0, "PowerOff", "any", history.NEVER), schedule.Strike(0, "DiskStall", "any", 0.01),
            schedule.Strike(0, "KeeperKill", "any", 0)]
    whole = []
    struck = nemesis.Nemesis(lab, plan, mock.Mock(choice=min), lambda: ("n1", ""), wait_members=(
        lambda absent: whole.append([bool(one.healed) for one in struck.done])))
    with mock.patch("tests.cluster.chaos.faults.Frozen") as frozen, mock.patch.object(nemesis, "Sayings"):
        struck.run()
    assert whole == [[True], [True, True]]
    assert [one.word for one in struck.done] == ["power off", "all disks stall", "keeper killed"]
    frozen.return_value.thaw.assert_called_once()


def test_a_stall_that_fails_thaws_the_disks_that_it_froze():
    first = mock.Mock()
    stall = faults.DiskStall(mock.Mock(nodes=lambda: ["n1", "n2"]), "n1", None)
    with mock.patch("tests.cluster.chaos.faults.Frozen", side_effect=[first, LabError("n2 is off")]):
        with pytest.raises(LabError):
            stall.strike()
    stall.heal()
    first.thaw.assert_called_once()


@pytest.mark.parametrize("mark, words", [
    ((30, "n1", "vip", False), ["all disks stalled, and n1 lost the address"]),
    ((55, "n1", "launch", True), ["all disks stalled, and n1 got a new server"]),
    ((30, "n2", "launch", True), []),
    ((15, "n1", "launch", True), []),
    ((61, "n1", "vip", False), []),
])
def test_the_primary_stays_from_a_stall_until_the_next_fault(mark, words):
    struck = [nemesis.Done("", "", begun * SECOND, healed * SECOND, fault=kind(mock.Mock(), "n2", None))
              for kind, begun, healed in ((faults.DiskStall, 20, 50), (faults.PowerOff, 60, 70))]
    marks = [(0, "n1", "vip", True), (0, "n2", "vip", False), (mark[0] * SECOND, *mark[1:])]
    assert [one.sentence for one in check_storage.check_stalls(struck, marks, 99 * SECOND)] == words


@pytest.mark.parametrize("change, words", [
    ({}, None),
    ({"rows": frozenset({(1, 1)})}, "lacks 1 of the rows before its time, first transfer 3 of session 1"),
    ({"total": 990}, "has 990 in its accounts, not 1000"),
    ({"error": "it is corrupt"}, "cannot be restored: it is corrupt"),
])
def test_a_valid_backup_has_what_was_acknowledged_before_its_time(change, words):
    ops = [history.Op(1, seq, kind, ended=ended * SECOND, outcome=outcome) for seq, kind, ended, outcome in (
        (1, "append", 1, "ok"), (2, "append", 2, "unknown"), (3, "transfer", 3, "ok"), (4, "scan", 4, "ok"),
        (5, "append", 11, "ok"))]
    backup = dataclasses.replace(Restored("B1", 10 * SECOND, frozenset({(1, 1), (1, 3)}), 1000), **change)
    found = check_storage.check_backups([backup], ops, 1000)
    assert [words in one.sentence for one in found] == ([True] if words else [])
