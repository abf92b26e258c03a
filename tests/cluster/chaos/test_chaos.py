# SPDX-License-Identifier: GPL-2.0-or-later
"""Some fixed runs of the chaos test."""
import pytest

from tests.cluster.chaos import excuses, report, tally
from tests.cluster.chaos.run import Chaos, by_seed
from tests.cluster.chaos.schedule import Strike
from tests.harness import speed

pytestmark = pytest.mark.rotating

SHORT_S = 45
# The pool meets a power cut, and three nodes a crash.  While the fourth joins, a standby replays
# slowly and the primary loses power.
CHANGES = (Strike(1, "PowerOff", "primary", 8), Strike(10, "NodeRemoval", "standby", 11),
           Strike(15, "Crash", "primary", 25), Strike(28, "NodeAddition", "removed", 29),
           Strike(30, "SlowReplay", "sync", 44), Strike(38, "PowerOff", "primary", 46))


def play(chaos):
    result = chaos.run()
    print(f"{report.text(result)}kept in {chaos.directory}")
    assert (result.violations(), result.error, result.excesses()) == ([], "", [])
    assert result.counts()["acknowledged writes"] > 100
    return result


def play_short(seed, *words):
    """The seed's plan must have these faults."""
    result = play(by_seed(seed, SHORT_S))
    assert set(words) <= {one.word for one in result.faults if not one.error}
    speed.limit(result.slowest_recovery_s(), tally.RECOVERY_S, "the slowest recovery")
    return result


@pytest.mark.speed
def test_nothing_that_must_not_be_is_found_of_a_pair_with_fence_gaussha():
    result = play_short(3972, "power off", "crash with a dump")
    assert (len(result.nodes), result.title) == (2, ", fence_gaussha")


@pytest.mark.speed
def test_nothing_that_must_not_be_is_found_of_three_nodes_with_power_fencing():
    result = play_short(265, "power off", "data half built", "slow replay")
    assert (len(result.nodes), result.title) == (3, "")
    # The host has seen the evidence that these excuses need.
    assert {excuses.START, excuses.BUILD} <= {one.kind for one in result.excuses}


@pytest.mark.release
@pytest.mark.alone
def test_four_nodes_recover_in_time_while_one_leaves_and_joins():
    result = play(Chaos(920, SHORT_S, 4, plan=CHANGES, title=", a node leaves and joins"))
    assert [one.error for one in result.faults] == [""] * len(CHANGES)
    assert result.slowest_recovery_s() <= tally.RECOVERY_S
