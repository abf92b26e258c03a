# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters that stay of two releases: takeovers, commands,
fencing by proof, and a pair with its quorum device, under a client that writes."""
import re
import unittest
from unittest import mock

import pytest

from tests.harness import database, pairs, speed
from tests.harness.created import Created
from tests.harness.mixed import CURRENT, FORMER, Mixed
from tests.harness.proven import create_with_proof
from tests.harness.stage import FAILOVER_S, now_ms
from tests.harness.story import run_steps

pytestmark = pytest.mark.rotating

RULE = "host all app 10.5.0.0/16 sha256"
REJECTED = "is void|earlier membership|taken out of the cluster|unreadable message"


class Case(unittest.TestCase):
    STAGE, NODES, CHANGING = Mixed, 3, None

    def setUp(self):
        self.stage = self.STAGE(nodes=self.NODES)
        self.lab = self.stage.lab
        self.addCleanup(self.lab.down)
        self.addCleanup(self.stage.drop_writer)
        self.stage.set_up(self.CHANGING)
        self.stage.begin_writing()

    def judge(self, fault):
        judged = self.stage.judge(fault)
        said = f"{fault.name} of {fault.old}, {fault.new} follows, with {self.stage.versions}"
        print(f"{judged['silence_s']:5.1f} s  {said}", flush=True)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0), said)

    def change(self, node, version):
        fault = self.stage.quietly("change of version",
                                   lambda: self.stage.install(node, version))
        self.judge(fault)
        self.stage.wait_one_view()

    def upgrade_last_node(self):
        """The primary and all records stay."""
        stage = self.stage
        last, = (node for node in stage.names if stage.versions[node] != CURRENT)
        primary = stage.need_primary()
        server = stage.postmaster(primary)
        self.change(last, CURRENT)
        self.assertEqual((stage.need_primary(), stage.postmaster(primary)), (primary, server))
        self.assertEqual([line for line in self.lab.logs() if re.search(REJECTED, line)], [])


@pytest.mark.smoke
class OneUpgraded(Case):
    CHANGING = ("n2",)

    def test_each_release_takes_over_from_the_other(self):
        stage = self.stage
        self.change("n2", CURRENT)
        for _ in range(2):
            stage.wait_whole()
            stage.wait(stage.all_standbys_count, FAILOVER_S, "both standbys are waited for")
            stage.wait(stage.all_have_scores, FAILOVER_S, "both standbys may be promoted")
            fault = stage.kill_primary() if stage.need_primary() == "n2" else stage.switchover("n2")
            self.judge(fault)
            self.assertNotEqual(stage.versions[fault.new], stage.versions[fault.old])


@pytest.mark.rotating
class Commands(Case):
    CHANGING = ("n2",)

    def gaussha(self, node, *words, check=True):
        return self.lab.exec_(node, "gaussha", *words, timeout=300, check=check)

    def output(self, node, *words, check=True):
        done = self.gaussha(node, *words, check=check)
        return done.stdout + done.stderr

    def stdout(self, node, *words):
        return self.gaussha(node, *words).stdout

    def apply(self, node, *words):
        return self.stdout(node, *words, "--apply", "--yes")

    def wait_value(self, name, value):
        stage = self.stage
        stage.wait(lambda: {database.sql(self.lab, node, f"show {name}") for node in stage.names} == {value},
                   FAILOVER_S, f"all have {name}={value}")

    def test_commands_work_beside_two_nodes_of_the_other_release(self):
        self.change("n2", CURRENT)
        run_steps(self, self.stage.wait_whole)

    def step_both_releases_change_what_the_new_one_shows(self):
        self.apply("n1", "set", "archive_timeout=7min")
        self.wait_value("archive_timeout", "7min")
        self.apply("n2", "set", "--default", "archive_timeout")
        self.wait_value("archive_timeout", "0")

        self.apply("n2", "hba", "add", RULE)
        self.assertRegex(self.stdout("n2", "hba", "list"), f"(?s)\n  {RULE}\n.*clients are equal")
        self.assertIn(f"n2 has '{RULE}'", self.apply("n1", "hba", "remove", RULE))
        for node in "n1", "n2":
            self.assertNotIn("--apply", self.stdout(node, "switchover", "--dry-run"))

    def step_each_release_carries_out_the_commands_of_the_other(self):
        for node, value in ("n1", "13MB"), ("n2", "14MB"):
            self.assertRegex(self.output(node, "check", check=False), r"checked: n\d, n\d, n\d\n")
            self.apply(node, "set", f"work_mem={value}")
            self.wait_value("work_mem", value)

    def step_each_release_reads_the_replies_of_the_other(self):
        for node, seconds in ("n1", "9"), ("n2", "12"):
            self.assertIn(f"now tolerates stalls of {seconds} s", self.apply(node, "tolerate", seconds))
            said = self.output(node, "upgrade", check=False)
            self.assertEqual(re.findall(r"openGauss on (n\d): \d", said), self.stage.names, said)


class ByProof(Mixed):
    """fence_gaussha is the only device: the keepers of both releases prove it."""
    fence, more = False, {"properties": {"stonith-enabled": "true"}}

    def create_resources(self):
        create_with_proof(self)


class Fencing(Case):
    STAGE = ByProof

    def test_each_release_fences_nodes_of_the_other(self):
        stage = self.stage
        for _ in range(2):
            primary = stage.need_primary()
            self.change(primary, CURRENT if stage.versions[primary] == FORMER else FORMER)
            # Silent: by the end of its lease.  Then at its own word.
            fault = stage.power_off()
            self.judge(fault)
            stage.power_on(fault.old)
            by, target = [node for node in stage.names if node != fault.new]
            if stage.versions[by] == stage.versions[target]:
                by = fault.new
            done = self.lab.exec_(by, "fence_gaussha", "-o", "off", "-n", target, timeout=70)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.lab.wait_until(lambda node=target: not self.lab.is_on(node), 20,
                                f"{target} is off")
            # Pacemaker knows nothing of this fencing, and would switch an early boot off again.
            stage.wait_fenced(target)
            stage.power_on(target)


class MixedPair(Mixed):
    """sync_least=0: a node that is alone, and may act, goes on alone."""
    more = {"quorum": pairs.device()}

    def taught(self, name):
        return pairs.with_parameters(super().taught(name), "sync_least=0")


@pytest.mark.release
class Pair(Case):
    STAGE, NODES = MixedPair, 2

    def lose_primary(self):
        stage = self.stage
        stage.wait(stage.all_standbys_count, 30, "the standby is waited for")
        begun, old = now_ms(), stage.need_primary()
        self.lab.power_off(old)
        fault = stage.settled("power-off", begun, old, lambda new: new != old)
        speed.limit((fault.answered_ms - begun) / 1000, FAILOVER_S, "the failover")
        self.judge(fault)
        return old

    @pytest.mark.speed
    def test_either_half_of_a_pair_goes_on_alone(self):
        self.change(self.stage.need_primary(), CURRENT)
        for _ in range(2):
            self.stage.power_on(self.lose_primary())
        self.upgrade_last_node()
        self.lose_primary()


class MixedCreated(Mixed, Created):
    """The last release has installed it with the README's commands."""

    def __init__(self, nodes):
        super().__init__(nodes=nodes)
        self.root = self.released_root()


@pytest.mark.release
class CreatedPair(Case):
    STAGE, NODES = MixedCreated, 2

    def setUp(self):
        self.enterContext(mock.patch.object(database, "SOCKETS", "/tmp"))
        super().setUp()

    def test_the_upgrade_makes_it_safe_and_one_command_declares_its_gateway(self):
        stage, primary = self.stage, self.stage.need_primary()
        standby, = set(stage.names) - {primary}
        server = stage.postmaster(primary)

        def wait_status(words):
            stage.wait(lambda: f"if {standby} failed, {words}" in self.lab.exec_(primary, "gaussha", "status").stdout,
                       60, words)
        for node in standby, primary:
            self.change(node, CURRENT)
        wait_status("the primary would stop until")
        self.lab.exec_(primary, "gaussha", "quorum", "declare", "single", "--yes", timeout=120, check=True)
        wait_status("the primary would continue")
        begun = now_ms()
        self.lab.power_off(standby)
        stage.wait_answer(now_ms(), 60)
        self.judge(stage.settled("power-off of the standby", begun, primary, lambda new: new == primary))
        self.assertEqual(stage.postmaster(primary), server)
