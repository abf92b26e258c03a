# SPDX-License-Identifier: GPL-2.0-or-later
"""A stage whose databases' disks are slow while one of these files exists on their node."""
from tests.harness.preloaded import add_library
from tests.harness.stage import Stage

SLOW_FLUSHES, SLOW_READS = "/run/slow-disk", "/run/slow-reads"


class SlowDisks(Stage):

    def make_database(self):
        preloaded = add_library(self.lab, "slow_disk")
        for node in self.names:
            self.lab.exec_(node, "sh", "-c", f"echo {preloaded} >/etc/ld.so.preload", check=True)
        super().make_database()
