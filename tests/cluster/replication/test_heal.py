# SPDX-License-Identifier: GPL-2.0-or-later
"""What fell comes back by itself: three nodes, a client that writes, the judge,
and nobody who types a command."""
import contextlib
import json
import re
import time

import pytest

from tests.harness import database
from tests.harness.healing import HALF_BUILT, Healing, now_ms
from tests.harness.log_tail import LogTail
from tests.harness.stage import BUSY_MS, LabError

pytestmark = pytest.mark.rotating


class Case(Healing):
    """Begins when every standby may take over, and ignores the logs of earlier cases."""

    def setUp(self):
        super().setUp()
        self.stage.wait(lambda: self.stage.all_standbys_count() and self.stage.all_have_scores(), 60,
                        "every standby is counted, and may be promoted")
        self.log = LogTail(self.lab)

    def logged(self, node, words):
        return self.log.of(node, words)


class Restart(Case):
    """on_primary_failure=restart."""
    PAUSE_MS = BUSY_MS

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.stage.update_database("on_primary_failure=restart", "restart_limit=2",
                                  "restart_window=600")

    def forget_restarts(self):
        """As after a boot; what is counted is told with the next monitor."""
        for node in self.stage.names:
            self.lab.exec_(node, "sed", "-i", "s/^restarts .*/restarts 0/",
                           "/run/gaussha/db.state")
        begun = now_ms()
        self.stage.wait(lambda: now_ms() - begun > 5000, 20, "a monitor has run")

    def kill_primary(self):
        """Returns when another process serves: what the old one still did, and
        what crm_mon still shows of it, is no answer."""
        old, begun = self.stage.postmaster(self.primary), now_ms()
        self.kill(self.primary)

        def is_another(node):
            seen = self.lab.exec_(node, "head", "-n", "1", f"{database.DATADIR}/postmaster.pid")
            return node != self.primary or seen.stdout.strip() not in ("", old)
        return self.stage.settled("kill", begun, self.primary, is_another)

    def test_a_dead_primary_is_restarted_in_its_place_so_often_and_then_another_takes_over(self):
        self.forget_restarts()
        for _ in range(2):
            fault = self.kill_primary()
            self.assertEqual(fault.new, self.primary)
            self.assert_healed(fault)
        fault = self.kill_primary()
        self.assertNotEqual(fault.new, self.primary)
        self.assert_healed(fault)
        self.assert_nobody_was_fenced()

    @pytest.mark.release
    def test_commits_that_nobody_was_told_of_are_not_shown_until_the_standbys_have_them(self):
        self.forget_restarts()
        primary = self.primary
        database.sql(self.lab, primary, "create table if not exists untold (a int)",
                     "delete from untold")
        for standby in self.standbys(primary):
            self.lab.cut(primary, standby, net="service")
        try:
            # Written, and never acknowledged: nobody else has it.
            with self.assertRaises(LabError):
                database.sql(self.lab, primary, "insert into untold values (7)", timeout=3)
            begun = now_ms()
            self.kill(primary)
            self.stage.wait(lambda: self.role(primary) == "Primary", 60,
                            f"{primary} is a primary again")
            # It has the row; clients have not.
            self.assertEqual(database.sql(self.lab, primary, "select count(*) from untold"), "1")
            for _ in range(10):
                self.assertIsNone(self.stage.served())
        finally:
            self.lab.heal()
        fault = self.stage.settled("untold", begun, primary, lambda new: new == primary)
        self.assert_healed(fault)
        for standby in self.standbys(primary):
            self.stage.wait(lambda node=standby: database.sql(
                self.lab, node, "select count(*) from untold") == "1", 20,
                            f"{standby} has the row")
        self.assert_nobody_was_fenced()

    @pytest.mark.release
    def test_a_restarted_primary_lets_pacemaker_start_the_standby_that_it_needs(self):
        self.forget_restarts()
        primary, (away, booting), begun = self.primary, self.standbys(self.primary), now_ms()
        self.lab.power_off(booting)
        self.await_logged(primary, f"Peer {booting} was terminated")
        self.lab.cut(primary, away, net="service")
        try:
            pid = self.stage.postmaster(primary)
            self.kill(primary)
            self.stage.wait(lambda: self.role(primary) == "Primary"
                            and self.stage.postmaster(primary) != pid, 60, "it is a primary again")
            self.lab.power_on(booting)
            self.await_logged(primary, f"Pacemaker must start the one on {booting} first", 30)
            fault = self.stage.settled("give way", begun, primary)
        finally:
            self.lab.heal()
        self.assert_healed(fault)

    @pytest.mark.release
    def test_a_primary_that_cannot_be_started_is_handed_over_and_comes_back_later(self):
        self.forget_restarts()
        control = f"{database.DATADIR}/global/pg_control"
        self.lab.exec_(self.primary, "chmod", "0", control, check=True)
        try:
            fault = self.kill_primary()
            self.assertNotEqual(fault.new, self.primary)
        finally:
            self.lab.exec_(self.primary, "chmod", "600", control)
        self.assert_healed(fault, 180)
        self.assert_nobody_was_fenced()


class Sick(Case):
    """Disks, memory, failed starts and hung processes."""

    def test_a_primary_whose_disk_is_read_only_hands_over_and_comes_back_when_it_is_not(self):
        begun = now_ms()
        self.write_protect(self.primary)
        try:
            fault = self.stage.settled("read-only", begun, self.primary,
                                       lambda new: new != self.primary)
            self.await_logged(self.primary, f"the file system on {database.DATADIR} is read-only")
        finally:
            self.write_again(self.primary)
        self.assert_healed(fault, 180)
        self.assert_nobody_was_fenced()

    @contextlib.contextmanager
    def failing_starts(self, *nodes):
        """Their servers cannot start.  Until the case ends, Pacemaker does not repeat a
        failed start by itself."""
        control, meta = f"{database.DATADIR}/global/pg_control", ("pcs", "resource", "meta", "db")
        self.addCleanup(self.lab.exec_, "n1", *meta, "failure-timeout=15s", check=True)
        self.lab.exec_("n1", *meta, "failure-timeout=600s", check=True)
        try:
            for node in nodes:
                self.lab.exec_(node, "chmod", "0", control, check=True)
            yield
        finally:
            for node in nodes:
                self.lab.exec_(node, "chmod", "600", control)

    @contextlib.contextmanager
    def failed_starts_everywhere(self):
        self.lab.exec_("n1", "pcs", "resource", "disable", "db-clone", "--wait=60", check=True,
                       timeout=90)
        with self.failing_starts(*self.stage.names):
            self.lab.exec_("n1", "pcs", "resource", "enable", "db-clone", check=True)
            self.await_said(self.primary, "the database did not start")
            yield

    @pytest.mark.release
    def test_a_failed_start_is_repeated_while_commits_wait_for_that_standby(self):
        (away, needed), begun = self.standbys(self.primary), now_ms()
        self.addCleanup(self.lab.heal)
        with self.failing_starts(needed):
            self.kill(needed)
            self.await_said(needed, "the database did not start")
            failed = now_ms()
            self.stage.wait(lambda: now_ms() - failed > 8000, 20, "two pauses have passed")
            self.assertFalse(self.logged(needed, "clearing this node's failed start"))
            self.lab.cut(self.primary, away, net="service")
            self.await_logged(needed, "clearing this node's failed start", 90)
        self.stage.wait_answer(now_ms(), 30)
        fault = self.stage.settled("failed start", begun, self.primary)
        self.lab.heal()
        self.assert_healed(fault)

    @pytest.mark.release
    def test_a_standby_whose_start_has_failed_is_rebuilt_on_request(self):
        node, begun = self.standbys(self.primary)[0], now_ms()
        with self.failing_starts(node):
            self.kill(node)
            self.await_said(node, "the database did not start")
            self.await_logged(node, "this node failed to start")
            self.lab.exec_(self.primary, "gaussha", "rebuild", node, check=True, timeout=180)
        self.assert_healed(self.stage.settled("failed start", begun, self.primary))

    def test_a_failed_start_is_repeated_while_no_other_node_can_be_promoted(self):
        begun = now_ms()
        with self.failed_starts_everywhere():
            self.await_logged(self.primary, "clearing this node's failed start")
        self.stage.wait_answer(now_ms(), 30)
        fault = self.stage.settled("failed starts", begun, self.primary)
        self.doCleanups()
        self.assert_healed(fault)

    @pytest.mark.release
    def test_a_standby_whose_disk_is_read_only_is_rebuilt_when_it_is_not(self):
        """Not three times in vain before, after which somebody had to look."""
        standby, begun = self.standbys(self.primary)[0], now_ms()
        self.lab.exec_(standby, "touch", HALF_BUILT, user=database.OWNER, check=True)
        self.write_protect(standby)
        try:
            self.kill(standby)
            self.await_logged(standby, "must be rebuilt and waits until its disk can be written")
        finally:
            self.write_again(standby)
        self.await_logged(standby, "The standby is rebuilt from the primary, try 1 of 3")
        fault = self.stage.settled("no disk", begun, self.primary,
                                   lambda new: new == self.primary)
        self.assert_healed(fault, 180)
        self.assert_nobody_was_fenced()

    @pytest.mark.release
    def test_a_memory_error_of_the_host_has_a_primary_hand_over_and_is_over_then(self):
        begun = now_ms()
        record = (f"3,1,{int(time.clock_gettime(time.CLOCK_MONOTONIC) * 1e6)},-;Memory failure: "
                  "0x1a2b: recovery action for clean LRU page: Recovered")
        # Files in the place of the kernel's.
        self.lab.exec_(self.primary, "sh", "-ec", 'echo "$0" >/root/kmsg; '
                       r'printf "MemTotal: 9 kB\nHardwareCorrupted: 4 kB\n" >/root/meminfo; '
                       "touch /dev/kmsg; mount --bind /root/kmsg /dev/kmsg; "
                       "mount --bind /root/meminfo /proc/meminfo", record, check=True)
        try:
            fault = self.stage.settled("memory error", begun, self.primary,
                                       lambda new: new != self.primary)
            self.await_logged(self.primary, "the host has a memory error: recovery action")
            self.assert_healed(fault)
        finally:
            self.lab.unmount(self.primary, "/dev/kmsg", "/proc/meminfo")
        self.assert_nobody_was_fenced()

    def test_a_hung_standby_is_degraded_then_restarted_and_clients_notice_nothing(self):
        standby = self.standbys(self.primary)[0]
        begun = now_ms()
        self.kill(standby, "STOP")
        self.await_logged(standby, "does not answer: its process is stopped")
        self.stage.wait(lambda: standby not in database.streaming(self.lab, self.primary), 60,
                        f"the primary misses {standby}")
        fault = self.stage.settled("hung standby", begun, self.primary,
                                   lambda new: new == self.primary)
        self.assert_healed(fault)
        self.assert_nobody_was_fenced()


@pytest.mark.release
class Namesake(Case):
    """A standby has the primary's application_name."""

    def findings(self):
        said = json.loads(
            self.lab.exec_(self.primary, "gaussha", "check", "--local", "--json").stdout)
        return [one for one in said["findings"] if "same application_name" in one["sentence"]]

    def rename(self, node, change, restart):
        self.lab.exec_(node, "bash", "-lc", change.replace("DIRECTORY", database.DATADIR),
                       user=database.OWNER, check=True)
        self.lab.exec_(self.primary, "sh", "-c", restart, timeout=120, check=True)

    def test_the_remedy_for_equal_names_works_and_spares_the_primary(self):
        # The primary is listed after its namesake.
        if self.primary == "n1":
            self.primary = self.stage.switchover().new
            self.stage.wait_whole()
        begun, pid = now_ms(), self.stage.postmaster(self.primary)
        self.rename("n1", "gs_guc set -D DIRECTORY -c "
                    f"\"application_name='{database.instance(self.primary)}'\"",
                    "pcs node standby n1 --wait && pcs node unstandby n1")
        self.stage.wait(self.findings, 40, "check finds the equal names")
        self.rename(*re.fullmatch(r"as the database's owner on (\w+): (.*); then as root: (.*)",
                                  self.findings()[0]["remedy"]).groups())
        self.stage.wait(lambda: not self.findings(), 40, "check no longer finds them")
        self.stage.wait(lambda: "n1" in database.sql(
            self.lab, self.primary, "show synchronous_standby_names"), 40, "n1 is synchronous")
        self.assertEqual(self.stage.postmaster(self.primary), pid)
        self.assert_nothing_lost(self.stage.settled("rename", begun, self.primary))
