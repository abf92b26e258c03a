# SPDX-License-Identifier: GPL-2.0-or-later
"""Commands are interrupted on a real cluster (walk.py).  Typed again, they finish.

A command whose unit test interrupts it at every step needs one interruption here, to show
that it observes a real half-finished state.  The suites of restores, of settings and of
changes of nodes interrupt their own commands."""
import json
import unittest

import pytest

from tests.harness import database, new_hosts
from tests.harness.interrupted import CREATE, LONG_S, InterruptedCase
from tests.harness.region_case import RegionCase
from tests.harness.walk import CTRL_C, FAILURE, POWER_CUT, Walk
from tests.lab import firewalld
from tests.lab.cluster import INSTALLATION, VIP

pytestmark = [pytest.mark.release, pytest.mark.timeout(3600)]

DATADIR = database.DATADIR
ADOPT = ("gaussha", "adopt", "--vip", f"{VIP}/24", "--apply", "--yes")
STORAGE = "/run/lab/storage"


class Once(InterruptedCase, unittest.TestCase):
    def test_a_host_is_prepared(self):
        self.start_hosts(prepared=())
        archive = "/root/openGauss-Server.tar.gz"
        files = f"cd {INSTALLATION}; find bin lib share | sort"
        before = self.on("n4", files)
        self.on("n4", f"cd {INSTALLATION}; tar -czf {archive} *; rm -r *")
        self.addCleanup(firewalld.start(self.lab, "n4").kill)
        said = self.walk("n4", *new_hosts.PREPARE, "--archive", archive, way=CTRL_C, at="line .* tar ")
        self.assertIn("This server is ready", said)
        self.assertEqual(self.on("n4", files), before)
        self.on("n4", "cmp /etc/firewalld/running /etc/firewalld/permanent; "
                "systemctl is-active pcsd")

    def test_create(self):
        self.start_hosts()
        self.walk("n1", *CREATE, way=POWER_CUT, at="child .*gs_ctl start")
        self.share_cluster()
        self.assert_whole()
        primary = self.stage.need_primary()
        self.assertEqual(self.sql(primary, "show port"), str(database.PORT))
        self.assertIn(f"{VIP}/24", self.on(primary, f"cat {DATADIR}/pg_hba.conf"))
        self.assertNotRegex(self.on("n1", f"ls {DATADIR}"), r"gaussha\.(new|made)")
        self.assertIn("\n0 faults",
                      self.lab.exec_("n1", "gaussha", "check", "--local", timeout=LONG_S).stdout)

    def test_giving_back_and_adopting(self):
        self.need_cluster()
        primary = self.stage.need_primary()
        standby = next(node for node in self.stage.names if node != primary)
        pid = self.stage.postmaster(primary)
        self.walk(standby, "gaussha", "adopt", "--undo", "--yes", way=CTRL_C,
                  at="child .*pcs resource delete")
        self.assertNotIn("ocf:gaussha:opengauss", self.on(primary, "pcs resource config"))
        self.assertEqual(self.stage.postmaster(primary), pid)
        self.assertEqual(self.sql(primary, "show synchronous_standby_names"), "*")
        self.wait(lambda: len(database.streaming(self.lab, primary)) == 2, "the standbys stream")
        self.on(primary, "pcs resource delete vip")
        self.walk(primary, *ADOPT, way=FAILURE, at="child .*pcs constraint colocation")
        self.assert_whole()
        self.assertEqual(self.stage.postmaster(primary), pid)

    def starts(self):
        return {self.sql(node, "select pg_postmaster_start_time()") for node in self.stage.names}

    @pytest.mark.rotating
    def test_restart(self):
        self.need_cluster()
        before = self.starts()
        self.walk("n1", "gaussha", "restart", "--all", way=CTRL_C, at=r"line n\d is being")
        self.assert_whole()
        self.assertEqual(self.starts() & before, set())

    def test_survive(self):
        def wait_status():
            self.wait(lambda: self.succeeds("n1", "gaussha", "history"), "the keeper answers")
        self.need_cluster()
        self.assert_whole()
        if self.stage.need_primary() == "n1":
            self.on("n1", "gaussha switchover")
            self.assert_whole()
        type(self).has_cluster = False
        self.lose(*self.stage.names[1:])
        self.wait(lambda: "no majority" in self.lab.exec_("n1", "gaussha", "status").stdout,
                  "the last node is alone")
        self.walk("n1", "gaussha", "survive", "--yes", ready=wait_status, way=POWER_CUT,
                  at="line corosync-cfgtool -R")
        self.wait(lambda: self.stage.served() == "n1", "n1 serves")
        self.assertEqual(self.sql("n1", "insert into kept values ('more')",
                                  "select count(*) from kept"), "2")


class Routine(InterruptedCase, unittest.TestCase):
    def test_backup_setup(self):
        self.need_cluster()
        node = self.stage.need_primary()
        self.on(node, f"mkdir {STORAGE}")
        said = self.walk(node, "gaussha", "backup", "setup", STORAGE, "--keep", "2", "--yes",
                         way=FAILURE, at="child .*gaussha set ")
        self.assertIn("Backups of db are set up", said)
        backups = json.loads(self.on(node, "gaussha backup list --json"))["backups"]
        self.assertEqual([one["status"] for one in backups], ["OK"])
        self.assert_whole()

    def test_switchover(self):
        self.need_cluster()
        self.assert_whole()
        node = next(one for one in self.stage.names if one != self.stage.need_primary())
        # The keepers go on without the command.
        self.walk(node, "gaussha", "switchover", "--to", node, way=CTRL_C,
                  at="line .* is to be the primary", ways_back=dict.fromkeys(
                      ("is already the primary", "there is no primary", "promotion is under way")))
        self.wait(lambda: self.stage.served() == node, f"{node} serves")
        self.assert_whole()


class Region(RegionCase):
    """follow, then switch, then takeover."""

    @classmethod
    def setUpClass(cls):
        cls.make_stage()
        cls.stage.set_up()
        cls.stage.introduce()

    def walk(self, region, verb, way, ways_back=None):
        """Types the command on a node that is not the region's primary or leader."""
        def has_joined():
            self.stage.boot(region)
            status = self.stage.keeper(node) if node in self.lab.online(node) else {}
            return status.get("registered") and status["view"]["active"]

        def boot():
            self.stage.wait(has_joined, LONG_S, f"{node} has joined")
        node = next(one for one in self.stage.nodes[region]
                    if one != self.stage.region(region)["head"])
        Walk(self.lab, node, way, boot, ways_back, at="line ").run(
            "gaussha", "region", verb, "--yes", "--timeout", str(LONG_S))

    def test_region(self):
        database.sql(self.lab, self.stage.region("north")["head"], "create table kept (i int)")
        self.walk("south", "follow", CTRL_C)
        self.settle("north")
        self.walk("north", "switch", POWER_CUT, {"this region does not lead": None})
        self.settle("south")
        self.stage.off("south")
        self.walk("north", "takeover", CTRL_C, {"this region leads already": None})
        self.stage.wait(lambda: self.stage.writers("north"), LONG_S, "north acknowledges commits")
        database.sql(self.lab, self.stage.region("north")["head"], "insert into kept values (1)")
        self.assert_early_command_is_refused(self.stage.nodes["south"][0])

    def assert_early_command_is_refused(self, node):
        """After a boot the keeper does not know the parameter regions until an agent has run."""
        self.lab.power_on(node, services=False)
        for service in ("corosync", "gausshad"):
            self.lab.exec_(node, "systemctl", "start", service, check=True)
        self.stage.wait(lambda: self.stage.keeper(node), LONG_S, "the keeper has read its record")
        self.assertIn("Pacemaker has not started db on this node",
                      self.lab.exec_(node, "gaussha", "region", "follow", "--yes").stderr)
