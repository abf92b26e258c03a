# SPDX-License-Identifier: GPL-2.0-or-later
"""The loop in which the tests wait for a condition."""
import time


def poll(condition, seconds, pause=0.03):
    """Returns the first true value of condition(), or its false value at the deadline.
    The last call begins after the deadline, so a stalled caller does not miss a change."""
    end = time.monotonic() + seconds
    while True:
        is_last = time.monotonic() >= end
        if (value := condition()) or is_last:
            return value
        time.sleep(pause)
