# SPDX-License-Identifier: GPL-2.0-or-later
"""A healthy primary is never stopped for being busy: every worker of its pool taken,
all its sessions, all cores, and a disk that answers after two seconds.

BUSY_S: for how many seconds each is kept up (20)."""
import os
import subprocess
import time

import pytest

from tests.harness import database
from tests.harness.keepers import BUILT
from tests.harness.kept import Kept
from tests.harness.slow_disks import SLOW_FLUSHES, SlowDisks
from tests.harness.stage import CHECKOUT, VIP, now_ms

pytestmark = pytest.mark.rotating

BUSY_S = float(os.environ.get("BUSY_S", "20"))


def build():
    os.makedirs(BUILT, exist_ok=True)
    subprocess.run(["cc", "-std=gnu11", "-D_GNU_SOURCE", "-O1", f"{CHECKOUT}/tests/cluster/programs/sessions.c",
                    "-I/usr/include/postgresql", "-lpq", "-o", f"{BUILT}/sessions"], check=True)


class Busy(Kept):
    STAGE = SlowDisks

    @classmethod
    def setUpClass(cls):
        build()
        super().setUpClass()
        cls.sessions = f"{BUILT}/sessions"

    def setUp(self):
        self.stage.wait_whole()
        self.primary = self.stage.need_primary()
        self.server = self.stage.postmaster(self.primary)
        self.begun = now_ms()

    def crowd(self, count, sql):
        """Sessions of clients; what they say of themselves, and how they are ended."""
        child = self.lab.popen("client", self.sessions, count, sql, database.conninfo(VIP))

        def end():
            child.kill()
            child.communicate()
        self.addCleanup(end)
        return child.stdout.readline().strip(), end

    def assert_stays(self):
        """It is the primary as long as that is kept up, and no action has failed."""
        since = time.monotonic()
        while time.monotonic() - since < BUSY_S:
            status = self.stage.status()
            self.assertEqual(status.nodes_of("db", "Promoted"), [self.primary])
            self.assertEqual([str(failure) for failure in status.failures
                              if not failure.degraded], [])
            self.assertEqual(self.stage.postmaster(self.primary), self.server)
            time.sleep(0.5)

    def assert_still_there(self, what):
        fault = self.stage.settled(what, self.begun, self.primary,
                                   lambda new: new == self.primary)
        self.assertEqual(self.stage.postmaster(self.primary), self.server)
        self.stage.wait_whole()
        self.assert_nothing_lost(fault)

    def test_every_worker_taken(self):
        said, end = self.crowd(150, "select pg_sleep(10)")
        self.assertEqual(said, "150 opened")
        self.assert_stays()
        # Whom it is handed to has them no more.
        fault = self.stage.switchover()
        end()
        self.stage.wait_whole()
        self.assert_nothing_lost(fault)

    @pytest.mark.release
    def test_every_session_taken(self):
        said, end = self.crowd(1000, "")
        self.assertRegex(said, r"(?i)^1\d\d opened: .*(too many clients|slots are reserved)")
        self.assert_stays()
        end()
        self.assert_still_there("no session free")

    @pytest.mark.release
    @pytest.mark.alone
    def test_every_core_taken(self):
        hogs = [self.lab.popen(self.primary, "timeout", BUSY_S + 60, "sh", "-c",
                               "while :; do :; done") for _ in range(4 * os.cpu_count())]
        try:
            self.assert_stays()
        finally:
            for hog in hogs:
                hog.terminate()
                hog.communicate()
        self.assert_still_there("no core free")

    @pytest.mark.belief
    def test_a_disk_that_answers_after_two_seconds(self):
        self.lab.exec_(self.primary, "touch", SLOW_FLUSHES, check=True)
        try:
            since, rows = time.monotonic(), self.stage.acknowledged()
            self.assert_stays()
            # The disk was slow indeed: each commit took at least two seconds.
            self.assertLessEqual(self.stage.acknowledged() - rows, (time.monotonic() - since) / 2 + 1)
        finally:
            self.lab.exec_(self.primary, "rm", SLOW_FLUSHES, check=True)
        self.assert_still_there("a slow disk")
