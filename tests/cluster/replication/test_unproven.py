# SPDX-License-Identifier: GPL-2.0-or-later
"""A rebuild overwrites data only with a proof that no acknowledged commit is lost.
Other data is renamed and kept, or its node waits for gaussha rebuild."""
import json
import os
import shutil
import subprocess

import pytest

from tests.harness import database
from tests.harness.healing import Healing, now_ms
from tests.harness.stage import Fault, LabError, Stage

pytestmark = pytest.mark.rotating

DATADIR = database.DATADIR
PARENT = os.path.dirname(DATADIR)
LOST = "acknowledged commits are lost"
BUILT_S = 240


class Unproven(Healing):

    def setUp(self):
        super().setUp()
        self.stage.wait(self.stage.all_standbys_count, 60, "both standbys count")
        self.stage.wait(self.stage.none_ran_alone, 60, "the agents know that all data follows")
        self.standby = self.standbys(self.primary)[0]
        for node in self.stage.names:
            self.delete_copies(node)

    def said(self, node, *command):
        done = self.lab.exec_(node, "gaussha", *command, timeout=BUILT_S)
        return " ".join((done.stdout + done.stderr).split())

    def copies(self, node):
        return self.lab.exec_(node, "find", PARENT, "-maxdepth", "1", "-path",
                              f"{DATADIR}.before-*", check=True).stdout.split()

    def delete_copies(self, node):
        self.lab.exec_(node, "rm", "-rf", *self.copies(node), check=True)

    def has(self, node, directory, text):
        return self.lab.exec_(node, "grep", "-rqF", text, directory, timeout=BUILT_S).returncode == 0

    def faults(self, node):
        found = json.loads(
            self.lab.exec_(node, "gaussha", "check", "--local", "--json").stdout)["findings"]
        return " ".join(json.dumps(one) for one in found if one["severity"] == "fault")

    def as_owner(self, node, *command):
        database.finish(command[0], {node: database.own(self.lab, node, *command)}, database.INITDB_S)

    def take_out(self, node):
        self.lab.exec_(node, "pcs", "node", "standby", node, "--wait=90", timeout=120, check=True)

    def put_back(self, node):
        self.lab.exec_(self.primary, "pcs", "node", "unstandby", node, check=True)

    def write_by_hand(self, node, row, *more):
        """The stand-in waits for standbys even if it was started without -M."""
        self.as_owner(node, "gs_ctl", "start", "-D", DATADIR)
        database.sql(self.lab, node, "set synchronous_commit = local", "create table if not exists precious (what text)",
                     f"insert into precious values ('{row}')", *more)
        self.as_owner(node, "gs_ctl", "stop", "-D", DATADIR)

    def assert_kept(self, node, row):
        self.stage.wait_whole(BUILT_S)
        copy, = self.copies(node)
        self.assertTrue(self.has(node, copy, row), f"{copy} on {node} lacks {row}")


class LongLease(Stage):
    """With a node off, the primary's lease must outlast a restart of the only other keeper."""

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=2500, fence=True, wait=False)


class Proof(Unproven):
    STAGE = LongLease

    def test_an_old_primary_is_rebuilt_without_a_copy_after_a_failover(self):
        old = self.primary
        database.sql(self.lab, old, "create table untold (a int)")
        for standby in self.standbys(old):
            self.lab.cut(old, standby, net="service")
        try:
            with self.assertRaises(LabError):
                database.sql(self.lab, old, "insert into untold values (7)", timeout=3)
            begun = now_ms()
            self.lab.power_off(old)
        finally:
            self.lab.heal()
        fault = self.stage.settled("power-off", begun, old, lambda new: new != old)
        self.lab.power_on(old)
        self.assert_healed(fault, BUILT_S)
        self.assertTrue(self.logged(old, "The standby is rebuilt from the primary"))
        self.assertEqual(self.copies(old), [])
        self.assertNotIn(LOST, self.said(old, "status"))

    def give_another_database(self, node, row):
        self.take_out(node)
        self.as_owner(node, "gs_initdb", "-D", f"{DATADIR}.new", "--nodename=dn", "-E", "UTF-8",
                      "--locale=C", "-U", database.OWNER, "-w", database.PASSWORD)
        self.as_owner(node, "sh", "-ec", f"cd {DATADIR}; cp postgresql.conf pg_hba.conf {DATADIR}.new; "
                      f"cd ..; rm -r {DATADIR}; mv {DATADIR}.new {DATADIR}")
        self.write_by_hand(node, row)

    def test_another_database_is_kept_beside_the_new_copy(self):
        self.give_another_database(self.standby, "of-another-database")
        self.put_back(self.standby)
        self.assert_kept(self.standby, "of-another-database")
        self.stage.wait(lambda: f"former data is kept on {self.standby}" in self.said(self.primary, "status"), 60,
                        "status names the copy")

    @pytest.mark.release
    def test_a_new_node_keeps_foreign_data_without_starting_it(self):
        node = self.standby

        def join(reason):
            self.lab.exec_(node, "rm", "-f", "/var/lib/gaussha/db.last-run", check=True)
            self.put_back(node)
            self.assert_kept(node, "brought-along")
            self.assertTrue(self.logged(node, f"The data is not started: it {reason}"))
            self.delete_copies(node)
        self.give_another_database(node, "brought-along")
        join("belongs to another database")
        self.take_out(node)
        self.as_owner(node, "sed", "-i", "s/localhost=[^ ]*/localhost=10.99.0.19/; $a # brought-along",
                      f"{DATADIR}/postgresql.conf")
        join("has the replconninfo of a server with another address")

    @pytest.mark.release
    def test_data_that_cannot_be_kept_waits_for_the_command_that_status_names(self):
        node, command = self.standby, f"gaussha rebuild {self.standby}"
        self.give_another_database(node, "on-a-mount-point")
        self.lab.exec_(node, "chmod", "500", PARENT, check=True)
        self.addCleanup(self.lab.exec_, node, "chmod", "700", PARENT)
        self.put_back(node)
        self.stage.wait(lambda: command in self.said(self.primary, "status"), 90, "status names the command")
        self.assertIn("another system identifier", self.faults(self.primary))
        self.assertTrue(self.has(node, DATADIR, "on-a-mount-point"))
        self.assertIn(f"{node} is rebuilt", self.said(self.primary, "rebuild", node, "--timeout", str(BUILT_S - 10)))
        self.assertNotIn(command, self.said(self.primary, "status"))

    @pytest.mark.release
    def test_a_requested_rebuild_waits_until_another_standby_has_the_commits(self):
        node, slow = self.standbys(self.primary)
        self.lab.exec_(slow, "nft", "add table inet slow; add chain inet slow i { type filter hook input priority -10; }; "
                       f"add rule inet slow i tcp sport {database.PORT + 1} limit rate over 300 kbytes/second drop",
                       check=True)
        try:
            database.load(self.lab, self.primary, 30)
            server = self.stage.postmaster(node)
            self.assertIn("has not begun", self.said(self.primary, "rebuild", node, "--timeout", "12"))
            self.assertEqual(self.stage.postmaster(node), server)
        finally:
            self.lab.exec_(slow, "nft", "delete table inet slow", check=True)
        self.stage.wait(lambda: not self.stage.is_whole(), 90, "the rebuild begins")
        self.stage.wait_whole(BUILT_S)

    @pytest.mark.release
    def test_a_full_build_spares_what_a_link_leads_to(self):
        node = self.standby
        self.as_owner(node, "sh", "-ec", f"mkdir {PARENT}/shared; echo spared >{PARENT}/shared/file; "
                      f"ln -s {PARENT}/shared {DATADIR}/archive")
        self.addCleanup(self.lab.exec_, node, "rm", f"{DATADIR}/archive")
        self.assertIn(f"{node} is rebuilt", self.said(self.primary, "rebuild", node, "--timeout", str(BUILT_S - 10)))
        self.assertTrue(self.has(node, f"{DATADIR}/archive/file", "spared"))

    def commit_and_wait_for_the_watermark(self, row):
        """Returns when the primary's keeper has stored a position behind this commit."""
        database.sql(self.lab, self.primary, "create table late (what text)", f"insert into late values ('{row}')")
        seen = set()

        def is_written_thrice():
            seen.add(self.lab.exec_(self.primary, "md5sum", "/var/lib/gaussha/db.watermark", check=True).stdout)
            return len(seen) > 3
        self.stage.wait(is_written_thrice, 60, "the watermark follows the commits")

    def raise_view(self, node, by):
        """So that the old primary returns with a record that seems to be the newest."""
        def view():
            return self.keepers.status(self.primary)["view"]
        wanted = view()["number"] + by
        while view()["number"] < wanted:
            before = view()["number"]
            self.lab.exec_(node, "systemctl", "restart", "gausshad", check=True)
            self.stage.wait(lambda before=before: (seen := view())["active"]
                            and seen["number"] > before, 60, "a new view is active")

    def test_with_a_witness_set_back_to_a_snapshot_the_old_primary_is_kept_and_the_loss_is_named(self):
        old, (restored, away), begun = self.primary, self.standbys(self.primary), now_ms()
        disks = f"{self.lab.state}/{restored}"
        self.lab.power_off(restored)
        subprocess.run(["cp", "-a", disks, f"{disks}.snapshot"], check=True)
        self.stage.wait_fenced(restored)
        self.stage.power_on(restored)
        self.stage.wait(self.stage.all_standbys_count, 60, "both standbys count again")
        self.lab.power_off(away)
        self.raise_view(restored, by=6)
        self.stage.wait_answer(now_ms(), 60)
        self.commit_and_wait_for_the_watermark("after-the-snapshot")
        self.lab.power_off(restored)
        self.lab.power_off(old)
        shutil.rmtree(disks)
        os.rename(f"{disks}.snapshot", disks)
        self.lab.power_on(restored)
        self.lab.power_on(away)
        self.stage.wait(self.stage.served, 120, "a standby is promoted")
        new = self.stage.need_primary()
        self.lab.power_on(old)
        self.assert_kept(old, "after-the-snapshot")
        self.stage.wait_answer(now_ms(), 60)
        self.assertGreater(self.stage.judge(Fault("snapshot", begun, now_ms(), old, new))["lost"], 0)
        for node in (old, new):
            self.assertIn(f"{LOST}: the primary is missing the WAL that {old} had", self.said(node, "status"))
            self.assertIn(f"acknowledged commits were lost ({old} had", self.said(node, "history"))
        self.assertIn(LOST, self.faults(new))
        self.delete_copies(old)
        self.stage.wait(lambda: LOST not in self.said(new, "status"), 30, "status is quiet again")
        self.assertIn("acknowledged commits were lost", self.said(new, "history"))
        # A new journal, because the present one has the lost commits.
        self.stage.end_writing()
        self.stage.begin_writing()


@pytest.mark.release
class StartedByHand(Unproven):
    @pytest.mark.belief
    def test_commits_of_a_server_that_was_started_by_hand_are_kept(self):
        for node in (self.standby, self.primary):
            self.take_out(node)
            self.write_by_hand(node, "written-by-hand")
            # This leaves no trace of the first start in postmaster.opts.
            self.as_owner(node, "gs_ctl", "start", "-D", DATADIR, "-M", "standby")
            self.as_owner(node, "gs_ctl", "stop", "-D", DATADIR)
            self.put_back(node)
            self.assert_kept(node, "written-by-hand")

    def test_commits_by_hand_are_kept_if_their_node_is_promoted_and_fails_before_it_is_copied(self):
        node, begun = self.primary, now_ms()
        self.lab.exec_(node, "pcs", "resource", "disable", "db", "--wait=90", timeout=120, check=True)
        self.write_by_hand(node, "never-sent")
        self.addCleanup(self.lab.heal)
        for other in self.standbys(node):
            self.lab.cut(node, other, net="service")
            # It has every acknowledged commit too, and would be promoted if its server replied first.
            self.lab.exec_(node, "pcs", "resource", "ban", "db-clone", other, "--promoted", check=True)
        self.lab.exec_(node, "pcs", "resource", "enable", "db", check=True)
        # Pacemaker's promote action does not end before a standby has the WAL.
        self.stage.wait(lambda: any((one.get("name"), one.get("role")) == (node, "Primary")
                                    for one in self.stage.keeper(node).get("nodes", ())), 90, f"{node} is promoted")
        self.lab.exec_(node, "crm_resource", "--resource", "db", "--force-check")
        self.lab.power_off(node)
        self.lab.heal()
        self.lab.exec_(self.standby, "pcs", "resource", "clear", "db-clone", check=True)
        self.stage.settled("power-off", begun, node, lambda new: new != node)
        self.lab.power_on(node)
        self.assert_kept(node, "never-sent")

    def test_a_standby_with_more_wal_by_hand_is_not_promoted_over_commits_that_it_lacks(self):
        old = self.primary
        node, other = self.standbys(old)
        self.stage.end_writing()
        self.take_out(node)
        self.stage.wait(lambda: self.stage.named_standbys(old) == {other}, 60, f"only {other} counts")
        database.sql(self.lab, old, "create table lacked as select 'acknowledged'::text as what")
        self.lab.exec_(node, "pcs", "resource", "disable", "db", "--wait=90", timeout=120, check=True)
        self.take_out(old)
        # Otherwise it is promoted, and status names the cause only for a moment.
        self.take_out(other)
        self.write_by_hand(node, "more-wal", "create table filler as select generate_series(1, 1000000)")
        self.put_back(node)
        self.lab.exec_(node, "pcs", "resource", "enable", "db", check=True)
        self.stage.wait(lambda: "was started by hand" in self.said(node, "status"), 60, "status names the cause")
        self.assertIsNone(self.stage.served())
        self.put_back(other)
        self.assertEqual(self.stage.wait_server(lambda _: True, "a standby is promoted"), other)
        self.put_back(old)
        self.assert_kept(node, "more-wal")
        self.assertEqual(database.sql(self.lab, self.stage.need_primary(), "select what from lacked"), "acknowledged")
        self.stage.begin_writing()

    def test_standbys_are_kept_when_the_primary_was_set_back_and_ran_by_hand(self):
        old = self.primary
        self.stage.end_writing()
        self.as_owner(old, "sh", "-ec", f"kill -STOP $(head -n 1 {DATADIR}/postmaster.pid); "
                      f"cp -a {DATADIR} {DATADIR}.old || :; kill -CONT $(head -n 1 {DATADIR}/postmaster.pid)")
        database.sql(self.lab, old, "create table later as select 'after-the-copy'::text as what")
        self.lab.exec_(old, "pcs", "resource", "disable", "db", "--wait=90", timeout=120, check=True)
        self.as_owner(old, "sh", "-ec", f"rm -r {DATADIR}; mv {DATADIR}.old {DATADIR}; rm {DATADIR}/postmaster.pid")
        self.write_by_hand(old, "other-history", "create table ballast as select generate_series(1, 1000000)")
        self.lab.exec_(old, "pcs", "resource", "enable", "db", check=True)
        self.stage.wait_whole(BUILT_S)
        self.assertTrue(any(self.has(node, PARENT, "after-the-copy") for node in self.stage.names))
        self.stage.begin_writing()


@pytest.mark.release
class Unmanaged(Unproven):
    def test_commits_of_a_primary_that_was_told_to_go_on_without_a_majority_are_kept(self):
        old, others = self.primary, self.standbys(self.primary)
        self.stage.end_writing()
        self.lab.exec_(old, "pcs", "property", "set", "maintenance-mode=true", check=True)
        self.stage.wait(lambda: not self.keepers.status(old)["record"]["leases_count"], 30, "promotions are paused")
        for node in others:
            self.lab.power_off(node)
        self.stage.wait(lambda: not self.keepers.status(old)["view"]["active"], 30, "the majority is lost")
        before = self.lab.exec_(old, "md5sum", "/var/lib/gaussha/db.watermark", check=True).stdout
        database.reload(self.lab, [old], "-c", "synchronous_standby_names=''")
        database.sql(self.lab, old, "create table lonely as select 'without-majority'::text as what")
        self.stage.wait(lambda: self.lab.exec_(old, "md5sum", "/var/lib/gaussha/db.watermark").stdout != before,
                        30, "the keeper has noticed it")
        self.lab.power_off(old)
        self.lab.power_on_together(others)
        self.stage.wait(lambda: self.lab.exec_(others[0], "pcs", "property", "set", "maintenance-mode=false")
                        .returncode == 0, 60, "the maintenance ends")
        self.stage.wait(self.stage.served, 120, "a standby is promoted")
        self.lab.power_on(old)
        self.assert_kept(old, "without-majority")
        self.stage.begin_writing()

    def test_commits_that_a_primary_made_alone_while_its_keeper_was_stopped_are_kept(self):
        old = self.primary
        self.stage.end_writing()
        self.lab.exec_(old, "pcs", "property", "set", "maintenance-mode=true", check=True)
        self.stage.wait(lambda: "runs on if" in self.said(old, "status"), 30, "promotions are paused")
        self.lab.exec_(old, "sh", "-ec", "pcs cluster stop --force; systemctl stop gausshad", check=True, timeout=120)
        self.addCleanup(self.lab.heal)
        self.lab.cut(old)
        database.reload(self.lab, [old], "-c", "synchronous_standby_names=''")
        database.sql(self.lab, old, "create table unseen as select 'without-keeper'::text as what")
        self.lab.power_off(old)
        self.lab.heal()
        self.lab.exec_(self.standby, "pcs", "property", "set", "maintenance-mode=false", check=True)
        self.stage.wait_server(lambda new: new != old, "a standby is promoted")
        self.lab.power_on(old)
        self.assert_kept(old, "without-keeper")
        self.stage.begin_writing()

    def test_a_standby_that_is_promoted_by_hand_without_its_primary_is_noted(self):
        old, node = self.primary, self.standby
        self.stage.end_writing()
        self.lab.exec_(node, "pcs", "resource", "unmanage", "db-clone", check=True)
        self.lab.power_off(old)
        self.stage.wait(lambda: "no primary" in self.said(node, "status"), 60, f"{old} is missed")
        self.as_owner(node, "gs_ctl", "failover", "-D", DATADIR)
        self.stage.wait(lambda: self.lab.exec_(node, "test", "-e", f"{DATADIR}/gaussha.alone").returncode == 0,
                        60, "the promotion is noted")
        self.stage.wait_fenced(old)
        self.stage.wait(lambda: self.stage.status().nodes_of("db", "Promoted") == [node], 60,
                        "Pacemaker has accepted the role")
        self.lab.power_on(old)
        self.lab.exec_(node, "pcs", "resource", "manage", "db-clone", check=True)
        self.stage.wait_whole(BUILT_S)
        self.stage.begin_writing()


@pytest.mark.release
class Moved(Unproven):
    def test_an_older_copy_below_a_disk_that_is_not_mounted_is_not_started(self):
        node, disk = self.standby, "/var/lib/new-disk"
        self.take_out(node)
        self.lab.exec_(node, "sh", "-ec", f"cp -a {PARENT} {disk}; mount --bind {disk} {PARENT}", check=True)
        self.put_back(node)
        self.stage.wait(lambda: self.lab.exec_(node, "grep", f"^file-system .* {PARENT}$", "/var/lib/gaussha/db.last-run")
                        .returncode == 0, 90, "the new disk is known")
        self.take_out(node)
        self.lab.unmount(node, PARENT)
        self.put_back(node)
        refusal = f"error: {PARENT} is not mounted, and {DATADIR} has an older copy"
        self.stage.wait(lambda: sum(refusal in line for line in self.lab.logs([node])) >= 2, 90,
                        "a second start is refused too")
        self.take_out(node)
        self.lab.exec_(node, "sh", "-ec", f"rm -r {DATADIR}; mv {disk}/* {PARENT}", check=True)
        self.put_back(node)
        self.stage.wait_whole(BUILT_S)
        self.assertEqual(self.copies(node), [])

    def test_data_that_is_moved_back_after_a_failed_build_is_kept(self):
        node = self.standby
        self.take_out(node)
        self.write_by_hand(node, "moved-back")
        self.as_owner(node, "sh", "-ec", f"gs_ctl start -D {DATADIR} -M standby; gs_ctl stop -D {DATADIR}; "
                      f"mv {DATADIR} {DATADIR}.saved")
        self.addCleanup(self.lab.heal)
        self.lab.cut(node, self.primary, net="service")
        self.put_back(node)
        self.stage.wait(lambda: self.lab.exec_(node, "pgrep", "-f", "gs_ctl build").returncode == 0, 60,
                        "a build has begun")
        self.as_owner(node, "sh", "-ec", f"pkill -KILL -f '[g]s_ctl build' || :; mv {DATADIR} {DATADIR}.new; "
                      f"mv {DATADIR}.saved {DATADIR}; rm -r {DATADIR}.new")
        self.lab.heal()
        self.assert_kept(node, "moved-back")

    def test_data_that_is_moved_into_a_new_directory_is_kept(self):
        node = self.standby
        for row, move in (("nested", f"mv {DATADIR}.saved {DATADIR}"),
                          ("mixed-in", f"cp -a {DATADIR}.saved/* {DATADIR}; rm -r {DATADIR}.saved")):
            self.take_out(node)
            self.write_by_hand(node, row)
            self.as_owner(node, "mv", DATADIR, f"{DATADIR}.saved")
            self.lab.exec_(node, "pcs", "resource", "update", "db", "rebuild=never", check=True)
            self.put_back(node)
            self.stage.wait(lambda: self.lab.exec_(node, "test", "-e", f"{DATADIR}/PG_VERSION").returncode == 0,
                            60, "a new directory is made")
            self.as_owner(node, "sh", "-ec", move)
            self.lab.exec_(node, "sh", "-ec", "pcs resource update db rebuild=; pcs resource cleanup db", check=True)
            self.assert_kept(node, row)
            self.delete_copies(node)


@pytest.mark.release
class WalElsewhere(Unproven):
    """Has its own lab, because the WAL stays outside the data directory."""

    def test_wal_elsewhere_is_kept_when_its_data_directory_was_moved_away(self):
        node, wal = self.standby, f"{PARENT}/wal"
        real = "pg_wal" if database.is_double(self.lab) else "pg_xlog"
        self.take_out(node)
        self.as_owner(node, "sh", "-ec", f"cd {DATADIR}; mv {real} {wal}; "
                      f"ln -sfn {wal} pg_xlog; ln -sfn {wal} {real}")
        self.put_back(node)
        self.stage.wait(lambda: self.has(node, "/var/lib/gaussha/db.last-run", f"wal {wal}"), 60,
                        "the agent knows where the WAL is")
        self.take_out(node)
        self.write_by_hand(node, "only-in-this-wal")
        self.as_owner(node, "mv", DATADIR, f"{DATADIR}.saved")
        self.put_back(node)
        self.stage.wait_whole(BUILT_S)
        self.lab.exec_(node, "sh", "-ec", f"grep -rqF only-in-this-wal {wal}.before-*", check=True)
