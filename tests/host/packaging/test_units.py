# SPDX-License-Identifier: GPL-2.0-or-later
"""The units under a real systemd, with a real corosync and pacemaker of one
node: what starts with what, what outlives what, what the package's scripts do.
Needs root."""
import glob
import os
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT
from tests.harness import speed
from tests.host.packaging.machine import Machine

pytestmark = pytest.mark.rotating


KEEPER, QUORUM = "gausshad.service", "gaussha-quorumd.service"
# As Pacemaker does it: corosync first.
GIVES_UP = "/run/systemd/system/pacemaker.service.d"
GIVING_UP = """[Service]
ExecStart=
ExecStart=/bin/sh -c 'corosync-cfgtool -H; exit 100'
"""
TIMER = "gaussha-metrics.timer"
SOCKET, HEALTH = "gaussha-health.socket", "gaussha-health.service"
# As the unit has it, but sooner.
SOONER = "[Service]\nWatchdogSec=2\n"
# What a keeper leaves that was killed: 8 s, running.
LEAVE_RUNNING = '''
import fcntl, os, struct
fcntl.ioctl(os.open("/dev/watchdog", os.O_WRONLY), 0xc0045706, struct.pack("i", 8))
'''
# What the quorum device will do, and what nothing that broke into it may.
PROBE = """
import ctypes, os, pwd, socket, subprocess
socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP)
socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 0)
libc = ctypes.CDLL(None, use_errno=True)
assert libc.mlockall(1) == 0, os.strerror(ctypes.get_errno())
open("/run/gaussha/probe", "w").close()
os.unlink("/run/gaussha/probe")
def corosync_answers():
    said = subprocess.run(["corosync-cmapctl", "-g", "totem.cluster_name"],
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return "units" in said.stdout
def keep(rights):
    for right in range(64):
        if not rights >> right & 1:
            libc.prctl(24, right, 0, 0, 0)
    header = (ctypes.c_uint32 * 2)(0x20080522, 0)
    assert libc.capset(header, (ctypes.c_uint32 * 6)(rights, rights)) == 0
# A child that talks to corosync stays root and keeps no capability.
child = os.fork()
if child == 0:
    keep(0)
    os._exit(not corosync_answers())
assert os.waitpid(child, 0)[1] == 0
# What reads packets becomes another user, and keeps one.
reader = pwd.getpwnam("gaussha")
assert libc.prctl(8, 1, 0, 0, 0) == 0
for right in range(64):
    if right != 13:
        libc.prctl(24, right, 0, 0, 0)
os.setgroups([])
os.setresgid(*[reader.pw_gid] * 3)
os.setresuid(*[reader.pw_uid] * 3)
keep(1 << 13)
socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
assert not corosync_answers()
def refused(deed):
    try:
        deed()
    except OSError:
        return True
    return False
for path in ("/run/dbus/system_bus_socket", "/run/systemd/private"):
    assert refused(lambda: socket.socket(socket.AF_UNIX).connect(path))
assert refused(lambda: open("/etc/probe", "w"))
assert refused(lambda: open("/var/lib/gaussha/probe", "w"))
assert refused(lambda: os.setuid(1))
assert refused(lambda: os.chown("/run/gaussha", 1, 1))
assert refused(lambda: os.mknod("/run/gaussha/disk", 0o60600, os.makedev(8, 0)))
assert refused(lambda: socket.socket(socket.AF_VSOCK, socket.SOCK_STREAM))
assert libc.unshare(0x10000000) != 0 and libc.mount(b"x", b"/tmp", b"tmpfs", 0, None) != 0
assert libc.reboot(0) != 0
assert "NoNewPrivs:\\t1" in open("/proc/self/status").read()
print("all as it should be")
"""


# A load balancer's checks beside idle connections.  As in doc/clients.md, a
# server is down after three checks in a row without an answer within a second.
IDLERS = """
import socket, time
def connect():
    return socket.create_connection(("127.0.0.1", 8008), timeout=5)
idle = [connect() for _ in range(900)]
took = []
for _ in range(20):
    idle += [connect() for _ in range(5)]
    begun = time.monotonic()
    check = connect()
    check.sendall(b"GET /liveness HTTP/1.0\\r\\n\\r\\n")
    assert b"200 OK" in check.recv(1000)
    took.append(time.monotonic() - begun)
print(max(map(min, took, took[1:], took[2:])))
"""


def released(name):
    """A unit of release 0.4.8."""
    with open(f"{CHECKOUT}/tests/unit/compat/0.4.8/{name}", encoding="utf-8") as file:
        return file.read()


class Units(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        # In memory: an overlay's upper half cannot be on every file system.
        cls.top = tempfile.mkdtemp(prefix="gaussha-units-", dir="/dev/shm")
        cls.addClassCleanup(shutil.rmtree, cls.top)
        os.mkdir(f"{cls.top}/packages")
        cls.package, = glob.glob(f"{CHECKOUT}/build/deb/gaussha_*.deb")
        shutil.copy(cls.package, f"{cls.top}/packages/gaussha.deb")
        cls.machine = Machine(cls.top, f"{cls.top}/packages")
        cls.addClassCleanup(cls.machine.down)
        cls.machine.do("dpkg", "-i", "/mnt/gaussha.deb")
        cls.machine.do("systemctl", "stop", KEEPER)

    def setUp(self):
        """Every case begins with all three of them running."""
        self.machine.do("systemctl", "start", "corosync", "pacemaker")
        self.machine.wait_until(lambda: self.machine.is_active(KEEPER), 20, "the keeper serves")

    def wait_idle(self):
        """A Pacemaker that is told to end while it is only starting needs half a minute
        for that, or does not hear of it."""
        self.machine.wait_until(
            lambda: "S_IDLE" in self.machine.run("crmadmin", "--status", "n1",
                                                 "--timeout=2s").stdout,
            20, "pacemaker has found itself alone")

    def stop_pacemaker(self):
        self.wait_idle()
        self.machine.do("systemctl", "stop", "pacemaker")

    def hurry(self, unit, text):
        """For one case."""
        path = f"/run/systemd/system/{unit}.service.d"
        self.machine.do("sh", "-c", f'mkdir -p {path} && printf "%s" "$1" >{path}/zz.conf',
                        "hurry", text)
        self.machine.do("systemctl", "daemon-reload")
        self.addCleanup(self.machine.run, "systemctl", "daemon-reload")
        self.addCleanup(self.machine.run, "rm", "-r", path)

    def pids(self, *units):
        return [self.machine.main_pid(unit) for unit in units]

    def when(self, unit, what):
        return int(self.machine.show(unit, f"{what}TimestampMonotonic"))

    def wait_another(self, old, timeout=30):
        self.machine.wait_until(
            lambda: self.machine.main_pid(KEEPER) not in (old, "0")
            and self.machine.is_active(KEEPER), timeout, "another keeper serves")

    def test_pacemaker_brings_corosync_and_the_keeper_and_waits_until_it_serves(self):
        self.stop_pacemaker()
        self.machine.do("systemctl", "stop", "corosync", KEEPER)
        self.machine.do("systemctl", "start", "pacemaker")
        self.assertLess(self.when("corosync", "ActiveEnter"), self.when(KEEPER, "ExecMainStart"))
        self.assertLess(self.when(KEEPER, "ActiveEnter"),
                        self.when("pacemaker", "ExecMainStart"))

    def test_nftables_sets_the_packet_filter_again(self):
        for verb, last in (("start", "ExecStartPost"), ("reload", "ExecReload"),
                           ("stop", "ExecStopPost")):
            self.machine.do("systemctl", verb, "nftables")
            command = self.machine.show("nftables", last).splitlines()[-1]
            self.assertIn("/usr/sbin/gausshad --local-access", command)
            if verb != "stop":      # systemd then unloads the unit and its results
                self.assertIn("code=exited ; status=0", command)

    def test_corosync_has_the_keepers_priority_only_on_a_single_processor(self):
        def priorities(unit):
            said = self.machine.run("ps", "-L", "-o", "class=,nice=", "-p", self.machine.main_pid(unit))
            return {tuple(line.split()) for line in said.stdout.splitlines()}
        self.assertEqual(priorities(KEEPER), {("TS", "-15")})
        self.assertEqual(priorities("corosync") == priorities(KEEPER), len(os.sched_getaffinity(0)) == 1)
        self.stop_pacemaker()
        self.addCleanup(self.machine.run, "systemctl", "stop", "corosync")
        self.hurry("corosync", f"[Service]\nCPUAffinity={min(os.sched_getaffinity(0))}\n")
        self.machine.do("systemctl", "restart", "corosync")
        self.assertEqual(priorities("corosync"), priorities(KEEPER))

    def test_corosync_alone_brings_the_keeper(self):
        self.stop_pacemaker()
        self.machine.do("systemctl", "stop", "corosync", KEEPER)
        self.machine.do("systemctl", "start", "corosync")
        self.machine.wait_until(lambda: self.machine.is_active(KEEPER), 20, "the keeper serves")

    def test_the_keeper_outlives_corosync_however_that_ends(self):
        # A pacemaker that starts just then hangs for a minute, and is started again
        # in the middle of a later case, with all that it wants.
        self.stop_pacemaker()
        keeper = self.pids(KEEPER)
        self.machine.do("systemctl", "restart", "corosync")
        self.assertEqual(self.pids(KEEPER), keeper)
        self.machine.do("systemctl", "kill", "-s", "KILL", "corosync")
        self.machine.wait_until(lambda: not self.machine.is_active("corosync"), 20,
                                "corosync has ended")
        self.machine.do("systemctl", "start", "corosync")
        self.assertEqual(self.pids(KEEPER), keeper)

    def test_pacemaker_and_corosync_outlive_the_keeper_however_that_ends(self):
        others = self.pids("pacemaker", "corosync")
        self.machine.do("systemctl", "restart", KEEPER)
        self.machine.do("systemctl", "stop", KEEPER)
        self.assertEqual(self.pids("pacemaker", "corosync"), others)
        self.machine.do("systemctl", "start", KEEPER)
        old, = self.pids(KEEPER)
        self.machine.do("systemctl", "kill", "-s", "KILL", KEEPER)
        self.wait_another(old)
        self.assertEqual(self.pids("pacemaker", "corosync"), others)

    def test_a_pacemaker_that_gives_up_is_started_again_with_corosync(self):
        self.stop_pacemaker()
        self.machine.do("sh", "-c", f'mkdir -p {GIVES_UP} && printf "%s" "$1" '
                        f">{GIVES_UP}/zz.conf", "gives up", GIVING_UP)
        self.machine.do("systemctl", "daemon-reload")
        self.machine.do("systemctl", "start", "pacemaker")
        self.machine.wait_until(lambda: int(self.machine.show("pacemaker", "NRestarts")) > 1,
                                30, "it is started again and again")
        self.machine.do("rm", "-r", GIVES_UP)
        self.machine.do("systemctl", "daemon-reload")
        self.machine.wait_until(
            lambda: self.machine.run("pgrep", "-x", "pacemakerd").stdout != ""
            and self.machine.is_active("corosync"), 30, "both run")

    def test_a_killed_corosync_comes_back_with_pacemaker_though_it_cannot_start_at_first(self):
        path = "/etc/corosync/corosync.conf"
        self.wait_idle()
        self.hurry("corosync", "[Service]\nRestartSec=1\n")
        old = self.pids("corosync", "pacemaker")
        self.machine.do("mv", path, f"{path}.away")
        self.addCleanup(self.machine.run, "mv", f"{path}.away", path)
        self.machine.do("systemctl", "kill", "-s", "KILL", "corosync")
        self.machine.wait_until(lambda: int(self.machine.show("corosync", "NRestarts")) > 1,
                                30, "it is tried again and again")
        self.machine.do("mv", f"{path}.away", path)
        self.machine.wait_until(
            lambda: all(pid not in ("0", before) for pid, before
                        in zip(self.pids("corosync", "pacemaker"), old)), 30, "both run again")
        # Who is told to stop stays down.
        self.stop_pacemaker()
        self.machine.do("systemctl", "stop", "corosync")
        self.machine.do("systemctl", "start", "corosync")
        self.assertEqual(self.pids("pacemaker"), ["0"])

    def test_a_keeper_that_died_often_is_still_started_anew(self):
        for _ in range(8):
            old, = self.pids(KEEPER)
            self.machine.do("kill", "-KILL", old)
            self.wait_another(old)

    def test_a_keeper_that_hangs_is_replaced(self):
        self.addCleanup(self.machine.do, "systemctl", "restart", KEEPER)
        self.hurry("gausshad", SOONER)
        self.machine.do("systemctl", "restart", KEEPER)
        old, = self.pids(KEEPER)
        # One that works is left alone for longer than that.
        alive = self.machine.do("sh", "-c", 'timeout 3 tail -f /dev/null; echo "$?"')
        self.assertEqual((alive, self.pids(KEEPER)), ("124\n", [old]))
        self.machine.do("kill", "-STOP", old)
        self.wait_another(old)

    def test_an_open_watchdog_is_handed_to_the_next_keeper(self):
        """Not to one that was stopped and started: that one opens it again."""
        log = f"{self.top}/watchdog.log"

        def said(word):
            with open(log, encoding="utf-8") as file:
                return [line.split(" ", 3)[3].strip() for line in file].count(word)

        def kept():
            return self.machine.show(KEEPER, "NFileDescriptorStore")

        subprocess.run([f"{CHECKOUT}/tests/lab/build"], check=True)
        subprocess.run([f"{CHECKOUT}/build/lab/lab-watchdog", self.machine.pid, log,
                        f"{self.top}/root/dev/watchdog"], check=True, stdout=subprocess.DEVNULL)
        self.machine.do("systemctl", "stop", KEEPER)
        self.machine.do("python3", "-c", LEAVE_RUNNING)
        self.machine.do("sh", "-c", "printf /dev/watchdog >/run/gaussha/watchdog")
        self.machine.do("systemctl", "start", KEEPER)
        self.machine.wait_until(lambda: kept() == "1", 20, "systemd keeps the watchdog")
        opened = said("opened")
        old, = self.pids(KEEPER)
        self.machine.do("kill", "-KILL", old)
        self.wait_another(old)
        self.assertEqual((said("opened"), said("closed"), kept()), (opened, opened - 1, "1"))
        self.machine.do("systemctl", "stop", KEEPER)
        self.machine.wait_until(lambda: said("closed") == opened, 20, "nobody has it open")
        self.machine.do("systemctl", "start", KEEPER)
        self.machine.wait_until(lambda: said("opened") == opened + 1, 20, "it is open again")
        # No database has come that it would guard.
        self.machine.wait_until(lambda: said("stopped") == 1 and kept() == "0", 30,
                                "it is stopped")

    def test_what_was_started_from_the_keeper_outlives_its_restart(self):
        """As a server would that gs_ctl started."""
        group = self.machine.show(KEEPER, "ControlGroup")
        server = self.machine.do("sh", "-c", (
            f"echo $$ >/sys/fs/cgroup{group}/cgroup.procs; "
            "setsid sleep 300 >/dev/null 2>&1 & echo $!")).strip()
        self.machine.do("systemctl", "restart", KEEPER)
        self.machine.do("kill", "-0", server)
        old, = self.pids(KEEPER)
        self.machine.do("kill", "-KILL", old)
        self.wait_another(old)
        self.machine.do("kill", server)

    def test_an_upgrade_replaces_the_keeper_only_and_removing_the_package_ends_it_only(self):
        others, (old,) = self.pids("pacemaker", "corosync"), self.pids(KEEPER)
        self.machine.do("dpkg", "-i", "/mnt/gaussha.deb")
        self.assertNotIn(self.pids(KEEPER), (["0"], [old]))
        self.machine.do("dpkg", "-r", "gaussha")
        self.machine.wait_until(lambda: not self.machine.run("pgrep", "gausshad").stdout, 30,
                                "the keeper and its children have ended")
        self.assertEqual(self.pids("pacemaker", "corosync"), others)
        self.machine.do("dpkg", "-i", "/mnt/gaussha.deb")

    def test_the_timer_writes_what_a_collector_reads_also_when_the_keeper_is_silent(self):
        place = "/var/lib/prometheus/node-exporter"

        def said(answer):
            written = self.machine.run("cat", f"{place}/gaussha.prom").stdout
            return f"\ngaussha_keeper_answers {answer}\n" in written

        def what_is():
            return "\n".join(
                [self.machine.run("cat", f"{place}/gaussha.prom").stdout]
                + [self.machine.run("systemctl", "status", "--no-pager", unit).stdout
                   for unit in (TIMER, TIMER.replace("timer", "service"), KEEPER, "pacemaker")])

        def wait_said(answer):
            try:
                self.machine.wait_until(lambda: said(answer), 30, f"the timer wrote {answer}")
            except AssertionError as error:
                raise AssertionError(f"{error}:\n{what_is()}") from error

        self.assertNotEqual(self.machine.run("systemctl", "is-enabled", TIMER).stdout, "enabled\n")
        self.machine.do("systemctl", "enable", "--now", TIMER)
        wait_said(1)
        self.assertEqual(self.machine.do("stat", "-c", "%a", f"{place}/gaussha.prom"), "644\n")
        # Masked: it is silent for as long as is waited, whatever wants it.
        self.machine.do("systemctl", "mask", "--runtime", "--now", KEEPER)
        try:
            wait_said(0)
        finally:
            self.machine.do("systemctl", "unmask", "--runtime", KEEPER)
        self.machine.do("systemctl", "disable", "--now", TIMER)

    def serve_balancers(self):
        self.machine.do("systemctl", "enable", "--now", SOCKET)
        self.addCleanup(self.machine.run, "systemctl", "disable", "--now", SOCKET)

    def asked(self, port=8008):
        """The first line of what a load balancer gets; "" without an answer."""
        return self.machine.run("curl", "-s", "-i", "-m", "10",
                                f"http://127.0.0.1:{port}/liveness").stdout.partition("\n")[0]

    def test_a_load_balancer_is_answered(self):
        self.assertNotEqual(self.machine.run("systemctl", "is-enabled", SOCKET).stdout,
                            "enabled\n")
        self.serve_balancers()
        self.assertIn("200 OK", self.asked())
        self.machine.do("systemctl", "stop", KEEPER)
        # Requests within 100 ms share one status.
        self.machine.wait_until(lambda: "503 Service Unavailable" in self.asked(), 20,
                                "the missing keeper is noticed")
        self.machine.do("systemctl", "stop", SOCKET)
        self.assertEqual(self.asked(), "")

    def test_the_user_that_answers_load_balancers_may_not_change_the_cluster(self):
        self.serve_balancers()
        self.assertIn("200 OK", self.asked())
        status = self.machine.do("cat", f"/proc/{self.machine.main_pid(HEALTH)}/status")
        groups = re.search(r"(?m)^Groups:(.*)$", status)[1].split()

        def gid(name):
            return self.machine.do("getent", "group", name).split(":")[2]
        self.assertIn(gid("gaussha-status"), groups)
        self.assertIn(gid("gaussha-balancer"), groups)
        self.assertNotIn(gid("haclient"), groups)
        self.assertNotRegex(status, r"(?m)^Uid:\t0\t")

    @pytest.mark.speed
    def test_idle_connections_do_not_keep_a_load_balancer_out(self):
        self.serve_balancers()
        speed.limit(float(self.machine.do("python3", "-c", IDLERS)), 1,
                    "the quickest of three checks in a row")
        self.assertEqual(self.machine.show(SOCKET, "Result"), "success")

    def test_a_socket_of_an_earlier_release_is_taken_over_while_it_listens(self):
        """It had one process for each connection.  A site has a port of its own."""
        self.addCleanup(self.machine.do, "dpkg", "-i", "/mnt/gaussha.deb")
        place = self.machine.do("systemctl", "show", "--value", "-p", "FragmentPath",
                                SOCKET).strip().rpartition("/")[0]
        self.machine.do("rm", f"{place}/{HEALTH}")
        for name in (SOCKET, "gaussha-health@.service"):
            text = released(name).replace("@BINDIR@", "/usr/bin")
            self.machine.write(f"{place}/{name}", text)
        self.machine.write(f"/etc/systemd/system/{SOCKET}.d/override.conf",
                           "[Socket]\nListenStream=\nListenStream=127.0.0.1:8009\n")
        self.addCleanup(self.machine.do, "rm", "-r", f"/etc/systemd/system/{SOCKET}.d")
        self.machine.do("systemctl", "daemon-reload")
        self.serve_balancers()
        self.assertIn("200 OK", self.asked(8009))
        self.machine.wait_until(
            lambda: not self.machine.run("pgrep", "-f", "gaussha health").stdout, 10,
            "the process for that connection has ended")
        self.machine.do("dpkg", "-i", "/mnt/gaussha.deb")
        self.assertIn("200 OK", self.asked(8009))
        one = self.machine.main_pid(HEALTH)
        self.assertNotEqual(one, "0")
        self.assertEqual(self.asked(), "")
        # The next upgrade gives it its new program.
        self.machine.do("dpkg", "-i", "/mnt/gaussha.deb")
        self.assertIn("200 OK", self.asked(8009))
        self.assertNotEqual(self.machine.main_pid(HEALTH), one)

    def test_pcs_finds_what_it_starts_for_a_quorum_device_and_that_brings_ours(self):
        for verb in ("enable", "start", "stop", "disable"):
            self.machine.do("systemctl", verb, "corosync-qdevice")
        self.assertEqual(self.machine.show("corosync-qdevice", "Wants"), QUORUM)
        # It outlives the cluster's stop.
        self.assertIn("activ", self.machine.show(QUORUM, "ActiveState"))
        self.machine.do("systemctl", "stop", QUORUM)

    def test_the_quorum_device_may_do_its_work_and_nothing_else(self):
        """A probe in its place, under its unit's own words."""
        with open(f"{CHECKOUT}/packaging/systemd/{QUORUM}", encoding="utf-8") as file:
            unit = file.read()
        unit = re.sub(r"^(Type|NotifyAccess|WatchdogSec|Restart|RestartSec)=.*\n", "", unit,
                      flags=re.M)
        unit = unit.replace("[Service]\n", "[Service]\nType=oneshot\n"
                            "StandardOutput=file:/run/probe.said\nStandardError=inherit\n")
        unit = re.sub(r"^ExecStart=.*$", "ExecStart=/usr/bin/python3 /etc/gaussha-probe.py", unit,
                      flags=re.M)
        self.machine.write(f"/run/systemd/system/{QUORUM}", unit)
        self.addCleanup(self.machine.do, "systemctl", "daemon-reload")
        self.addCleanup(self.machine.do, "rm", f"/run/systemd/system/{QUORUM}")
        self.machine.write("/etc/gaussha-probe.py", PROBE)
        self.machine.do("systemctl", "daemon-reload")
        self.machine.run("systemctl", "stop", QUORUM)
        done = self.machine.run("systemctl", "start", QUORUM)
        said = self.machine.run("cat", "/run/probe.said").stdout
        said += self.machine.show(QUORUM, "ExecMainStatus")
        self.assertEqual(done.returncode, 0, done.stdout + said)
        self.assertIn("all as it should be", said)
