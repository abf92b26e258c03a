# SPDX-License-Identifier: GPL-2.0-or-later
"""The backups' storage: a third guest with the kernel's NFS 4 server, and the nodes' use of it."""
import copy
import json
import subprocess

from tests.cluster.vm import network
from tests.cluster.vm.guest import Guest
from tests.cluster.vm.test_pair import PairCase, as_owner

NAME, EXPORT, MOUNT = "n3", "/srv/backups", "/mnt"
ADDRESS = network.address(NAME)
# The lines of doc/backups.md.
EXPORTS = EXPORT + "".join(f" {network.address(node)}(rw,sync,root_squash)" for node in network.NODES)
FSTAB = f"{ADDRESS}:{EXPORT} {MOUNT} nfs vers=4,hard,bg 0 0"
# The defaults of 90 s and of a minute would take most of an emulated run.
LEASE_S, TIMER_S = 30, 10
UNUSED = ("NetworkManager.service", "NetworkManager-wait-online.service", "firewalld.service", "chrony.service",
          "pcsd.service", "pcsd-ruby.service", "corosync.service", "pacemaker.service")
# They have half of the stand-in's files, and an emulated backup takes its time by the file.
DROP_TEMPLATES = [f'gsql -p 15400 -d postgres -c "{statement}"' for statement in (
    "update pg_database set datistemplate = false", "drop database template0", "drop database template1")]
# In the guests' time.
BACKUP_S = 600


class Server(Guest):
    """Has neither GaussHA nor SELinux."""

    def __init__(self, host, uid, behind_s):
        host = copy.copy(host)
        host.policy = None
        super().__init__(host, NAME, host.image / f"{NAME}.running", masked=UNUSED)
        self.behind_s = behind_s
        subprocess.run(["ip", "-batch", "-"], text=True, check=True,
                       input=f"tuntap add {NAME} mode tap\nlink set {NAME} master switch up\n")
        self.power_on()
        self.run(f"install -d -m 700 -o {uid} {EXPORT} && echo '{EXPORTS}' >/etc/exports && printf "
                 f"'[nfsd]\\nvers3=n\\nlease-time={LEASE_S}\\ngrace-time={LEASE_S}\\n' >>/etc/nfs.conf && sync")

    def serve(self):
        """Follows each boot."""
        self.host.wait(f"{NAME} has its interface", lambda: self.attempt("test -e /sys/class/net/en*")[0] == 0, 1)
        self.run(f"date --set '-{self.behind_s} seconds' && systemctl start nfsdcld nfs-server && "
                 "link=$(basename /sys/class/net/en*) && "
                 f"ip address add {ADDRESS}/24 dev $link && ip link set $link up")


class StorageCase(PairCase):
    """A pair that has mounted the storage."""

    # Backups and proofs get only the processor time that the database leaves.
    PAUSE_MS = 100

    def mount_storage(self, behind_s=0):
        """Starts the server, unless the previous case has left it running.  Returns whether it did."""
        self.server = self.bed.guests.get(NAME)
        if self.server:
            return False
        self.server = self.bed.guests[NAME] = Server(self.host, self.both()[0].run("id -u omm").strip(), behind_s)
        self.server.serve()
        as_owner(self.primary, DROP_TEMPLATES)
        for guest in self.both():
            guest.run(f"echo '{FSTAB}' >>/etc/fstab && mkdir /etc/systemd/system/gaussha-backup.timer.d && "
                      f"printf '[Timer]\\nOnActiveSec={TIMER_S}\\nOnUnitInactiveSec={TIMER_S}\\nAccuracySec=1\\n' "
                      ">/etc/systemd/system/gaussha-backup.timer.d/test.conf && "
                      f"sync && systemctl daemon-reload && mount {MOUNT}")
            self.assertRegex(guest.run(f"findmnt -n {MOUNT}"), r" nfs4 .*\bhard\b")
            self.assertIn("Permission denied", guest.attempt(f"ls {MOUNT}")[1])
        return True

    def backups(self, guest=None):
        return json.loads((guest or self.primary).run("gaussha backup list --json"))["backups"]

    def wait_proven(self, older=()):
        """Returns the first backup with a verdict that is not among the older ones.  It looks on
        the server, so that the nodes' caches are as they would be without the test."""
        def verdicts():
            paths = self.server.attempt(f"ls {EXPORT}/backup/backups/db/*/gaussha-proof 2>/dev/null")[1].split()
            return {path.split("/")[-2] for path in paths} - {backup["id"] for backup in older}
        name = min(self.host.wait("a new backup has a verdict", verdicts, 2, BACKUP_S))
        backup, = (backup for backup in self.backups() if backup["id"] == name)
        self.assertEqual((backup["status"], backup["proof"]["passed"]), ("OK", True), backup)
        return backup
