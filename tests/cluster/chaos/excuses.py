# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the waits that GaussHA cannot shorten.  Pure.

The evidence is what the host saw of the nodes' processes and data, what the servers replied,
the injected faults, and Pacemaker's log.  No line that GaussHA has logged is read.
"""
import dataclasses
import re

from tests.cluster.chaos.faults import Crash, DamagedWal, HalfBuilt, PostmasterKill
from tests.cluster.chaos.history import NEVER
from tests.cluster.chaos.marks import has_power

START = "the server starts on"
BUILD = "gs_ctl build runs on"
LOST_RESULT = "Pacemaker waits for a lost result from"
LOST_FENCING = "Pacemaker waits for a lost request to fence"
LOST_SYNC = "Pacemaker waits for the CIB of a lost node on"
SOLE_COPY = "no standby has the WAL of"
HALF_BUILT = "a half-built or damaged standby needs its source"
KILLED = "the recovery began anew, because a fault killed the primary on"
# The seconds for which each kind is excused in one silence; README.md has the reasons.
CAPS_S = {START: 5, BUILD: 20, LOST_RESULT: 80, LOST_FENCING: 72, LOST_SYNC: 30, SOLE_COPY: 60, HALF_BUILT: 60}
# With these, the wait is for a node that a fault keeps away.
ABSENCES = (SOLE_COPY, HALF_BUILT)
# The keepers record the new rule after the standby has caught up.
RECORDED_US = 3 * 10 ** 6
# The host sees a change at its next look.
SEEN_US = 500000
# A client asks each server for its role five times a second.
REPLIED_US = 10 ** 6


@dataclasses.dataclass(frozen=True)
class Excuse:
    """The times are microseconds of the clients' clock."""
    kind: str
    node: str
    begun: int
    ended: int = NEVER
    standby: str = ""   # of HALF_BUILT: the damaged standby

    def blocks(self, majority, at):
        """Whether these nodes cannot serve at that moment."""
        if not self.begun <= at < self.ended:
            return False
        if self.kind in ABSENCES:
            return self.node not in majority and self.standby in ("", *majority)
        # Pacemaker begins no transition for any node while it waits for a timeout.
        return self.kind in (LOST_RESULT, LOST_FENCING) or self.node in majority


def builds(marks):
    """A process of gs_ctl build that completed the data.  One that failed or was ended leaves
    the data unfinished, or never touched it."""
    begun, completed = {}, set()
    for at, node, what, so in marks:
        if what == "build" and so:
            begun[node] = at
            completed.discard(node)
        elif what == "unfinished":
            (completed.discard if so else completed.add)(node)
        elif what == "build" and node in begun:
            since = begun.pop(node)
            if node in completed:
                yield Excuse(BUILD, node, since, at)


def starts(lines, marks):
    """A start action that succeeded, and during which a new server appeared."""
    begun = {}
    for at, node, words in lines:
        if "executing - rsc:db action:start" in words:
            begun[node] = at
        elif node in begun and re.search(r" db start \(call .* status 0 ", words):
            since = begun.pop(node)
            if any(since <= when <= at + SEEN_US and mark == [node, "launch", True] for when, *mark in marks):
                yield Excuse(START, node, since, at)


def lost_results(lines):
    """The coordinator got no result of an action, not even the executor's timeout."""
    for at, _, words in lines:
        if lost := re.search(r"Node (n\d+) did not send \S+ result .* within (\d+)ms "
                             r"\(action timeout plus cluster-delay\)", words):
            yield Excuse(LOST_RESULT, lost[1], at - int(lost[2]) * 1000, at)


def lost_fencings(lines):
    """The membership changed after a request, and the fencer got no reply from its peer."""
    begun, changed = {}, {}
    for at, node, words in lines:
        if not words.startswith("pacemaker-fenced"):
            continue
        if asked := re.search(r"Requesting peer fencing .* id=(\w+)", words):
            begun[node, asked[1]] = at
        elif re.search(r"Node \S+ state is now (lost|member)", words):
            changed[node] = at
        elif lost := re.search(r"targeting (n\d+) .*Fencing did not complete within a total "
                               r"timeout.* id=(\w+)", words):
            since = begun.pop((node, lost[2]), None)
            if since is not None and changed.get(node, since) > since:
                yield Excuse(LOST_FENCING, lost[1], since, at)


def lost_syncs(lines):
    """The coordinator asked a node that had already left for its CIB.  It begins no transition
    until that request times out."""
    absent = set()
    for at, node, words in lines:
        if peer := re.search(r"Node (n\d+) is (now|no longer) a peer", words):
            (absent.discard if peer[2] == "now" else absent.add)((node, peer[1]))
        elif (asked := re.search(r"sync'ing CIB from (n\d+)", words)) and (node, asked[1]) in absent:
            ends = [when for when, where, later in lines if when > at and where == node
                    and re.search("Processing graph|DC role released|Starting Pacemaker controller", later)]
            yield Excuse(LOST_SYNC, node, at, min([at + CAPS_S[LOST_SYNC] * 10 ** 6, *ends]))


def sole_copies(replies, marks):
    """From a promotion until another node has WAL of the new term, if a node that ran at the
    promotion was rebuilt before it had any.  gs_ctl build discards the standby's data, so if
    the primary is lost meanwhile, S1 forbids another promotion."""
    promotions = {}
    for op in replies:
        if op.role == "primary":
            promotions.setdefault(op.term, op)
    for first in promotions.values():
        followed = {}
        for op in replies:
            if op.term >= first.term and op.node != first.node and op.ended > first.ended:
                followed.setdefault(op.node, op.ended)
        shared = min(followed.values(), default=NEVER)
        if any((what, so) == ("build", True) and node != first.node and has_power(marks, node, first.ended)
               and first.ended - SEEN_US <= at < shared for at, node, what, so in marks):
            yield Excuse(SOLE_COPY, first.node, first.ended, shared + RECORDED_US)


def half_built(faults, replies, marks):
    """A standby whose data a fault has destroyed cannot tell what it had acknowledged.  It needs
    its primary until its build is complete, or until another node is promoted."""
    for one in faults:
        if isinstance(one.fault, (HalfBuilt, DamagedWal)) and one.fault.has_struck:
            node, primary = one.fault.node, one.fault.primary
            ends = [build.ended for build in builds(marks) if build.node == node]
            ends += [op.ended for op in replies if op.role == "primary" and op.node != primary]
            yield Excuse(HALF_BUILT, primary, one.begun,
                         min((at for at in ends if at > one.begun), default=NEVER), node)


def killed_primaries(faults, ops, begin, end):
    """{moment: node} of the faults that killed a server which, within this silence, had just replied
    as the primary."""
    return {one.begun: one.fault.node for one in faults
            if isinstance(one.fault, (PostmasterKill, Crash)) and begin + REPLIED_US < one.begun < end
            and not one.error and any(
                (op.node, op.role) == (one.fault.node, "primary")
                and one.begun - REPLIED_US < op.ended <= one.begun for op in ops)}


def find(lines, marks, ops, faults):
    """All excuses in order.  lines: logtime.timed(); marks: DataLookout.all_marks()."""
    lines = [line for line in lines if line[2].startswith("pacemaker-")]
    replies = sorted((op for op in ops if op.outcome == "ok" and op.node), key=lambda op: op.ended)
    return sorted([*starts(lines, marks), *builds(marks), *lost_results(lines), *lost_fencings(lines),
                   *lost_syncs(lines), *sole_copies(replies, marks), *half_built(faults, replies, marks)],
                  key=lambda one: one.begun)


def of_silence(excuses, begin, end):
    """Those that may have caused a silence.  A step that outlasts it has not, but of several
    builds at once clients wait only for the first."""
    found = [one for one in excuses if begin < one.ended <= end or one.kind in ABSENCES]
    built = max((one.ended for one in found if one.kind == BUILD), default=None)
    if built is not None:
        found += [dataclasses.replace(one, ended=built) for one in excuses
                  if one.kind == BUILD and one.begun < built and one.ended > end]
    return found
