# SPDX-License-Identifier: GPL-2.0-or-later
"""One link of three is broken, one way, and stays so: between two standbys, and
between the primary and a standby.  Corosync alone would form its ring anew again and
again, on all nodes, and nobody would have service.

LINKS_S: for so many seconds (default 18).
"""
import contextlib
import os
import time

import pytest

from tests.harness import database, rights, speed
from tests.harness.kept import Kept
from tests.harness.stage import Fault, now_ms

pytestmark = pytest.mark.rotating

BROKEN_S = float(os.environ.get("LINKS_S", "18"))
SILENCE_S = 3       # less than a power cut costs
TOLD_S = 10
UNFIT_S = 11        # a database that is away for less is being restarted


class Links(Kept):

    def setUp(self):
        self.wait_whole()
        self.stage.wait(self.stage.all_standbys_count, 60, "all standbys count")
        self.primary = self.stage.need_primary()
        self.standbys = [node for node in self.stage.names if node != self.primary]

    def link_warnings(self):
        """What gaussha status says of links."""
        said = self.lab.exec_(self.primary, "gaussha", "status", check=True).stdout
        return [line for line in said.splitlines() if " hear " in line]

    def wait_status(self, holds, what):
        speed.limit(self.stage.wait(holds, 60, what), TOLD_S, f"the time until {what}")

    def first_warning(self):
        """The warning pauses while the fenced node is off."""
        told = []

        def is_told():
            self.boot()
            told.extend(self.link_warnings())
            return told
        self.wait_status(is_told, "gaussha status names the link")
        return told[0]

    def boot(self):
        """Whoever is fenced is a machine that starts again, also into a broken network."""
        self.lab.revive(*self.stage.names)

    def let_it_boot(self, until):
        while time.monotonic() < until:
            self.boot()
            time.sleep(1)

    def wait_whole(self):
        """A fencing may land after the link is mended."""
        self.stage.power_on(*self.stage.names)

    def hold(self, one, other):
        """The link is broken from the one to the other."""
        with self.broken(f"one way from {one} to {other}") as until:
            self.lab.cut(one, other, one_way=True)
            told = self.first_warning()
            self.assertIn(one, told)
            self.assertIn(other, told)
            self.let_it_boot(until)
            self.assertNotEqual(self.link_warnings(), [])

    @contextlib.contextmanager
    def broken(self, what):
        """Gives until when to wait; then all is mended, and judged."""
        begun_ms, until = now_ms(), time.monotonic() + BROKEN_S
        pid = self.stage.postmaster(self.primary)
        try:
            yield until
            self.stage.wait_answer(now_ms(), 60)
            self.assertEqual(self.stage.postmaster(self.primary), pid)
            self.assertEqual(self.stage.need_primary(), self.primary)
        finally:
            self.lab.heal()
        self.wait_whole()
        self.wait_status(lambda: not self.link_warnings(), "no link is broken any more")
        judged = self.stage.judge(Fault("link", begun_ms, now_ms(), self.primary, self.primary))
        print(f"{what}, the primary is {self.primary}: {judged['silence_s']:.1f} s, "
              f"{(judged['silence_begin_ms'] - begun_ms) / 1000:.1f} s after it", flush=True)
        self.assertEqual(judged["violations"], [])
        self.assertEqual(judged["lost"], 0)
        speed.limit(judged["silence_s"], SILENCE_S, "clients' wait")
        for node in self.stage.names:
            tables = self.lab.exec_(node, "nft", "list", "tables", check=True).stdout
            self.assertNotIn("gaussha_ring", tables)

    def test_what_reads_packets_is_not_root(self):
        readers = rights.of_readers(self.lab, self.primary, 5404)
        self.assertEqual(readers, [rights.of_user(self.lab, self.primary, 0)])

    @pytest.mark.speed
    def test_a_standby_that_does_not_hear_another_costs_clients_nothing(self):
        self.hold(*self.standbys)

    @pytest.mark.speed
    @pytest.mark.release
    def test_of_two_standbys_the_one_that_has_a_database_stays_in_the_ring(self):
        """Nobody else could acknowledge what the primary commits."""
        left, without = sorted(self.standbys)   # of equals the latter would stay
        self.at_work(without, "on")
        self.stage.wait(lambda: self.lab.exec_(
            without, "test", "-e", f"{database.DATADIR}/postmaster.pid").returncode != 0, 30,
            f"the database of {without} is stopped")
        time.sleep(UNFIT_S)
        with self.broken(f"one way from {left} to {without}, which has no database") as until:
            self.lab.cut(left, without, one_way=True)
            self.first_warning()
            self.let_it_boot(until)
            self.at_work(without, "off")

    @pytest.mark.release
    def test_a_primary_that_alone_has_all_commits_returns_through_a_broken_link(self):
        if self.primary != "n1":     # Of equals, n1 is kept out.
            self.lab.exec_("n1", "gaussha", "switchover", "--to", "n1", check=True, timeout=60)
            self.wait_whole()
        self.set_sync_standbys(0)
        self.stage.wait(lambda: [rule["groups"] for rule in self.keepers.status("n2")["record"]["rules"]] == [[]],
                        60, "commits wait for no standby")
        begun_ms = now_ms()
        self.lab.power_off("n1")
        self.stage.wait_fenced("n1")
        self.stage.wait(lambda: self.lab.online("n2") == ["n2", "n3"], 60, "only n2 and n3 are online")
        self.lab.cut("n3", "n1", one_way=True)
        try:
            self.stage.wait(lambda: self.boot() or self.stage.served(), 90, "a primary serves again")
        finally:
            self.lab.heal()
        self.wait_whole()
        self.set_sync_standbys("")
        self.assert_nothing_lost(Fault("link", begun_ms, now_ms(), "n1", self.stage.need_primary()))

    def set_sync_standbys(self, number):
        self.stage.update_database(f"sync_standbys={number}", f"sync_acks={number}", f"sync_least={number}")

    def at_work(self, node, is_on):
        """An administrator is at work there: Pacemaker runs nothing on it."""
        self.lab.exec_(self.primary, "crm_standby", "--node", node, "--update", is_on, check=True)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_standby_that_does_not_hear_the_primary_costs_clients_nothing(self):
        self.hold(self.primary, self.standbys[0])

    @pytest.mark.speed
    def test_a_primary_that_does_not_hear_a_standby_stays_the_primary(self):
        self.hold(self.standbys[1], self.primary)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_network_that_loses_frames_costs_clients_nothing(self):
        one, other = self.standbys
        percent = int(os.environ.get("LINKS_PERCENT", "30"))
        with self.broken(f"{percent} % lost from {one} to {other}") as until:
            self.lab.cut(one, other, one_way=True, percent=percent)
            self.let_it_boot(until)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_standby_that_hears_nobody_costs_clients_nothing(self):
        deaf = self.standbys[0]
        with self.broken(f"{deaf} hears nobody") as until:
            self.lab.cut("all", deaf, one_way=True)
            self.let_it_boot(until)

    @pytest.mark.speed
    def test_a_standby_whose_corosync_is_stopped_costs_clients_nothing(self):
        node = self.standbys[0]
        with self.broken(f"corosync of {node} stopped") as until:
            self.lab.exec_(node, "pkill", "-STOP", "-x", "corosync", check=True)
            self.let_it_boot(until)
            self.lab.exec_(node, "pkill", "-CONT", "-x", "corosync")
