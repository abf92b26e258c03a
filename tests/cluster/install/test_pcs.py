# SPDX-License-Identifier: GPL-2.0-or-later
"""What administrators' tools make of the agents: pcs, crm_resource, the
schemas, ocf-tester."""
import re
import subprocess
import unittest

import pytest

from tests.lab.cluster import Lab

pytestmark = pytest.mark.rotating

AGENTS = ("opengauss", "vip")
DATADIR = "/var/lib/opengauss/db"
COROSYNC_CONF = "/etc/corosync/corosync.conf"
NODE_3 = re.compile(r" *node \{[^}]*nodeid: 3\n *\}\n")
DATABASE = (f"datadir={DATADIR}", "gausshome=/opt/openGauss")


class PcsKnowsTheAgents(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.lab = Lab()
        cls.addClassCleanup(cls.lab.down)
        cls.lab.down()
        cls.lab.up(3)

    def n1(self, *command, **options):
        return self.lab.exec_("n1", *command, timeout=120, **options)

    def metadata(self, agent):
        return self.n1("crm_resource", "--show-metadata", f"ocf:gaussha:{agent}")

    def create(self, *command):
        return self.n1("pcs", "resource", "create", *command)

    def assert_refused(self, done, *words):
        said = done.stdout + done.stderr
        self.assertNotEqual(done.returncode, 0, said)
        for word in words:
            self.assertIn(word, said)
        self.assertNotIn('provider="gaussha"', self.n1("cibadmin", "--query", check=True).stdout)

    def test_pcs_describes_each_agent_with_every_parameter(self):
        for agent in AGENTS:
            done = self.n1("pcs", "resource", "describe", f"ocf:gaussha:{agent}")
            self.assertEqual(done.returncode, 0, done.stderr)
            names = [line.split('"')[1] for line in self.metadata(agent).stdout.splitlines()
                     if "<parameter name=" in line]
            self.assertGreater(len(names), 2)
            for name in names:
                self.assertIn(f"  {name}", done.stdout)

    def test_meta_data_is_valid_against_every_schema_there_is(self):
        for agent in AGENTS:
            text = self.metadata(agent).stdout
            # The schema of resource-agents 4.12 is of OCF 1.0: it lacks these
            # two words of 1.1, and without the first nothing is reloadable.
            old = re.sub(r' (reloadable|unique-group)="[^"]*"', "", text)
            for schema, known in (("/usr/share/pcs/data/ocf-1.1.rng", text),
                                  ("/usr/share/resource-agents/metadata.rng", old)):
                done = subprocess.run(
                    ["xmllint", "--noout", "--relaxng", schema, "-"], input=known,
                    text=True, capture_output=True)
                self.assertEqual(done.returncode, 0, f"{agent}: {schema}: {done.stderr}")
            done = subprocess.run(
                ["xmllint", "--noout", "--valid", "-"], input=text, text=True,
                capture_output=True, cwd="/usr/share/resource-agents")
            self.assertEqual(done.returncode, 0, f"{agent}: DTD: {done.stderr}")

    def test_an_unknown_parameter_is_refused_by_name(self):
        self.assert_refused(
            self.create("db", "ocf:gaussha:opengauss", *DATABASE, "datadri=/x"), "datadri")
        self.assert_refused(
            self.create("vip", "ocf:gaussha:vip", "ip=10.99.0.100", "netmask=24"), "netmask")

    def test_a_missing_parameter_is_refused_by_name(self):
        self.assert_refused(self.create("db", "ocf:gaussha:opengauss"), "datadir")
        self.assert_refused(self.create("vip", "ocf:gaussha:vip", "nic=eth0"), "ip")

    def test_a_senseless_value_is_refused_with_a_sentence_that_names_the_parameter(self):
        for agent, options, word in (
                ("opengauss", [*DATABASE, "port=many"], "port"),
                ("opengauss", [*DATABASE, "port=70000"], "port"),
                ("opengauss", ["datadir=relative/path"], "datadir"),
                ("opengauss", [*DATABASE, "sync_standbys=99"], "sync_standbys"),
                ("opengauss", [*DATABASE, "sync_acks=3"], "sync_acks"),
                ("vip", ["ip=10.99.0.300"], "ip"),
                ("vip", ["ip=10.99.0.100", "cidr_netmask=40"], "cidr_netmask")):
            done = self.create(
                "r", f"ocf:gaussha:{agent}", *options, "--agent-validation")
            self.assert_refused(done, word)

    def set_nodelist(self, nodes, change):
        """change(text of corosync.conf) is what these nodes have from now on."""
        text = change(self.n1("cat", COROSYNC_CONF, check=True).stdout)
        for node in nodes:
            self.lab.exec_(node, "sh", "-c", f"cat >{COROSYNC_CONF}", stdin=text, check=True)
        self.n1("corosync-cfgtool", "-R", check=True)

    def test_the_id_of_a_removed_node_is_free_for_a_node_of_another_name(self):
        """As after `pcs cluster node remove`, whose request to Pacemaker's controllers
        is often lost: they still know the node."""
        self.lab.power_off("n3")
        self.lab.wait_until(lambda: "3 n3 lost" in self.n1("crm_node", "--list").stdout, 30,
                            "n3 is lost")
        # A new coordinator writes all nodes that it knows into the CIB.
        self.lab.wait_until(
            lambda: sorted(self.lab.online("n1")) == ["n1", "n2"] and any(
                "S_IDLE" in self.n1("crmadmin", "--status", node).stdout for node in ("n1", "n2")),
            60, "the coordinator has dealt with the loss")
        entry = NODE_3.search(self.n1("cat", COROSYNC_CONF, check=True).stdout)[0]
        self.set_nodelist(("n1", "n2"), lambda text: text.replace(entry, ""))
        self.n1("cibadmin", "--delete", "--force", "--xpath",
                "/cib/configuration/nodes/node[@uname='n3']", check=True)
        for node in ("n1", "n2"):
            self.lab.wait_until(
                lambda node=node: "n3" not in self.lab.exec_(node, "crm_node", "--list").stdout,
                30, f"the controller of {node} forgets n3")
        self.lab.power_on("n3", services=False)
        self.set_nodelist(("n1", "n2", "n3"), lambda text: text.replace(
            "nodelist {\n", "nodelist {\n" + entry.replace("name: n3", "name: n4")))
        self.lab.start_services(["n3"])
        self.lab.wait_until(lambda: "n4" in self.lab.online("n1"), 30, "n4 is online")

    def test_ocf_tester_accepts_the_vip_agent(self):
        done = self.n1("ocf-tester", "-n", "vip", "-o", "ip=10.99.0.77", "-o",
                       "cidr_netmask=24", "/usr/lib/ocf/resource.d/gaussha/vip")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("passed all tests", done.stdout)
