# SPDX-License-Identifier: GPL-2.0-or-later
"""Two regions of three nodes as the arena.  It answers for the one that leads."""
import dataclasses

from tests.chaos.arena import DISK_MB, Arena
from tests.harness import database
from tests.harness.regions import VIPS, Regions
from tests.harness.stage import LabError, REJOIN_S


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

    def status(self, names=None):
        """Of the region that leads, with the troubles of both."""
        if names:
            return super().status(names)
        leading = self.leading()
        own, other = (self.status(self.nodes[one]) for one in (leading, self.other(leading)))
        return dataclasses.replace(own, **{
            name: getattr(own, name) + getattr(other, name)
            for name in ("online", "unclean", "troubled", "failures")})

    def is_whole(self):
        try:
            leading = self.leading()
            return (len(self.status().online) == self.count and self.served() is not None
                    and self.is_protected(leading) and self.is_following(self.other(leading))
                    and database.streaming(self.lab, self.served()) >= {
                        self.region(self.other(leading))["head"]})
        except LabError:
            return False

    def wait_whole(self, timeout=REJOIN_S):
        return self.wait(self.is_whole, timeout, "a region leads, and the other one follows")
