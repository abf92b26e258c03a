# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds in the nodes' logs when only the primary had all commits, because every standby that
it could wait for had to be rebuilt.  Pure.

gs_ctl build discards a standby's data.  If the primary is lost before a standby is synchronous
again, the other nodes must wait for it.  A primary that is alone for another reason logs other
lines and is not found.
"""
import dataclasses
import re

from tests.chaos import logtime
from tests.chaos.history import NEVER

BEGINS = re.compile(r"gausshad.* must be rebuilt before commits return: until then (n\d+) alone")
ENDS = re.compile(r"gausshad.*: rule: recorded, so from recording the new rule alone to idle")


@dataclasses.dataclass(frozen=True)
class SoleCopy:
    """The times are microseconds of the clients' clock."""
    node: str
    begun: int
    ended: int = NEVER


def find(lines, year, epoch_us):
    """The sole copies in order, on the clock that was 0 at epoch_us."""
    found, current = [], None
    for at, _, words in logtime.timed(lines, year, epoch_us):
        if current is None and (begun := BEGINS.match(words)):
            current = SoleCopy(begun[1], at)
        elif current is not None and ENDS.match(words):
            found.append(dataclasses.replace(current, ended=at))
            current = None
    return found if current is None else [*found, current]
