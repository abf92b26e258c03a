# SPDX-License-Identifier: GPL-2.0-or-later
"""What the cases share: the guests that run, the checkpoints, and a log for each case."""
import fcntl
import hashlib
import os
import pathlib
import platform
import shutil
import unittest

import pytest

from tests import CHECKOUT
from tests.harness.one_host import namespaces
from tests.cluster.vm import confinement, delivery, image, network, selinux
from tests.cluster.vm.guest import Guest, GuestError, Host

BUILD = pathlib.Path(CHECKOUT, "build")
DIRECTORY = BUILD / "vm"
PREPARE = f"gaussha prepare --archive {delivery.ARCHIVE} --password-file password"


class Bed:
    def __init__(self):
        if os.geteuid() != 0 or platform.machine() != "x86_64":
            raise GuestError("run it as root on an x86-64 host")
        DIRECTORY.mkdir(parents=True, exist_ok=True)
        self.lock = open(DIRECTORY / "lock", "w", encoding="utf-8")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise GuestError(f"another run uses {DIRECTORY}")
        policy = selinux.policy()
        self.image = image.make(DIRECTORY, policy)
        packages = list(BUILD.glob("deb/gaussha_*_amd64.deb"))
        if len(packages) != 1:
            raise GuestError("build/deb must have exactly one package of GaussHA; run make vm")
        self.package = packages[0]
        self.package_sum = hashlib.sha256(self.package.read_bytes()).hexdigest()
        self.host = Host(self.image, delivery.make(BUILD, self.package, self.image / "files.tar"),
                         DIRECTORY / "slow_clock.so", policy)
        self.guests = {}
        self.begun = set()    # the checkpoints that this run has tried to make

    def checkpoint(self, name):
        return self.image / f"{name}.qcow2"

    def begin_checkpoint(self, name):
        """Allows one attempt in a run, because it takes many minutes and would fail again."""
        if name in self.begun:
            raise GuestError(f'an earlier case has failed to make the checkpoint "{name}"')
        self.begun.add(name)

    def save(self, **guests):
        """Copies the guests' disks at one moment, each to the checkpoint of the given name.
        A guest that starts from a copy has had a power cut."""
        for guest in guests.values():
            guest.run("sync")
        for guest in guests.values():
            guest.monitor("stop")
        for name, guest in guests.items():
            shutil.copy(guest.disk, self.image / f"{name}.new")
        for name, guest in guests.items():
            guest.monitor("cont")
            (self.image / f"{name}.new").rename(self.checkpoint(name))

    def forget_checkpoints(self):
        for path in self.image.glob("*.qcow2"):
            path.unlink()

    def start(self, node, checkpoint=None, **options):
        guest = self.guests[node] = Guest(self.host, node, self.image / f"{node}.running",
                                          checkpoint and self.checkpoint(checkpoint), **options)
        guest.power_on()
        return guest

    def stop(self):
        while self.guests:
            guest = self.guests.popitem()[1]
            guest.cut_power()
            guest.disk.unlink()

    def install(self, guest):
        """Installs the package, unless the guest's checkpoint already has this build.
        Returns whether it did."""
        if guest.attempt("cat installed")[1].strip() == self.package_sum:
            return False
        guest.run(delivery.UNPACK)
        guest.run(f"apt install -y chrony ./{self.package.name}" if guest.attempt("test -e installed")[0]
                  else f"dpkg -i ./{self.package.name}")
        guest.run(f"echo {self.package_sum} >installed")
        return True


def prepare_new_server(bed):
    """The first two commands of the README.  Leaves the checkpoints "package" and "prepared"."""
    bed.begin_checkpoint("prepared")
    bed.forget_checkpoints()
    guest = bed.start("n1")
    guest.attempt("systemctl is-system-running --wait")
    bed.install(guest)
    bed.save(package=guest)
    said = guest.run(PREPARE)
    bed.save(prepared=guest)
    return guest, said


def need_prepared(bed):
    if not bed.checkpoint("prepared").exists():
        prepare_new_server(bed)
        bed.stop()


@pytest.mark.timeout(4 * 3600)
class Case(unittest.TestCase):
    """After a failure the guests are discarded, and the next case starts from a checkpoint."""

    bed = None  # one for all classes

    @classmethod
    def setUpClass(cls):
        Case.bed = Case.bed or Bed()    # It downloads, so it needs the host's network.
        cls.enterClassContext(namespaces("net"))
        network.build()

    def setUp(self):
        self.host = self.bed.host
        path = DIRECTORY / f"{self.id().split('.test_')[-1]}.log"
        self.host.log_to(path)
        print(f"log: {path}")
        if self.host.policy:
            self.addCleanup(self.assert_nothing_is_denied)

    @classmethod
    def tearDownClass(cls):
        cls.bed.stop()

    def assert_nothing_is_denied(self):
        if found := confinement.violations(self.host):
            self.fail("SELinux has denied:\n" + "\n".join(found))

    def assert_clean_boot(self, guest):
        state = guest.attempt("systemctl is-system-running --wait")[1].strip()
        self.assertEqual(guest.run("systemctl --failed --no-legend"), "")
        self.assertEqual(state, "running")
        journal = guest.run("journalctl -b -o cat -t systemd | grep -e 'ordering cycle' -e 'Startup finished'")
        self.assertNotIn("ordering cycle", journal)
        for unit in {"NetworkManager.service", "firewalld.service"} - set(guest.masked):
            guest.run(f"systemctl is-active {unit}")
