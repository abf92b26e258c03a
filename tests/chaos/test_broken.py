# SPDX-License-Identifier: GPL-2.0-or-later
"""The test of the chaos test: products that are wrong on purpose are found out,
and with the same faults the product itself is not.  make chaos-broken builds them."""
import shutil

import pytest

from tests.chaos import report
from tests.chaos.arena import CHECKOUT
from tests.chaos.run import Chaos
from tests.chaos.schedule import Strike

pytestmark = pytest.mark.release

# The asynchronous standby falls behind; then the primary is gone, and the
# synchronous one does not answer.
LAGGARD = (3, (Strike(4, "ReplicationCut", "async0", 9), Strike(8, "PostmasterStop", "sync", 40),
               Strike(8.01, "PowerOff", "primary", 42)))
# All standbys fall behind: nothing may be acknowledged any more.
DEAF = (3, (Strike(4, "ReplicationCut", "async0", 12), Strike(4.01, "ReplicationCut", "sync", 12),
            Strike(9, "PowerOff", "primary", 25)))
# The others fall behind, the synchronous standby is gone, another takes its
# place in the rule, the primary is gone: none of the rest has everything.
REPLACED = (5, tuple(Strike(4 + i / 100, "ReplicationCut", f"async{i}", 15) for i in range(3))
            + (Strike(5.5, "PowerOff", "sync", 50), Strike(12, "PowerOff", "primary", 50)))
# Two lose each other, and both have the gateway, which relays: each half would
# act when the other's lease is over, with no fence that asks anybody.
PARTED = (2, (Strike(5, "PairCut", "primary", 40),))
# The fence has lied: the old primary is up, and its clients still reach it.
LYING = (3, (Strike(5, "LyingFence", "primary", 25),))
# What only a fence that fences can prevent; rows must be safe without.
WITHOUT_A_FENCE = {"address twice", "stale read", "not linearizable"}
TRIALS = {
    "GRANT": LAGGARD,       # Every node that asks is promoted.
    "NAMES": DEAF,          # The database waits for no standby, whatever the record says.
    "BARRIER": REPLACED,    # A rule is replaced without waiting for the new standbys.
    "SILENCE": PARTED,      # Half of the nodes get the vote although the others are alive.
}
DAEMON = {"SILENCE": "gaussha-quorumd"}     # of the others: gausshad
ARENA = {"SILENCE": {"proven": True}}
# What each is known by; of two that both act one may still wait for the other.
KNOWN_BY = {"SILENCE": {"lost", "two writers", "address twice"}}


def broken_root(name):
    """The lab's installation with that daemon in place of its own."""
    root = f"{CHECKOUT}/build/broken/root-{name}"
    shutil.rmtree(root, ignore_errors=True)
    shutil.copytree(f"{CHECKOUT}/build/root", root, symlinks=True)
    shutil.copy2(f"{CHECKOUT}/build/broken/{name}", f"{root}/usr/sbin/{DAEMON.get(name, 'gausshad')}")
    return root


def trial(name, is_broken):
    nodes, plan = TRIALS[name]
    return Chaos(900 + list(TRIALS).index(name), 30, nodes, plan=plan, synchronous=1, loaded=False,
                 title=f", {name if is_broken else 'whole'}", patience=30 if is_broken else 150,
                 directory=f"{CHECKOUT}/build/chaos/broken-{name}-{is_broken}",
                 root=broken_root(name) if is_broken else None, **ARENA.get(name, {})).run()


def violated(result):
    print(report.text(result))
    return {one.kind for one in result.violations()}


@pytest.mark.parametrize("name", TRIALS)
def test_a_product_without_the_rule_is_found_out(name):
    kinds = violated(trial(name, is_broken=True))
    assert kinds & KNOWN_BY.get(name, {"lost"})


@pytest.mark.parametrize("name", TRIALS)
def test_the_whole_product_withstands_the_same_faults(name):
    result = trial(name, is_broken=False)
    assert (violated(result), result.trouble) == (set(), "")


def test_a_lying_fence_causes_no_lost_row_and_no_second_writer():
    nodes, plan = LYING
    result = Chaos(910, 40, nodes, plan=plan, title=", a fence that lies", synchronous=1, loaded=False,
                   directory=f"{CHECKOUT}/build/chaos/lying").run()
    assert (violated(result) - WITHOUT_A_FENCE, result.trouble) == (set(), "")
