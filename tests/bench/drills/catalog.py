# SPDX-License-Identifier: GPL-2.0-or-later
"""The drills: everyday disturbances, each with the longest wait that clients may have.

A drill's deed gets the stage and a node, disturbs the cluster, undoes that, and
returns for how many seconds the disturbance lasted.  A killed postmaster, a stopped
primary and a restarted keeper have stricter limits in test_faults.py and test_upgrade.py of
tests/cluster.
"""
import contextlib
import dataclasses
import random
import time
import typing

from tests.cluster.chaos import faults
from tests.harness import database
from tests.harness.stage import REJOIN_S, LabError, now_ms

GRACE_S = 3
# The loss of a node that is also Pacemaker's coordinator, with a power switch.
FAILOVER_S = 5.5
COMMAND_S = 120
LENGTHS_S = (1, 3, 10)
# Long enough for TCP to retry only rarely.
LONG_S = 30
# As the kernel cuts their names.
PACEMAKER = ("pacemakerd", "pacemaker-contr", "pacemaker-based", "pacemaker-attrd",
             "pacemaker-execd", "pacemaker-fence", "pacemaker-sched")
WORKERS = ("gausshad-sql", "gausshad-cpg", "gausshad-links", "gausshad-filter", "gausshad-store",
           "gausshad-attrd")
# Pacemaker may fence a node that has lost one of these, if it has a power switch.
FATAL = ("corosync", "pacemaker-contr", "pacemaker-based")
# Without a majority Pacemaker stops every server.  When the links return, these steps of
# tests/bench/waterfall.py precede the promotion.  Each is excused for at most so many seconds.
RESTART = (("waiting for a majority", 2), ("electing a coordinator", 2), ("deciding what to do", 1),
           ("starting a server", 3))


@dataclasses.dataclass(frozen=True)
class Drill:
    """effect: "none", clients go on and the primary stays; "failover", another node
    takes over at once; "outage", clients may wait for as long as it lasts."""
    name: str
    on: str     # "primary" or "standby"
    deed: typing.Callable
    effect: str
    foreign_steps: tuple = ()   # (name, seconds at most)
    kills_pacemaker: bool = False
    promotes_its_node: bool = False

    def as_logged(self, node, lines_with):
        """Pacemaker's controller may exit when it loses another daemon of Pacemaker.  If the
        coordinator has fenced the primary's node for that, the drill is a failover.
        lines_with(words) searches the logs of this drill."""
        signs = ("Could not recover from internal error",
                 f"Cluster node {node} will be fenced: peer process is no longer available")
        if self.kills_pacemaker and self.on == "primary" and all(map(lines_with, signs)):
            return dataclasses.replace(self, effect="failover")
        return self

    def limit_s(self, length_s):
        return {"none": GRACE_S, "failover": FAILOVER_S,
                "outage": max(length_s + GRACE_S, FAILOVER_S)}[self.effect]

    def excused_s(self, steps, length_s):
        """How much of a silence's steps was spent on foreign ones after the disturbance."""
        def spent_ms(name):
            return sum(max(0, step.length_ms - max(0, length_s * 1000 - step.begin_ms))
                       for step in steps if step.name == name)
        return sum(min(spent_ms(name) / 1000, most_s) for name, most_s in self.foreign_steps)


def typed(command, undo="", user=None):
    """A command, and one that undoes it once the cluster has answered the first.  What
    gs_ctl returns is the database's matter."""
    def deed(stage, node):
        begun = time.monotonic()
        stage.lab.exec_(node, "bash", "-lc", command, user=user, timeout=COMMAND_S,
                        check=user is None)
        length_s = time.monotonic() - begun
        if undo:
            stage.wait_server(lambda primary: primary != node, f"a node other than {node} serves")
            stage.lab.exec_(node, "bash", "-lc", undo, timeout=COMMAND_S, check=True)
        return length_s
    return deed


def gs_ctl(words):
    return typed(f"timeout 20 gs_ctl {words} -D {database.DATADIR}", user=database.OWNER)


def killed(name):
    def deed(stage, node):
        stage.lab.exec_(node, "pkill", "-KILL", "-o", "-x", name, check=True)
        return 0
    return deed


def workers_killed(stage, node):
    """One after the other, each when the previous one is replaced and clients are served."""
    def oldest(name):
        return stage.lab.exec_(node, "pgrep", "-o", "-x", name).stdout.strip()

    def is_in_view():
        return stage.keeper(node).get("view", {}).get("active")

    for name in WORKERS:
        stage.wait(lambda name=name: oldest(name), REJOIN_S, f"{name} runs")
        pid = oldest(name)
        stage.lab.exec_(node, "kill", "-KILL", pid, check=True)
        stage.wait(lambda name=name, pid=pid: oldest(name) not in ("", pid) and is_in_view(), REJOIN_S,
                   f"{name} is replaced")
        stage.wait_answer(now_ms(), REJOIN_S)
    return 0


def struck(kind, length_s=0):
    """A fault of the chaos test."""
    def deed(stage, node):
        fault = kind(stage.lab, node, random.Random(1), stage.need_primary())
        fault.strike()
        time.sleep(length_s)
        fault.heal()
        return length_s
    return deed


def all_apart(length_s, primary_later_s=0):
    """No node reaches another.  The primary's node may come back after the others."""
    def deed(stage, node):
        stage.cut_all_nodes()
        time.sleep(length_s)
        if primary_later_s:
            stage.lab.heal(*(other for other in stage.names if other != node))
            time.sleep(primary_later_s)
        stage.lab.heal()
        return length_s
    return deed


def lossy(length_s):
    def deed(stage, node):
        stage.lab.loss(node, 5)
        time.sleep(length_s)
        stage.lab.loss(node, 0)
        return length_s
    return deed


def starved(length_s):
    """The node's processes run for a tenth of each half second."""
    def deed(stage, node):
        end = time.monotonic() + length_s
        # It may be fenced meanwhile.
        with contextlib.suppress(LabError):
            while time.monotonic() < end:
                stage.lab.freeze(node)
                time.sleep(0.45)
                stage.lab.thaw(node)
                time.sleep(0.05)
        return length_s
    return deed


def data_deleted(stage, node):
    stage.lab.exec_(node, "rm", "-rf", database.DATADIR)
    return 0


def commands():
    for on, effect in (("primary", "failover"), ("standby", "none")):
        yield Drill("gs_ctl restart", on, gs_ctl("restart"), effect)
        yield Drill("pcs cluster stop", on, typed("pcs cluster stop", "pcs cluster start"), effect)
        yield Drill("pcs node standby", on, typed("pcs node standby", "pcs node unstandby"), effect)
    yield Drill("gs_ctl stop", "standby", gs_ctl("stop"), "none")
    yield Drill("gs_ctl switchover", "standby", gs_ctl("switchover"), "failover", promotes_its_node=True)
    yield Drill("gs_ctl failover", "standby", gs_ctl("failover"), "none")
    yield Drill("pcs resource restart", "primary", typed("pcs resource restart db-clone"), "outage")


def kills():
    for on, effect in (("primary", "failover"), ("standby", "none")):
        for name in ("corosync", *PACEMAKER, "gausshad"):
            yield Drill(f"{name} killed", on, killed(name), effect if name in FATAL else "none",
                        kills_pacemaker=name in PACEMAKER)
        yield Drill("each worker of gausshad killed", on, workers_killed, "none")


def hosts():
    for on, effect in (("primary", "failover"), ("standby", "none")):
        yield Drill("power cut", on, struck(faults.PowerOff), effect)
        yield Drill("data directory deleted", on, data_deleted, effect)
        yield Drill("starved for 10 s", on, starved(10), "outage" if on == "primary" else "none")
        yield Drill("5 % of packets lost for 10 s", on, lossy(10), "none")
    yield Drill("postmaster stopped for 10 s", "standby", struck(faults.PostmasterStop, 10), "none")
    yield Drill("disk read-only for 10 s", "standby", struck(faults.ReadOnlyDisk, 10), "none")


def links():
    for length_s in LENGTHS_S:
        cut = struck(faults.Isolate, length_s)
        yield Drill(f"disconnected for {length_s} s", "primary", cut, "failover")
        yield Drill(f"disconnected for {length_s} s", "standby", cut, "none")
    for length_s in (*LENGTHS_S, LONG_S):
        yield Drill(f"all nodes apart for {length_s} s", "primary", all_apart(length_s), "outage",
                    RESTART)
    yield Drill("all apart for 10 s, the primary's node 10 s longer", "primary",
                all_apart(10, 10), "outage", RESTART)


DRILLS = (*commands(), *kills(), *hosts(), *links())
