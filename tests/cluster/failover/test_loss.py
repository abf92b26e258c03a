# SPDX-License-Identifier: GPL-2.0-or-later
"""max_lag_bytes: the node of a primary that commits alone is lost.  The standby takes
over if it lacks no more WAL than the limit, and otherwise waits."""
import json

import pytest

from tests.harness import database, pairs
from tests.harness.kept import Kept
from tests.harness.pair_stage import PairStage
from tests.harness.stage import BUSY_MS, FAILOVER_S, now_ms
from tests.harness.story import run_steps

pytestmark = pytest.mark.rotating

LIMIT = 2 << 20
ROW_BYTES = 1000
NO_STREAM = f"""table inet no_stream {{
    chain arriving {{
        type filter hook input priority 0
        iifname != lo tcp sport {database.PORT + 1} tcp flags & rst == 0 reject with tcp reset
    }}
    chain leaving {{
        type filter hook output priority 0
        oifname != lo tcp dport {database.PORT + 1} tcp flags & rst == 0 reject with tcp reset
    }}
}}"""


class Limited(PairStage):
    watchdog = True

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=pairs.TOKEN_MS, fence=True, watchdog=True, wait=False,
                    quorum=pairs.device())

    def taught(self, name):
        return pairs.with_parameters(super().taught(name), f"max_lag_bytes={LIMIT}")


class Loss(Kept):
    PAUSE_MS = BUSY_MS
    NODES, STAGE = 2, Limited

    def test_the_standby_takes_over_only_within_the_limit(self):
        run_steps(self, before=self.cut_stream)

    def cut_stream(self):
        """The standby's stream is cut, and the primary commits alone."""
        self.stage.wait_synchronous()
        self.old = self.stage.need_primary()
        self.new, = [node for node in self.stage.names if node != self.old]
        self.sql(self.old, "drop table if exists ballast", "create table ballast (t text)")
        self.stage.wait(lambda: self.status()["outlook"]["safe"], 30, "nothing would be lost")
        self.lab.exec_(self.new, "nft", NO_STREAM, check=True)
        self.stage.wait(lambda: self.status()["loss_limit"]["would_lose"], 30,
                        "the standby would take over with a loss")

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements)

    def status(self):
        return self.keepers.status(self.new)

    def gaussha(self, *words):
        return " ".join(self.lab.exec_(self.new, "gaussha", *words).stdout.split())

    def wait_outlook(self, words):
        self.stage.wait(lambda: words in self.status()["outlook"]["sentence"], FAILOVER_S,
                        f"the status says: {words}")

    def write(self, nbytes):
        """Returns the number of rows, when the standby's keeper knows of their WAL."""
        def end_of(node):
            return database.bytes_of(next(one["lsn"] for one in self.status()["nodes"] if one["name"] == node))
        rows = nbytes // ROW_BYTES
        self.sql(self.old, f"insert into ballast select repeat('x', {ROW_BYTES}) "
                           f"from generate_series(1, {rows})")
        self.stage.wait(lambda: end_of(self.old) - end_of(self.new) >= nbytes, 30,
                        "the primary has reported the rows")
        return rows

    def allow_stream(self):
        self.lab.exec_(self.new, "nft", "delete", "table", "inet", "no_stream", check=True)

    def step_beyond_the_limit_the_standby_waits_and_nothing_is_lost(self):
        rows = self.write(2 * LIMIT)
        self.assertFalse(self.status()["loss_limit"]["would_lose"])
        begun, term = now_ms(), self.status()["record"]["term"]
        self.lab.power_off(self.old)
        self.wait_outlook("no primary")
        # The size is judged only when the lease has expired.
        self.wait_outlook("more than max_lag_bytes")
        self.assertIn("more than max_lag_bytes", self.gaussha("status"))
        word, _, sentence, _ = self.ask_for_grant()
        self.assertEqual(word, "refused", sentence)
        self.assertIn("more than max_lag_bytes", sentence)
        self.assertEqual(self.status()["record"]["term"], term)
        self.allow_stream()
        self.stage.power_on(self.old)
        judged = self.stage.judge(self.stage.settled("the return", begun, self.old))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertEqual(self.sql(self.stage.need_primary(), "select count(*) from ballast"),
                         str(rows))
        self.assertNotIn("last_loss", self.status())

    def ask_for_grant(self):
        """The keeper's final answer, as if Pacemaker had ignored the score."""
        self.keepers.ask(self.new, "grant-ask", "deadline_ms=10000")
        self.stage.wait(lambda: self.keepers.ask(self.new, "grant-state")[0] != "waiting",
                        30, "the keeper has judged")
        return self.keepers.ask(self.new, "grant-state")

    def step_within_the_limit_the_standby_takes_over_and_states_the_loss(self):
        self.stage.end_writing()
        self.write(LIMIT // 8)
        self.assertIn(f"a failover may lose {LIMIT} bytes of WAL", self.gaussha("status"))
        self.assertIn('gaussha_takeover_would_lose{database="db",cluster_name="lab"} 1',
                      self.gaussha("metrics"))
        self.assertFalse(self.status()["outlook"]["safe"])
        self.lab.power_off(self.old)
        self.stage.wait_server(lambda node: node == self.new, "the standby serves")
        self.stage.wait(lambda: "last_loss" in self.status(), 30, "the history has the loss")
        self.assertEqual(self.sql(self.new, "select count(*) from ballast"), "0")

        history = json.loads(self.gaussha("history", "--json"))["databases"][0]
        loss = history["promotions"][-1]["loss"]
        print(f"lost: {loss}", flush=True)
        self.assertTrue(LIMIT // 8 <= loss["bytes"] <= LIMIT, loss)
        most_ms = self.status()["loss_limit"]["max_unreported_ms"]
        self.assertTrue(pairs.LEASE_S * 1000 <= loss["unreported_ms"] <= most_ms, loss)
        for command in "status", "history":
            self.assertIn(f"max_lag_bytes: lost {loss['bytes']} bytes", self.gaussha(command))
        self.assertIn(f'gaussha_last_loss_bytes{{database="db",cluster_name="lab"}} {loss["bytes"]}',
                      self.gaussha("metrics"))

        # The old primary has diverged, and is rebuilt.
        self.allow_stream()
        self.stage.power_on(self.old)
        self.assertEqual(self.stage.need_primary(), self.new)
        self.assertEqual(self.sql(self.old, "select count(*) from ballast"), "0")
