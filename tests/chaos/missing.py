# SPDX-License-Identifier: GPL-2.0-or-later
"""Which condition was missing while clients had no answer.  Pure.

The nodes' logs tell what the cluster waited for.  Whether a majority was up and
connected is told by the faults instead, because the cluster may be wrong about that.
"""
import dataclasses
import itertools
import re

from tests.chaos import logtime
from tests.chaos.history import NEVER

MAJORITY, FENCING, SERVER, WITNESS = "a majority", "a fencing", "a server that starts", "a witness"
LEASE, PROMOTION, ORDER = "the lease", "a promotion", "Pacemaker's order to promote"
ADDRESS, COMMIT = "the address", "a synchronous standby, or the way to the clients"
REGION = "a region that leads"
# A line, and what holds from then on for its node, or for the node that it names.
LINES = tuple((re.compile(pattern), changes) for pattern, changes in (
    (r"gausshad.*: the keeper \(version", {"has_view": False, "step": "idle"}),
    (r"gausshad.*: view \d+ of \d+ keepers is active", {"has_view": True}),
    (r"gausshad.*: view \d+ has ended", {"has_view": False}),
    (r"gausshad.*: the database runs as process", {"has_server": True}),
    (r"gausshad.*: the database's postmaster \(process \d+\) has ended",
     {"has_server": False, "is_primary": False}),
    (r"gausshad.*: commits return", {"is_primary": True}),
    (r"gausshad.*: promotion: .* to (waiting for refusals)", {"step": WITNESS}),
    (r"gausshad.*: promotion: .* to (taking the lease)", {"step": LEASE}),
    (r"gausshad.*: promotion: .* to (recording|promoting|verifying) ", {"step": PROMOTION}),
    (r"gausshad.*: promotion: .* to idle", {"step": "idle"}),
    (r"gausshad.*: this region leads", {"follows": False}),
    (r"gausshad.*: this region (?!leads)", {"follows": True}),
    (r"Setting db-promotion\[(?P<node>n\d+)\]: .* -> ", {"is_refused": False}),
    (r"Setting db-promotion\[(?P<node>n\d+)\]: .* -> n\d+ may not be", {"is_refused": True}),
    (r"Requesting fencing \(\w+\) (of|targeting) node (?P<node>n\d+)", {"is_target": True}),
    (r"Peer (?P<node>n\d+) was (not )?terminated", {"is_target": False}),
))
MARKS = {"vip": "has_address", "power": "is_on", "stopped": "is_stopped"}


@dataclasses.dataclass
class Node:
    is_on: bool = True
    is_stopped: bool = False
    is_target: bool = False     # of a fencing that is not done
    has_view: bool = False
    has_server: bool = False
    has_address: bool = False
    is_primary: bool = False
    is_refused: bool = False
    follows: bool = False       # its region does not lead
    step: str = "idle"


def changes_of(lines, marks, year, epoch_us):
    """[(us, node, {field: value})], in order, on the clock that was 0 at epoch_us."""
    found = [(at, node, dataclasses.asdict(Node(is_on=False)) if (what, so) == ("power", False)
              else {MARKS[what]: so}) for at, node, what, so in marks]
    for at, node, words in logtime.timed(lines, year, epoch_us):
        for pattern, changes in LINES:
            match = pattern.search(words)
            if match:
                found.append((at, match.groupdict().get("node", node), changes))
    return sorted(found, key=lambda one: one[0])


def condition(nodes):
    """The first one that is missing on the way to an acknowledged write."""
    members = [one for one in nodes if one.has_view and not one.is_stopped]
    if not members:
        return MAJORITY
    members = [one for one in members if not one.follows]
    primaries = [one for one in members if one.is_primary]
    if not members:
        return REGION
    if any(one.has_address for one in primaries):
        return COMMIT
    if any(one.is_target for one in nodes):
        return FENCING
    if primaries:
        return ADDRESS
    steps = [one.step for one in members if one.step != "idle"]
    if steps:
        return steps[0]
    if not all(one.has_server for one in members):
        return SERVER
    return WITNESS if any(one.is_refused for one in members) else ORDER


def conditions(changes, names, begin, end):
    """{condition: seconds} of one silence, the longest first."""
    nodes, spent, since = {name: Node() for name in names}, {}, begin
    for at, name, fields in [*(one for one in changes if one[0] < end), (end, names[0], {})]:
        if at > since:
            missing = condition(nodes.values())
            spent[missing] = spent.get(missing, 0) + (at - since) / 1e6
            since = at
        nodes[name] = dataclasses.replace(nodes[name], **fields)
    return dict(sorted(spent.items(), key=lambda one: -one[1]))


def is_at_work(done, at, marks):
    return done.lasts and done.begun <= at < (done.healed or NEVER) and not (
        done.fault.ends_with_boot and any(
            done.begun < when <= at and mark == [done.fault.node, "power", True]
            for when, *mark in marks))


def has_majority(at, faults, marks, names, needed, copies=()):
    """Were the needed nodes on, unharmed and connected, and did they have the data?"""
    power = {node: so for when, node, what, so in marks if what == "power" and when <= at}
    working = [one.fault for one in faults if is_at_work(one, at, marks)]
    groups = itertools.combinations([name for name in names if power.get(name, True)], needed)
    return any(not any(fault.harms(group) for fault in working)
               and not any(copy.is_lacked_by(group, at) for copy in copies) for group in groups)


def longest_with_majority_s(faults, marks, names, begin, end, needed=0, steps=(), copies=()):
    """The longest part of a silence in which a majority was up and connected: more than
    half of the nodes, unless needed says how many.  The clock stands still during these
    foreign steps, unless a majority could do without the nodes that they hold up.
    Nodes that lack one of these sole copies are no majority."""
    needed = needed or len(names) // 2 + 1
    moments = [at for one in faults for at in (one.begun, one.healed)] + [one[0] for one in marks]
    moments += [at for span in (*steps, *copies) for at in (span.begun, span.ended)]
    cuts = sorted({begin, end, *(at for at in moments if begin < at < end)})
    longest = length = 0
    for since, until in zip(cuts, cuts[1:]):
        free = {name for name in names if not any(step.holds_up(name, since) for step in steps)}
        if not has_majority(since, faults, marks, names, needed, copies):
            length = 0
        elif has_majority(since, faults, marks, free, needed, copies):
            length += until - since
        longest = max(longest, length)
    return longest / 1e6
