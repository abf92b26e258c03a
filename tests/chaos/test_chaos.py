# SPDX-License-Identifier: GPL-2.0-or-later
"""Some fixed seeds of the chaos test."""
import pytest

from tests.chaos import report
from tests.chaos.run import RUN_S, by_seed
from tests.harness import speed

pytestmark = pytest.mark.rotating

SHORT_S = 45
# The default of make chaos, and seeds that have led to long silences.
FULL_SEEDS = (1, 301, 302, 305, 306, 307)


def play(seed, duration, nodes=0):
    chaos = by_seed(seed, duration, nodes)
    result = chaos.run()
    print(f"{report.text(result)}kept in {chaos.directory}")
    assert (result.violations(), result.trouble) == ([], "")
    assert result.counts()["acknowledged writes"] > 100
    return result


def test_nothing_that_must_not_be_is_found_of_a_pair_with_fence_gaussha():
    result = play(348, SHORT_S)
    assert (len(result.nodes), result.title) == (2, ", fence_gaussha")


def test_nothing_that_must_not_be_is_found_of_three_nodes_with_power_fencing():
    result = play(265, SHORT_S)
    assert (len(result.nodes), result.title) == (3, "")


@pytest.mark.release
@pytest.mark.speed
@pytest.mark.parametrize("seed", FULL_SEEDS)
def test_a_full_run_has_no_violation_and_no_needless_silence(seed):
    result = play(seed, RUN_S, nodes=3)
    for begin, end, _ in result.long_silences():
        speed.limit(result.needless_s(begin, end), report.RECOVERY_S,
                    f"needless part of the silence at {result.seconds(begin):.1f} s")
