# SPDX-License-Identifier: GPL-2.0-or-later
"""Two regions of three nodes as the arena.  It answers for the one that leads."""
import dataclasses

from tests.cluster.chaos.arena import DISK_MB, Arena
from tests.harness import database
from tests.harness.regions import VIPS, Regions
from tests.harness.stage import LabError


class RegionArena(Regions, Arena):
    addresses = tuple(VIPS.values())
    ends_with_survival = False
    has_pool = False    # no node takes a lost region's address, so nothing resets its connections

    def __init__(self, name, nodes, synchronous=2):
        super().__init__(name, nodes)
        self.synchronous = synchronous
        # With one node missing, both regions have a majority and reach each other.
        self.needed = nodes - 1

    def set_up(self):
        super().set_up(disk_mb=DISK_MB)
        self.introduce()
        self.command("south", "follow")
        self.wait_pair("north")

    def one_node_per_cluster(self):
        return [nodes[0] for nodes in self.nodes.values()]

    def status(self, names=None):
        """Of the region that leads, with the problems of both."""
        if names:
            return super().status(names)
        leading = self.leading()
        own, other = (self.status(self.nodes[one]) for one in (leading, self.other(leading)))
        return dataclasses.replace(own, **{
            name: getattr(own, name) + getattr(other, name)
            for name in ("online", "unclean", "unhealthy", "failures")})

    def is_whole(self, *absent):
        assert not absent, "the nodes of regions do not change"
        if not all(map(self.has_running_server, self.names)):
            return False
        try:
            leading = self.leading()
            return (len(self.status().online) == self.count and self.served() is not None
                    and self.is_protected(leading) and self.is_following(self.other(leading))
                    and database.streaming(self.lab, self.served()) >= {
                        self.region(self.other(leading))["head"]})
        except LabError:
            return False
