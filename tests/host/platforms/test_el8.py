# SPDX-License-Identifier: GPL-2.0-or-later
"""The build with RHEL 8's compiler and C library."""
import pytest

from tests.harness.programs import succeeds


@pytest.mark.rotating
@pytest.mark.computes
def test_all_programs_compile_and_link():
    output = succeeds("tests/host/platforms/el8")
    if "is skipped" in output:
        pytest.skip(output.strip())
