# SPDX-License-Identifier: GPL-2.0-or-later
"""A packet filter closes the database's ports while Corosync keeps working.  The primary
hands over if that helps, and status, check and the metrics name the port."""
import re
import sys

import pytest

from tests.harness.database import PORT, sql
from tests.harness.kept import Bed
from tests.harness.stage import now_ms

pytestmark = pytest.mark.rotating

REPLICATION = f"{PORT + 1}-{PORT + 5}"
DROP = f"tcp dport {REPLICATION} drop"
# A primary that is going to hand over has done so when writes have waited this long.
STAYS_S = 35


class Filtered(Bed):
    def setUp(self):
        self.addCleanup(self.remove_filters)
        self.stage.wait_whole(180)
        self.stage.wait(self.stage.all_standbys_count, 60, "all standbys count")
        self.primary = self.stage.need_primary()
        self.standby = self.standbys(self.primary)[0]
        self.stage.wait(lambda: self.metric("ports_unreachable") == self.metric("writes_waiting_seconds") == 0
                        and re.fullmatch(r"db: primary n\d, term \d+", self.head()), 60, "nothing is reported")
        self.postmaster = self.stage.postmaster(self.primary)

    def add_filter(self, node, hook, rule):
        interface = "iifname" if hook == "input" else "oifname"
        self.lab.exec_(node, "nft", "-f", "-", check=True, stdin=(
            f"add table inet site\nadd chain inet site {hook} {{ type filter hook {hook} priority 0; }}\n"
            f'add rule inet site {hook} {interface} "eth0" {rule}\n'))

    def remove_filters(self):
        for node in self.stage.names:
            self.lab.exec_(node, "nft", "delete", "table", "inet", "site")

    def gaussha(self, *words):
        return self.lab.exec_(self.standby, "gaussha", *words, timeout=60).stdout

    def head(self):
        return self.gaussha("status").partition("\n")[0]

    def metric(self, name):
        found = re.search(rf"^gaussha_{name}\S* (\d+)$", self.gaussha("metrics"), re.M)
        return int(found[1]) if found else -1

    def assert_fault(self, words):
        self.stage.wait(lambda: re.search(words, self.gaussha("status")), 60, f"status says: {words}")
        self.assertRegex(self.gaussha("check", "--local"), f"(?m)^fault.*{words}")

    def assert_hands_over(self, cause):
        begun_ms = now_ms()
        self.stage.wait(lambda: re.search(f"writes wait: .*{cause}", self.head()), 60, f"the first line says: {cause}")
        term = self.metric("record_term")
        self.stage.wait(lambda: self.stage.served() not in (None, self.primary), 120, "another node serves")
        fault = self.stage.settled("filter", begun_ms, self.primary)
        print(f"clients waited {self.assert_nothing_lost(fault)['silence_s']:.0f} s", file=sys.stderr)
        self.assertEqual(self.metric("record_term"), term + 1)
        self.assertIn(f"the standbys could not stream from {self.primary}", self.gaussha("history"))

    def assert_same_primary(self):
        self.assertEqual(self.stage.served(), self.primary)
        self.assertEqual(self.stage.postmaster(self.primary), self.postmaster)

    def assert_stays(self):
        self.lab.wait_until(lambda: self.metric("writes_waiting_seconds") >= STAYS_S, 3 * STAYS_S,
                            "writes wait for long", 1)
        self.assert_same_primary()


@pytest.mark.release
class Pair(Filtered):
    NODES = 2

    def test_a_pair_waits_or_commits_alone(self):
        self.add_filter(self.primary, "input", DROP)
        self.assert_stays()
        self.stage.update_database("sync_least=0")
        self.stage.wait_answer(now_ms(), 60)
        self.stage.wait(lambda: self.metric("writes_waiting_seconds") == 0, 30, "no write waits")
        self.assert_fault(f"{self.standby} cannot reach the replication port {PORT + 1}")
        self.assert_same_primary()


class Three(Filtered):

    def test_dropped_on_the_way_in(self):
        self.add_filter(self.primary, "input", DROP)
        port = f"cannot reach the replication port {PORT + 1} of {self.primary}"
        self.assert_hands_over(port)
        self.stage.wait_whole(180)
        self.assert_fault(port)
        self.stage.wait(lambda: self.lab.attribute(self.primary, "master-db") == "20", 60,
                        "the former primary would be promoted last")

    @pytest.mark.release
    def test_rejected_on_the_way_in(self):
        self.add_filter(self.primary, "input", f"tcp dport {REPLICATION} reject with tcp reset")
        self.assert_hands_over("cannot reach the replication port")

    @pytest.mark.release
    def test_dropped_on_the_way_out(self):
        self.add_filter(self.primary, "output", f"tcp sport {REPLICATION} drop")
        self.add_filter(self.primary, "output", DROP)
        self.assert_hands_over("cannot reach the replication port")

    def lose_long_packets(self, node):
        for hook in ("input", "output"):
            for end in ("sport", "dport"):
                self.add_filter(node, hook, f"tcp {end} {REPLICATION} meta length gt 600 drop")

    def write_long_record(self):
        sql(self.lab, self.primary, "set synchronous_commit = local; "
            f"create table long_{now_ms()} as select generate_series(1, 2000) n")

    @pytest.mark.release
    def test_long_packets_are_lost(self):
        self.lose_long_packets(self.primary)
        self.write_long_record()
        self.assert_hands_over("long packets from")

    @pytest.mark.release
    def test_wal_is_lost_but_probes_pass(self):
        self.add_filter(self.primary, "output", f"tcp sport {REPLICATION} meta length gt 600 drop")
        self.write_long_record()
        self.assert_hands_over(f"replication port {PORT + 1}")

    @pytest.mark.release
    def test_all_nodes_are_filtered(self):
        self.add_filter(self.primary, "input", DROP)
        self.add_filter(self.standby, "input", DROP)
        self.lose_long_packets(self.standbys(self.primary)[1])
        self.assert_stays()
        self.assert_fault(f"writes wait: n., n. cannot reach the replication port {PORT + 1}")
        self.remove_filters()
        self.stage.wait_answer(now_ms(), 60)
        self.assert_same_primary()

    @pytest.mark.release
    def test_a_pause_delays_the_handover(self):
        self.gaussha("pause")
        self.addCleanup(self.gaussha, "resume")
        self.add_filter(self.primary, "input", DROP)
        self.assert_stays()
        self.gaussha("resume")
        self.assert_hands_over("cannot reach the replication port")

    @pytest.mark.release
    def test_stopped_standbys_are_named(self):
        standbys = self.standbys(self.primary)
        self.lab.exec_(self.primary, "pcs", "node", "standby", *standbys, check=True)
        self.addCleanup(self.lab.exec_, self.primary, "pcs", "node", "unstandby", *standbys)
        self.assert_fault(f"writes wait: too few standbys stream.*; {self.standby} does not run")
        self.assert_same_primary()

    def test_closed_client_ports_move_nothing(self):
        self.add_filter(self.primary, "input", f"tcp dport {PORT} reject with tcp reset")
        self.add_filter(self.standby, "input", f"tcp dport {PORT} drop")
        for node in (self.primary, self.standby):
            self.assert_fault(f"cannot reach the clients' port {PORT} of {node}")
        self.stage.wait(lambda: self.metric("ports_unreachable") == 2, 60, "the metric counts both")
        self.stage.wait(lambda: [self.lab.attribute(node, "master-db") for node in (self.primary, self.standby)]
                        == ["1000", "20"], 30, "the primary keeps its score, and the standby comes last")
        self.assert_same_primary()
