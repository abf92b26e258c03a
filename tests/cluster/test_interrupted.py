# SPDX-License-Identifier: GPL-2.0-or-later
"""Each command that changes a cluster is interrupted at every step (walk.py): by Ctrl-C, by
the failure of the step, and by a power cut.  Typed again, it finishes.

A new command needs one case in Commands, which checks the result."""
import unittest

import pytest

from tests.harness import database, new_hosts
from tests.harness.new_hosts import COROSYNC_CONF, SECRET_FILE
from tests.harness.region_case import RegionCase
from tests.harness.stage import Stage
from tests.harness.walk import CTRL_C, FAILURE, POWER_CUT, Walk
from tests.lab import firewalld
from tests.lab.cluster import INSTALLATION, VIP, Lab, LabError, address

pytestmark = [pytest.mark.release, pytest.mark.timeout(3600)]

LONG_S = 300
DATADIR = database.DATADIR
PREPARE = ("gaussha", "prepare", "--password-file", SECRET_FILE)
CREATE = ("gaussha", "create", "n1", "n2", "n3", "--vip", f"{VIP}/24",
          "--password-file", SECRET_FILE, "--apply", "--yes")
ADOPT = ("gaussha", "adopt", "--vip", f"{VIP}/24", "--apply", "--yes")
ARCHIVE, RESTORED = "/var/lib/opengauss/archive", f"{DATADIR}.restored"


class Commands:
    """The cases share a cluster where they can, because gaussha create is slow.  n4 is the
    spare machine."""
    WAY = None

    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(Lab().down)
        cls.has_cluster = False

    def setUp(self):
        new_hosts.use_default_sockets(self)

    @classmethod
    def start_hosts(cls, prepared=("n1", "n2", "n3")):
        cls.stage, cls.has_cluster, cls.lost = Stage(), False, []
        cls.lab = cls.stage.lab
        new_hosts.start(cls.lab, 4)
        for node in prepared:
            cls.lab.exec_(node, *PREPARE, timeout=LONG_S, check=True)

    @classmethod
    def on(cls, node, line, **options):
        return cls.lab.exec_(node, "sh", "-ec", line, timeout=LONG_S, check=True, **options).stdout

    def own(self, node, line):
        return self.on(node, f"export {' '.join(database.ENVIRONMENT)}; {line}",
                       user=database.OWNER)

    def succeeds(self, node, *words):
        return self.lab.exec_(node, *words).returncode == 0

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements, timeout=LONG_S)

    def boot(self, node):
        """Switches on what is off, also by fencing, and waits until the node has joined."""
        def has_joined():
            for one in {node, *self.stage.names} - set(self.lost):
                self.lab.power_on(one)
            return (not self.succeeds(node, "systemctl", "is-enabled", "pacemaker")
                    or node in self.lab.online(node))
        self.wait(has_joined, f"{node} has booted")

    def wait(self, holds, what):
        def holds_now():
            try:
                return holds()
            except LabError:
                return False    # a node or its database is down
        self.stage.wait(holds_now, LONG_S, what)

    def walk(self, node, *words, ready=lambda: None, ways_back=None):
        """ready() is what the administrator does after the boot."""
        def boot():
            self.boot(node)
            ready()
        return Walk(self.lab, node, self.WAY, boot, ways_back).run(*words)

    def share_cluster(self):
        """Writes the row that assert_whole() expects."""
        self.stage.wait_whole(LONG_S)
        self.sql(self.stage.need_primary(), "create table kept as select 'a row'::text as what")
        type(self).has_cluster = True

    def need_cluster(self):
        if not self.has_cluster:
            self.start_hosts()
            self.lab.exec_("n1", *CREATE, timeout=2 * LONG_S, check=True)
            self.share_cluster()
        self.stage.wait_whole(LONG_S)

    def assert_whole(self):
        self.stage.wait_whole(LONG_S)
        for node in self.stage.names:
            self.wait(lambda node=node: self.sql(node, "select what from kept") == "a row",
                      f"{node} has the row")
        self.assertEqual(self.lab.crashes(), [])

    def test_a_host_is_prepared(self):
        def start_firewall():
            self.addCleanup(firewalld.start(self.lab, "n4").kill)
        self.start_hosts(prepared=())
        archive = "/root/openGauss-Server.tar.gz"
        files = f"cd {INSTALLATION}; find bin lib share | sort"
        before = self.on("n4", files)
        self.on("n4", f"cd {INSTALLATION}; tar -czf {archive} *; rm -r *")
        start_firewall()
        said = self.walk("n4", *PREPARE, "--archive", archive, ready=start_firewall)
        self.assertIn("This server is ready", said)
        self.assertEqual(self.on("n4", files), before)
        self.on("n4", "cmp /etc/firewalld/running /etc/firewalld/permanent; "
                "systemctl is-active pcsd")

    def test_create(self):
        def destroy():
            for node in self.stage.names:
                self.on(node, "pcs cluster destroy")
        self.start_hosts()
        self.walk("n1", *CREATE, ways_back={"type pcs cluster destroy there": destroy})
        self.share_cluster()
        self.assert_whole()
        primary = self.stage.need_primary()
        self.assertEqual(self.sql(primary, "show port"), str(database.PORT))
        self.assertIn(f"{VIP}/24", self.on(primary, f"cat {DATADIR}/pg_hba.conf"))
        self.assertNotRegex(self.on("n1", f"ls {DATADIR}"), r"gaussha\.(new|made)")
        self.assertIn("\n0 faults", self.lab.exec_("n1", "gaussha", "check", timeout=LONG_S).stdout)

    def starts(self):
        return {self.sql(node, "select pg_postmaster_start_time()") for node in self.stage.names}

    def test_restart(self):
        self.need_cluster()
        before = self.starts()
        self.walk("n1", "gaussha", "restart", ready=self.assert_whole)
        self.assert_whole()
        self.assertEqual(self.starts() & before, set())

    def run_by_hand(self, primary):
        """Starts the database of a node that has booted, unless the cluster does."""
        if self.succeeds(primary, "crm_resource", "--resource", "db", "--query-xml"):
            self.wait(lambda: self.sql(primary, "select 1") == "1", "the cluster has started it")
            return
        self.own(primary, f"gs_ctl start -D {DATADIR} -M primary")
        self.wait(lambda: len(database.streaming(self.lab, primary)) == 2, "the standbys stream")

    def test_giving_back_and_adopting(self):
        self.need_cluster()
        primary = self.stage.need_primary()
        standby = next(node for node in self.stage.names if node != primary)
        pid = self.stage.postmaster(primary)
        self.walk(standby, "gaussha", "adopt", "--undo", "--yes")
        self.assertNotIn("ocf:gaussha:opengauss", self.on(primary, "pcs resource config"))
        self.assertEqual(self.stage.postmaster(primary), pid)
        self.assertEqual(self.sql(primary, "show synchronous_standby_names"), "*")
        self.own(standby, f"gs_ctl status -D {DATADIR} || gs_ctl start -D {DATADIR} -M standby")
        self.wait(lambda: len(database.streaming(self.lab, primary)) == 2, "the standbys stream")
        self.on(primary, "pcs resource delete vip")
        self.walk(primary, *ADOPT, ready=lambda: self.run_by_hand(primary))
        self.assert_whole()
        if self.WAY != POWER_CUT:
            self.assertEqual(self.stage.postmaster(primary), pid)

    def test_restore(self):
        self.need_cluster()
        node = self.stage.need_primary()
        self.own(node, f"echo 'local replication all trust' >>{DATADIR}/pg_hba.conf; "
                 f"mkdir -m 700 {ARCHIVE} {RESTORED}; gs_guc reload -D {DATADIR} -c "
                 f"\"archive_command='/usr/libexec/gaussha/gaussha-archive %p {ARCHIVE}/%f'\" "
                 f"-c archive_mode=on; gs_basebackup -D {RESTORED} -X stream -c fast "
                 f"-h {database.SOCKETS} -p {database.PORT}")
        self.sql(node, "create table after_backup (i int)")
        target = self.sql(node, "select clock_timestamp()")
        self.sql(node, "delete from kept")
        last = self.sql(node, "select pg_walfile_name(pg_switch_wal())" if database.is_double(
            self.lab) else "select pg_xlogfile_name(pg_switch_xlog())")
        self.wait(lambda: self.succeeds(node, "test", "-e", f"{ARCHIVE}/{last}"), "it is archived")
        self.own(node, f"cat >{RESTORED}/recovery.conf <<END\n"
                 f"restore_command = 'cp {ARCHIVE}/%f %p'\n"
                 f"recovery_target_time = '{target}'\nEND")
        self.walk(node, "gaussha", "restore", "--yes", "--timeout", str(LONG_S), RESTORED,
                  ready=lambda: self.wait(lambda: self.succeeds(node, "gaussha", "history"),
                                          "the keeper knows the database"))
        self.assert_whole()

    def lose(self, *nodes):
        self.lost += nodes
        for node in nodes:
            self.lab.power_off(node)
        self.wait(lambda: not set(nodes) & set(self.lab.online("n1")), "they are missed")

    def test_replace(self):
        def wait_primary():
            self.wait(lambda: self.stage.served() and not self.stage.status().unclean
                      and "primary n" in self.lab.exec_("n1", "gaussha", "status").stdout,
                      "a primary serves")
        self.need_cluster()
        self.lose("n3")
        wait_primary()
        self.walk("n1", "gaussha", "replace", "n3", "n4", "--addr", address("n4"), "--apply",
                  "--yes", ready=wait_primary)
        for node in ("n1", "n2"):
            self.assertNotRegex(self.on(node, f"cat {COROSYNC_CONF}; corosync-cmapctl nodelist.; "
                                        "crm_node --list; cibadmin --query -o nodes"), r"\bn3\b")
        self.lab.exec_("n4", *PREPARE, timeout=LONG_S, check=True)
        self.on("n1", f"pcs host auth n4 addr={address('n4')} -u hacluster <{SECRET_FILE}; "
                f"pcs cluster node add n4 addr={address('n4')} --start --enable")
        self.stage.names[2] = "n4"
        self.assert_whole()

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
        self.walk("n1", "gaussha", "survive", "--yes", ready=wait_status)
        self.wait(lambda: self.stage.served() == "n1", "n1 serves")
        self.assertEqual(self.sql("n1", "insert into kept values ('more')",
                                  "select count(*) from kept"), "2")


class RegionCommands:
    """follow, then switch, then takeover."""
    WAY = None

    @classmethod
    def setUpClass(cls):
        cls.make_stage()
        cls.stage.set_up()
        cls.stage.introduce()

    def walk(self, region, verb, ways_back=None):
        """Types the command on a node that is not the region's primary or leader."""
        def boot():
            self.stage.boot(region)
            self.stage.wait(lambda: self.stage.boot(region) or node in self.lab.online(node)
                            and self.stage.keeper(node).get("view", {}).get("active"), LONG_S,
                            f"{node} has joined")
        node = next(one for one in self.stage.nodes[region]
                    if one != self.stage.region(region)["head"])
        Walk(self.lab, node, self.WAY, boot, ways_back).run(
            "gaussha", "region", verb, "--yes", "--timeout", str(LONG_S))

    def test_region(self):
        database.sql(self.lab, self.stage.region("north")["head"], "create table kept (i int)")
        self.walk("south", "follow")
        self.settle("north")
        self.walk("north", "switch", {"this region does not lead": None})
        self.settle("south")
        self.stage.off("south")
        self.walk("north", "takeover", {"this region leads already": None})
        self.stage.wait(lambda: self.stage.writers("north"), LONG_S, "north acknowledges commits")
        database.sql(self.lab, self.stage.region("north")["head"], "insert into kept values (1)")


class CtrlC(Commands, unittest.TestCase):
    WAY = CTRL_C

    @pytest.mark.rotating
    def test_restart(self):
        super().test_restart()


class Failure(Commands, unittest.TestCase):
    WAY = FAILURE
    test_restart = None   # the keepers do its work, so it has no child that could fail


class PowerCut(Commands, unittest.TestCase):
    WAY = POWER_CUT


class RegionCtrlC(RegionCommands, RegionCase):
    WAY = CTRL_C


class RegionPowerCut(RegionCommands, RegionCase):
    WAY = POWER_CUT
