# SPDX-License-Identifier: GPL-2.0-or-later
"""Standbys have all WAL but replay it late, and then the primary's node loses its power."""
import re

import pytest

from tests.harness import database, slow_disks, speed
from tests.harness.kept import Bed
from tests.harness.stage import now_ms

pytestmark = pytest.mark.release

PAGES, PROMOTE_S = 2000, 15


class LateReplay(Bed):
    STAGE = slow_disks.SlowDisks

    def setUp(self):
        self.stage.wait_whole(180)
        self.wait("both standbys count", self.stage.all_standbys_count)
        self.primary = self.stage.need_primary()
        self.slow, self.other = self.standbys(self.primary)

    def wait(self, what, holds):
        self.stage.wait(holds, 60, what)

    def said(self, command):
        return self.lab.exec_(self.other, "gaussha", command).stdout

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements, timeout=120)

    def fall_behind(self, *nodes):
        """One statement changes many pages, which these nodes replay for more than half a minute."""
        self.sql(self.primary, "drop table if exists stock",
                 "create table stock (id int, amount int, filler char(500)) with (fillfactor=10)",
                 f"insert into stock select generate_series(1, {PAGES}), 0, 'x'", "checkpoint")
        if database.is_double(self.lab):
            path = f"{database.DATADIR}/.double/replay_ms"
        else:
            path = slow_disks.SLOW_READS
            self.empty_caches(nodes)
        for node in nodes:
            self.lab.exec_(node, "sh", "-c", f"echo 200 >{path}", check=True)
            self.addCleanup(self.lab.exec_, node, "rm", "-f", path)
        self.sql(self.primary, "update stock set amount = 1")

    def empty_caches(self, nodes):
        end = self.sql(self.primary, "select pg_current_xlog_location()")
        has = f"select 1 from pg_last_xlog_replay_location() where pg_xlog_location_diff(lsn, '{end}') >= 0"
        self.wait("the checkpoint is replayed", lambda: all(self.sql(node, has) for node in nodes))
        for node in nodes:
            self.sql(node, "checkpoint")
            self.lab.exec_(self.primary, "gaussha", "restart", "--node", node, check=True, timeout=200)
        self.wait("both standbys count", self.stage.all_standbys_count)

    def cut_power(self, words):
        """Waits until the last line of the status has these words.  Returns the time of the cut, and
        the announced seconds."""
        self.wait(f"status says '{words}'", lambda: re.search(
            rf"{words} \d+ MB, so the takeover would take about \d\d+ s\n\Z", self.said("status")))
        announced = int(re.search(r"(?m)^gaussha_takeover_seconds\S* (\d+)$", self.said("metrics"))[1])
        begun_ms = now_ms()
        self.lab.power_off(self.primary)
        self.addCleanup(self.stage.power_on, self.primary)
        return begun_ms, announced

    def await_commits(self, begun_ms, announced):
        """Returns the clients' wait."""
        self.stage.wait_answer(now_ms(), 400)
        waited = self.assert_nothing_lost(self.stage.settled("power-off", begun_ms, self.primary))["silence_s"]
        print(f"\nannounced {announced} s, clients waited {waited:.1f} s", flush=True)
        logs = "".join(self.lab.logs(self.left()))
        if "The standby is rebuilt" not in logs[logs.rfind("commits return"):]:    # which nobody can foresee
            speed.limit(waited, 2 * announced, "clients' wait")
        speed.limit(announced, 2 * waited, "announced time")
        self.assertNotIn("not promoted", logs)
        return waited

    @pytest.mark.speed
    def test_the_ready_standby_is_promoted_while_the_other_replays(self):
        self.fall_behind(self.slow)
        self.wait("it has left the rule", lambda: self.rule(self.primary) == (1, [self.other]))
        begun_ms, announced = self.cut_power(f"commits would wait until {self.slow} has replayed")
        self.stage.wait_server(lambda node: node == self.other, "the ready standby has the address")
        speed.limit((now_ms() - begun_ms) / 1000, 6, "promotion")
        self.assertEqual(self.sql(self.slow, "select amount from stock limit 1"), "0")
        self.await_commits(begun_ms, announced)

    @pytest.mark.speed
    def test_the_successor_replays_for_longer_than_a_promotion_may_take(self):
        self.lab.exec_(self.primary, "pcs", "resource", "update", "db", "op", "promote",
                       f"timeout={PROMOTE_S}s", "on-fail=demote", check=True)
        self.fall_behind(self.slow, self.other)
        self.assertGreater(self.await_commits(*self.cut_power("would first replay")), PROMOTE_S)
