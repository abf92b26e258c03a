# SPDX-License-Identifier: GPL-2.0-or-later
"""A node that could not serve says so beforehand, and is not chosen while another one could."""
import pytest

from tests.harness import database
from tests.harness.healing import Healing, now_ms
from tests.harness.pair_stage import PairStage
from tests.harness.stage import VIP, LabError, Stage

pytestmark = pytest.mark.rotating

DATADIR = database.DATADIR
TYPO = "log_min_duraton_statement"
DISK, MOUNT = "/var/lib/second-disk", "/var/lib/space"


class Defects(Healing):
    def setUp(self):
        super().setUp()
        self.stage.wait(self.stage.all_standbys_count, 90, "all standbys count")
        self.await_status("nothing would be lost")
        standbys = self.standbys(self.primary)
        self.first, self.last = standbys[0], standbys[-1]

    def shell(self, node, script, user=database.OWNER):
        self.lab.exec_(node, "bash", "-lec", script, user=user, check=True, timeout=120)

    def gaussha(self, node, *words):
        done = self.lab.exec_(node, "gaussha", *words, timeout=120)
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    def await_status(self, words):
        try:
            self.stage.wait(lambda: words in self.outlook(self.left()[0]), 90, f"status: {words}")
        except LabError:
            print(self.lab.exec_(self.left()[0], "gaussha", "status").stdout)
            raise

    def assert_refused(self, node, command, words):
        status, said = self.gaussha(node, *command.split())
        self.assertIn(words, said)
        self.assertEqual(status, 1, said)

    def await_handover(self, begun, old):
        return self.stage.settled("handover", begun, old, lambda new: new != old)


class Settings(Defects):

    def edit_everywhere(self, script):
        for node in (self.primary, self.first, self.last):
            self.shell(node, f"sed -i '{script}' {DATADIR}/postgresql.conf")

    def test_a_typo_is_named_and_the_standbys_run_until_it_is_corrected(self):
        servers = [self.stage.postmaster(node) for node in (self.first, self.last)]
        self.edit_everywhere(f"$a{TYPO} = 1000")
        try:
            self.assert_refused(self.primary, "check --local", TYPO)
            self.await_status("nobody could take over")
            self.await_status(f"{self.primary} cannot reload its settings")
            self.assertRegex(self.outlook(self.last), rf'{TYPO}" in file "\S+" line \d+')
            self.assertRegex(self.gaussha(self.last, "metrics")[1],
                             rf'node_defect{{[^}}]*kind="settings",cause="[^}}]*{TYPO}')
            self.assert_refused(self.primary, f"restart --node {self.first}", TYPO)
            begun = now_ms()
            self.kill(self.primary)
            self.await_status(f"{self.primary} failed to start: the database did not start: "
                              f'unrecognized configuration parameter "{TYPO}"')
            self.assertEqual([self.stage.postmaster(node) for node in (self.first, self.last)],
                             servers)
        finally:
            self.edit_everywhere(f"/{TYPO}/d")
        self.assert_healed(self.stage.settled("typo", begun, self.primary))

    def test_a_standby_that_would_not_start_again_comes_last(self):
        self.shell(self.first, f"sed -i '1ihost all all all sha265' {DATADIR}/pg_hba.conf")
        self.addCleanup(self.shell, self.first, f"sed -i /sha265/d {DATADIR}/pg_hba.conf")
        self.await_status(f"{self.first} would not start again: {DATADIR}/pg_hba.conf: line 1")
        self.await_status(f"{self.last} would take over")
        self.assert_refused(self.primary, "check --local", "pg_hba.conf: line 1")
        self.stage.wait(lambda: self.lab.attribute(self.first, "master-db") == "15", 60,
                        f"{self.first} has a low score")


@pytest.mark.release
class Tablespace(Defects):

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        # The lab mounts nothing of /etc/fstab at a boot.
        for node in cls.stage.names:
            cls.lab.exec_(node, "sh", "-ec", f"""
                install -d -o omm -g omm -m 700 {DISK} {DISK}/ts {DISK}/empty {MOUNT}
                echo '{DISK} {MOUNT} none bind,nofail 0 0' >>/etc/fstab
                mount {MOUNT}""", check=True)
        database.sql(cls.lab, cls.stage.need_primary(),
                     f"create tablespace ts location '{MOUNT}/ts'",
                     f"create tablespace unused location '{MOUNT}/empty'",
                     "create table last_year tablespace ts as select generate_series(1, 5000) i",
                     "vacuum freeze analyze last_year", "checkpoint", timeout=60)
        for node in cls.stage.names:
            cls.stage.wait(lambda node=node: cls.has_table(node), 60, f"{node} has the table")

    @classmethod
    def has_table(cls, node):
        try:
            return database.sql(cls.lab, node, "select count(*) from last_year") == "5000"
        except LabError:
            return False

    def test_a_standby_that_boots_without_the_disk_waits_for_it(self):
        self.shell(self.first, "pcs cluster stop", None)
        self.lab.power_off(self.first)
        self.lab.power_on(self.first)
        self.await_status(f"{self.first} failed to start: the tablespace {MOUNT}/")
        self.await_status(f"{MOUNT} is in /etc/fstab, but is not mounted")
        self.await_status(f"{self.last} would take over")
        self.shell(self.first, f"mount {MOUNT}", None)
        self.stage.wait_whole()
        self.assertTrue(self.has_table(self.first))

    def test_a_primary_that_loses_the_disk_hands_over_and_is_rebuilt_on_a_new_one(self):
        begun = now_ms()
        self.lab.unmount(self.primary, MOUNT)
        fault = self.await_handover(begun, self.primary)
        self.assertTrue(self.has_table(fault.new))
        # The steps of doc/symptoms.md, with the mount forgotten at first.
        self.shell(self.primary, f"pcs node standby --wait; rm -r {DISK}/*/*; "
                   f"mv {DATADIR} {DATADIR}.old; pcs node unstandby; pcs resource cleanup db", None)
        self.await_logged(self.primary, f"the build waits until {MOUNT} is mounted", 90)
        self.shell(self.primary, f"mount {MOUNT}", None)
        self.assert_healed(fault, 240)
        self.assertTrue(self.has_table(self.primary))

    def test_a_disk_that_fills_is_named_and_then_the_primary_hands_over(self):
        small = f"{MOUNT}/empty"
        self.shell(self.primary, f"mount -t tmpfs -o size=400m tmpfs /mnt; cp -a {small}/. /mnt; "
                   f"fallocate -l 375M /mnt/a; mount --bind /mnt {small}", None)
        self.await_status(f"the disk of {self.primary} is 94 % full: {small}")
        begun = now_ms()
        self.shell(self.primary, "fallocate -l 20M /mnt/b", None)
        fault = self.await_handover(begun, self.primary)
        self.await_status(f"{self.primary} could not serve: the file system on {small} is full")
        self.lab.unmount(self.primary, small, "/mnt")
        self.assert_healed(fault)


class WithTls(Stage):
    def make_database(self):
        super().make_database()
        for node in self.names:
            self.lab.exec_(node, "sh", "-ec", f"""cd {DATADIR}/..; umask 077
                openssl req -x509 -newkey rsa:3072 -nodes -subj /CN=db -keyout server.key -out server.crt
                cp server.* {DATADIR}""", user=database.OWNER, check=True, timeout=120)
        database.everywhere(self.lab, self.names, "gs_guc set", "gs_guc", "set", "-D", DATADIR,
                            "-c", "ssl=on")


@pytest.mark.release
class Certificate(Defects):
    STAGE = WithTls

    def test_a_standby_without_certificate_serves_only_until_another_one_can(self):
        # openGauss's builds leave the certificate out; the stand-in's copy it.
        lost = f"{DATADIR}/server.crt" if database.is_double(self.lab) else DATADIR
        self.shell(self.first, f"until rm -rf {lost}; do :; done")
        self.await_status(f"{self.first} could not serve clients with TLS")
        self.stage.wait_whole()
        self.await_status(f"{self.last} would take over")
        self.assert_refused(self.first, "check --local", "server.crt: No such file")
        self.assert_refused(self.primary, f"switchover --to {self.first}", "server.crt")
        self.stage.wait(lambda: self.rule(self.primary) == (1, [self.last]), 60,
                        f"{self.last} has every commit")
        self.lab.cut(self.primary, self.last, net="service")
        self.stage.wait(lambda: self.rule(self.primary) == (1, [self.first]), 90,
                        f"only {self.first} has the last commits")
        self.stage.wait_answer(now_ms(), 60)
        begun = now_ms()
        self.lab.power_off(self.primary)
        self.lab.heal()
        self.await_logged(self.first, "This node is the primary now", 90)
        self.stage.wait(lambda: self.role(self.last) == "Primary", 90, f"{self.last} takes over")
        self.shell(self.first, f"cp {DATADIR}/../server.* {DATADIR}")
        self.assert_nothing_lost(
            self.stage.settled("tls", begun, self.primary, lambda new: new == self.last))
        self.lab.exec_("client", "psql", "-X", f"{database.conninfo(VIP)} sslmode=require",
                       "-c", "select 1", check=True)


@pytest.mark.release
class Device(Defects):
    NODES, STAGE = 2, PairStage

    def test_no_takeover_is_promised_without_the_quorum_device(self):
        self.shell(self.first, "systemctl stop gaussha-quorumd", None)
        self.await_status("systemctl enable --now gaussha-quorumd # on that node")
        for node in self.stage.names:
            self.assertIn("but nobody if its node died: the quorum device (gaussha-quorumd) "
                          f"does not run on {self.first}", self.outlook(node))
            self.assert_refused(node, "check --local", "its quorum device")
        self.shell(self.first, "systemctl start gaussha-quorumd", None)
        self.await_status("nothing would be lost")
