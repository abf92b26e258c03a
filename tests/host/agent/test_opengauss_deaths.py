# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent neither waits for a dump nor destroys it, and ends a hung server."""
import glob
import os
import signal
import socket
import subprocess

import pytest

from tests.host.agent.opengauss_bed import (
    DEGRADED, DEGRADED_PROMOTED, FAILED_PROMOTED, NOT_RUNNING, OK, PROMOTED, cluster, expect)
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.rotating


def test_a_crashed_server_keeps_its_dump_and_starts_afterwards(bed):
    n1, _ = cluster(bed, 2)
    crashed = n1.postmaster()
    n1.write(".double/slow_dump", "")
    with socket.create_connection(("127.0.0.1", n1.port), timeout=20) as client:
        n1.await_up()
        n1.kill(signal.SIGSEGV)
        wait_for("the dump begins", lambda: ") t " in read(f"/proc/{crashed}/stat"))
        expect(n1.agent("demote"), OK)
        assert client.recv(1) == b""
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", n1.port))
    expect(n1.monitor(), OK)
    expect(n1.agent("stop"), OK)
    expect(n1.probe(), NOT_RUNNING)
    expect(n1.agent("start"), OK)
    expect(n1.monitor(degraded_tries=1), DEGRADED, f"process {crashed} has written its dump")
    os.unlink(f"{n1.datadir}/.double/slow_dump")
    wait_for("it is a standby", lambda: n1.monitor().code == OK and n1.role() == "Standby")
    assert glob.glob(f"{n1.datadir}/core-gaussdb-{crashed}-*-bbox.lz4")


@pytest.mark.parametrize("is_ordered", [False, True])
def test_the_rebuild_after_a_late_panic_waits_for_the_dump_or_an_order(bed, is_ordered):
    _, n2 = cluster(bed, 2)
    expect(n2.monitor(), OK)
    for action in ("stop", "start"):
        expect(n2.agent(action), OK)
    expect(n2.probe(), OK)
    crashed = n2.postmaster()
    n2.write(".double/slow_dump", "")
    n2.kill(signal.SIGSEGV)
    wait_for("the dump begins", lambda: ") t " in read(f"/proc/{crashed}/stat"))
    expect(n2.agent("stop"), OK)
    with open(max(glob.glob(f"{n2.datadir}/pg_log/*.log")), "r+", encoding="ascii") as log:
        prefix = [line for line in log if "entering standby mode" in line][-1].partition("LOG:")[0]
        log.write(f"{prefix}PANIC:  WAL contains references to invalid pages\n")
    expect(n2.agent("start"), OK)
    expect(n2.monitor(), DEGRADED, "gaussha rebuild gives up the dump")
    if is_ordered:
        bed.keeper.say("order_rebuild", "")
    else:
        os.unlink(f"{n2.datadir}/.double/slow_dump")
    n2.await_built()
    kept, = glob.glob(n2.datadir + ".before-*")
    assert bool(glob.glob(f"{kept}/core-gaussdb-{crashed}-*-bbox.lz4")) != is_ordered


def test_a_server_that_failed_by_silence_is_not_asked_to_stop(bed):
    n1, _ = cluster(bed, 2)
    os.makedirs(f"{n1.datadir}/pg_audit", exist_ok=True)
    os.mkfifo(f"{n1.datadir}/pipe")
    os.chmod(f"{n1.datadir}/pipe", 0o666)
    os.rename(f"{n1.datadir}/pipe", f"{n1.datadir}/pg_audit/0_adt")
    expect(n1.monitor(degraded_tries=1), FAILED_PROMOTED, "does not answer")
    expect(n1.agent("stop", degraded_tries=1), OK)
    assert not n1.processes()
    assert "has not answered its monitors: it is killed" in read(n1.log)


def test_a_shutdown_that_hangs_in_a_starting_server_delays_no_stop(bed):
    n1, _ = cluster(bed, 2)
    former = n1.postmaster()
    # The start does not end before a login has.
    n1.write("postgresql.conf", read(f"{n1.datadir}/postgresql.conf") + "\npre_auth_delay = 60\n")
    expect(n1.agent("demote"), OK)
    wait_for("the server starts again", lambda: n1.postmaster() not in (0, former))

    def checkpointers():
        return [pid for pid in n1.processes() if "checkpointer" in read(f"/proc/{pid}/cmdline")]
    wait_for("it has a checkpointer", checkpointers)
    os.kill(checkpointers()[0], signal.SIGSTOP)
    # The full patience would be over half an hour.
    expect(n1.agent("stop", timeout=3600, wait_s=120), OK)
    assert not n1.processes()
    assert "A fast stop did not end the database" in read(n1.log)


def test_the_start_after_a_hang_does_not_wait_for_a_login_while_a_failover_waits(bed):
    n1, _ = cluster(bed, 2)
    n1.kill(signal.SIGSTOP)
    expect(n1.monitor(degraded_tries=1), FAILED_PROMOTED, "does not answer")
    expect(n1.agent("demote", degraded_tries=1), OK)
    expect(n1.agent("stop"), OK)
    n1.write("postgresql.conf", read(f"{n1.datadir}/postgresql.conf") + "\npre_auth_delay = 60\n")
    bed.keeper.say("failover_waits", "")
    expect(n1.agent("start"), OK)
    expect(n1.monitor(), DEGRADED, "does not answer")


def test_a_full_disk_is_a_fault_for_audits_and_a_warning_for_logs(bed):
    n1, _ = cluster(bed, 2)
    disk, conf = f"{bed.top}/var", read(f"{n1.datadir}/postgresql.conf")
    subprocess.run(f"mkdir {disk} && mount -t tmpfs -o size=1m none {disk} && "
                   f"fallocate -l 1m {disk}/other", shell=True, check=True)
    try:
        for lines, *result in (
                (f"log_directory = '{disk}'", DEGRADED_PROMOTED, f"logs is 100 % full: {disk}"),
                (f"audit_directory = '{disk}'", DEGRADED_PROMOTED, f"on {disk} is full"),
                (f"audit_directory = '{disk}'\naudit_enabled = off", PROMOTED)):
            n1.write("postgresql.conf", f"{conf}\n{lines}\n")
            n1.monitor()    # a changed reason is reported by the second monitor
            expect(n1.monitor(), *result)
    finally:
        subprocess.run(["umount", "-l", disk], check=False)


def test_unlogged_rows_outlive_a_clean_stop_but_no_crash(bed):
    n1, _ = cluster(bed, 2)

    def restart():
        for action in ("demote", "stop", "start", "promote"):
            expect(n1.agent(action, timeout=90), OK)
        assert not glob.glob(f"{n1.datadir}/base/*/gaussha.*")

    n1.sql("create unlogged table staging as select generate_series(1, 100) i")
    restart()
    assert n1.sql("select count(*) from staging") == "100"
    n1.kill()
    restart()
    assert n1.sql("select count(*) from staging") == "0"
