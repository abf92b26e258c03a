# SPDX-License-Identifier: GPL-2.0-or-later
"""hold_shutdown.py DIRECTORY COMMAND... - runs a restore in a node of the lab, and suspends the
background writer of its first server. That server then never ends a fast shutdown, as when
openGauss has lost the signal for a new thread."""
import contextlib
import ctypes
import glob
import os
import pathlib
import signal
import subprocess
import sys
import time

SEIZE, INTERRUPT, ALL_CHILDREN = 0x4206, 0x4207, 0x40000000
PATIENCE_S = 500


def text_of(path):
    with contextlib.suppress(OSError):
        return pathlib.Path(path).read_text(errors="replace")
    return ""


def until(find, command):
    end = time.monotonic() + PATIENCE_S
    while not (found := find()):
        if command.poll() is not None or time.monotonic() > end:
            sys.exit("the restore has not come so far")
        time.sleep(0.01)
    return found


def find_writer(server):
    """It is a thread of openGauss, and a child process of the stand-in."""
    for task in glob.glob(f"/proc/{server}/task/*"):
        if "bgwriter" in text_of(f"{task}/comm"):
            return int(os.path.basename(task))
    for process in glob.glob("/proc/[0-9]*"):
        if f"PPid:\t{server}\n" in text_of(f"{process}/status") and \
                "background writer" in text_of(f"{process}/cmdline"):
            return int(os.path.basename(process))
    return None


def main(directory, *words):
    log, ptrace = f"{directory}/gaussha-recovery.log", ctypes.CDLL(None).ptrace
    with subprocess.Popen(words, stdin=subprocess.DEVNULL) as command:
        server = until(lambda: text_of(f"{directory}/postmaster.pid"), command).split()[0]
        command.send_signal(signal.SIGSTOP)
        try:
            until(lambda: "ready to accept connections" in text_of(log), command)
            writer = until(lambda: find_writer(server), command)
            ptrace(SEIZE, writer, None, None)
            ptrace(INTERRUPT, writer, None, None)
        finally:
            command.send_signal(signal.SIGCONT)
        while os.WIFSTOPPED(os.waitpid(writer, ALL_CHILDREN)[1]):
            pass


if __name__ == "__main__":
    main(*sys.argv[1:])
