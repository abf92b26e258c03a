# SPDX-License-Identifier: GPL-2.0-or-later
"""What is done when: a plan from a seed.  Pure.

Times are seconds from the begin.  A node is told by what it is when the moment
comes: the primary, a standby, any; "there": the one on which it was said what was
waited for.  So the plan is the same whoever is primary.
"""
import dataclasses
import random

from tests.cluster.chaos import faults, region_faults
from tests.cluster.chaos.faults import LASTING, OF_STORAGE, WEIGHTS
from tests.cluster.chaos.history import NEVER

BY_NAME = {**faults.BY_NAME, **region_faults.BY_NAME}
ROLES = ("primary", "primary", "primary", "standby", "standby", "any")
# What is struck first so that a keeper or an agent says one of these; then the
# second fault.
AIMS = (
    (("PostmasterKill", "PowerOff", "Isolate"), "primary", (
        "to waiting for refusals", "to recording the grant", "to promoting the database",
        "to verifying the grant", "to setting the names",
        "to waiting until the names", "to waiting for the barrier",
        "to recording the new rule")),
    (("Switchover",), "primary", (
        "the standby has ended", "has ended", "to waiting for refusals",
        "to promoting the database", "to setting the names", "the standby follows")),
    (("PostmasterKill", "PowerOff", "Isolate"), "primary", (
        "has ended: nothing is decided", "commits return", "the standby follows",
        "the database runs as process", "is taken in", "looks for its primary by itself")),
    (("PowerOff", "PostmasterKill", "Isolate"), "standby", (
        "to recording both rules", "to setting the names", "to waiting until the names",
        "to waiting for the barrier", "to recording the new rule")),
    (("HalfBuilt",), "standby", ("is rebuilt from the primary",)),
)
SECOND = ("PostmasterKill", "KeeperKill", "KeeperStop", "PowerOff", "Isolate", "Pause",
          "CorosyncKill", "PairCut", "OneWay", "PacemakerKill", "Crash")
# With two regions, half of the aimed faults meet a switch.
REGION_AIMS = AIMS + len(AIMS) * (
    (("RegionSwitch",), "primary", (
        "was asked for as the one that leads", "has ended", "this region follows",
        "the cascade becomes", "to promoting the database", "this region leads")),)
REGION_SECOND = SECOND + ("RegionsApart", "RegionsApart", "RegionsApart", "RegionOff")
NEVER_HEALED = 0.08
AIMED, PAIRED, OVERLAPPING = 0.3, 0.25, 0.2
BEGIN_S, AIM_S = 4.0, 15.0
LONG_RUN_S = 240.0
# Three nodes remain after a removal, so the cluster needs no quorum device.
CHANGE_NODES = 4
# The faults of the storage heal all others and lengthen a run, so every seventh seed has none.
WITHOUT_STORAGE = 7


@dataclasses.dataclass(frozen=True)
class Strike:
    """One fault; aim: it waits until a keeper or an agent has said so, for AIM_S at most."""
    at: float
    kind: str
    role: str
    until: float        # healed then; inf: at the end
    aim: str = ""

    def __str__(self):
        aimed = f" when it is said: '{self.aim}'" if self.aim else ""
        return f"{self.at:6.1f} s {self.kind} at {self.role}{aimed}, until {self.until:.1f} s"


def make(seed, duration, regions=False, nodes=3):
    """The strikes of one run, in order."""
    dice = random.Random(seed)
    plan, at = [], BEGIN_S
    weighted = {**WEIGHTS, **(LASTING if duration >= LONG_RUN_S else {}),
                **(region_faults.WEIGHTS if regions else {})}
    aims = (REGION_AIMS, REGION_SECOND) if regions else (AIMS, SECOND)
    while at < duration - 2:
        strikes = aimed(dice, at, *aims) if dice.random() < AIMED else drawn(dice, at, weighted)
        plan += [clipped(one, duration) for one in strikes if one.at < duration]
        ends = [one.until for one in strikes
                if one.until != NEVER and BY_NAME[one.kind] not in LASTING]
        end = max(ends, default=at + 8)
        at = (at + dice.uniform(1, 5) if dice.random() < OVERLAPPING
              else end + dice.uniform(2, 14))
    if not regions and duration >= LONG_RUN_S:
        changes = change_of_nodes(dice, plan) if nodes >= CHANGE_NODES else []
        plan += changes + (storage_faults(dice, plan) if seed % WITHOUT_STORAGE else [])
    return sorted(plan, key=lambda one: one.at)


def change_of_nodes(dice, plan):
    """A standby is removed, and added again.  Each comes just before another strike."""
    removed, added = sorted(dice.sample(sorted({one.at - 0.5 for one in plan if not one.aim}), 2))
    return [Strike(removed, "NodeRemoval", "standby", removed + 0.1),
            Strike(added, "NodeAddition", "removed", added + 0.1)]


def storage_faults(dice, plan):
    """Each comes just before another strike, which so meets the backup or the repair."""
    moments = dice.sample(sorted({one.at - 0.4 for one in plan if not one.aim}), len(OF_STORAGE))
    roles = {"Backup": "any", "DamagedWal": "standby", "DiskStall": "primary"}
    return [Strike(at, kind.__name__, roles[kind.__name__], at + dice.uniform(*kind.dwell))
            for at, kind in zip(moments, OF_STORAGE)]


def clipped(strike, duration):
    return (strike if strike.until < duration
            else dataclasses.replace(strike, until=NEVER))


def until(dice, at, kind):
    # Without any node there is nothing left to look at.
    if dice.random() < NEVER_HEALED and kind not in ("Blackout", "RegionOff"):
        return NEVER
    return at + dice.uniform(*BY_NAME[kind].dwell)


def drawn(dice, at, weighted):
    kinds = [kind.__name__ for kind in weighted]
    weights = list(weighted.values())
    strikes = []
    for when in [at] + ([at + dice.uniform(0, 3)] if dice.random() < PAIRED else []):
        kind = dice.choices(kinds, weights)[0]
        strikes.append(Strike(when, kind, dice.choice(ROLES), until(dice, when, kind)))
    return strikes


def aimed(dice, at, aims, seconds):
    firsts, role, lines = dice.choice(aims)
    first, second = dice.choice(firsts), dice.choice(seconds)
    return [Strike(at, first, role, until(dice, at, first)),
            Strike(at + 0.001, second, dice.choice(("there", "there", "any", "primary")),
                   until(dice, at + 5, second), dice.choice(lines))]
