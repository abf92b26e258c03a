# SPDX-License-Identifier: GPL-2.0-or-later
"""The order of the cases, in which each checkpoint is made only once."""
import pytest

MAKE_CHECKPOINTS = ("tests/cluster/vm/test_one_server.py", "tests/cluster/vm/test_pair.py")


@pytest.hookimpl(hookwrapper=True)
def pytest_make_collect_report(collector):
    """Within a class, the order of the source."""
    report = (yield).get_result()
    if isinstance(collector, pytest.Class):
        report.result.sort(key=lambda item: item.location[1])


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: not item.nodeid.startswith(MAKE_CHECKPOINTS))
