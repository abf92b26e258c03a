# SPDX-License-Identifier: GPL-2.0-or-later
"""One primary and eight standbys in two cities and three centres: nodes are lost,
and nobody does anything about it.  tests/unit/simulated/test_zones.c goes on until two are left."""
import time

import pytest

from tests.harness import database
from tests.harness.deployments import follow
from tests.harness.kept import Bed
from tests.harness.stage import BUSY_MS, now_ms

pytestmark = [pytest.mark.rotating, pytest.mark.alone]

ZONES = {"az1": ("n1", "n2", "n3", "n4"), "az2": ("n5", "n6", "n7"), "az3": ("n8", "n9")}
WANTED = {"az1": 1, "az2": 2}   # synchronous standbys, by the zones that are to have any
CASCADE = "n9"
REJOIN_ALL_S = 180              # five nodes at once on two cores


def zone_of(node):
    return next(zone for zone, nodes in ZONES.items() if node in nodes)


class OneAndEight(Bed):
    PAUSE_MS = BUSY_MS
    NODES = 9

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.make_cascaded(CASCADE, lambda: follow(cls.lab, "nine"))
        cls.lab.wait_until(cls.all_know_their_zone, 60, "every node's zone is known")

    @classmethod
    def all_know_their_zone(cls):
        return all(node["zone"] == zone_of(node["name"])
                   for node in cls.keepers.status("n1")["nodes"])

    def setUp(self):
        self.all_return()
        if self.stage.need_primary() != "n1":
            self.switch_over("n1")
            self.all_return()

    def all_return(self):
        """As a primary that everything streams from, but for the cascade."""
        for node in self.stage.names:
            self.lab.power_on(node)
        self.stage.wait_whole(REJOIN_ALL_S)
        self.wait_copies(self.stage.need_primary())

    def synchronous(self, primary):
        """Whom a commit waits for, by zone; None while the rule is changed."""
        rules = self.keepers.status(primary)["record"]["rules"]
        if len(rules) != 1:
            return None
        groups = [sorted(one["name"] for one in group["of"]) for group in rules[0]["groups"]]
        return {zone_of(names[0]): names for names in groups}

    def copies_are_right(self, primary):
        """Each zone has as many as it should have, or all that are left there."""
        found = self.synchronous(primary)
        if found is None:
            return False
        for zone, wanted in WANTED.items():
            here = [node for node in self.left() if node in ZONES[zone] and node != primary]
            names = found.get(zone, [])
            if not set(names) <= set(here) or len(names) != min(wanted, len(here)):
                return False
        return set(found) <= set(WANTED)

    def is_fed(self):
        """The cascade streams from a standby."""
        primary = self.stage.served()
        return CASCADE not in self.left() or any(
            database.feeds(self.lab, node, CASCADE)
            for node in self.left() if node not in (primary, CASCADE))

    def wait_copies(self, primary):
        self.lab.wait_until(lambda: self.copies_are_right(primary), 60,
                            f"with {primary} every zone that is to have a copy has it", 0.25)
        others = [node for node in self.left() if zone_of(node) in WANTED and node != primary]
        self.assertGreaterEqual(sum(map(len, self.synchronous(primary).values())),
                                min(2, len(others)))
        self.lab.wait_until(self.is_fed, 60, f"{CASCADE} follows a standby", 0.5)

    def test_three_of_nine_go_dark_one_after_the_other_and_the_primary_stays(self):
        """Each falls while corosync still forms the ring without the one before it,
        which takes longer than a lease lasts."""
        begun, primary = now_ms(), self.stage.need_primary()
        server = self.stage.postmaster(primary)
        for node in ("n7", "n8", "n2"):
            self.lab.power_off(node)
            time.sleep(1.1)     # less than corosync waits for those that are left
        fault = self.stage.settled("three of nine go dark", begun, primary)
        self.assert_nothing_lost(fault)
        self.assertEqual(self.stage.postmaster(primary), server)

    def wait_spare(self):
        """Who stays away is counted no more, so that one may be lost again."""
        node = self.stage.need_primary()
        self.lab.wait_until(lambda: self.keepers.status(node)["view"]["quorum"] < len(self.left()),
                            60, f"a majority is counted of the {len(self.left())} that are left",
                            0.25)

    def lose_the_primary(self):
        """Its power is cut; the next one serves, with its copies."""
        self.wait_spare()
        begun, old = now_ms(), self.stage.need_primary()
        near = [node for node in self.left() if zone_of(node) == zone_of(old) and node != old]
        self.lab.power_off(old)
        fault = self.stage.settled(f"{len(self.left())} left", begun, old,
                                   lambda new: new != old)
        self.assertIn(fault.new, near or ZONES["az2"])
        judged = self.assert_nothing_lost(fault)
        self.wait_copies(fault.new)
        print(f"{fault.name}: {old} -> {fault.new}, {judged['silence_s']:.2f} s without an "
              f"answer, synchronous are {self.synchronous(fault.new)}", flush=True)

    @pytest.mark.release
    def test_the_primarys_node_is_lost_until_five_are_left_and_all_return(self):
        """The nodes that never take over are off."""
        for node in ZONES["az3"]:
            self.lab.power_off(node)
        while len(self.left()) > 5:
            self.lose_the_primary()
        begun, primary = now_ms(), self.stage.need_primary()
        self.all_return()
        fault = self.stage.settled("all return", begun, primary)
        self.assertEqual(fault.new, primary)
        self.assert_nothing_lost(fault)
        self.assertEqual(self.stage.wait_no_complaint(), [])
