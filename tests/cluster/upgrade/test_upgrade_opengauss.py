# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha upgrade between two releases of the stand-in, while a client writes.  It is interrupted
once on each of its ways.  tests/unit/mocked/test_walk_upgrade.c interrupts it at every step, and
test_walk_unpack.c beside it does so for --archive."""
import unittest

import pytest

from tests.harness import database, releases
from tests.harness.created import Saved
from tests.harness.releases import ARCHIVE, NEW, NEW_TABLE, NEW_TYPE, OLD
from tests.harness.stage import Stage, now_ms
from tests.harness.story import run_steps
from tests.harness.upgrading import LONG_S, STORE, UPGRADE, Upgrading
from tests.harness.walk import CTRL_C, Walk
from tests.lab.cluster import INSTALLATION
from tests.cluster.pages.reader import Reader
from tests.cluster.pages.substitutions import Substitutions

pytestmark = pytest.mark.release

PAGE = "upgrade.md"
KEY = f"{INSTALLATION}/bin/server.key.cipher"
ODD_NAME = "it's a=b \\ 库"


class Pair(Upgrading, unittest.TestCase):
    def test_impossible_steps_are_refused_and_the_page_upgrades_a_new_pair(self):
        self.begin(self.enterContext(Saved(nodes=2)))
        self.path = f"{self.lab.state}/archive"
        self.reader = Reader(self.lab)
        self.reader.names, self.reader.substitutions = self.stage.names, Substitutions()
        run_steps(self)

    def step_the_archive_must_be_later_and_have_a_working_gsql(self):
        for reason, options in (("was published before", {"release": "7.0.0-RC1", "number": 93042}),
                                ("the new gsql does not start", {"changed": {"./bin/gsql": b""}})):
            releases.deliver(self.lab, releases.make(self.path, **options), ["n1"])
            self.assert_refused(reason, "--archive", ARCHIVE)

    def step_chown_is_advised_only_for_a_path_that_root_controls(self):
        def advice(setup):
            return self.run_on(
                "n1", "unshare", "--mount", "sh", "-ec",
                f"mkdir -p /run/opt; mount -t tmpfs -o mode=755 opt /run/opt; cd /run/opt; "
                f"cp -a {INSTALLATION} .; chmod u-w openGauss; {setup}; "
                f"mount --bind . /opt; gaussha upgrade --archive {ARCHIVE}", status=1)
        self.assertIn(f"run chown -R omm: {INSTALLATION}/", advice("true"))
        said = advice("mv openGauss 'app; x'; ln -s 'app; x' openGauss; chown -h omm . openGauss")
        self.assertIn("do not change it as root", said)
        self.assertNotRegex(said, "chown|app; x")

    def step_mot_tables_prevent_the_step_to_7(self):
        self.unpack(releases.make(self.path, release="7.0.0", number=93060))
        self.execute("create database shop")
        self.execute("create foreign data wrapper mot_fdw",
                     "create server mot_server foreign data wrapper mot_fdw",
                     "create foreign table public.cart (i int) server mot_server", name="shop")
        self.assert_refused("the database shop has the MOT table public.cart", "--apply")
        self.execute("drop foreign table public.cart", name="shop")
        self.execute("alter database shop allow_connections false")
        self.assert_refused("shop cannot be searched for MOT tables", "--apply")
        self.execute("alter database shop allow_connections true")
        self.assert_servers(OLD, 0, False)
        self.assertIn("Add --apply to upgrade", self.upgrade())

    def step_the_page_upgrades_from_an_archive_of_lite(self):
        releases.deliver(self.lab, releases.make(self.path, layout=releases.LITE))
        self.reader.follow_page(PAGE, "Upgrade openGauss")
        self.assertIn(f"WARNING: GaussHA does not know what the step from {OLD} to {NEW} needs",
                      self.run_on("n1", "gaussha", "upgrade", "--apply", status=1))
        self.reader.follow_page(PAGE, "Apply the upgrade")
        self.assert_servers(OLD, 2, True)

    def commit(self):
        self.reader.follow_page(PAGE, "Commit the upgrade")
        self.assert_servers(NEW, 0, True)

    def step_a_restart_by_hand_after_the_commit_keeps_the_new_formats(self):
        self.commit_and_restart_by_hand(OLD, NEW)
        self.assert_no_loss()


class ThreeNodes(Upgrading, unittest.TestCase):
    def test_an_upgrade_is_refused_undone_interrupted_and_committed(self):
        self.begin(self.enterContext(Stage()))
        run_steps(self)

    def archive(self, **options):
        return releases.make(f"{self.lab.state}/archive", **options)

    def interrupt(self, node, at, *options):
        return Walk(self.lab, node, CTRL_C, at=at).run(*UPGRADE, *options)

    def step_bad_archives_leave_nothing(self):
        before = self.own("n1", f"ls -A {INSTALLATION}")
        for reason, options in (("has no upgrade scripts", {"layout": releases.SERVER}),
                                ("cannot be downgraded", {"release": "6.0.1", "number": 92964})):
            releases.deliver(self.lab, self.archive(**options), ["n1"])
            self.assert_refused(reason, "--archive", ARCHIVE)
        self.assertEqual(self.own("n1", f"ls -A {INSTALLATION}"), before)

    def step_a_full_disk_is_refused(self):
        self.assertIn("MB are free: make room", self.run_on(
            "n1", "unshare", "--mount", "sh", "-ec",
            f"mkdir /run/small; mount -t tmpfs -o size=60m,mode=755,uid={database.OWNER} small "
            f"/run/small; cp -a {INSTALLATION}/bin /run/small; "
            f"mount --bind /run/small {INSTALLATION}; gaussha upgrade --archive {ARCHIVE}",
            status=1))

    def step_every_node_needs_the_archive(self):
        self.later = self.archive()
        self.unpack(self.later, ["n1", "n2"])
        self.assert_refused("n3 lacks the new release", "--apply")
        releases.deliver(self.lab, self.later, ["n3"])
        self.interrupt("n3", None, "--archive", ARCHIVE)
        self.assert_refused("no upgrade has begun", "--commit")
        self.assertIn("from openGauss 6.0.2 to 6.0.3", self.upgrade())
        self.assertIn("not confirmed", self.run_on("n1", "gaussha", "upgrade", "--apply", status=1))
        self.assert_servers(OLD, 0, False)

    def assert_unlogged_table_is_named(self, option):
        self.execute("create unlogged table public.staging as select 1 as id")
        self.assertRegex(self.run_on("n1", "gaussha", "upgrade", option, "--yes", status=1),
                         r"(?s)--empty-unlogged.*postgres.public.staging")
        self.assertRegex(self.run_on("n1", "gaussha", "upgrade", option, "--empty-unlogged", status=1),
                         "(?s)empties these unlogged tables: postgres.public.staging\n.*Type yes")
        self.execute("drop table public.staging")

    def step_all_databases_are_upgraded_with_one_switchover(self):
        self.own("n2", f"echo secret >{KEY}")
        self.execute(f'create database "{ODD_NAME}"')
        self.assert_unlogged_table_is_named("--apply")
        self.switch_once("--apply")
        self.assert_servers(OLD, 2, True)
        self.execute(f'alter database "{ODD_NAME}" rename to odd',
                     "create database fresh template template0")
        self.assertEqual([self.execute("table later_2", name=name)
                          for name in ("postgres", "odd", "fresh")],
                         ["maindb", "otherdb", "otherdb"])
        self.assertEqual(self.own("n2", f"cat {KEY}"), "secret\n")

    def step_the_open_upgrade_is_shown_and_excludes_other_commands(self):
        status = self.run_on("n2", "gaussha", "status")
        self.assertIn("--undo goes back until you make it final", status)
        self.assertIn(f"openGauss on n3: 6.0.3 ({NEW})", status)
        self.assert_refused("an upgrade has begun", "--archive", ARCHIVE)
        for words in ("restore /var/lib/opengauss/restored", "adopt --undo", "remove n3"):
            self.assertIn("an upgrade of openGauss is open",
                          self.run_on("n1", "gaussha", *words.split(), status=1))

    def step_an_undo_drops_no_column(self):
        self.execute(f"create table early as select 'kept'::{NEW_TYPE}", name="odd")
        self.assert_refused("would drop all or part of public.early", "--undo")
        self.assertEqual(self.execute("table early", name="odd"), "kept")
        self.assert_servers(OLD, 2, True)
        self.execute("drop table early", name="odd")

    def step_the_undo_restores_programs_and_catalog(self):
        self.own("n2", f"echo renewed >{KEY}")
        self.assert_unlogged_table_is_named("--undo")
        term = self.term()
        self.interrupt("n1", "line Rolling back the catalog", "--undo")
        self.assertEqual(self.term(), term + 1)
        self.stage.wait_answer(now_ms(), LONG_S)
        self.assertEqual(self.own("n2", f"cat {KEY}"), "renewed\n")
        self.assert_servers(OLD, 0, False)

    def step_power_cuts_in_the_scripts_and_with_mixed_programs_are_survived(self):
        self.apply_with_power_cut("Preparing the catalog")
        self.apply_with_power_cut(" is restarted")
        self.assert_refused("the upgrade is not complete", "--commit")
        self.upgrade("--apply", node="n3")
        self.assert_servers(OLD, 2, True)

    def step_a_node_that_misses_the_commit_follows(self):
        primary = self.stage.standby_off().new
        off, = (node for node in self.stage.names if not self.lab.is_on(node))
        self.assertIn(f"{off} follows at its next start",
                      self.interrupt(primary, "line Leaving the upgrade mode", "--commit"))
        self.boot_node(off)
        self.assert_servers(NEW, 0, True)
        self.assert_refused("cannot be undone", "--undo")
        self.upgrade("--commit")
        self.own(off, f"test ! -e {STORE}; test -x {INSTALLATION}/programs-{OLD}/bin/gaussdb")
        self.assertNotIn("upgrade", self.findings())

    def step_an_old_catalog_is_found_and_repaired(self):
        for name in self.execute("select datname from pg_database where datallowconn").split():
            self.execute(f"drop table {NEW_TABLE} cascade", f"drop domain {NEW_TYPE}", name=name)
        self.assertIn("the catalog is older than the programs", self.findings())
        self.unpack(self.later)
        self.assert_refused("the archive has the installed release", "--apply")
        self.upgrade("--from", "92.974", "--apply")
        self.assert_servers(NEW, 0, True)
        self.assertNotIn("upgrade", self.findings())

    def step_no_row_is_lost(self):
        self.assert_no_loss()
