# SPDX-License-Identifier: GPL-2.0-or-later
"""The cases run in the order of the source, so that each checkpoint is made only once."""
import pytest


@pytest.hookimpl(hookwrapper=True)
def pytest_make_collect_report(collector):
    report = (yield).get_result()
    if isinstance(collector, pytest.Class):
        report.result.sort(key=lambda item: item.location[1])
