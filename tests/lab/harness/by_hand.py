# SPDX-License-Identifier: GPL-2.0-or-later
"""Keepers without resources: the test does what Pacemaker and the agents would do."""
import time
import unittest

from tests.harness import database, keepers
from tests.lab.cluster import INSTALLATION, Lab


class ByHand(unittest.TestCase):
    """Three nodes without resources, whose keepers the test starts."""
    NODES = ("n1", "n2", "n3")

    @classmethod
    def setUpClass(cls):
        keepers.build()
        cls.lab = Lab()
        cls.addClassCleanup(cls.lab.down)
        cls.lab.down()
        cls.lab.up(len(cls.NODES), keeper=False)
        cls.keepers = keepers.Keepers(cls.lab)

    @classmethod
    def start_keeper(cls, node):
        cls.keepers.start(node)
        cls.lab.wait_until(lambda: cls.keepers.ask(node, "status")[0] != "no-keeper",
                           20, f"the keeper of {node} answers")


class DatabasesByHand(ByHand):
    """The same with running keepers, and with a stopped database on each node."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        database.make(cls.lab, list(cls.NODES))
        for node in cls.NODES:
            cls.start_keeper(node)

    @classmethod
    def register(cls, node):
        cls.keepers.ask(node, "register", f"node={node}", f"datadir={database.DATADIR}",
                        f"gausshome={INSTALLATION}", "full=1", "wanted=2", "acks=1",
                        "least=1", "ndatabases=3")

    def start_database(self, *nodes):
        database.everywhere(self.lab, nodes, "gs_ctl start", "gs_ctl", "start", "-D",
                            database.DATADIR, "-M", "standby")

    def kill_database(self, node):
        self.lab.exec_(node, "sh", "-c",
                       f'kill -9 "$(head -n 1 {database.DATADIR}/postmaster.pid)"',
                       check=True)

    def promote(self, node):
        """What an agent does; the last word of the keeper and its sentence."""
        word, term, sentence, _ = self.keepers.ask(node, "grant-ask", "deadline_ms=20000")
        promoter = None
        deadline = time.monotonic() + 30
        while word in ("waiting", "granted") and time.monotonic() < deadline:
            if word == "granted" and promoter is None:
                promoter = database.own(self.lab, node, "gs_ctl", "failover", "-D",
                                        database.DATADIR, "-T", str(term))
            time.sleep(0.02)
            word, term, sentence, _ = self.keepers.ask(node, "grant-state")
        if promoter is not None:
            promoter.communicate(timeout=30)
        return word, sentence

    def assert_promoted(self, node):
        word, sentence = self.promote(node)
        self.assertEqual(word, "writable", sentence)
