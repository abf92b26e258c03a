# SPDX-License-Identifier: GPL-2.0-or-later
"""The vip agent ends the connections of a holder that has failed.  The cases write the list
that the keepers would have stored; tests/cluster/clients/test_connections.py has the whole path."""
import contextlib
import ipaddress
import os
import pathlib
import re
import struct
import time

import pytest

from tests.host.agent.vip_bed import IP4, IP6, OK, QUICK, Capture, Host, eventually, expect_status, sh
from tests.harness import speed
from tests.harness.crowd import PORT, Crowd, Server

# The lab runs the agent that is built without sanitizers.
pytestmark = [pytest.mark.rotating, pytest.mark.speed,
              pytest.mark.parametrize("a", ["build-san"], indirect=True)]
both_families = pytest.mark.parametrize("address", [IP4, IP6])

# As firewalld's rules with an open port.
FIREWALL = f"""table inet firewall {{
    chain rules {{
        ct state established accept
        ct state invalid drop
        meta l4proto ipv6-icmp accept
        tcp dport {PORT} ct state new accept
        drop
    }}
    chain input {{ type filter hook input priority 0; jump rules; }}
    chain routed {{ type filter hook forward priority 0; jump rules; }}
}}"""
NAT = "table inet nat { chain out { type nat hook postrouting priority 100; iifname far masquerade; }; }"


def crc32c(data):
    crc = 0xffffffff
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ crc % 2 * 0x82f63b78
    return crc ^ 0xffffffff


def list_file(address):
    os.makedirs("/run/gaussha", exist_ok=True)
    return pathlib.Path(f"/run/gaussha/connections-{address}")


def write_list(address, ends):
    own = ipaddress.ip_address(address).packed
    body = b"-".ljust(64, b"\0") + bytes([len(own)]) + own + struct.pack("<II", 0, len(ends))
    for client, port in sorted((ipaddress.ip_address(client).packed, port) for client, port in ends):
        body += client + struct.pack("<HHH", PORT, 1, port)
    head = b"GHA1" + struct.pack("<HHI", 1, 42, 16 + len(body))
    list_file(address).write_bytes(head + struct.pack("<I", crc32c(head + body)) + body)


def drop(host, rule):
    sh(*host.inside("nft", "table netdev switch { chain incoming { "
                    f"type filter hook ingress device eth0 priority 0; {rule} drop; }}; }}"))


class Takeover:
    """The host `old` has both addresses, and `new` takes one."""

    def __init__(self, new, programs):
        self.new, self.old, self.programs = new, Host("old", 3, new.program), programs
        new.ip("link", "add", "old", "link", "eth0", "netns", "old", "type", "macvlan")
        self.old.ip("link", "set", "old", "name", "eth0")
        self.old.settle()
        self.old.add(f"{IP4}/24")
        self.old.add(f"{IP6}/64")
        for host in self.old, new:
            programs.callback(Server(host.inside).end)

    def connect(self, host, address, **options):
        crowd = Crowd(host.inside, address, **options)
        self.programs.callback(crowd.end)
        return crowd

    def fail(self, address, ends):
        write_list(address, ends)
        self.old.ip("link", "del", "eth0")

    def start(self, address, **params):
        """Returns a time before the move."""
        begun = time.monotonic()
        expect_status(self.new.agent("start", ip=address, probe_tries=0, **QUICK, **params), OK)
        return begun

    def check_ends(self, *crowds, within_s=1, **params):
        assert all(crowd.count_open() == len(crowd.ends) for crowd in crowds)
        begun = self.start(crowds[0].address, **params)
        for crowd in crowds:
            assert eventually(lambda crowd=crowd: crowd.count_open() == 0), crowd.count_open()
            speed.limit(crowd.last_error() - begun, within_s, "the last client's wait")

    def await_last_round(self):
        assert eventually(lambda: not self.new.processes("vip-reset"), 20)


@pytest.fixture
def takeover(a, b):
    with contextlib.ExitStack() as programs:
        yield Takeover(a, programs)


@both_families
def test_idle_waiting_and_retransmitting_clients_get_an_error(takeover, b, address):
    idle, waiting, sending = (takeover.connect(b, address) for _ in range(3))
    waiting.send()
    assert eventually(lambda: "unacked" not in sh(*b.inside("ss", "-tni")))
    takeover.fail(address, idle.ends + waiting.ends + sending.ends)
    sending.send()
    # Its next retransmission follows after 3 s.
    assert eventually(lambda: re.search("backoff:[4-9]", sh(*b.inside("ss", "-tni"))))
    takeover.check_ends(idle, waiting, sending)


@both_families
@pytest.mark.parametrize("translates", [False, True])
def test_clients_behind_a_router_and_firewalls_get_an_error(takeover, a, b, address, translates):
    far = Host("far", 4, a.program)
    for host in b, far:
        host.sysctl("net.ipv6.conf.default.accept_dad", "0")
    b.ip("link", "add", "far", "up", "type", "veth", "peer", "name", "eth0", "netns", "far")
    far.ip("link", "set", "eth0", "up")
    network, prefix, router, family = (("198.51.100.", 24, "192.0.2.2", "ipv4") if address == IP4 else
                                       ("2001:db8:1::", 64, "2001:db8::2", "ipv6"))
    b.add(f"{network}1/{prefix}", "far")
    far.add(f"{network}2/{prefix}")
    b.sysctl(f"net.{family}.conf.all.forwarding", "1")
    far.ip("route", "add", "default", "via", f"{network}1")
    for host in a, takeover.old:
        host.ip("route", "add", "default", "via", router)
    for host in a, b, far:
        sh(*host.inside("nft", FIREWALL))
    if translates:
        sh(*b.inside("nft", NAT))
    crowd = takeover.connect(far, address)
    takeover.fail(address, [(router if translates else own, port) for own, port in crowd.ends])
    takeover.check_ends(crowd)


def test_ten_thousand_connections_get_an_error(takeover, b):
    crowd = takeover.connect(b, IP4, count=10000)
    takeover.fail(IP4, crowd.ends)
    takeover.check_ends(crowd)


def test_a_client_whose_kernel_limits_its_replies_gets_all_errors(takeover, b):
    b.sysctl("net.ipv4.tcp_challenge_ack_limit", "10")
    crowd = takeover.connect(b, IP4, count=200)
    takeover.fail(IP4, crowd.ends)
    takeover.check_ends(crowd)


def test_clients_that_are_off_do_not_delay_the_others(takeover, b):
    b.add("192.0.2.250/24")
    b.ip("route", "add", IP4, "dev", "eth0", "src", "192.0.2.250")
    crowd = takeover.connect(b, IP4)
    off = [(f"192.0.2.{host}", port) for host in range(10, 30) for port in range(4000, 4200)]
    takeover.fail(IP4, off + crowd.ends)
    takeover.check_ends(crowd)


@pytest.mark.parametrize("is_known", [False, True])
def test_ipv6_clients_find_the_address_without_unsolicited_advertisements(takeover, a, b, is_known):
    crowd = takeover.connect(b, IP6)
    if is_known:
        sh(*a.inside("ping", "-c1", "-W2", "2001:db8::2"))
    assert (a.neighbour("2001:db8::2") is not None) == is_known
    drop(b, "icmpv6 type nd-neighbor-advert @th,33,1 0")
    takeover.fail(IP6, crowd.ends)
    takeover.check_ends(crowd)
    assert b.neighbour(IP6) == a.mac()


@both_families
def test_a_network_that_loses_the_first_packets_gets_them_again(takeover, a, b, address):
    crowd = takeover.connect(b, address)
    takeover.fail(address, crowd.ends)
    # Otherwise the kernel's own request would announce the address.
    a.ip("neigh", "replace", crowd.ends[0][0], "lladdr", b.mac(), "dev", "eth0")
    drop(b, "tcp flags & fin == fin counter")
    drop(b, "")
    takeover.start(address, announcements=12)
    assert eventually(lambda: "packets 0 " not in sh(*b.inside("nft", "list ruleset")))
    assert crowd.count_open() == 3 and b.neighbour(address) != a.mac()
    sh(*b.inside("nft", "delete table netdev switch"))
    assert eventually(lambda: crowd.count_open() == 0)


@both_families
def test_a_new_connection_from_the_same_port_survives(takeover, a, b, address):
    for host in a, b:
        sh(*host.inside("nft", FIREWALL))
    old = takeover.connect(b, address, count=1)
    takeover.fail(address, old.ends)
    takeover.check_ends(old, announcements=12)
    old.end()
    new = takeover.connect(b, address, count=1, own_port=old.ends[0][1])
    capture = Capture(b, f"tcp and src host {address}")
    assert a.processes("vip-reset")
    takeover.await_last_round()
    assert capture.lines(a) == [] and new.count_open() == 1


def test_only_listed_connections_get_packets(takeover, a, b):
    listed, other = takeover.connect(b, IP4), takeover.connect(b, IP4)
    takeover.fail(IP4, listed.ends)
    capture = Capture(b, f"tcp and src host {IP4}")
    takeover.check_ends(listed)
    takeover.await_last_round()
    receivers = {re.search(r"> ([\d.]+): Flags", line)[1] for line in capture.lines(a)}
    assert receivers == {f"{client}.{port}" for client, port in listed.ends}
    assert other.count_open() == 3


@pytest.mark.parametrize("is_damaged", [False, True])
def test_nothing_is_sent_if_resets_are_off_or_the_list_is_damaged(takeover, a, b, is_damaged):
    takeover.fail(IP4, takeover.connect(b, IP4).ends)
    if is_damaged:
        list_file(IP4).write_bytes(list_file(IP4).read_bytes()[:-1])
    capture = Capture(b, "tcp")
    takeover.start(IP4, reset_connections=str(is_damaged).lower())
    takeover.await_last_round()
    assert capture.lines(a) == []


def test_the_packets_end_when_the_address_leaves(takeover, a, b):
    crowd = takeover.connect(b, IP4)
    takeover.fail(IP4, crowd.ends)
    takeover.check_ends(crowd, announcements=60)
    assert a.processes("vip-reset")
    expect_status(a.agent("stop", ip=IP4), OK)
    takeover.await_last_round()


def test_a_monitor_marks_an_address_that_it_finds_for_the_keeper(a, b):
    a.add(f"{IP4}/24")
    expect_status(a.agent("monitor", ip=IP4), OK)
    assert os.path.exists(f"/run/gaussha/vip-{IP4}")
