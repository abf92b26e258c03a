# SPDX-License-Identifier: GPL-2.0-or-later
"""Whose time it is until an old primary streams again."""
import pytest

from tests.bench import rejoin, waterfall
from tests.bench.rejoin import Sample

pytestmark = pytest.mark.quick


def test_after_a_boot_every_wait_since_the_start_action_is_ours():
    samples = [Sample(0), Sample(1000), Sample(3000, is_starting=True), Sample(3100), Sample(3200, {1}),
               Sample(5000, {1}, has_diverged=True), Sample(5400, {1}, has_diverged=True, is_stopping=True),
               Sample(7000, is_stopping=True), Sample(7100, is_building=True), Sample(11000),
               Sample(11300, {2}), Sample(13000, {2})]
    assert waterfall.by_owner(rejoin.steps(samples, 0)) == {
        "Pacemaker": 3000, "GaussHA": 1000, "openGauss": 9000}


def test_after_a_crash_the_time_begins_with_the_signal():
    samples = [Sample(0, {1}), Sample(50, {1}), Sample(900, {1, 2}), Sample(8000), Sample(9000, {3}),
               Sample(9500, {3})]
    assert rejoin.steps(samples, 500) == [
        waterfall.Step(*rejoin.DUMP, 0, 7500), waterfall.Step(*rejoin.BETWEEN, 7500, 1000),
        waterfall.Step(*rejoin.SERVER, 8500, 500)]
