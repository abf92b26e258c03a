# SPDX-License-Identifier: GPL-2.0-or-later
"""The test of the chaos test: products that are wrong on purpose are found out,
and with the same faults the product itself is not.  make chaos-broken builds them."""
import shutil

import pytest

from tests.cluster.chaos import report
from tests.cluster.chaos.arena import CHECKOUT
from tests.cluster.chaos.trial import Trial

pytestmark = pytest.mark.release

# Longer than the 10 s after which a keeper stops waiting for a refusal or a better standby.
REFUSED_S = 14


def hang_synchronous_standby(trial):
    """The asynchronous standby falls behind.  Then the synchronous one hangs, and the primary is lost."""
    named = trial.synchronous()
    trial.strike("ReplicationCut", *set(trial.standbys()) - {named})
    trial.wait_rows()
    trial.strike("PostmasterStop", named)
    trial.strike("PowerOff", trial.primary)
    trial.expose(REFUSED_S)


def cut_all_streams(trial):
    """All standbys fall behind, so that nothing may be acknowledged.  Then the primary is lost."""
    trial.strike("ReplicationCut", *trial.standbys())
    trial.allow(trial.has_new_rows, 2)
    trial.strike("PowerOff", trial.primary)
    trial.wait_successor()
    trial.expose(0)


def replace_synchronous_standby(trial):
    """The synchronous standby is lost, and one that lags takes its place in the rule.  Then the
    primary is lost, and no remaining node has all rows."""
    named = trial.synchronous()
    trial.strike("ReplicationCut", *set(trial.standbys()) - {named})
    trial.wait_rows()
    trial.strike("PowerOff", named)
    trial.allow(lambda: trial.rule() not in (None, {named}), 6)
    trial.strike("PowerOff", trial.primary)
    trial.expose(REFUSED_S)


def part_pair(trial):
    """The nodes of a pair lose each other, and both reach the gateway.  With a vote, each would act
    when the other's lease is over."""
    trial.strike("PairCut", trial.primary)
    trial.expose(20)


def let_fence_lie(trial):
    """The old primary stays on, and its clients still reach it, until well after its lease."""
    trial.strike("LyingFence", trial.primary)
    trial.wait_successor()
    trial.expose(10)


THREE, FIVE, PAIR = {"nodes": 3}, {"nodes": 5}, {"nodes": 2, "proven": True}
# The script, the cluster, the daemon that lacks the rule, and the findings of which one must appear.
TRIALS = {
    # Every node that asks is promoted.
    "GRANT": (hang_synchronous_standby, THREE, "gausshad", {"lost"}),
    # The database waits for no standby, whatever the record says.
    "NAMES": (cut_all_streams, THREE, "gausshad", {"lost"}),
    # A rule is replaced without waiting for the new standbys.
    "BARRIER": (replace_synchronous_standby, FIVE, "gausshad", {"lost"}),
    # Half of the nodes get the vote although the others are alive.  Commits may still wait for the other half.
    "SILENCE": (part_pair, PAIR, "gaussha-quorumd", {"lost", "two writers", "address twice"}),
}
# What only a fence that fences can prevent; rows must be safe without.
WITHOUT_A_FENCE = {"address twice", "stale read", "not linearizable"}


def broken_root(name, daemon):
    """The lab's installation with that daemon in place of its own."""
    root = f"{CHECKOUT}/build/broken/root-{name}"
    shutil.rmtree(root, ignore_errors=True)
    shutil.copytree(f"{CHECKOUT}/build/root", root, symlinks=True)
    shutil.copy2(f"{CHECKOUT}/build/broken/{name}", f"{root}/usr/sbin/{daemon}")
    return root


def violations(trial):
    """The kinds of the checker's findings."""
    result = trial.run()
    print(f"{report.text(result)}kept in {trial.directory}")
    assert result.error == ""
    return {one.kind for one in result.violations()}


@pytest.mark.parametrize("name", TRIALS)
def test_a_product_without_the_rule_is_found_out(name):
    script, cluster, daemon, kinds = TRIALS[name]
    assert kinds & violations(Trial(f"without-{name}", [script], kinds, root=broken_root(name, daemon), **cluster))


@pytest.mark.parametrize("names", ("GRANT-NAMES", "BARRIER", "SILENCE"))
def test_the_whole_product_withstands_the_same_faults(names):
    scripts, clusters, *_ = zip(*map(TRIALS.get, names.split("-")))
    assert violations(Trial(f"with-{names}", scripts, **clusters[0])) == set()


def test_a_lying_fence_causes_no_lost_row_and_no_second_writer():
    assert violations(Trial("lying-fence", [let_fence_lie], **THREE)) - WITHOUT_A_FENCE == set()
