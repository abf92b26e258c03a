# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent reports full and hung disks, and memory errors."""
import os
import subprocess
import time

import pytest

from tests.host.agent.opengauss_bed import (
    DEGRADED, DEGRADED_PROMOTED, ERROR, NOT_RUNNING, OK, PROMOTED, cluster, expect, untouched)
from tests.lab.double.bed import OWNER
from tests.harness.one_host import wait_for

pytestmark = pytest.mark.quick


def wal_of(node):
    return os.path.realpath(node.datadir + "/pg_xlog")


def test_a_full_file_system_is_named(bed):
    n1, n2 = cluster(bed, 2)
    for node in (n1, n2):
        subprocess.run(["mount", "-t", "tmpfs", "-o", "size=4m,mode=0700,uid="
                        f"{OWNER.pw_uid},gid={OWNER.pw_gid}", "none", wal_of(node)],
                       check=True)
    try:
        expect(n1.monitor(), DEGRADED_PROMOTED, wal_of(n1), "is full, 4 MB are left")
        expect(n2.monitor(), DEGRADED, wal_of(n2), "is full, 4 MB are left")
        # A probe only says what runs.
        expect(n2.probe(), OK)
    finally:
        for node in (n1, n2):
            subprocess.run(["umount", wal_of(node)], check=False)
    expect(n1.monitor(), PROMOTED)
    expect(n2.monitor(), OK)


@pytest.mark.rotating
def test_a_tablespace_that_hangs_or_is_read_only_is_named(bed):
    n1, _ = cluster(bed, 2)
    disk, link = f"{bed.top}/space", n1.datadir + "/pg_tblspc/7"
    subprocess.run(f"mkdir {disk} && mkfs.ext4 -q {disk}.img 64M >/dev/null && "
                   f"mount -o loop {disk}.img {disk} && mkdir {disk}/PG_n1 && "
                   f"chown -R {OWNER.pw_uid} {disk}", shell=True, check=True)
    try:
        os.symlink(disk, link)
        expect(n1.monitor(), PROMOTED)
        subprocess.run(["fsfreeze", "--freeze", disk], check=True)
        try:
            for times in (1, 2):
                expect(n1.monitor(), DEGRADED_PROMOTED, f"on {disk} hangs ({times} of")
        finally:
            subprocess.run(["fsfreeze", "--unfreeze", disk], check=True)
        wait_for("the write has ended", lambda: n1.monitor().code == PROMOTED)
        subprocess.run(["mount", "-o", "remount,ro", disk], check=True)
        expect(n1.monitor(), DEGRADED_PROMOTED, f"on {disk} is read-only")
    finally:
        subprocess.run(["umount", disk], check=False)
        os.unlink(link)


def test_temporary_files_that_fill_a_file_system_are_named(bed):
    n1, _ = cluster(bed, 2)
    wal, space = wal_of(n1), n1.datadir + "/pg_tblspc/7"
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=100m,mode=0700,uid="
                    f"{OWNER.pw_uid},gid={OWNER.pw_gid}", "none", wal], check=True)
    try:
        os.makedirs(wal + "/space/PG_n1/pgsql_tmp")
        os.symlink(wal + "/space", space)
        with open(wal + "/space/PG_n1/pgsql_tmp/pgsql_tmp1.0", "wb") as file:
            file.write(bytes(90 << 20))
        subprocess.run(["chown", "-R", f"{OWNER.pw_uid}", wal + "/space"], check=True)
        expect(n1.monitor(), DEGRADED_PROMOTED,
               "is full, 10 MB are left: temporary files of queries take 90 MB")
    finally:
        subprocess.run(["umount", wal], check=False)
        os.unlink(space)


def test_a_memory_error_is_believed_only_from_the_kernel_and_until_the_server_is_started_again(bed):
    n1, n2 = cluster(bed, 2)
    # As an application may have it logged, with a level of the server's.
    n1.sql("do $$ begin raise exception 'PANIC:  uncorrected error on DIMM 3'; end $$")
    expect(n1.monitor(), PROMOTED)
    now_us = int(time.clock_gettime(time.CLOCK_MONOTONIC) * 1e6)
    words = "recovery action for clean LRU page: Recovered"
    for node in (n1, n2):
        node.kernel_says("MemTotal: 9 kB\nHardwareCorrupted: 4 kB\n",
                         f"3,1,{now_us},-;Memory failure: 0x1a2b: {words}\n")
    expect(n1.monitor(), DEGRADED_PROMOTED, "a memory error: " + words)
    expect(n2.monitor(), DEGRADED, "a memory error: " + words)
    expect(n2.monitor(uce_detection="false"), OK)
    time.sleep(1.1)  # the time of a start is known in seconds
    expect(n2.agent("stop"), OK)
    expect(n2.agent("start"), OK)
    n2.await_streaming()
    expect(n2.monitor(), OK)


def test_a_server_that_failed_memory_ended_has_its_node_degraded_until_the_next_start(bed):
    n1, n2 = cluster(bed, 2)
    time.sleep(1.1)  # the time of a start is known in seconds
    n1.kill()
    os.mkdir(n1.datadir + "/ffic_log")
    n1.write("ffic_log/ffic_gaussdb-2026-11-25_100000.log",
             "FFIC start time: 1764064800\nA fatal error occurred at pc = 0x55d0c8a1b2c3\n\n"
             "====== Fatal signal info ====== \n"
             "si_signo = 7 (SIGBUS), si_code = 4,si_addr = 0x7f00\n\n")
    wait_for("the end of n1", lambda: not n1.postmaster())
    expect(n1.agent("demote"), OK)
    expect(n2.agent("promote"), OK)
    n1.await_streaming()
    expect(n1.monitor(), DEGRADED, "a memory error: SIGBUS, BUS_MCEERR_AR, at 0x7f00")
    expect(n1.monitor(uce_detection="false"), OK)
    expect(n1.agent("stop"), OK)
    expect(n1.agent("start"), OK)
    n1.await_streaming()
    expect(n1.monitor(), OK)


def test_a_full_disk_is_told(bed):
    node, _ = bed.make_nodes(2)
    subprocess.run(["mv", node.datadir, node.datadir + ".full"], check=True)
    os.mkdir(node.datadir)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=96m,mode=0700,uid="
                    f"{OWNER.pw_uid},gid={OWNER.pw_gid}", "none", node.datadir],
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
        expect(node.agent("start"), ERROR, "No space left")
        expect(node.probe(), NOT_RUNNING)
        expect(node.agent("stop"), OK)
        assert not node.processes()
        assert not set(before) - set(untouched(node)), set(before) - set(untouched(node))
    finally:
        subprocess.run(["umount", "-l", node.datadir], check=False)
