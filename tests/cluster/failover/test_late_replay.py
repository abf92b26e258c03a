# SPDX-License-Identifier: GPL-2.0-or-later
"""Standbys have all WAL but replay it late, and then the primary's node loses its power.
tests/unit/simulated/test_replay.c has the further cases."""
import contextlib
import re

import pytest

from tests.harness import database, slow_disks, speed
from tests.harness.kept import Bed
from tests.harness.stage import now_ms

pytestmark = pytest.mark.release

PAGES, PROMOTE_S, REVISIONS = 2000, 15, 5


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
        if not database.is_double(self.lab):
            self.empty_caches(nodes)
        self.slow_down(nodes)
        self.sql(self.primary, "update stock set amount = 1")

    def slow_down(self, nodes, times=1, when="true"):
        """The shell's condition `when` is awaited on the node, to act without delay."""
        path, ms = ((f"{database.DATADIR}/.double/replay_ms", 200) if database.is_double(self.lab)
                    else (slow_disks.SLOW_READS, 25))
        for node in nodes:
            self.lab.exec_(node, "sh", "-c", f"echo {ms * times} >{path}.new; "
                           f"until {when}; do sleep 0.1; done; mv {path}.new {path}", check=True, timeout=200)
            self.addCleanup(self.lab.exec_, node, "rm", "-f", path)

    @contextlib.contextmanager
    def wal_withheld(self, node):
        """The primary writes WAL that only the other standby receives."""
        self.lab.exec_(node, "nft", "table inet withheld { chain input { type filter hook input priority 0; "
                       f"tcp sport {database.PORT + 1} drop; }}; }}", check=True)
        try:
            self.sql(self.primary, "set synchronous_commit = local", "insert into stock values (0, 0, 'x')")
            yield
        finally:
            self.lab.exec_(node, "nft", "delete table inet withheld", check=True)

    def empty_caches(self, nodes):
        end = self.sql(self.primary, "select pg_current_xlog_location()")
        has = f"select 1 from pg_last_xlog_replay_location() where pg_xlog_location_diff(lsn, '{end}') >= 0"
        self.wait("the checkpoint is replayed", lambda: all(self.sql(node, has) for node in nodes))
        for node in nodes:
            self.sql(node, "checkpoint")
            self.lab.exec_(self.primary, "gaussha", "restart", "--node", node, check=True, timeout=200)
        self.wait("both standbys count", self.stage.all_standbys_count)

    def steady_estimate(self):
        """The first estimates rest on 2 s of replay, and can be twice the later ones."""
        seen = []

        def is_revised():
            seen.append(int(re.search(r"(?m)^gaussha_takeover_seconds\S* (\d+)$", self.said("metrics"))[1]))
            return len(set(seen)) > REVISIONS
        self.wait("the estimate is revised", is_revised)
        return seen[-1]

    def cut_power(self, words, behind):
        """Waits until the last line of the status has these words.  The node `behind` misses the last
        WAL.  Returns the time of the cut, and the announced seconds."""
        self.wait(f"status says '{words}'", lambda: re.search(
            rf"{words} \d+ MB, so the takeover would take about \d\d+ s\n\Z", self.said("status")))
        announced = self.steady_estimate()
        self.servers = {node: self.stage.postmaster(node) for node in (self.slow, self.other)}
        self.earlier = {node: len(self.all_failed_promotions(node)) for node in self.servers}
        with self.wal_withheld(behind):
            begun_ms = now_ms()
            self.lab.power_off(self.primary)
        self.addCleanup(self.stage.power_on, self.primary)
        return begun_ms, announced

    def all_failed_promotions(self, node):
        logs = "\n".join(self.lab.logs([node]))
        return re.findall(rf"Result of promote operation for db on {node}: (?!ok)(.*) \| .* call=", logs)

    def failed_promotions(self, node):
        """Their results since the power cut."""
        return self.all_failed_promotions(node)[self.earlier[node]:]

    def await_commits(self, begun_ms, failures):
        """Returns the clients' wait.  No standby may have been restarted or rebuilt."""
        self.stage.wait_answer(now_ms(), 200)
        waited = self.assert_nothing_lost(self.stage.settled("power-off", begun_ms, self.primary))["silence_s"]
        self.assertEqual({node: self.stage.postmaster(node) for node in self.servers}, self.servers)
        self.assertEqual(len(self.failed_promotions(self.slow)), failures)
        return waited

    def await_announced(self, begun_ms, announced):
        waited = self.await_commits(begun_ms, failures=0)
        print(f"\nannounced {announced} s, clients waited {waited:.1f} s", flush=True)
        speed.limit(waited, 2 * announced, "clients' wait")
        speed.limit(announced, 2 * waited, "announced time")

    def cut_power_with_one_late(self, behind):
        self.fall_behind(self.slow)
        self.wait("it has left the rule", lambda: self.rule(self.primary) == (1, [self.other]))
        return self.cut_power(f"commits would wait until {self.slow} has replayed", behind)

    def cut_power_with_both_late(self):
        self.lab.exec_(self.primary, "pcs", "resource", "update", "db", "op", "promote",
                       f"timeout={PROMOTE_S}s", "on-fail=demote", check=True)
        self.fall_behind(self.slow, self.other)
        return self.cut_power("would first replay", behind=self.other)

    @pytest.mark.speed
    @pytest.mark.belief
    def test_the_late_standby_is_promoted_if_it_alone_has_the_last_wal(self):
        begun_ms, announced = self.cut_power_with_one_late(behind=self.other)
        self.wait("the ready standby yields", lambda: "has later WAL" in self.attribute(self.other, "promotion"))
        self.await_announced(begun_ms, announced)
        # A quick Pacemaker still uses the earlier score, and the keeper then refuses the grant.
        refusal = f"error (not promoted: {self.slow} has later WAL, and commits would wait for its rebuild)"
        self.assertIn(self.failed_promotions(self.other), ([], [refusal]))
        self.assertEqual(self.stage.served(), self.slow)

    def test_a_promotion_that_begins_too_early_costs_no_replay(self):
        begun_ms, _ = self.cut_power_with_both_late()
        self.wait("it has no score", lambda: self.lab.attribute(self.slow, "master-db") == "-INFINITY")
        self.slow_down([self.slow], times=20, when="attrd_updater -Q -n master-db | grep -qv INFINITY")
        self.wait("the promotion fails", lambda: self.failed_promotions(self.slow))
        self.slow_down([self.slow])
        self.await_commits(begun_ms, failures=1)
        self.assertEqual(self.failed_promotions(self.other), [])
        self.assertEqual(self.stage.served(), self.slow)
