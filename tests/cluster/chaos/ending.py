# SPDX-License-Identifier: GPL-2.0-or-later
"""What must be so some time after the last heal, without anybody's command."""
import re

from tests.cluster.chaos.verdict import Finding
from tests.harness import database
from tests.harness.stage import LabError

WHOLE_S, SYNC_S = 150, 40
# A repetition of what failed starts its failure-timeout anew.  The shorter timeout is still longer
# than the interval of every monitor.
EXPIRED_S, FAILURE_TIMEOUT_S = 100, 15


def is_at_rest(arena, absent):
    """Every member reaches its coordinator, and that is idle.  After a partition, crm_mon may name
    a former coordinator."""
    def crmadmin(node, *words):
        return arena.lab.exec_(node, "crmadmin", *words, timeout=5, check=True).stdout.strip()
    try:
        return all("S_IDLE" in crmadmin(node, "--status", crmadmin(node, "--dc_lookup").rpartition(" ")[2])
                   for node in arena.names if node not in absent)
    except LabError:
        return False


def wait_whole(arena, absent=()):
    # Until Pacemaker has dealt with the last fault, the cluster may look whole.
    arena.wait(lambda: is_at_rest(arena, absent), WHOLE_S, "Pacemaker has nothing left to do")
    arena.wait_whole(WHOLE_S, absent)


def check(arena, now):
    """Findings; empty when the cluster has healed by itself."""
    found = []
    try:
        wait_whole(arena)
    except LabError as error:
        return [Finding("not healed", f"{WHOLE_S} s after the last heal it is not so that "
                        f"{str(error).partition('that ')[2]}: {state(arena)}", now())]
    found += [Finding("left behind", sentence, now())
              for sentence in arena.wait_no_complaint()]
    return found + sync_list(arena, now)


def sync_list(arena, now):
    """The names in force are those of standbys that stream, as many as wanted."""
    seen = {}

    def is_right():
        primary = arena.served()
        if primary is None:
            return False
        seen["names"] = database.by_node(
            database.sql(arena.lab, primary, "show synchronous_standby_names"))
        seen["streaming"] = database.streaming(arena.lab, primary)
        named = set(re.findall(r"\bn\d+\b", seen["names"]))
        return (named <= seen["streaming"]
                and len(named) == min(arena.synchronous, arena.count - 1))
    try:
        arena.wait(is_right, SYNC_S, "the synchronous standbys are standbys that stream")
    except LabError:
        return [Finding("sync list", f"'{seen.get('names')}' is in force while "
                        f"{sorted(seen.get('streaming', ()))} stream and "
                        f"{arena.synchronous} are wanted", now())]
    return []


def shorten_failure_timeouts(arena):
    """Only those that the README's commands have set."""
    for resource in sorted(arena.forgetful - {"fence"}):
        for node in arena.one_node_per_cluster():
            arena.lab.exec_(node, "crm_resource", "--resource", resource, "--meta", "--set-parameter",
                            "failure-timeout", "--parameter-value", f"{FAILURE_TIMEOUT_S}s", check=True)


def expired(arena, now):
    """No action is left failed: what failed was forgotten when its time was over.
    Only the fence device has no such time, and what Pacemaker takes for success,
    but degraded, it shows among failed actions until the next start."""
    left = []

    def none_left():
        left[:] = [one for one in arena.status().failures if one.resource != "fence"]
        return not any(not one.degraded for one in left)
    try:
        if not none_left():
            shorten_failure_timeouts(arena)
        arena.wait(none_left, EXPIRED_S, "no action is left failed")
    except LabError as error:
        return [Finding("left failed", f"{EXPIRED_S} s after all was well: "
                        + ("; ".join(map(str, left)) or str(error)), now())]
    return [Finding("left degraded", f"shown, though it is over: {one}", now(), warning=True)
            for one in left]


def state(arena):
    """How it is, in a line, for whoever reads that it is not well."""
    try:
        status = arena.status()
    except LabError as error:
        return str(error)
    places = ", ".join(f"{name} {role} on {node}" for name, role, node in status.places
                       if name in ("db", "vip"))
    reasons = "; ".join(f"{node}: {name}={value}" for node, some in status.attributes.items()
                        for name, value in some.items() if "promotion" in name)
    return (f"online {' '.join(status.online)}; {places}; "
            f"{'; '.join(map(str, status.failures))}; {reasons}")
