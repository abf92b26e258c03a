# SPDX-License-Identifier: GPL-2.0-or-later
"""Limits on time.  They hold only on a quiet host, so only pytest --speed enforces them."""
import pytest

running_case = None


def pytest_addoption(parser):
    parser.addoption("--speed", action="store_true", help="enforce the limits on time")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    global running_case
    running_case = item


def limit(measured, most, what):
    """With --speed, and outside pytest, fails unless measured is less than most."""
    figures = f"{what}: {measured:g}, the limit is {most:g}"
    print(figures)
    if running_case is not None:
        assert running_case.get_closest_marker("speed"), \
            "the case needs @pytest.mark.speed, or make bench would not check its limit"
        if not running_case.config.getoption("speed"):
            return
    assert measured < most, figures
