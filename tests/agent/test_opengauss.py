#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent as Pacemaker calls it, on instances of the double.

usage: tests/agent/test_opengauss.py [part of a test's name]
"""
import glob
import contextlib
import os
import resource
import shutil
import signal
import subprocess
import sys
import threading
import time
import traceback

from tests.agent import opengauss_bed as lab
from tests.agent.opengauss_bed import wait_for

TRIES = 6  # more monitors than may go without an answer
CLOSED = "ANY 1 (gaussha_none)"


def expect(answer, code, *words):
    """The exit code, and words that the reason must have in it."""
    assert answer.code == code, f"expected {code}: {answer}"
    for word in words:
        assert word in answer.reason, f"no \"{word}\" in: {answer}"
    return answer


def expect_another(node, code, *words):
    """Another reason than before, which Pacemaker would not show: it is well once."""
    expect(node.monitor(), lab.OK if code == lab.DEGRADED else lab.PROMOTED)
    expect(node.monitor(), code, *words)


def cluster(bed, count=3):
    """n1 is the primary, the others stream."""
    nodes = bed.make_nodes(count)
    for node in nodes:
        expect(node.agent("start"), lab.OK)
    expect(nodes[0].agent("promote"), lab.OK)
    for node in nodes[1:]:
        node.await_streaming()
    return nodes


def wal_of(node):
    return os.path.realpath(node.datadir + "/pg_xlog")


def read(path):
    """"" while it is not there."""
    try:
        with open(path, encoding="utf-8") as file:
            return file.read()
    except FileNotFoundError:
        return ""


def holds_lock(node):
    """Whether some gs_ctl does."""
    inode = os.stat(node.datadir + "/pg_ctl.lock").st_ino
    return f":{inode} " in read("/proc/locks")


def names(node):
    return node.sql("show synchronous_standby_names")


# What is usual.

def a_stopped_instance_is_not_running_and_stops_at_once(bed):
    node, = bed.make_nodes(1)
    expect(node.probe(), lab.NOT_RUNNING)
    assert not bed.keeper.asked(node), bed.keeper.asked(node)
    expect(node.monitor(), lab.NOT_RUNNING)
    answer = expect(node.agent("stop"), lab.OK)
    assert answer.seconds < 5, answer


def an_instance_starts_as_a_standby_and_twice_is_as_good(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), lab.OK)
    expect(node.agent("start"), lab.OK)
    node.await_up()
    assert node.role() == "Standby"
    expect(node.monitor(), lab.OK)
    expect(node.probe(), lab.OK)
    # What is new to Pacemaker is told anew.
    anew = "register-anew"
    asked = bed.keeper.asked(node)
    assert asked == [anew, anew, anew, "register", anew], asked
    expect(node.agent("stop"), lab.OK)
    assert not node.processes()


def an_instance_that_starts_acknowledges_nothing(bed):
    n1, n2 = cluster(bed, 2)
    assert names(n1) == "ANY 1 (n2)"
    expect(n1.agent("stop"), lab.OK)
    expect(n1.agent("start"), lab.OK)
    n1.await_up()
    assert names(n1) == CLOSED and names(n2) == CLOSED


def a_primary_accepts_writes_when_promote_returns(bed):
    node, _ = cluster(bed, 2)
    assert node.sql("create table t(i int)") == ""
    expect(node.monitor(), lab.PROMOTED)
    expect(node.probe(), lab.PROMOTED)
    expect(node.agent("promote"), lab.OK)
    assert names(node) == "ANY 1 (n2)"
    assert not os.path.exists(node.datadir + "/failover")


def the_next_primary_has_every_row_and_the_old_one_follows(bed):
    n1, n2, n3 = cluster(bed)
    n1.sql("create table t as select generate_series(1,1000) i")
    term = "select term from pg_last_xlog_replay_location()"
    first = int(n1.sql(term))
    expect(n1.agent("demote"), lab.OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == lab.OK)
    expect(n2.agent("promote"), lab.OK)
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
    expect(n1.agent("demote"), lab.OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == lab.OK)
    expect(n2.agent("promote"), lab.OK)
    assert n2.sql("select count(*) from t") == "1000"
    n1.await_streaming()
    assert not n1.calls("gs_ctl"), n1.calls("gs_ctl")
    return log_of(n1)[before:]


def a_primary_whose_standbys_have_all_is_not_shut_down(bed):
    n1, n2, _ = cluster(bed)
    children = sleepers(n1, 3, n1.port)
    wait_for("there are clients", lambda: sleeping(n1) == 3)
    log = demoted(n1, n2)
    assert "shutdown request" not in log and "was interrupted" in log, log
    # They are told what a shutdown tells them.
    assert log.count("terminating connection due to administrator command") == 3, log
    for child in children:
        child.wait(10)


def pair_with(bed, settings):
    """n1 has these settings as well, and is the primary."""
    n1, n2 = bed.make_nodes(2)
    with open(n1.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(settings)
    for node in (n1, n2):
        expect(node.agent("start"), lab.OK)
    expect(n1.agent("promote"), lab.OK)
    return n1, n2


def a_primary_that_repairs_no_pages_is_shut_down(bed):
    n1, n2 = pair_with(bed, "full_page_writes = off\nenable_double_write = off\n")
    n2.await_streaming()
    log = demoted(n1, n2)
    assert "fast shutdown request" in log and "was interrupted" not in log, log


def a_monitor_starts_no_process(bed):
    n1, n2 = cluster(bed, 2)
    for _ in range(3):
        expect(n1.monitor(), lab.PROMOTED)
        expect(n2.monitor(), lab.OK)
    assert not bed.calls(), bed.calls()


# As openGauss's own installer leaves it, and as administrators harden it.

def sleepers(node, count, port, **more):
    """Sessions that hold what they have until they are killed."""
    return [subprocess.Popen(
        ["psql", "-X", "-h", "/tmp", "-p", str(port), "-d", "postgres", "-c",
         "select pg_sleep(600)"],
        env={"PATH": "/usr/bin:/bin", "PGUSER": lab.OWNER.pw_name, "HOME": "/", **more},
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, preexec_fn=lab.as_owner)
        for _ in range(count)]


def sleeping(node):
    return int(node.sql("select count(*) from pg_stat_activity where query like '%sleep(600)'",
                        port=node.port + 1) or 0)


def an_instance_starts_though_gs_guc_takes_no_name_that_is_not_the_installers(bed):
    node, _ = bed.make_nodes(2)
    path = f"{lab.HOME}/bin/cluster_static_config"
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"6001 {os.uname().nodename} AZ1 {node.datadir}\n6002 b AZ1 /data/dn2\n")
    try:
        expect(node.agent("start"), lab.OK)
        node.await_up()
        assert names(node) == CLOSED, names(node)
    finally:
        os.remove(path)


def a_primary_whose_sessions_all_wait_for_a_worker_is_well(bed):
    n1, _ = pair_with(bed, "enable_thread_pool = on\nthread_pool_attr = '2,1,(nobind)'\n")
    children = sleepers(n1, 2, n1.port)
    wait_for("no worker is free", lambda: sleeping(n1) == 2)
    try:
        expect(n1.monitor(), lab.PROMOTED)
        children += sleepers(n1, 10, n1.port + 1, PGAPPNAME="cm_agent")
        wait_for("no place for cm_agent is free", lambda: sleeping(n1) == 12)
        expect(n1.monitor(), lab.PROMOTED)
    finally:
        for child in children:
            child.kill()
            child.wait()


def a_password_at_the_socket_does_not_shut_the_agent_out(bed):
    n1, _ = cluster(bed, 2)
    n1.write("pg_hba.conf", "local all all md5\nhost all all 127.0.0.1/32 trust\n")
    n1.kill(signal.SIGHUP)
    wait_for("nobody is trusted at the socket", lambda: n1.sql("select 1") != "1")
    expect(n1.monitor(), lab.PROMOTED)
    n1.write("pg_hba.conf", "local all all md5\n")
    n1.kill(signal.SIGHUP)
    typed = f"gs_guc reload -D {n1.datadir} -h 'host all postgres 127.0.0.1/32 trust'"
    wait_for("what to type", lambda: typed in n1.monitor().reason)


def remove_sockets(node):
    """As a cleaner of /tmp does."""
    for path in glob.glob(f"/tmp/.s.PGSQL.{node.port}*") + glob.glob(f"/tmp/.s.PGSQL.{node.port + 1}*"):
        os.unlink(path)


def a_primary_without_its_socket_files_is_reached_by_tcp(bed):
    n1, n2 = cluster(bed, 2)
    pid = n1.postmaster()
    remove_sockets(n1)
    for _ in range(TRIES):
        expect(n1.monitor(), lab.DEGRADED_PROMOTED, f"/tmp/.s.PGSQL.{n1.port} is missing",
               "gaussha restart")
    expect(n1.probe(), lab.DEGRADED_PROMOTED)
    assert n1.postmaster() == pid
    expect(n1.agent("demote"), lab.OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == lab.OK)
    expect(n2.agent("promote"), lab.OK)


def a_primary_that_admits_nobody_by_tcp_either_is_degraded_and_can_be_stopped(bed):
    n1, _ = cluster(bed, 2)
    pid = n1.postmaster()
    n1.write("pg_hba.conf", "local all all trust\n")
    n1.kill(signal.SIGHUP)
    wait_for("TCP is refused", lambda: "no pg_hba.conf entry" in n1.sql("select 1", host="127.0.0.1"))
    remove_sockets(n1)
    for _ in range(TRIES):
        expect(n1.monitor(), lab.DEGRADED_PROMOTED, "is missing, and pg_hba.conf does not admit",
               "switch over, or", "and then restart")
    assert n1.postmaster() == pid
    # A process that is stopped is not one that refuses.
    n1.kill(signal.SIGSTOP)
    expect_another(n1, lab.DEGRADED_PROMOTED, "does not answer")
    n1.kill(signal.SIGCONT)
    answer = expect(n1.agent("stop"), lab.OK)
    assert answer.seconds < 10 and not n1.processes(), answer


def strangers_lock_files(node):
    for port in (node.port, node.port + 1):
        path = f"/tmp/.s.PGSQL.{port}.lock"
        with open(path, "x", encoding="ascii") as file:
            file.write("1\n")
            os.chown(path, 65534, 65534)
            os.chmod(path, 0o600)


def a_lock_file_of_another_user_does_not_prevent_a_start(bed):
    _, node = cluster(bed, 2)
    expect(node.agent("stop"), lab.OK)
    strangers_lock_files(node)
    expect(node.agent("start"), lab.OK)


def a_lock_file_of_another_user_is_no_fault_of_a_server_that_runs(bed):
    _, node = cluster(bed, 2)
    for port in (node.port, node.port + 1):
        os.unlink(f"/tmp/.s.PGSQL.{port}.lock")
    strangers_lock_files(node)
    expect(node.monitor(), lab.OK)
    assert node.monitor().reason == ""


def a_directory_that_a_boot_has_removed_is_created(bed):
    node, _ = bed.make_nodes(2)
    top = f"/run/gaussha-test-{os.getpid()}"
    sockets, logs = f"{top}/sockets", f"{bed.top}/logs/n1"
    with open(f"{node.datadir}/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(f"unix_socket_directory = '{sockets}'\nlog_directory = '{logs}'\n")
    try:
        # Root creates nothing below /run that has never been the owner's.
        expect(node.agent("start"), lab.ERROR, f"{sockets}, which unix_socket_directory names",
               f"create it for {lab.OWNER.pw_name}", "/etc/tmpfiles.d")
        assert not os.path.exists(top)
        os.mkdir(top, 0o700)
        os.chown(top, lab.OWNER.pw_uid, lab.OWNER.pw_gid)
        expect(node.agent("start"), lab.OK)
        expect(node.agent("stop"), lab.OK)
        shutil.rmtree(top)
        expect(node.agent("start"), lab.OK)
        for path in (top, sockets, logs):
            found = os.stat(path)
            assert (found.st_uid, found.st_mode & 0o7777) == (lab.OWNER.pw_uid, 0o700), path
        assert os.path.exists(f"{sockets}/.s.PGSQL.{node.port}")
        expect(node.agent("stop"), lab.OK)
    finally:
        shutil.rmtree(top, ignore_errors=True)


def a_directory_that_cannot_be_created_is_named(bed):
    node, _ = bed.make_nodes(2)
    with open(f"{node.datadir}/postgresql.conf", "a", encoding="utf-8") as file:
        file.write("unix_socket_directory = '/proc/gaussha/x'\n")
    expect(node.agent("start"), lab.ERROR, "/proc/gaussha/x, which unix_socket_directory names",
           "does not exist and cannot be created")


def a_server_without_a_collector_has_a_log_that_says_why_it_failed(bed):
    node, _ = bed.make_nodes(2)
    with open(f"{node.datadir}/postgresql.conf", "a", encoding="utf-8") as file:
        file.write("logging_collector = off\n")
    expect(node.agent("start"), lab.OK)
    expect(node.agent("stop"), lab.OK)
    assert "database system is" in read(f"{node.datadir}/pg_log/gaussdb-stderr.log")


# What the keeper is told, and what it says.

def who_ends_an_instance_tells_the_keeper_first(bed):
    n1, n2 = cluster(bed, 2)
    before = len(bed.keeper.asked(n1))
    expect(n1.agent("demote"), lab.OK)
    assert bed.keeper.asked(n1)[before:] == ["stand-down", "register"]
    expect(n2.agent("stop"), lab.OK)
    assert bed.keeper.asked(n2)[-2:] == ["stand-down", "unregister"]


def a_stop_right_after_a_demotion_leaves_no_server_behind(bed):
    n1, _ = cluster(bed, 2)
    for _ in range(4):
        # It hands the start on, and nobody waits for that.
        expect(n1.agent("demote"), lab.OK)
        expect(n1.agent("stop"), lab.OK)
        until = time.monotonic() + 0.5
        while time.monotonic() < until:
            assert not n1.processes()
        expect(n1.agent("start"), lab.OK)
        expect(n1.agent("promote"), lab.OK)


def what_the_keeper_complains_of_is_shown(bed):
    n1, n2 = cluster(bed, 2)
    bed.keeper.say("complain", "commits wait: 1 of the standbys must stream")
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "commits wait")
    expect(n2.monitor(), lab.DEGRADED, "commits wait")
    bed.keeper.say_no_more("complain")
    expect(n1.monitor(), lab.PROMOTED)


def new_values_reach_the_keeper(bed):
    n1, _ = cluster(bed, 2)
    before = len(bed.keeper.asked(n1))
    expect(n1.agent("reload-agent", sync_least=0), lab.OK)
    assert bed.keeper.asked(n1)[before:] == ["reload", "register"]


def numbers_that_do_not_fit_are_shown_and_harm_nothing(bed):
    n1, _ = cluster(bed, 2)
    bed.params = {"sync_acks": 3}
    expect(n1.agent("reload-agent"), lab.OK)
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "sync_acks=3")
    expect(n1.agent("stop"), lab.OK)
    # lab.CONFIGURED would have Pacemaker stop it on all nodes.
    expect(n1.agent("start"), lab.ARGS, "sync_acks=3")


def numbers_that_do_not_fit_keep_no_standby_from_taking_over(bed):
    n1, n2 = cluster(bed, 2)
    bed.params = {"sync_acks": 3, "degraded_tries": "many"}
    expect(n1.agent("stop"), lab.OK)
    expect(n2.agent("promote"), lab.OK)
    expect(n2.monitor(), lab.DEGRADED_PROMOTED)


def a_metadatabase_that_makes_no_sense_is_shown_and_holds_nothing_up(bed):
    n1, _ = cluster(bed, 2)
    bed.params = {"metadatabase": "host=meta password=secret"}
    expect(n1.agent("validate-all"), lab.CONFIGURED, "password must not stand in it")
    expect(n1.agent("reload-agent"), lab.OK)
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "metadatabase: password must not stand in it")
    expect(n1.agent("stop"), lab.OK)
    expect(n1.agent("start"), lab.OK)
    n1.await_up()
    expect(n1.agent("promote"), lab.OK)
    bed.params = {"metadatabase": "x" * 300}
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "more than 255 bytes")


def without_a_keeper_a_standby_is_degraded_and_not_to_be_promoted(bed):
    node, _ = bed.make_nodes(2)
    bed.keeper.end()
    expect(node.agent("start"), lab.OK)
    node.set_score(200)
    expect(node.monitor(), lab.DEGRADED, "no keeper")
    assert node.score() == lab.NEVER
    expect(node.agent("promote"), lab.ERROR, "not promoted", "no keeper")
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    bed.keeper.start()
    expect(node.monitor(), lab.OK)
    expect(node.monitor(), lab.OK)
    assert bed.keeper.asked(node) == ["register-anew", "register"]


def without_a_keeper_a_primary_goes_on_and_still_ends(bed):
    n1, n2 = cluster(bed, 2)
    n1.set_score(1000)
    bed.keeper.end()
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "no keeper")
    assert n1.score() == 1000
    assert n1.sql("create table t(i int)") == ""
    expect(n1.agent("demote"), lab.OK)
    assert n1.score() == lab.NEVER
    expect(n1.agent("stop"), lab.OK)
    expect(n2.agent("stop"), lab.OK)
    assert not n1.processes() and not n2.processes()


def a_keeper_that_hangs_holds_up_nothing(bed):
    n1, n2 = cluster(bed, 2)
    n2.set_score(200)
    bed.keeper.signal(signal.SIGSTOP)
    # Two seconds each; the agent would be killed 10 s after the timeout.
    answer = expect(n1.monitor(timeout=30), lab.DEGRADED_PROMOTED, "did not answer in time")
    assert answer.seconds < 12, answer
    expect(n2.monitor(timeout=30), lab.DEGRADED, "did not answer in time")
    assert n2.score() == lab.NEVER
    expect(n2.agent("promote", timeout=30), lab.ERROR, "did not answer in time")
    answer = expect(n1.agent("stop", timeout=30), lab.OK)
    assert answer.seconds < 24 and not n1.processes(), answer


# A death.

def a_death_that_the_keeper_has_told_is_no_second_failure(bed):
    n1, n2, n3 = cluster(bed)
    n1.sql("create table t as select generate_series(1,1000) i")
    n1.kill()
    wait_for("the end of n1", lambda: not n1.processes())
    # A monitor in the window before the demotion adds no failure to it.
    expect(n1.monitor(), lab.PROMOTED)
    expect(n1.probe(), lab.NOT_RUNNING)
    expect(n1.agent("demote"), lab.OK)
    expect(n2.agent("promote"), lab.OK)
    assert n2.sql("select count(*) from t") == "1000"
    n1.await_streaming()
    n3.await_streaming()
    expect(n1.monitor(), lab.OK)
    assert not n1.calls(), n1.calls()


def what_pacemaker_does_not_act_upon_is_told_again(bed):
    n1, _ = cluster(bed, 2)
    n1.kill()
    wait_for("the monitor says it", lambda: n1.monitor().code == lab.NOT_RUNNING)


def a_dead_standby_is_not_running_and_starts_again(bed):
    n1, n2 = cluster(bed, 2)
    n2.kill()
    wait_for("the end of n2", lambda: not n2.postmaster())
    wait_for("the monitor says it", lambda: n2.monitor().code == lab.NOT_RUNNING)
    expect(n2.agent("stop"), lab.OK)
    expect(n2.agent("start"), lab.OK)
    n2.await_streaming()
    expect(n1.monitor(), lab.PROMOTED)


def a_dead_primary_without_a_successor_is_promoted_again(bed):
    n1, n2 = cluster(bed, 2)
    n1.sql("create table t as select generate_series(1,10) i")
    expect(n2.agent("stop"), lab.OK)
    n1.kill()
    wait_for("the end of n1", lambda: not n1.postmaster())
    expect(n1.agent("demote"), lab.OK)
    expect(n1.agent("promote"), lab.OK)
    assert n1.sql("select count(*) from t") == "10"


# What becomes of a grant.

def promote_is_refused_with_the_keepers_sentence(bed):
    _, n2 = cluster(bed, 2)
    bed.keeper.say("refuse", "n1 is the primary and is heard")
    expect(n2.agent("promote"), lab.ERROR, "not promoted: n1 is the primary and is heard")
    assert bed.keeper.asked(n2)[-1] == "grant-over"
    assert n2.role() == "Standby"
    expect(n2.monitor(), lab.OK)


def a_grant_that_does_not_come_ends_with_the_operation(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), lab.OK)
    bed.keeper.say("wait", "waiting until all databases refuse")
    expect(node.agent("promote", timeout=12), lab.ERROR, "not promoted", "waiting until all")
    assert bed.keeper.asked(node)[-1] == "grant-over"
    node.await_up()
    assert node.role() == "Standby"


def taken_back(bed, what):
    """A grant is withdrawn, so a standby with closed names is what remains."""
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), lab.OK)
    bed.keeper.say(what, "another node was granted it")
    expect(node.agent("promote", timeout=40), lab.ERROR, "not promoted: another node")
    assert not os.path.exists(node.datadir + "/failover")
    assert bed.keeper.asked(node)[-1] == "grant-over"
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    bed.keeper.say_no_more(what)
    expect(node.agent("promote"), lab.OK)


def a_grant_withdrawn_at_once_leaves_a_standby(bed):
    taken_back(bed, "withdraw")


def a_grant_withdrawn_from_a_primary_leaves_a_standby(bed):
    taken_back(bed, "withdraw_late")


def a_keeper_that_dies_takes_its_grant_with_it(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), lab.OK)
    bed.keeper.say("wait", "waiting until all databases refuse")
    promote = node.begin("promote", timeout=40)
    wait_for("the question", lambda: "grant-state" in bed.keeper.asked(node))
    bed.keeper.end()
    _, errors = promote.communicate(timeout=50)
    assert promote.returncode == lab.ERROR and "keeper" in errors, errors
    node.await_up()
    assert node.role() == "Standby"


def a_killed_promotion_does_not_promote_at_the_next_start(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start"), lab.OK)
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
    node.home = lab.HOME
    expect(node.agent("stop"), lab.OK)
    node.write("failover", "")
    expect(node.agent("start"), lab.OK)
    node.await_up()
    assert node.role() == "Standby" and names(node) == CLOSED
    assert not os.path.exists(node.datadir + "/failover")


def a_forgotten_order_to_fail_over_promotes_nobody(bed):
    node, _ = bed.make_nodes(2)
    for name in ("failover", "switchover", "primary", "term_file"):
        node.write(name, "")
    expect(node.agent("start"), lab.OK)
    node.await_up()
    assert node.role() == "Standby"
    assert not os.path.exists(os.path.join(node.datadir, "failover"))


# What is slow, or in the wrong role.

def a_hung_primary_is_degraded_then_failed_and_still_stops(bed):
    n1, _ = cluster(bed, 2)
    expect(n1.monitor(), lab.PROMOTED)
    for pid in n1.processes():
        with contextlib.suppress(ProcessLookupError):   # a session that ended
            os.kill(pid, signal.SIGSTOP)
    more = {"degraded_tries": 2}
    expect(n1.monitor(**more), lab.DEGRADED_PROMOTED, "stopped", "1 of 2")
    expect(n1.monitor(**more), lab.FAILED_PROMOTED, "2 of 2")
    answer = expect(n1.agent("stop"), lab.OK)
    assert answer.seconds < 20 and not n1.processes(), answer


def an_instance_that_somebody_started_without_a_role_has_failed(bed):
    node, _ = bed.make_nodes(2)
    conf = node.datadir + "/postgresql.conf"
    with open(conf, encoding="utf-8") as file:
        text = file.read()
    with open(conf, "a", encoding="utf-8") as file:
        file.write("replconninfo1 = ''\n")
    node.gs_ctl("start")
    node.await_up()
    expect(node.monitor(), lab.ERROR, "Normal")
    node.write("postgresql.conf", text)
    expect(node.agent("start"), lab.OK)
    node.await_up()
    assert node.role() == "Standby"


# What only the next start needs.

def edit(node, line):
    """Appended to postgresql.conf: the last line of a name counts."""
    with open(node.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(line + "\n")


def what_only_the_next_start_needs_does_not_fail_what_runs(bed):
    n1, n2 = cluster(bed, 2)
    conf, conf2 = (read(node.datadir + "/postgresql.conf") for node in (n1, n2))
    bed.params = {"port": None}
    # For a later restart: nothing is wrong.
    for line in ("port = 26000", "unix_socket_directory = '/tmp'", "replconninfo1 = 'what'"):
        edit(n1, line)
        expect(n1.monitor(), lab.PROMOTED)
    edit(n1, "unix_socket_directory = '/usr'")
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "/usr, which unix_socket_directory names")
    rules = read(n1.datadir + "/pg_hba.conf")
    n1.write("pg_hba.conf", "local\n")
    expect_another(n1, lab.DEGRADED_PROMOTED, "its next start would fail", "pg_hba.conf: line 1")
    n1.write("pg_hba.conf", rules)
    edit(n1, "port = none")
    expect_another(n1, lab.DEGRADED_PROMOTED, "its next start would fail", "is no port")
    n1.write("postgresql.conf", conf)
    edit(n1, "enable_dcf = on")
    expect_another(n1, lab.DEGRADED_PROMOTED, "its next start would fail", "Paxos")
    os.unlink(n1.datadir + "/postgresql.conf")
    expect_another(n1, lab.DEGRADED_PROMOTED, "postgresql.conf: No such file")
    n1.write("postgresql.conf", conf)
    expect(n1.monitor(), lab.PROMOTED)
    for node, code in ((n1, lab.DEGRADED_PROMOTED), (n2, lab.DEGRADED)):
        expect(node.monitor(gausshome="/nonexistent"), code, "openGauss is not here")
        expect(node.agent("reload-agent", gausshome="/nonexistent"), lab.OK)
        os.chmod(node.datadir, 0o750)
        expect_another(node, code, "chmod 0700 it")
        os.chmod(node.datadir, 0o755)
        os.chown(node.datadir, 0, 0)
        expect_another(node, code, "belongs to root")
        expect(node.probe(), code)
        os.chown(node.datadir, lab.OWNER.pw_uid, lab.OWNER.pw_gid)
        os.chmod(node.datadir, 0o700)
    expect(n1.monitor(), lab.PROMOTED)
    # The primary gives its standbys what is changed in its file.
    n2.write("postgresql.conf", conf2)
    expect(n2.monitor(), lab.OK)


def an_instance_that_could_not_be_started_again_is_promoted_demoted_and_stopped(bed):
    n1, n2 = cluster(bed, 2)
    bed.params = {"port": None}
    for node in (n1, n2):
        os.chmod(node.datadir, 0o750)
    expect(n1.agent("demote"), lab.OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == lab.OK)
    expect(n2.agent("promote"), lab.OK)
    # The next server has the other port, and is met there.
    n2.port += 5
    edit(n2, f"port = {n2.port}")
    expect(n2.agent("demote"), lab.OK)
    n2.await_up()
    wait_for("n2 is met", lambda: n2.monitor().code == lab.OK)
    os.chown(n2.datadir, 0, 0)
    expect(n2.agent("stop"), lab.OK)
    assert not n2.processes()


def without_gs_ctl_a_primary_is_shut_down_cleanly(bed):
    n1, _ = cluster(bed, 2)
    answer = expect(n1.agent("stop", gausshome="/nonexistent"), lab.OK)
    assert answer.seconds < 10 and not n1.processes(), answer
    control = subprocess.run([lab.HOME + "/bin/pg_controldata", n1.datadir], text=True, check=True,
                             env={"LD_LIBRARY_PATH": lab.HOME + "/lib", "GAUSSHOME": lab.HOME,
                                  "PATH": "/usr/bin:/bin"},
                             stdout=subprocess.PIPE).stdout
    assert "shut down" in control, control


def a_server_may_open_as_many_files_as_there_may_be(bed):
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    node, _ = bed.make_nodes(2)
    # What systemd gives Pacemaker, and so the agent.
    resource.setrlimit(resource.RLIMIT_NOFILE, (1024, most))
    try:
        expect(node.agent("start"), lab.OK)
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    line, = [line for line in read(f"/proc/{node.postmaster()}/limits").splitlines()
             if line.startswith("Max open files")]
    soft, hard = map(int, line.split()[3:5])
    assert soft == hard >= most, line


def environment(node):
    """What counts of it; the server's title may be written over the rest."""
    words = read(f"/proc/{node.postmaster()}/environ").split("\0")
    return {word for word in words if word.startswith(("PGHOST=", "GAUSSLOG=", "GS_CLUSTER"))}


def a_full_run_directory_keeps_nobody_from_being_promoted_or_demoted(bed):
    n1, n2 = cluster(bed, 2)
    for node in (n1, n2):
        subprocess.run(["mount", "-t", "tmpfs", "-o", "nr_inodes=1", "none", node.run], check=True)
    try:
        expect(n1.monitor(), lab.PROMOTED)
        expect(n1.agent("demote"), lab.OK)
        expect(n2.agent("promote"), lab.OK)
        expect(n2.monitor(), lab.PROMOTED)
        expect(n1.agent("stop"), lab.OK)
    finally:
        for node in (n1, n2):
            subprocess.run(["umount", node.run], check=False)


def a_server_is_started_with_the_environment_of_its_owner(bed):
    node, _ = bed.make_nodes(2)
    # As somebody has it who starts the server by hand.
    own = {"PGHOST=/tmp", f"GAUSSLOG={bed.top}"}
    done = subprocess.run(
        [lab.HOME + "/bin/gs_ctl", "start", "-D", node.datadir, "-M", "standby"], cwd="/",
        env={"GAUSSHOME": lab.HOME, "PATH": f"{lab.HOME}/bin:/usr/bin:/bin", "PGHOST": "/tmp",
             "GAUSSLOG": bed.top, "LD_LIBRARY_PATH": f"{lab.HOME}/lib"},
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, preexec_fn=lab.as_owner, check=False)
    assert done.returncode == 0
    node.await_up()
    assert environment(node) == own, environment(node)
    expect(node.monitor(), lab.OK)
    expect(node.agent("stop"), lab.OK)
    expect(node.agent("start"), lab.OK)
    assert environment(node) == own, environment(node)
    expect(node.agent("stop"), lab.OK)
    envfile = bed.top + "/environment"
    with open(envfile, "w", encoding="utf-8") as file:
        file.write(f"export GAUSSHOME={lab.HOME}\nexport GS_CLUSTER_NAME=sales\n")
    expect(node.agent("start", envfile=envfile), lab.OK)
    assert environment(node) == {"GS_CLUSTER_NAME=sales"}, environment(node)


# What is wrong with the host.

def untouched(node):
    """All names and sizes below the data directory that a start must not change."""
    return sorted((os.path.relpath(os.path.join(top, name), node.datadir))
                  for top, _, names in os.walk(node.datadir) for name in names)


def without_data_a_start_is_repeated_until_a_primary_exists(bed):
    node, = bed.make_nodes(1)
    gone = {"datadir": node.datadir + "-gone"}
    expect(node.agent("start", **gone), lab.ERROR, "no data directory")


def an_absent_data_directory_is_not_installed(bed):
    node, = bed.make_nodes(1)
    gone = {"datadir": node.datadir + "-gone", "rebuild": "never"}
    expect(node.agent("start", **gone), lab.INSTALLED, "no data directory")
    expect(node.agent("validate-all", level=10, **gone), lab.INSTALLED)
    expect(node.agent("validate-all", **gone), lab.OK)
    expect(node.probe(**gone), lab.NOT_RUNNING)
    expect(node.agent("stop", **gone), lab.OK)
    assert not os.path.exists(gone["datadir"])


def an_empty_data_directory_is_not_installed_and_stays_empty(bed):
    node, = bed.make_nodes(1)
    shutil.rmtree(node.datadir)
    os.mkdir(node.datadir, 0o700)
    os.chown(node.datadir, lab.OWNER.pw_uid, lab.OWNER.pw_gid)
    expect(node.agent("start", rebuild="never"), lab.INSTALLED, "is not a data directory")
    expect(node.probe(), lab.NOT_RUNNING)
    expect(node.agent("stop"), lab.OK)
    assert os.listdir(node.datadir) == []


def a_directory_of_root_is_refused(bed):
    node, = bed.make_nodes(1)
    os.chown(node.datadir, 0, 0)
    before = untouched(node)
    expect(node.agent("start"), lab.PERM, "root")
    expect(node.probe(), lab.NOT_RUNNING)
    expect(node.agent("stop"), lab.OK)
    assert untouched(node) == before


def a_directory_of_another_version_is_refused(bed):
    node, = bed.make_nodes(1)
    home = os.path.join(bed.top, "home")
    os.makedirs(home + "/bin", exist_ok=True)
    os.makedirs(home + "/share/postgresql", exist_ok=True)
    shutil.copy(lab.HOME + "/bin/gs_ctl", home + "/bin/gs_ctl")
    with open(home + "/share/postgresql/postgres.bki", "w", encoding="ascii") as file:
        file.write("# PostgreSQL 9.3\n")
    node.home = home
    before = untouched(node)
    expect(node.agent("start"), lab.INSTALLED, "9.2", "9.3")
    expect(node.probe(), lab.NOT_RUNNING)
    assert untouched(node) == before


def a_half_built_directory_waits_for_a_primary(bed):
    node, _ = bed.make_nodes(2)
    node.write("build_completed.start", "")
    node.write("gs_build.pid", "4194303")
    before = untouched(node)
    expect(node.agent("start"), lab.OK)
    expect(node.monitor(), lab.DEGRADED, "waits for a primary")
    expect(node.probe(), lab.NOT_RUNNING)
    expect(node.agent("stop"), lab.OK)
    expect(node.monitor(), lab.NOT_RUNNING)
    expect(node.agent("start", rebuild="never"), lab.ERROR, "rebuild=never")
    assert untouched(node) == before and not node.processes()


def a_half_built_directory_is_built_from_the_primary(bed):
    n1, n2 = cluster(bed, 2)
    n1.sql("create table t as select generate_series(1,10) i")
    expect(n2.agent("stop"), lab.OK)
    n2.write("build_completed.start", "")
    n2.write("gs_build.pid", "4194303")
    expect(n2.agent("start"), lab.OK)
    n2.await_built()
    assert n2.sql("select count(*) from t") == "10" and names(n2) == CLOSED
    asked = bed.keeper.asked(n2)
    assert "stand-down" in asked[asked.index("unregister"):], asked


def data_that_a_rule_counts_on_is_not_rebuilt(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), lab.OK)
    n2.write("build_completed.start", "")
    n2.write("gs_build.pid", "4194303")
    before = untouched(n2)
    bed.keeper.say("forbid_build", "the rule of n1 counts on n2")
    expect(n2.agent("start"), lab.OK)
    expect(n2.monitor(), lab.DEGRADED, "not allowed yet: the rule of n1 counts on n2")
    bed.keeper.end()
    n2.monitor()  # a reason that changes is told by the next one
    expect(n2.monitor(), lab.DEGRADED, "no keeper")
    assert untouched(n2) == before and not n2.processes()


def a_rebuild_that_is_permitted_a_moment_later_does_not_wait_for_the_next_monitor(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), lab.OK)
    n2.write("build_completed.start", "")
    n2.write("gs_build.pid", "4194303")
    bed.keeper.say("forbid_build", "the rule of n1 counts on n2")
    expect(n2.agent("start"), lab.OK)
    before = len(bed.keeper.asked(n2))
    bed.keeper.say("permit_next", "")
    n2.monitor()
    assert "stand-down" in bed.keeper.asked(n2)[before:], bed.keeper.asked(n2)


def a_standby_that_was_started_by_hand_is_kept_once_its_keeper_sees_it(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), lab.OK)
    n2.gs_ctl("start")
    n2.await_up()
    n2.sql("set synchronous_commit = local; create table precious as select 'written-by-hand'::text")
    n2.gs_ctl("stop")
    bed.keeper.say("blind", "")
    expect(n2.agent("start"), lab.OK)
    wait_for("n2 cannot follow", lambda: "has not examined its data" in n2.monitor().reason, 30)
    bed.keeper.say_no_more("blind")
    n2.await_built()
    copy, = glob.glob(n2.datadir + ".before-*")
    assert subprocess.run(["grep", "-rqF", "written-by-hand", copy], check=False).returncode == 0
    shutil.rmtree(copy)
    assert n2.sql("select count(*) from pg_class where relname = 'precious'") == "0"


def owned(directory):
    """Gives a directory that the test has made to the database's owner."""
    os.chown(directory, lab.OWNER.pw_uid, lab.OWNER.pw_gid)


def standby_without_data(bed):
    """n2 has run well, and its directory is gone while its server runs."""
    n1, n2 = cluster(bed, 2)
    n1.sql("create table t as select generate_series(1,10) i")
    with open(n2.datadir + "/pg_hba.conf", "a", encoding="utf-8") as file:
        file.write("# of n2 only\n")
    expect(n2.monitor(), lab.OK)
    while os.path.exists(n2.datadir):  # the server makes new files meanwhile
        shutil.rmtree(n2.datadir, ignore_errors=True)
    return n1, n2


def a_standby_whose_directory_was_deleted_is_built_anew(bed):
    _, n2 = standby_without_data(bed)
    assert n2.monitor().code in (lab.ERROR, lab.NOT_RUNNING)
    expect(n2.agent("stop"), lab.OK)
    # What a server may leave that died of it.
    os.makedirs(n2.datadir, mode=0o700, exist_ok=True)
    owned(n2.datadir)
    n2.write("core.4711", "")
    expect(n2.agent("start"), lab.OK)
    n2.await_built()
    assert n2.sql("select count(*) from t") == "10" and names(n2) == CLOSED
    assert "application_name = 'n2'" in read(n2.datadir + "/postgresql.conf")
    assert "# of n2 only" in read(n2.datadir + "/pg_hba.conf")
    st = os.stat(n2.datadir)
    assert (st.st_uid, st.st_mode & 0o777) == (lab.OWNER.pw_uid, 0o700)


def a_directory_with_a_strangers_file_is_left_alone(bed):
    _, n2 = standby_without_data(bed)
    expect(n2.agent("stop"), lab.OK)
    os.mkdir(n2.datadir, 0o700)
    owned(n2.datadir)
    n2.write("dump.sql", "select 1")
    expect(n2.agent("start"), lab.ERROR, "dump.sql")
    assert os.listdir(n2.datadir) == ["dump.sql"]


def a_directory_on_another_file_system_is_left_alone(bed):
    _, n2 = standby_without_data(bed)
    expect(n2.agent("stop"), lab.OK)
    os.mkdir(n2.datadir, 0o700)
    subprocess.run(["mount", "-t", "tmpfs", "none", n2.datadir], check=True)
    try:
        expect(n2.agent("start"), lab.ERROR, "a new file system", "gaussha rebuild")
        assert os.listdir(n2.datadir) == []
    finally:
        subprocess.run(["umount", "-l", n2.datadir], check=True)


def without_a_primary_a_new_directory_stays_empty_of_data(bed):
    n1, n2 = standby_without_data(bed)
    expect(n1.agent("stop"), lab.OK)
    expect(n2.agent("stop"), lab.OK)
    expect(n2.agent("start"), lab.OK)
    expect(n2.monitor(), lab.DEGRADED, "waits for a primary")
    assert n2.agent("promote").code != lab.OK and not n2.processes()
    assert not os.path.exists(n2.datadir + "/base")


def spare_processes(bed, node, program, refusal):
    """The path of the database's directory leads to another directory, in which another
    program runs: neither a stop nor a refused start ends that."""
    for user in ("root", "daemon", lab.OWNER.pw_name):
        elsewhere = os.path.join(bed.top, "of-" + user)
        os.mkdir(elsewhere)
        shutil.chown(elsewhere, user)
        os.symlink(elsewhere, node.datadir)
        with subprocess.Popen([program, "100"], cwd=elsewhere, user=user) as other:
            try:
                expect(node.agent("stop"), lab.OK)
                assert other.poll() is None, user
                expect(node.monitor(), lab.NOT_RUNNING)
                expect(node.agent("start", timeout=4), lab.ERROR, refusal)
                expect(node.agent("stop"), lab.OK)
                assert other.poll() is None, user
            finally:
                other.kill()
                os.unlink(node.datadir)
                shutil.rmtree(elsewhere)


def another_server(bed):
    """A program with the name of openGauss's server."""
    return shutil.copy("/bin/sleep", os.path.join(bed.top, "gaussdb"))


def a_stop_ends_no_process_behind_a_link(bed):
    _, n2 = standby_without_data(bed)
    expect(n2.agent("stop"), lab.OK)
    spare_processes(bed, n2, another_server(bed), "repair the link")


def a_stop_ends_no_process_behind_a_link_before_the_first_start(bed):
    """The database's user has made the link, and nothing is remembered of him."""
    node, = bed.make_nodes(1)
    elsewhere = os.path.join(bed.top, "of-daemon")
    shutil.move(node.datadir, elsewhere)
    subprocess.run(["chown", "-R", "daemon:", elsewhere], check=True)
    os.symlink(elsewhere, node.datadir)
    os.lchown(node.datadir, lab.OWNER.pw_uid, lab.OWNER.pw_gid)
    with subprocess.Popen([another_server(bed), "100"], cwd=elsewhere, user="daemon") as other:
        try:
            assert "another user's link" in node.agent("start").reason
            node.agent("stop")
            assert other.poll() is None
        finally:
            other.kill()
            os.unlink(node.datadir)
            shutil.rmtree(elsewhere)


def a_stop_ends_no_process_of_others_where_the_files_were_too_large_to_remember(bed):
    _, n2 = cluster(bed, 2)
    with open(n2.datadir + "/pg_hba.conf", "a", encoding="utf-8") as file:
        file.write("# a comment\n" * 100000)    # beyond CONF_FILE_HBA_MAX
    expect(n2.monitor(), lab.OK)
    expect(n2.agent("stop"), lab.OK)
    shutil.rmtree(n2.datadir)
    spare_processes(bed, n2, another_server(bed), "no PG_VERSION")


def a_stop_ends_no_process_where_the_parameter_datadir_is_wrong(bed):
    node, = bed.make_nodes(1)
    shutil.rmtree(node.datadir)
    spare_processes(bed, node, "/bin/sleep", "no PG_VERSION")


def a_stop_changes_no_file_behind_a_link_to_roots_directory(bed):
    """As adopt --undo stops it, and nothing is remembered of the database."""
    node, _ = bed.make_nodes(2)
    others, victim = os.path.join(bed.top, "others"), os.path.join(bed.top, "victim")
    os.mkdir(others)
    os.chmod(others, 0o1777)
    with open(victim, "w", encoding="utf-8") as file:
        file.write("root's\n")
    os.symlink(victim, others + "/postgresql.conf")
    os.rename(node.datadir, node.datadir + ".old")
    os.symlink(others, node.datadir)
    try:
        expect(node.agent("stop", release="true"), lab.OK)
        assert read(victim) == "root's\n"
    finally:
        os.unlink(node.datadir)
        shutil.rmtree(others)


def a_link_to_another_users_database_starts_nothing(bed):
    """Neither before the first run nor later."""
    _, node = cluster(bed, 2)
    expect(node.monitor(), lab.OK)
    expect(node.agent("stop"), lab.OK)
    theirs, mine = os.path.join(bed.top, "theirs"), node.datadir + ".old"
    os.rename(node.datadir, mine)
    subprocess.run(["cp", "-a", mine, theirs], check=True)
    subprocess.run(["chown", "-R", "daemon:daemon", theirs], check=True)
    os.symlink(theirs, node.datadir)
    home = fake_home(bed, f"id -un >>{bed.top}/ran\n")
    for name in ("", "/bin", "/bin/gs_ctl"):
        owned(home + name)
    with open(f"{bed.top}/ran", "w", encoding="ascii"):
        os.chmod(f"{bed.top}/ran", 0o666)
    try:
        expect(node.agent("start", gausshome=home, timeout=8), lab.PERM, "runs as postgres, but")
        for record in ("last-run", "owner"):
            os.unlink(f"{node.run}/{lab.RESOURCE}.{record}")
        expect(node.agent("start", gausshome=home, timeout=8), lab.PERM, "could run any program")
        assert read(f"{bed.top}/ran") == ""
        # An administrator may have moved it.
        expect(node.agent("start", user="nobody"), lab.PERM, "runs as nobody, but")
        expect(node.agent("start", user="root"), lab.PERM, "no ordinary user")
    finally:
        os.unlink(node.datadir)
        shutil.rmtree(theirs)
        os.rename(mine, node.datadir)


def a_directory_that_was_renamed_under_its_server_is_not_replaced(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.monitor(), lab.OK)
    server = n2.postmaster()
    os.rename(n2.datadir, n2.datadir + ".old")
    try:
        expect(n2.monitor(), lab.NOT_RUNNING)
        expect(n2.agent("stop"), lab.OK)
        expect(n2.agent("start"), lab.ERROR, n2.datadir + ".old", str(server))
        assert not os.path.exists(n2.datadir)
    finally:
        os.rename(n2.datadir + ".old", n2.datadir)
    expect(n2.agent("start"), lab.OK)
    assert n2.postmaster() == server


def fake_home(bed, script):
    """An installation whose gs_ctl is a script of the test."""
    home = os.path.join(bed.top, "fake")
    os.makedirs(home + "/bin", exist_ok=True)
    with open(f"{home}/bin/gs_ctl", "w", encoding="utf-8") as file:
        file.write("#!/bin/sh\n" + script)
    os.chmod(f"{home}/bin/gs_ctl", 0o755)
    shutil.copy("/bin/true", f"{home}/bin/gaussdb")
    return home


def without_gs_ctl_nothing_starts_and_what_runs_is_stopped(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start", gausshome="/nonexistent"), lab.INSTALLED, "gs_ctl")
    expect(node.probe(gausshome="/nonexistent"), lab.NOT_RUNNING)
    expect(node.agent("start"), lab.OK)
    expect(node.agent("stop", gausshome="/nonexistent"), lab.OK)
    assert not node.processes()


def data_whose_restore_mark_is_unreadable_is_not_started(bed):
    node, _ = bed.make_nodes(2)
    os.mkdir(node.datadir + "/gaussha.restored")
    expect(node.agent("start", restored=1), lab.ERROR, "gaussha.restored", "cannot be read")
    assert not node.processes()


def a_gs_ctl_that_hangs_ends_with_the_operation(bed):
    node, _ = bed.make_nodes(2)
    node.home = fake_home(bed, f"echo $$ >>{bed.top}/pids; exec sleep 1000\n")
    with open(f"{bed.top}/pids", "w", encoding="ascii"):
        os.chmod(f"{bed.top}/pids", 0o666)
    expect(node.agent("start", timeout=8), lab.ERROR, "did not come up in time")
    with open(f"{bed.top}/pids", encoding="ascii") as file:
        pids = file.read().split()
    assert pids and not any(os.path.exists(f"/proc/{pid}/exe") for pid in pids), pids
    assert not node.processes()


def a_gs_ctl_that_is_killed_is_told(bed):
    node, _ = bed.make_nodes(2)
    node.home = fake_home(bed, "kill -9 $$\n")
    answer = expect(node.agent("start", timeout=60), lab.ERROR, "did not start")
    assert answer.seconds < 30, answer


def a_hung_gs_ctl_does_not_keep_an_instance_from_being_stopped(bed):
    n1, _ = cluster(bed, 2)
    n1.home = fake_home(bed, "exec sleep 1000\n")
    answer = expect(n1.agent("stop", timeout=15), lab.OK)
    assert answer.seconds < 15 and not n1.processes(), answer


def a_lying_gs_ctl_is_not_believed(bed):
    node, _ = bed.make_nodes(2)
    node.home = fake_home(
        bed, 'echo "Another gs_ctl command is still running,start failed !"\nexit 0\n')
    expect(node.agent("start"), lab.ERROR, "still running")


def a_gs_ctl_restart_beside_a_start_is_ended_and_the_start_goes_on(bed):
    n1, n2 = cluster(bed, 2)
    # It waits for the end of the server, and has pg_ctl.lock meanwhile.
    n2.kill(signal.SIGSTOP)
    ended = []
    beside = threading.Thread(target=lambda: ended.append(n2.gs_ctl("restart").returncode))
    beside.start()
    wait_for("gs_ctl restart has the lock", lambda: holds_lock(n2))
    expect(n2.agent("start"), lab.OK)
    beside.join(10)
    assert ended == [-signal.SIGKILL], ended
    n2.await_streaming()
    expect(n2.monitor(), lab.OK)
    expect(n1.monitor(), lab.PROMOTED)


def a_port_that_is_taken_is_named(bed):
    n1, n2 = bed.make_nodes(2)
    expect(n1.agent("start"), lab.OK)
    with open(n2.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(f"port = {n1.port}\n")
    before = untouched(n2)
    expect(n2.agent("start", port=n1.port), lab.ERROR, "did not start", f"port {n1.port} is taken")
    expect(n2.probe(port=n1.port), lab.NOT_RUNNING)
    expect(n2.agent("promote", port=n1.port), lab.ERROR, "the database is not running")
    expect(n2.agent("stop", port=n1.port), lab.OK)
    assert not n2.processes()
    assert not set(before) - set(untouched(n2))
    expect(n1.monitor(), lab.OK)


def a_line_that_the_server_cannot_read_is_told(bed):
    node, _ = bed.make_nodes(2)
    with open(node.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write("shared_buffers = many\n")
    line = len(read(node.datadir + "/postgresql.conf").splitlines())
    expect(node.agent("start"), lab.ERROR,
           f"did not start: line {line} of {node.datadir}/postgresql.conf", "shared_buffers")
    assert not node.processes()


def a_full_file_system_is_named(bed):
    n1, n2 = cluster(bed, 2)
    for node in (n1, n2):
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=4m,mode=0700,uid="
                        f"{lab.OWNER.pw_uid},gid={lab.OWNER.pw_gid}", "none", wal_of(node)],
                       check=True)
    try:
        expect(n1.monitor(), lab.DEGRADED_PROMOTED, wal_of(n1), "is full, 4 MB are left")
        expect(n2.monitor(), lab.DEGRADED, wal_of(n2), "is full, 4 MB are left")
        # A probe only says what runs.
        expect(n2.probe(), lab.OK)
    finally:
        for node in (n1, n2):
            subprocess.run(["umount", wal_of(node)], check=False)
    expect(n1.monitor(), lab.PROMOTED)
    expect(n2.monitor(), lab.OK)


def a_tablespace_that_hangs_or_is_read_only_is_named(bed):
    n1, _ = cluster(bed, 2)
    disk, link = f"{bed.top}/space", n1.datadir + "/pg_tblspc/7"
    subprocess.run(f"mkdir {disk} && mkfs.ext4 -q {disk}.img 64M >/dev/null && "
                   f"mount -o loop {disk}.img {disk} && mkdir {disk}/PG_n1 && "
                   f"chown -R {lab.OWNER.pw_uid} {disk}", shell=True, check=True)
    try:
        os.symlink(disk, link)
        expect(n1.monitor(), lab.PROMOTED)
        subprocess.run(["fsfreeze", "--freeze", disk], check=True)
        try:
            for times in (1, 2):
                expect(n1.monitor(), lab.DEGRADED_PROMOTED, f"on {disk} hangs ({times} of")
        finally:
            subprocess.run(["fsfreeze", "--unfreeze", disk], check=True)
        wait_for("the write has ended", lambda: n1.monitor().code == lab.PROMOTED)
        subprocess.run(["mount", "-o", "remount,ro", disk], check=True)
        expect(n1.monitor(), lab.DEGRADED_PROMOTED, f"on {disk} is read-only")
    finally:
        subprocess.run(["umount", disk], check=False)
        os.unlink(link)


def temporary_files_that_fill_a_file_system_are_named(bed):
    n1, _ = cluster(bed, 2)
    wal, space = wal_of(n1), n1.datadir + "/pg_tblspc/7"
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=100m,mode=0700,uid="
                    f"{lab.OWNER.pw_uid},gid={lab.OWNER.pw_gid}", "none", wal], check=True)
    try:
        os.makedirs(wal + "/space/PG_n1/pgsql_tmp")
        os.symlink(wal + "/space", space)
        with open(wal + "/space/PG_n1/pgsql_tmp/pgsql_tmp1.0", "wb") as file:
            file.write(bytes(90 << 20))
        subprocess.run(["chown", "-R", f"{lab.OWNER.pw_uid}", wal + "/space"], check=True)
        expect(n1.monitor(), lab.DEGRADED_PROMOTED,
               "is full, 10 MB are left: temporary files of queries take 90 MB")
    finally:
        subprocess.run(["umount", wal], check=False)
        os.unlink(space)


def a_memory_error_is_believed_only_from_the_kernel_and_until_the_server_is_started_again(bed):
    n1, n2 = cluster(bed, 2)
    # As an application may have it logged, with a level of the server's.
    n1.sql("do $$ begin raise exception 'PANIC:  uncorrected error on DIMM 3'; end $$")
    expect(n1.monitor(), lab.PROMOTED)
    now_us = int(time.clock_gettime(time.CLOCK_MONOTONIC) * 1e6)
    words = "recovery action for clean LRU page: Recovered"
    for node in (n1, n2):
        node.kernel_says("MemTotal: 9 kB\nHardwareCorrupted: 4 kB\n",
                         f"3,1,{now_us},-;Memory failure: 0x1a2b: {words}\n")
    expect(n1.monitor(), lab.DEGRADED_PROMOTED, "a memory error: " + words)
    expect(n2.monitor(), lab.DEGRADED, "a memory error: " + words)
    expect(n2.monitor(uce_detection="false"), lab.OK)
    time.sleep(1.1)  # the time of a start is known in seconds
    expect(n2.agent("stop"), lab.OK)
    expect(n2.agent("start"), lab.OK)
    n2.await_streaming()
    expect(n2.monitor(), lab.OK)


def a_server_that_failed_memory_ended_has_its_node_degraded_until_the_next_start(bed):
    n1, n2 = cluster(bed, 2)
    time.sleep(1.1)  # the time of a start is known in seconds
    n1.kill()
    os.mkdir(n1.datadir + "/ffic_log")
    n1.write("ffic_log/ffic_gaussdb-2026-11-25_100000.log",
             "FFIC start time: 1764064800\nA fatal error occurred at pc = 0x55d0c8a1b2c3\n\n"
             "====== Fatal signal info ====== \n"
             "si_signo = 7 (SIGBUS), si_code = 4,si_addr = 0x7f00\n\n")
    wait_for("the end of n1", lambda: not n1.postmaster())
    expect(n1.agent("demote"), lab.OK)
    expect(n2.agent("promote"), lab.OK)
    n1.await_streaming()
    expect(n1.monitor(), lab.DEGRADED, "a memory error: SIGBUS, BUS_MCEERR_AR, at 0x7f00")
    expect(n1.monitor(uce_detection="false"), lab.OK)
    expect(n1.agent("stop"), lab.OK)
    expect(n1.agent("start"), lab.OK)
    n1.await_streaming()
    expect(n1.monitor(), lab.OK)


def a_full_disk_is_told(bed):
    node, _ = bed.make_nodes(2)
    subprocess.run(["mv", node.datadir, node.datadir + ".full"], check=True)
    os.mkdir(node.datadir)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=96m,mode=0700,uid="
                    f"{lab.OWNER.pw_uid},gid={lab.OWNER.pw_gid}", "none", node.datadir],
                   check=True)
    try:
        subprocess.run(["cp", "-a", node.datadir + ".full/.", node.datadir], check=True)
        with open(node.datadir + "/filler", "wb") as file:
            try:
                while True:
                    file.write(bytes(65536))
                    file.flush()
            except OSError:
                pass
    except OSError:
        pass
    try:
        before = untouched(node)
        expect(node.agent("start"), lab.ERROR, "No space left")
        expect(node.probe(), lab.NOT_RUNNING)
        expect(node.agent("stop"), lab.OK)
        assert not node.processes()
        assert not set(before) - set(untouched(node)), set(before) - set(untouched(node))
    finally:
        node.kill_all()
        subprocess.run(["umount", "-l", node.datadir], check=False)


def a_pid_file_that_names_a_stranger_harms_nobody(bed):
    node, _ = bed.make_nodes(2)
    with subprocess.Popen(["sleep", "100"], cwd="/") as stranger:
        node.write("postmaster.pid", f"{stranger.pid}\n{node.datadir}\n1\n{node.port}\n\n\n")
        expect(node.probe(), lab.NOT_RUNNING)
        expect(node.agent("stop"), lab.OK)
        expect(node.agent("start"), lab.OK)
        node.await_up()
        assert stranger.poll() is None
        stranger.kill()


def an_empty_pid_file_is_no_obstacle(bed):
    node, _ = bed.make_nodes(2)
    node.write("postmaster.pid", "")
    expect(node.probe(), lab.NOT_RUNNING)
    expect(node.agent("stop"), lab.OK)
    expect(node.agent("start"), lab.OK)
    node.await_up()


def bad_parameters_are_refused_and_named(bed):
    node, = bed.make_nodes(1)
    expect(node.agent("validate-all", datadir=None), lab.CONFIGURED, "datadir")
    expect(node.agent("validate-all", datadir="relative"), lab.CONFIGURED, "datadir")
    expect(node.agent("validate-all", sync_standbys=9), lab.CONFIGURED, "sync_standbys")
    expect(node.agent("validate-all", sync_acks=3), lab.CONFIGURED, "sync_acks=3")
    expect(node.agent("validate-all", sync_least=2), lab.CONFIGURED, "sync_least=2")
    expect(node.agent("validate-all", sync_standbys=0, sync_acks=0, sync_least=0), lab.OK)
    expect(node.agent("validate-all", rebuild="perhaps"), lab.CONFIGURED, "rebuild")
    expect(node.agent("validate-all", level=10), lab.OK)
    expect(node.agent("frobnicate"), lab.UNIMPLEMENTED)


def a_build_that_runs_is_ended_by_a_stop(bed):
    n1, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), lab.OK)
    n2.write("build_completed.start", "")
    # It builds for ever, under the name that a build is known by.
    n2.home = fake_home(bed, f"""case $1 in
build)  echo "$@" >>{n2.datadir}/built
        echo $$ >{n2.datadir}/gs_build.pid
        exec python3 -c 'import time; time.sleep(1000)' gs_ctl;;
esac
""")
    with open(n2.home + "/bin/gs_ctl", encoding="utf-8") as file:
        text = file.read()
    # Read on by the shell itself, so that its command line keeps its name.
    text = text.replace("exec python3 -c 'import time; time.sleep(1000)' gs_ctl",
                        "while :; do sleep 1; done")
    with open(n2.home + "/bin/gs_ctl", "w", encoding="utf-8") as file:
        file.write(text)
    expect(n2.agent("start"), lab.OK)

    def is_building():
        """If the keeper or the disk answered the start too late, a monitor begins it."""
        n2.monitor()
        return os.path.exists(n2.datadir + "/gs_build.pid")
    wait_for("the build", is_building)
    expect(n2.monitor(), lab.OK)
    expect(n2.monitor(), lab.OK)
    expect(n2.probe(), lab.OK)
    with open(n2.datadir + "/built", encoding="utf-8") as file:
        built = file.read().splitlines()
    assert len(built) == 1 and "-b auto" in built[0] and "-q" in built[0], built
    with open(n2.datadir + "/gs_build.pid", encoding="ascii") as file:
        pid = int(file.read())
    expect(n2.agent("stop"), lab.OK)
    wait_for("the end of the build", lambda: not os.path.exists(f"/proc/{pid}/exe"))
    expect(n1.monitor(), lab.PROMOTED)


def a_build_that_has_not_begun_to_write_is_not_begun_again(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), lab.OK)
    n2.write("build_completed.start", "")
    n2.home = fake_home(bed, f"""[ "$1" != build ] || echo "$@" >>{n2.datadir}/built
while :; do sleep 1; done
""")
    expect(n2.agent("start"), lab.OK)
    wait_for("the build", lambda: expect(n2.monitor(), lab.OK) and read(n2.datadir + "/built"))
    expect(n2.monitor(), lab.OK)
    with open(n2.datadir + "/built", encoding="utf-8") as file:
        assert len(file.readlines()) == 1
    expect(n2.agent("stop"), lab.OK)


def a_database_that_is_given_back_outlives_a_restart_by_pacemaker(bed):
    """Which restarts what it never started, for the change of a parameter."""
    n1, _ = cluster(bed, 2)
    pid = n1.postmaster()
    for action in ("demote", "stop", "start", "stop"):
        expect(n1.agent(action, release="true"), lab.OK)
    assert n1.postmaster() == pid
    assert n1.sql("select local_role from pg_stat_get_stream_replications()") == "Primary"


def a_setting_with_a_quote_is_given_back_as_it_was(bed):
    n1, _ = bed.make_nodes(2)
    before = "synchronous_standby_names = 'ANY 1 (\"o''neill\")'"
    edit(n1, before)
    expect(n1.agent("start"), lab.OK)
    assert names(n1) == CLOSED
    expect(n1.agent("stop", release="true"), lab.OK)
    assert before in read(n1.datadir + "/postgresql.conf")


TESTS = [value for name, value in list(globals().items())
         if callable(value) and getattr(value, "__module__", "") == "__main__"
         and value.__code__.co_varnames[:1] == ("bed",)
         and name not in ("another_server", "cluster", "fake_home", "pair_with",
                          "spare_processes", "standby_without_data", "taken_back")]


def main():
    wanted = sys.argv[1] if len(sys.argv) > 1 else ""
    lab.leave_network()
    bed = lab.Bed()
    passed = failed = 0
    try:
        for test in TESTS:
            name = test.__name__.replace("_", " ")
            if wanted not in name and wanted not in test.__name__:
                continue
            begun = time.monotonic()
            try:
                bed.keeper.start()
                test(bed)
                passed += 1
                print(f"ok   {name} ({time.monotonic() - begun:.1f} s)", flush=True)
            except Exception:  # whatever it was, the others are to be seen as well
                failed += 1
                print(f"FAIL {name}\n{traceback.format_exc()}", flush=True)
            bed.clear()
    finally:
        bed.close()
    print(f"{passed} passed, {failed} failed")
    sys.exit(failed != 0)


main()
