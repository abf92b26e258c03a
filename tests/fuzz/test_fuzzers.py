# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs each fuzzer for $FOR seconds, or by default on a fixed number of inputs from a fixed
seed, without the corpus of earlier runs.  A failing input is kept in build-fuzz/found/."""
import os
import pathlib

import pytest

from tests.harness.programs import CHECKOUT, succeeds

pytestmark = [pytest.mark.analyser, pytest.mark.timeout(0)]

BUILT = f"{CHECKOUT}/build-fuzz"
FUZZERS = sorted(source.stem for source in pathlib.Path(__file__).parent.glob("fuzz_*.c"))


def options(name):
    seconds = os.environ.get("FOR", "seeded")
    if seconds == "seeded":
        return ["-seed=1", "-runs=10000"]
    corpus = f"{BUILT}/corpus/{name}"
    os.makedirs(corpus, exist_ok=True)
    return [corpus, f"-max_total_time={int(seconds)}", "-timeout=5"]


@pytest.mark.parametrize("name", FUZZERS)
def test_no_input_breaks_the_parser(name):
    os.makedirs(f"{BUILT}/found", exist_ok=True)
    succeeds(f"{BUILT}/{name}", *options(name), "-rss_limit_mb=1024",
             f"-artifact_prefix={BUILT}/found/{name}-")
