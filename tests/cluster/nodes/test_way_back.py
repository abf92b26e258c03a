# SPDX-License-Identifier: GPL-2.0-or-later
"""After gaussha survive, remove and replace, the manual's commands lead to a cluster that
survives the loss of its primary.  Former nodes and their records do no harm.

tests/unit/simulated/test_changes.c has servers from another cluster, and lost nodes that return
after new ones have got all their ids.  test_grow.py has the survivor of a pair."""
import contextlib
import re
import subprocess
import unittest

import pytest

from tests.harness import database, new_hosts
from tests.harness.created import CREATE_S, Saved
from tests.harness.stage import LabError, now_ms
from tests.lab.cluster import address

pytestmark = [pytest.mark.release, pytest.mark.timeout(1800)]

APPLY = ("--apply", "--yes")
TAKEN_OUT = "taken out of the cluster"
WAIT_S = 180
PAUSE_MS = 200


class WayBack(unittest.TestCase):
    def begin(self, hosts, members):
        """Returns the primary and its standbys.  The other hosts are prepared."""
        self.stage = stage = self.enterContext(Saved(members, hosts - members))
        self.lab, stage.pause_ms = stage.lab, PAUSE_MS
        stage.set_up()
        new_hosts.prepare(self.lab, self.lab.nodes()[members:])
        primary = stage.need_primary()
        return primary, *(node for node in stage.names if node != primary)

    def expect(self, *nodes):
        self.stage.names, self.stage.count = sorted(nodes), len(nodes)

    def on(self, node, *words):
        return self.lab.exec_(node, *words, timeout=CREATE_S, check=True).stdout

    def says(self, node, *words):
        done = self.lab.exec_(node, "gaussha", *words, timeout=CREATE_S)
        return " ".join((done.stdout + done.stderr).split())

    def wait_status(self, node, words):
        self.stage.wait(lambda: words in self.says(node, "status"), WAIT_S, f"{node} says: {words}")

    def is_primary(self, node):
        try:
            return database.sql(self.lab, node, "select pg_is_in_recovery()").strip() == "f"
        except (LabError, subprocess.TimeoutExpired):
            return False

    def survive(self, *left):
        """All nodes lose power, and only these return."""
        self.stage.wait(self.stage.all_standbys_count, WAIT_S, "all standbys count")
        self.stage.begin_writing()
        for node in self.stage.names:
            self.lab.power_off(node)
        for node in left:
            self.lab.power_on(node)
        self.expect(*left)
        self.wait_status(left[0], "run gaussha survive")
        self.stage.wait(lambda: "Current DC: n" in self.lab.exec_(left[0], "crm_mon", "-1").stdout,
                        WAIT_S, "Pacemaker runs")
        # It has never seen the other nodes, and cannot fence them.
        self.assertIn("UNCLEAN", self.on(left[0], "crm_mon", "-1"))
        self.lab.exec_(left[0], "gaussha", "survive", "--yes", timeout=150, check=True)
        self.stage.wait_answer(now_ms(), 30)
        self.stage.drop_writer()
        self.stage.wait_server(lambda node: node in left, "a survivor serves")
        self.assertNotIn("UNCLEAN", self.on(left[0], "crm_mon", "-1"))

    def assert_no_advice_to_trust(self, left, lost):
        self.stage.wait(lambda: address(lost) not in self.on(left, "cat", f"{database.DATADIR}/pg_hba.conf"),
                        WAIT_S, "the lost node is no longer trusted")
        self.stage.wait(lambda: address(lost) not in self.says(left, "check", "--local"),
                        WAIT_S, "check does not mind its retained entry")

    @contextlib.contextmanager
    def undisturbed(self):
        primary = self.stage.wait_server(lambda _: True, "a primary serves")
        server = self.stage.postmaster(primary)
        if self.stage.writer is None:
            self.stage.begin_writing()
        yield
        self.stage.wait_answer(now_ms(), WAIT_S)
        self.assertEqual((self.stage.need_primary(), self.stage.postmaster(primary)),
                         (primary, server))

    def add(self, node):
        self.stage.gaussha(self.stage.names[0], "add", node, *APPLY)
        self.expect(*self.stage.names, node)

    def names_only_nodes(self, node):
        entries = self.on(node, "grep", "^replconninfo", f"{database.DATADIR}/postgresql.conf")
        return set(re.findall(r"remotehost=(\S+)", entries)) <= set(map(address, self.stage.names))

    def assert_failover(self):
        self.stage.wait_whole()
        self.stage.wait(lambda: all(map(self.names_only_nodes, self.stage.names)), WAIT_S,
                        "no replconninfo has a former node")
        self.wait_status(self.stage.need_primary(), "nothing would be lost")
        fault = self.stage.power_off()
        self.stage.end_writing()
        judged = self.stage.judge(fault)
        self.assertEqual((judged["lost"], judged["violations"]), (0, []))

    def assert_named(self, here, removed):
        sentence = f"the server at {address(removed)} was removed or replaced"
        self.wait_status(removed, TAKEN_OUT)
        named = re.search(r"goes on with (\w+)", self.says(removed, "status"))[1]
        self.assertIn(named, [*self.stage.names, "others"])
        self.wait_status(here, sentence)
        self.assertRegex(self.says(here, "check", "--local"), f"{sentence}.*pcs cluster destroy")
        self.assertFalse(self.is_primary(removed))

    def test_a_survivor_that_boots_last_prevails_and_becomes_a_pair(self):
        left, *lost = self.begin(hosts=3, members=3)
        self.survive(left)
        self.assert_no_advice_to_trust(left, lost[0])
        database.sql(self.lab, left, "create table since_the_loss (n int)")
        self.lab.power_off(left)
        for node in lost:
            self.lab.power_on(node)
        self.expect(*lost)
        self.stage.wait(self.stage.served, WAIT_S, "the lost nodes serve")
        self.stage.begin_writing()
        self.stage.wait_answer(now_ms() + 15000, WAIT_S)    # beyond the margins of decide_left_out()
        self.stage.drop_writer()
        self.lab.power_on(left)
        self.expect(left)
        for node in lost:
            self.assert_named(left, node)
        self.lab.power_off(lost[1])
        with self.undisturbed():
            self.on(lost[0], "pcs", "cluster", "destroy")
            new_hosts.prepare(self.lab, lost[:1])
            self.on(lost[0], "test", "-s", "/var/lib/gaussha/db.record.former")
            self.add(lost[0])
        self.assert_failover()
        database.sql(self.lab, lost[0], "select * from since_the_loss")

    def clone(self, original, copy):
        files = self.lab.popen(original, "tar", "-cP", database.DATADIR, "/var/lib/gaussha")
        database.finish("tar", {copy: self.lab.popen(copy, "tar", "-xP", stdin=files.stdout)}, WAIT_S)
        files.communicate()

    def digest(self, node, directory):
        return self.on(node, "sh", "-c", f"cd {directory} && cat global/pg_control pg_hba.conf base/*/* | md5sum")

    def test_a_node_is_replaced_by_a_clone_and_another_is_removed(self):
        primary, lost, removed = self.begin(hosts=4, members=3)
        self.clone(removed, "n4")
        cloned = self.digest("n4", database.DATADIR)
        with self.undisturbed():
            self.lab.power_off(lost)
            self.stage.wait(lambda: f"OFFLINE: [ {lost} ]" in self.on(primary, "crm_mon", "-1"),
                            WAIT_S, "the lost node is fenced")
            with self.stage.failing_fast(primary, lost):
                self.stage.gaussha(primary, "replace", lost, "n4", "--addr", address("n4"), *APPLY)
            self.lab.power_on(lost)
            self.assert_named(primary, lost)
            self.wait_status(primary, "n4: gaussha copy list")
            self.assertEqual(self.digest("n4", f"{database.DATADIR}.before-*"), cloned)
            self.assertNotIn("commits are lost", self.says(primary, "status"))
            self.on("n4", "test", "-s", "/var/lib/gaussha/db.record.former")
            self.assert_one_change_at_a_time(primary, "n4", removed)
            self.on(primary, "gaussha", "remove", removed, *APPLY)
            self.assert_ended_after_the_reload(primary)
            self.expect(primary, "n4")
        for words in (["status"], ["check", "--local"]):
            said = self.says(removed, *words)
            self.assertIn("this server belongs to no cluster", said)
            self.assertNotIn(TAKEN_OUT, said)
            self.assertNotIn("pcs cluster start", said)
        self.assertIn("this server belongs to no cluster", self.says(removed, "status", "--json"))
        self.assertNotIn('database="db"', self.on(removed, "gaussha", "metrics"))
        self.assert_failover()

    def assert_ended_after_the_reload(self, primary):
        """The new value is in force when the command ends."""
        log = "\n".join(self.lab.logs([primary]))
        *_, since_change = log.split('name="sync_standbys" value="1"')
        self.assertRegex(since_change, r"(?s)Result of reload-agent operation.*for db on \w+: promoted"
                                       r".*-- /cib/configuration/crm_config\S*gaussha_unfinished-add")

    def assert_one_change_at_a_time(self, one, other, node):
        undecided = self.lab.popen(one, "gaussha", "remove", node, "--apply", stdin=subprocess.PIPE)
        self.assertNotEqual(undecided.stdout.readline(), "")
        said = self.says(other, "remove", node, *APPLY)
        undecided.communicate("no\n")
        self.assertIn(f"runs on {one}: wait until it ends", said)

    def restart_after(self, commands):
        """Neither keeper then remembers a primary, by which they would decide themselves."""
        self.on("n1", "pcs", "cluster", "stop", "--all")
        for node, command in commands.items():
            self.on(node, "sh", "-ec", f"systemctl stop gausshad; cd /var/lib; {command}")
        self.on("n1", "pcs", "cluster", "start", "--all")

    def test_prepare_sets_aside_only_the_foreign_records(self):
        self.begin(hosts=2, members=2)
        # Without its rosters the pair becomes another cluster.
        self.restart_after({"n1": "rm gaussha/roster", "n2": "cp -a gaussha foreign; rm gaussha/roster"})
        self.wait_status("n1", "nothing would be lost")
        # pcs writes the key when it adds a server.
        self.restart_after({"n1": ":", "n2": "cp -a foreign/. gaussha; touch /etc/corosync/authkey"})
        for node in self.stage.names:
            self.wait_status(node, "records of different clusters")
        self.assertIn("gaussha prepare", self.says("n1", "check", "--local"))
        self.assertIn("nothing was done: this node's records are the cluster's", self.says("n1", "prepare"))
        self.on("n2", "gaussha", "prepare")
        self.on("n2", "test", "-s", "/var/lib/gaussha/db.record.former")
        self.on("n1", "test", "!", "-e", "/var/lib/gaussha/db.record.former")
        self.stage.wait_whole()
        self.wait_status("n1", "nothing would be lost")
