# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds in the nodes' logs the long steps of Pacemaker and openGauss that GaussHA cannot
shorten.  Pure.

A step needs the line that proves how it ended.  An action that times out or fails, and a
build that has to be repeated, end with other lines and are not found.
"""
import collections
import dataclasses
import math
import re

from tests.chaos import logtime

BUILD = "gs_ctl build runs on"
START = "the server starts on"
LOST_RESULT = "Pacemaker waits for a lost result from"
LOST_FENCING = "Pacemaker waits for a lost request to fence"
# For how long one node's steps of a kind are excused in one silence.  In the lab a build takes
# 11 s and a start under 2 s.  The other steps end at a timeout of Pacemaker.
EXCUSED_MOST_US = {BUILD: 20 * 10 ** 6, START: 5 * 10 ** 6}


@dataclasses.dataclass(frozen=True)
class Step:
    """The times are microseconds of the clients' clock."""
    name: str
    node: str
    begun: int
    ended: int
    # Pacemaker begins no transition for any node while it waits for an action.
    holds_up_all: bool = True

    def holds_up(self, node, at):
        return self.begun <= at < self.ended and (self.holds_up_all or node == self.node)


def builds(seen):
    """From the start of gs_ctl build until the agent or the keeper reports its end, whichever is
    first.  The waits before and after it are GaussHA's."""
    begun, needed = {}, set()
    for at, node, words in seen:
        done = re.search(r"Setting db-state\[(n\d+)\]: building \d+% -> \(unset\)", words)
        node = done[1] if done else node
        if only := re.match(r"gausshad.* (n\d+) must be rebuilt before commits return", words):
            needed.add(only[1])
        elif re.match(r"opengauss\(.*The standby is rebuilt from the primary", words):
            begun[node] = at
        elif re.search(r"the keeper \(version|executing - rsc:db action:start", words):
            begun.pop(node, None)
            needed.discard(node)
        elif "Repair: copying -> waiting" in words:
            begun.pop(node, None)
        elif node in begun and (done or "Repair: copying -> starting" in words):
            yield Step(BUILD, node, begun.pop(node), at, holds_up_all=node in needed)
            needed.discard(node)


def starts(seen):
    """A start action that launched a server and succeeded.  It includes the crash recovery.
    It must not delay a majority that does not need this node."""
    begun, launched = {}, {}
    for at, node, words in seen:
        if "executing - rsc:db action:start" in words:
            begun[node], launched[node] = at, False
        elif "the database runs as process" in words:
            launched[node] = True
        elif node in begun and launched[node] and re.search(r" db start \(call .* status 0 ", words):
            yield Step(START, node, begun.pop(node), at, holds_up_all=False)


def lost_results(seen):
    """The coordinator got no result of an action, not even the executor's timeout."""
    for at, _, words in seen:
        if lost := re.search(r"Node (n\d+) did not send \S+ result .* within (\d+)ms "
                             r"\(action timeout plus cluster-delay\)", words):
            yield Step(LOST_RESULT, lost[1], at - int(lost[2]) * 1000, at)


def lost_fencings(seen):
    """The membership changed after a request, and the fencer got no reply from its peer."""
    begun, changed = {}, {}
    for at, node, words in seen:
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
                yield Step(LOST_FENCING, lost[1], since, at)


def awaited(steps, begin, end):
    """The steps that may have caused a silence.  A step that outlasts it has not, but of
    several builds at once clients wait only for the first."""
    ended = [step for step in steps if begin < step.ended <= end]
    built = max((step.ended for step in ended if step.name == BUILD), default=None)
    if built is not None:
        ended += [dataclasses.replace(step, ended=built) for step in steps
                  if step.name == BUILD and step.begun < built and step.ended > end]
    return list(capped(ended, begin))


def capped(steps, begin):
    """Shortens the steps to EXCUSED_MOST_US after begin.  A start or a build also runs code of
    GaussHA, so one that is slow or repeated may be its fault."""
    spent = collections.Counter()
    for step in steps:
        since = max(step.begun, begin)
        left = EXCUSED_MOST_US.get(step.name, math.inf) - spent[step.name, step.node]
        if (length := min(step.ended - since, left)) > 0:
            spent[step.name, step.node] += length
            yield dataclasses.replace(step, ended=since + length)


def find(lines, year, epoch_us):
    """The steps in order, on the clock that was 0 at epoch_us."""
    seen = list(logtime.timed(lines, year, epoch_us))
    return sorted([*builds(seen), *starts(seen), *lost_results(seen), *lost_fencings(seen)],
                  key=lambda step: step.begun)
