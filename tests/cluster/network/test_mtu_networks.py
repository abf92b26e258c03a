# SPDX-License-Identifier: GPL-2.0-or-later
"""Lost long packets in a pair and with five nodes, with other MTUs, and with Corosync's
default settings."""
import re

import pytest

from tests.harness import narrow
from tests.harness.pair_stage import PairStage
from tests.lab.switch import NETS, port

pytestmark = pytest.mark.rotating

# Collects the senders of the keepers' probes that are jumbo frames.
NOTE_PROBES = """table ip probes {
    set senders { type ipv4_addr; flags dynamic; }
    chain input {
        type filter hook input priority 0
        udp dport 5404 meta length > 8000 add @senders { ip saddr }
    }
}
"""


def set_interfaces(lab, node, *settings):
    for nic in ("eth0", "eth1"):
        lab.exec_(node, "ip", "link", "set", "dev", nic, *settings, check=True)


class Pair(narrow.Narrow):
    NODES, STAGE = 2, PairStage

    def test_the_primary_of_a_pair_serves_alone(self):
        self.lab.narrow(1400, self.standbys[0])
        self.send_long_message(self.primary)
        self.wait_switched_off(self.standbys[0])
        self.wait_named(self.primary, "1400 bytes are lost from and to n1")
        self.assert_primary_stayed()
        self.heal()


@pytest.mark.release
class Five(narrow.Narrow):
    NODES = 5

    def corosync_mtu(self, node):
        return [int(line.split()[-1]) for line in self.lab.logs([node])
                if "Global data MTU changed" in line][-1]

    def wait_probed_with_jumbo_frames(self, node):
        """Only the loss of a size that has passed before counts as a broken link."""
        def senders():
            return re.findall(r"\d+\.[\d.]+", self.lab.exec_(node, "nft", "list set ip probes senders",
                                                            check=True).stdout)
        self.lab.exec_(node, "nft", "-f", "-", stdin=NOTE_PROBES, check=True)
        self.stage.wait(lambda: len(senders()) == len(NETS) * (self.NODES - 1), narrow.WAIT_S,
                        f"every path to {node} has carried a jumbo frame")

    def test_a_node_that_loses_jumbo_frames_is_excluded(self):
        for node in self.stage.names:
            for net in NETS:
                self.lab.exec_("switch", "ip", "link", "set", port(node, net), "mtu", 9000, check=True)
        for node in self.stage.names:
            set_interfaces(self.lab, node, "mtu", 9000)
        self.stage.wait(lambda: self.corosync_mtu(self.primary) > 8000, 3 * narrow.WAIT_S,
                        "Corosync sends jumbo frames")
        node = self.standbys[1]
        self.wait_probed_with_jumbo_frames(node)
        self.lab.narrow(1500, "all", node, one_way=True)
        self.send_long_message(self.primary)
        self.wait_switched_off(node)
        self.wait_named(self.primary, f"1500 bytes are lost to {node}")
        self.assert_primary_stayed()
        self.assertEqual(len(self.stage.status().online), 4)


class Passive(narrow.QuickToken):
    TOTEM = {**narrow.QuickToken.TOTEM, "link_mode": "passive"}


@pytest.mark.release
class Defaults(narrow.Narrow):
    STAGE = Passive

    def test_a_narrow_link_that_corosync_uses_alone_does_not_end_the_service(self):
        node = self.standbys[0]
        self.lab.narrow(1400, node, net="service")
        self.send_long_message(self.primary)
        self.wait_switched_off(node)
        self.wait_named(self.primary, f"1400 bytes are lost from and to {node}")
        self.assert_primary_stayed()


@pytest.mark.release
class SmallerMtu(narrow.Narrow):
    """Has its own lab, because it changes the interfaces."""
    STAGE = Passive

    def test_a_node_returns_with_the_mtu_that_check_suggests(self):
        node = self.standbys[0]
        self.lab.narrow(1400, node)
        self.send_long_message(self.primary)
        self.wait_switched_off(node)
        self.lab.power_on(node, services=False)
        set_interfaces(self.lab, node, "mtu", 1400)
        # Otherwise the lab's switch sees several TCP segments as one long packet.
        for name in self.stage.names:
            set_interfaces(self.lab, name, "gso_max_segs", 1)
        self.lab.start_services([node])
        self.stage.wait_whole()
        self.send_long_message(self.primary)
        self.wait_no_finding()
        self.assert_primary_stayed()
        self.assertTrue(self.stage.is_whole())
