# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds in the nodes' logs the long steps of Pacemaker and openGauss that GaussHA cannot
shorten.  Pure.

A step needs the line that proves how it ended.  An agent that hangs or fails, and a
build that has to be repeated, end with other lines and are not found.
"""
import dataclasses
import re

from tests.chaos import logtime

BUILD = "gs_ctl build runs on"
LOST_RESULT = "Pacemaker waits for a lost result from"
LOST_FENCING = "Pacemaker waits for a lost request to fence"


@dataclasses.dataclass(frozen=True)
class Step:
    """The times are microseconds of the clients' clock."""
    name: str
    node: str
    begun: int
    ended: int

    def holds_up(self, node, at):
        """While Pacemaker waits, it begins no transition for any node."""
        return self.begun <= at < self.ended and (self.name != BUILD or node == self.node)


def builds(seen):
    """From the start of gs_ctl build until the server runs on the new data."""
    begun = {}
    for at, node, words in seen:
        if re.match(r"opengauss\(.*The standby is rebuilt from the primary", words):
            begun[node] = at
        elif re.search(r"the keeper \(version|executing - rsc:db action:start", words):
            begun.pop(node, None)
        elif node in begun and "the database runs as process" in words:
            yield Step(BUILD, node, begun.pop(node), at)


def lost_results(seen):
    """The coordinator got no result of an action, not even the executor's timeout."""
    for at, _, words in seen:
        if lost := re.search(r"Node (n\d+) did not send \S+ result .* within (\d+)ms "
                             r"\(action timeout plus cluster-delay\)", words):
            yield Step(LOST_RESULT, lost[1], at - int(lost[2]) * 1000, at)


def lost_fencings(seen):
    """The fencer got no reply from the peer that was to run the fence agent."""
    begun = {}
    for at, node, words in seen:
        if asked := re.search(r"Requesting that n\d+ perform '\w+' action targeting (n\d+)", words):
            begun[node, asked[1]] = at
        lost = re.search(r"Peer's '\w+' action targeting (n\d+) for client \S+ timed out", words)
        if lost and (node, lost[1]) in begun:
            yield Step(LOST_FENCING, lost[1], begun.pop((node, lost[1])), at)


def find(lines, year, epoch_us):
    """The steps in order, on the clock that was 0 at epoch_us."""
    seen = list(logtime.timed(lines, year, epoch_us))
    return sorted([*builds(seen), *lost_results(seen), *lost_fencings(seen)],
                  key=lambda step: step.begun)
