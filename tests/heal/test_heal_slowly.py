# SPDX-License-Identifier: GPL-2.0-or-later
"""Healing that takes minutes; tests/heal/README.md."""
import contextlib
import itertools
import os
import subprocess
import time

import pytest

from tests.harness import database
from tests.harness.button import Button
from tests.harness.healing import HALF_BUILT, Healing
from tests.harness.stage import LabError, VIP, now_ms

# A case has up to twelve recoveries.
pytestmark = [pytest.mark.release, pytest.mark.timeout(3600)]

BASE_MB = int(os.environ.get("HEAL_MB", "1024"))
POINTS = int(os.environ.get("HEAL_POINTS", "10"))
# A node that was built by parts is built three times at most without a stream.
HEAL_S = 300


class Rebuild(Healing):
    """A standby is built anew while the cluster works."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        primary = cls.stage.need_primary()
        database.sql(cls.lab, primary, "create table base as select i, repeat(md5(i::text), 32) "
                     f"as filler from generate_series(1, {BASE_MB * 1024}) i", timeout=600)
        cls.stage.wait_whole(600)

    def begin_build(self, node):
        """As a build that was killed leaves a directory; returns when it is
        built again."""
        # Tries are counted until a monitor has seen it stream.
        self.stage.wait(lambda: "builds 0" in self.lab.exec_(
            node, "cat", "/run/gaussha/db.state").stdout, 30, f"{node} has forgotten its tries")
        self.lab.exec_(node, "touch", HALF_BUILT, user=database.OWNER, check=True)
        self.kill(node)
        self.stage.wait(lambda: self.builder(node) != "", 60, f"{node} is being built")

    def builder(self, node):
        """The process id of the gs_ctl that builds there, or ""."""
        done = self.lab.exec_(node, "sh", "-c", f'pid=$(cat {database.DATADIR}/gs_build.pid) && '
                              '[ "$pid" != 0 ] && kill -0 "$pid" && echo "$pid"')
        return done.stdout.strip()

    def rebooting(self):
        """A node that is switched on before its fencing is switched off again."""
        return Button(self.lab, lambda node: False)

    def healed(self, name, begun, old):
        fault = self.stage.settled(name, begun, old)
        began = time.monotonic()
        self.assert_healed(fault, HEAL_S)
        print(f"{name}: {(now_ms() - begun) / 1000:.0f} s, the last "
              f"{time.monotonic() - began:.0f} s of them after clients were served", flush=True)

    def test_a_standby_is_rebuilt_while_the_cluster_works_and_shows_how_far_it_is(self):
        node, begun = self.standbys(self.primary)[0], now_ms()
        self.begin_build(node)
        self.stage.wait(lambda: self.attribute(node, "state").startswith("building"), 60,
                        f"{node} is shown as building")
        self.healed("rebuild", begun, self.primary)
        self.assert_nobody_was_fenced()

    def test_a_build_that_is_killed_anywhere_is_begun_again(self):
        node = self.standbys(self.primary)[0]
        for point in range(POINTS):
            with self.subTest(point=point):
                begun = now_ms()
                self.begin_build(node)
                self.stage.wait(lambda at=begun + 700 * point: now_ms() >= at, 30, "its time")
                pid = self.builder(node)
                if pid:
                    self.lab.exec_(node, "kill", "-KILL", pid)
                self.healed(f"build killed at point {point}", begun, self.primary)
        self.assert_nobody_was_fenced()

    def test_a_node_that_loses_its_power_while_it_is_built_is_built_when_it_is_back(self):
        node, begun = self.standbys(self.primary)[0], now_ms()
        self.begin_build(node)
        self.lab.power_off(node)
        with self.rebooting():
            self.healed("power cut of the node that is built", begun, self.primary)

    def test_the_keeper_dies_while_a_node_is_built(self):
        node, begun = self.standbys(self.primary)[0], now_ms()
        self.begin_build(node)
        pid = self.builder(node)
        self.keepers.signal(node, "KILL")
        self.assertIn(self.builder(node), (pid, ""))
        self.healed("keeper killed during a build", begun, self.primary)
        self.assert_nobody_was_fenced()

    def test_the_primary_is_lost_while_another_node_is_built(self):
        node, begun = self.standbys(self.primary)[0], now_ms()
        self.begin_build(node)
        self.lab.power_off(self.primary)
        # The third node alone may lack what the one that is built was counted on for.
        with self.rebooting():
            self.healed("primary lost during a build", begun, self.primary)


class Matrix(Healing):
    """Each fault on each node: one standby is synchronous, one is not."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.stage.update_database("sync_standbys=1")

    def parts(self):
        """A node for each part, when the rule names one standby alone."""
        def names_one():
            rule = self.rule(self.primary)
            return rule is not None and len(rule[1]) == 1
        self.stage.wait(names_one, 30, "one standby is synchronous")
        synchronous = self.rule(self.primary)[1][0]
        return {"primary": self.primary, "synchronous standby": synchronous,
                "asynchronous standby": next(node for node in self.standbys(self.primary)
                                             if node != synchronous)}

    def on_each_part(self, name, hurt, mend=lambda node: None):
        """Hurts and mends one after the other; each is healed in time."""
        for part in ("primary", "synchronous standby", "asynchronous standby"):
            with self.subTest(part=part):
                self.setUp()
                node, begun = self.parts()[part], now_ms()
                try:
                    hurt(node)
                finally:
                    mend(node)
                fault = self.stage.settled(f"{name} of the {part}", begun, self.primary)
                judged = self.assert_healed(fault, 180)
                print(f"{name}, {part}: clients were without an answer for "
                      f"{judged['silence_s']} s, healed after "
                      f"{(now_ms() - begun) / 1000:.0f} s", flush=True)
                self.assert_nobody_was_fenced()

    def test_a_killed_database_comes_back_on_every_node(self):
        self.on_each_part("kill", self.kill)

    def test_a_hung_database_comes_back_on_every_node(self):
        def hang(node):
            old = self.stage.postmaster(node)
            self.lab.exec_(node, "kill", "-STOP", old, check=True)
            self.stage.wait(lambda: not self.lab.exec_(
                node, "kill", "-0", old).returncode == 0, 90, f"{node} ended what hung")
        self.on_each_part("hang", hang)

    def test_a_read_only_disk_is_survived_on_every_node(self):
        def protect(node):
            seen = len(self.read_only(node))
            self.write_protect(node)
            self.stage.wait(lambda: len(self.read_only(node)) > seen, 40,
                            f"{node} names its disk")
            if node == self.primary:
                self.stage.wait(lambda: self.stage.served() not in (None, node), 60,
                                f"another node than {node} serves")
        self.on_each_part("read-only disk", protect, self.write_again)

    def read_only(self, node):
        words = f"the file system on {database.DATADIR} is read-only"
        return [line for line in self.lab.logs([node]) if words in line]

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


class Orders(Healing):
    """Nodes that are lost and come back, one after the other."""

    def setUp(self):
        self.lost = set()
        # A node that boots before its fencing is switched off again, also after it has joined.
        self.enterContext(Button(self.lab, lambda node: node in self.lost))

    def switch_on(self, *nodes):
        for node in nodes:
            self.lost.discard(node)
            with contextlib.suppress(LabError):     # It may be fenced while it starts.
                self.lab.power_on(node)
        for node in nodes:
            self.stage.wait(lambda name=node: name in self.lab.online(name), 90, f"{node} is online")

    def lose(self, nodes):
        """Begins with a whole cluster, whatever the order before has left.  Returns the time."""
        self.switch_on(*self.stage.names)
        super().setUp()
        begun = now_ms()
        for node in nodes:
            self.lost.add(node)
            self.lab.power_off(node)
        return begun

    def come_back(self, name, nodes, begun):
        """One after the other, each when the one before is in the cluster."""
        for node in nodes:
            self.switch_on(node)
        fault = self.stage.settled(name, begun, self.primary)
        self.assert_healed(fault, HEAL_S)
        print(f"{name}: {(now_ms() - begun) / 1000:.0f} s", flush=True)

    def test_two_nodes_are_lost_and_come_back_in_every_order(self):
        for lost in itertools.permutations(self.stage.names, 2):
            for back in (lost, lost[::-1]):
                with self.subTest(lost=lost, back=back):
                    begun = self.lose(lost)
                    self.come_back(f"{' '.join(lost)} lost, back {' '.join(back)}", back, begun)

    def test_the_whole_cluster_comes_back_in_every_order(self):
        for order in itertools.permutations(self.stage.names):
            with self.subTest(order=order):
                begun = self.lose(self.stage.names)
                self.come_back(f"blackout, back {' '.join(order)}", order, begun)

    def test_the_whole_cluster_comes_back_whichever_pair_is_first(self):
        for pair in itertools.combinations(self.stage.names, 2):
            with self.subTest(pair=pair):
                begun = self.lose(self.stage.names)
                last = next(node for node in self.stage.names if node not in pair)
                self.switch_on(*pair)
                # All nodes were synchronous: two are enough for every commit.
                self.stage.settled(f"blackout, {' '.join(pair)} first", begun, self.primary)
                self.come_back(f"blackout, {' '.join(pair)} first", [last], begun)
