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
from tests.chaos.faults import HalfBuilt
from tests.chaos.foreign_steps import BUILD
from tests.chaos.history import NEVER

BEGINS = re.compile(r"gausshad.* must be rebuilt before commits return: until then (n\d+) alone")
ENDS = re.compile(r"gausshad.*: rule: recorded, so from recording the new rule alone to idle")


@dataclasses.dataclass(frozen=True)
class SoleCopy:
    """The times are microseconds of the clients' clock."""
    node: str
    begun: int
    ended: int = NEVER
    emptied: str = ""   # if set, only a majority with this node needs the copy

    def is_lacked_by(self, group, at):
        return (self.begun <= at < self.ended and self.node not in group
                and (not self.emptied or self.emptied in group))


def of_emptied(faults, steps, changes):
    """A standby whose data a fault has destroyed cannot tell what it had acknowledged.  It needs
    its primary until its build is complete, or until another node is promoted."""
    for one in faults:
        if isinstance(one.fault, HalfBuilt) and one.fault.has_struck:
            node, primary = one.fault.node, one.fault.primary
            ends = [step.ended for step in steps if (step.name, step.node) == (BUILD, node)]
            ends += [at for at, name, fields in changes if fields.get("is_primary") and name != primary]
            yield SoleCopy(primary, one.begun, min((at for at in ends if at > one.begun), default=NEVER), node)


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
