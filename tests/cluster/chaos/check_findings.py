# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the keepers' findings with what the servers say.  Pure."""
import dataclasses

from tests.cluster.chaos.verdict import Finding

# The stated 30 s, and the time for observations and reports.
MISSING_US = 40 * 10 ** 6
CALM_US = 10 * 10 ** 6
GAP_US = 15 * 10 ** 6   # between two readings; beyond it nothing is known
OF_STANDBY = {"standby_no_stream", "standby_rebuilds", "repair_stuck", "node_offline",
              "database_down"}
OF_RESULTS = OF_STANDBY | {"no_primary", "writes_wait", "logins_fail", "archive_late"}


@dataclasses.dataclass(frozen=True)
class Reading:
    """One look at the cluster."""
    at: int
    keeper: tuple       # its node, the primary's if there is one, and its process
    has_primary: bool
    absent: frozenset   # the standbys that do not stream, according to the primary
    findings: frozenset  # (id, node) of the faults and warnings


def lasting(readings, holds, least_us):
    """Yields the readings before which the condition has held for so long with one keeper.
    It must hold in the next reading too, because the keeper is asked after the server."""
    since = None
    for before, one, after in zip([None, *readings], readings, readings[1:]):
        if not holds(one):
            since = None
        elif since is None or one.keeper != before.keeper or one.at - before.at > GAP_US:
            since = one.at
        elif one.at - since >= least_us and holds(after):
            yield one


def check(readings, faults=()):
    """faults: (begun, healed or None)."""
    def is_whole(one):
        return one.has_primary and not one.absent and not any(
            begun <= one.at <= (healed or one.at) for begun, healed in faults)

    found = [Finding("no finding", f"there is no primary, and {one.keeper[0]} has no finding",
                     one.at)
             for one in lasting(readings, lambda one: not one.has_primary, MISSING_US)
             if not one.findings]
    for node in sorted({node for one in readings for node in one.absent}):
        found += [Finding("no finding", f"{node} does not stream, and {one.keeper[0]} has no "
                          "finding about it", one.at)
                  for one in lasting(readings, lambda one, node=node: node in one.absent, MISSING_US)
                  if not any((kind, node) in one.findings for kind in OF_STANDBY)]
    for one in lasting(readings, is_whole, CALM_US):
        found += [Finding("false finding", f"the cluster is whole, and {one.keeper[0]} has "
                          f"{kind} {node}".strip(), one.at)
                  for kind, node in sorted(one.findings) if kind in OF_RESULTS]
    return found
