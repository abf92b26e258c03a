# SPDX-License-Identifier: GPL-2.0-or-later
"""What only a real openGauss has: a shutdown stalls if it begins during a round of the
thread txnsnapcapturer.  See gauss/programs/shutdown.h."""
import time
import unittest

import pytest

from tests.harness import database
from tests.lab.cluster import INSTALLATION, Lab

pytestmark = pytest.mark.real

THREADS = f"/proc/$(head -1 {database.DATADIR}/postmaster.pid)/task/*/comm"
BY_HAND = f"su - {database.OWNER} -c 'gs_ctl stop -m fast -D {database.DATADIR}'"
BY_AGENT = (f"OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=db OCF_RESKEY_CRM_meta_timeout=120000 "
            f"OCF_RESKEY_datadir={database.DATADIR} OCF_RESKEY_gausshome={INSTALLATION} "
            "/usr/lib/ocf/resource.d/gaussha/opengauss stop")


class Shutdown(unittest.TestCase):
    def on(self, command):
        return self.lab.exec_("n1", "sh", "-ec", command, timeout=150, check=True).stdout

    def own(self, program, verb, *words):
        database.everywhere(self.lab, ["n1"], program, program, verb, "-D", database.DATADIR, *words)

    def stalls(self, stop):
        """Stops the server while the first worker of a round runs, which takes a second."""
        self.on(f"find {database.LOGS}/pg_log -name '*.log' -delete")
        self.own("gs_ctl", "start", "-M", "primary", "-o", "-c post_auth_delay=1")
        self.on(f"quiet=0; while [ $quiet -lt 5 ]; do sleep 0.05; quiet=$((quiet + 1)); "
                f"if grep -qs txnsnapworker {THREADS}; then quiet=0; fi; done; "
                f"until grep -qs txnsnapworker {THREADS}; do sleep 0.02; done")
        begun = time.monotonic()
        self.on(stop)
        print(f"[{time.monotonic() - begun:.1f} s] ", end="", flush=True)
        log = self.on(f"cat {database.LOGS}/pg_log/*/*.log")
        self.assertIn("database system is shut down", log)
        return "txnsnapworker took too long" in log

    def test_the_agent_avoids_the_stall_of_gs_ctl_stop(self):
        self.lab = Lab()
        self.addCleanup(self.lab.down)
        self.lab.down()
        self.lab.up(2, cluster=False, keeper=False)
        database.initialise(self.lab, self.lab.nodes())
        self.own("gs_guc", "set", "-c", "synchronous_standby_names=''")
        self.own("gs_ctl", "start", "-M", "primary")
        database.sql(self.lab, "n1", "create database second", timeout=120)
        self.on(BY_AGENT)
        for _ in range(3):
            self.assertFalse(self.stalls(BY_AGENT))
        if not self.stalls(BY_HAND):
            self.skipTest("this openGauss does not stall")
