# SPDX-License-Identifier: GPL-2.0-or-later
"""Two guests, installed as the README says, and faults while a client writes."""
import contextlib
import re
import signal
import socket
import time

import pytest

from tests.cluster.vm import client, confinement, network
from tests.cluster.vm.bed import BUILD, DIRECTORY, Case, need_prepared
from tests.cluster.vm.guest import PATIENCE_S

pytestmark = [pytest.mark.release, pytest.mark.alone, pytest.mark.vm]

TOLERANCE_S = 5
CREATE = (f"gaussha create n1 n2 --vip {network.VIP}/24 --tolerate {TOLERANCE_S} "
          "--apply --yes --password-file password")
CAN_TAKE_OVER = r"would take over( if the quorum device votes for it)?, nothing would be lost"
# From doc/install.md: the rule for the client, and its user and database.
ADMIT_CLIENT = ("gs_guc reload -D /var/lib/opengauss/db -c password_encryption_type=1",
                'gs_guc reload -D /var/lib/opengauss/db -h "host$(test ! -d /etc/gaussha/tls || echo ssl) '
                f'all app {network.NET} md5"')
MAKE_DATABASE = (f"gsql -p 15400 -d postgres -c \"create user app with password '{client.PASSWORD}'\"",
                 'gsql -p 15400 -d postgres -c "create database app owner app"',
                 'gsql -p 15400 -d app -c "create schema app authorization app"')
ASK_IF_PRIMARY = r"""bash -c 'exec 3<>/dev/tcp/127.0.0.1/8008 && printf "GET /primary HTTP/1.0\r\n\r\n" >&3 && cat <&3'"""
METRICS = "/var/lib/prometheus/node-exporter/gaussha.prom"
PCSD_PORT = 2224
ORDER_TO_CLOSE = "/var/lib/gaussha/restrict-pcsd"


def gateway_reaches_pcsd(guest):
    with socket.socket() as probe:
        probe.settimeout(10 * guest.host.slow)
        return probe.connect_ex((network.address(guest.name), PCSD_PORT)) == 0


def as_owner(guest, commands):
    guest.run("su - omm -c '" + " && ".join(commands).replace("'", "'\\''") + "'")


class PairCase(Case):
    """What the cases with two nodes share."""

    PAUSE_MS = 25    # between the client's writes, in the guests' time

    def both(self):
        return [self.bed.guests[node] for node in network.NODES]

    def wait_redundant(self):
        """Waits until either node could be lost.  Sets primary, standby and term."""
        def agreed():
            seen = set()
            for guest in self.both():
                status = guest.attempt("gaussha status")[1]
                found = re.search(r"^db: primary (\w+), term (\d+)", status, re.M)
                if not found or not re.search(CAN_TAKE_OVER, status):
                    return None
                seen.add(found.groups())
            return seen.pop() if len(seen) == 1 else None
        name, self.term = self.host.wait("both nodes report a primary and a standby that can take over", agreed, 2)
        self.primary, self.standby = sorted(self.both(), key=lambda guest: guest.name != name)
        self.primary.run("crm_resource --wait")

    def assert_no_fault_is_found(self):
        for guest in self.both():
            self.assertRegex(guest.run("gaussha check"), r"(?m)^0 faults")

    def assert_only_nodes_reach_pcsd(self):
        for guest, other in zip(self.both(), reversed(self.both())):
            guest.run("systemctl start pcsd")
            self.host.wait(f"the keeper of {guest.name} has closed pcsd",
                           lambda guest=guest: guest.attempt(f"test -e {ORDER_TO_CLOSE}")[0] == 1, 1)
            other.run(f"bash -c ': </dev/tcp/{network.address(guest.name)}/{PCSD_PORT}'")
            self.assertFalse(gateway_reaches_pcsd(guest), f"pcsd on {guest.name} is open to every host")

    def create(self):
        """The last two commands of the README, after a reboot of the prepared servers."""
        self.bed.begin_checkpoint("pair")
        self.bed.stop()
        need_prepared(self.bed)
        for node in network.NODES:
            self.bed.checkpoint(node).unlink(missing_ok=True)
            self.bed.start(node, "prepared")
        for guest in self.both():
            self.assert_clean_boot(guest)
            self.bed.install(guest)
            self.assertTrue(gateway_reaches_pcsd(guest))
        self.assertIn("stalls of 5 s, the default in a virtual machine", self.both()[0].run("gaussha create n1 n2"))
        self.assertNotIn("lease=soft", self.run_create(self.both()[0]))
        for guest in self.both():
            # A running cluster does not need pcsd, whose start takes half of an emulated boot.
            guest.run("rm -f /etc/systemd/system/multi-user.target.wants/pcsd*.service")
        self.bed.save(**self.bed.guests)

    def run_create(self, guest):
        """Types the command again, as its message asks, if pcs has not waited long enough for
        the emulated nodes.  Any other error fails the case."""
        status, said = guest.attempt(CREATE)
        if status != 0 and "Waiting timeout" in said and "type the same command again" in said:
            print("(create is repeated after a timeout of pcs) ", end="", flush=True)
            status, again = guest.attempt(CREATE)
            said += again
        self.assertEqual(status, 0, said)
        confinement.note_first_server(guest)
        return said

    def admit_client(self):
        """Comes after the checkpoint, so that a failure here does not cost another create."""
        if self.primary.attempt("test -e admitted")[0] == 0:
            return
        for guest in self.both():
            as_owner(guest, ADMIT_CLIENT)
        as_owner(self.primary, MAKE_DATABASE)
        for guest in self.both():
            guest.run("touch admitted && sync")

    def boot(self):
        """After a change of the package the guests boot again, because a running Corosync
        keeps the options of its former unit."""
        guests = [self.bed.start(node, node) for node in network.NODES]
        if [guest for guest in guests if self.bed.install(guest)]:
            self.bed.save(**self.bed.guests)
            self.bed.stop()
            self.boot()

    def start_pair(self):
        """Continues with the pair of the previous case, if that has passed."""
        if not all(self.bed.checkpoint(node).exists() for node in network.NODES):
            self.create()
        elif not self.bed.guests:
            self.boot()

    def begin(self):
        self.start_pair()
        self.wait_redundant()
        self.host.wait("the primary has the virtual IP", lambda: self.has_address(self.primary), 1)
        self.admit_client()
        self.client = client.Client(self.host, BUILD / "writer", DIRECTORY / "journal", self.PAUSE_MS)
        self.addCleanup(self.client.stop)
        self.client.wait_served()
        self.resets = {guest: guest.resets for guest in self.both()}

    @staticmethod
    def has_address(guest):
        return f" {network.VIP}/" in guest.run("ip -brief -4 address")

    def assert_nothing_is_lost(self):
        self.client.wait_served()
        verdict = self.client.judge()
        self.assertEqual((verdict["lost"], verdict["violations"]), (0, []))
        self.assertGreaterEqual(verdict["acknowledged"], 2 * client.ROWS)

    def assert_recovers(self, primary=None, reset=()):
        """The pair is complete again without help, and only the given guests were reset."""
        self.wait_redundant()
        self.assert_nothing_is_lost()
        if primary:
            self.assertEqual(self.primary.name, primary.name)
        self.assertEqual([self.has_address(self.primary), self.has_address(self.standby)], [True, False])
        for guest in self.both():
            self.assertEqual(guest.resets - self.resets[guest], int(guest in reset), f"resets of {guest.name}")
            if self.host.policy:
                self.assertEqual(confinement.misplaced(guest), [], guest.name)

    @contextlib.contextmanager
    def undisturbed(self):
        primary, term = self.primary, self.term
        server = "head -n 1 /var/lib/opengauss/db/postmaster.pid"
        process = primary.run(server)
        yield
        # A failover would begin only when the lease has ended.
        end = time.monotonic() + 3 * TOLERANCE_S * self.host.slow
        while time.monotonic() < end:
            self.client.wait_served()
        self.assert_recovers(primary)
        self.assertEqual((self.term, primary.run(server)), (term, process))

    def assert_undisturbed_by(self, *commands):
        with self.undisturbed():
            for guest in (self.standby, self.primary):
                for command in commands:
                    guest.run(command)
                self.client.wait_served()

    def assert_survives_stalls(self, guest):
        """Alternates a pause, which stops the guest's clock too, with a stopped QEMU, after
        which that clock jumps as on an overloaded host."""
        ways = [(guest.monitor, "stop", "cont"), (guest.qemu.send_signal, signal.SIGSTOP, signal.SIGCONT)]
        with self.undisturbed():
            for send, stop, resume in ways * 5:
                end = time.monotonic() + 0.9 * TOLERANCE_S * self.host.slow
                send(stop)
                try:
                    time.sleep(max(0, end - time.monotonic()))
                finally:
                    send(resume)
                self.client.wait_served()
                self.wait_redundant()
        self.assertRegex(guest.run("gaussha check"), r"(?s)stalled for.*gaussha tolerate \d+")
        # The paused guest's clock is behind, and the next cases compare the times of fencings.
        other, = set(self.both()) - {guest}
        guest.run(f"date --set @{other.run('date +%s.%N').strip()}")

    def cut_power(self, *guests):
        """Leaves two files on each disk, by which power_on() proves that unsynced writes were lost."""
        for guest in guests:
            guest.run("rm -f synced unsynced && echo written >synced && sync synced . && echo written >unsynced")
        for guest in guests:
            guest.qemu.kill()
        for guest in guests:
            guest.cut_power()

    def power_on(self, *guests):
        for guest in guests:
            guest.power_on()
        for guest in guests:
            self.assertEqual(guest.attempt("grep -s written synced unsynced")[1].split(), ["synced:written"])
            self.assert_clean_boot(guest)


class Pair(PairCase):
    def test_four_commands_install_a_pair(self):
        self.create()
        self.begin()
        self.assert_only_nodes_reach_pcsd()
        self.assert_no_fault_is_found()
        self.assertIn("held (watchdog)", self.primary.run("gaussha status"))
        self.assert_recovers(self.bed.guests["n1"])

    def test_daily_commands_and_the_units_for_monitoring(self):
        self.begin()
        old, new = self.primary, self.standby
        old.run("gaussha switchover")
        self.wait_redundant()
        new.run(f"gaussha rebuild --timeout {PATIENCE_S} {old.name}")
        self.assert_recovers(new)
        for guest, status in ((new, 200), (old, 503)):
            guest.run("systemctl start gaussha-health.socket gaussha-metrics.service")
            self.assertRegex(guest.run(ASK_IF_PRIMARY), rf"^HTTP/1\.\d {status} ")
            guest.run(f"grep -q ^gaussha_ {METRICS}")
        packed = new.run("gaussha report --output report.tar.gz && tar -tzf report.tar.gz")
        for node in network.NODES:
            self.assertIn(f"{node}/host.txt", packed)

    def test_firewalld_is_reloaded_and_NetworkManager_is_restarted(self):
        self.begin()
        self.assert_undisturbed_by(
            "firewall-cmd --reload",
            f"systemctl restart NetworkManager && nm-online --wait-for-startup --quiet --timeout {PATIENCE_S}")
        self.assert_only_nodes_reach_pcsd()

    def test_ten_stalls_of_the_primary(self):
        self.begin()
        self.assert_survives_stalls(self.primary)

    def test_power_cut_of_the_primary(self):
        self.begin()
        old, new = self.primary, self.standby
        self.cut_power(old)
        self.assert_nothing_is_lost()
        self.power_on(old)
        self.assert_recovers(new)

    def test_power_cut_of_both_nodes(self):
        self.begin()
        self.cut_power(*self.both())
        self.power_on(*self.both())
        self.assert_recovers()

    def test_stopped_keeper_has_its_node_reset_before_the_other_serves(self):
        self.begin()
        old, new = self.primary, self.standby
        old.watchdog_fired_at = None
        old.start("kill -STOP $(systemctl show --value --property MainPID gausshad)")
        old.wait_reset(self.resets[old])
        self.assertTrue(client.is_standby(new.name), "the standby was promoted before the reset")
        self.assertIsNotNone(old.watchdog_fired_at, "something other than the watchdog has reset the node")
        self.assert_nothing_is_lost()
        self.assert_recovers(reset=[old])

    def test_reboot_of_the_standby(self):
        self.begin()
        primary, standby, term = self.primary, self.standby, self.term
        self.reboot(standby)
        self.assert_recovers(primary, reset=[standby])
        self.assertEqual(self.term, term)

    def test_reboot_of_the_primary(self):
        self.begin()
        old, new = self.primary, self.standby
        self.reboot(old)
        self.assert_recovers(new, reset=[old])

    def reboot(self, guest):
        guest.watchdog_fired_at = None
        guest.reboot()
        self.assertIsNone(guest.watchdog_fired_at, "the watchdog has ended the shutdown")
        self.assert_nothing_is_lost()
        self.assert_clean_boot(guest)
