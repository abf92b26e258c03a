# SPDX-License-Identifier: GPL-2.0-or-later
"""A real openGauss in a pair is replaced after a crash, but not while its logins only wait:
doc/developers/deaths.md."""
import contextlib
import subprocess

import pytest

from tests.harness import database, pairs
from tests.harness.healing import Healing, now_ms
from tests.harness.pair_stage import PairStage
from tests.lab.cluster import VIP
from tests.polling import poll

pytestmark = pytest.mark.real

# With degraded_tries=2, a primary whose logins hang fails within this time.
VERDICT_S = 30
# The crashed server starts again only after its dump of several gigabytes.
DUMP_S = 600
# Opens sessions that run a statement, until a login fails.  Prints why, and keeps them.
CROWD = """
import psycopg2, sys
held = []
try:
    while True:
        held.append(psycopg2.connect(sys.argv[1], connect_timeout=8))
        if sys.argv[2]:
            held[-1].cursor().execute(sys.argv[2])
except psycopg2.OperationalError as error:
    print(len(held), repr(error), flush=True)
sys.stdin.read()
"""


class Impatient(PairStage):
    def taught(self, name):
        return pairs.with_parameters(super().taught(name), "degraded_tries=2")


class RealPair(Healing):
    NODES, STAGE = 2, Impatient

    def setUp(self):
        super().setUp()
        self.stage.wait_synchronous()
        self.server = self.stage.postmaster(self.primary)

    @contextlib.contextmanager
    def crowd(self, statement=""):
        with self.lab.popen("client", "/usr/bin/python3", "-c", CROWD, database.conninfo(VIP),
                            statement, stdin=subprocess.PIPE) as clients:
            yield clients.stdout.readline()

    def assert_primary_stays(self):
        self.assertFalse(poll(lambda: self.stage.postmaster(self.primary) != self.server, VERDICT_S, 1))
        self.assertEqual(self.stage.served(), self.primary)
        self.assertFalse(self.logged(self.primary, "takes connections, but does not answer"))

    @pytest.mark.belief
    def test_clients_that_reach_max_connections_cause_no_failover(self):
        with self.crowd() as refusal:
            self.assertRegex(refusal, "(?i)too many|reserved")
            self.assert_primary_stays()

    @pytest.mark.belief
    def test_a_full_thread_pool_causes_no_failover(self):
        with self.crowd("select 1") as refusal:     # an open transaction keeps its worker
            self.assertIn("timeout expired", refusal)
            self.assert_primary_stays()

    @pytest.mark.belief
    def test_commits_that_wait_cause_no_failover(self):
        standby, = self.standbys(self.primary)
        self.lab.exec_("n1", "pcs", "resource", "update", "db", "sync_least=1", "--wait", check=True)
        self.addCleanup(self.lab.exec_, "n1", "pcs", "resource", "update", "db", "sync_least=0", "--wait")
        self.lab.exec_("n1", "pcs", "node", "standby", standby, "--wait", check=True)
        self.addCleanup(self.lab.exec_, "n1", "pcs", "node", "unstandby", standby)
        self.stage.wait(lambda: "writes wait" in self.outlook(self.primary), 60, "commits wait")
        self.assert_primary_stays()

    def log_to(self, destination):
        database.reload(self.lab, self.stage.names, "-c", f"log_destination='{destination}'")

    def checkpointer_uses_syslog(self):
        database.sql(self.lab, self.primary, "checkpoint")
        return self.logged(self.primary, "will update control file")

    @pytest.mark.belief
    def test_the_standby_takes_over_after_a_panic(self):
        # The thread that writes the log file may die before it has read the PANIC.
        self.log_to("stderr,syslog")
        self.addCleanup(self.log_to, "stderr")
        self.stage.wait(self.checkpointer_uses_syslog, 60, "the checkpointer logs to syslog")
        control, begun = f"{database.DATADIR}/global/pg_control", now_ms()
        self.lab.exec_(
            self.primary, "sh", "-c", f"chmod 400 {control}; psql -h {database.SOCKETS} -p {database.PORT} "
            f"postgres -c checkpoint; chmod 600 {control}", user=database.OWNER)
        fault = self.stage.settled("PANIC", begun, self.primary, lambda new: new != self.primary)
        print(f"[PANIC: clients waited {self.assert_healed(fault, DUMP_S)['silence_s']} s] ")
        self.assert_nobody_was_fenced()
        self.assertTrue(self.logged(self.primary, f"process {self.server} remains until its dump"))
        self.assertFalse(self.logged(self.primary, "the standby has ended"))
        self.assertTrue(self.logged(self.primary, "PANIC:  could not open control file"))
