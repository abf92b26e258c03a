# SPDX-License-Identifier: GPL-2.0-or-later
"""One of two machines is lost and replaced by a new one.  The other one serves all the
time, also while the new one is configured and is not there yet."""
import unittest

import pytest

from tests.harness import pairs, speed
from tests.harness.log_tail import LogTail
from tests.harness.pair_stage import PairStage
from tests.harness.stage import CALM_MS, Fault, now_ms
from tests.lab import pcsd

pytestmark = pytest.mark.rotating

SILENT_S = 1
ABSENT_MS = 8000    # longer than a lease
SERVED_MS = 11000   # more than LONGER_S in links/decide_left_out.c


class WithoutDevice(PairStage):
    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=pairs.TOKEN_MS, fence=True, wait=False)


@pytest.mark.speed
class Grow(unittest.TestCase):
    def replace(self, stage, take_out):
        """take_out has the one that is left serve without the lost one."""
        with stage:
            stage.pause_ms = CALM_MS
            left, lost = stage.begin(self)
            pcsd.start(stage.lab, stage.names)
            stage.lab.power_off(lost)
            take_out(stage, left, lost)
            stage.wait_answer(now_ms(), 20)
            self.add(stage, left, lost)

    def add(self, stage, left, new):
        """A new machine has no record, and is started when somebody comes to it."""
        stage.lab.power_on(new)
        stage.lab.exec_(new, "pcs", "cluster", "destroy", check=True, timeout=pcsd.COMMAND_S)
        stage.lab.exec_(new, "sh", "-c", "rm -rf /var/lib/gaussha/*", check=True)
        begun, server = now_ms(), stage.postmaster(left)
        pcsd.add(stage.lab, left, new, "--enable", check=True)
        stage.wait_answer(now_ms() + ABSENT_MS, 60)
        stage.lab.exec_(new, "pcs", "cluster", "start", check=True, timeout=pcsd.COMMAND_S)
        stage.wait_whole()
        self.assertEqual(stage.need_primary(), left)
        self.assertEqual(stage.postmaster(left), server)
        judged = stage.judge(Fault("added", begun, now_ms(), left, left))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        speed.limit(judged["silence_s"], SILENT_S, "clients' wait")

    def test_a_machine_is_replaced_beside_the_gateway(self):
        def remove(stage, left, lost):
            stage.wait_fenced(lost, timeout=30)
            with stage.failing_fast(left, lost):
                stage.lab.exec_(left, "pcs", "cluster", "node", "remove", lost, "--skip-offline",
                                "--force", check=True, timeout=pcsd.COMMAND_S)
        self.replace(PairStage(nodes=2), remove)

    @pytest.mark.release
    def test_a_machine_is_replaced_after_the_other_survived_it(self):
        def survive(stage, left, _):
            def is_said():
                return stage.lab.exec_(left, "gaussha", "survive", "--yes",
                                       timeout=pcsd.COMMAND_S).returncode == 0
            stage.wait(is_said, 60, "gaussha survive has it go on alone")
        self.replace(WithoutDevice(nodes=2), survive)


@pytest.mark.release
class Returning(unittest.TestCase):
    def test_a_machine_is_heard_again_just_after_its_removal(self):
        with PairStage(nodes=2) as stage:
            lab = stage.lab
            left, lost = stage.begin(self)
            pcsd.start(lab, [left])
            log = LogTail(lab)
            lab.power_off(lost)
            stage.wait(lambda: log.of(left, f"Peer {lost} was terminated"), 60, "it was fenced")
            lab.cut(lost)
            lab.power_on(lost)
            stage.wait_answer(now_ms() + SERVED_MS, 60)
            with lab.popen(left, "pcs", "cluster", "node", "remove", lost, "--skip-offline",
                           "--force") as command:
                lab.wait_until(lambda: log.of(left, "Config reload requested") or command.poll(),
                               pcsd.COMMAND_S, "Corosync has the new list of nodes", 0.02)
                lab.heal()
                self.assertEqual(command.wait(pcsd.COMMAND_S), 0, command.stderr.read())
            stage.wait(lambda: log.anywhere("taken out of the cluster"), 60, "one node yields")
            self.assertEqual(log.of(left, "taken out of the cluster"), [])
            stage.wait_answer(now_ms() + ABSENT_MS, 60)
