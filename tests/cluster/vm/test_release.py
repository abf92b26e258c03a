# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair that the last release has created, and its upgrade to this package."""
import concurrent.futures
import json

import pytest

from tests.cluster.vm import delivery, network, storage
from tests.cluster.vm.bed import need_prepared
from tests.cluster.vm.storage import MOUNT, StorageCase

pytestmark = [pytest.mark.release, pytest.mark.alone, pytest.mark.vm]

RELEASE = delivery.last_release()
KEEPER_PID = "systemctl show --value --property MainPID gausshad"
# The findings of gaussha check that name what a site of each release owes after its upgrade.
OWED = {"0.8.0": {"tls_off"}}
# These findings describe the guests and their gateway, whatever has installed them.
INHERENT = ("single_link", "stall", "gateway_relay", "program_slow", "processor_flag")
# What a site of a release before 0.7.0 may have in addition.
LEFTOVERS = {
    "status_group": "gpasswd -d omm gaussha-status",
    "backup_cron": "mkdir -p /etc/cron.d && touch /etc/cron.d/gaussha-backup",
    "corosync_old_options": "echo 0 >/proc/$(systemctl show --value --property MainPID corosync)/oom_score_adj",
}


def checkpoint(node):
    return f"{RELEASE}-{node}"


class Release(StorageCase):
    def on_both(self, command):
        with concurrent.futures.ThreadPoolExecutor() as threads:
            list(threads.map(lambda guest: guest.run(command), self.both()))

    def install(self):
        """Prepared servers get the release's package, whose gaussha create makes the pair."""
        self.bed.begin_checkpoint(RELEASE)
        need_prepared(self.bed)
        for guest in [self.bed.start(node, "prepared") for node in network.NODES]:
            guest.attempt("systemctl is-system-running --wait")
        self.on_both(f"{delivery.UNPACK} && dpkg -i {delivery.RELEASED}")
        self.run_create(self.both()[0])
        for guest in self.both():
            guest.run("rm -f /etc/systemd/system/multi-user.target.wants/pcsd*.service")
        self.bed.save(**{checkpoint(guest.name): guest for guest in self.both()})

    def start_pair(self):
        if self.bed.guests:
            return
        if all(self.bed.checkpoint(checkpoint(node)).exists() for node in network.NODES):
            for node in network.NODES:
                self.bed.start(node, checkpoint(node))
        else:
            self.install()

    def serve_time(self):
        """Otherwise gaussha check would warn of the clocks."""
        self.server.run("chronyd -x 'local stratum 8' allow")
        for guest in self.both():
            guest.run(f"chronyc add server {storage.ADDRESS} iburst minpoll 2 maxpoll 4")

    def findings(self):
        """Returns what gaussha check finds on all nodes."""
        status, said = self.primary.attempt("gaussha check --strict --json")
        found = [one for one in json.loads(said)["findings"] if one["severity"] != "ok" and one["id"] not in INHERENT]
        self.assertTrue(found or status == 0, said)
        return found

    def follow_remedies(self, owed):
        """Types the remedy of each finding as it is printed, on the standby."""
        self.primary.run("gaussha accept " + " ".join(INHERENT))
        found = self.findings()
        self.assertEqual({one["id"] for one in found}, owed)
        for remedy in dict.fromkeys(one["remedy"] for one in found):
            self.standby.run(f"echo yes | ( {remedy.partition('   # ')[0]} )")
        self.wait_redundant()
        self.host.wait("gaussha check finds nothing", lambda: not self.findings(), 5)

    def upgrade(self):
        """As doc/upgrade.md says, after the release has set up backups."""
        self.mount_storage()
        self.serve_time()
        for guest in self.both():
            self.assertEqual(guest.run("gaussha --version").split()[-1], RELEASE)
        self.standby.run(f"gaussha backup setup {MOUNT} --keep 2 --yes")
        with self.undisturbed():
            for guest in (self.standby, self.primary):
                keeper = guest.run(KEEPER_PID)
                guest.run(f"{delivery.UNPACK} && apt install -y ./{self.bed.package.name}")
                self.assertNotEqual(guest.run(KEEPER_PID), keeper, "the old keeper still runs")
                self.wait_redundant()
                self.client.wait_served()
            self.on_both("gaussha prepare")
            older = self.backups()
            self.standby.run("gaussha backup now")
            self.wait_proven(older)
        # The remedy for tls_off may make a switchover, so it runs outside undisturbed().
        self.follow_remedies(OWED[RELEASE])
        self.assert_recovers()

    def test_release_is_upgraded_node_by_node(self):
        self.begin()
        self.upgrade()

    def test_release_leftovers_of_older_ones_are_named(self):
        self.begin()
        if storage.NAME not in self.bed.guests:
            self.upgrade()
        primary = self.primary
        for command in LEFTOVERS.values():
            self.standby.run(command)
        self.follow_remedies(set(LEFTOVERS))
        self.assert_recovers(primary)
