# SPDX-License-Identifier: GPL-2.0-or-later
"""When a standby was not to be read, as its keeper's log says.  Pure.

openGauss lets clients in on one that was rebuilt or cut off before it has caught up;
GaussHA sends none there, and these clients ask each node by its own address.

The loser of a mistaken gaussha survive has another history, maybe under the same term.  Until
its rebuild it is not compared with the other standbys."""
from tests.chaos import logtime

READABLE = "clients may read here"
# The line with which a span begins, and those with which it ends.
UNREADABLE = "no clients are sent here to read", (READABLE, "the keeper (version")
DISPLACED = "the database is killed: the cluster serves without this node", (READABLE,)


def spans(lines, year, epoch_us, kind=UNREADABLE):
    """{node: [(first, last)]} in us of the clock that was 0 at epoch_us of the wall's."""
    found, begun = {}, {}
    beginning, ends = kind
    for at, node, words in logtime.timed(lines, year, epoch_us):
        if not words.startswith("gausshad["):
            continue
        if beginning in words:
            begun.setdefault(node, at)
        elif node in begun and any(end in words for end in ends):
            found.setdefault(node, []).append((begun.pop(node), at))
    for node, at in begun.items():
        found.setdefault(node, []).append((at, float("inf")))
    return found


def is_within(op, found):
    """Did its node answer it during one of these spans?"""
    return any(op.invoked <= last and op.ended >= first
               for first, last in found.get(op.node, ()))
