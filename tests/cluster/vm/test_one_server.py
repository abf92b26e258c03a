# SPDX-License-Identifier: GPL-2.0-or-later
"""One guest: gaussha prepare, the order at boot, and the watchdogs."""
import time

import pytest

from tests.cluster.vm.bed import Case, need_prepared, prepare_new_server

pytestmark = [pytest.mark.release, pytest.mark.alone, pytest.mark.vm]

IDENTITIES = "cat /sys/class/watchdog/*/identity"
# They take most of the time of a boot, and have no part in the watchdog.  The pair boots with them.
SLOW_UNITS = ("firewalld.service", "pcsd.service", "pcsd-ruby.service")


class OneServer(Case):
    def setUp(self):
        super().setUp()
        self.addCleanup(self.bed.stop)

    def start(self, checkpoint, machine, masked=()):
        need_prepared(self.bed)
        guest = self.bed.start("n1", checkpoint, machine=machine, masked=SLOW_UNITS + masked)
        self.assert_clean_boot(guest)
        self.bed.install(guest)
        return guest

    def assert_watchdog_resets(self, guest, expected):
        timeout_s, identity = guest.run("./starve").strip().split(" ", 1)
        starved = time.monotonic()
        self.assertEqual(identity, expected)
        guest.wait_reset(guest.resets)
        self.assertIsNotNone(guest.watchdog_fired_at)
        # In the guest's time.  iTCO_wdt, if it resets at all, takes twice its timeout.  No
        # process runs between the firing and the reset, which is slow on a busy host.
        self.assertLess((guest.watchdog_fired_at - starved) / self.host.slow, int(timeout_s) * 1.5)

    def test_prepare_makes_a_new_server_ready(self):
        guest, said = prepare_new_server(self.bed)
        self.assertIn("This server is ready", said)
        self.assertIn("15400/tcp", guest.run("firewall-cmd --list-ports"))
        guest.run("systemctl is-active pcsd")

    def test_watchdog_of_q35_is_softdog_after_a_reboot(self):
        guest = self.start("prepared", "q35")
        self.assertIn("iTCO_wdt", guest.run(IDENTITIES))
        self.assert_watchdog_resets(guest, "Software Watchdog")

    def test_watchdog_i6300esb_is_preferred_to_softdog(self):
        """softdog is loaded after the hardware's driver, as the keeper's unit does it."""
        guest = self.start("package", "i6300esb", ("corosync.service", "pacemaker.service"))
        guest.run("modprobe softdog")
        self.assertIn("Software Watchdog", guest.run(IDENTITIES))
        self.assert_watchdog_resets(guest, "i6300ESB timer")
