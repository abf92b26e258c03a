# SPDX-License-Identifier: GPL-2.0-or-later
"""Three of MogHA's node.conf, each brought up by gaussha import --apply: a pair
in Lite mode, one room with three, two cities with three centres.  A client
writes, the primary's process is killed, and nothing is lost."""
import os
import re
import unittest

import pytest

from tests.harness import database
from tests.harness.pairs import device
from tests.harness.stage import CALM_MS, Stage
from tests.harness.story import run_steps
from tests.harness.walk import FAILURE, Walk
from tests.lab.cluster import VIP, address

pytestmark = pytest.mark.rotating

HERE = os.path.dirname(os.path.realpath(__file__))


class Imported(Stage):
    """Its addresses are called as import calls them, one a zone."""
    vips = ("vip1", "vip2")

    def __init__(self, nodes, file):
        super().__init__(nodes=nodes)
        with open(f"{HERE}/mogha/{file}.conf", encoding="utf-8") as text:
            self.conf = text.read()

    def import_(self, *words, stdin=None):
        return self.lab.exec_(self.names[0], "gaussha", "import", *words, "/root/node.conf",
                              stdin=stdin, timeout=180)

    def write_conf(self):
        self.lab.exec_(self.names[0], "sh", "-c", "cat >/root/node.conf", stdin=self.conf,
                       check=True)


class Bed:
    """One file; what is below runs for each."""
    FILE, NODES, SYNC_NAMES = "", 0, {}
    CASCADES = ()
    HOSTS = VIP

    @classmethod
    def setUpClass(cls):
        cls.stage = Imported(cls.NODES, cls.FILE)
        cls.addClassCleanup(cls.stage.lab.down)
        cls.addClassCleanup(cls.stage.drop_writer)
        cls.stage.cascades = set(cls.CASCADES)
        cls.lab = cls.stage.lab
        cls.lab.down()
        # Five databases are made at once, beside a corosync of ordinary priority.
        cls.lab.up(cls.NODES, token=1000 if cls.NODES < 5 else 3000, quorum=device(),
                   fence=True, watchdog=True, wait=False)
        cls.stage.make_database()
        for node, names in cls.SYNC_NAMES.items():
            database.everywhere(cls.lab, [node], "gs_guc set", "gs_guc", "set", "-D",
                                database.DATADIR, "-c", f"synchronous_standby_names='{names}'",
                                "-c", "synchronous_commit=on")
        cls.stage.wait_online()
        cls.stage.write_conf()

    def params(self):
        """The parameters of the resource db, and its meta attributes."""
        said = self.lab.exec_("n1", "cibadmin", "--query", "--xpath", "//resources",
                              check=True).stdout
        return dict(re.findall(r'<nvpair [^>]*name="([^"]+)" value="([^"]*)"', said))

    def test_the_file_becomes_a_cluster_that_survives_a_kill(self):
        run_steps(self)

    def step_every_setting_has_its_sentence(self):
        done = self.stage.import_()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("unknown, not taken over", done.stdout)
        said = re.findall(r"(?m)^# \[(\w+)\] (\w+) = .*?: (\S.*)$", done.stdout)
        keys = re.findall(r"(?m)^(\w+) *[=:]", self.stage.conf)
        self.assertEqual([name for _, name, _ in said], keys)
        self.assertNotIn("Mogha@1234", done.stdout)
        self.assertIn(f"#             address: {address('gateway')}\n",
                      re.sub(r"(?m)^# +address:", "#             address:", done.stdout))

    def step_a_no_changes_nothing(self):
        done = self.stage.import_("--apply", stdin="no\n")
        self.assertEqual(done.returncode, 1)
        self.assertIn("not confirmed: nothing was done", done.stderr)
        self.assertNotIn("ocf:gaussha", self.lab.exec_("n1", "pcs", "resource").stdout)

    def apply(self):
        done = self.stage.import_("--apply", stdin="yes\n")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def step_a_yes_makes_a_cluster_that_serves(self):
        with self.stage.expect_throttle_switched_off():
            self.apply()
        self.stage.wait_first_primary()
        self.stage.wait_whole()
        self.stage.pause_ms = CALM_MS
        self.stage.begin_writing(self.HOSTS)
        self.assert_as_the_file_says(self.params())

    def step_a_primary_whose_process_dies_is_followed_and_nothing_is_lost(self):
        fault = self.stage.kill_primary()
        judged = self.stage.judge(fault, self.HOSTS)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertGreater(judged["acknowledged"], 0)
        self.assert_followed(fault)
        self.stage.wait_whole()

    def assert_followed(self, fault):
        self.assertNotEqual(fault.new, fault.old)

    def step_a_second_import_changes_nothing(self):
        done = self.stage.import_("--apply", "--yes")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("Nothing is left to be done: the cluster has this database", done.stdout)


class ALitePair(Bed, unittest.TestCase):
    FILE, NODES = "lite-pair", 2
    SYNC_NAMES = {"n1": "ANY 1(dn_6002)", "n2": "ANY 1(dn_6001)"}

    def assert_as_the_file_says(self, params):
        self.assertEqual((params["mode"], params["on_primary_failure"]), ("lite", "restart"))
        self.assertEqual((params["restart_limit"], params["restart_window"]), ("10", "180"))
        self.assertNotIn("metadatabase", params)

    def assert_followed(self, fault):
        """It is restarted in its place, as primary_down_handle_method=restart wants it."""
        self.assertEqual(fault.new, fault.old)


@pytest.mark.release
class OneRoom(Bed, unittest.TestCase):
    FILE, NODES = "one-room", 3

    def apply(self):
        """It fails once halfway.  tests/unit/mocked/test_walk_create.c has the other steps."""
        Walk(self.lab, "n1", FAILURE, at="child .*pcs constraint").run(
            "gaussha", "import", "--apply", "--yes", "/root/node.conf")

    def assert_as_the_file_says(self, params):
        self.assertEqual(params["metadatabase"],
                         "host=10.99.0.50 port=5432 dbname=mogha user=mogha")
        self.assertEqual((params["double_primary_timeout"], params["uce_detection"]),
                         ("20", "false"))
        self.assertNotIn("mode", params)
        # It is away, and says so; nothing else minds.
        self.stage.lab.wait_until(
            lambda: "the metadatabase gets no events" in self.lab.exec_(
                "n1", "gaussha", "status").stdout.replace("\n", " "), 60,
            "the metadatabase is missed", 1)


@pytest.mark.release
class ThreeCentres(Bed, unittest.TestCase):
    FILE, NODES = "three-centres", 5
    CASCADES = ("n5",)
    # One a zone: where the primary goes, to the other zone too, clients follow.
    HOSTS = f"{VIP},10.99.0.101 target_session_attrs=read-write connect_timeout=2"

    def assert_as_the_file_says(self, params):
        self.assertEqual((params["zones"], params["cascades"]), ("zone1,zone2,zone3", "n5"))
        # Said before there was a database: the first primary knew where to be.
        self.assertIn(self.stage.need_primary(), ("n1", "n2"))
        self.lab.wait_until(
            lambda: self.of_nodes("zone") == {"n1": "zone1", "n2": "zone1", "n3": "zone2",
                                              "n4": "zone3", "n5": "zone3"}, 60,
            "every node's zone is known", 0.5)
        self.assertEqual(self.of_nodes("role")["n5"], "Cascade Standby")

    def of_nodes(self, what):
        return {node["name"]: node[what] for node in self.stage.keeper("n1")["nodes"]}

    def assert_followed(self, fault):
        self.assertIn(fault.new, ("n1", "n2", "n3"))
        self.assertNotEqual(fault.new, fault.old)
