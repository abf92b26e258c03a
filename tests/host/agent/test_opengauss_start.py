# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent names the cause of a failed start, and does not rely on gs_ctl."""
import os
import shutil
import signal
import subprocess
import threading

import pytest

from tests.host.agent.opengauss_bed import (
    CONFIGURED, ERROR, INSTALLED, NOT_RUNNING, OK, PERM, PROMOTED, UNIMPLEMENTED, cluster, expect,
    fake_home, untouched)
from tests.lab.double.bed import HOME, OWNER
from tests.harness import speed
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.quick


def holds_lock(node):
    """Whether some gs_ctl does."""
    inode = os.stat(node.datadir + "/pg_ctl.lock").st_ino
    return f":{inode} " in read("/proc/locks")


def test_without_data_a_start_is_repeated_until_a_primary_exists(bed):
    node, = bed.make_nodes(1)
    gone = {"datadir": node.datadir + "-gone"}
    expect(node.agent("start", **gone), ERROR, "no data directory")


def test_an_absent_data_directory_is_not_installed(bed):
    node, = bed.make_nodes(1)
    gone = {"datadir": node.datadir + "-gone", "rebuild": "never"}
    expect(node.agent("start", **gone), INSTALLED, "no data directory")
    expect(node.agent("validate-all", level=10, **gone), INSTALLED)
    expect(node.agent("validate-all", **gone), OK)
    expect(node.probe(**gone), NOT_RUNNING)
    expect(node.agent("stop", **gone), OK)
    assert not os.path.exists(gone["datadir"])


def test_an_empty_data_directory_is_not_installed_and_stays_empty(bed):
    node, = bed.make_nodes(1)
    shutil.rmtree(node.datadir)
    os.mkdir(node.datadir, 0o700)
    os.chown(node.datadir, OWNER.pw_uid, OWNER.pw_gid)
    expect(node.agent("start", rebuild="never"), INSTALLED, "is not a data directory")
    expect(node.probe(), NOT_RUNNING)
    expect(node.agent("stop"), OK)
    assert os.listdir(node.datadir) == []


def test_a_directory_of_root_is_refused(bed):
    node, = bed.make_nodes(1)
    os.chown(node.datadir, 0, 0)
    before = untouched(node)
    expect(node.agent("start"), PERM, "root")
    expect(node.probe(), NOT_RUNNING)
    expect(node.agent("stop"), OK)
    assert untouched(node) == before


def test_a_directory_of_another_version_is_refused(bed):
    node, = bed.make_nodes(1)
    home = os.path.join(bed.top, "home")
    os.makedirs(home + "/bin", exist_ok=True)
    os.makedirs(home + "/share/postgresql", exist_ok=True)
    shutil.copy(HOME + "/bin/gs_ctl", home + "/bin/gs_ctl")
    with open(home + "/share/postgresql/postgres.bki", "w", encoding="ascii") as file:
        file.write("# PostgreSQL 9.3\n")
    node.home = home
    before = untouched(node)
    expect(node.agent("start"), INSTALLED, "9.2", "9.3")
    expect(node.probe(), NOT_RUNNING)
    assert untouched(node) == before


def test_without_gs_ctl_nothing_starts_and_what_runs_is_stopped(bed):
    node, _ = bed.make_nodes(2)
    expect(node.agent("start", gausshome="/nonexistent"), INSTALLED, "gs_ctl")
    expect(node.probe(gausshome="/nonexistent"), NOT_RUNNING)
    expect(node.agent("start"), OK)
    expect(node.agent("stop", gausshome="/nonexistent"), OK)
    assert not node.processes()


def test_data_whose_restore_mark_is_unreadable_is_not_started(bed):
    node, _ = bed.make_nodes(2)
    os.mkdir(node.datadir + "/gaussha.restored")
    expect(node.agent("start", restored=1), ERROR, "gaussha.restored", "cannot be read")
    assert not node.processes()


@pytest.mark.rotating
def test_a_gs_ctl_that_hangs_ends_with_the_operation(bed):
    node, _ = bed.make_nodes(2)
    node.home = fake_home(bed, f"echo $$ >>{bed.top}/pids; exec sleep 1000\n")
    with open(f"{bed.top}/pids", "w", encoding="ascii"):
        os.chmod(f"{bed.top}/pids", 0o666)
    expect(node.agent("start", timeout=8), ERROR, "did not come up in time")
    with open(f"{bed.top}/pids", encoding="ascii") as file:
        pids = file.read().split()
    assert pids and not any(os.path.exists(f"/proc/{pid}/exe") for pid in pids), pids
    assert not node.processes()


@pytest.mark.speed
def test_a_gs_ctl_that_is_killed_is_told(bed):
    node, _ = bed.make_nodes(2)
    node.home = fake_home(bed, "kill -9 $$\n")
    answer = expect(node.agent("start", timeout=60), ERROR, "did not start")
    speed.limit(answer.seconds, 30, "the start")


@pytest.mark.speed
def test_a_hung_gs_ctl_does_not_keep_an_instance_from_being_stopped(bed):
    n1, _ = cluster(bed, 2)
    n1.home = fake_home(bed, "exec sleep 1000\n")
    answer = expect(n1.agent("stop", timeout=15), OK)
    assert not n1.processes()
    speed.limit(answer.seconds, 15, "the stop")


def test_a_lying_gs_ctl_is_not_believed(bed):
    node, _ = bed.make_nodes(2)
    node.home = fake_home(
        bed, 'echo "Another gs_ctl command is still running,start failed !"\nexit 0\n')
    expect(node.agent("start"), ERROR, "still running")


def test_a_gs_ctl_restart_beside_a_start_is_ended_and_the_start_goes_on(bed):
    n1, n2 = cluster(bed, 2)
    # It waits for the end of the server, and has pg_ctl.lock meanwhile.
    n2.kill(signal.SIGSTOP)
    ended = []
    beside = threading.Thread(target=lambda: ended.append(n2.gs_ctl("restart").returncode))
    beside.start()
    wait_for("gs_ctl restart has the lock", lambda: holds_lock(n2))
    expect(n2.agent("start"), OK)
    beside.join(10)
    assert ended == [-signal.SIGKILL], ended
    n2.await_streaming()
    expect(n2.monitor(), OK)
    expect(n1.monitor(), PROMOTED)


def test_a_port_that_is_taken_is_named(bed):
    n1, n2 = bed.make_nodes(2)
    expect(n1.agent("start"), OK)
    with open(n2.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(f"port = {n1.port}\n")
    before = untouched(n2)
    expect(n2.agent("start", port=n1.port), ERROR, "did not start", f"port {n1.port} is taken")
    expect(n2.probe(port=n1.port), NOT_RUNNING)
    expect(n2.agent("promote", port=n1.port), ERROR, "the database is not running")
    expect(n2.agent("stop", port=n1.port), OK)
    assert not n2.processes()
    assert not set(before) - set(untouched(n2))
    expect(n1.monitor(), OK)


def test_a_line_that_the_server_cannot_read_is_told(bed):
    node, _ = bed.make_nodes(2)
    with open(node.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write("shared_buffers = many\n")
    line = len(read(node.datadir + "/postgresql.conf").splitlines())
    expect(node.agent("start"), ERROR,
           f"did not start: line {line} of {node.datadir}/postgresql.conf", "shared_buffers")
    assert not node.processes()


def test_a_pid_file_that_names_a_stranger_harms_nobody(bed):
    node, _ = bed.make_nodes(2)
    with subprocess.Popen(["sleep", "100"], cwd="/") as stranger:
        node.write("postmaster.pid", f"{stranger.pid}\n{node.datadir}\n1\n{node.port}\n\n\n")
        expect(node.probe(), NOT_RUNNING)
        expect(node.agent("stop"), OK)
        expect(node.agent("start"), OK)
        node.await_up()
        assert stranger.poll() is None
        stranger.kill()


def test_an_empty_pid_file_is_no_obstacle(bed):
    node, _ = bed.make_nodes(2)
    node.write("postmaster.pid", "")
    expect(node.probe(), NOT_RUNNING)
    expect(node.agent("stop"), OK)
    expect(node.agent("start"), OK)
    node.await_up()


def test_bad_parameters_are_refused_and_named(bed):
    node, = bed.make_nodes(1)
    expect(node.agent("validate-all", datadir=None), CONFIGURED, "datadir")
    expect(node.agent("validate-all", datadir="relative"), CONFIGURED, "datadir")
    expect(node.agent("validate-all", sync_standbys=9), CONFIGURED, "sync_standbys")
    expect(node.agent("validate-all", sync_acks=3), CONFIGURED, "sync_acks=3")
    expect(node.agent("validate-all", sync_least=2), CONFIGURED, "sync_least=2")
    expect(node.agent("validate-all", sync_standbys=0, sync_acks=0, sync_least=0), OK)
    expect(node.agent("validate-all", rebuild="perhaps"), CONFIGURED, "rebuild")
    expect(node.agent("validate-all", level=10), OK)
    expect(node.agent("frobnicate"), UNIMPLEMENTED)
