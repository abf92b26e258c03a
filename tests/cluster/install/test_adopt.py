# SPDX-License-Identifier: GPL-2.0-or-later
"""A database that serves comes under the cluster by gaussha adopt, and back to
its administrator, while a client writes: its processes stay the same."""
import json
import subprocess
import unittest

import pytest

from tests.harness import database, speed
from tests.harness.stage import CALM_MS, Fault, Stage, now_ms
from tests.harness.story import run_steps
from tests.lab.cluster import VIP, LabError, address

pytestmark = pytest.mark.rotating

SILENCE_S = 10
OTHER_VIP = "10.99.0.109"
NAMES = "synchronous_standby_names"


class Served(Stage):
    """Its database runs before there is a resource."""
    watchdog = True

    def start_database(self):
        """As its administrator does."""
        for nodes, role in ((self.names[:1], "primary"), (self.names[1:], "standby")):
            database.everywhere(self.lab, nodes, "gs_ctl start", "gs_ctl", "start",
                                "-D", database.DATADIR, "-M", role)


class Adopt(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stage = Served()
        cls.lab = cls.stage.lab
        cls.addClassCleanup(cls.lab.down)
        cls.addClassCleanup(cls.stage.drop_writer)
        cls.stage.start_lab()
        cls.stage.make_database()
        cls.stage.wait_online()
        cls.stage.start_database()
        cls.lab.wait_until(cls.both_stream, 30, "both standbys stream")
        cls.stage.pause_ms = CALM_MS
        cls.stage.begin_writing(address("n1"))
        cls.pids = cls.postmasters()
        cls.before = cls.settings()

    @classmethod
    def both_stream(cls):
        return len(database.streaming(cls.lab, "n1")) == 2

    @classmethod
    def postmasters(cls):
        return [cls.stage.postmaster(node) for node in cls.stage.names]

    @classmethod
    def settings(cls):
        return [database.sql(cls.lab, node, f"show {NAMES}") for node in cls.stage.names]

    def adopt(self, node, *words, **more):
        return self.lab.exec_(node, "gaussha", "adopt", *words, timeout=150, **more)

    def assert_serves_on(self, begun_ms):
        """No row was lost, and no server was restarted."""
        self.stage.wait_answer(now_ms(), 20)
        fault = Fault("adopt", begun_ms, now_ms(), "n1", "n1")
        judged = self.stage.judge(fault, address("n1"))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertGreater(judged["acknowledged"], 0)
        speed.limit(judged["silence_s"], SILENCE_S, "clients' wait")
        self.assertEqual(self.postmasters(), self.pids)

    @pytest.mark.speed
    def test_a_serving_database_is_adopted_given_back_and_adopted_again(self):
        run_steps(self)

    def step_what_speaks_against_it_is_said_and_nothing_is_done(self):
        done = self.adopt("n2", "--apply", "--yes")
        self.assertEqual(done.returncode, 1)
        self.assertIn("it runs as Standby", done.stdout)
        self.assertIn("nothing was done", done.stderr)
        self.lab.exec_("n1", "cp", "/bin/sleep", "/tmp/om_monitor", check=True)
        other = self.lab.popen("n1", "/tmp/om_monitor", "600")
        try:
            self.lab.wait_until(lambda: "om_monitor" in self.adopt("n1").stdout, 30,
                                "the other manager is seen")
            self.assertEqual(self.adopt("n1").returncode, 1)
        finally:
            self.lab.exec_("n1", "pkill", "-x", "om_monitor", check=True)
            other.wait()
        done = self.adopt("n1", "--vip", f"{address('n2')}/24", "--apply", "--yes")
        self.assertEqual(done.returncode, 1)
        self.assertIn("own address of n2", done.stdout)
        for foreign, words in ((address("gateway"), "in use by another machine"),
                               ("10.98.0.100", "10.98.0.100")):
            done = self.adopt("n1", "--vip", f"{foreign}/24", "--apply", "--yes")
            self.assertEqual(done.returncode, 1)
            self.assertIn(words, done.stdout.split("pcs ")[0])
        self.assertEqual(self.lab.exec_("n1", "sed", "-i", "$a port = 15999",
                                        f"{database.DATADIR}/postgresql.conf").returncode, 0)
        try:
            done = self.adopt("n1")
            self.assertIn(f"port {database.PORT}, ", done.stdout)
            self.assertEqual(done.returncode, 0, done.stdout)
        finally:
            self.lab.exec_("n1", "sed", "-i", "$d", f"{database.DATADIR}/postgresql.conf",
                           check=True)
        self.assert_refused_without_activities()
        done = self.adopt("n1", "--local-access", "owner")
        self.assertRegex(done.stdout, r"(?m)^pcs resource create db .* local_access=owner .*op ")
        self.assertEqual(done.stderr, "")
        done = self.adopt("n1", "--apply", stdin="no\n")
        self.assertRegex(done.stdout, r"(?m)^pcs resource create db .* local_access=owner .*op ")
        self.assertIn("not confirmed: nothing was done", done.stderr)
        self.assertNotIn("ocf:gaussha", self.lab.exec_("n1", "pcs", "resource").stdout)

    def assert_refused_without_activities(self):
        """The keepers would see no standby."""
        conf = f"{database.DATADIR}/postgresql.conf"
        self.lab.exec_("n1", "sed", "-i", "$a track_activities = off", conf, check=True)
        try:
            done = self.adopt("n1", "--apply", "--yes")
        finally:
            # The standbys may have received the line, and would not receive its deletion.
            self.lab.exec_("n1", "sed", "-i", "$s/off/on/", conf, check=True)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"(?m)^fault +database +track_activities is off: ")

    def step_an_application_on_a_node_needs_a_choice(self):
        for node, server in (("n2", "n1"), ("n3", "n3")):
            with self.lab.popen(node, "psql", "-XAtq", database.conninfo(address(server)),
                                stdin=subprocess.PIPE) as application:
                print("select 1;", file=application.stdin, flush=True)
                self.assertEqual(application.stdout.readline(), "1\n")
                done = self.adopt("n1", "--apply", "--yes")
                self.assertEqual(done.returncode, 1)
                self.assertRegex(" ".join(done.stdout.split()),
                                 rf"on {server} these are connected: \w+@{address(node)}")
                self.assertEqual(self.adopt("n1", "--local-access", "vip").returncode, 0)

    def step_a_database_that_serves_is_taken_over_and_goes_on(self):
        begun_ms = now_ms()
        with self.stage.expect_throttle_switched_off():
            done = self.adopt("n1", "--vip", f"{VIP}/24", "--apply", stdin="yes\n")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assert_serves_on(begun_ms)
        self.stage.wait_whole()
        self.assertTrue(self.has_permanent_score())
        self.assertEqual(self.stage.served(), "n1")
        self.assertIn('replication_access="nodes ADDRESS', done.stdout)
        self.assertFalse(self.client_reaches_replication())
        for node in self.stage.names:
            self.assertEqual(database.sql(self.lab, node, "show enable_slot_log"), "on")
        self.assert_holds("--vip", f"{VIP}/24")
        self.assert_holds("--vip", f"{VIP}/24", "--apply", "--yes")

    def assert_holds(self, *words):
        done = self.adopt("n1", *words, "--json")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertFalse(json.loads(done.stdout)["changed"], done.stdout)

    def client_reaches_replication(self):
        return self.lab.exec_("client", "timeout", "3", "bash", "-c",
                              f"exec 3<>/dev/tcp/{VIP}/{database.PORT + 1}").returncode == 0

    def address_start(self):
        """The CIB's entry, which a restart of the address replaces."""
        return self.lab.exec_("n1", "cibadmin", "--query", "--xpath",
                              "//lrm_rsc_op[@id='vip_last_0' and @operation='start']",
                              check=True).stdout

    def has_permanent_score(self):
        """pcs would overwrite one that arrives while it runs: doc/developers/processes.md."""
        return "master-db" in self.lab.exec_("n1", "cibadmin", "--query", "--scope", "nodes").stdout

    def step_a_parameter_is_changed_without_a_restart(self):
        """Although Pacemaker's probes found the database running."""
        begun_ms, start = now_ms(), self.address_start()
        self.stage.update_database("sync_least=0")
        self.assertIn("Initiating reload-agent", "".join(self.lab.logs()))
        self.assert_serves_on(begun_ms)
        self.assertEqual(self.address_start(), start)

    def step_it_is_given_back_running_with_the_settings_it_had(self):
        begun_ms = now_ms()
        done = self.adopt("n1", "--undo", stdin="yes\n")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assert_serves_on(begun_ms)
        try:
            self.lab.wait_until(lambda: self.settings() == self.before, 30,
                                "the settings are as they were")
        except LabError:
            self.assertEqual(self.settings(), self.before)
        self.assertNotIn("ocf:gaussha:opengauss",
                         self.lab.exec_("n1", "pcs", "resource", "config").stdout)
        self.lab.wait_until(self.client_reaches_replication, 30, "the filter is removed")
        self.assertNotIn("gaussha_set-", self.lab.exec_("n1", "cibadmin", "--query").stdout)
        self.assert_holds("--undo", "--yes")

    def step_and_taken_over_again_it_outlives_its_primary(self):
        """First with a wrong address, which is given back and corrected."""
        for words in (("--vip", f"{OTHER_VIP}/24", "--local-access=owner", "--apply", "--yes"),
                      ("--undo", "--yes"),
                      ("--vip", f"{VIP}/24", "--apply", "--yes")):
            done = self.adopt("n1", *words)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.stage.wait_whole()
        self.assertNotIn("did not allow", self.lab.exec_("n1", "crm_mon", "-1").stdout)
        self.stage.drop_writer()
        self.stage.begin_writing()
        self.stage.switchover()     # the address keeps nobody where it was left
        self.stage.wait_whole()
        fault = self.stage.kill_primary()
        judged = self.stage.judge(fault)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertNotEqual(fault.new, fault.old)

    def step_an_administrator_restarts_it_by_hand_and_it_is_taken_up_as_it_runs(self):
        """As an upgrade of openGauss does, on the primary."""
        self.stage.wait_whole()
        primary = self.stage.served()
        for command in (("gaussha", "pause"), ("pcs", "resource", "unmanage", "db", "--monitor")):
            self.lab.exec_(primary, *command, check=True, timeout=30)
        database.everywhere(self.lab, [primary], "gs_ctl stop", "gs_ctl", "stop",
                            "-D", database.DATADIR, "-m", "fast")
        database.everywhere(self.lab, [primary], "gs_ctl start", "gs_ctl", "start",
                            "-D", database.DATADIR, "-M", "primary")
        pid = self.stage.postmaster(primary)
        self.lab.wait_until(lambda: self.lab.attribute(primary, "master-db") == "1000", 30,
                            "Pacemaker knows it as the primary")
        for command in (("pcs", "resource", "manage", "db", "--monitor"), ("gaussha", "resume")):
            self.lab.exec_(primary, *command, check=True, timeout=30)
        self.stage.wait_answer(now_ms(), 30)
        self.stage.wait_whole()
        self.assertEqual(self.stage.served(), primary)
        self.assertEqual(self.stage.postmaster(primary), pid)
