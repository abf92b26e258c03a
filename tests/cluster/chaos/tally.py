# SPDX-License-Identifier: GPL-2.0-or-later
"""For how long a majority was up during a silence, and how much of that is excused.  Pure.

The faults tell whether a majority was up and connected, because the cluster may be wrong
about that.
"""
import collections
import dataclasses
import itertools

from tests.cluster.chaos import excuses
from tests.cluster.chaos.faults import NodeAddition, NodeRemoval
from tests.cluster.chaos.history import NEVER
from tests.cluster.chaos.marks import has_power

# README.md has the reasons for these limits.
RECOVERY_S, RAW_S, EXCUSED_S = 15, 120, 120


@dataclasses.dataclass
class Tally:
    """Of one silence, in seconds."""
    raw_s: float = 0        # the longest time with a majority
    counted_s: float = 0    # the longest recovery, without the excused waits
    excused_s: float = 0
    by_excuse: collections.Counter = dataclasses.field(default_factory=collections.Counter)


def is_at_work(done, at, marks):
    return done.lasts and done.begun <= at < (done.healed or NEVER) and not (
        done.fault.ends_with_boot and any(
            done.begun < when <= at and mark == [done.fault.node, "power", True]
            for when, *mark in marks))


def members(at, faults, names):
    """A node is no member from its removal until its addition is complete."""
    found = set(names)
    for one in faults:
        if isinstance(one.fault, NodeRemoval) and one.begun <= at:
            found.discard(one.fault.node)
        elif isinstance(one.fault, NodeAddition) and 0 < one.healed <= at:
            found.add(one.fault.node)
    return sorted(found)


def majorities(at, faults, marks, names, needed):
    """The groups of so many members, or else of more than half, that are on, unharmed and
    connected."""
    names = members(at, faults, names)
    working = [one.fault for one in faults if is_at_work(one, at, marks)]
    groups = itertools.combinations([name for name in names if has_power(marks, name, at)],
                                    needed or len(names) // 2 + 1)
    return [group for group in groups if not any(fault.harms(group) for fault in working)]


def excused_parts(found, groups, since, until, spent):
    """Yields (microseconds, the excuses that block all groups, or none) for a time in which
    nothing changes, and charges each kind in spent."""
    while since < until:
        left = {kind: cap_s * 10 ** 6 - spent[kind] for kind, cap_s in excuses.CAPS_S.items()}
        blockers = [[one for one in found if left[one.kind] > 0 and one.blocks(group, since)]
                    for group in groups]
        used = {one for some in blockers for one in some} if all(blockers) else set()
        length = min([until - since, *(left[one.kind] for one in used)])
        spent.update({one.kind: length for one in used})
        yield length, used
        since += length


def of_silence(run, begin, end):
    found = excuses.of_silence(run.excuses, begin, end)
    moments = [at for one in run.faults for at in (one.begun, one.healed)]
    moments += [mark[0] for mark in run.marks] + [at for one in found for at in (one.begun, one.ended)]
    cuts = sorted({begin, end, *(at for at in moments if begin < at < end)})
    tally, spent = Tally(), collections.Counter()
    killed = excuses.killed_primaries(run.faults, run.ops, begin, end)
    raw = counted = 0
    for since, until in zip(cuts, cuts[1:]):
        if since in killed:
            # The recovery that was cut short becomes excused time.
            tally.excused_s += counted / 1e6
            tally.by_excuse[excuses.KILLED, killed[since]] += counted / 1e6
            counted = 0
        groups = majorities(since, run.faults, run.marks, run.nodes, run.needed)
        if not groups:
            raw = counted = 0
            continue
        for length, used in excused_parts(found, groups, since, until, spent):
            raw += length
            counted += 0 if used else length
            tally.excused_s += length / 1e6 if used else 0
            tally.by_excuse.update({(one.kind, one.node): length / 1e6 for one in used})
            if any(one.kind in excuses.ABSENCES for one in used):
                # The node's return begins a second recovery.  The first one becomes excused time.
                tally.excused_s += counted / 1e6
                counted = 0
            tally.raw_s = max(tally.raw_s, raw / 1e6)
            tally.counted_s = max(tally.counted_s, counted / 1e6)
    return tally


def excesses(tallies):
    """A sentence for each limit that holds on a busy host too, and that a run has exceeded."""
    raw_s = max((one.raw_s for one in tallies), default=0)
    excused_s = sum(one.excused_s for one in tallies)
    return [f"{what} {seconds:.1f} s, and the limit is {most} s" for what, seconds, most in (
        ("a majority did not serve for", raw_s, RAW_S),
        ("the excused waits add up to", excused_s, EXCUSED_S)) if seconds > most]
