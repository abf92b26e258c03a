# SPDX-License-Identifier: GPL-2.0-or-later
"""A disk of a node's own, which can be full while the host's is not: a file, seen
as a device while the node is on."""
import contextlib
import fcntl
import os
import subprocess

from tests.lab.nodefiles import DATA_DIRECTORY, OMM_ID
from tests.lab.switch import LabError
from tests.polling import poll

LEFT_S = 20
FITHAW = 0xC0045878


@contextlib.contextmanager
def attached(path, megabytes):
    """The device, to be mounted meanwhile, or None for no megabytes; made once.
    The kernel lets go of it when the node that mounted it is off."""
    if not megabytes:
        yield None
        return
    if not os.path.exists(path):
        with open(path, "wb") as file:
            file.truncate(megabytes * 1024 * 1024)
        run("mkfs.ext4", "-q", "-m", "0", "-E", f"root_owner={OMM_ID}:{OMM_ID}", path)
    await_left(path)
    device = run("losetup", "--find", "--show", path)
    try:
        yield device
    finally:
        run("losetup", "--detach", device)


class Frozen:
    """Writes to the node's own disk wait until thaw().  Not even a power cut ends a process that
    waits there, so the host keeps the disk open and can thaw it whatever becomes of the node."""

    def __init__(self, lab, node):
        # The data must be on a loop device; otherwise the host's file system would be frozen.
        lab.exec_(node, "sh", "-c", f"findmnt -no SOURCE {DATA_DIRECTORY} | grep -q ^/dev/loop", check=True)
        self.descriptor = os.open(f"/proc/{lab.need_pid(node)}/root{DATA_DIRECTORY}", os.O_RDONLY)
        try:
            lab.exec_(node, "fsfreeze", "--freeze", DATA_DIRECTORY, check=True)
        except BaseException:
            with contextlib.suppress(OSError):
                self.thaw()
            raise

    def thaw(self):
        try:
            fcntl.ioctl(self.descriptor, FITHAW)
        finally:
            os.close(self.descriptor)


def await_left(path):
    """Until the boot before has let go of it."""
    if not poll(lambda: not run("losetup", "--associated", path), LEFT_S, 0.01):
        raise LabError(f"after {LEFT_S} s {path} is still in use")


def run(*command):
    done = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode != 0:
        raise LabError(f"{command[0]}: {done.stdout.strip()}")
    return done.stdout.strip()
