# SPDX-License-Identifier: GPL-2.0-or-later
"""The switch silently drops the long packets of one of three nodes; short ones pass."""
import pytest

from tests.harness import narrow

pytestmark = pytest.mark.rotating


class Three(narrow.Narrow):

    def test_a_narrow_standby_is_excluded_until_its_link_heals(self):
        node = self.standbys[0]
        text = f"packets of more than 1400 bytes are lost from and to {node}"
        self.lab.narrow(1400, node)
        self.send_long_message(self.primary)
        self.wait_switched_off(node)
        self.wait_named(self.primary, text)
        before = self.has_logged(node, text)
        self.lab.power_on(node)
        self.stage.wait(lambda: self.has_logged(node, text) > before, narrow.WAIT_S,
                        f"{node} finds the limit again")
        self.assertNotIn(node, self.stage.status().online)
        self.heal()
        self.assert_primary_stayed()

    @pytest.mark.release
    def test_one_narrow_network_of_two_is_only_named(self):
        node = self.standbys[0]
        self.lab.narrow(1499, "all", node, net="interconnect", one_way=True)
        self.send_long_message(self.primary)
        self.wait_named(self.primary, f"1499 bytes are lost to {node} (10.99.1.1{node[1]})")
        self.assert_primary_stayed()
        self.assertNotIn("goes on without", self.output(self.primary, "status"))
        self.assertTrue(self.stage.is_whole())

    def test_the_others_serve_if_the_primary_is_narrow(self):
        self.lab.narrow(1000, self.primary, one_way=True)
        self.send_long_message(self.primary)
        new = self.stage.wait_server(lambda node: node != self.primary, "another node serves")
        self.wait_named(new, f"1000 bytes are lost from {self.primary}")
        self.assert_served(new)
        self.assertEqual(sorted(self.stage.status().online), self.standbys)
