# SPDX-License-Identifier: GPL-2.0-or-later
"""The faults of two regions with equally many nodes; faults.py has those of nodes.

A takeover is not among them: it may lose commits, which the checker never excuses."""
from tests.cluster.chaos.faults import Fault, Links, Network, Switchover


def region_of(lab, node):
    """The nodes of this node's region."""
    nodes = lab.nodes()
    half = len(nodes) // 2
    return nodes[:half] if node in nodes[:half] else nodes[half:]


class RegionsApart(Links):
    word, fences = "regions apart", False

    def cuts(self):
        own = region_of(self.lab, self.node)
        self.detail = "both ways"
        for one in own:
            for other in self.others():
                if other not in own:
                    yield {"a": one, "b": other}


class RegionOff(Fault):
    word = "region off"

    def strike(self):
        self.detail = " ".join(region_of(self.lab, self.node))
        for node in region_of(self.lab, self.node):
            self.lab.power_off(node)

    def holds(self, node):
        return node in region_of(self.lab, self.node)


class RegionFar(Network):
    """A round trip to the other region takes 50 ms."""
    word = "region far"

    def choose(self):
        self.effects = {("delay", node, "service"): 25 for node in region_of(self.lab, self.node)}

    def harms(self, _nodes):
        return False


class RegionSwitch(Switchover):
    word, command = "region switch", ("region", "switch", "--yes")


WEIGHTS = {RegionSwitch: 35, RegionsApart: 15, RegionOff: 8, RegionFar: 8}
BY_NAME = {kind.__name__: kind for kind in WEIGHTS}
