# SPDX-License-Identifier: GPL-2.0-or-later
"""A standby's repair ends although its data is damaged, its copy hangs, or its source dies.

No data is given up for a source that is unreadable or damaged.
"""
import contextlib
import re

import pytest

from tests.harness import database, speed
from tests.harness.database import DATADIR
from tests.harness.healing import HALF_BUILT, Healing, now_ms
from tests.harness.stage import LabError
from tests.lab.cluster import address

pytestmark = pytest.mark.release

COPY_BEGINS = "Repair: checking -> copying"


class Repair(Healing):
    def setUp(self):
        super().setUp()
        self.stage.wait(self.stage.all_standbys_count, 60, "both standbys count")
        self.other, self.node = self.standbys(self.primary)
        self.earlier = set(self.lab.logs([self.node]))

    def count_logged(self, words):
        return sum(words in line for line in set(self.lab.logs([self.node])) - self.earlier)

    def kept_copies(self):
        return set(self.lab.exec_(self.node, "sh", "-c", f"ls -d {DATADIR}.before-*").stdout.split())

    @contextlib.contextmanager
    def hanging_copy(self):
        """The node is being rebuilt, and gets only the first megabytes."""
        with database.replication_dropped(
                self.lab, self.primary, f"ip daddr {address(self.node)} quota over 10 mbytes") as hangs:
            with self.lab.popen(self.other, "gaussha", "rebuild", self.node) as command:
                try:
                    self.stage.wait(hangs, 90, "the copy has begun")
                finally:
                    command.kill()
            self.lab.exec_(self.node, "test", "-e", HALF_BUILT, check=True)
            yield

    @pytest.mark.speed
    def test_a_copy_begins_again_after_a_power_cut_of_its_source(self):
        with self.hanging_copy():
            copies, begun = self.count_logged(COPY_BEGINS), now_ms()
            self.lab.power_off(self.primary)
        self.stage.wait(lambda: self.count_logged(COPY_BEGINS) > copies, 60, "the copy begins again")
        speed.limit((now_ms() - begun) / 1000, 10, "the wait for the second copy")
        fault = self.stage.settled("power-off", begun, self.primary, lambda new: new == self.other)
        self.assertFalse(self.lab.is_on(self.primary))
        self.lab.power_on(self.primary)
        self.assert_healed(fault)

    @pytest.mark.speed
    @pytest.mark.belief
    def test_a_copy_without_progress_begins_again(self):
        with self.hanging_copy():
            begun = now_ms()
            self.stage.wait(lambda: self.count_logged("the copy makes no progress"), 60, "the copy is ended")
            speed.limit((now_ms() - begun) / 1000, 10, "the wait for the end of the copy")
        self.assert_healed(self.stage.settled("hang", begun, self.primary, lambda new: new == self.primary))
        self.assertGreater(self.count_logged(COPY_BEGINS), 1)
        self.assert_nobody_was_fenced()

    def test_a_standby_with_empty_wal_is_rebuilt_and_its_data_is_kept(self):
        before, begun = self.kept_copies(), now_ms()
        self.lab.power_off(self.node)
        self.stage.wait_fenced(self.node)
        self.lab.power_on(self.node, services=False)
        self.lab.exec_(self.node, "sh", "-c", f"truncate -s 0 {DATADIR}/pg_xlog/0000*", check=True)
        self.lab.start_services([self.node])
        self.assert_healed(self.stage.settled("damage", begun, self.primary, lambda new: new == self.primary))
        kept, = self.kept_copies() - before
        self.lab.exec_(self.node, "test", "-s", f"{kept}/global/pg_control", check=True)
        self.assertTrue(self.count_logged("Invalid xlog offset"))

    def gaussha(self, *words):
        done = self.lab.exec_(self.other, "gaussha", *words, timeout=180)
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    def await_finding(self, name, is_there=True):
        self.stage.wait(lambda: (f'"{name}"' in self.gaussha("status", "--json")[1]) == is_there, 120,
                        f"{name} {'appears' if is_there else 'ends'}")

    def assert_rebuild_is_refused(self, words):
        # The keepers see a new stream a moment later than SQL does, and until then refuse for that.
        self.stage.wait(self.stage.all_have_scores, 60, "every node has a score")
        server = self.stage.postmaster(self.node)
        status, said = self.gaussha("rebuild", self.node)
        self.assertIn(words, said)
        self.assertEqual((status, self.stage.postmaster(self.node)), (1, server), said)

    def test_an_unreadable_file_on_the_source_stops_a_rebuild_before_it_begins(self):
        name = "postgresql.conf.old"
        self.lab.exec_(self.primary, "install", "-m", "600", "/dev/null", f"{DATADIR}/{name}", check=True)
        try:
            self.assert_rebuild_is_refused(f"{name} in the data directory of {self.primary}: Permission denied")
            self.await_finding("file_unreadable")
        finally:
            self.lab.exec_(self.primary, "rm", f"{DATADIR}/{name}", check=True)
        status, said = self.gaussha("rebuild", self.node)
        self.assertEqual(status, 0, said)
        self.await_finding("file_unreadable", False)

    @pytest.mark.belief
    def test_a_file_that_the_primary_has_lost_does_not_spread(self):
        path = database.sql(self.lab, self.primary, "create table orders as select generate_series(1, 2000) as id",
                            "vacuum freeze orders", "checkpoint", "select pg_relation_filepath('orders')")
        # The server must not have the file open any more.
        self.lab.exec_(self.other, "gaussha", "switchover", "--to", self.other, timeout=180, check=True)
        self.stage.wait_whole()
        self.lab.exec_(self.other, "gaussha", "switchover", "--to", self.primary, timeout=180, check=True)
        self.stage.wait_whole()
        self.lab.exec_(self.primary, "rm", f"{DATADIR}/{path}", check=True)
        with self.assertRaisesRegex(LabError, "could not open file"):
            database.sql(self.lab, self.primary, "select count(*) from orders")
        self.assert_rebuild_is_refused(f"{self.primary} has lost its file {path}")
        self.assertEqual(database.sql(self.lab, self.node, "select count(*) from orders"), "2000")
        self.assertIn(f"cannot read its file {path}", self.gaussha("check")[1])
        database.sql(self.lab, self.primary, "drop table orders", "checkpoint")
        self.await_finding("file_lost", False)

    @pytest.mark.belief
    def test_a_failed_copy_reports_the_error_of_its_source(self):
        # The examination of the source does not go this deep.
        deep = f"{DATADIR}/deep" + "/d" * 34
        self.lab.exec_(self.primary, "sh", "-ec", f"mkdir -p {deep}; install -m 0 /dev/null {deep}/f",
                       user=database.OWNER, check=True)
        try:
            self.gaussha("rebuild", self.node, "--timeout", "1")
            self.stage.wait(lambda: re.search(rf"the log of {self.primary} has: \w+: could not open file",
                                              self.gaussha("status", "--json")[1]),
                            120, "the source's error is reported")
        finally:
            self.lab.exec_(self.primary, "rm", "-r", f"{DATADIR}/deep", check=True)
        self.stage.wait_whole(200)
