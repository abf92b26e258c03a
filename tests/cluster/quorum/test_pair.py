# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair with the gateway as quorum device: whichever node is lost, the other one
serves as soon as the lost one was fenced."""
import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.pair_stage import PairStage
from tests.harness.stage import BUSY_MS, now_ms

pytestmark = pytest.mark.rotating

SILENCE_S = 15      # a lease is waited for where nobody fences, and takes 7.4


@pytest.mark.speed
class Pair(Kept):
    PAUSE_MS = BUSY_MS
    NODES, STAGE = 2, PairStage

    def setUp(self):
        self.stage.wait_synchronous()

    def lose(self, lost):
        """Its power; the other one serves, and it comes back."""
        left, = [node for node in self.stage.names if node != lost]
        begun, old = now_ms(), self.stage.need_primary()
        self.lab.power_off(lost)
        fault = self.stage.settled(f"the loss of {lost}", begun, old, lambda new: new == left)
        judged = self.assert_nothing_lost(fault)
        speed.limit(judged["silence_s"], SILENCE_S, "clients' wait")
        self.stage.power_on(lost)

    def test_the_primary_goes_on_alone_when_the_standby_is_lost(self):
        primary = self.stage.need_primary()
        self.lose(next(node for node in self.stage.names if node != primary))

    @pytest.mark.smoke
    def test_the_standby_goes_on_alone_when_the_primary_is_lost(self):
        self.lose(self.stage.need_primary())
