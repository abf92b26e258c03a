# SPDX-License-Identifier: GPL-2.0-or-later
"""An earlier release sets up backups, and the nodes are upgraded one by one."""
import json
import re
import time
import unittest

import pytest

from tests.harness import database
from tests.harness.backups import CONFIG, TIMER
from tests.harness.mixed import CURRENT, Mixed
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

STORAGE, TABLESPACE = "/run/lab/storage", "/var/lib/opengauss/outer"
LONG_S = 400


class Backups(unittest.TestCase):
    def setUp(self):
        self.stage = Mixed()
        self.lab = self.stage.lab
        self.addCleanup(self.lab.down)
        self.stage.set_up()
        self.primary = self.stage.need_primary()
        self.target = None

    def shell(self, command, check=True):
        done = self.lab.exec_(self.primary, "sh", "-ec", command, timeout=LONG_S, check=check)
        print(f"{self.primary}# {command}\n{done.stdout}{done.stderr}", flush=True)
        return done.stdout

    def sql(self, *statements):
        return database.sql(self.lab, self.primary, *statements, timeout=LONG_S)

    def archive(self, row):
        name = self.sql(f"insert into orders values ({row})", "select pg_xlogfile_name(pg_switch_xlog())")
        self.stage.wait(lambda: self.lab.exec_(
            self.primary, "cmp", "-s", f"{database.DATADIR}/pg_xlog/{name}", f"{STORAGE}/archive/{name}"
        ).returncode == 0, 150, f"{self.primary} has archived {name}")

    def upgrade(self, node):
        self.stage.install(node, CURRENT)
        self.stage.wait_one_view()
        self.stage.wait_whole()

    def switch_to(self, node):
        self.stage.wait(self.stage.all_have_scores, LONG_S, "every node has a score")
        self.shell(f"gaussha switchover --to {node}")
        self.primary = self.stage.wait_server(lambda new: new == node, f"{node} serves")
        self.stage.wait_whole()

    def back_up_by_timers(self, nodes):
        """Makes a backup due, and lets these nodes' timers elapse at once.  Returns the new backups."""
        def listed():
            return json.loads(self.shell("gaussha backup list --json"))["backups"]
        before = listed()
        since = before[-1]["started"] + 1
        self.stage.wait(lambda: time.time() > since, 5, "a second has passed")
        where = f"crm_attribute --type crm_config --name {CONFIG}"
        config = re.sub(r"since=\d+", f"since={since}", self.shell(f"{where} --query --quiet").strip())
        self.shell(f"{where} --update '{config}'")
        for child in [self.lab.popen(node, "sh", "-c", TIMER) for node in nodes]:
            print(*child.communicate(timeout=LONG_S), flush=True)
        return listed()[len(before):]

    @pytest.mark.timeout(1500)
    def test_the_backups_of_the_former_release_stay_good(self):
        run_steps(self)

    def step_the_former_release_makes_two_backups(self):
        self.sql("create table orders (i int)")
        self.shell(f"mkdir {STORAGE}; gaussha backup setup {STORAGE} --keep 7 --yes")
        self.archive(1)
        self.target = self.sql("select pg_sleep(2)", "select clock_timestamp()")
        self.archive(2)
        for node in self.stage.names:
            self.lab.exec_(node, "install", "-d", "-m", "700", "-o", database.OWNER, TABLESPACE, check=True)
        self.sql(f"create tablespace outer_disk location '{TABLESPACE}'",
                 "create table far tablespace outer_disk as select 1 as i")
        self.shell("gaussha backup now")

    def step_primaries_of_both_releases_archive_in_turn(self):
        first = self.primary
        second, third = [node for node in self.stage.names if node != first]
        self.upgrade(first)
        self.assertEqual(len(self.back_up_by_timers([first])), 1, "the old standbys are passed over")
        self.assertEqual(len(self.back_up_by_timers(self.stage.names)), 1)
        self.archive(3)
        self.switch_to(second)
        self.archive(4)
        self.upgrade(third)
        self.switch_to(third)
        self.archive(5)
        self.upgrade(second)
        self.assertIn(f"node={third}\n", self.shell(f"cat {STORAGE}/archive/.gaussha-owner"))

    def step_the_backups_have_their_tablespace(self):
        backups = json.loads(self.shell("gaussha backup list --json"))["backups"]
        self.assertEqual([one["lacks_tablespace"] for one in backups[:2]], [False, False])

    def step_the_stand_in_drops_the_tablespace(self):
        """Its directory there has no node name, so a restore cannot set it aside."""
        if not database.is_double(self.lab):
            return
        self.sql("drop table far", "drop tablespace outer_disk")
        self.stage.wait(lambda: not any(
            self.lab.exec_(node, "ls", f"{database.DATADIR}/pg_tblspc", check=True).stdout
            for node in self.stage.names), LONG_S, "no node has the tablespace")

    def step_a_time_before_the_upgrade_is_restored(self):
        self.shell(f"gaussha restore --to '{self.target}' --yes --timeout {LONG_S}")
        self.assertEqual(self.sql("select i from orders"), "1")
        self.archive(6)
