# SPDX-License-Identifier: GPL-2.0-or-later
"""Everyday disturbances, one after the other, on three nodes with a writing client.

A drill fails if a row is lost, two nodes have the address, the primary moves without a
reason, or the cluster does not heal by itself.  With --speed, as in make drills, it also
fails if the client's longest wait exceeds the limit in catalog.py.
"""
import re
import time
import unittest

import pytest

from tests.bench import waterfall
from tests.cluster.chaos.lookout import Lookout
from tests.bench.drills.catalog import DRILLS
from tests.harness import speed
from tests.harness.button import Button
from tests.harness.log_tail import LogTail
from tests.harness.stage import REJOIN_S, Fault, LabError, Stage, now_ms

pytestmark = [pytest.mark.bench, pytest.mark.speed]

# Longer than a monitor's interval and a lease, so a late reaction counts too.
CALM_S = 6


def is_ready(stage):
    """The cluster is whole, and every node has a score."""
    try:
        return stage.is_whole() and stage.all_have_scores()
    except LabError:
        return False    # a node was fenced just now


def wait_calm(stage):
    """Until the cluster has been ready for CALM_S."""
    since = time.monotonic()

    def is_calm():
        nonlocal since
        if not is_ready(stage):
            since = time.monotonic()
        return time.monotonic() - since >= CALM_S
    stage.lab.wait_until(is_calm, REJOIN_S + CALM_S, "the cluster has healed", 1)


def play(stage, drill):
    old = stage.need_primary()
    node = old if drill.on == "primary" else next(one for one in stage.names if one != old)
    # Earlier failures must not add up to a ban.
    stage.lab.exec_(old, "crm_resource", "--cleanup", check=True)
    stage.begin_writing()
    log = LogTail(stage.lab)
    with Lookout(stage.lab) as lookout:
        begun_ms = now_ms()
        length_s = drill.deed(stage, node)
        wait_calm(stage)
        stage.wait_answer(now_ms(), REJOIN_S)
    fault = Fault(drill.name, begun_ms, now_ms(), old, stage.need_primary())
    judged = stage.judge(fault)
    stage.end_writing()
    assert judged["violations"] == []
    assert lookout.sightings == [], "two nodes had the address"
    drill = drill.as_logged(node, log.anywhere)
    if drill.effect == "none":
        assert fault.new == fault.old, "the primary has moved"
    if drill.promotes_its_node:
        assert fault.new == node
    limit_wait(stage, drill, judged, length_s)


def limit_wait(stage, drill, judged, length_s):
    waited_s, limit_s, what = judged["gap_ms"] / 1000, drill.limit_s(length_s), "the client's wait"
    # The logs are long, so they are read only if there is something to explain.
    if waited_s >= limit_s:
        steps = waterfall.steps_since(stage.lab.logs(), now_ms() - judged["gap_begin_ms"],
                                      judged["gap_ms"])
        print("\n".join(waterfall.table(steps)))
        if excused_s := drill.excused_s(steps, length_s):
            waited_s -= excused_s
            what += f", without {excused_s:.1f} s of Corosync, Pacemaker and openGauss"
    speed.limit(waited_s, limit_s, what)


def with_a_case_for_each_drill(cls):
    """make drills spells the phrase in ONLY as these names are spelled."""
    for drill in DRILLS:
        name = re.sub(r"[^A-Za-z0-9]+", "_", f"test {drill.name}, {drill.on}")
        setattr(cls, name, lambda self, drill=drill: play(self.stage, drill))
    return cls


@with_a_case_for_each_drill
class Drills(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stage = cls.enterClassContext(Stage())
        cls.addClassCleanup(cls.stage.drop_writer)
        cls.stage.set_up()
        wait_calm(cls.stage)
        cls.enterClassContext(Button(cls.stage.lab, lambda node: False))
