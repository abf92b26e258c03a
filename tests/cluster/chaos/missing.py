# SPDX-License-Identifier: GPL-2.0-or-later
"""Which condition was missing while clients had no answer.  Pure.

The nodes' logs tell what the cluster waited for.  This only explains a silence, and excuses none.
"""
import dataclasses
import re

from tests.cluster.chaos import logtime

MAJORITY, FENCING, SERVER, REFUSAL = "a majority", "a fencing", "a server that starts", "a refusal"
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
    (r"gausshad.*: promotion: .* to (waiting for refusals)", {"step": REFUSAL}),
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
    return REFUSAL if any(one.is_refused for one in members) else ORDER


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
