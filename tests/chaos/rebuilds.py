# SPDX-License-Identifier: GPL-2.0-or-later
"""When a standby was not to be read, as its keeper's log says.  Pure.

openGauss lets clients in on one that was rebuilt or cut off before it has caught up;
GaussHA sends none there, and these clients ask each node by its own address.

The loser of a mistaken gaussha survive has another history, maybe under the same term.  It
is no standby of this cluster until it has been rebuilt."""
from tests.chaos import logtime

BEGINS = "no clients are sent here to read"
DISPLACED = "the database is killed: the cluster serves without this node"
READABLE, RESTARTED = "clients may read here", "the keeper (version"


def spans(lines, year, epoch_us):
    """{node: [(first, last)]} in us of the clock that was 0 at epoch_us of the wall's."""
    found, begun, displaced = {}, {}, set()
    for at, node, words in logtime.timed(lines, year, epoch_us):
        if not words.startswith("gausshad["):
            continue
        if DISPLACED in words:
            displaced.add(node)
        if BEGINS in words or DISPLACED in words:
            begun.setdefault(node, at)
        elif node in begun and (READABLE in words or RESTARTED in words and node not in displaced):
            displaced.discard(node)
            found.setdefault(node, []).append((begun.pop(node), at))
    for node, at in begun.items():
        found.setdefault(node, []).append((at, float("inf")))
    return found


def is_within(op, found):
    """Did that node answer it while it was not to be read?"""
    return any(op.invoked <= last and op.ended >= first
               for first, last in found.get(op.node, ()))
