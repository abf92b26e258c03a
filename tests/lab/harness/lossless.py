# SPDX-License-Identifier: GPL-2.0-or-later
"""The base of cases during which clients must lose nothing."""
from tests.harness.kept import Kept
from tests.harness.stage import REJOIN_S, Fault, now_ms


class Lossless(Kept):
    """Each case begins with a cluster that could fail over, and ends with the writer's judgement."""
    WHOLE_S = REJOIN_S

    def setUp(self):
        self.stage.wait_whole(self.WHOLE_S)
        self.stage.wait(lambda: self.stage.all_standbys_count() and self.stage.all_have_scores(),
                        self.WHOLE_S, "all standbys count and could be promoted")
        self.primary = self.stage.need_primary()
        self.standbys = [node for node in self.stage.names if node != self.primary]
        self.begun_ms = now_ms()

    def tearDown(self):
        self.stage.wait_answer(now_ms(), 60)
        judged = self.stage.judge(Fault("", self.begun_ms, now_ms(), "", ""))
        self.assertEqual((judged["lost"], judged["violations"]), (0, []))
