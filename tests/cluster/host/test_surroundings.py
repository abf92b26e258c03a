# SPDX-License-Identifier: GPL-2.0-or-later
"""Files, disks and programs beside the primary are full, gone or read-only: it
goes on serving.  doc/developers/failures.md has the list."""
import time

import pytest

from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.log_tail import LogTail
from tests.harness.stage import Fault, now_ms

pytestmark = pytest.mark.rotating

# Several monitors of each kind, and more than a lease.
WATCHED_S = 25
LIBPQ = "$(readlink -f $(ldconfig -p | awk '/libpq.so.5 /{print $NF; exit}'))"

# Each fault is a pair of shell scripts: the first causes it, and the second repairs it.
FULL_SHM = ("! dd if=/dev/zero of=/dev/shm/fill bs=1M 2>/dev/null", "rm -f /dev/shm/fill")
# By default the node's /run may take half of the host's memory.
FULL_RUN = ("mount -o remount,size=64m /run; ! dd if=/dev/zero of=/run/fill bs=1M 2>/dev/null",
            "rm -f /run/fill")
FULL_TMP = ("mount -t tmpfs -o size=1m tmpfs /mnt; ! cat /dev/zero >/mnt/fill 2>/dev/null; "
            "mount --bind /mnt /tmp", "umount -l /tmp /mnt")
READ_ONLY_LOGS = ("mount --bind /var/log /var/log; mount -o remount,bind,ro /var/log",
                  "umount -l /var/log")
SILENT_NAME_SERVER = ("cp /etc/resolv.conf /etc/resolv.before; "
                      "echo nameserver 10.99.0.77 >/etc/resolv.conf",
                      "cat /etc/resolv.before >/etc/resolv.conf")


def hidden(path):
    return f"mount --bind /dev/null {path}", f"umount -l {path}"


def moved(path):
    return f"mv {path} {path}.away", f"mv {path}.away {path}"


@pytest.mark.speed
class Surroundings(Kept):

    def break_and_watch(self, *faults, must_end=lambda: False):
        """The same process serves all the time, its clients wait for nothing, and the
        node is whole again afterwards."""
        stage = self.stage
        stage.wait_whole()
        primary = stage.need_primary()
        process, begun_ms = stage.postmaster(primary), now_ms()

        def on_primary(script):
            return self.lab.exec_(primary, "sh", "-ec", script, timeout=60)

        try:
            for spoil, _ in faults:
                done = on_primary(spoil)
                self.assertEqual(done.returncode, 0, done.stderr)
            end = time.monotonic() + WATCHED_S
            while time.monotonic() < end and not must_end():
                self.assertEqual(stage.postmaster(primary), process)
                stage.wait_answer(now_ms(), 60)
                time.sleep(1)   # the pace of looking, no condition
        finally:
            for _, mend in faults:
                on_primary(mend)
        stage.wait_whole()
        self.assertEqual(stage.need_primary(), primary)
        judged = stage.judge(Fault(self.id(), begun_ms, now_ms(), primary, primary))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        speed.limit(judged["silence_s"], 5, "clients' wait")

    def test_a_full_dev_shm(self):
        """Pacemaker probes its daemons every 6 s, and kills one after five failed probes.
        That can get the node fenced, so the space is freed after the fourth."""
        log = LogTail(self.lab)
        self.break_and_watch(
            FULL_SHM, must_end=lambda: log.anywhere("is unresponsive to ipc after 4 tries"))

    def test_run_and_tmp_are_full_and_nothing_can_be_logged(self):
        self.break_and_watch(FULL_RUN, FULL_TMP, READ_ONLY_LOGS, moved("/dev/log"))

    def test_programs_and_the_name_server_are_missing(self):
        self.break_and_watch(hidden("$(command -v attrd_updater)"), hidden("$(command -v nft)"),
                             moved("/opt/openGauss/bin/gs_ctl"), SILENT_NAME_SERVER)

    def test_a_missing_libpq(self):
        """Alone, because the agent then skips most of its checks."""
        self.break_and_watch(hidden(LIBPQ))
