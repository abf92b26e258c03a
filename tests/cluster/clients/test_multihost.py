# SPDX-License-Identifier: GPL-2.0-or-later
"""Clients that know all nodes instead of an address, when a node falls silent.  test_drivers.py has
their crash and their switchover."""
import pytest

from tests.harness.deployments import taught
from tests.harness.kept import Bed

pytestmark = pytest.mark.rotating


class EveryNodeByName(Bed):
    NODES = 3

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.stage.end_writing()
        # psql "host=... target_session_attrs=...": what stands around it is the writer's.
        words = dict(word.split("=", 1) for word in taught("hosts")[0][1].split())
        cls.hosts = (f"{words['host']} "
                     f"target_session_attrs={words['target_session_attrs']} "
                     f"connect_timeout={words['connect_timeout']}")
        cls.stage.begin_writing(cls.hosts)

    def setUp(self):
        self.stage.power_on()

    def assert_followed(self, fault):
        judged = self.stage.judge(fault, self.hosts)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertGreater(judged["acknowledged"], 0)
        print(f"{fault.name}: {judged['silence_s']:.2f} s without an answer", flush=True)

    def test_they_follow_when_the_primarys_node_loses_power(self):
        self.assert_followed(self.stage.power_off())

    def test_they_follow_when_the_primarys_node_is_isolated(self):
        self.assert_followed(self.stage.isolate())
