# SPDX-License-Identifier: GPL-2.0-or-later
"""The vip agent detects conflicts and announces its address."""
import os
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.host.agent.vip_bed import (
    ERROR, IP4, IP6, OK, QUICK, Capture, Host, check_holds_nothing_of_its_parent, eventually,
    expect_status, sh, start)
from tests.harness import speed

pytestmark = pytest.mark.quick

# ---- conflicts ----

def test_a_conflict_is_refused_naming_the_other_machine(a, b):
    b.add(IP4 + "/24")
    result = a.agent("start", ip=IP4, **QUICK)
    expect_status(result, ERROR, "in use", IP4, b.mac(), "eth0")
    assert a.places(IP4) == []


def test_an_ipv6_conflict_is_refused_naming_the_other_machine(a, b):
    b.add(IP6 + "/64")
    result = a.agent("start", ip=IP6, **QUICK)
    expect_status(result, ERROR, "in use", IP6, b.mac(), "eth0")
    assert a.places(IP6) == []


def test_a_conflict_with_our_own_interface_is_called_so(a, b):
    """Two interfaces of this host in one network: one answers for the other."""
    a.ip("link", "add", "own", "link", "eth0", "type", "macvlan", "mode", "bridge")
    a.ip("link", "add", "twin", "link", "eth0", "type", "macvlan", "mode", "bridge")
    b.ip("link", "set", "eth0", "up")
    c = Host("c", 3, a.program)
    mac = a.mac("twin")
    a.ip("link", "set", "own", "up")
    a.ip("link", "set", "twin", "netns", c.name)
    c.ip("link", "set", "twin", "up")
    c.add(IP4 + "/24", "twin")
    a.add_interface("same", mac)
    expect_status(a.agent("start", ip=IP4, nic="own", cidr_netmask="24", **QUICK),
                  ERROR, mac, "this host's own interface same")


def test_a_probe_leaves_no_trace_in_the_neighbours_cache(a, b):
    b.add(IP4 + "/24")
    b.ip("neigh", "flush", "all")
    expect_status(a.agent("start", ip=IP4, **QUICK), ERROR)
    assert b.neighbour("192.0.2.1") is None and b.neighbour(IP4) is None, b.ip("neigh")


@pytest.mark.speed
def test_a_holder_that_goes_in_time_is_waited_for(a, b):
    b.add(IP4 + "/24")
    replies = Capture(b, "arp[6:2] == 2")
    with ThreadPoolExecutor() as pool:
        starting = pool.submit(a.agent, "start", ip=IP4, probe_patience_s="15")
        for _ in range(4):
            assert f"{IP4} is-at" in replies.child.stdout.readline()
        assert a.places(IP4) == []
        b.ip("addr", "del", IP4 + "/24", "dev", "eth0")
        result = starting.result()
    expect_status(result, OK)
    assert result.seconds > 0.6
    speed.limit(result.seconds, 4.9, "the start")


@pytest.mark.rotating
@pytest.mark.speed
def test_patience_ends_at_the_deadline_of_the_operation(a, b):
    b.add(IP4 + "/24")
    result = a.agent("start", timeout_ms=4000, ip=IP4, probe_patience_s="60")
    expect_status(result, ERROR, b.mac())
    assert result.seconds > 2
    speed.limit(result.seconds, 4, "the start")


def test_a_start_without_time_to_ask_does_not_take_the_address(a, b):
    result = a.agent("start", timeout_ms=300, ip=IP4, probe_tries="2",
                     probe_wait_ms="5000")
    expect_status(result, ERROR, "no time left")
    assert a.places(IP4) == []


def test_without_a_probe_nothing_is_asked(a, b):
    b.add(IP4 + "/24")
    start(a, probe_tries="0")
    assert a.places(IP4) == [("eth0", 24)]


def test_two_hosts_that_start_at_once_do_not_both_hold_the_address(a, b):
    slow = {"probe_tries": "3", "probe_wait_ms": "300", **QUICK}
    environment = dict(os.environ, HA_logfacility="none",
                       OCF_RESKEY_ip=IP4, **{f"OCF_RESKEY_{k}": v for k, v in slow.items()})
    both = [subprocess.Popen(host.inside(host.program, "start"), env=environment,
                             stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                             stderr=subprocess.DEVNULL) for host in (a, b)]
    for one in both:
        one.wait(timeout=20)
    assert len(a.places(IP4) + b.places(IP4)) <= 1


# ---- announcements ----

def test_the_neighbour_learns_where_the_address_is_now(a, b):
    b.ip("neigh", "replace", IP4, "lladdr", "02:00:00:00:00:99", "dev", "eth0",
         "nud", "stale")
    start(a)
    assert eventually(lambda: b.neighbour(IP4) == a.mac()), b.ip("neigh")


def test_the_neighbour_learns_where_the_ipv6_address_is_now(a, b):
    b.ip("neigh", "replace", IP6, "lladdr", "02:00:00:00:00:99", "dev", "eth0",
         "nud", "stale")
    expect_status(a.agent("start", ip=IP6), OK)
    assert eventually(lambda: b.neighbour(IP6) == a.mac()), b.ip("neigh")


# Frames that a switch or a firewall between the hosts drops.
FILTER = """table netdev switch {{
    chain incoming {{
        type filter hook ingress device eth0 priority 0;
        {}
    }}
}}
"""


def learns(a, b, address, lost):
    """Whether b, which takes another host for the holder, learns by a's start."""
    b.ip("neigh", "replace", address, "lladdr", "02:00:00:00:00:99", "dev", "eth0",
         "nud", "reachable")
    sh(*b.inside("nft", FILTER.format(lost)))
    expect_status(a.agent("start", ip=address, **QUICK), OK)
    begun = time.monotonic()
    learnt = eventually(lambda: b.neighbour(address) == a.mac())
    speed.limit(time.monotonic() - begun, 2, "the neighbour's wait")
    return learnt


@pytest.mark.speed
def test_a_neighbour_learns_of_the_address_where_nothing_for_all_arrives(a, b):
    sh(*b.inside("ping", "-c1", "-W2", "192.0.2.1"))
    assert learns(a, b, IP4, "meta pkttype { broadcast, multicast } drop"), b.ip("neigh")


@pytest.mark.speed
def test_a_neighbour_learns_of_the_ipv6_address_where_nothing_for_all_arrives(a, b):
    sh(*b.inside("ping", "-6", "-c1", "-W2", "2001:db8::1"))
    assert learns(a, b, IP6, "meta pkttype { broadcast, multicast } drop"), b.ip("neigh")


@pytest.mark.speed
def test_a_stranger_learns_of_the_address_where_gratuitous_arp_is_dropped(a, b):
    """Its new holder never heard of it, and knows somebody else."""
    a.ip("neigh", "add", "192.0.2.77", "lladdr", "02:00:00:00:00:77", "dev", "eth0")
    assert a.neighbour("192.0.2.2") is None
    assert learns(a, b, IP4, f"arp saddr ip {IP4} arp daddr ip {IP4} drop"), b.ip("neigh")


@pytest.mark.speed
def test_a_stranger_learns_of_the_ipv6_address_where_the_group_of_all_nodes_is_dropped(a, b):
    """As by a switch that forwards multicast to reported members only."""
    assert a.neighbour("2001:db8::2") is None
    assert learns(a, b, IP6, "ether daddr 33:33:00:00:00:01 drop"), b.ip("neigh")


@pytest.mark.speed
def test_announcements_are_repeated_without_holding_start(a, b):
    capture = Capture(b, "arp")
    result = start(a, probe_tries="0", announcements="4", announce_interval_ms="400")
    speed.limit(result.seconds, 1, "the start")
    assert eventually(lambda: not a.processes()), a.processes()
    lines = [line for line in capture.lines(a) if a.mac() in line and IP4 in line]
    requests = [line for line in lines if f"who-has {IP4}" in line]
    replies = [line for line in lines if f"{IP4} is-at {a.mac()}" in line]
    assert len(requests) == 4 and len(replies) == 4, "\n".join(lines)


def test_ipv6_announcements_are_repeated_as_well(a, b):
    capture = Capture(b, "icmp6 and ip6[40] == 136")
    expect_status(a.agent("start", ip=IP6, announcements="3",
                          announce_interval_ms="100"), OK)
    assert eventually(lambda: not a.processes()), a.processes()
    lines = [line for line in capture.lines(a) if f"tgt is {IP6}" in line]
    # Each goes to all nodes' multicast address and to Ethernet's broadcast address.
    for to in ("33:33:00:00:00:01", "ff:ff:ff:ff:ff:ff"):
        assert sum(f"> {to}," in line for line in lines) == 3, "\n".join(lines)
    assert all("bad icmp6 cksum" not in line for line in lines), "\n".join(lines)


def test_announcements_end_when_the_address_leaves(a, b):
    start(a, announcements="60", announce_interval_ms="5000")
    assert len(a.processes()) == 1
    expect_status(a.agent("stop", ip=IP4), OK)
    capture = Capture(b, "arp")
    assert eventually(lambda: not a.processes("vip-announce")), a.processes()
    lines = [line for line in capture.lines(a) if a.mac() in line]
    assert not lines, "\n".join(lines)


def test_the_announcing_child_holds_nothing_of_its_parent(a, b):
    start(a, announcements="60", announce_interval_ms="1000")
    check_holds_nothing_of_its_parent(a.processes()[0])


def test_no_process_outlives_the_announcements(a, b):
    start(a, announcements="3", announce_interval_ms="100")
    assert eventually(lambda: not a.processes()), a.processes()
    assert a.places(IP4) == [("eth0", 24)]
