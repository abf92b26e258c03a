# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters with a tolerance, watchdogs and fence_gaussha: a shorter stall changes nothing,
and after a longer one the old primary is gone before another node has the address."""
import json
import time

import pytest

from tests.harness import pairs, speed
from tests.harness.leased import Leased
from tests.harness.proven import Guarded
from tests.harness.stage import now_ms

pytestmark = pytest.mark.release

TOLERANCE_S, RAISED_S = 2, 5
# From fencing/tolerance.c.
TIMERS = {2: {"token": 1000, "consensus": 1410, "knet_ping_timeout": 800},
          5: {"token": 2400, "consensus": 3010, "knet_ping_timeout": 3800}}


class Tolerant(Guarded):
    def options(self):
        return {"totem": {"consensus": TIMERS[TOLERANCE_S]["consensus"]}, "watchdog": True,
                "quorum": pairs.device() if self.count == 2 else "",
                "properties": {"stonith-enabled": "true"}}

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, wait=False, **self.options())

    def taught(self, name):
        commands = super().taught(name)
        return pairs.with_parameters(commands, "sync_least=0") if self.count == 2 else commands


class Faults(Leased):
    def setUp(self):
        super().setUp()
        self.begun = now_ms()

    def tearDown(self):
        self.lab.heal()
        for node in self.stage.names:
            if self.lab.is_on(node) and self.lab.is_frozen(node):
                self.lab.thaw(node)
            self.lab.power_on(node)

    def judge(self, name, is_expected):
        """Returns the clients' longest wait."""
        fault = self.stage.settled(name, self.begun, self.primary, is_expected)
        silence_s = self.assert_nothing_lost(fault)["gap_ms"] / 1000
        print(f"{self.NODES} nodes, {name}: clients waited {silence_s:.1f} s")
        return silence_s

    def assert_replaced(self, name):
        self.wait_before_takeover(lambda: not self.lives(), "the old primary is dead")
        return self.judge(name, lambda new: new != self.primary)

    def assert_survives(self, name):
        self.assert_lives_for(TOLERANCE_S + 3)
        silence_s = self.judge(name, lambda new: new == self.primary)
        self.assertTrue(self.lives())
        return silence_s


class Three(Faults):
    STAGE = Tolerant
    FAILOVER_S = TOLERANCE_S + 4

    @pytest.fixture(autouse=True)
    def choose_stalls(self, pytestconfig):
        """The longest wait depends on the phase of Corosync's token, so its limit needs more samples."""
        self.stalls = 10 if pytestconfig.getoption("speed") else 3

    def stall(self, node, seconds, times=3):
        """In turn as a hung machine, a paused one, and a network that drops everything."""
        for i in range(times):
            if i % 3 == 2:
                self.lab.set_paused(node, True)
            else:
                self.lab.freeze(node, silent=i % 3 == 1)
            time.sleep(seconds)
            if i % 3 == 2:
                self.lab.set_paused(node, False)
            else:
                self.lab.thaw(node)
            ended_ms = now_ms()
            self.assert_lives_for(1.5)
            # If TCP's next attempt fell into the next stall, both would count as one wait.
            self.stage.wait_answer(ended_ms, 30)
            self.keepers.wait_for_view(*self.stage.names)

    def assert_unmoved(self, name):
        silence_s = self.assert_survives(name)
        for words in ("will be fenced", "lost its lease", "the others go on without it"):
            self.assertEqual(self.log.anywhere(words), [])
        return silence_s

    @pytest.mark.speed
    def test_stalls_below_the_tolerance_move_nothing(self):
        for node in self.primary, self.standbys[0]:
            self.stall(node, 0.9 * TOLERANCE_S, self.stalls)
        speed.limit(self.assert_unmoved("stalls"), 2 * TOLERANCE_S, "clients' wait")

    @pytest.mark.speed
    def test_a_primary_without_power_is_replaced(self):
        self.lab.power_off(self.primary)
        speed.limit(self.assert_replaced("primary off"), self.FAILOVER_S, "clients' wait")

    @pytest.mark.speed
    def test_the_primary_survives_a_standby_without_power(self):
        self.lab.power_off(self.standbys[0])
        speed.limit(self.assert_survives("standby off"), self.FAILOVER_S, "clients' wait")


class Pair(Three):
    """tests/unit/simulated/test_tolerance.c has the further cases, for a pair and for three nodes."""
    NODES = 2
    FAILOVER_S = TOLERANCE_S + 5

    def tolerate(self, seconds):
        """Node by node, which is harder than one reload for all."""
        script = ";".join(f"s/ {key}: .*/ {key}: {value}/" for key, value in TIMERS[seconds].items())
        for node in self.stage.names:
            self.lab.exec_(node, "sed", "-i", script, "/etc/corosync/corosync.conf", check=True)
            self.lab.exec_(node, "corosync-cfgtool", "-R", check=True)
            self.stage.wait(lambda node=node: json.loads(self.lab.exec_(
                node, "gaussha", "status", "--json").stdout)["tolerance_s"] == seconds,
                30, f"{node} tolerates {seconds} s")
        self.assert_lives_for(3)

    def test_a_raised_tolerance_covers_longer_stalls_and_can_be_lowered(self):
        self.tolerate(RAISED_S)
        try:
            for node in self.primary, self.standbys[0]:
                self.stall(node, 0.9 * RAISED_S)
        finally:
            self.tolerate(TOLERANCE_S)
        self.assert_unmoved("longer stalls")

    def test_an_isolated_primary_is_replaced(self):
        self.lab.cut(self.primary)
        self.assert_replaced("primary isolated")
        self.lab.power_off(self.primary)

    def test_a_primary_whose_corosync_hangs_is_replaced(self):
        self.lab.exec_(self.primary, "pkill", "-STOP", "-x", "corosync", check=True)
        self.wait_before_takeover(lambda: not self.lives(), "the old primary is dead")
        self.stage.wait_answer(now_ms(), 60)
        self.lab.power_off(self.primary)
        self.judge("Corosync hangs", lambda new: new != self.primary)
