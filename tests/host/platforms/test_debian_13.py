# SPDX-License-Identifier: GPL-2.0-or-later
"""The package's build with the compiler and the libraries of Debian 13."""
import re

import pytest

from tests.harness.programs import succeeds


@pytest.mark.release
@pytest.mark.computes
@pytest.mark.timeout(0)
def test_the_package_is_built_and_passes_its_unit_tests():
    output = succeeds("tests/host/platforms/package", "trixie")
    assert re.search(r"^[1-9]\d* passed, 0 failed", output, re.M), output
