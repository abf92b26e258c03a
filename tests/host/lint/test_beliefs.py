# SPDX-License-Identifier: GPL-2.0-or-later
"""make real runs exactly the cases that doc/developers/beliefs.md names."""
import re
import sys

import pytest

from tests.harness.programs import CHECKOUT, succeeds

pytestmark = pytest.mark.quick


def test_the_table_names_the_marked_cases():
    with open(f"{CHECKOUT}/doc/developers/beliefs.md", encoding="utf-8") as page:
        _, _, *rows = [line.split("|") for line in page if line.startswith("|")]
    cases = {row[1]: re.findall("`(.+?)`", row[3]) for row in rows}
    assert [belief for belief in cases if not cases[belief]] == []
    collected = succeeds(sys.executable, "-m", "pytest", "--collect-only", "-m", "belief")
    assert ({f"tests/cluster/{case}" for some in cases.values() for case in some}
            == {line for line in collected.splitlines() if "::" in line})
