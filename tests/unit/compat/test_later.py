# SPDX-License-Identifier: GPL-2.0-or-later
"""A keeper of a later release, whose every packet and file has more than today's
know, joins a cluster, leads it and leaves it again, while clients write."""
import pytest

from tests.harness.kept import Kept
from tests.harness.mixed import CURRENT, OPEN_USR
from tests.harness.stage import CHECKOUT, Fault, now_ms

pytestmark = pytest.mark.rotating

KEEPER, LATER = "/usr/sbin/gausshad", "99.0.0"


class Later(Kept):

    def run_keeper(self, node, path, version):
        """Another program under the same name; returns when all hear it."""
        with open(path, "rb") as file:
            self.lab.popen(node, "sh", "-euc", f"cat >{KEEPER}.new && chmod 755 {KEEPER}.new && "
                           f"mv {KEEPER}.new {KEEPER}", stdin=file).communicate()
        self.lab.exec_(node, "systemctl", "restart", "gausshad", check=True)
        for each in self.stage.names:
            self.lab.wait_until(lambda each=each: self.version(each, node) == version, 30,
                                f"{each} has {node} with {version} in its view")

    def version(self, asked, node):
        """Of a standby's keeper, once that has seen its server stream."""
        status = self.keepers.status(asked)
        if status is None or not status["view"]["active"] or \
                len(status["view"]["group"]) != len(self.stage.names):
            return None
        return next((one.get("version") for one in status["nodes"] if one.get("name") == node
                     and one["presence"] == "heard" and one["receiving"]), None)

    def judge(self, begun_ms):
        fault = Fault("later release", begun_ms, now_ms(), "", "")
        judged = self.stage.judge(fault)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))

    def test_it_is_understood_and_what_it_wrote_is_read(self):
        begun_ms, primary = now_ms(), self.stage.need_primary()
        node = next(node for node in self.stage.names if node != primary)
        self.lab.exec_(node, "sh", "-euc", OPEN_USR, check=True)
        self.run_keeper(node, f"{CHECKOUT}/build/later/gausshad", LATER)
        self.assertEqual(self.stage.need_primary(), primary)
        # The record and the history that all have are its own now.
        self.stage.switchover(node)
        self.stage.wait_whole()
        fault = self.stage.kill_primary()
        self.assertNotEqual(fault.new, node)
        self.stage.wait_whole()
        term = self.keepers.status(node)["record"]["term"]
        self.run_keeper(node, f"{CHECKOUT}/build/gausshad", CURRENT)
        self.assertEqual(self.keepers.status(node)["record"]["term"], term)
        self.assertIs(self.keepers.status(node)["view"]["witness"], True)
        self.assertEqual(self.keepers.said(node, ".broken"), [])
        # Two moves were recorded by the later one.
        history = self.lab.exec_(node, "gaussha", "history").stdout
        self.assertRegex(history, f" {primary} +{node} [^\\n]*\\n[^\\n]* {node} +{fault.new} ")
        self.stage.switchover(node)
        self.stage.wait_whole()
        self.judge(begun_ms)
