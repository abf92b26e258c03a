# SPDX-License-Identifier: GPL-2.0-or-later
"""The next holder of a virtual IP ends the connections that the keepers have shared.
tests/host/agent/test_vip_takeover.py has the variants of the network."""
import functools
import time
import unittest

import pytest

from tests.harness import speed
from tests.harness.crowd import PORT, Crowd, Program, Server
from tests.harness.pair_stage import PairStage
from tests.harness.stage import FAILOVER_S, VIP, Stage
from tests.harness.story import run_steps

pytestmark = [pytest.mark.rotating, pytest.mark.speed]

VIP6, READING, FIXED = "fd99::100", "10.99.0.103", "10.99.0.104"
LIMIT = 20000

# Replies with the last time at which its node did not have the address.
ARRIVAL = """
probe = socket.socket(socket.AF_INET6 if ":" in sys.argv[1] else socket.AF_INET)
absent = time.monotonic()
while True:
    try:
        probe.bind((sys.argv[1], 0))
        break
    except OSError:
        absent = time.monotonic()
        time.sleep(0.02)
reply(absent)
"""
# Changes the list at each scan.
CHURN = """
while True:
    with socket.create_connection((sys.argv[1], int(sys.argv[2]))):
        time.sleep(1)
"""


class Case(unittest.TestCase):
    def use(self, stage):
        self.stage, self.lab = stage, stage.lab
        self.addCleanup(self.lab.down)
        self.addCleanup(stage.drop_writer)
        return stage

    def start(self, kind, node, *words, **options):
        program = kind(functools.partial(self.lab.command, node), *words, **options)
        self.addCleanup(program.end)
        return program

    def others(self, node):
        return [name for name in self.stage.names if name != node]

    def count_listed(self, node, address=VIP):
        offset = 101 if ":" in address else 89
        return int(self.lab.exec_(node, "od", "-An", "-tu4", "-N4", f"-j{offset}",
                                  f"/run/gaussha/connections-{address}").stdout or -1)

    def await_listed(self, nodes, count, address=VIP):
        self.lab.wait_until(lambda: all(self.count_listed(node, address) == count for node in nodes),
                            60, f"{nodes} know {count} connections to {address}", 0.05)

    def connect(self, nodes, address=VIP, count=5):
        """Returns when these nodes know the connections."""
        self.await_listed(nodes, 0, address)
        crowd = self.start(Crowd, "client", address, count)
        begun = time.monotonic()
        self.await_listed(nodes, count, address)
        speed.limit(time.monotonic() - begun, 2, "the age of a connection that is not known")
        return crowd

    def await_ready(self):
        """Returns the primary, on which a server listens."""
        self.stage.wait_whole()
        self.stage.wait(self.stage.all_standbys_count, FAILOVER_S, "all standbys are waited for")
        self.stage.wait(self.stage.all_have_scores, FAILOVER_S, "all standbys may be promoted")
        primary = self.stage.need_primary()
        self.start(Server, primary)
        return primary

    def check_ends(self, fault, old, *crowds):
        arrivals = {crowd: [self.start(Program, node, ARRIVAL, crowd.address) for node in self.others(old)]
                    for crowd in crowds}
        self.assertEqual([crowd.count_open() for crowd in crowds], [len(crowd.ends) for crowd in crowds])
        fault(old)
        for crowd, watchers in arrivals.items():
            self.check_ends_after_move(crowd, watchers)

    def check_ends_after_move(self, crowd, watchers):
        def arrived():
            return [one for one in watchers if one.child.poll() == 0]
        self.stage.wait(arrived, FAILOVER_S, f"{crowd.address} has moved")
        self.stage.wait(lambda: crowd.count_open() == 0, 20, f"the connections to {crowd.address} have ended")
        speed.limit(crowd.last_error() - arrived()[0].reply(), 1, f"the wait after {crowd.address} has moved")
        for one in watchers:
            one.end()


class Faults(Case):
    def test_connections_end_however_the_holder_fails(self):
        self.use(Stage()).set_up()
        self.lab.exec_("n1", "sh", "-ec", f"""
            pcs resource create vip6 ocf:gaussha:vip ip={VIP6} --disabled
            pcs constraint colocation add vip6 with Promoted db-clone influence=false
            pcs resource enable vip6""", check=True, timeout=120)
        run_steps(self)
        self.assertEqual(self.lab.crashes(), [])

    def fail_primary(self, fault):
        old = self.await_ready()
        others = self.others(old)
        crowds = [self.connect(others, address) for address in (VIP, VIP6)]
        self.check_ends(fault, old, *crowds)
        self.stage.wait(lambda: not self.lab.is_on(old), FAILOVER_S, f"{old} was fenced")
        self.lab.heal()
        self.stage.power_on(old)

    def step_a_hung_holder(self):
        self.fail_primary(self.lab.freeze)

    def step_an_isolated_holder(self):
        self.fail_primary(self.lab.cut)

    def step_a_holder_that_boots_and_gets_the_address_again(self):
        old = self.others(self.stage.need_primary())[0]
        self.lab.exec_("n1", "sh", "-ec", f"""
            pcs resource create vip-fixed ocf:gaussha:vip ip={FIXED} --disabled
            pcs constraint location vip-fixed avoids {' '.join(self.others(old))}
            pcs resource enable vip-fixed""", check=True, timeout=120)
        self.start(Server, old)
        crowd = self.connect(self.others(old), FIXED)
        self.lab.power_off(old)
        self.stage.wait(lambda: not self.stage.status().nodes_of("vip-fixed", "Started"), FAILOVER_S,
                        f"{old} was fenced")
        self.assertEqual(crowd.count_open(), len(crowd.ends))
        self.stage.power_on(old)
        self.stage.wait(lambda: crowd.count_open() == 0, FAILOVER_S, "the connections have ended")

    def step_a_dead_holder_of_an_address_for_reading(self):
        old = self.others(self.await_ready())[0]
        self.lab.exec_("n1", "sh", "-ec", f"""
            pcs resource create vip-read ocf:gaussha:vip ip={READING} --disabled
            pcs constraint location vip-read prefers {old}=100
            pcs resource enable vip-read""", check=True, timeout=120)
        self.start(Server, old)
        self.check_ends(self.lab.power_off, old, self.connect(self.others(old), READING))


class Pair(Case):
    def test_many_connections_are_shared_and_ended(self):
        self.use(PairStage(nodes=2)).set_up()
        self.primary = self.await_ready()
        self.standby, = self.others(self.primary)
        self.server = self.stage.postmaster(self.primary)
        self.crowd = self.connect([self.standby], count=10000)
        run_steps(self)

    def cpu_s(self, name):
        """Of all threads of a process on the primary's node."""
        lines = self.lab.exec_(self.primary, "sh", "-c", f"cat /proc/$(pgrep -xo {name})/task/*/schedstat",
                               check=True).stdout.splitlines()
        return sum(int(line.split()[0]) for line in lines) / 1e9

    def warns(self, node):
        return any(f"{VIP} has more than {LIMIT} connections" in line
                   for line in self.lab.exec_(node, "gaussha", "status").stdout.splitlines())

    def step_a_list_that_keeps_changing_costs_little(self):
        churn, span_s = self.start(Program, "client", CHURN, VIP, PORT), 15
        before = {name: self.cpu_s(name) for name in ("gausshad-tcp", "corosync")}
        time.sleep(span_s)
        percent = {name: 100 * (self.cpu_s(name) - used) / span_s for name, used in before.items()}
        churn.end()
        print(percent)
        speed.limit(percent["gausshad-tcp"], 2, "percent of a core")

    def step_the_status_warns_above_the_limit(self):
        self.assertFalse(self.warns(self.standby))
        self.start(Server, self.primary, PORT + 1)
        more = self.start(Crowd, "client", VIP, LIMIT - 10000 + 1, PORT + 1)
        self.await_listed([self.standby], LIMIT)
        self.stage.wait(lambda: all(map(self.warns, self.stage.names)), 30, "both nodes warn")
        more.end()
        self.stage.wait(lambda: not any(map(self.warns, self.stage.names)), 30, "no node warns")

    def step_workers_that_hang_are_replaced_and_disturb_nothing(self):
        for node in self.stage.names:
            self.lab.exec_(node, "sh", "-ec", "kill -STOP $(pgrep -x gausshad-tcp); "
                           f"rm /run/gaussha/connections-{VIP}", check=True)
        self.await_listed([self.standby], 10000)
        self.assertEqual((self.stage.need_primary(), self.stage.postmaster(self.primary)),
                         (self.primary, self.server))

    def step_a_power_cut_ends_all_also_those_from_the_next_holder(self):
        local = self.start(Crowd, self.standby, VIP, 5)
        self.await_listed([self.standby], 10005)
        self.check_ends(self.lab.power_off, self.primary, self.crowd, local)
