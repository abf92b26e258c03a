# SPDX-License-Identifier: GPL-2.0-or-later
"""The pages that install a cluster and those of daily work, followed to the letter
in the lab: their own commands on the nodes that they name, and what they say will be
seen.

The nodes are as a new host is: no corosync.conf, no CIB, no key, nothing runs.
"""
import contextlib
import unittest

import pytest

from tests.harness import database
from tests.lab.cluster import Lab
from tests.cluster.pages.reader import INSTALL, PREPARE, Reader, blocks_of
from tests.cluster.pages.substitutions import Substitutions

pytestmark = pytest.mark.release


# The pages whose commands are typed here.
PAGES = (INSTALL, "clients.md", "daily-work.md", "upgrade.md", "nodes.md", "backups.md")
# test_life_cycle.py types these sections of daily-work.md.
NEW_ADDRESSES = ("Change the nodes' addresses", "Change the virtual IP")
# These sections of upgrade.md need a second release, which tests/cluster/upgrade has.
NEW_RELEASE = ("Upgrade openGauss", "Apply the upgrade", "Commit the upgrade", "Undo the upgrade")


class QuickStarts(unittest.TestCase):
    def new_reader(self, count, used=None):
        reader = Reader(Lab())
        self.addCleanup(reader.lab.down)
        reader.bare(count, used)
        return reader

    @contextlib.contextmanager
    def running_on(self, reader, node):
        """The node's server is neither stopped nor restarted meanwhile."""
        started = f"head -n 1 {database.DATADIR}/postmaster.pid"
        pid = reader.type_(node, "root", started).stdout
        yield
        self.assertEqual(reader.type_(node, "root", started).stdout, pid)
        self.assertEqual(reader.type_(node, "root", f"kill -0 {int(pid)}").returncode, 0)

    def test_a_pair_is_adopted_gets_its_resources_by_hand_and_outlives_the_removal_of_gaussha(self):
        reader = self.new_reader(2)
        reader.follow_page(INSTALL, "Create the database")
        with self.running_on(reader, "n1"):
            reader.follow_page(INSTALL, PREPARE)
            reader.follow_page(INSTALL, "Set up Corosync")
            reader.follow_page(INSTALL, "Adopt a running database")
        # The section ends with an undo, which leaves these two.
        done = reader.type_("n1", "root", "pcs resource delete vip && pcs stonith delete fence")
        self.assertEqual(done.returncode, 0, done.stderr)
        reader.follow_page(INSTALL, "Create the resources", "Try a failover")
        reader.see_whole(2)
        reader.follow_page(INSTALL, "3. Check it", "4. Use it")
        reader.follow_page("daily-work.md", "Switch off the gateway")
        with self.running_on(reader, reader.primary()):
            reader.follow_page(INSTALL, "Release the database", "Delete the cluster",
                               "Remove the package")

    def test_three_nodes_are_set_up_by_hand_and_go_through_the_daily_work(self):
        reader = self.new_reader(4, used=3)
        reader.install_by_hand()
        reader.follow_page(INSTALL, "3. Check it")
        reader.follow_sections("clients.md")
        reader.follow_sections("daily-work.md", but=NEW_ADDRESSES)
        reader.follow_sections("upgrade.md", but=NEW_RELEASE)
        reader.see_whole(3)
        reader.lose("n3")
        reader.follow_page("nodes.md", "Replace a lost node")
        reader.see_whole(3)
        reader.follow_page("nodes.md", "Remove a node")
        reader.see_whole(2)
        reader.follow_page("nodes.md", "Add a node")
        reader.see_whole(3)

    @pytest.mark.quick
    def test_every_substitution_is_of_a_command_that_a_page_has(self):
        substitutions = Substitutions()
        for name in PAGES:
            for block in blocks_of(name):
                for command in block.commands:
                    substitutions.of(command)
        self.assertEqual(substitutions.unused(), [])
