# SPDX-License-Identifier: GPL-2.0-or-later
"""A standby's repair ends although its data is damaged, its copy hangs, or its source dies."""
import contextlib

import pytest

from tests.harness import database, speed
from tests.harness.database import DATADIR
from tests.harness.healing import HALF_BUILT, Healing, now_ms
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
