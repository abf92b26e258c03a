# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha add, remove and replace: while a client writes, with bad input, and
interrupted once (walk.py).  Each case begins and ends with the pair n1, n2."""
import contextlib
import re
import unittest

import pytest

from tests.harness import created, database, new_hosts
from tests.harness.interrupted import CREATE, LONG_S, PREPARE, InterruptedCase
from tests.harness.new_hosts import COROSYNC_CONF, SECRET_FILE
from tests.harness.stage import Fault, now_ms
from tests.harness.walk import CTRL_C, FAILURE, POWER_CUT
from tests.lab.cluster import INSTALLATION, VIP, address

pytestmark = [pytest.mark.release, pytest.mark.timeout(3600)]

APPLY = ("--apply", "--yes")
PASSWORD = ("--password-file", SECRET_FILE)
OF_A_PAIR = {"sync_standbys=1", "sync_least=0"}


class Nodes(InterruptedCase, unittest.TestCase):
    HOSTS = 9

    def setUp(self):
        super().setUp()
        if self.has_cluster:
            return
        self.start_hosts(prepared=("n1", "n2"), count=self.HOSTS)
        self.expect("n1", "n2")
        self.lab.exec_("n1", *(word for word in CREATE if word != "n3"), timeout=2 * LONG_S,
                       check=True)
        new_hosts.rest_idle_token(self.lab, self.stage.names)
        self.share_cluster()
        created.admit_client(self.stage)

    def expect(self, *nodes):
        self.stage.names, self.stage.count = list(nodes), len(nodes)

    def gaussha(self, *words, node="n1", status=0, answer=None):
        done = self.lab.exec_(node, "gaussha", *words, timeout=2 * LONG_S, stdin=answer)
        said = done.stdout + done.stderr
        print(f"$ gaussha {' '.join(words)}\n{said}", flush=True)
        self.assertEqual(done.returncode, status, said)
        return said

    def prepare(self, node):
        self.lab.exec_(node, *PREPARE, timeout=LONG_S, check=True)

    def switch_off(self, node):
        self.on(node, "pcs cluster disable")
        self.lab.power_off(node)

    def reinstall(self, node):
        """The node becomes a prepared server without data."""
        self.lab.power_on(node)
        self.on(node, "pcs cluster destroy; pcs pcsd deauth; systemctl stop gausshad; "
                f"rm -rf {database.DATADIR} /var/lib/gaussha/*")
        self.prepare(node)

    def wait_lost(self, node, here):
        def is_lost():
            said = self.lab.exec_(here, "gaussha", "status").stdout
            return (re.search(r"(?m)^n\d +online +Primary", said)
                    and not re.search(f"(?m)^{node} +online", said))
        self.wait(is_lost, f"there is a primary without {node}")

    def assert_refused(self, sentence, *words, node="n1"):
        before = self.on(node, f"cat {COROSYNC_CONF}")
        self.assertIn(sentence, self.gaussha(*words, *APPLY, node=node, status=1))
        self.assertEqual(self.on(node, f"cat {COROSYNC_CONF}"), before)

    def assert_cluster(self, *nodes):
        """It has these nodes, with the votes and the settings for their number."""
        self.expect(*nodes)
        votes = 1 - len(nodes) % 2
        for node in nodes:
            text = self.on(node, f"cat {COROSYNC_CONF}; corosync-cmapctl nodelist.; "
                           "crm_node --list; cibadmin --query -o nodes; corosync-quorumtool -s")
            self.assertEqual(set(re.findall(r"\bn\d\b", text)), set(nodes), text)
            self.assertRegex(text, rf"(?m)^\s+votes: {votes}$")
            self.assertRegex(text, rf"Total votes: +{len(nodes) + votes}\n"
                             rf"Quorum: +{len(nodes) // 2 + 1} ")
            self.on(node, "systemctl is-enabled corosync-qdevice; systemctl is-enabled pacemaker")
        self.assertEqual(set(re.findall(r"sync_\w+=\d", self.on("n1", "pcs resource config db"))),
                         OF_A_PAIR if len(nodes) == 2 else set())
        self.assert_whole()

    @contextlib.contextmanager
    def writing(self):
        """No row is lost, and the same server stays the primary."""
        primary = self.stage.need_primary()
        server, begun = self.stage.postmaster(primary), now_ms()
        self.addCleanup(self.stage.drop_writer)
        self.stage.begin_writing()
        yield
        self.stage.wait_answer(now_ms(), LONG_S)
        fault = Fault("resized", begun, now_ms(), primary, self.stage.need_primary())
        self.stage.end_writing()
        judged = self.stage.judge(fault)
        print(judged, flush=True)
        self.assertEqual((judged["lost"], judged["violations"]), (0, []))
        self.assertEqual((fault.new, self.stage.postmaster(primary)), (primary, server))

    @contextlib.contextmanager
    def mounted(self, node, source, target):
        self.on(node, f"mount {source} {target}")
        yield
        self.lab.unmount(node, target)

    def test_bad_input_changes_nothing(self):
        self.assert_refused("only one node would be left", "remove", "n2")
        self.assert_refused("n10 is not a node", "remove", "n10")
        self.assert_refused("is the address of vip", "add", f"n4={VIP}")
        self.assert_refused("with another address", "add", f"N2={address('n4')}")
        self.assertIn("already a node", self.gaussha("add", "n2", *APPLY))
        self.on("n4", "systemctl stop pcsd")
        self.assert_refused("n4 is off or not prepared", "add", "n4")
        self.on("n4", "printf '#!/bin/sh\\necho \"(openGauss 3.0.5 build 1)\"\\n' >/opt/older; "
                "chmod 755 /opt/older")
        with self.mounted("n4", "--bind /opt/older", f"{INSTALLATION}/bin/gs_initdb"):
            self.prepare("n4")
            self.assert_refused("n4 has openGauss 3.0.5, but", "add", "n4", *PASSWORD)

    def test_a_small_disk_is_refused(self):
        with self.mounted("n4", f"-t tmpfs -o size=2m,mode=700,uid=$(id -u {database.OWNER}) small",
                          "/var/lib/opengauss"):
            self.prepare("n4")
            self.on("n1", f"pcs host auth n4 addr={address('n4')} -u hacluster <{SECRET_FILE}")
            self.assertIn("n4 has 2 MB free", self.gaussha("add", "n4", status=1))

    def test_a_pair_grows_to_three_and_shrinks(self):
        self.prepare("n3")
        with self.writing():
            self.gaussha("add", "n3", *PASSWORD, "--apply", answer="yes\n")
            self.assertRegex(self.gaussha("status"), "n3 .* Quorum ")
            self.assert_cluster("n1", "n2", "n3")
            self.assert_refused("is the primary", "remove", self.stage.need_primary(), node="n3")
            self.assert_refused("is this node", "remove", "n3", node="n3")
            self.gaussha("remove", "n3", "--apply", answer="yes\n")
            self.assert_cluster("n1", "n2")

    def test_a_fourth_node_is_lost_and_three_without_a_device_become_a_pair(self):
        with self.writing():
            for node in ("n3", "n4"):
                self.prepare(node)
                self.gaussha("add", node, *PASSWORD, *APPLY)
            self.assert_cluster("n1", "n2", "n3", "n4")
            self.switch_off("n4")
            self.wait(lambda: "OFFLINE: [ n4 ]" in self.on("n1", "crm_mon -1"), "n4 is fenced")
            self.assert_refused("must be online", "remove", "n3")
            self.gaussha("remove", "n4", *APPLY)
            self.assert_cluster("n1", "n2", "n3")
            self.reinstall("n4")
            for node in self.stage.names:
                self.gaussha("quorum", "disable", node=node)
            self.gaussha("remove", "n3", *APPLY)
            self.assert_cluster("n1", "n2")

    def test_a_pair_grows_to_nine_and_shrinks(self):
        nodes = [f"n{number}" for number in range(1, self.HOSTS + 1)]
        with self.writing():
            for count, node in enumerate(nodes[2:], 3):
                self.prepare(node)
                self.gaussha("add", node, *PASSWORD, *APPLY)
                self.assert_cluster(*nodes[:count])
            while len(nodes) > 2:
                self.gaussha("remove", nodes.pop(), *APPLY)
                self.assert_cluster(*nodes)

    def lose_primary(self):
        """Returns the pair's lost node and the other one."""
        lost = self.stage.need_primary()
        here = "n1" if lost == "n2" else "n2"
        self.switch_off(lost)
        self.wait_lost(lost, here)
        return lost, here

    def test_the_primary_of_a_pair_is_replaced(self):
        self.assert_refused("is online", "replace", "n2", "n2", "--addr", address("n2"))
        lost, here = self.lose_primary()
        replace = ("replace", lost, lost, "--addr", address(lost), *PASSWORD)
        self.assert_refused("is off or not prepared", *replace, node=here)
        self.reinstall(lost)
        self.gaussha(*replace, *APPLY, node=here)
        self.assert_cluster("n1", "n2")

    def test_a_pair_whose_writes_wait_for_a_standby_gets_a_new_one(self):
        self.on("n1", "pcs resource update db sync_least=1 --wait")
        lost, here = self.lose_primary()
        self.reinstall(lost)
        self.gaussha("replace", lost, lost, "--addr", address(lost), *PASSWORD, *APPLY, node=here)
        self.assertIn("sync_least=1", self.on(here, "pcs resource config db"))
        self.on(here, "pcs resource update db sync_least=0 --wait")
        self.assert_cluster("n1", "n2")

    def test_a_script_for_an_earlier_release_adds_the_replacement_itself(self):
        lost, here = self.lose_primary()
        self.gaussha("replace", lost, lost, "--addr", address(lost), *APPLY, node=here)
        self.reinstall(lost)
        self.on(here, f"pcs host auth {lost} addr={address(lost)} -u hacluster <{SECRET_FILE}; "
                f"pcs cluster node add {lost} addr={address(lost)} --start --enable")
        self.assert_whole()
        self.assert_cluster("n1", "n2")

    def walk_with(self, way, at, *words):
        """The command is typed on the pair's standby."""
        def wait_cluster():
            self.wait(lambda: self.stage.served() and not self.stage.status().unclean and re.search(
                f"(?s)primary n.*{here} +online +\\w+ +Normal",
                self.lab.exec_(here, "gaussha", "status").stdout), "a primary serves")
        primary = self.stage.need_primary()
        here, server = "n1" if primary == "n2" else "n2", self.stage.postmaster(primary)
        self.expect("n1", "n2")
        print(self.walk(here, "gaussha", *words, *APPLY, ready=wait_cluster, way=way, at=at))
        # Without the standby, the primary may be one of three listed nodes.
        if way != POWER_CUT:
            self.assertEqual((self.stage.need_primary(), self.stage.postmaster(primary)),
                             (primary, server))

    def test_interrupted(self):
        """tests/unit/mocked/test_walk_nodes.c has the other steps."""
        self.prepare("n3")
        self.walk_with(CTRL_C, "line .*has copied the database", "add", "n3", *PASSWORD)
        self.assert_cluster("n1", "n2", "n3")
        self.prepare("n4")
        self.on("n3", "pcs cluster stop --force")   # pcs waits long for a node that is off
        self.walk_with(FAILURE, "child .*pcs host auth",
                       "replace", "n3", "n4", "--addr", address("n4"), *PASSWORD)
        self.assert_cluster("n1", "n2", "n4")
        self.on("n3", "pcs cluster destroy")
        self.walk_with(POWER_CUT, "line crm_node --force", "remove", "n4")
        self.assert_cluster("n1", "n2")
