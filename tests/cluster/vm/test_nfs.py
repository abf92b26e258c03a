# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair whose backups systemd's timer makes on NFS 4 with root_squash."""
import json
import pathlib

import pytest

from tests.cluster.vm.confinement import SERVER_PID
from tests.cluster.vm.storage import BACKUP_S, EXPORT, MOUNT, StorageCase

pytestmark = [pytest.mark.release, pytest.mark.alone, pytest.mark.vm]

SERVER_BEHIND_S = 3600
SETUP = f"gaussha backup setup {MOUNT} --keep 2 --yes"
# The stand-in's gs_probackup waits while this file exists.
HOLD = f"{EXPORT}/backup/.double-holds"
IS_FLUSHING = "grep -qF folio_wait_writeback+ /proc/$(pgrep -nxu omm 'cp|sync')/stack"


def sql(guest, statement):
    return guest.run(f"su - omm -c 'gsql -At -p 15400 -d postgres -c \"{statement}\"'").strip()


class Nfs(StorageCase):
    def begin(self):
        super().begin()
        if self.mount_storage(SERVER_BEHIND_S):
            self.standby.run(SETUP)
            self.wait_proven()

    def schedule(self):
        """Moves the daily time to a minute that has begun since the last backup.  Returns the backups from before."""
        older = self.backups()
        self.host.wait("a new minute has begun",
                       lambda: int(self.primary.run("date +%s")) // 60 > older[-1]["started"] // 60, 2)
        self.primary.run(f"{SETUP} --at $(date +%H:%M)")
        return older

    def wait_findings(self, *wanted):
        """Waits for these findings about backups, as (id, node).  Returns their sentences."""
        found = {}

        def agrees():
            database, = json.loads(self.primary.attempt("gaussha status --json")[1])["databases"]
            found.clear()
            found.update({(one["id"], one.get("node", "")): one["sentence"] for one in database["findings"]
                          if one["id"].startswith(("backup_", "archive_"))})
            return set(found) == set(wanted)
        self.host.wait(f"the findings are {wanted}", agrees, 3, BACKUP_S)
        return " ".join(found.values())

    def journal(self, guest):
        return guest.run("journalctl -o cat -u gaussha-backup.service")

    def switch_wal(self):
        return sql(self.primary, "select pg_xlogfile_name(pg_switch_xlog())")

    def wait_archived(self, name):
        self.host.wait(f"{name} is archived",
                       lambda: self.server.attempt(f"test -e {EXPORT}/archive/{name}")[0] == 0, 2)

    def test_nfs_server_goes_away_and_returns(self):
        self.begin()
        primary, term = self.primary, self.term
        process = primary.run(SERVER_PID)
        self.server.cut_power()
        waiting = self.switch_wal()
        commands = ("gaussha backup list", "gaussha backup now", "gaussha restore --trial", SETUP)
        said = self.standby.attempt("".join(f"{command} & " for command in commands) + "wait")[1]
        self.assertEqual(said.count("does not respond"), len(commands), said)
        self.assertIn("archive_silent",
                      {one["id"] for one in json.loads(primary.attempt("gaussha check --json")[1])["findings"]})
        self.assertIn(f"{MOUNT}/archive does not respond",
                      self.wait_findings(*(("backup_storage", guest.name) for guest in self.both())))
        self.server.power_on()
        self.server.serve()
        self.wait_archived(waiting)
        self.wait_findings()
        self.assert_recovers(primary)
        self.assertEqual((self.term, primary.run(SERVER_PID)), (term, process))

    def test_nfs_stall_during_archiving_delays_no_switchover(self):
        """The server gets no long packet, so the archive command hangs in its first write."""
        self.begin()
        old, new = self.primary, self.standby
        self.server.run("nft 'add table ip stall; add chain ip stall in { type filter hook input priority 0; }; "
                        "add rule ip stall in meta length > 1400 drop'")
        waiting = self.switch_wal()
        self.host.wait("the archive command cannot be killed",
                       lambda: old.attempt(IS_FLUSHING)[0] == 0, 2)
        old.run("gaussha switchover --yes")
        self.assert_recovers(new)
        self.server.run("nft delete table ip stall")
        self.wait_archived(waiting)
        self.wait_findings()

    def test_nfs_power_cut_during_a_backup(self):
        self.begin()
        primary, maker = self.primary, self.standby
        # The primary must survive the standby's power cut to repeat the backup.  In a cluster of two,
        # that requires a gateway that is declared a single device and routes between the nodes.
        # This test's network namespace is the gateway.
        pathlib.Path("/proc/sys/net/ipv4/ip_forward").write_text("1", encoding="ascii")
        primary.run("gaussha quorum declare single --yes")
        self.host.wait("the declaration counts",
                       lambda: "the primary would continue alone" in primary.attempt("gaussha status")[1], 2)
        self.server.run(f"touch {HOLD}")
        older = self.schedule()
        begun = self.host.wait("a backup has begun", lambda: self.server.attempt(
            f"grep -ls 'status = RUNNING' {EXPORT}/backup/backups/db/*/backup.control")[1].strip(), 2)
        maker.run("pgrep gs_probackup")
        self.cut_power(maker)
        self.server.run(f"rm {HOLD}")
        self.assertIn(maker.name, self.wait_findings(("backup_failed", "")))
        self.host.wait("the remains are deleted", lambda: self.server.attempt(f"test -e {begun}")[0] == 1, 2)
        self.power_on(maker)
        backup = self.wait_proven(older)
        self.assertIn(f"Backup {backup['id']} of db is made on {primary.name}", self.journal(primary))
        self.assert_recovers(primary)
        self.wait_findings()
        self.assertEqual(self.backups(maker)[-1], backup)

    def test_nfs_restore(self):
        self.begin()
        self.client.stop()
        # The trial looks for the next WAL file, and the node's cache remembers that it is missing.
        self.assertIn("The trial has succeeded", self.standby.run("gaussha restore --trial"))
        sql(self.primary, "create table wanted as select 107 as n")
        before = sql(self.primary, "select clock_timestamp()")
        sql(self.primary, "drop table wanted")
        older = self.backups()
        self.standby.run(f"gaussha restore --to '{before}' --yes")
        self.wait_redundant()
        self.assertEqual(sql(self.primary, "select n from wanted"), "107")
        self.assertEqual(self.client.judge()["lost"], 0)
        backup = self.wait_proven(older)
        self.wait_findings()
        self.assertEqual(self.server.run(f"find {EXPORT} ! -uid $(stat -c %u {EXPORT})"), "")
        archived_s = json.loads(self.standby.run("gaussha backup list --json"))["archived"]
        self.assertGreaterEqual(archived_s, backup["ended"], "the archive has the times of the server's clock")
        self.assert_no_fault_is_found()
