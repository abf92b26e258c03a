# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair with the gateway as quorum device, the resources of README.md, a client
that writes all the time, and the judge."""
import threading
import time
import unittest

import pytest

from tests.harness import keepers, pairs, speed
from tests.harness.kept import Kept
from tests.harness.pair_stage import PairStage, ProvenPair
from tests.harness.stage import BUSY_MS, SETTLE_S, now_ms
from tests.harness.walk import CTRL_C, Walk

pytestmark = pytest.mark.rotating

AWAY_S = 5      # a lease is waited for for 7.4
# Stops the quorum device as soon as it has lost corosync.
STOP_ALL = """
new=+$(($(wc -l </var/log/messages) + 1))
await() {
    timeout 30 sh -c "until tail -n $new /var/log/messages | grep -q '$1'; do sleep 0.02; done"
}
systemctl stop corosync gausshad &
await 'corosync does not run'
systemctl stop gaussha-quorumd &
await 'the quorum device ends' && echo told
wait
"""


@pytest.mark.release
class Vouched(unittest.TestCase):
    """Without gateway a survivor stops; an administrator can say that the other
    is off."""

    def test_a_standby_without_gateway_is_promoted_on_an_administrator_s_word(self):
        with PairStage(nodes=2) as stage:
            old, new = stage.begin(self)
            begun = now_ms()
            stage.lab.cut("gateway")
            time.sleep(2)
            stage.lab.power_off(old)
            time.sleep(pairs.SETTLE_S)
            self.assertFalse(stage.status().quorate)
            # The interrupted command may have sent the confirmation already.
            Walk(stage.lab, new, CTRL_C, ways_back={"cannot be confirmed as off": None},
                 at="line .* was last heard at").run(
                     "gaussha", "quorum", "confirm", "--off", old, "--yes")
            confirmed = now_ms()
            fault = stage.settled("vouched", begun, old, lambda now: now == new)
            print(f"served {(now_ms() - confirmed) / 1000} s after the word", flush=True)
            judged = stage.judge(fault)
            self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
            stage.lab.heal()
            stage.power_on(old)

    def test_a_survivor_that_has_stalled_is_promoted_on_an_administrator_s_word(self):
        with PairStage(nodes=2) as stage:
            old, new = stage.begin(self)
            begun, pair = now_ms(), pairs.Pair(stage.lab)

            def wait_said(words):
                stage.lab.wait_until(lambda: pair.said(new, words), 30, words, 0.05)

            stage.lab.power_off(old)
            wait_said(f"votes for {new}, without {old}")
            stage.lab.exec_(new, "pkill", "-STOP", "-x", "gausshad", check=True)
            wait_said("this node has given up")
            stage.lab.exec_(new, "pkill", "-CONT", "-x", "gausshad", check=True)
            wait_said("the other half may have gone on without this one")
            self.assertFalse(pair.quorate(new))
            stage.lab.exec_(new, "gaussha", "quorum", "confirm", "--off", old, "--yes", timeout=60, check=True)
            judged = stage.judge(stage.settled("stalled", begun, old, lambda now: now == new))
            self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
            stage.power_on(old)


@pytest.mark.release
class Returning(unittest.TestCase):
    @pytest.mark.speed
    def test_a_standby_that_is_away_for_seconds_costs_these_seconds(self):
        """Less than the primary has to wait before it may go on alone."""
        with ProvenPair(nodes=2) as stage:
            primary, standby = stage.begin(self)
            begun = now_ms()
            stage.lab.cut(standby)
            time.sleep(AWAY_S)
            stage.lab.heal()
            fault = stage.settled("absence", begun, primary, lambda now: now == primary)
            stage.lab.wait_until(lambda: not stage.lab.is_on(standby), 30,
                                 "the standby reboots: Pacemaker had it fenced")
            stage.power_on(standby)
            stage.wait_synchronous()
            judged = stage.judge(fault)
            print(f"silence {judged['silence_s']} s", flush=True)
            self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
            speed.limit(judged["silence_s"], AWAY_S + 4, "clients' wait")


class GuardedPair(ProvenPair):
    """As gaussha create installs it: with a watchdog."""
    watchdog = True

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=pairs.TOKEN_MS, fence=False, watchdog=True, wait=False,
                    quorum=pairs.device(), properties={"stonith-enabled": "true"})


class Guarded(Kept):
    PAUSE_MS = BUSY_MS
    NODES, STAGE = 2, GuardedPair

    def setUp(self):
        self.stage.wait_synchronous()
        self.primary = self.stage.need_primary()
        self.standby, = set(self.stage.names) - {self.primary}
        self.begun = now_ms()

    def shell(self, node, command):
        self.lab.exec_(node, "sh", "-c", command, check=True)

    def assert_serves(self, node):
        fault = self.stage.settled(self.id(), self.begun, self.primary, lambda new: new == node)
        judged = self.stage.judge(fault)
        print(f"silence {judged['silence_s']} s", flush=True)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))

    def test_the_standby_takes_over_from_a_primary_whose_keeper_hangs(self):
        self.shell(self.primary, "kill -STOP $(pgrep -x gausshad)")
        self.assert_serves(self.standby)
        self.assertFalse(self.lab.is_on(self.primary))
        self.stage.power_on(self.primary)

    @pytest.mark.alone
    def test_the_primary_serves_on_when_all_services_of_its_standby_are_stopped(self):
        """The primary's device gets its new ring late, as on a busy host.  It rightly gives up
        if the standby's services need more than a second to stop."""
        postmaster = self.stage.postmaster(self.primary)
        self.shell(self.standby, "systemctl stop pacemaker")
        self.shell(self.primary, "kill -STOP $(pgrep -x gaussha-vote)")
        stopping = self.lab.popen(self.standby, "sh", "-c", STOP_ALL)
        self.assertEqual(stopping.stdout.readline(), "told\n")
        self.shell(self.primary, "kill -CONT $(pgrep -x gaussha-vote)")
        stopping.communicate()
        self.stage.wait(lambda: self.keepers.view(self.primary) == (int(self.primary[1:]),), 30,
                        "the primary's node acts alone")
        self.stage.wait_answer(now_ms(), 60)
        self.assertEqual(self.stage.postmaster(self.primary), postmaster)
        self.shell(self.standby, "systemctl start gausshad gaussha-quorumd pacemaker")


@pytest.mark.release
class Boot(unittest.TestCase):
    """Both nodes come back from a power cut, and corosync's links fail as they
    start: what each did not hear must not keep it from serving later."""

    def boot(self, stage):
        """Returns when the links were cut."""
        for node in stage.names:
            stage.lab.power_off(node)
        for node in stage.names:
            stage.lab.power_on(node, services=False)
        starting = threading.Thread(target=stage.lab.start_services, args=(stage.names,))
        starting.start()
        stage.lab.wait_until(lambda: stage.lab.exec_(
            "n1", "pgrep", "-x", "corosync").returncode == 0, 20, "corosync starts")
        stage.lab.cut("n1", "n2")
        starting.join()

    def test_a_pair_that_boots_with_its_links_cut_is_whole_when_they_are_mended(self):
        with PairStage(nodes=2) as stage:
            stage.set_up()
            self.addCleanup(stage.drop_writer)
            stage.begin_writing()
            stage.wait_synchronous()
            begun, old = now_ms(), stage.need_primary()
            self.boot(stage)
            time.sleep(pairs.SETTLE_S)
            stage.lab.heal()
            healed = now_ms()
            fault = stage.settled("boot", begun, old)
            print(f"served {(now_ms() - healed) / 1000} s after the links", flush=True)
            stage.wait(lambda: not stage.may_be_fenced(()), SETTLE_S, "no fencing is pending")
            stage.power_on()
            stage.wait_synchronous()
            judged = stage.judge(fault)
            self.assertEqual((judged["violations"], judged["lost"]), ([], 0))


class FourStage(PairStage):
    """All three standbys are synchronous; by default only two would be."""

    def taught(self, name):
        return pairs.with_parameters(super().taught(name), "sync_standbys=3")


@pytest.mark.release
class Halves(unittest.TestCase):
    """Four nodes: the client and the address of the service are everybody's."""

    def split(self, stage, four, half):
        """The rest of the half is whoever comes first; returns who acted when."""
        others = [node for node in stage.names if node not in half]
        with pairs.Watch(four) as watch:
            stage.lab.split(half, others)
            four.wait_acting(half)
            four.stay(3)
        stage.lab.heal()
        for node in stage.names:    # Who was fenced is off.
            stage.lab.power_on(node)
        return watch

    def fault(self, stage):
        """Returns it, and who acted when."""
        stage.set_up()
        keepers.build()
        four = pairs.Pair(stage.lab, 4)
        four.keepers = keepers.Keepers(stage.lab)
        stage.wait_synchronous()
        four.wait_whole()
        stage.begin_writing()
        old = stage.need_primary()
        half = sorted([old, next(node for node in stage.names if node != old)])
        begun = now_ms()
        watch = self.split(stage, four, half)
        stage.wait_synchronous()
        return stage.settled("halves", begun, old), watch

    def test_of_four_nodes_cut_into_halves_one_half_serves_and_no_row_is_lost(self):
        with FourStage(nodes=4) as stage:
            self.addCleanup(stage.drop_writer)
            fault, watch = self.fault(stage)
            judged = stage.judge(fault)
            print(f"silence {judged['silence_s']} s", flush=True)
            self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
            self.assertGreater(judged["acknowledged"], 0)
            self.assertEqual(watch.apart(), [])
