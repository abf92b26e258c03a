# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts for the vip agent, each a network namespace.  Use it inside own_host(), which removes them."""
import contextlib
import itertools
import json
import os
import re
import resource
import subprocess
import sys
import time

from tests.harness.one_host import read
from tests.polling import poll

LOG = "/tmp/vip.log"
LAST_FRAME = "88b5"  # an Ethernet type for experiments; it ends a Capture

OK, ERROR, ARGS, UNIMPLEMENTED, CONFIGURED, NOT_RUNNING = 0, 1, 2, 3, 6, 7
IP4, IP6 = "192.0.2.100", "2001:db8::100"
# Fast, and without the wait for a late holder, unless a case is about that.
QUICK = {"probe_patience_s": "0"}


def sh(*words, check=True):
    done = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=30)
    if check and done.returncode != 0:
        raise RuntimeError(f"{' '.join(words)}: {done.stdout}")
    return done.stdout


def eventually(condition, within_s=10.0):
    """Whether the condition comes true in time."""
    return bool(poll(condition, within_s))


class Result:
    def __init__(self, status, stdout, stderr, seconds, cpu_s):
        self.status, self.stdout, self.stderr = status, stdout, stderr
        self.seconds, self.cpu_s = seconds, cpu_s

    @property
    def reason(self):
        found = re.findall(r"^ocf-exit-reason:(.*)$", self.stderr, re.M)
        return found[-1] if found else ""

    def __repr__(self):
        return f"status {self.status} in {self.seconds:.3f} s, stderr {self.stderr!r}"


class Host:
    """One network namespace, with an interface eth0 into the common network."""

    def __init__(self, name, number, program):
        self.name, self.number, self.program = name, number, program
        sh("ip", "netns", "add", self.name)
        self.ip("link", "set", "lo", "up")

    def settle(self):
        # Addresses are usable at once, whatever the machine's defaults are.
        self.sysctl("net.ipv6.conf.eth0.accept_dad", "0")
        self.ip("link", "set", "eth0", "up")
        self.ip("addr", "add", f"192.0.2.{self.number}/24", "dev", "eth0")
        self.ip("addr", "add", f"2001:db8::{self.number}/64", "dev", "eth0", "nodad")

    def ip(self, *words, check=True):
        return sh(*self.inside("ip", *words), check=check)

    def inside(self, *words):
        return ["nsenter", f"--net=/run/netns/{self.name}", *words]

    def sysctl(self, name, value):
        sh(*self.inside("sysctl", "-qw", f"{name}={value}"))

    def mac(self, nic="eth0"):
        return json.loads(self.ip("-j", "link", "show", nic))[0]["address"]

    def addresses(self, address):
        """Where an address is: a list of (nic, prefix, entry)."""
        return [(nic["ifname"], entry["prefixlen"], entry)
                for nic in json.loads(self.ip("-j", "addr", "show"))
                for entry in nic.get("addr_info", [])
                if entry["local"] == address]

    def places(self, address):
        return [(nic, prefix) for nic, prefix, _ in self.addresses(address)]

    def neighbour(self, address):
        for entry in json.loads(self.ip("-j", "neigh", "show") or "[]"):
            if entry["dst"] == address:
                return entry.get("lladdr")
        return None

    def add(self, address, nic="eth0"):
        words = ["nodad"] if ":" in address else []
        self.ip("addr", "add", address, "dev", nic, *words)

    def add_interface(self, name, mac=None):
        """One more, with carrier, and nobody at the other end."""
        self.ip("link", "add", name, "type", "veth", "peer", "name", name + "-end")
        if mac is not None:
            self.ip("link", "set", name, "address", mac)
        self.ip("link", "set", name, "up")
        self.ip("link", "set", name + "-end", "up")

    def agent(self, action, timeout_ms=20000, interval_ms=0, level=None, preload=None,
              **params):
        environment = {
            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "OCF_ROOT": "/usr/lib/ocf",
            "OCF_RA_VERSION_MAJOR": "1", "OCF_RA_VERSION_MINOR": "1",
            "OCF_RESOURCE_INSTANCE": "vip", "HA_logfacility": "none",
            "HA_logfile": LOG,
            "OCF_RESKEY_CRM_meta_timeout": str(timeout_ms),
            "OCF_RESKEY_CRM_meta_interval": str(interval_ms),
        }
        for name in ("ASAN_OPTIONS", "UBSAN_OPTIONS"):
            if name in os.environ:
                environment[name] = os.environ[name]
        if level is not None:
            environment["OCF_CHECK_LEVEL"] = str(level)
        if preload is not None:
            # A sanitizer wants to be the first.
            environment["LD_PRELOAD"] = " ".join([*re.findall(
                r"=> (\S*/libasan\S+)", sh("ldd", self.program)), preload])
        for name, value in params.items():
            environment["OCF_RESKEY_" + name] = str(value)
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        begun = time.monotonic()
        done = subprocess.run(
            self.inside(self.program, action), env=environment, stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, timeout=60)
        seconds = time.monotonic() - begun
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        cpu_s = (after.ru_utime + after.ru_stime) - (before.ru_utime + before.ru_stime)
        return Result(done.returncode, done.stdout, done.stderr, seconds, cpu_s)

    def processes(self, name=None):
        """All, or those of this name."""
        pids = sh("ip", "netns", "pids", self.name, check=False).split()
        return [int(pid) for pid in pids if name in (None, read(f"/proc/{pid}/comm").strip())]

    def farewells(self):
        return self.processes("vip-farewell")


def join(a, b):
    """Connects two hosts by a cable."""
    a.ip("link", "add", "eth0", "type", "veth", "peer", "name", "eth0", "netns", b.name)
    a.settle()
    b.settle()


def expect_status(result, status, *words):
    """The status, and a reason that holds all the words."""
    assert result.status == status, (f"wanted {status}, got", result)
    for word in words:
        assert word in result.reason, (f"no {word!r} in the reason:", result)
    assert "Sanitizer" not in result.stderr and "runtime error" not in result.stderr, result


def start(host, **params):
    params = {**QUICK, "ip": IP4, "cidr_netmask": "24", **params}
    result = host.agent("start", **params)
    expect_status(result, OK)
    return result


class Capture:
    """What a neighbour hears of ARP or neighbour advertisements."""

    def __init__(self, host, expression):
        self.child = subprocess.Popen(
            host.inside("timeout", "60", "tcpdump", "-i", "eth0", "-nel", "--immediate-mode",
                        f"({expression}) or ether proto 0x{LAST_FRAME}"),
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
            text=True)
        for line in self.child.stderr:
            if "listening" in line:
                return
        raise RuntimeError("tcpdump does not listen")

    def lines(self, sender):
        """All up to a frame that this host sends now."""
        sh(*sender.inside(sys.executable, "-ISc", "import socket\n"
                          "s = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)\n"
                          "s.bind(('eth0', 0))\n"
                          f"s.send(bytes.fromhex('{'f' * 12}020000000001{LAST_FRAME}') + bytes(46))"))
        found = list(itertools.takewhile(lambda line: f"0x{LAST_FRAME}" not in line,
                                         self.child.stdout))
        self.child.terminate()
        self.child.communicate(timeout=10)
        return found


def check_holds_nothing_of_its_parent(pid, *own):
    opened = []
    for fd in os.listdir(f"/proc/{pid}/fd"):
        with contextlib.suppress(FileNotFoundError):
            opened.append(os.readlink(f"/proc/{pid}/fd/{fd}"))
    strange = [name for name in opened
               if name not in ("/dev/null", *own) and not name.startswith("socket:")]
    assert not strange, opened
    assert os.getsid(pid) == pid, "not in a session of its own"
