# SPDX-License-Identifier: GPL-2.0-or-later
"""When a standby's scans are exempt from some checks.  Pure.

Spans are {node: [(first, last)]} in microseconds of the clients' clock.  The marks are those
of DataLookout.all_marks()."""
from tests.cluster.chaos import excuses
from tests.cluster.chaos.faults import Misjudged
from tests.cluster.chaos.history import NEVER

# README.md has the reasons for these caps.
CATCH_UP_US, DISPLACED_US = 20 * 10 ** 6, 30 * 10 ** 6


def announced(lines):
    """Yields (node, first, last) while a keeper sends no clients to its standby."""
    begun = {}
    for at, node, words in lines:
        if not words.startswith("gausshad["):
            continue
        if "no clients are sent here to read" in words:
            begun.setdefault(node, at)
        elif node in begun and ("clients may read here" in words or "the keeper (version" in words):
            yield node, begun.pop(node), at
    yield from ((node, at, NEVER) for node, at in begun.items())


def unreadable(lines, marks, faults):
    """openGauss admits clients to a standby that was rebuilt or cut off before it has caught up.
    The keeper's announcement counts only during and shortly after a build on that node, or a
    fault that hit the node or its primary."""
    found = {}
    for node, first, last in announced(lines):
        causes = [(one.begun, one.ended) for one in excuses.builds(marks) if one.node == node]
        causes += [(one.begun, (one.healed or NEVER) if one.lasts else one.begun) for one in faults
                   if one.fault.holds(node) or one.fault.harms((node, one.fault.primary))]
        found.setdefault(node, []).extend(
            (max(first, begun), min(last, ended + CATCH_UP_US))
            for begun, ended in causes if begun <= last and first <= ended + CATCH_UP_US)
    return found


def displaced(ops, marks, faults):
    """The loser of a mistaken gaussha survive has another history, maybe under the same term.
    Its span lasts from its first reply as a standby until its build begins."""
    found = {}
    for one in faults:
        if isinstance(one.fault, Misjudged) and one.fault.has_survived:
            node = one.fault.node
            first = min((op.ended for op in ops if (op.node, op.role) == (node, "standby")
                         and op.invoked > (one.healed or NEVER)), default=NEVER)
            built = [at for at, *mark in marks if at > one.begun and mark == [node, "build", True]]
            last = min([first + DISPLACED_US, *built])
            found.setdefault(node, []).extend([(first, last)] if first < last else [])
    return found


def is_within(op, spans):
    """Whether a standby replied during one of its spans.  The final scan is never exempt."""
    return op.role == "standby" and "final" not in op.args and any(
        op.invoked <= last and op.ended >= first for first, last in spans.get(op.node, ()))
