# SPDX-License-Identifier: GPL-2.0-or-later
"""The backups' storage belongs to one cluster, whose primary archives each commit in time,
whatever happens to its nodes."""
import re

import pytest

from tests.harness import database
from tests.harness.kept import Kept
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

STORAGE = "/run/lab/storage"
ARCHIVE = f"{STORAGE}/archive"
CLAIM = f"{ARCHIVE}/.gaussha-owner"
COPY, COPY_PORT = "/var/lib/opengauss/test", 27400
SETUP = f"gaussha backup setup {STORAGE} --keep 2 --archive-within 15 --yes"
LONG_S = 400


class Storage(Kept):
    def shell(self, node, command, succeeds=True):
        done = self.lab.exec_(node, "sh", "-ec", command, timeout=LONG_S)
        print(f"{node}# {command}\n{done.stdout}{done.stderr}", flush=True)
        self.assertEqual(done.returncode == 0, succeeds)
        return done.stdout + done.stderr

    def own(self, command):
        return self.lab.exec_(self.primary, "env", *database.ENVIRONMENT, "sh", "-ec", command,
                              user=database.OWNER, timeout=LONG_S, check=True).stdout

    def commit(self):
        """Returns a test for its arrival in the archive.  Nothing here ends the WAL file."""
        name = database.sql(self.lab, self.primary, "insert into orders values ('cluster')",
                            "select pg_xlogfile_name(pg_current_xlog_location())", timeout=LONG_S)
        return lambda: self.lab.exec_(self.primary, "cmp", "-s", f"{ARCHIVE}/{name}",
                                      f"{database.DATADIR}/pg_xlog/{name}").returncode == 0

    def assert_archives(self):
        self.stage.wait(self.commit(), 150, f"{self.primary} has archived its commit")

    def standby(self):
        return next(node for node in self.left() if node != self.primary)

    def leases_count(self, node):
        return self.keepers.status(node)["record"]["leases_count"]

    @pytest.mark.timeout(1500)
    def test_only_the_cluster_archives_and_it_always_does(self):
        self.stage.end_writing()
        self.primary = self.stage.need_primary()
        database.sql(self.lab, self.primary, "create table orders (origin text)")
        self.shell(self.primary, f"mkdir {STORAGE}")
        run_steps(self)

    def step_the_timer_stops_in_a_cluster_without_backups(self):
        self.assertEqual(self.shell(self.primary, "gaussha backup due; cat /run/gaussha-backup.timer"),
                         "stop\n")

    def step_a_password_at_the_socket_stops_the_setup_before_any_change(self):
        node = self.standby()
        database.reload(self.lab, [node], "-h", "local all all sha256")
        said = self.shell(self.primary, SETUP, succeeds=False)
        self.assertIn(f"pg_hba.conf on {node} does not admit gs_probackup", said)
        self.assertEqual(self.shell(self.primary, f"ls -A {STORAGE}"), "")
        self.shell(self.primary, re.search("gaussha hba add .*", said)[0] + " --yes")

    def step_a_quiet_database_s_commit_is_archived(self):
        self.assertIn("archived within 15 s", self.shell(self.primary, SETUP))
        self.assertEqual(self.shell(self.primary, "cat /run/gaussha-backup.timer"), "start\n")
        self.assert_archives()

    def step_a_started_backup_writes_nothing_even_on_the_primary_s_host(self):
        self.own(f"gs_probackup restore -B {STORAGE}/backup --instance db -D {COPY}; "
                 f"gs_guc set -D {COPY} -c replconninfo1 -c replconninfo2 -c port={COPY_PORT} "
                 "-c \"synchronous_standby_names=''\" -c logging_collector=off; "
                 f"gs_ctl start -D {COPY} -t 300 -l {COPY}/log >/dev/null 2>&1; "
                 f"gsql -h {database.SOCKETS} -p {COPY_PORT} -d postgres "
                 "-c \"insert into orders values ('copy'); select pg_switch_xlog()\"")
        self.stage.wait(lambda: f"{COPY} is not that cluster's primary" in self.own(f"cat {COPY}/log"),
                        150, "the copy is refused")
        self.own(f"gs_ctl stop -D {COPY} -m immediate; rm -r {COPY}")
        self.assertNotIn("T", self.own(f"ls {ARCHIVE}"))

    def step_another_cluster_s_storage_is_left_alone_until_its_claim_is_deleted(self):
        self.own(f"sed 's/^cluster=.*/cluster=1/; s/^holder=.*/holder=1\\/1/; s/^node=.*/node=far/' "
                 f"{CLAIM} >{CLAIM}.far; mv {CLAIM}.far {CLAIM}")
        is_archived = self.commit()
        for command in (SETUP, "gaussha backup now", "gaussha check --local"):
            self.assertIn("another cluster, whose primary is far",
                          self.shell(self.primary, command, succeeds=False))
        self.stage.wait(lambda: self.lab.exec_(
            self.primary, "grep", "-rqs", "belongs to another primary, on far", "/var/lib/opengauss",
            "/var/log", "--include=*.log").returncode == 0, 150, "the server is refused")
        self.own(f"rm {CLAIM}")
        self.stage.wait(is_archived, 150, "the commit is archived")
        self.stage.wait(lambda: self.lab.exec_(self.primary, "test", "-e", CLAIM).returncode == 0,
                        60, "the keeper has claimed the archive")

    def step_the_archive_needs_no_keeper_during_maintenance(self):
        self.shell(self.primary, "pcs property set maintenance-mode=true")
        self.stage.wait(lambda: not any(map(self.leases_count, self.left())), 60,
                        "the keepers have paused")
        self.shell(self.primary, "systemctl stop gausshad")
        self.assert_archives()
        self.shell(self.primary, "systemctl start gausshad; pcs property set maintenance-mode=false")
        self.stage.wait_whole(LONG_S)
        self.stage.wait(lambda: self.stage.keeper(self.primary)
                        and all(map(self.leases_count, self.left())), 60, "the pause has ended")

    def step_the_next_primary_archives_in_time(self):
        self.stage.wait(self.stage.all_standbys_count, LONG_S, "all standbys count")
        self.lab.power_off(old := self.primary)
        self.primary = self.stage.wait_server(lambda new: new != old, "another node serves")
        self.assert_archives()
        self.assertIn(f"node={self.primary}\n", self.own(f"cat {CLAIM}"))

    def step_a_survivor_archives_after_all_nodes_were_off(self):
        survivor = self.primary
        for node in self.left():
            self.lab.power_off(node)
        self.lab.power_on(survivor)
        self.stage.wait(lambda: "run gaussha survive" in " ".join(
            self.lab.exec_(survivor, "gaussha", "status").stdout.split())
            and "Current DC: n" in self.lab.exec_(survivor, "crm_mon", "-1").stdout,
            LONG_S, "the node has missed the others")
        self.shell(survivor, "gaussha survive --yes")
        self.primary = self.stage.wait_server(lambda new: new == survivor, "the survivor serves")
        self.assert_archives()
