# SPDX-License-Identifier: GPL-2.0-or-later
"""A primary that nobody hears any more ends by itself, in time, and a healthy one
never does: without any fencing, and with a Pacemaker that lets it run on."""
import time

import pytest

from tests.harness import database, speed
from tests.harness.leased import WAIT_S, Leased
from tests.harness.stage import LabError, Stage, now_ms

pytestmark = pytest.mark.rotating

# Token and consensus: after this time the other nodes have a ring without the primary.
NEW_RING_S = 2.2
# A second, double_primary_timeout, and what an immediate stop takes.
MEET_S = 16


class Unfenced(Stage):
    """Nobody is fenced, and Pacemaker without quorum leaves things as they are."""

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=1000, fence=False, wait=False, properties={
            "stonith-enabled": "false", "no-quorum-policy": "freeze"})


class Leases(Leased):
    STAGE = Unfenced

    def tearDown(self):
        self.lab.heal()

    def wait_killed_by_keeper(self):
        self.stage.wait(lambda: self.log.of(self.primary, "the database is killed", "lease"), 30,
                        "the keeper logs that it has killed the database")

    def is_demoted(self, node):
        return any("local execution of" in line and f" operation for db on {node}" in line
                   and (" demote " in line or " stop " in line)
                   for line in self.log.of(node))

    @pytest.mark.speed
    def test_an_isolated_primary_is_dead_before_the_others_have_waited(self):
        begun = now_ms()
        since = time.monotonic()
        self.lab.cut(self.primary)
        took = self.assert_dies_in_time(since)
        # Not at once, either: a membership that changes must not cost it.
        self.assertGreater(took, 2.5)
        self.wait_killed_by_keeper()
        fault = self.stage.settled("isolated", begun, self.primary,
                                   lambda new: new != self.primary)
        self.lab.heal()
        self.stage.wait_whole()
        self.assert_nothing_lost(fault)
        self.assert_cause("its network was cut")

    def assert_dies_of_a_hung_corosync(self, meanwhile=lambda: None, renewed_s=0):
        begun = now_ms()
        since = time.monotonic()
        self.lab.exec_(self.primary, "pkill", "-STOP", "-x", "corosync", check=True)
        try:
            meanwhile()
            self.assert_dies_in_time(since + renewed_s)
            # The keeper was not held up, and says what it knows.
            asked = time.monotonic()
            self.lab.exec_(self.primary, "gaussha", "status", "--json")
            speed.limit(time.monotonic() - asked, 5, "gaussha status")
            took = self.stage.wait(lambda: self.log.of(self.primary, "corosync does not answer"),
                                   30, "its keeper says why")
            speed.limit(took, 5, "the keeper's message")
            # Its Pacemaker knows nothing of it, so the client is asked, not the cluster.
            self.stage.wait_answer(now_ms(), 60)
        finally:
            self.lab.exec_(self.primary, "pkill", "-CONT", "-x", "corosync", check=True)
        fault = self.stage.settled("hung corosync", begun, self.primary,
                                   lambda new: new != self.primary)
        self.stage.wait_whole()
        self.assert_nothing_lost(fault)

    @pytest.mark.speed
    def test_a_primary_whose_corosync_hangs_is_dead_before_the_others_have_waited(self):
        # The other nodes renew the lease by direct messages until they have a new ring.
        self.assert_dies_of_a_hung_corosync(renewed_s=NEW_RING_S)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_keeper_that_is_started_while_corosync_hangs_ends_its_primary_too(self):
        self.assert_dies_of_a_hung_corosync(
            lambda: self.lab.exec_(self.primary, "pkill", "-KILL", "-o", "-x", "gausshad",
                                   check=True))

    @pytest.mark.speed
    def test_a_frozen_primary_is_ended_as_soon_as_it_thaws(self):
        begun = now_ms()
        self.lab.freeze(self.primary)
        try:
            time.sleep(WAIT_S + 2)
        finally:
            self.lab.thaw(self.primary)
        speed.limit(self.wait_dead(), 1.5, "the primary's life after the thaw")
        self.wait_killed_by_keeper()
        fault = self.stage.settled("frozen", begun, self.primary)
        self.stage.wait_whole()
        self.assert_nothing_lost(fault)

    @pytest.mark.speed
    @pytest.mark.release
    def test_of_two_primaries_that_meet_the_older_is_ended_and_its_own_commits_are_told(self):
        old, begun = self.primary, now_ms()
        # With a keeper it would be dead before another is promoted.
        self.keepers.stop(old)
        self.lab.cut(old)
        try:
            with self.assertRaises(LabError):
                database.sql(self.lab, old, "create table alone (a int)", timeout=3)
            self.stage.wait_answer(now_ms(), 60)
            self.assertTrue(self.lives())
        finally:
            self.lab.heal()
            self.keepers.start(old)
        self.keepers.wait_for_view(*self.stage.names)
        speed.limit(self.wait_dead(), MEET_S, "the older primary's life")
        # By its keeper, or by Pacemaker, whichever meets it first.
        self.assertTrue(self.log.of(old, "there are two primaries")
                        or self.is_demoted(old))
        # Pacemaker may wait a minute for a monitor that it cancelled on a node
        # that has just come back, and the address for that.
        self.stage.wait(lambda: self.stage.served() not in (None, old), 150,
                        "another node serves")
        # By the keeper when they meet, or by the agent when it is rebuilt.
        self.stage.wait(lambda: self.log.of(old, "is on no other node"), 60, f"{old} tells")
        fault = self.stage.settled("met", begun, old, lambda new: new != old)
        self.stage.wait_whole(180)
        self.assert_nothing_lost(fault)
        self.assertEqual(database.sql(self.lab, old, "select count(*) from pg_class "
                                      "where relname = 'alone'"), "0")
