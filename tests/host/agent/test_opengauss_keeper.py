# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent and its keeper: requests, complaints and grants."""
import os
import signal
import time

import pytest

from tests.host.agent.opengauss_bed import (
    ARGS, CLOSED, CONFIGURED, DEGRADED, DEGRADED_PROMOTED, ERROR, NEVER, OK, PROMOTED, cluster,
    expect, fake_home, names)
from tests.lab.double.bed import HOME
from tests.harness import speed
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.quick

# The agent's requests to the keeper, and the replies.

def test_who_ends_an_instance_tells_the_keeper_first(bed):
    n1, n2 = cluster(bed, 2)
    before = len(bed.keeper.asked(n1))
    expect(n1.agent("demote"), OK)
    assert bed.keeper.asked(n1)[before:] == ["stand-down", "register"]
    expect(n2.agent("stop"), OK)
    assert bed.keeper.asked(n2)[-2:] == ["stand-down", "unregister"]


def test_a_stop_right_after_a_demotion_leaves_no_server_behind(bed):
    n1, _ = cluster(bed, 2)
    for _ in range(4):
        # The demote restarts the server in the background and does not wait.
        expect(n1.agent("demote"), OK)
        expect(n1.agent("stop"), OK)
        until = time.monotonic() + 0.5
        while time.monotonic() < until:
            assert not n1.processes()
            time.sleep(0.01)
        expect(n1.agent("start"), OK)
        expect(n1.agent("promote"), OK)


def test_what_the_keeper_complains_of_is_shown(bed):
    n1, n2 = cluster(bed, 2)
    bed.keeper.say("complain", "commits wait: 1 of the standbys must stream")
    expect(n1.monitor(), DEGRADED_PROMOTED, "commits wait")
    expect(n2.monitor(), DEGRADED, "commits wait")
    bed.keeper.say_no_more("complain")
    expect(n1.monitor(), PROMOTED)


def test_new_values_reach_the_keeper(bed):
    n1, _ = cluster(bed, 2)
    before = len(bed.keeper.asked(n1))
    expect(n1.agent("reload-agent", sync_least=0), OK)
    assert bed.keeper.asked(n1)[before:] == ["register"]


def test_numbers_that_do_not_fit_are_shown_and_harm_nothing(bed):
    n1, _ = cluster(bed, 2)
    bed.params = {"sync_acks": 3}
    expect(n1.agent("reload-agent"), OK)
    expect(n1.monitor(), DEGRADED_PROMOTED, "sync_acks=3", "the last valid value stays in force")
    expect(n1.agent("stop"), OK)
    expect(n1.agent("start", restored="soon"), ARGS, "restored")
    expect(n1.agent("start", gausshome="relative", disk_warning=70), OK)
    stored = read(f"{n1.run}/db.params")
    assert "sync_acks = ''" in stored and "disk_warning = '70'" in stored and HOME in stored
    expect(n1.agent("stop"), OK)
    os.unlink(f"{n1.run}/db.params")
    # CONFIGURED would have Pacemaker stop it on all nodes.
    expect(n1.agent("start"), ARGS, "sync_acks=3")


def test_numbers_that_do_not_fit_keep_no_standby_from_taking_over(bed):
    n1, n2 = cluster(bed, 2)
    bed.params = {"sync_acks": 3, "degraded_tries": "many"}
    expect(n1.agent("stop"), OK)
    expect(n2.agent("promote"), OK)
    expect(n2.monitor(), DEGRADED_PROMOTED)


def test_a_metadatabase_that_makes_no_sense_is_shown_and_holds_nothing_up(bed):
    n1, _ = cluster(bed, 2)
    bed.params = {"metadatabase": "host=meta password=secret"}
    expect(n1.agent("validate-all"), CONFIGURED, "password must not stand in it")
    expect(n1.agent("reload-agent"), OK)
    expect(n1.monitor(), DEGRADED_PROMOTED, "metadatabase: password must not stand in it")
    expect(n1.agent("stop"), OK)
    expect(n1.agent("start"), OK)
    n1.await_up()
    expect(n1.agent("promote"), OK)
    bed.params = {"metadatabase": "x" * 300}
    expect(n1.monitor(), DEGRADED_PROMOTED, "more than 255 bytes")


def test_without_a_keeper_a_standby_is_degraded_and_not_to_be_promoted(bed):
    node, _ = bed.make_nodes(2)
    bed.keeper.end()
    expect(node.agent("start"), OK)
    node.set_score(200)
    expect(node.monitor(), DEGRADED, "no keeper")
    assert node.score() == NEVER
    expect(node.agent("promote"), ERROR, "not promoted", "no keeper")
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    bed.keeper.start()
    expect(node.monitor(), OK)
    expect(node.monitor(), OK)
    assert bed.keeper.asked(node) == ["register-anew", "register"]


def test_without_a_keeper_a_primary_goes_on_and_still_ends(bed):
    n1, n2 = cluster(bed, 2)
    n1.set_score(1000)
    bed.keeper.end()
    expect(n1.monitor(), DEGRADED_PROMOTED, "no keeper")
    assert n1.score() == 1000
    assert n1.sql("create table t(i int)") == ""
    expect(n1.agent("demote"), OK)
    assert n1.score() == NEVER
    expect(n1.agent("stop"), OK)
    expect(n2.agent("stop"), OK)
    assert not n1.processes() and not n2.processes()


@pytest.mark.rotating
def test_a_checkpoint_that_does_not_end_is_logged_and_leaves_time_for_the_demotion(bed):
    n1, _ = cluster(bed, 2)
    bed.keeper.say("checkpoint", "")
    expect(n1.agent("demote"), OK)
    assert "the checkpoint before it has not ended in time" in read(n1.log)


@pytest.mark.rotating
@pytest.mark.speed
def test_a_keeper_that_hangs_holds_up_nothing(bed):
    n1, n2 = cluster(bed, 2)
    n2.set_score(200)
    bed.keeper.signal(signal.SIGSTOP)
    # Two seconds each; the agent would be killed 10 s after the timeout.
    answer = expect(n1.monitor(timeout=30), DEGRADED_PROMOTED, "did not answer in time")
    speed.limit(answer.seconds, 12, "the monitor")
    expect(n2.monitor(timeout=30), DEGRADED, "did not answer in time")
    assert n2.score() == NEVER
    expect(n2.agent("promote", timeout=30), ERROR, "did not answer in time")
    answer = expect(n1.agent("stop", timeout=30), OK)
    assert not n1.processes()
    speed.limit(answer.seconds, 24, "the stop")


def test_a_slow_keeper_that_was_late_once_does_not_fail_a_promotion(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    node.await_up()
    bed.keeper.signal(signal.SIGSTOP)
    expect(node.monitor(timeout=30), DEGRADED, "did not answer in time")
    bed.keeper.say("slow", "")
    bed.keeper.signal(signal.SIGCONT)
    expect(node.agent("promote"), OK)
    assert node.role() == "Primary"


# What becomes of a grant.

def test_promote_is_refused_with_the_keepers_sentence(bed):
    _, n2 = cluster(bed, 2)
    bed.keeper.say("refuse", "n1 is the primary and is heard")
    expect(n2.agent("promote"), ERROR, "not promoted: n1 is the primary and is heard")
    assert bed.keeper.asked(n2)[-1] == "grant-over"
    assert n2.role() == "Standby"
    expect(n2.monitor(), OK)


@pytest.mark.rotating
def test_a_grant_that_does_not_come_ends_with_the_operation(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    bed.keeper.say("wait", "waiting until all databases refuse")
    expect(node.agent("promote", timeout=12), ERROR, "not promoted", "waiting until all")
    assert bed.keeper.asked(node)[-1] == "grant-over"
    node.await_up()
    assert node.role() == "Standby"


def taken_back(bed, what):
    """A grant is withdrawn, so a standby with closed names is what remains."""
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    bed.keeper.say(what, "another node was granted it")
    expect(node.agent("promote", timeout=40), ERROR, "not promoted: another node")
    assert not os.path.exists(node.datadir + "/failover")
    assert bed.keeper.asked(node)[-1] == "grant-over"
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    bed.keeper.say_no_more(what)
    expect(node.agent("promote"), OK)


def test_a_grant_withdrawn_at_once_leaves_a_standby(bed):
    taken_back(bed, "withdraw")


def test_a_grant_withdrawn_from_a_primary_leaves_a_standby(bed):
    taken_back(bed, "withdraw_late")


def test_a_keeper_that_dies_takes_its_grant_with_it(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    bed.keeper.say("wait", "waiting until all databases refuse")
    promote = node.begin("promote", timeout=40)
    wait_for("the question", lambda: "grant-state" in bed.keeper.asked(node))
    bed.keeper.end()
    _, errors = promote.communicate(timeout=50)
    assert promote.returncode == ERROR and "keeper" in errors, errors
    node.await_up()
    assert node.role() == "Standby"


def test_a_killed_promotion_does_not_promote_at_the_next_start(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    # As gs_ctl does; the server obeys the file, or finds it at its start.
    node.home = fake_home(bed, f"""echo $$ >{node.datadir}/promoter
while [ $1 = failover ]; do
    touch {node.datadir}/failover
    sleep 0.1
done
""")
    bed.keeper.say("withdraw_late", "too late")
    promote = node.begin("promote", timeout=40)
    pid = wait_for("gs_ctl", lambda: read(node.datadir + "/promoter"))
    promote.kill()
    promote.communicate()
    wait_for("the end of gs_ctl", lambda: not os.path.exists(f"/proc/{int(pid)}/exe"))
    node.home = HOME
    expect(node.agent("stop"), OK)
    node.write("failover", "")
    expect(node.agent("start"), OK)
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    assert not os.path.exists(node.datadir + "/failover")


def test_a_server_that_dies_in_its_promotion_returns_as_a_standby(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    node.await_up()
    startup, = (pid for pid in node.processes() if "startup" in read(f"/proc/{pid}/cmdline"))
    os.kill(startup, signal.SIGSTOP)
    promote = node.begin("promote", timeout=40)
    wait_for("the promotion", lambda: node.sql("select db_state from pg_stat_get_stream_replications()") == "Promoting")
    node.kill()
    _, errors = promote.communicate(timeout=50)
    assert promote.returncode == ERROR and "the database ended while it was promoted" in errors, errors
    assert bed.keeper.asked(node)[-1] == "grant-over"
    expect(node.agent("stop"), OK)
    expect(node.agent("start"), OK)
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    expect(node.agent("promote"), OK)


def test_a_forgotten_order_to_fail_over_promotes_nobody(bed):
    node, _ = bed.make_nodes(2)
    for name in ("failover", "switchover", "primary", "term_file"):
        node.write(name, "")
    expect(node.agent("start"), OK)
    node.await_up()
    assert node.role() == "Standby"
    assert not os.path.exists(os.path.join(node.datadir, "failover"))
