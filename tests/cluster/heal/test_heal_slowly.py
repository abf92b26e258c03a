# SPDX-License-Identifier: GPL-2.0-or-later
"""Long recoveries; tests/cluster/heal/README.md."""
import contextlib
import os
import subprocess

import pytest

from tests.harness import database
from tests.harness.button import Button
from tests.harness.healing import HALF_BUILT, Healing
from tests.harness.log_tail import LogTail
from tests.harness.stage import LabError, VIP, now_ms
from tests.lab.cluster import address

pytestmark = pytest.mark.release

BASE_MB = int(os.environ.get("HEAL_MB", "0"))
# A node that was built by parts is built three times at most without a stream.
HEAL_S = 300
BUILDER = f'pid=$(cat {database.DATADIR}/gs_build.pid) && [ "$pid" != 0 ]'
# gs_ctl pauses for some seconds after this line, when it has received all files.
HAS_ALL_FILES = "tail -qn 1 /run/gaussha/gs_ctl-build-*.log | grep -q 'waiting for background process'"


class Rebuild(Healing):
    """A standby is built anew while the cluster works."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        database.load(cls.lab, cls.stage.need_primary(), BASE_MB)
        cls.stage.wait_whole(600)

    def setUp(self):
        super().setUp()
        self.node = self.standbys(self.primary)[0]
        # Tries are counted until a monitor has seen it stream.
        self.stage.wait(lambda: "builds 0" in self.lab.exec_(
            self.node, "cat", "/run/gaussha/db.state").stdout, 30, f"{self.node} has forgotten its tries")
        self.begun = now_ms()

    @contextlib.contextmanager
    def slow_copy(self):
        """The node's directory is half built, and its copy is too slow to end meanwhile."""
        self.lab.exec_(self.node, "touch", HALF_BUILT, user=database.OWNER, check=True)
        self.kill(self.node)
        too_fast = f"ip daddr {address(self.node)} limit rate over 500 kbytes/second"
        with database.replication_dropped(self.lab, self.primary, too_fast) as is_slowed:
            self.stage.wait(lambda: self.builder() and is_slowed(), 60, f"{self.node} is being built")
            yield

    def builder(self):
        """The process id of the gs_ctl that builds there, or ""."""
        return self.lab.exec_(self.node, "sh", "-c", f'{BUILDER} && kill -0 "$pid" && echo "$pid"').stdout.strip()

    def kill_builder(self, when="true"):
        """The shell's condition `when` is awaited on the node, to act without delay."""
        self.lab.exec_(self.node, "sh", "-c", f'until {when}; do sleep 0.1; done; {BUILDER} && kill -KILL "$pid"',
                       check=True, timeout=HEAL_S)

    def healed(self, name):
        self.assert_healed(self.stage.settled(name, self.begun, self.primary), HEAL_S)
        print(f"{name}: {(now_ms() - self.begun) / 1000:.0f} s", flush=True)

    def test_a_rebuild_is_shown_and_continues_when_the_keeper_dies(self):
        with self.slow_copy():
            self.stage.wait(lambda: self.attribute(self.node, "state").startswith("building"), 60,
                            f"{self.node} is shown as building")
            pid = self.builder()
            self.keepers.signal(self.node, "KILL")
            self.keepers.wait_for_view(*self.stage.names)
            self.assertEqual(self.builder(), pid)
        self.healed("keeper killed during a build")
        self.assert_nobody_was_fenced()

    def test_a_build_that_is_killed_during_or_after_its_copy_is_begun_again(self):
        with self.slow_copy():
            self.kill_builder()
        self.kill_builder(when=HAS_ALL_FILES)
        self.healed("build killed twice")
        self.assert_nobody_was_fenced()

    def test_a_node_that_loses_its_power_while_it_is_built_is_built_when_it_is_back(self):
        with self.slow_copy():
            self.lab.power_off(self.node)
        # A node that is switched on before its fencing is switched off again.
        with Button(self.lab, lambda node: False):
            self.healed("power cut of the node that is built")


class OneSynchronous(Healing):
    """One standby is synchronous, and one is not."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.stage.update_database("sync_standbys=1")

    def synchronous_standby(self):
        def names_one():
            rule = self.rule(self.primary)
            return rule is not None and len(rule[1]) == 1
        self.stage.wait(names_one, 30, "one standby is synchronous")
        return self.rule(self.primary)[1][0]

    def test_a_read_only_disk_of_the_synchronous_standby_is_named_and_survived(self):
        node, begun, log = self.synchronous_standby(), now_ms(), LogTail(self.lab)
        self.write_protect(node)
        try:
            self.stage.wait(lambda: log.of(node, f"the file system on {database.DATADIR} is read-only"), 40,
                            f"{node} names its disk")
        finally:
            self.write_again(node)
        self.assert_healed(self.stage.settled("read-only disk", begun, self.primary), 180)
        self.assert_nobody_was_fenced()

    def loaded_rows(self):
        """Asks as the client, because the table is in its schema."""
        return int(self.lab.exec_("client", "psql", database.conninfo(VIP), "-XAtc",
                                  "select count(*) from load", check=True).stdout)

    def test_an_old_primary_comes_back_under_load(self):
        insert = ("insert into load select i, repeat(md5(i::text), 16) "
                  "from generate_series(1, 5000) i")
        info = database.conninfo(VIP)
        self.lab.exec_("client", "psql", info, "-c", "create table load (i int, filler text)",
                       check=True)
        loader = self.lab.popen(
            "client", "sh", "-c", 'while :; do psql "$0" -qc "$1" || sleep 0.2; done', info,
            insert, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            self.stage.wait(lambda: self.loaded_rows() > 5000, 60, "the load has begun")
            begun = now_ms()
            self.kill(self.primary)
            fault = self.stage.settled("kill under load", begun, self.primary,
                                       lambda new: new != self.primary)
            self.assert_healed(fault, HEAL_S)
            rows = self.loaded_rows()
            self.assertGreater(rows, 5000, "rows of the load are lost")
            print(f"rejoin under load: {(now_ms() - begun) / 1000:.0f} s, {rows} rows beside",
                  flush=True)
        finally:
            loader.kill()
            loader.wait()


class Pair(Healing):
    """Two nodes: each other's only standby."""
    NODES = 2

    def test_of_a_pair_an_old_primary_that_must_be_rebuilt_comes_back(self):
        old, begun = self.primary, now_ms()
        self.lab.cut(old, net="service")
        try:
            with self.assertRaises(LabError):
                database.sql(self.lab, old, "create table untold (a int)", timeout=3)
            self.kill(old)
            new = self.standbys(old)[0]
            self.stage.wait(lambda: self.role(new) == "Primary", 60, f"{new} is the primary")
        finally:
            self.lab.heal()
        # Its own rule counts on the old one's data, and the old one's on its own.
        self.await_logged(new, f"{old} must be rebuilt before commits return", 60)
        fault = self.stage.settled("pair", begun, old, lambda node: node == new)
        self.assert_healed(fault)
        self.assert_nobody_was_fenced()
