# SPDX-License-Identifier: GPL-2.0-or-later
"""Two regions, with a client that writes.

REGION_NODES=6 makes them three and three; ROUNDS=10 repeats switches and losses.  What
depends only on the keepers is tested in tests/unit/simulated/test_regions.c."""
import base64
import json
import os
import re

import pytest

from tests.harness import database, speed
from tests.harness.healing import HALF_BUILT
from tests.harness.region_case import RegionCase
from tests.harness.regions import KEY, VIPS
from tests.harness.stage import CALM_MS, now_ms
from tests.lab.cluster import address

pytestmark = pytest.mark.rotating

ROUNDS = int(os.environ.get("ROUNDS", "1"))
KEPT = re.compile(r"(n\d): its former data is kept in (\S+) until you delete it")


class TwoRegions(RegionCase):
    NODES = int(os.environ.get("REGION_NODES", "4"))

    @classmethod
    def setUpClass(cls):
        cls.make_stage(cls.NODES)
        cls.stage.set_up()
        cls.before_attaching()
        cls.stage.introduce()
        cls.attached = cls.stage.command("south", "follow")

    @classmethod
    def before_attaching(cls):
        """The clusters know nothing of each other."""

    def setUp(self):
        self.lab.heal()
        self.stage.boot(*self.stage.nodes)
        self.stage.wait(lambda: any(self.stage.region(one).get("leads") for one in VIPS), 60,
                        "a region leads")
        self.settle(self.stage.leading())
        self.delete_copies()
        self.addCleanup(self.stage.drop_writer)
        self.stage.begin_writing(self.stage.hosts)

    def head(self, region):
        return self.stage.region(region)["head"]

    def said(self, region, *words):
        said = self.stage.gaussha(region, *words)
        return " ".join((said.stdout + said.stderr).split())

    def assert_refused(self, region, words, sentence):
        said = self.stage.gaussha(region, *words)
        self.assertEqual(said.returncode, 1)
        self.assertIn(sentence, " ".join(said.stderr.split()))

    def assert_nothing_lost(self, name, begun):
        judged = self.stage.verdict(self.stage.answered(name, begun))
        self.assertEqual(judged["violations"], [])
        print(f"{name}: clients waited {judged['silence_s']:.1f} s")
        return judged["silence_s"]

    def limit(self, seconds, most, what):
        """A slow round does not end the series."""
        with self.subTest():
            speed.limit(seconds, most, f"{what} at load {os.getloadavg()[0]:.0f}")

    def assert_row_arrives(self):
        mark = str(now_ms())
        database.sql(self.lab, self.head(self.first), "create table if not exists mark (a bigint)",
                     f"insert into mark values ({mark})")
        for node in filter(self.lab.is_on, self.stage.nodes[self.second]):
            self.stage.wait(lambda node=node: self.last_mark(node) == mark, 30,
                            f"{node} has the new row")
        return mark

    def last_mark(self, node):
        if database.sql(self.lab, node, "select 1 from pg_class where relname = 'mark'"):
            return database.sql(self.lab, node, "select max(a) from mark")
        return ""

    def health(self, node, path):
        return self.lab.exec_(node, "gaussha", "health",
                              stdin=f"GET {path} HTTP/1.0\r\n\r\n").stdout.split()[1]

    def take_over(self, region):
        """Returns what the command said."""
        begun = now_ms()
        said = self.stage.command(region, "takeover")
        self.stage.wait(lambda: self.stage.writers(region), 30, f"{region} acknowledges commits")
        self.limit((now_ms() - begun) / 1000, 10, "takeover")
        return said

    def come_back(self, region):
        """Returns the copies, by node, and deletes them."""
        self.stage.wait(lambda: self.stage.region(region).get("stance") == "replaced", 60,
                        f"{region} knows that it was replaced")
        kept = dict(KEPT.findall(self.stage.command(region, "follow")))
        for node, path in kept.items():
            self.lab.exec_(node, "test", "-s", f"{path}/global/pg_control", check=True)
            self.lab.exec_(node, "rm", "-r", path, check=True)
        self.settle(self.stage.other(region))
        return kept

    def delete_copies(self):
        for node in self.stage.names:
            self.lab.exec_(node, "sh", "-ec", f"rm -rf {database.DATADIR}.before-*", check=True)

    def separate_and_introduce(self):
        """Afterwards both regions lead.  Returns the primary of the second one."""
        leader = self.head(self.second)
        for region, nodes in self.stage.nodes.items():
            self.lab.exec_(nodes[0], "pcs", "resource", "update", "db", "regions=", check=True)
            self.stage.wait(lambda nodes=nodes: not any(
                "region" in self.stage.keeper(node) for node in nodes), 30, f"{region} is alone")
            self.assert_refused(region, ["region", "switch"], "db has no second region")
        self.stage.cut()
        self.assertIn("promote --force makes it independent", self.said(self.second, "status"))
        self.assertEqual(self.stage.writers(), [self.stage.keeper(
            self.stage.live(self.first))["record"]["primary"]["name"]])
        self.lab.exec_(leader, "gaussha", "promote", "--force", leader, "--yes", check=True)
        self.stage.wait(lambda: len(self.stage.writers()) == 2, 60, "both clusters write")
        self.lab.heal()
        self.stage.introduce()
        self.assertIn("both regions lead", self.said(self.first, "check", "--local"))
        self.stage.never(lambda: len(self.stage.writers()) != 2, 3, "a primary was stopped")
        return leader


class Attached(TwoRegions):
    """The same region leads throughout."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.stage.pause_ms = CALM_MS

    @classmethod
    def before_attaching(cls):
        """The parameter is set before there is a key."""
        stage = cls.stage
        for region in stage.nodes:
            stage.update(region, f"regions={stage.parameter()}")
        stage.wait(lambda: all("is not trusted yet: this node does not have the regions' key"
                               in stage.warnings(node) for node in stage.names), 60,
                   "each node waits for the key")
        cls.keyless = (stage.warnings("n1"), stage.gaussha("south", "region", "follow", "--yes"),
                       cls.lab.exec_("n1", "cat", f"{database.DATADIR}/pg_hba.conf",
                                     f"{database.DATADIR}/postgresql.conf", check=True).stdout)

    def test_without_the_key_no_region_was_trusted_or_attached(self):
        warnings, follow, settings = self.keyless
        self.assertIn(f"fault: this node refuses all notices of the other region: {KEY} is missing",
                      warnings)
        self.assertEqual(follow.returncode, 1)
        self.assertIn("are not signed", " ".join(follow.stderr.split()))
        for node in self.stage.nodes["south"]:
            self.assertNotIn(address(node), settings)

    def test_the_follower_kept_its_own_data_and_shows_both_regions(self):
        self.assertEqual(sorted(dict(KEPT.findall(self.attached))), self.stage.nodes["south"])
        self.assert_row_arrives()
        self.stage.wait(lambda: not any(map(self.stage.warnings, self.stage.names)), 60,
                        "no node has a warning that another case caused")
        primary, leader = self.head(self.first), self.head(self.second)
        for region in VIPS:
            status = self.said(region, "status")
            self.assertIn(f"region {self.first}: leads, primary {primary}", status)
            self.assertRegex(status, rf"region {self.second}: follows, leader {leader}, "
                             r"(\d) of \1 nodes stream, lag \d s and \d+ bytes")
            metrics = self.said(region, "metrics")
            self.assertRegex(metrics, rf'region_leads{{database="db",\S*}} {int(region == self.first)}')
            self.assertRegex(metrics, r'region_lag_seconds{database="db",\S*} \d')
            self.assertNotRegex(self.said(region, "check", "--local"),
                                "region|packet filter has no")
        self.stage.wait(lambda: [leader] == [
            node for node in self.stage.names if self.health(node, "/standby-leader") == "200"],
            20, "only the leader is the standby leader")

    def test_all_nodes_have_one_name_and_count_one_standby_of_the_other_region(self):
        self.assertEqual(len({database.sql(self.lab, node, "show pgxc_node_name")
                              for node in self.stage.names}), 1)
        for region, nodes in self.stage.nodes.items():
            for node in nodes:
                entries = [database.sql(self.lab, node, f"show replconninfo{number}")
                           for number in range(1, self.NODES)]
                self.assertEqual([address(other) for other in self.stage.nodes[self.stage.other(region)][1:]],
                                 [re.search(r"remotehost=(\S+)", entry)[1] for entry in entries
                                  if "iscascade=true" in entry])

    def test_no_unsigned_notice_replaces_the_leading_region(self):
        primary, turn = self.head(self.first), self.stage.region(self.first)["turn"]
        with self.stage.posting(self.second,
                                f"1 {self.second} 0 {turn + 3} 0 0 0 0 2 1 . . 0 0 0 0"):
            self.stage.wait(lambda: "is not signed, and is refused" in self.stage.warnings(primary)
                            or not self.stage.region(self.first)["leads"], 20, "it is read")
            self.assertEqual([self.stage.region(self.first)[key] for key in ("stance", "turn")],
                             ["leads", turn])
        self.assertEqual(self.stage.writers(), [primary])

    def assert_fault(self, node, sentence):
        """In the node's status, and in its check."""
        def status():
            return " ".join(self.lab.exec_(node, "gaussha", "status").stdout.split())
        self.stage.wait(lambda: sentence in status(), 30, f"the status of {node} has: {sentence}")
        found = json.loads(
            self.lab.exec_(node, "gaussha", "check", "--local", "--json").stdout)["findings"]
        # The warning that the other region is silent may quote the sentence as its cause.
        self.assertEqual([one["severity"] for one in found
                          if sentence in one["sentence"]].count("fault"), 1, found)

    def await_hearing(self):
        self.stage.wait(lambda: all(self.stage.keeper(node).get("region", {}).get("other_answers")
                                    for node in self.stage.names), 30, "all nodes hear")

    def test_only_the_same_secret_key_is_accepted(self):
        primary, key = self.head(self.first), self.stage.make_key("n1")
        standby, = [node for node in self.stage.nodes[self.first] if node != primary][:1]
        begun = now_ms()
        self.addCleanup(self.await_hearing)
        for node in (primary, standby):
            self.addCleanup(self.stage.copy_key, node, key)
        self.lab.exec_(standby, "chmod", "644", KEY, check=True)
        self.stage.copy_key(primary, base64.b64encode(os.urandom(32)).decode())
        self.assert_fault(standby, f"{KEY} is open to other users than root (mode 0644)")
        self.assert_fault(primary, "is signed with a different key, and is refused")
        self.assert_nothing_lost("keys", begun)
        self.assertEqual(self.stage.writers(), [primary])

    def test_the_weaker_filter_of_a_region_is_a_fault_and_its_new_node_not_trusted(self):
        primary, newcomer = self.head(self.first), address("n9")
        self.stage.update(self.second, "local_access=all")
        self.assert_fault(primary, f"the packet filter of the region {self.second} is weaker")
        self.stage.update(self.first, f"regions={self.stage.parameter(**{self.second: ['n9']})}")
        self.stage.wait(lambda: f"{newcomer} of the other region is not trusted yet: its packet "
                        "filter is weaker" in self.stage.warnings(primary), 30, "it is withheld")
        for name in ("pg_hba.conf", "postgresql.conf"):
            self.assertNotIn(newcomer, self.lab.exec_(
                primary, "cat", f"{database.DATADIR}/{name}", check=True).stdout)
        self.stage.update(self.first, f"regions={self.stage.parameter()}")
        self.stage.wait(lambda: all(self.stage.keeper(node)["region"]["other"].get("nodes")
                                    and newcomer not in self.stage.warnings(node)
                                    for node in self.stage.nodes[self.first]), 30, "it is gone")
        self.stage.update(self.second, "local_access=owner")
        self.stage.wait(lambda: self.stage.region(self.first)["other"].get("filter") == "owner",
                        30, "the filter is known again")

    def test_trust_waits_for_the_rules_of_the_node(self):
        node, other = self.head(self.first), address(self.stage.nodes[self.second][0])
        hba = f"{database.DATADIR}/pg_hba.conf"

        def is_trusted():
            return f"{other}/" in self.lab.exec_(node, "cat", hba, check=True).stdout
        self.assertTrue(is_trusted())
        nft = self.lab.exec_(node, "which", "nft", check=True).stdout.strip()
        self.lab.exec_(node, "mount", "--bind", "/bin/false", nft, check=True)
        try:
            self.lab.exec_(node, "systemctl", "restart", "gausshad", check=True)
            self.lab.exec_(node, "sed", "-i", f"\\|{other}/|d", hba, user=database.OWNER, check=True)
            self.stage.wait(lambda: is_trusted() or "is not trusted yet: this node's packet filter"
                            in self.stage.warnings(node), 30, "the keeper has seen the missing rules")
            self.assertFalse(is_trusted())
        finally:
            self.lab.unmount(node, nft)
        self.stage.wait(is_trusted, 40, "the line is back with the rules")

    def test_commands_in_the_wrong_region_are_refused(self):
        self.assert_refused(self.second, ["region", "switch"], "this region does not lead")
        self.assert_refused(self.second, ["region", "takeover", "--yes"], "has a primary")
        self.assert_refused(self.second, ["promote", "--force", self.head(self.second), "--yes"],
                            "this region does not lead")
        self.assert_refused(self.first, ["region", "follow", "--yes"], "only this region leads")
        self.assertEqual(self.stage.writers(), [self.head(self.first)])

    @pytest.mark.release
    def test_a_leader_that_is_ahead_of_a_new_primary_follows_it_by_itself(self):
        self.assert_row_arrives()
        old, leader, begun = self.head(self.first), self.head(self.second), now_ms()
        self.lab.split([old], set(self.stage.nodes[self.first]) - {old}, net="service")
        unacknowledged = str(now_ms())
        database.sql(self.lab, old, "set synchronous_commit = local",
                     f"insert into mark values ({unacknowledged})")
        self.stage.wait(lambda: self.last_mark(leader) == unacknowledged, 30, "the leader is ahead")
        self.lab.exec_(old, "kill", "-KILL", self.stage.postmaster(old), check=True)
        self.stage.wait(lambda: self.head(self.first) not in ("", old), 30, "a new primary")
        self.lab.heal()
        self.assert_nothing_lost("failover", begun)
        self.settle(self.first)
        self.assert_row_arrives()
        for node in self.stage.names:
            self.assertEqual(database.sql(
                self.lab, node, f"select count(*) from mark where a = {unacknowledged}"), "0")

    @pytest.mark.release
    def test_nodes_of_the_following_region_are_restarted_and_rebuilt(self):
        self.lab.exec_(self.head(self.second), "gaussha", "restart", "--all", timeout=180,
                       check=True)
        for node in self.stage.nodes[self.second]:
            self.settle(self.first)
            self.lab.exec_(node, "gaussha", "rebuild", node, timeout=180, check=True)
        self.settle(self.first)
        self.assert_row_arrives()

    @pytest.mark.release
    def test_another_node_replaces_a_leader_that_dies(self):
        old = self.head(self.second)
        if len(self.stage.nodes[self.second]) == 2:
            # A pair without a quorum device has no majority when one node is off.
            self.lab.exec_(old, "pcs", "node", "standby", check=True)
        else:
            self.lab.power_off(old)
        try:
            self.stage.wait(lambda: (head := self.head(self.second)) != old
                            and self.stage.roles(self.second).get(head) == "Standby", 30,
                            "another leader streams")
        finally:
            self.lab.power_on(old)
            self.lab.exec_(self.head(self.second) or old, "pcs", "node", "unstandby", old)
        self.settle(self.first)
        self.assertNotEqual(self.head(self.second), old)
        self.assert_row_arrives()
        self.stage.wait(lambda: not database.sql(
            self.lab, self.head(self.first), "select slot_name from pg_get_replication_slots() "
            "where not active"), 90, "the slot of the former leader keeps no WAL")


class Switch(TwoRegions):
    """Switches, takeovers and separations.  Either region may lead when a case begins."""

    def switch(self):
        begun = now_ms()
        self.assertIn(f"{self.second} leads", self.stage.command(self.first, "switch"))
        waited = self.assert_nothing_lost("switch", begun)
        self.settle(self.second)
        return waited

    @pytest.mark.smoke
    @pytest.mark.speed
    def test_a_switch_to_and_fro_loses_nothing(self):
        for _ in range(2 * ROUNDS):
            # A real server may be built without optimization, and is slow to shut down.
            self.limit(self.switch(), 5 if database.is_double(self.lab) else 10, "clients' wait")
        self.assert_row_arrives()

    @pytest.mark.release
    def test_a_switch_over_a_slow_link_loses_nothing(self):
        for node in self.stage.nodes["south"]:
            self.lab.delay(node, 25, net="service")
        self.switch()

    @pytest.mark.speed
    def test_a_lost_region_is_replaced_does_not_write_after_its_boot_and_keeps_a_copy(self):
        for _ in range(ROUNDS):
            lost, heir, old = self.first, self.second, self.head(self.first)
            mark = self.assert_row_arrives()
            self.stage.cut()
            database.sql(self.lab, old, f"insert into mark values ({now_ms()})")
            self.stage.off(lost)
            self.assertRegex(self.take_over(heir),
                             r"All commits up to \d.* are here. Later ones may be lost: at least \d+ ")
            self.assertEqual(self.last_mark(self.head(heir)), mark)
            self.stage.boot(lost)
            self.stage.wait(lambda lost=lost: len(self.stage.roles(lost)) > 1 and
                            "may have taken over" in self.said(lost, "status"), 60,
                            f"{lost} says why it waits")
            self.stage.never(lambda heir=heir: self.stage.writers() != [self.head(heir)], 4,
                             "not only the new primary writes")
            self.lab.heal()
            self.assertIn(old, self.come_back(lost))

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_leader_that_returns_as_a_cascade_brings_its_commits_to_a_takeover(self):
        lost, heir, old = self.first, self.second, self.head(self.second)
        others = set(self.stage.nodes[heir]) - {old}
        mark = str(int(self.assert_row_arrives()) + 1)
        self.lab.split(others, [old, *self.stage.nodes[lost]], net="service")
        database.sql(self.lab, self.head(lost), f"insert into mark values ({mark})")
        self.stage.wait(lambda: self.last_mark(old) == mark, 30, "only the leader has the row")
        self.stage.off(lost)
        self.lab.exec_(old, "pcs", "node", "standby", check=True)
        self.stage.wait(lambda: self.head(heir) in others, 60, "another leader")
        self.lab.heal()
        self.lab.exec_(old, "pcs", "node", "unstandby", check=True)
        self.stage.wait(lambda: self.head(heir) == old and self.stage.gaussha(
            heir, "region", "takeover", "--dry-run").returncode == 0, 90, f"{old} can take over")
        self.take_over(heir)
        self.assertEqual(self.last_mark(self.head(heir)), mark)
        self.stage.boot(lost)
        self.come_back(lost)

    @pytest.mark.speed
    @pytest.mark.release
    def test_data_that_cannot_be_kept_is_overwritten_only_on_request(self):
        lost, heir, parent = self.first, self.second, os.path.dirname(database.DATADIR)
        self.stage.cut()
        self.take_over(heir)
        self.lab.heal()

        def has_leader():
            """The region has none while its old primary restarts."""
            roles, region = self.stage.roles(lost), self.stage.region(lost)
            return (region.get("stance") == "replaced" and region["head"] in roles
                    and "Primary" not in roles.values())
        self.stage.wait(has_leader, 60, f"{lost} has a leader")
        leader = self.head(lost)
        self.lab.exec_(leader, "chmod", "500", parent, check=True)
        self.assertIn(f"{leader}: no copy can be kept",
                      self.said(lost, "region", "follow", "--yes", "--timeout", "15"))
        self.lab.exec_(leader, "test", "-s", f"{database.DATADIR}/global/pg_control", check=True)
        self.lab.exec_(leader, "gaussha", "rebuild", leader, timeout=180, check=True)
        self.lab.exec_(leader, "chmod", "700", parent, check=True)
        self.settle(heir)

    @pytest.mark.release
    def test_with_the_link_cut_a_failover_does_not_wait_and_nothing_else_is_promoted(self):
        self.stage.cut()
        self.stage.wait(lambda: not self.stage.region(self.first)["other_answers"], 20,
                        "the other region is missed")
        self.assert_refused(self.first, ["region", "switch"], "does not answer")
        self.assertIn("the other region does not answer", self.said(self.first, "check", "--local"))
        old, begun = self.head(self.first), now_ms()
        self.lab.exec_(old, "kill", "-KILL", self.stage.postmaster(old), check=True)
        self.stage.wait(lambda: self.head(self.first) not in ("", old), 30, "a new primary")
        self.assert_nothing_lost("failover", begun)
        self.assertEqual(self.stage.writers(), [self.head(self.first)])
        self.lab.heal()
        self.settle(self.first)
        self.assert_row_arrives()

    @pytest.mark.release
    def test_separated_both_clusters_write_until_one_follows_again(self):
        self.separate_and_introduce()
        self.stage.command(self.second, "follow")
        self.settle(self.first)
        self.assert_row_arrives()

    @pytest.mark.release
    def test_a_region_without_data_confirms_the_one_that_has_booted(self):
        begun = now_ms()
        self.stage.off(self.first)
        for node in self.stage.nodes[self.second]:
            self.lab.exec_(node, "touch", HALF_BUILT, user=database.OWNER, check=True)
        self.stage.off(self.second)
        self.stage.boot(*self.stage.nodes)
        self.settle(self.first)
        self.assert_nothing_lost("boot beside a region without data", begun)
        self.assert_row_arrives()

    @pytest.mark.speed
    @pytest.mark.release
    def test_booted_alone_the_leading_region_waits_for_a_takeover(self):
        begun = now_ms()
        for region in VIPS:
            self.stage.off(region)
        self.stage.boot(self.first)
        self.stage.wait(lambda: len(self.stage.roles(self.first)) > 1 and
                        "may have taken over" in self.said(self.first, "status"), 60,
                        "it says why it waits")
        self.assertEqual(self.stage.writers(), [])
        self.assertIn("has all of its own commits", self.take_over(self.first))
        self.assert_nothing_lost("boot alone", begun)
        self.stage.boot(self.second)
        self.settle(self.first)
