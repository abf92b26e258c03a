# SPDX-License-Identifier: GPL-2.0-or-later
"""Fencing by proof: fence_gaussha is the only device, and nothing can switch a node
off but itself and its watchdog."""
import contextlib
import json
import re
import time

import pytest

from tests.cluster.chaos import check_address
from tests.cluster.chaos.lookout import Lookout
from tests.harness import speed
from tests.harness.button import Button
from tests.harness.leased import WATCHDOG_S, Leased
from tests.harness.one_host import CHECKOUT, read
from tests.harness.proven import Guarded
from tests.harness.stage import VIP, now_ms

pytestmark = pytest.mark.rotating

AGENT = "/usr/sbin/fence_gaussha"
DATABASE_AGENT = "/usr/lib/ocf/resource.d/gaussha/opengauss"
VIP_AGENT = "/usr/lib/ocf/resource.d/gaussha/vip"
FENCER = "pacemaker-fence"  # as the kernel cuts its name
# What the agent prints while it waits for the end of a lease.
AWAITS_LEASE = "may have a lease for another"
WITHHELD = "/run/withheld"
# Runs the fence agent, and reports a successful fencing only when WITHHELD has been removed.
WITHHOLDER = f"""#!/bin/sh -e
request=$(cat)
echo "$request" | /root/fence_gaussha "$@"
case $request in *action=reboot*)
    touch {WITHHELD}
    while [ -e {WITHHELD} ]; do sleep 0.1; done
esac
"""


class Fencing(Leased):
    STAGE = Guarded

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        # A node that fenced itself boots again, as a host would.
        cls.kept_off = set()
        button = Button(cls.lab, lambda node: node in cls.kept_off)
        button.__enter__()
        cls.addClassCleanup(button.__exit__)

    def setUp(self):
        super().setUp()
        self.lab.wait_until(
            lambda: self.lab.attribute(self.primary, "db-lease") == "held (watchdog)", 60,
            f"the watchdog of {self.primary} is armed")
        self.boots = {node: self.lab.pid(node) for node in self.stage.names}
        self.lookout = Lookout(self.lab)
        self.lookout.__enter__()
        self.addCleanup(self.lookout.__exit__)

    def tearDown(self):
        self.lab.heal()
        for node in self.stage.names:
            if self.lab.is_on(node) and self.lab.is_frozen(node):
                self.lab.thaw(node)
            elif self.lab.is_on(node) and self.is_isolated(node):
                self.lab.power_off(node)
        self.kept_off.clear()
        for node in self.stage.names:
            if not self.lab.is_on(node):
                self.lab.power_on(node)

    def is_isolated(self, node):
        """Fenced, and not rebooted: it would start nothing for the next case."""
        return self.lab.exec_(node, "test", "-e", "/run/gaussha/fenced").returncode == 0

    def fence(self, by, node, *words):
        """(exit code, words, seconds)"""
        begun = time.monotonic()
        done = self.lab.exec_(by, AGENT, "--verbose", "-o", "off", "-n", node, *words, timeout=70)
        return done.returncode, done.stdout + done.stderr, time.monotonic() - begun

    def controller(self, node):
        """The process id of Pacemaker's controller there, or ""."""
        return self.lab.exec_(node, "pgrep", "-x", "pacemaker-contr").stdout.strip()

    def fencings(self, node, target):
        """What history has there of fencings of that node, the newest last."""
        said = self.lab.exec_(node, "gaussha", "history", "--json", check=True).stdout
        return [one for one in json.loads(said)["fencings"] if one["target"] == target]

    def spared(self, name, begun_ms):
        """Judged: the primary went on, whatever became of another node."""
        judged = self.judge(self.stage.settled(
            name, begun_ms, self.primary, lambda new: new == self.primary))
        self.assertEqual(self.lab.pid(self.primary), self.boots[self.primary])
        return judged

    def judge(self, fault, is_misplaced=False):
        """By the writer, and by who was seen to have the address."""
        judged = self.assert_nothing_lost(fault)
        twice = check_address.check(self.lookout.sightings, self.lookout.marks)
        self.assertEqual([seen for seen in twice if not (seen.warning or is_misplaced)], [])
        print(f"({fault.name}: {judged['silence_s']:.1f} s) ", end="", flush=True)
        return judged

    @pytest.mark.speed
    @pytest.mark.smoke
    def test_a_primary_without_power_is_fenced_by_proof(self):
        # Else it may boot, and say itself that it does no harm.
        self.kept_off.add(self.primary)
        fault = self.stage.power_off()
        judged = self.judge(fault)
        speed.limit(judged["silence_s"], 20, "clients' wait")
        self.assertTrue(any(self.log.of(node, "a fencing has succeeded", "no lease")
                            for node in self.standbys))
        self.kept_off.clear()
        self.stage.power_on(fault.old)
        self.assertEqual(self.stage.wait_no_complaint(), [])

    def assert_replaced(self, name, deed):
        """Another serves while the primary's node, which can be asked nothing, is on.
        Then that is switched off and comes back.  Judged."""
        begun = now_ms()
        deed()
        self.assert_dies_in_time(time.monotonic())
        self.assertTrue(self.lab.is_on(self.primary), f"{self.primary} was reset")
        self.stage.wait_answer(now_ms(), 60)
        # Off, so that the others are asked who serves.
        self.lab.power_off(self.primary)
        fault = self.stage.settled(name, begun, self.primary, lambda new: new != self.primary)
        self.judge(fault)
        self.assertTrue(self.was_fenced(self.primary, begun))
        self.lab.heal()
        self.lab.power_on(self.primary)
        self.stage.wait_whole()

    def was_fenced(self, target, begun):
        """By proof, since then."""
        since = time.time() - (now_ms() - begun) / 1000 - 1
        asked = next(node for node in self.stage.names if node != target)
        return any(one["when"] >= since and one["device"] == "fence_gaussha"
                   for one in self.fencings(asked, target))

    @pytest.mark.speed
    @pytest.mark.smoke
    def test_an_isolated_primary_ends_itself_and_is_fenced_by_proof(self):
        self.assert_replaced("isolated", lambda: self.lab.cut(self.primary))

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_primary_that_nobody_hears_ends_itself_and_is_fenced_by_proof(self):
        self.assert_replaced("not heard", lambda: self.lab.cut(self.primary, one_way=True))

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_primary_without_corosync_ends_itself_and_is_fenced_by_proof(self):
        self.assert_replaced("corosync", lambda: self.lab.exec_(
            self.primary, "pkill", "-KILL", "-x", "corosync", check=True))

    @contextlib.contextmanager
    def fence_result_withheld(self, node):
        self.lab.exec_(node, "sh", "-ec", f"cp {AGENT} /root; cat >/root/withholder; chmod +x /root/withholder; "
                       f"mount --bind /root/withholder {AGENT}", stdin=WITHHOLDER, check=True)
        try:
            yield
        finally:
            self.lab.exec_(node, "sh", "-ec", f"umount -l {AGENT}; rm -f {WITHHELD}", check=True)

    def withholds_result(self, node):
        return self.lab.exec_(node, "test", "-e", WITHHELD).returncode == 0

    @pytest.mark.release
    def test_a_node_that_is_back_before_its_fencing_is_told_starts_the_cluster_again(self):
        """Pacemaker stops itself and corosync there, and would stay down."""
        controller = self.controller(self.primary)
        one, other = self.standbys
        with self.fence_result_withheld(one), self.fence_result_withheld(other):
            self.lab.cut(self.primary)
            self.lab.wait_until(lambda: any(map(self.withholds_result, self.standbys)), 60, "it is proven")
            self.lab.heal()
            self.lab.wait_until(lambda: len(self.members(one)) == len(self.stage.names),
                                20, f"{self.primary} is back")
        self.lab.wait_until(lambda: self.controller(self.primary) not in ("", controller), 60,
                            "its Pacemaker has stopped, and another runs")
        self.stage.wait_whole()
        self.assertEqual(self.lab.pid(self.primary), self.boots[self.primary])

    # What the watchdog ends.

    def assert_reset_and_replaced(self, name, deed):
        """Its node is reset before its lease is over, and fenced by proof."""
        earlier = len(self.lab.watchdog_said(self.primary))
        begun, since = now_ms(), time.monotonic()
        # Else it may boot, and say itself that it does no harm.
        self.kept_off.add(self.primary)
        deed()
        took = self.assert_reset_in_time(since)
        self.assertEqual(self.log.anywhere("gausshad", "to promoting the database"), [])
        # By its own timeout, which begins with the last time it was fed.
        self.assertGreater(took, WATCHDOG_S - 1)
        self.assertRegex("\n".join(self.lab.watchdog_said(self.primary)[earlier:]), "(?m)^reset")
        self.judge(self.stage.settled(name, begun, self.primary,
                                      lambda new: new != self.primary))
        self.assertEqual(self.lookout.sightings, [])
        self.assertTrue(self.was_fenced(self.primary, begun))
        self.kept_off.clear()
        self.stage.power_on(self.primary)
        for node in self.standbys:
            self.assertEqual(self.lab.pid(node), self.boots[node], f"{node} was reset")

    @pytest.mark.speed
    @pytest.mark.smoke
    def test_a_primary_whose_keeper_hangs_is_reset_by_its_watchdog_and_fenced_by_proof(self):
        self.assert_reset_and_replaced(
            "keeper hangs", lambda: self.keepers.signal(self.primary, "STOP"))

    @pytest.mark.speed
    def test_a_primary_that_was_paused_until_another_serves_does_no_harm_when_it_goes_on(self):
        begun = now_ms()
        self.lab.freeze(self.primary, silent=True)
        self.stage.wait_answer(now_ms(), 60)
        self.assertTrue(self.was_fenced(self.primary, begun))
        self.lab.thaw(self.primary)
        # Killed by its keeper, or with its node.
        speed.limit(self.wait_dead(), 3, "the primary's life after the thaw")
        fault = self.stage.settled("paused", begun, self.primary,
                                   lambda new: new != self.primary)
        self.stage.wait_whole()
        self.judge(fault)

    def fenced_at_once(self, silent):
        """A member that is cut off, and has no lease."""
        self.lab.cut(silent)
        self.lab.wait_until(lambda: self.keepers.have_view(
            [node for node in self.stage.names if node != silent]), 60,
            "the others have a view without it")
        code, words, took = self.fence(self.primary, silent)
        self.assertEqual(code, 0, words)
        self.assertNotIn(AWAITS_LEASE, words)
        speed.limit(took, 1.5, "the fencing")
        self.lab.power_off(silent)
        self.lab.heal()
        self.lab.power_on(silent)
        self.stage.wait_whole()

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_node_that_never_had_a_lease_is_fenced_at_once(self):
        silent, begun = self.standbys[0], now_ms()
        self.kept_off.add(silent)
        self.lab.power_off(silent)
        self.lab.wait_until(lambda: self.was_fenced(silent, begun), 60, f"{silent} was fenced")
        # It joins, and no keeper there asks for one.
        self.lab.power_on(silent, services=False)
        self.lab.exec_(silent, "systemctl", "disable", "gausshad", check=True)
        self.lab.exec_(silent, "systemctl", "start", "corosync", check=True)
        self.lab.exec_(silent, "systemctl", "enable", "gausshad", check=True)
        self.lab.wait_until(
            lambda: len(self.members(self.primary)) == len(self.stage.names), 60,
            f"{silent} is a member of corosync")
        self.fenced_at_once(silent)
        self.spared("never leased", begun)
        self.assertTrue(self.lives())

    def members(self, node):
        """Corosync's there, by their numbers."""
        said = self.lab.exec_(node, "corosync-quorumtool", "-l").stdout
        return {line.split()[0] for line in said.splitlines()
                if line.split()[:1] and line.split()[0].isdigit()}

    def test_a_live_node_ends_everything_and_switches_itself_off(self):
        live, begun = self.standbys[0], now_ms()
        self.lab.exec_(self.primary, "pcs", "stonith", "fence", live, timeout=60, check=True)
        self.lab.wait_until(lambda: self.lab.pid(live) != self.boots[live], 60, f"{live} went off")
        self.lab.power_on(live)
        self.stage.wait_whole()
        self.assertTrue(self.log.of(self.primary, "a fencing has succeeded") or
                        self.log.of(self.standbys[1], "a fencing has succeeded"))
        self.assertTrue(self.log.of(live, "no process of the database is left"))
        self.spared("fenced", begun)
        # Every node has it, also the one that was away.
        for node in self.stage.names:
            self.lab.wait_until(lambda node=node: self.fencings(node, live), 60,
                                f"history has it on {node}")
            newest = self.fencings(node, live)[-1]
            # A standby has a lease only for a while after its keeper's start.
            self.assertRegex(newest["proof"], "databases have stopped|has no lease")
            self.assertEqual(newest["device"], "fence_gaussha")
            self.assertIn(newest["by"], (self.primary, self.standbys[1]))

    @pytest.mark.speed
    def test_a_primary_whose_database_hangs_is_fenced_and_another_takes_over(self):
        begun = now_ms()
        self.lab.exec_(self.primary, "kill", "-STOP", self.stage.postmaster(self.primary),
                       check=True)
        asked = time.monotonic()
        self.lab.exec_(self.standbys[0], "stonith_admin", f"--reboot={self.primary}",
                       timeout=60, check=True)
        speed.limit(time.monotonic() - asked, 5, "the fencing")
        self.judge(self.stage.settled("hung primary", begun, self.primary,
                                      lambda new: new != self.primary))
        self.assertNotEqual(self.lab.pid(self.primary), self.boots[self.primary])
        self.assertTrue(self.was_fenced(self.primary, begun))
        # Its lease was still running, so only its own report could be the proof.
        self.assertIn("databases have stopped",
                      self.fencings(self.standbys[0], self.primary)[-1]["proof"])
        self.stage.wait_whole()

    def test_a_stop_that_fails_has_its_node_fenced(self):
        failing, begun = self.standbys[0], now_ms()
        self.lab.exec_(failing, "mount", "--bind", "/bin/false", DATABASE_AGENT, check=True)
        self.lab.wait_until(lambda: self.lab.pid(failing) != self.boots[failing], 60,
                            f"{failing} was fenced, and boots again")
        self.stage.wait_whole()
        self.spared("stop failed", begun)

    def test_a_node_may_be_isolated_instead_of_being_rebooted(self):
        target, begun = self.standbys[0], now_ms()
        pid = self.stage.postmaster(target)
        code, words, _ = self.fence(self.primary, target, "--fence-action", "isolate")
        self.assertEqual(code, 0, words)
        self.assertEqual(self.lab.pid(target), self.boots[target], "it was rebooted")
        # Without a lease it harms nobody while its database ends.
        self.lab.wait_until(
            lambda: self.lab.exec_(target, "kill", "-0", pid).returncode != 0, 60,
            f"the database of {target} has ended")
        # Pacemaker there starts nothing that would live.
        self.lab.exec_(target, "test", "-e", "/run/gaussha/fenced", check=True)
        self.lab.power_off(target)
        self.stage.wait_whole()
        self.spared("isolated only", begun)

    # An address that is where nobody put it.

    def misplace(self):
        """The address on the second standby, by an administrator's hand."""
        self.lab.exec_(self.standbys[1], "ip", "address", "add", f"{VIP}/24", "dev", "eth0",
                       check=True)

    def has_address(self, node):
        return VIP in self.lab.exec_(node, "ip", "-o", "address", "show", "to", VIP).stdout

    def move(self):
        """The primary goes to the first standby.  Judged."""
        begun = now_ms()
        self.lab.exec_(self.primary, "gaussha", "switchover", "--to", self.standbys[0],
                       timeout=120)
        self.judge(self.stage.settled("misplaced", begun, self.primary,
                                      lambda new: new == self.standbys[0]), is_misplaced=True)

    def test_an_address_that_nobody_gave_a_member_is_let_go_of(self):
        self.misplace()
        self.move()
        wrong = self.standbys[1]
        self.assertFalse(self.has_address(wrong))
        self.assertTrue(self.log.of(wrong, VIP, "is assigned to another"))
        self.assertEqual(self.lab.pid(wrong), self.boots[wrong], "it was fenced")

    @pytest.mark.release
    def test_a_member_that_does_not_let_go_of_an_address_is_fenced(self):
        wrong = self.standbys[1]
        self.lab.exec_(wrong, "mount", "--bind", "/bin/false", VIP_AGENT, check=True)
        self.misplace()
        self.move()
        self.lab.wait_until(lambda: self.lab.pid(wrong) != self.boots[wrong], 60,
                            f"{wrong} was fenced, and boots again")
        self.stage.wait_whole()
        self.assertFalse(self.has_address(wrong))
        # By whichever proof: it had no lease, or has ended everything.
        self.assertTrue(self.fencings(self.primary, wrong))

    @pytest.mark.release
    def test_a_stranger_that_has_the_address_is_named_and_nobody_is_fenced(self):
        self.lab.exec_("gateway", "ip", "address", "add", f"{VIP}/32", "dev", "eth0", check=True)
        try:
            self.lab.exec_(self.primary, "gaussha", "switchover", "--to", self.standbys[0],
                           timeout=120)
            self.stage.wait(lambda: self.log.of(self.standbys[0], "in use by another machine"), 60,
                            "the stranger is named")
        finally:
            self.lab.exec_("gateway", "ip", "address", "delete", f"{VIP}/32", "dev", "eth0")
            # Else the next case moves to where the address has just failed.
            self.lab.exec_(self.primary, "pcs", "resource", "cleanup", "vip")
        self.stage.wait_whole(180)
        for node in self.stage.names:
            self.assertEqual(self.lab.pid(node), self.boots[node], f"{node} was fenced")

    @pytest.mark.release
    def test_the_address_of_a_fenced_node_is_given_back_to_a_stranger_that_has_it(self):
        # Back with the others it would say itself that it has it no more.
        self.kept_off.add(self.primary)
        self.lab.exec_("gateway", "ip", "address", "add", f"{VIP}/32", "dev", "eth0", check=True)
        try:
            self.lab.power_off(self.primary)
            self.stage.wait(lambda: self.log.anywhere("is given back"), 60, "the address is given back")
            self.lab.wait_until(
                lambda: not any(self.has_address(node) for node in self.standbys), 60,
                "nobody has it beside the stranger")
        finally:
            self.lab.exec_("gateway", "ip", "address", "delete", f"{VIP}/32", "dev", "eth0")
            self.lab.exec_(self.standbys[0], "pcs", "resource", "cleanup", "vip")
            self.kept_off.clear()
            self.stage.power_on(self.primary)
        self.stage.wait_whole(180)
        self.assert_cause("it lost power or was reset")

    def test_pcs_describes_the_device_with_every_parameter(self):
        done = self.lab.exec_("n1", "pcs", "stonith", "describe", "fence_gaussha", check=True)
        known = self.lab.exec_("n1", AGENT, "-o", "metadata", check=True).stdout
        names = [line.split('"')[1] for line in known.splitlines() if "<parameter name=" in line]
        self.assertGreater(len(names), 4)
        # These pcs shows of no device.
        for name in set(names) - {"action", "help", "version"}:
            self.assertIn(f"  {name}", done.stdout)

    def fence_with_a_late_answer(self, target, late):
        """The late node names its devices only after the gate has succeeded."""
        self.lab.exec_(late, "pkill", "-STOP", "-x", FENCER, check=True)
        try:
            fencing = self.lab.popen(self.primary, "pcs", "stonith", "fence", target)
            self.addCleanup(fencing.kill)
            self.lab.wait_until(lambda: self.log.of(self.primary, "using gate on behalf of", "complete"),
                                60, "the gate has succeeded")
            self.assertEqual(self.lab.pid(target), self.boots[target])
        finally:
            self.lab.exec_(late, "pkill", "-CONT", "-x", FENCER, check=True)
        _, error = fencing.communicate(timeout=60)
        self.assertEqual(fencing.returncode, 0, error)

    @pytest.mark.release
    def test_on_a_level_with_a_power_switch_the_gate_is_asked_first(self):
        """In the order that makes Pacemaker wait: doc/developers/fencing.md, The gate's timeout."""
        (target, late), begun = self.standbys, now_ms()
        pcs, words = ("pcs", "stonith"), "it was fenced"
        create_gate, = re.findall(r"(?m)^pcs stonith create gate .*", read(f"{CHECKOUT}/doc/plan.md"))
        self.lab.exec_("n1", "sh", "-ec", f"""
            {create_gate} --disabled
            pcs stonith create switch fence_lab pcmk_host_list={target} --disabled
            pcs constraint location gate prefers {self.primary}
            pcs constraint location switch prefers {late}
            pcs stonith level add 1 {target} gate switch
            pcs stonith enable gate switch --wait""", timeout=120, check=True)
        try:
            self.fence_with_a_late_answer(target, late)
            self.assertNotEqual(self.lab.pid(target), self.boots[target])
            # By the switch, not by its keeper.
            self.assertEqual(self.log.of(target, "gausshad", words), [])
            self.stage.wait_whole()
            self.spared("level", begun)
        finally:
            self.lab.exec_("n1", *pcs, "level", "remove", "1", "target", target)
            for device in ("gate", "switch"):
                self.lab.exec_("n1", *pcs, "delete", device)

    def test_the_gate_lets_a_majority_through_and_nobody_else(self):
        lonely, begun = self.standbys[0], now_ms()
        code, words, _ = self.fence(self.primary, lonely, "--mode", "gate")
        self.assertEqual(code, 0, words)
        self.assertEqual(self.lab.pid(lonely), self.boots[lonely], "the gate itself ends nobody")
        self.lab.cut(lonely)
        self.lab.wait_until(
            lambda: self.fence(lonely, self.primary, "--mode", "gate")[0] == 1, 60,
            "the lonely node may fence nobody")
        self.assertIn("majority", self.fence(lonely, self.primary, "--mode", "gate")[1])
        self.lab.power_off(lonely)
        self.lab.heal()
        self.stage.wait_whole()
        self.spared("gate", begun)
