# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent with the sockets, permissions and settings that sites have."""
import glob
import os
import resource
import shutil
import signal
import subprocess

import pytest

from tests.host.agent.opengauss_bed import (
    CLOSED, DEGRADED, DEGRADED_PROMOTED, ERROR, OK, PROMOTED, cluster, edit, expect, expect_another,
    names, pair_with, sleepers, sleeping)
from tests.lab.double.bed import AS_OWNER, HOME, OWNER
from tests.harness import speed
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.quick

TRIES = 6  # more monitors than may go without an answer


# As openGauss's own installer leaves it, and as administrators harden it.

def test_an_instance_starts_though_gs_guc_takes_no_name_that_is_not_the_installers(bed):
    node, _ = bed.make_nodes(2)
    path = f"{HOME}/bin/cluster_static_config"
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"6001 {os.uname().nodename} AZ1 {node.datadir}\n6002 b AZ1 /data/dn2\n")
    try:
        expect(node.agent("start"), OK)
        node.await_up()
        assert names(node) == CLOSED, names(node)
    finally:
        os.remove(path)


def test_a_primary_whose_sessions_all_wait_for_a_worker_is_well(bed):
    n1, _ = pair_with(bed, "enable_thread_pool = on\nthread_pool_attr = '2,1,(nobind)'\n")
    children = sleepers(n1, 2, n1.port)
    wait_for("no worker is free", lambda: sleeping(n1) == 2)
    try:
        expect(n1.monitor(), PROMOTED)
        children += sleepers(n1, 10, n1.port + 1, PGAPPNAME="cm_agent")
        wait_for("no place for cm_agent is free", lambda: sleeping(n1) == 12)
        expect(n1.monitor(), PROMOTED)
    finally:
        for child in children:
            child.kill()
            child.wait()


def test_a_password_at_the_socket_does_not_shut_the_agent_out(bed):
    n1, _ = cluster(bed, 2)
    n1.write("pg_hba.conf", "local all all md5\nhost all all 127.0.0.1/32 trust\n")
    n1.kill(signal.SIGHUP)
    wait_for("nobody is trusted at the socket", lambda: n1.sql("select 1") != "1")
    expect(n1.monitor(), PROMOTED)
    n1.write("pg_hba.conf", "local all all md5\n")
    n1.kill(signal.SIGHUP)
    typed = f"gs_guc reload -D {n1.datadir} -h 'host all postgres 127.0.0.1/32 trust'"
    wait_for("what to type", lambda: typed in n1.monitor().reason)


def remove_sockets(node):
    """As a cleaner of /tmp does."""
    for path in glob.glob(f"/tmp/.s.PGSQL.{node.port}*") + glob.glob(f"/tmp/.s.PGSQL.{node.port + 1}*"):
        os.unlink(path)


def test_a_primary_without_its_socket_files_is_reached_by_tcp(bed):
    n1, n2 = cluster(bed, 2)
    pid = n1.postmaster()
    remove_sockets(n1)
    for _ in range(TRIES):
        expect(n1.monitor(), DEGRADED_PROMOTED, f"/tmp/.s.PGSQL.{n1.port} is missing",
               "gaussha restart")
    expect(n1.probe(), DEGRADED_PROMOTED)
    assert n1.postmaster() == pid
    expect(n1.agent("demote"), OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == OK)
    expect(n2.agent("promote"), OK)


@pytest.mark.speed
def test_a_primary_that_admits_nobody_by_tcp_either_is_degraded_and_can_be_stopped(bed):
    n1, _ = cluster(bed, 2)
    pid = n1.postmaster()
    n1.write("pg_hba.conf", "local all all trust\n")
    n1.kill(signal.SIGHUP)
    wait_for("TCP is refused", lambda: "no pg_hba.conf entry" in n1.sql("select 1", host="127.0.0.1"))
    remove_sockets(n1)
    for _ in range(TRIES):
        expect(n1.monitor(), DEGRADED_PROMOTED, "is missing, and pg_hba.conf does not admit",
               "switch over, or", "and then restart")
    assert n1.postmaster() == pid
    # After SIGSTOP the server is reported as silent, not as refusing connections.
    n1.kill(signal.SIGSTOP)
    expect_another(n1, DEGRADED_PROMOTED, "does not answer")
    n1.kill(signal.SIGCONT)
    answer = expect(n1.agent("stop"), OK)
    assert not n1.processes()
    assert "did not end the database" not in read(n1.log)
    speed.limit(answer.seconds, 10, "the stop")


def strangers_lock_files(node):
    for port in (node.port, node.port + 1):
        path = f"/tmp/.s.PGSQL.{port}.lock"
        with open(path, "x", encoding="ascii") as file:
            file.write("1\n")
            os.chown(path, 65534, 65534)
            os.chmod(path, 0o600)


def test_a_lock_file_of_another_user_does_not_prevent_a_start(bed):
    _, node = cluster(bed, 2)
    expect(node.agent("stop"), OK)
    strangers_lock_files(node)
    expect(node.agent("start"), OK)


def test_a_lock_file_of_another_user_is_no_fault_of_a_server_that_runs(bed):
    _, node = cluster(bed, 2)
    for port in (node.port, node.port + 1):
        os.unlink(f"/tmp/.s.PGSQL.{port}.lock")
    strangers_lock_files(node)
    expect(node.monitor(), OK)
    assert node.monitor().reason == ""


def test_a_directory_that_a_boot_has_removed_is_created(bed):
    node, _ = bed.make_nodes(2)
    top = f"/run/gaussha-test-{os.getpid()}"
    sockets, logs = f"{top}/sockets", f"{bed.top}/logs/n1"
    with open(f"{node.datadir}/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(f"unix_socket_directory = '{sockets}'\nlog_directory = '{logs}'\n")
    try:
        # Root creates nothing below /run that has never been the owner's.
        expect(node.agent("start"), ERROR, f"{sockets}, which unix_socket_directory names",
               f"create it for {OWNER.pw_name}", "/etc/tmpfiles.d")
        assert not os.path.exists(top)
        os.mkdir(top, 0o700)
        os.chown(top, OWNER.pw_uid, OWNER.pw_gid)
        expect(node.agent("start"), OK)
        expect(node.agent("stop"), OK)
        shutil.rmtree(top)
        expect(node.agent("start"), OK)
        for path in (top, sockets, logs):
            found = os.stat(path)
            assert (found.st_uid, found.st_mode & 0o7777) == (OWNER.pw_uid, 0o700), path
        assert os.path.exists(f"{sockets}/.s.PGSQL.{node.port}")
        expect(node.agent("stop"), OK)
    finally:
        shutil.rmtree(top, ignore_errors=True)


def test_a_directory_that_cannot_be_created_is_named(bed):
    node, _ = bed.make_nodes(2)
    with open(f"{node.datadir}/postgresql.conf", "a", encoding="utf-8") as file:
        file.write("unix_socket_directory = '/proc/gaussha/x'\n")
    expect(node.agent("start"), ERROR, "/proc/gaussha/x, which unix_socket_directory names",
           "does not exist and cannot be created")


def test_a_server_without_a_collector_has_a_log_that_says_why_it_failed(bed):
    node, _ = bed.make_nodes(2)
    with open(f"{node.datadir}/postgresql.conf", "a", encoding="utf-8") as file:
        file.write("logging_collector = off\n")
    expect(node.agent("start"), OK)
    expect(node.agent("stop"), OK)
    assert "database system is" in read(f"{node.datadir}/pg_log/gaussdb-stderr.log")


# What only the next start needs.

def test_what_only_the_next_start_needs_does_not_fail_what_runs(bed):
    n1, n2 = cluster(bed, 2)
    conf, conf2 = (read(node.datadir + "/postgresql.conf") for node in (n1, n2))
    bed.params = {"port": None}
    # For a later restart: nothing is wrong.
    for line in ("port = 26000", "unix_socket_directory = '/tmp'", "replconninfo1 = 'what'"):
        edit(n1, line)
        expect(n1.monitor(), PROMOTED)
    edit(n1, "unix_socket_directory = '/usr'")
    expect(n1.monitor(), DEGRADED_PROMOTED, "/usr, which unix_socket_directory names")
    rules = read(n1.datadir + "/pg_hba.conf")
    n1.write("pg_hba.conf", "local\n")
    expect_another(n1, DEGRADED_PROMOTED, "its next start would fail", "pg_hba.conf: line 1")
    n1.write("pg_hba.conf", rules)
    edit(n1, "port = none")
    expect_another(n1, DEGRADED_PROMOTED, "its next start would fail", "is no port")
    n1.write("postgresql.conf", conf)
    edit(n1, "enable_dcf = on")
    expect_another(n1, DEGRADED_PROMOTED, "its next start would fail", "Paxos")
    os.unlink(n1.datadir + "/postgresql.conf")
    expect_another(n1, DEGRADED_PROMOTED, "postgresql.conf: No such file")
    n1.write("postgresql.conf", conf)
    expect(n1.monitor(), PROMOTED)
    for node, code in ((n1, DEGRADED_PROMOTED), (n2, DEGRADED)):
        expect(node.monitor(gausshome="/nonexistent"), code, "openGauss is not here")
        expect(node.agent("reload-agent", gausshome="/nonexistent"), OK)
        os.chmod(node.datadir, 0o750)
        expect_another(node, code, "chmod 0700 it")
        os.chmod(node.datadir, 0o755)
        os.chown(node.datadir, 0, 0)
        expect_another(node, code, "belongs to root")
        expect(node.probe(), code)
        os.chown(node.datadir, OWNER.pw_uid, OWNER.pw_gid)
        os.chmod(node.datadir, 0o700)
    expect(n1.monitor(), PROMOTED)
    # The primary gives its standbys what is changed in its file.
    n2.write("postgresql.conf", conf2)
    expect(n2.monitor(), OK)


def test_an_instance_that_could_not_be_started_again_is_promoted_demoted_and_stopped(bed):
    n1, n2 = cluster(bed, 2)
    bed.params = {"port": None}
    for node in (n1, n2):
        os.chmod(node.datadir, 0o750)
    expect(n1.agent("demote"), OK)
    wait_for("n1 is a standby", lambda: n1.monitor().code == OK)
    expect(n2.agent("promote"), OK)
    # The next server has the other port, and is met there.
    n2.port += 5
    edit(n2, f"port = {n2.port}")
    expect(n2.agent("demote"), OK)
    n2.await_up()
    wait_for("n2 is met", lambda: n2.monitor().code == OK)
    os.chown(n2.datadir, 0, 0)
    expect(n2.agent("stop"), OK)
    assert not n2.processes()


@pytest.mark.speed
def test_without_gs_ctl_a_primary_is_shut_down_cleanly(bed):
    n1, _ = cluster(bed, 2)
    answer = expect(n1.agent("stop", gausshome="/nonexistent"), OK)
    assert not n1.processes()
    speed.limit(answer.seconds, 10, "the stop")
    control = subprocess.run([HOME + "/bin/pg_controldata", n1.datadir], text=True, check=True,
                             env={"LD_LIBRARY_PATH": HOME + "/lib", "GAUSSHOME": HOME,
                                  "PATH": "/usr/bin:/bin"},
                             stdout=subprocess.PIPE).stdout
    assert "shut down" in control, control


def test_a_server_may_open_as_many_files_as_there_may_be(bed):
    before, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    node, _ = bed.make_nodes(2)
    # What systemd gives Pacemaker, and so the agent.
    resource.setrlimit(resource.RLIMIT_NOFILE, (1024, most))
    try:
        expect(node.agent("start"), OK)
    finally:
        resource.setrlimit(resource.RLIMIT_NOFILE, (before, most))
    line, = [line for line in read(f"/proc/{node.postmaster()}/limits").splitlines()
             if line.startswith("Max open files")]
    soft, hard = map(int, line.split()[3:5])
    assert soft == hard >= most, line


def environment(node):
    """What counts of it; the server's title may be written over the rest."""
    words = read(f"/proc/{node.postmaster()}/environ").split("\0")
    return {word for word in words if word.startswith(("PGHOST=", "GAUSSLOG=", "GS_CLUSTER"))}


def test_a_full_run_directory_keeps_nobody_from_being_promoted_or_demoted(bed):
    n1, n2 = cluster(bed, 2)
    for node in (n1, n2):
        subprocess.run(["mount", "-t", "tmpfs", "-o", "nr_inodes=1", "none", node.run], check=True)
    try:
        expect(n1.monitor(), PROMOTED)
        expect(n1.agent("demote"), OK)
        expect(n2.agent("promote"), OK)
        expect(n2.monitor(), PROMOTED)
        expect(n1.agent("stop"), OK)
    finally:
        for node in (n1, n2):
            subprocess.run(["umount", node.run], check=False)


def test_a_server_is_started_with_the_environment_of_its_owner(bed):
    node, _ = bed.make_nodes(2)
    # The environment of an administrator who starts the server by hand.
    own = {"PGHOST=/tmp", f"GAUSSLOG={bed.top}"}
    done = subprocess.run(
        [*AS_OWNER, HOME + "/bin/gs_ctl", "start", "-D", node.datadir, "-M", "standby"], cwd="/",
        env={"GAUSSHOME": HOME, "PATH": f"{HOME}/bin:/usr/bin:/bin", "PGHOST": "/tmp",
             "GAUSSLOG": bed.top, "LD_LIBRARY_PATH": f"{HOME}/lib"},
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)
    assert done.returncode == 0
    node.await_up()
    assert environment(node) == own, environment(node)
    expect(node.monitor(), OK)
    expect(node.agent("stop"), OK)
    expect(node.agent("start"), OK)
    assert environment(node) == own, environment(node)
    expect(node.agent("stop"), OK)
    envfile = bed.top + "/environment"
    with open(envfile, "w", encoding="utf-8") as file:
        file.write(f"export GAUSSHOME={HOME}\nexport GS_CLUSTER_NAME=sales\n")
    expect(node.agent("start", envfile=envfile), OK)
    assert environment(node) == {"GS_CLUSTER_NAME=sales"}, environment(node)
