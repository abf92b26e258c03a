# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs each fuzzer for $FOR seconds, or by default on a fixed number of inputs from a fixed
seed, without the corpus of earlier runs.  A failing input is kept in build-fuzz/found/."""
import os
import pathlib
import subprocess

import pytest

from tests.harness.programs import CHECKOUT, succeeds

pytestmark = [pytest.mark.analyser, pytest.mark.computes, pytest.mark.timeout(0)]

BUILT = f"{CHECKOUT}/build-fuzz"
FUZZERS = sorted(source.stem for source in pathlib.Path(__file__).parent.glob("fuzz_*.c"))


def options(name):
    seconds = os.environ.get("FOR", "seeded")
    if seconds == "seeded":
        return ["-seed=1", "-runs=10000"]
    corpus = f"{BUILT}/corpus/{name}"
    os.makedirs(corpus, exist_ok=True)
    return [corpus, f"-max_total_time={int(seconds)}", "-timeout=5"]


@pytest.fixture(scope="module")
def fixed_addresses():
    """A command's prefix.  libFuzzer puts compared pointers into its inputs, so a seed repeats
    a run only with the same addresses.  Some containers forbid that."""
    prefix = ["env", "-i", "-C", BUILT, "PATH=/usr/bin:/bin", "setarch", "--addr-no-randomize"]
    is_allowed = subprocess.run([*prefix, "true"], check=False).returncode == 0
    return prefix if is_allowed else ["env", "-C", BUILT]


@pytest.mark.parametrize("name", FUZZERS)
def test_no_input_breaks_the_parser(name, fixed_addresses):
    os.makedirs(f"{BUILT}/found", exist_ok=True)
    succeeds(*fixed_addresses, f"./{name}", *options(name), "-rss_limit_mb=1024",
             f"-artifact_prefix=found/{name}-")
