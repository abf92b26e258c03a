# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent starts, promotes, demotes and stops instances, also dead and hung ones."""
import contextlib
import glob
import os
import signal
import subprocess

import pytest

from tests.host.agent.opengauss_bed import (
    BUILD, CLOSED, DEGRADED_PROMOTED, ERROR, FAILED_PROMOTED, NOT_RUNNING, OK, PROMOTED, cluster,
    edit, expect, names, pair_with, sleepers, sleeping)
from tests.harness import speed
from tests.harness.one_host import CHECKOUT, read, wait_for

pytestmark = pytest.mark.quick

# What is usual.

@pytest.mark.parametrize("launcher", [(), (f"{BUILD}/old-kernel",)], ids=["own", "old_kernel"])
@pytest.mark.speed
def test_a_stopped_instance_is_not_running_and_stops_at_once(bed):
    node, = bed.make_nodes(1)
    expect(node.probe(), NOT_RUNNING)
    assert not bed.keeper.asked(node), bed.keeper.asked(node)
    expect(node.monitor(), NOT_RUNNING)
    answer = expect(node.agent("stop"), OK)
    speed.limit(answer.seconds, 5, "the stop")


def test_an_instance_starts_as_a_standby_and_twice_is_as_good(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), OK)
    expect(node.agent("start"), OK)
    node.await_up()
    assert node.role() == "Standby"
    expect(node.monitor(), OK)
    expect(node.probe(), OK)
    # A start or a probe asks the keeper to send its attributes to Pacemaker again.
    anew = "register-anew"
    asked = bed.keeper.asked(node)
    assert asked == [anew, anew, anew, "register", anew], asked
    expect(node.agent("stop"), OK)
    assert not node.processes()


def test_an_instance_that_starts_acknowledges_nothing(bed):
    n1, n2 = cluster(bed, 2)
    assert names(n1) == "ANY 1 (n2)"
    expect(n1.agent("stop"), OK)
    expect(n1.agent("start"), OK)
    n1.await_up()
    assert names(n1) == CLOSED and names(n2) == CLOSED


def test_a_primary_accepts_writes_when_promote_returns(bed):
    node, _ = cluster(bed, 2)
    assert node.sql("create table t(i int)") == ""
    expect(node.monitor(), PROMOTED)
    expect(node.probe(), PROMOTED)
    expect(node.agent("promote"), OK)
    assert names(node) == "ANY 1 (n2)"
    assert not os.path.exists(node.datadir + "/failover")


def test_the_next_primary_has_every_row_and_the_old_one_follows(bed):
    n1, n2, n3 = cluster(bed)
    n1.sql("create table t as select generate_series(1,1000) i")
    term = "select term from pg_last_xlog_replay_location()"
    first = int(n1.sql(term))
    expect(n1.agent("demote"), OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == OK)
    expect(n2.agent("promote"), OK)
    assert n2.sql("select count(*) from t") == "1000"
    assert int(n2.sql(term)) > first
    n1.await_streaming()
    n3.await_streaming()


def log_of(node):
    return "".join(read(path) for path in sorted(glob.glob(node.datadir + "/pg_log/*.log")))


def demoted(n1, n2):
    """What its log says from then on; the other has every row, and is followed."""
    n1.sql("create table t as select generate_series(1,1000) i")
    before = len(log_of(n1))
    expect(n1.agent("demote"), OK)
    n1.bed.launcher = ()
    wait_for("n1 is a standby", lambda: n1.monitor().code == OK)
    expect(n2.agent("promote"), OK)
    assert n2.sql("select count(*) from t") == "1000"
    n1.await_streaming()
    assert not n1.calls("gs_ctl"), n1.calls("gs_ctl")
    return log_of(n1)[before:]


@pytest.mark.speed
def test_a_primary_whose_standbys_have_all_is_not_shut_down(bed, pytestconfig):
    n1, n2, _ = cluster(bed)
    # The agent tries it for 250 ms, which is enough only on a quiet host.
    if not pytestconfig.getoption("speed"):
        subprocess.run(["cc", "-shared", "-fPIC", "-o", "/tmp/slow.so",
                        f"{CHECKOUT}/tests/host/agent/slow_deadlines.c"], check=True)
        bed.launcher = ("env", "LD_PRELOAD=/tmp/slow.so")
    children = sleepers(n1, 3, n1.port)
    wait_for("there are clients", lambda: sleeping(n1) == 3)
    log = demoted(n1, n2)
    assert "shutdown request" not in log and "was interrupted" in log, log
    # The sessions get the same error as at a shutdown.
    assert log.count("terminating connection due to administrator command") == 3, log
    for child in children:
        child.wait(10)


def test_a_primary_that_repairs_no_pages_is_shut_down(bed):
    n1, n2 = pair_with(bed, "full_page_writes = off\nenable_double_write = off\n")
    n2.await_streaming()
    log = demoted(n1, n2)
    assert "fast shutdown request" in log and "was interrupted" not in log, log


def test_a_monitor_starts_no_process(bed):
    n1, n2 = cluster(bed, 2)
    for _ in range(3):
        expect(n1.monitor(), PROMOTED)
        expect(n2.monitor(), OK)
    assert not bed.calls(), bed.calls()


# A death.

def test_a_death_that_the_keeper_has_told_is_no_second_failure(bed):
    n1, n2, n3 = cluster(bed)
    n1.sql("create table t as select generate_series(1,1000) i")
    # The commit needs only one standby, and this bed's keeper does not compare positions.
    wait_for("n2 has the rows", lambda: n2.sql("select count(*) from t") == "1000")
    n1.kill()
    wait_for("the end of n1", lambda: not n1.processes())
    # A monitor in the window before the demotion adds no failure to it.
    expect(n1.monitor(), PROMOTED)
    expect(n1.probe(), NOT_RUNNING)
    expect(n1.agent("demote"), OK)
    expect(n2.agent("promote"), OK)
    assert n2.sql("select count(*) from t") == "1000"
    n1.await_streaming()
    n3.await_streaming()
    expect(n1.monitor(), OK)
    assert not n1.calls(), n1.calls()


def test_what_pacemaker_does_not_act_upon_is_told_again(bed):
    n1, _ = cluster(bed, 2)
    n1.kill()
    wait_for("the monitor says it", lambda: n1.monitor().code == NOT_RUNNING)


@pytest.mark.parametrize("launcher", [(), (f"{BUILD}/old-kernel",)], ids=["own", "old_kernel"])
def test_a_dead_standby_is_not_running_and_starts_again(bed):
    n1, n2 = cluster(bed, 2)
    n2.kill()
    wait_for("the end of n2", lambda: not n2.postmaster())
    wait_for("the monitor says it", lambda: n2.monitor().code == NOT_RUNNING)
    expect(n2.agent("stop"), OK)
    expect(n2.agent("start"), OK)
    n2.await_streaming()
    expect(n1.monitor(), PROMOTED)


def test_a_dead_primary_without_a_successor_is_promoted_again(bed):
    n1, n2 = cluster(bed, 2)
    n1.sql("create table t as select generate_series(1,10) i")
    expect(n2.agent("stop"), OK)
    n1.kill()
    wait_for("the end of n1", lambda: not n1.postmaster())
    expect(n1.agent("demote"), OK)
    expect(n1.agent("promote"), OK)
    assert n1.sql("select count(*) from t") == "10"


# What is slow, or in the wrong role.

@pytest.mark.speed
def test_a_hung_primary_is_degraded_then_failed_and_still_stops(bed):
    n1, _ = cluster(bed, 2)
    expect(n1.monitor(), PROMOTED)
    for pid in n1.processes():
        with contextlib.suppress(ProcessLookupError):   # a session that ended
            os.kill(pid, signal.SIGSTOP)
    more = {"degraded_tries": 2}
    expect(n1.monitor(**more), DEGRADED_PROMOTED, "stopped", "1 of 2")
    expect(n1.monitor(**more), FAILED_PROMOTED, "2 of 2")
    answer = expect(n1.agent("stop"), OK)
    assert not n1.processes()
    assert "is stopped, or stuck in the kernel: it is killed" in read(n1.log)
    speed.limit(answer.seconds, 20, "the stop")


def test_an_instance_that_somebody_started_without_a_role_has_failed(bed):
    node, _ = bed.make_nodes(2)
    conf = node.datadir + "/postgresql.conf"
    with open(conf, encoding="utf-8") as file:
        text = file.read()
    with open(conf, "a", encoding="utf-8") as file:
        file.write("replconninfo1 = ''\n")
    node.gs_ctl("start")
    node.await_up()
    expect(node.monitor(), ERROR, "Normal")
    node.write("postgresql.conf", text)
    expect(node.agent("start"), OK)
    node.await_up()
    assert node.role() == "Standby"


# An instance that is given back.

def test_a_database_that_is_given_back_outlives_a_restart_by_pacemaker(bed):
    """Which restarts what it never started, for the change of a parameter."""
    n1, _ = cluster(bed, 2)
    pid = n1.postmaster()
    for action in ("demote", "stop", "start", "stop"):
        expect(n1.agent(action, release="true"), OK)
    assert n1.postmaster() == pid
    assert n1.sql("select local_role from pg_stat_get_stream_replications()") == "Primary"


def test_a_database_is_given_back_although_only_its_monitor_got_the_parameter(bed):
    """Pacemaker does not reload a former primary, and stops it with its old parameters."""
    _, standby = cluster(bed, 2)
    pid = standby.postmaster()
    expect(standby.monitor(release="true"), OK)
    expect(standby.agent("stop"), OK)
    assert (standby.postmaster(), standby.role()) == (pid, "Standby")
    expect(standby.monitor(), OK)
    expect(standby.agent("stop"), OK)
    expect(standby.monitor(), NOT_RUNNING)


def test_a_release_that_is_withdrawn_does_not_prevent_the_next_stop(bed):
    _, standby = cluster(bed, 2)
    expect(standby.monitor(release="true"), OK)
    expect(standby.agent("reload-agent"), OK)
    expect(standby.agent("stop"), OK)
    expect(standby.monitor(), NOT_RUNNING)


def test_a_setting_with_a_quote_is_given_back_as_it_was(bed):
    n1, _ = bed.make_nodes(2)
    before = "synchronous_standby_names = 'ANY 1 (\"o''neill\")'"
    edit(n1, before)
    expect(n1.agent("start"), OK)
    assert names(n1) == CLOSED
    expect(n1.agent("stop", release="true"), OK)
    assert before in read(n1.datadir + "/postgresql.conf")
