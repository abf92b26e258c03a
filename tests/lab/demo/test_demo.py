# SPDX-License-Identifier: GPL-2.0-or-later
"""The README's first command."""
import pytest

from tests.harness.programs import succeeds


@pytest.mark.rotating
def test_the_demonstration_loses_no_row():
    succeeds("tests/lab/demo/demo")
