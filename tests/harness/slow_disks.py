# SPDX-License-Identifier: GPL-2.0-or-later
"""A stage whose databases' disks are slow while one of these files exists on their node."""
import os
import subprocess

from tests.harness.keepers import BUILT
from tests.harness.stage import CHECKOUT, Stage

SLOW_FLUSHES, SLOW_READS = "/run/slow-disk", "/run/slow-reads"


class SlowDisks(Stage):

    def make_database(self):
        built = f"{BUILT}/slow_disk.so"
        os.makedirs(BUILT, exist_ok=True)
        # Another worker may be using it.
        subprocess.run(["cc", "-std=gnu11", "-D_GNU_SOURCE", "-O1", "-shared", "-fPIC", "-o",
                        f"{built}.{os.getpid()}", f"{CHECKOUT}/tests/cluster/programs/slow_disk.c"], check=True)
        os.replace(f"{built}.{os.getpid()}", built)
        preloaded = self.lab.add_tool(built)
        for node in self.names:
            self.lab.exec_(node, "sh", "-c", f"echo {preloaded} >/etc/ld.so.preload", check=True)
        super().make_database()
