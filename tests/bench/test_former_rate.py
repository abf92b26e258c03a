# SPDX-License-Identifier: GPL-2.0-or-later
"""When the benchmark regards a pool as recovered."""
import pytest

from tests.harness.applications import former_rate_at

pytestmark = pytest.mark.quick

FAULT_MS = 5000
# A few commits still succeed while the fault is being caused.
BEFORE = [*range(0, FAULT_MS + 100, 20)]


def test_a_whole_pool_counts_from_its_first_commit():
    assert former_rate_at([*BEFORE, *range(9000, 15000, 20)], FAULT_MS) == 9000


def test_half_a_pool_does_not_count():
    half = [*BEFORE, *range(9000, 15000, 40)]
    assert former_rate_at(half, FAULT_MS) is None
    assert 14500 < former_rate_at([*half, *range(15000, 20000, 20)], FAULT_MS) <= 15000
