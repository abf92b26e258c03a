# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests share that compare the rows of restores beside the cluster."""
import datetime
import time

from tests.harness import database
from tests.harness.backups import BACKUP_S, STORAGE, Backing
from tests.harness.pair_stage import PairStage
from tests.harness.preloaded import add_library

UNPACKED = f"{database.DATADIR}.gaussha-restore"


def text_of(moment):
    return datetime.datetime.fromtimestamp(moment, datetime.timezone.utc).strftime("%F %T.%f+00")


class OwnClocks(PairStage):
    """The programs that start after the database is made have a clock for each node."""

    def make_database(self):
        super().make_database()
        preloaded = add_library(self.lab, "clock_shift")
        for node in self.names:
            self.lab.exec_(node, "sh", "-ec", "head -c 8 /dev/zero >/etc/clock-ahead; "
                           f"echo {preloaded} >/etc/ld.so.preload", check=True)

    def set_ahead(self, node, seconds):
        self.lab.exec_(node, "python3", "-c", "import struct; open('/etc/clock-ahead', 'r+b')"
                       f".write(struct.pack('q', {seconds}))", check=True)


class Restoring(Backing):
    NODES, STAGE = 2, OwnClocks
    primary = None

    def find_roles(self):
        self.stage.wait_whole(BACKUP_S)
        self.primary = self.stage.need_primary()
        (self.other,) = set(self.stage.names) - {self.primary}

    def sql(self, *statements, name="postgres"):
        return database.sql(self.lab, self.primary, *statements, database=name, timeout=BACKUP_S)

    def set_up_backups(self):
        """Ends the writer, which keeps a standby's backup from waiting for WAL."""
        self.stage.wait_can_back_up(self.other)
        self.shell(self.other, f"mkdir {STORAGE}; gaussha backup setup {STORAGE} --keep 9 --proofs off --yes")
        self.stage.end_writing()
        first = self.listed()["backups"][-1]["restores_from"]
        self.stage.wait(lambda: time.time() > first, 5, "the backup leads to the present")

    def unpack(self, moment):
        """Restores beside the standby, and declines the question.  Returns the output."""
        said = self.shell(self.other, f"echo no | gaussha restore --to '{text_of(moment)}' --timeout {BACKUP_S}",
                          check=False)
        self.assertIn("not confirmed", said)
        return said

    def open_copy(self):
        """Returns the prepared transactions, and rolls them back: readers of their rows would wait."""
        self.shell(self.other, f"gaussha copy open {UNPACKED}")
        prepared = sorted(one.split("|") for one in self.ask_copy("select gid, database from pg_prepared_xacts"))
        for gid, name in prepared:
            self.own(self.other, f"""printf '%s\\n' 'set default_transaction_read_only = off;' \
                "rollback prepared '{gid}';" | gsql -v ON_ERROR_STOP=1 -h {UNPACKED} -p 25400 -d {name}""")
        return [gid for gid, _ in prepared]

    def ask_copy(self, query, name="postgres"):
        return self.own(self.other, f'gsql -At -h {UNPACKED} -p 25400 -d {name} -c "{query}"').split()
