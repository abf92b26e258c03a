# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair with a database, and the gateway as its quorum device."""
from tests.harness import pairs
from tests.harness.proven import Proven
from tests.harness.stage import Stage


class PairStage(Stage):
    """sync_least=0: a node that is alone, and may act, goes on alone."""

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=pairs.TOKEN_MS, fence=True, wait=False,
                    quorum=pairs.device())

    def taught(self, name):
        return pairs.with_parameters(super().taught(name), "sync_least=0")

    def wait_synchronous(self):
        """Every commit is on both nodes: either may be lost now."""
        self.wait_whole()
        self.wait(self.all_standbys_count, 30, "the standby is waited for")

    def begin(self, case):
        """Every commit is on both nodes, and a client writes until the case has ended:
        (primary, standby)."""
        self.set_up()
        case.addCleanup(self.drop_writer)
        self.wait_synchronous()
        self.begin_writing()
        primary = self.need_primary()
        return primary, next(node for node in self.names if node != primary)


class ProvenPair(Proven, PairStage):
    """Without power fencing."""

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=pairs.TOKEN_MS, fence=False, wait=False,
                    quorum=pairs.device(), properties={"stonith-enabled": "true"})
