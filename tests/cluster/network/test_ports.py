# SPDX-License-Identifier: GPL-2.0-or-later
"""A packet filter closes the database's ports while Corosync keeps working.  The primary
hands over if that helps, and status, check and the metrics name the port.
tests/unit/simulated/test_ports.c has the cases in which it must stay."""
import re
import sys

import pytest

from tests.harness.database import PORT, sql
from tests.harness.kept import Bed
from tests.harness.stage import now_ms

pytestmark = pytest.mark.rotating

REPLICATION = f"{PORT + 1}-{PORT + 5}"
DROP = f"tcp dport {REPLICATION} drop"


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

    def write_long_record(self):
        sql(self.lab, self.primary, "set synchronous_commit = local; "
            f"create table long_{now_ms()} as select generate_series(1, 2000) n")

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


@pytest.mark.release
class Pair(Filtered):
    """Its primary never hands over, so one filter can follow another."""
    NODES = 2

    def assert_named(self, cause):
        self.assert_fault(f"writes wait: .*{cause}")
        self.assertRegex(self.head(), f"writes wait: .*{cause}")
        self.assertGreater(self.metric("writes_waiting_seconds"), 0)

    def assert_writes_continue(self):
        self.stage.wait_answer(now_ms(), 60)
        self.stage.wait(lambda: self.metric("writes_waiting_seconds") == 0, 30, "no write waits")
        self.assert_same_primary()

    def test_long_packets_are_lost(self):
        for hook in ("input", "output"):
            for end in ("sport", "dport"):
                self.add_filter(self.primary, hook, f"tcp {end} {REPLICATION} meta length gt 600 drop")
        self.write_long_record()
        self.assert_named("long packets from")
        self.remove_filters()
        self.assert_writes_continue()

    def test_rejected_on_the_way_in(self):
        self.add_filter(self.primary, "input", f"tcp dport {REPLICATION} reject with tcp reset")
        self.assert_named("cannot reach the replication port")
        self.remove_filters()
        self.assert_writes_continue()

    def test_dropped_on_the_way_out_until_the_primary_may_commit_alone(self):
        self.add_filter(self.primary, "output", f"tcp sport {REPLICATION} drop")
        self.add_filter(self.primary, "output", DROP)
        self.assert_named("cannot reach the replication port")
        self.stage.update_database("sync_least=0")
        self.addCleanup(self.stage.update_database, "sync_least=")
        self.assert_writes_continue()
        self.assert_fault(f"{self.standby} cannot reach the replication port {PORT + 1}")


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
    def test_wal_is_lost_but_probes_pass(self):
        self.add_filter(self.primary, "output", f"tcp sport {REPLICATION} meta length gt 600 drop")
        self.write_long_record()
        self.assert_hands_over(f"replication port {PORT + 1}")

    def test_a_switchover_passes_over_a_standby_whose_stream_is_cut(self):
        """openGauss keeps such a stream open for long, and the standby lacks little WAL."""
        def successor():
            return re.search(r"(?m)^(n\d) would take over|\Z", self.gaussha("status"))[1]

        cut, other = self.standbys(self.primary)
        self.stage.wait(lambda: successor() == cut, 60, f"{cut} would take over")
        self.add_filter(cut, "output", DROP)
        self.stage.wait(lambda: successor() == other, 60, f"{other} would take over")
        refused = self.lab.exec_(other, "gaussha", "switchover", "--to", cut, timeout=60)
        self.assertEqual(refused.returncode, 1, refused.stdout)
        self.assertIn(cut, refused.stderr)
        self.assert_same_primary()
        begun_ms = now_ms()
        said = self.lab.exec_(other, "gaussha", "switchover", timeout=180)
        self.assertIn(f"{other} is to be the primary\n", said.stdout)
        self.assertIn(f"{other} acknowledges commits", said.stdout)
        self.remove_filters()
        self.assert_nothing_lost(self.stage.settled("switchover", begun_ms, self.primary))

    def test_closed_client_ports_move_nothing(self):
        self.add_filter(self.primary, "input", f"tcp dport {PORT} reject with tcp reset")
        self.add_filter(self.standby, "input", f"tcp dport {PORT} drop")
        for node in (self.primary, self.standby):
            self.assert_fault(f"cannot reach the clients' port {PORT} of {node}")
        self.stage.wait(lambda: self.metric("ports_unreachable") == 2, 60, "the metric counts both")
        self.stage.wait(lambda: [self.lab.attribute(node, "master-db") for node in (self.primary, self.standby)]
                        == ["1000", "20"], 30, "the primary keeps its score, and the standby comes last")
        self.assert_same_primary()
