# SPDX-License-Identifier: GPL-2.0-or-later
"""Namespaces for a test that needs no cluster.  Its ports, sockets, files and mounts collide
with no other test's, and nothing stays on the host."""
import contextlib
import ctypes
import glob
import os
import signal
import subprocess
import tempfile
import threading

from tests import CHECKOUT
from tests.polling import poll

CLONE_FS = 0x200
NAMESPACES = {"mnt": 0x20000, "ipc": 0x8000000, "net": 0x40000000}
MS_BIND, MS_REC, MS_PRIVATE = 0x1000, 0x4000, 0x40000
PR_SET_CHILD_SUBREAPER = 36
EMPTY = {"/tmp": "1777", "/dev/shm": "1777", "/run": "755", "/var/lib": "755"}
LIBC = ctypes.CDLL(None, use_errno=True)


def wait_for(what, condition, seconds=30.0):
    """Returns the first true value of condition(); fails with `what` at the deadline."""
    if not (value := poll(condition, seconds)):
        raise AssertionError(f"not within {seconds} s: {what}")
    return value


def read(path):
    """Returns "" if the file, or the process that it describes, does not exist."""
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except (FileNotFoundError, ProcessLookupError):
        return ""


def read_terminal(fd):
    """Returns b"" once all programs have closed the terminal and all their text has been read.
    Linux looks for text before it looks for writers, so a first EIO can overtake the last line."""
    for _ in range(2):
        with contextlib.suppress(OSError):
            return os.read(fd, 65536)
    return b""


def processes_with(link, target):
    """Returns the other processes whose /proc/PID/link leads to target."""
    found = []
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with contextlib.suppress(OSError):
            if pid != os.getpid() and os.readlink(f"/proc/{pid}/{link}") == target:
                found.append(pid)
    return found


def call(name, *arguments):
    if getattr(LIBC, name)(*arguments) != 0:
        raise OSError(ctypes.get_errno(), f"{name}{arguments}: {os.strerror(ctypes.get_errno())}")


def mount(source, target, kind="", flags=0, options=""):
    call("mount", *map(os.fsencode, (source, target, kind)), ctypes.c_ulong(flags), options.encode())


@contextlib.contextmanager
def namespaces(*kinds):
    """Moves this thread, and all that it starts, into new namespaces.  The thread returns to
    the former ones, because a worker of pytest runs other suites afterwards."""
    with contextlib.ExitStack() as undo:
        undo.callback(os.chdir, os.getcwd())
        for kind in kinds:
            former = os.open(f"/proc/thread-self/ns/{kind}", os.O_RDONLY)
            undo.callback(os.close, former)
            call("unshare", NAMESPACES[kind])
            undo.callback(call, "setns", former, 0)
        if "mnt" in kinds:
            # setns() refuses a thread that shares its working directory with another one.
            undo.callback(call, "unshare", CLONE_FS)
            mount("none", "/", flags=MS_REC | MS_PRIVATE)
        yield


def empty_directories():
    """The checkout and $TMPDIR may be below one of them."""
    checkout = os.open(CHECKOUT, os.O_PATH)
    for path, mode in EMPTY.items():
        mount("tmpfs", path, "tmpfs", options=f"mode={mode}")
    if not os.path.exists(CHECKOUT):
        os.makedirs(CHECKOUT)
        mount(f"/proc/self/fd/{checkout}", CHECKOUT, flags=MS_BIND | MS_REC)
    os.close(checkout)
    os.makedirs(tempfile.gettempdir(), exist_ok=True)


def kill_all(namespace):
    """Returns the processes that it found.  They may have started others meanwhile."""
    found = processes_with("ns/ipc", namespace)
    for pid in found:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)
    return found


def children():
    return {int(pid) for path in glob.glob("/proc/self/task/*/children")
            for pid in read(path).split()}


def reap_servers(ended):
    """A server does not start while its predecessor is a zombie, and a container's init may be
    slow to reap it.  The status of other children belongs to the test."""
    while not ended.wait(0.02):
        with contextlib.suppress(OSError):
            if os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT):
                for pid in children():
                    if read(f"/proc/{pid}/comm").startswith(("gaussdb", "postgres")):
                        os.waitpid(pid, os.WNOHANG)


@contextlib.contextmanager
def as_init():
    """Adopts orphans.  The caller ends all new processes before it leaves."""
    others, ended = children(), threading.Event()
    reaper = threading.Thread(target=reap_servers, args=(ended,), daemon=True)
    call("prctl", PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    reaper.start()
    try:
        yield
    finally:
        ended.set()
        reaper.join()
        call("prctl", PR_SET_CHILD_SUBREAPER, 0, 0, 0, 0)
        for pid in children() - others:
            with contextlib.suppress(ChildProcessError):
                wait_for(f"the end of process {pid}", lambda: os.waitpid(pid, os.WNOHANG)[0])


@contextlib.contextmanager
def own_host():
    """Provides a network with only a loopback interface, and the directories of EMPTY in memory.
    At the end it kills all processes that were started inside."""
    with as_init(), namespaces(*NAMESPACES):
        namespace = os.readlink("/proc/thread-self/ns/ipc")
        empty_directories()
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        try:
            yield
        finally:
            wait_for("the end of the test's processes", lambda: not kill_all(namespace))
