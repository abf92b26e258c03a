# SPDX-License-Identifier: GPL-2.0-or-later
"""The setting for a quick replay that gaussha check advises.  The stand-in ignores its value."""
import concurrent.futures
import contextlib
import json
import threading
from unittest import mock

import pytest

from tests.harness import database
from tests.harness.lossless import Lossless
from tests.harness.stage import LabError
from tests.harness.story import run_steps

pytestmark = pytest.mark.real

NAME = "standby_shared_buffers_fraction"
BUFFERS, PAGES, LONG_S = 4096, 6000, 180
UPDATE = ("update stock set amount = amount + 1 where id = any(array("
          f"select (random() * {PAGES})::int from generate_series(1, 200)))")


class StandbyBuffers(Lossless):
    WHOLE_S = LONG_S

    @classmethod
    def setUpClass(cls):
        cls.enterClassContext(mock.patch.dict(database.SETTINGS, shared_buffers=BUFFERS))
        super().setUpClass()

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements, timeout=LONG_S)

    def remedies(self, node):
        said = self.lab.exec_(node, "gaussha", "check", "--local", "--json", timeout=LONG_S).stdout
        return [one["remedy"] for one in json.loads(said)["findings"] if NAME in one["sentence"]]

    def used_share(self, node):
        used = self.sql(node, "select count(*) from pg_buffercache_pages() where relfilenode > 0")
        return int(used) / BUFFERS

    def wait_replayed(self):
        self.stage.wait(lambda: len({self.sql(node, "select count(*), sum(id::int8 * amount) from stock")
                                     for node in self.stage.names}) == 1,
                        LONG_S, "all nodes have the same rows")

    @contextlib.contextmanager
    def updating(self, node):
        """Changes random pages, until the end or until the server fails."""
        ends = threading.Event()

        def update():
            with contextlib.suppress(LabError):
                while not ends.is_set():
                    self.sql(node, *[UPDATE] * 5)

        def total():
            return int(self.sql(node, "select sum(amount) from stock"))
        before = total()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            pool.submit(update)
            try:
                self.stage.wait(lambda: total() > before + 1000, LONG_S, "the load runs")
                yield
            finally:
                ends.set()

    def test_standbys_with_all_buffers_take_over_under_load(self):
        self.sql(self.primary,
                 "create table stock (id int primary key, amount int, filler char(500)) with (fillfactor=10)",
                 f"insert into stock select generate_series(1, {PAGES}), 0, 'x'")
        run_steps(self)

    def step_the_remedy_lets_replay_use_all_buffers(self):
        standby = self.standbys[0]
        self.wait_replayed()
        self.assertLess(self.used_share(standby), 0.5)
        (remedy,) = self.remedies(standby)
        self.lab.exec_(standby, "sh", "-c", remedy.replace("# then", "--yes &&"),
                       timeout=3 * LONG_S, check=True)
        self.setUp()
        standby = self.standbys[0]
        self.assertEqual(self.remedies(standby), [])
        with self.updating(self.primary):
            self.stage.wait(lambda: self.used_share(standby) > 0.8, LONG_S, "replay uses most buffers")

    def step_failovers_lose_nothing(self):
        for fault in (self.stage.kill_primary, self.stage.switchover, self.stage.power_off):
            with self.updating(self.primary):
                done = fault()
            print(f"{done.name}: {self.assert_nothing_lost(done)['silence_s']} s", flush=True)
            if not self.lab.is_on(done.old):
                self.lab.power_on(done.old)
            self.setUp()
            self.wait_replayed()
