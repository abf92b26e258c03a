# SPDX-License-Identifier: GPL-2.0-or-later
"""Reports each C case as a case of pytest. `make check-programs` builds the programs."""
import functools
import pathlib
import re
import subprocess

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick

HERE = pathlib.Path(__file__).resolve().parent
TEXTS = {str(path.relative_to(HERE)): path.read_text(encoding="utf-8")
         for path in sorted(HERE.rglob("test_*.c"))}


def cases_of(source):
    """Reads the names from the source, so that collecting needs no build."""
    kind, _, arguments = TEXTS[source].rpartition("\nCHECK_CASES")[2].partition("(")
    names = re.findall(r"\w+", arguments.partition(")")[0])
    return [f"{source}:{name}" for name in names[2 if kind == "_WITH" else 0:]]


@functools.cache
def run_file(build, source):
    """Returns {case: (outcome, output)}. A sanitized program starts slowly, so it runs a whole file."""
    path = pathlib.Path(CHECKOUT, build, "tests/unit", source)
    program = path.with_suffix("") if path.parent.name == "mocked" else path.with_name("cases")
    done = subprocess.run([program, "--verbose", f"{source}:"], cwd=CHECKOUT, check=False,
                          stdin=subprocess.DEVNULL, capture_output=True)
    printed = (done.stdout + done.stderr).decode(errors="replace")
    found = re.findall(r"^(PASSED|FAILED|SKIPPED) (\S+)\n((?:    .*\n)*)", printed, re.MULTILINE)
    assert [case for _, case, _ in found] == cases_of(source), printed
    return {case: (outcome, output) for outcome, case, output in found}


def check(case):
    source = case.partition(":")[0]
    builds = ["build-san", "build"] if "__SANITIZE_ADDRESS__" in TEXTS[source] else ["build-san"]
    outputs = dict(run_file(build, source)[case] for build in builds)
    if "FAILED" in outputs:
        pytest.fail(outputs["FAILED"], pytrace=False)
    if "PASSED" not in outputs:
        pytest.skip(outputs["SKIPPED"].strip())


CASES = [case for source in TEXTS for case in cases_of(source)]


@pytest.mark.parametrize("case", [case for case in CASES if not case.startswith("simulated/")])
def test_unit(case):
    check(case)


class TestSimulated:
    """These take almost half of the time, and as a class they get a worker of their own."""

    @pytest.mark.parametrize("case", [case for case in CASES if case.startswith("simulated/")])
    def test_unit(self, case):
        check(case)
