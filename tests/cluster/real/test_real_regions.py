# SPDX-License-Identifier: GPL-2.0-or-later
"""What only a real openGauss has in two regions: it counts its standbys before it removes
WAL, and has pgxc_node_name in the paths of tablespaces."""
import pytest

from tests.harness import database
from tests.harness.region_case import RegionCase
from tests.harness.story import run_steps

pytestmark = pytest.mark.real

BUILT_S = 600
KEPT_FILES = 16  # wal_keep_segments
MARK = " iscascade=true iscrossregion=false"


def file_number(name):
    return int(name[8:16], 16) * 256 + int(name[16:24], 16)


class RealRegions(RegionCase):
    @classmethod
    def setUpClass(cls):
        cls.make_stage()
        cls.stage.set_up()
        database.sql(cls.lab, cls.stage.writers("north")[0],
                     "create tablespace inside relative location 'inside'",
                     "create table kept tablespace inside as select 7 as a", timeout=120)
        cls.stage.introduce()

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements, timeout=120)

    def check(self, node):
        return " ".join(self.lab.exec_(node, "gaussha", "check", "--local").stdout.split())

    def primary(self):
        return self.stage.region(self.stage.leading())["head"]

    def oldest_file(self, node):
        names = self.lab.exec_(node, "ls", f"{database.DATADIR}/pg_xlog", check=True).stdout
        return min(file_number(name) for name in names.split() if len(name) == 24)

    def test_a_region_with_another_name_follows_and_then_leads(self):
        run_steps(self)

    def step_the_region_that_follows_takes_the_name_and_reads_a_tablespace(self):
        self.assertRegex(self.check("n1"), r"pgxc_node_name is \w+ here and \w+ on")
        self.lab.exec_("n3", "gaussha", "region", "follow", "--yes", "--timeout", BUILT_S,
                       timeout=2 * BUILT_S, check=True)
        self.stage.wait_pair("north", BUILT_S)
        for node in self.stage.nodes["south"]:
            self.assertEqual(self.sql(node, "select a from kept"), "7")
            self.assertNotIn("pgxc_node_name", self.check(node))

    def step_entries_of_an_earlier_release_are_marked_and_no_stream_ends(self):
        primary = self.primary()
        senders = "select pid, backend_start from pg_stat_replication order by 1"
        before = self.sql(primary, senders)
        self.assertEqual(len(before.splitlines()), 2)
        self.lab.exec_(primary, "bash", "-lec", f"cd {database.DATADIR}; grep -q '{MARK}' postgresql.conf; "
                       f"sed -i 's/{MARK}//' postgresql.conf; gs_ctl reload -D .",
                       user=database.OWNER, check=True)
        self.stage.wait(lambda: self.lab.exec_(
            primary, "grep", "-q", MARK, f"{database.DATADIR}/postgresql.conf").returncode == 0,
            30, "the mark is back")
        self.stage.never(lambda: self.sql(primary, senders) != before, 5, "a stream has ended")

    def step_after_a_switch_the_tablespace_is_read_and_wal_is_removed(self):
        # A slow server makes a switch give up after 8 s; test_regions.py tests its speed.
        said = self.stage.gaussha("north", "region", "switch")
        if "the switch was given up" in " ".join(said.stderr.split()):
            print("[given up once] ", end="", flush=True)
            self.stage.wait_pair("north", BUILT_S)
            said = self.stage.gaussha("north", "region", "switch")
        self.assertEqual(said.returncode, 0, said.stderr)
        self.stage.wait_pair("south", BUILT_S)
        primary = self.primary()
        self.assertEqual(self.sql(primary, "select a from kept"), "7")
        first = file_number(self.sql(primary, "select pg_xlogfile_name(pg_current_xlog_location())"))
        for _ in range(KEPT_FILES + 8):
            self.sql(primary, "select txid_current()", "select pg_switch_xlog()")

        def is_removed():
            self.sql(primary, "select txid_current()", "checkpoint")
            return self.oldest_file(primary) > first
        self.lab.wait_until(is_removed, 180, "the primary has removed WAL", 3)
