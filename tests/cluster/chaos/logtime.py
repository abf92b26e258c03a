# SPDX-License-Identifier: GPL-2.0-or-later
"""The time of a line of the nodes' logs, on the clients' clock.  Pure."""
import datetime
import re

LINE = re.compile(r"(\w{3} +\d+ \d\d:\d\d:\d\d\.\d+) (n\d+) (.*)")


def timed(lines, year, epoch_us):
    """(us, node, the rest) of each line, on the clock that was 0 at epoch_us of the wall's."""
    for match in filter(None, map(LINE.match, lines)):
        at = datetime.datetime.strptime(f"{year} {match[1]}", "%Y %b %d %H:%M:%S.%f")
        yield round(at.timestamp() * 1e6) - epoch_us, match[2], match[3]
