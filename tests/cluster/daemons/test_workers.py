# SPDX-License-Identifier: GPL-2.0-or-later
"""Each process of GaussHA is killed on the primary's node, under a client that
writes: doc/developers/processes.md has what happens."""
import time

import pytest

from tests.harness import pairs, speed
from tests.harness.kept import Kept
from tests.harness.stage import Stage, now_ms

pytestmark = pytest.mark.rotating

PROCESSES = ("gausshad-sql", "gausshad-attrd", "gausshad-links", "gausshad-filter",
             "gausshad-tcp", "gausshad-store", "gausshad-cpg", "gausshad", "gaussha-query",
             "gaussha-vote", "gaussha-starter", "gaussha-quorumd")
# Started by another worker.
GRANDCHILDREN = ("gausshad-filter",)
AGAIN_S = 10


class WithDevice(Stage):
    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=pairs.TOKEN_MS, fence=True, wait=False,
                    quorum=pairs.device())


class Processes(Kept):
    NODES, STAGE = 2, WithDevice

    def pids(self, node, name):
        """The quorum device may have a process of the same name."""
        keeper = self.lab.exec_(node, "pgrep", "-xo", "gausshad").stdout.strip() or "0"
        is_child = name.startswith("gausshad-") and name not in GRANDCHILDREN
        parent = ["-P", keeper] if is_child else []
        return self.lab.exec_(node, "pgrep", "-x", *parent, name).stdout.split()

    def is_replaced(self, node, name, before):
        """Looks only once, because the killed process may vanish between two looks."""
        found = self.pids(node, name)
        return len(found) == 1 and found != before

    @pytest.mark.speed
    def test_one_that_is_killed_is_started_again_and_costs_no_failover(self):
        primary = self.stage.need_primary()
        server = self.stage.postmaster(primary)
        for name in PROCESSES:
            with self.subTest(name):
                self.keepers.wait_for_view("n1", "n2")
                before = self.pids(primary, name)
                self.assertEqual(len(before), 1, name)
                begun, since = now_ms(), time.monotonic()
                self.lab.exec_(primary, "kill", "-KILL", before[0], check=True)
                self.lab.wait_until(lambda: self.is_replaced(primary, name, before), 60,
                                    f"there is another {name}")
                again_s = time.monotonic() - since
                speed.limit(again_s, AGAIN_S, f"the restart of {name}")
                self.keepers.wait_for_view("n1", "n2")
                view_s = time.monotonic() - since
                fault = self.stage.settled(name, begun, primary)
                judged = self.stage.judge(fault)
                self.assertEqual((fault.new, judged["lost"], judged["violations"]),
                                 (primary, 0, []))
                self.assertEqual(self.stage.postmaster(primary), server)
                print(f"({name}: again after {again_s:.1f} s, in a view after {view_s:.1f} s, "
                      f"clients waited {judged['silence_s']:.1f} s) ", end="", flush=True)
