# SPDX-License-Identifier: GPL-2.0-or-later
"""Hard times for one server, which leave the rest of the host alone."""
import contextlib
import os
import pathlib
import subprocess

import pytest

from tests.harness import database

# Moves the server's private and shared memory to the swap, again and again.
PAGE_OUT = """
import ctypes, os, sys, time
PROCESS_MADVISE, MADV_PAGEOUT = 440, 21
server = os.pidfd_open(int(sys.argv[1]))
while True:
    for words in map(str.split, open(f"/proc/{sys.argv[1]}/maps").readlines()):
        if words[1].startswith("rw") and (len(words) == 5 or words[5].startswith(("[", "/SYSV", "/dev/zero"))):
            start, end = (int(word, 16) for word in words[0].split("-"))
            ctypes.CDLL(None).syscall(PROCESS_MADVISE, server, (ctypes.c_size_t * 2)(start, end - start),
                                      ctypes.c_size_t(1), MADV_PAGEOUT, 0)
    time.sleep(10)
"""


def host_pids(lab, node, name):
    """The node's processes of this name, as the host numbers them."""
    found = []
    for procs in pathlib.Path(lab.cgroup, node).rglob("cgroup.procs"):
        for pid in procs.read_text().split():
            with contextlib.suppress(OSError):
                found += [pid] if pathlib.Path(f"/proc/{pid}/comm").read_text() == f"{name}\n" else []
    return found


@contextlib.contextmanager
def limited(lab, controller, pids, limits):
    """The processes are in a cgroup with these limits, below the one that they were in."""
    root = pathlib.Path("/sys/fs/cgroup", controller)
    if not root.is_dir():
        pytest.skip(f"needs the controller {controller} of cgroup v1")
    lines = (line.split(":") for line in pathlib.Path(f"/proc/{pids[0]}/cgroup").read_text().splitlines())
    parent = root / next(path for _, names, path in lines if controller in names.split(",")).lstrip("/")
    group = parent / f"gaussha-lab-{lab.name}"
    group.mkdir()
    try:
        for name, value in limits.items():
            (group / f"{controller}.{name}").write_text(str(value))
        for pid in pids:
            (group / "cgroup.procs").write_text(str(pid))
        yield group
    finally:
        while left := (group / "cgroup.procs").read_text().split():
            with contextlib.suppress(ProcessLookupError):
                (parent / "cgroup.procs").write_text(left[0])
        group.rmdir()


def slow_disk(lab, node, limit, value):
    """Limits the server's use of the node's own disk."""
    device = os.stat(f"/proc/{lab.pid(node)}/root{database.DATADIR}").st_dev
    return limited(lab, "blkio", host_pids(lab, node, "gaussdb"),
                   {f"throttle.{limit}_device": f"{os.major(device)}:{os.minor(device)} {value}"})


@contextlib.contextmanager
def running(lab, node, *command, **options):
    """The command and its children end with the block."""
    with lab.popen(node, "timeout", "1d", *command, **options) as child:
        try:
            yield child
        finally:
            child.terminate()


@contextlib.contextmanager
def swapping(lab, node, server):
    """The swap file is on the node's own disk."""
    file = f"{os.path.dirname(database.DATADIR)}/swap"
    lab.exec_(node, "sh", "-ec", f"umask 77; fallocate -l 600M {file}; mkswap {file}", check=True)
    try:
        if (swapon := lab.exec_(node, "swapon", file)).returncode:
            pytest.skip(f"the kernel allows no swap file: {swapon.stderr}")
        try:
            with running(lab, node, "python3", "-c", PAGE_OUT, server):
                yield
        finally:
            lab.exec_(node, "swapoff", file, timeout=600, check=True)
    finally:
        lab.exec_(node, "rm", file)


@contextlib.contextmanager
def waiting_vacuum(stage, node, catalog):
    """A VACUUM FULL waits for the catalog, and all who read that wait behind it."""
    def is_locked():
        return database.sql(stage.lab, node, "select count(*) from pg_locks where "
                            f"relation = '{catalog}'::regclass and granted = true") != "0"

    holder, vacuum = (stage.lab.popen(node, "psql", "-XAt", "-h", database.SOCKETS, "-p",
                                      database.PORT + 1, "-d", "postgres", user=database.OWNER,
                                      stdin=subprocess.PIPE) for _ in range(2))
    try:
        print(f"begin; select count(*) from {catalog};", file=holder.stdin, flush=True)
        stage.wait(is_locked, 30, "the transaction has its lock")
        print(f"set xc_maintenance_mode = on;\nvacuum full {catalog};", file=vacuum.stdin, flush=True)
        yield
        assert vacuum.poll() is None
    finally:
        for session in (holder, vacuum):
            session.communicate("commit;\n", timeout=120)
