# SPDX-License-Identifier: GPL-2.0-or-later
"""Each case has its own instances of the double."""
import pytest

from tests.lab.double.bed import Bed, print_logs
from tests.harness.one_host import own_host


@pytest.fixture
def bed():
    with own_host():
        made = Bed()
        yield made
        print_logs(made.path("*/pg_log/*.log"))
