# SPDX-License-Identifier: GPL-2.0-or-later
"""A backup on the primary has a label in the live data directory.  It must harm nothing if
gs_probackup or the server is killed."""
import re

import pytest

from tests.harness import database
from tests.harness.kept import Kept
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

STORAGE = "/run/lab/storage"
HOLD = f"{STORAGE}/backup/.double-holds"
LABEL = f"{database.DATADIR}/backup_label"
BACKUP_S = 400


class Label(Kept):
    NODES = 2

    def shell(self, command, user=None):
        return self.lab.exec_(self.node, "sh", "-ec", command, user=user, timeout=BACKUP_S,
                              check=True).stdout

    def exists(self, path):
        return self.lab.exec_(self.node, "test", "-e", path).returncode == 0

    def begin_backup(self, *command, user=None):
        """Returns the command, and the pid of its gs_probackup, which is stopped."""
        self.shell(f"touch {HOLD}")
        child = self.lab.popen(self.node, *command, user=user)
        self.stage.wait(lambda: child.poll() is not None or self.shell(f"cat {LABEL} || :"),
                        BACKUP_S, "the backup has written its label")
        if child.poll() is not None:
            self.fail(f"the backup has ended: {child.communicate()}")
        pid = self.shell(f"pid=$(pgrep -ox gs_probackup); kill -STOP $pid; rm {HOLD}; echo $pid")
        return child, pid.strip()

    def back_up(self):
        return self.lab.exec_(self.node, "gaussha", "backup", "now", timeout=BACKUP_S)

    @pytest.mark.timeout(3 * BACKUP_S)
    def test_an_interrupted_backup_stops_neither_the_next_nor_a_start(self):
        self.node = self.stage.need_primary()
        self.lab.exec_(self.node, "mkdir", STORAGE, check=True)
        self.lab.exec_(self.node, "gaussha", "backup", "setup", STORAGE, "--keep", "2",
                       "--proofs", "off", "--yes",
                       timeout=BACKUP_S, check=True)
        self.node = self.stage.need_primary()
        run_steps(self)

    def step_the_command_ends_the_backup_of_its_killed_gs_probackup(self):
        child, pid = self.begin_backup("gaussha", "backup", "now")
        self.shell(f"kill -KILL {pid}")
        child.communicate(timeout=BACKUP_S)
        self.assertNotEqual(child.returncode, 0)
        self.assertFalse(self.exists(LABEL))

    def step_another_backup_keeps_its_label_until_it_is_killed(self):
        child, pid = self.begin_backup(
            "env", *database.ENVIRONMENT, "gs_probackup", "backup", "-B", f"{STORAGE}/backup",
            "--instance", "db", "-b", "FULL", "-h", database.SOCKETS, "-p", database.PORT,
            "-d", "postgres", user=database.OWNER)
        label = self.shell(f"cat {LABEL}")
        self.assertIn("a backup is already in progress", self.back_up().stderr)
        self.assertEqual(self.shell(f"cat {LABEL}"), label)
        self.shell(f"kill -KILL {pid}")
        child.communicate(timeout=BACKUP_S)
        self.assertTrue(self.exists(LABEL))
        self.assertIn("is made on", self.back_up().stdout)
        self.assertFalse(self.exists(LABEL))

    def step_a_primary_that_crashes_during_a_backup_keeps_its_data(self):
        child, pid = self.begin_backup("gaussha", "backup", "now")
        first = re.search(r"\(file (\w+)\)", self.shell(f"cat {LABEL}"))[1]
        before = self.shell(f"stat -c %i {database.DATADIR}/base")

        def is_past_the_label():
            database.sql(self.lab, self.node, "select pg_switch_xlog()", "checkpoint", timeout=BACKUP_S)
            redo = re.search(r"REDO location: +(\w+)/(\w+)", self.shell(
                f"env {' '.join(database.ENVIRONMENT)} pg_controldata {database.DATADIR}",
                database.OWNER))
            return f"{redo[1]:0>8}{int(redo[2], 16) >> 24:08X}" > first[8:] \
                and self.exists(f"{STORAGE}/archive/{first}")
        self.stage.wait(is_past_the_label, BACKUP_S, "a recovery no longer needs the label's WAL")
        # A long backup outlasts that file, because nothing keeps it.
        self.shell(f"rm -f {database.DATADIR}/pg_xlog/{first}")
        fault = self.stage.kill_primary()
        self.shell(f"kill -KILL {pid}")
        child.communicate(timeout=BACKUP_S)
        self.stage.wait_whole(BACKUP_S)
        self.assertFalse(self.exists(LABEL))
        self.assertEqual(self.shell(f"stat -c %i {database.DATADIR}/base"), before)
        self.assertIn("No node has a kept copy", self.shell("gaussha copy list"))
        self.assert_nothing_lost(fault)
