# SPDX-License-Identifier: GPL-2.0-or-later
"""What a stall of all disks and a backup must not cost.  Pure."""
import dataclasses

from tests.cluster.chaos.faults import DiskStall
from tests.cluster.chaos.history import WRITES
from tests.cluster.chaos.marks import last_so
from tests.cluster.chaos.verdict import Finding


@dataclasses.dataclass(frozen=True)
class Restored:
    """A backup that was called valid, recovered to the first time that it is listed for."""
    id: str
    at: int     # that time, on the clients' clock
    rows: frozenset = frozenset()   # (session, seq)
    total: int = 0      # of the accounts
    error: str = ""


def check_stalls(faults, marks, ended):
    """From a stall of all disks until the next fault or `ended`, the primary keeps its address and
    its server.  marks: DataLookout.all_marks()."""
    found = []
    for stall in faults:
        if isinstance(stall.fault, DiskStall):
            until = min([ended, *(one.begun for one in faults if one.begun > stall.begun)])
            found += [Finding("primary stopped", f"all disks stalled, and {node} "
                              + ("lost the address" if what == "vip" else "got a new server"), at)
                      for at, node, what, so in marks
                      if stall.begun < at < until and (what, so) in (("vip", False), ("launch", True))
                      and last_so(marks, node, "vip", stall.begun)]
    return found


def check_backups(restored, ops, total):
    """Each has all rows that were acknowledged before its time, and whole transfers."""
    found = []
    for one in restored:
        lost = [op for op in ops if op.kind in WRITES and op.outcome == "ok" and op.ended < one.at
                and (op.session, op.seq) not in one.rows]
        if one.error:
            defect = f"cannot be restored: {one.error}"
        elif lost:
            defect = f"lacks {len(lost)} of the rows before its time, first {lost[0]}"
        elif one.total != total:
            defect = f"has {one.total} in its accounts, not {total}"
        else:
            continue
        found.append(Finding("bad backup", f"{one.id} was called valid, and {defect}", one.at))
    return found
