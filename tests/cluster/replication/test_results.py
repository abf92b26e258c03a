# SPDX-License-Identifier: GPL-2.0-or-later
"""A missing result is a finding on every node, also if no rule knows its cause."""
import contextlib
import subprocess

import pytest

from tests.harness import database
from tests.harness.healing import Healing
from tests.harness.slow_disks import SLOW_FLUSHES, SlowDisks
from tests.harness.stage import LabError

pytestmark = pytest.mark.release

DATADIR, OWNER = database.DATADIR, database.OWNER
ARCHIVE = "/var/tmp/archiv"
STATED_S, STATED_FOR_COMMITS_S = 30, 60
RESULTS = {"standby_no_stream", "standby_rebuilds", "repair_stuck", "node_offline",
           "database_down", "logins_fail", "commits_slow", "archive_late"}


class Results(Healing):
    STAGE = SlowDisks

    def setUp(self):
        super().setUp()
        self.stage.wait(self.stage.all_standbys_count, 90, "all standbys count")
        self.standby, self.other = self.standbys(self.primary)
        self.await_none()

    def results(self, node):
        return {(one["id"], one["node"]): one["sentence"]
                for one in self.stage.keeper(node).get("findings", ()) if one["id"] in RESULTS}

    def await_none(self):
        self.stage.wait(lambda: not any(map(self.results, self.stage.names)), 90,
                        "no result is missing")

    def expect_finding(self, finding, about, cause, stated_s=STATED_S):
        """Asks a node that can know the cause only from a report.  Returns its check."""
        def sentence():
            return self.results(self.other).get((finding, about), "")
        try:
            self.stage.wait(lambda: cause in sentence(), stated_s + 45, f"{finding}: {cause}")
        except LabError:
            print(self.lab.exec_(self.other, "gaussha", "status").stdout)
            raise
        print(f"\n{sentence()}", flush=True)
        done = self.lab.exec_(self.other, "gaussha", "check", "--local", timeout=120)
        self.assertIn(cause, " ".join(done.stdout.split()))
        return done

    def expect_fault(self, finding, about, cause):
        done = self.expect_finding(finding, about, cause)
        self.assertEqual(done.returncode, 1, done.stdout)
        return done.stdout

    def root(self, node, *command):
        return self.lab.exec_(node, *command, check=True).stdout.strip()

    def reload(self, *options):
        database.reload(self.lab, [self.primary], *options)

    @contextlib.contextmanager
    def sessions(self, count, conninfo):
        """Idle sessions on the primary, as many of them as it admits."""
        holder = self.lab.popen(
            self.primary, "bash", "-c", f"""exec 3<&0
                for i in $(seq {count}); do psql -X '{conninfo}' <&3 & sleep 0.05; done; wait""",
            user=OWNER, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        try:
            yield
        finally:
            holder.communicate(timeout=60)

    # Causes for which GaussHA has no rule.

    def test_a_filter_that_admits_the_connection_but_not_its_data(self):
        table = "table inet unknown"
        self.root(self.standby, "nft", f"{table} {{ chain output {{ type filter hook output priority 0; "
                  f"oif != lo meta skuid {OWNER} tcp flags psh reject with tcp reset; }}; }}")
        try:
            self.expect_fault("standby_no_stream", self.standby, "its log has: ")
        finally:
            self.root(self.standby, "nft", f"delete {table}")
        self.await_none()

    def test_a_receiver_that_hangs(self):
        if not database.is_double(self.lab):
            self.skipTest("openGauss's receiver is a thread, which no signal stops alone")
        receiver = self.root(self.standby, "pgrep", "-f", "walreceiver")
        self.root(self.standby, "kill", "-STOP", receiver)
        try:
            database.sql(self.lab, self.primary, "create table later (n int)", "drop table later")
            self.expect_fault("standby_no_stream", self.standby, "has not streamed")
        finally:
            self.lab.exec_(self.standby, "kill", "-CONT", receiver)
        self.await_none()

    # The primary's results.

    @pytest.mark.belief
    def test_standbys_that_flush_slowly(self):
        for node in (self.standby, self.other):
            self.root(node, "touch", SLOW_FLUSHES)
        try:
            self.expect_finding("commits_slow", self.primary, "have been slow", STATED_FOR_COMMITS_S)
        finally:
            for node in (self.standby, self.other):
                self.root(node, "rm", SLOW_FLUSHES)
        self.await_none()
        self.assertEqual(self.stage.need_primary(), self.primary)

    def switch_wal(self):
        database.sql(self.lab, self.primary, "create table archived (n int)",
                     "select pg_switch_xlog()", "drop table archived")

    def test_an_archive_that_fails_is_named_with_its_error_until_it_advances(self):
        def metrics():
            return self.root(self.other, "gaussha", "metrics")
        self.reload("-c", f"archive_command='/usr/libexec/gaussha/gaussha-archive %p {ARCHIVE}/%f'",
                    "-c", "archive_mode=on")
        self.addCleanup(self.reload, "-c", "archive_command='/bin/true %p %f'", "-c", "archive_mode=off")
        self.switch_wal()
        # The age of this file is the archive's delay.
        backdate = f"touch -d '-6 minutes' $(ls {DATADIR}/pg_xlog/archive_status/*.ready)"
        self.stage.wait(lambda: self.lab.exec_(self.primary, "sh", "-c", backdate).returncode == 0, 60,
                        "a file waits for the archive")
        self.assertRegex(self.expect_fault("archive_late", self.primary, "No such file or directory"),
                         f"(?m)^fault +db +{self.primary} does not archive its WAL")
        self.assertIn(f'gaussha_finding{{database="db",node="{self.primary}",id="archive_late",'
                      'severity="fault",cluster_name="lab"} 1', metrics())
        self.root(self.primary, "install", "-d", "-o", OWNER, ARCHIVE)
        # Without a new file, the server pauses for a minute between its attempts.
        self.switch_wal()
        self.await_none()
        self.assertNotIn('id="archive_late"', metrics())
        self.assertTrue(self.root(self.primary, "ls", ARCHIVE))

    def test_all_connections_are_in_use(self):
        count = int(database.sql(self.lab, self.primary, "show max_connections"))
        with self.sessions(count, f"host={database.SOCKETS} port={database.PORT} dbname=postgres"):
            self.expect_fault("logins_fail", self.primary, "able to log in")
        self.await_none()
        self.assertEqual(self.stage.need_primary(), self.primary)
