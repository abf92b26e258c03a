# SPDX-License-Identifier: GPL-2.0-or-later
"""The base of cases about WAL and replication slots.  DATA_MB: so much data is loaded first."""
import os

from tests.harness import database
from tests.harness.lossless import Lossless

DATA_MB = int(os.environ.get("DATA_MB", "0"))
BUILT_S = 120 + DATA_MB // 10
FILE_MB = 16
NO_DATA = "0" * 16  # until a keeper has looked at its database


class WalBed(Lossless):
    """With wal_level=logical."""
    WHOLE_S = BUILT_S

    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(database.SETTINGS.pop, "wal_level")
        database.SETTINGS["wal_level"] = "logical"
        super().setUpClass()
        database.load(cls.lab, cls.stage.need_primary(), DATA_MB)

    def setUp(self):
        super().setUp()
        self.wait("the keepers have measured the primary's WAL, and know all data",
                  lambda: "wal_mb" in self.node(self.primary)
                  and NO_DATA not in [self.node(name).get("data", NO_DATA)
                                      for name in self.standbys])

    def said(self, *words):
        return self.lab.exec_(self.primary, "gaussha", *words, timeout=BUILT_S).stdout

    def sql(self, *statements, node=None):
        return database.sql(self.lab, node or self.primary, *statements, timeout=BUILT_S)

    def wait(self, what, holds, timeout=60):
        self.lab.wait_until(holds, timeout, what, 0.5)

    def node(self, name):
        return next(node for node in self.stage.keeper(self.primary)["nodes"] if node["name"] == name)

    def write_wal(self, mb):
        """A switch ends a file, whatever is in it."""
        for _ in range(mb // FILE_MB + 1):
            self.sql("select txid_current()", "select pg_switch_xlog()")

    def slots(self, node=None):
        return set(self.sql("select slot_name from pg_replication_slots", node=node).split())

    def make_logical_slot(self, name):
        plugin = "pgoutput" if database.is_double(self.lab) else "mppdb_decoding"
        self.sql(f"select pg_create_logical_replication_slot('{name}', '{plugin}')")
