# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands of doc/install.md on new hosts whose first process is systemd, behind
firewalld if the system has it."""
import glob
import os
import re
import shutil
import subprocess
import tempfile
import time
import unittest

import pytest

from tests import CHECKOUT
from tests.host.packaging.machine import Machine

pytestmark = pytest.mark.release


ADDRESSES = {"n1": "10.99.0.11", "n2": "10.99.0.12"}
GATEWAY = "10.99.0.1"
VIP = "10.99.0.100"
SECRET, ARCHIVE = "/mnt/secret", "/mnt/openGauss.tar.bz2"
DATADIR = "/var/lib/opengauss/db"
CREATE_S, FAILOVER_S, LOOK_S = 400, 120, 0.5
# Nothing listens at the last of the ports that firewalld opens to the nodes alone.
PORT, UNUSED_PORT = 15400, 15405
PCSD_PORT = 2224


class Install(unittest.TestCase):
    def setUp(self):
        self.top = tempfile.mkdtemp(prefix="gaussha-install-", dir="/dev/shm")
        self.addCleanup(shutil.rmtree, self.top)
        given = f"{self.top}/packages"
        os.mkdir(given)
        package, = glob.glob(f"{CHECKOUT}/build/deb/gaussha_*.deb")
        shutil.copy(package, f"{given}/gaussha.deb")
        subprocess.run(["tar", "-C", f"{CHECKOUT}/build/double", "-cjf",
                        f"{given}/{os.path.basename(ARCHIVE)}", "./bin", "./etc", "./lib",
                        "./share"], check=True)
        with open(f"{given}/{os.path.basename(SECRET)}", "w", encoding="ascii") as file:
            file.write("a secret\n")
            os.fchmod(file.fileno(), 0o600)
        self.nodes = {}
        self.gateway = self.boot("gateway")
        # Otherwise the bridge uses the MAC address of a port, and loses it with that node.
        self.gateway.do("ip", "link", "add", "eth0", "address", "02:00:00:00:00:01", "type", "bridge")
        self.gateway.write("/proc/sys/net/ipv4/ip_forward", "1")
        self.configure(self.gateway, GATEWAY)
        self.has_firewalld = self.gateway.run("test", "-x", "/usr/sbin/firewalld").returncode == 0

    def boot(self, name):
        machine = Machine(f"{self.top}/{name}", f"{self.top}/packages",
                          os.environ.get("LAB_SYSTEM", ""), name)
        self.addCleanup(machine.down)
        return machine

    def configure(self, machine, address):
        machine.do("ip", "address", "add", f"{address}/24", "dev", "eth0")
        machine.do("ip", "link", "set", "eth0", "up")
        machine.write("/etc/hosts", "127.0.0.1 localhost\n" + "".join(
            f"{address} {node}\n" for node, address in ADDRESSES.items()))

    def add_node(self, name):
        """The gateway is the switch, too."""
        machine = self.nodes[name] = self.boot(name)
        machine.do("ip", "link", "add", "eth0", "type", "veth", "peer", "name", name)
        subprocess.run(["nsenter", "--target", machine.pid, "--net", "ip", "link", "set",
                        name, "netns", self.gateway.pid], check=True)
        self.gateway.do("ip", "link", "set", name, "master", "eth0", "up")
        self.configure(machine, ADDRESSES[name])
        machine.do("ip", "route", "add", "default", "via", GATEWAY)
        if self.has_firewalld:
            machine.do("systemctl", "start", "firewalld")
        machine.do("dpkg", "-i", "/mnt/gaussha.deb")
        machine.run("systemctl", "stop", "chrony")
        print(machine.do("gaussha", "prepare", "--archive", ARCHIVE,
                         "--password-file", SECRET, timeout=CREATE_S), flush=True)

    def install(self, *names):
        for name in names:
            self.add_node(name)
        print(self.nodes["n1"].do(
            "gaussha", "create", *names, "--vip", f"{VIP}/24", "--password-file", SECRET,
            "--soft-lease",     # a container has no watchdog
            "--tolerate", "2",
            "--apply", "--yes", timeout=CREATE_S), flush=True)
        self.assert_healthy()
        if self.has_firewalld:
            for machine in self.nodes.values():
                self.assertNotIn("firewall-cmd", machine.do("gaussha", "prepare"))
                machine.do("firewall-cmd", "--reload")
            self.assert_firewall()

    def assert_healthy(self):
        for machine in self.nodes.values():
            said = machine.run("gaussha", "check").stdout
            print(said, flush=True)
            self.assertIn("\n0 faults", said)
        self.assertEqual(connect(self.gateway, VIP, PORT), "")

    def assert_firewall(self):
        """firewalld rejects with ICMP; a port that it has opened sends a reset."""
        for name, machine in self.nodes.items():
            entries = machine.do("firewall-cmd", "--ipset=gaussha-nodes", "--get-entries")
            self.assertCountEqual(entries.split(), [ADDRESSES[node] for node in self.nodes])
            other = self.nodes["n2" if name == "n1" else "n1"]
            self.assertIn("Connection refused", connect(other, ADDRESSES[name], UNUSED_PORT))
            self.assertIn("No route to host", connect(self.gateway, ADDRESSES[name], UNUSED_PORT))
            self.assertEqual(connect(other, ADDRESSES[name], PCSD_PORT), "")
            self.assertIn("No route to host", connect(self.gateway, ADDRESSES[name], PCSD_PORT))
            machine.do("nft", "list", "table", "inet", "gaussha_access")

    def sql(self, name, statement):
        return self.nodes[name].run(
            "su", "-", "omm", "-c", f"gsql -p {PORT} -d postgres -Atc '{statement}'")

    def wait_status(self, name, pattern):
        """Returns the match in the output of gaussha status."""
        end = time.monotonic() + FAILOVER_S
        while True:
            said = self.nodes[name].run("gaussha", "status").stdout
            if found := re.search(pattern, said, re.DOTALL):
                return found
            self.assertLess(time.monotonic(), end, f"no {pattern} in:\n{said}")
            time.sleep(LOOK_S)

    def write(self, term):
        """Commits a row once the pair is whole in this term or a later one. Returns the
        primary, the standby and the term."""
        earlier = "|".join(map(str, range(term)))
        found = self.wait_status("n1", rf"primary (n\d), term (?!(?:{earlier})\b)(\d+).*"
                                 r"(n\d) would take over[^,]*, nothing would be lost")
        done = self.sql(found[1], "create table if not exists t (n int); insert into t values (1)")
        self.assertEqual(done.returncode, 0, done.stdout)
        return found[1], found[3], int(found[2])

    def test_a_pair_outlives_an_upgrade_a_kill_a_switchover_and_a_power_cut(self):
        self.install("n1", "n2")
        primary, standby, term = self.write(1)
        for machine in self.nodes.values():
            self.assertRegex(machine.do("corosync-quorumtool", "-s"), r"Total votes: +3")
        for machine in self.nodes.values():
            keeper = machine.main_pid("gausshad")
            machine.do("dpkg", "-i", "/mnt/gaussha.deb")
            self.assertNotIn(machine.main_pid("gausshad"), (keeper, "0"))
            self.assertEqual(self.write(term), (primary, standby, term))
        print("killing the primary", flush=True)
        self.nodes[primary].do("sh", "-c", f"kill -KILL $(head -n 1 {DATADIR}/postmaster.pid)")
        primary, standby, term = self.write(term + 1)
        print(self.nodes[primary].do("gaussha", "switchover", "--to", standby,
                                     timeout=FAILOVER_S), flush=True)
        self.assertEqual(self.write(term + 1)[:2], (standby, primary))
        primary, standby = standby, primary
        self.nodes[primary].power_off()
        self.wait_status(standby, f"primary {standby},")
        self.gateway.wait_until(lambda: connect(self.gateway, VIP, PORT) == "", FAILOVER_S,
                                "the address has moved")
        self.assertEqual(self.sql(standby, "insert into t values (1)").returncode, 0)
        self.assertEqual(self.sql(standby, "select count(*) from t").stdout, "6\n")
        self.assertIn('status="success"', self.nodes[standby].do(
            "stonith_admin", f"--history={primary}", "--output-as=xml"))


def connect(machine, address, port):
    """Returns the error, or "" if the connection was accepted."""
    return machine.run("bash", "-c", f"timeout 5 bash -c ': </dev/tcp/{address}/{port}' || "
                       "echo failed").stdout
