# SPDX-License-Identifier: GPL-2.0-or-later
"""The vip agent places, monitors and removes an address, and checks its parameters."""
import subprocess

import pytest

from tests.host.agent.vip_bed import (
    ARGS, CONFIGURED, ERROR, IP4, IP6, NOT_RUNNING, OK, QUICK, UNIMPLEMENTED, eventually,
    expect_status, sh, start)
from tests.harness import speed

pytestmark = pytest.mark.quick

# ---- the plain life of an address ----

def test_an_address_comes_and_goes_with_start_and_stop(a, b):
    params = {"ip": IP4, "cidr_netmask": "24"}
    expect_status(a.agent("monitor", **params), NOT_RUNNING)
    expect_status(a.agent("start", **params), OK)
    assert a.places(IP4) == [("eth0", 24)]
    expect_status(a.agent("monitor", interval_ms=10000, **params), OK)
    sh(*b.inside("ping", "-c1", "-W2", IP4))
    expect_status(a.agent("stop", **params), OK)
    assert a.places(IP4) == []
    expect_status(a.agent("monitor", **params), NOT_RUNNING)


def test_an_ipv6_address_comes_and_goes_and_is_usable_at_once(a, b):
    params = {"ip": IP6}
    a.sysctl("net.ipv6.conf.eth0.accept_dad", "1")
    expect_status(a.agent("monitor", **params), NOT_RUNNING)
    expect_status(a.agent("start", **params), OK)
    nic, prefix, entry = a.addresses(IP6)[0]
    assert (nic, prefix) == ("eth0", 64)
    assert not entry.get("tentative"), entry
    expect_status(a.agent("monitor", interval_ms=10000, **params), OK)
    sh(*b.inside("ping", "-6", "-c1", "-W2", IP6))
    expect_status(a.agent("stop", **params), OK)
    assert a.places(IP6) == []


def test_an_ipv6_address_is_not_the_source_of_the_hosts_own_connections(a, b):
    expect_status(a.agent("start", ip=IP6), OK)
    route = a.ip("-6", "route", "get", "2001:db8::2")
    assert IP6 not in route


def test_starting_twice_and_stopping_twice_succeed(a, b):
    start(a)
    start(a)
    assert a.places(IP4) == [("eth0", 24)]
    for _ in range(2):
        expect_status(a.agent("stop", ip=IP4, cidr_netmask="24"), OK)


@pytest.mark.speed
def test_a_start_is_over_within_a_second(a, b):
    """All clients wait for it; most of it is the probe."""
    result = start(a)
    speed.limit(result.seconds, 1, "the start")


@pytest.mark.speed
def test_a_monitor_costs_a_few_milliseconds_at_most(a, b):
    start(a)
    own = min(a.agent("monitor", interval_ms=10000, ip=IP4).cpu_s
              for _ in range(10))
    idle = min(a.agent("usage").cpu_s for _ in range(10))
    speed.limit(own - idle, 0.05 if is_sanitized(a) else 0.005, "a monitor's processor time")


def is_sanitized(host):
    """Its instructions cost several times what the product's do."""
    with open(host.program, "rb") as program:
        return b"__asan_init" in program.read()


# ---- where it belongs ----

def test_the_interface_is_the_one_with_the_network(a, b):
    a.add_interface("other")
    a.ip("addr", "add", "198.51.100.1/24", "dev", "other")
    expect_status(a.agent("start", ip="198.51.100.100"), OK)
    assert a.places("198.51.100.100") == [("other", 24)]


def test_the_prefix_is_the_one_of_the_network(a, b):
    a.ip("addr", "add", "203.0.113.1/27", "dev", "eth0")
    expect_status(a.agent("start", ip="203.0.113.20"), OK)
    assert a.places("203.0.113.20") == [("eth0", 27)]


def test_the_longest_prefix_decides_between_two_networks(a, b):
    a.add_interface("other")
    a.ip("addr", "add", "192.0.2.97/28", "dev", "other")
    expect_status(a.agent("start", ip=IP4), OK)
    assert a.places(IP4) == [("other", 28)]


def test_the_route_metric_decides_between_equal_networks(a, b):
    a.add_interface("other")
    a.ip("addr", "add", "192.0.2.3/24", "dev", "other", "metric", "50")
    a.ip("addr", "del", "192.0.2.1/24", "dev", "eth0")
    a.ip("addr", "add", "192.0.2.1/24", "dev", "eth0", "metric", "100")
    expect_status(a.agent("start", ip=IP4), OK)
    assert a.places(IP4) == [("other", 24)]
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4), OK)


def test_a_route_without_an_address_tells_the_interface_as_well(a, b):
    a.ip("route", "add", "203.0.113.0/26", "dev", "eth0")
    expect_status(a.agent("start", ip="203.0.113.20"), OK)
    assert a.places("203.0.113.20") == [("eth0", 26)]
    expect_status(a.agent("monitor", interval_ms=10000, ip="203.0.113.20"), OK)


def test_a_default_route_is_no_network(a, b):
    a.ip("route", "add", "default", "via", "192.0.2.2")
    expect_status(a.agent("start", ip="203.0.113.20", **QUICK), ARGS,
                  "no interface", "203.0.113.20", "nic")


def test_nic_and_netmask_place_an_address_that_no_network_holds(a, b):
    params = {"ip": "203.0.113.20", "nic": "eth0", "cidr_netmask": "32"}
    expect_status(a.agent("start", **params), OK)
    assert a.places("203.0.113.20") == [("eth0", 32)]
    expect_status(a.agent("monitor", interval_ms=10000, **params), OK)
    expect_status(a.agent("stop", **params), OK)


def test_a_prefix_behind_the_address_counts(a, b):
    expect_status(a.agent("start", ip=IP4 + "/26"), OK)
    assert a.places(IP4) == [("eth0", 26)]
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4 + "/26"), OK)


def test_a_netmask_may_be_written_as_a_mask(a, b):
    start(a, cidr_netmask="255.255.255.128")
    assert a.places(IP4) == [("eth0", 25)]


def test_an_alternative_name_of_the_interface_will_do(a, b):
    a.ip("link", "property", "add", "dev", "eth0", "altname", "enp0s31f6-long-name")
    start(a, nic="enp0s31f6-long-name")
    assert a.places(IP4) == [("eth0", 24)]
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4,
                          nic="enp0s31f6-long-name"), OK)


def test_a_label_is_put_on_the_address(a, b):
    start(a, iflabel="db")
    entry = a.addresses(IP4)[0][2]
    assert entry["label"] == "eth0:db"
    expect_status(a.agent("stop", ip=IP4, iflabel="db"), OK)
    assert a.places(IP4) == []


# ---- what is wrong with it ----

def test_an_address_that_vanished_is_not_running(a, b):
    start(a)
    a.ip("addr", "del", IP4 + "/24", "dev", "eth0")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4), NOT_RUNNING, IP4)


def test_a_wrong_prefix_is_seen(a, b):
    a.add(IP4 + "/25")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4, cidr_netmask="24"),
                  ERROR, "25", "24", "eth0")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4), ERROR, "25", "24")
    expect_status(a.agent("start", ip=IP4, cidr_netmask="24"), ERROR, "25")
    expect_status(a.agent("stop", ip=IP4, cidr_netmask="24"), OK)
    assert a.places(IP4) == []


def test_an_address_on_another_interface_is_seen_and_taken_away(a, b):
    a.add_interface("other")
    a.add(IP4 + "/24", "other")
    for given in ({}, {"nic": "eth0"}):
        expect_status(a.agent("monitor", interval_ms=10000, ip=IP4, **given),
                      ERROR, "other", "eth0")
        expect_status(a.agent("start", ip=IP4, **given), ERROR, "other", "eth0")
    expect_status(a.agent("stop", ip=IP4, nic="eth0"), OK)
    assert a.places(IP4) == []


def test_the_route_of_a_misplaced_address_does_not_justify_it(a, b):
    """Its own network is the longest that holds it, on the wrong interface."""
    a.add_interface("other")
    a.add(IP4 + "/25", "other")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4), ERROR, "other", "eth0")


def test_an_ipv6_address_on_another_interface_is_seen(a, b):
    a.add_interface("other")
    a.add(IP6 + "/64", "other")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP6), ERROR, "other", "eth0")


def test_an_interface_that_is_down_is_seen(a, b):
    start(a)
    a.ip("link", "set", "eth0", "down")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4), ERROR, "eth0", "down")
    expect_status(a.agent("stop", ip=IP4), OK)
    expect_status(a.agent("start", ip=IP4, cidr_netmask="24"), ERROR, "eth0", "down")
    assert a.places(IP4) == []


def test_an_interface_without_carrier_is_seen(a, b):
    start(a)
    b.ip("link", "set", "eth0", "down")
    assert eventually(lambda: "NO-CARRIER" in a.ip("link", "show", "eth0"))
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4), ERROR,
                  "eth0", "carrier")
    expect_status(a.agent("stop", ip=IP4), OK)
    expect_status(a.agent("start", ip=IP4), ERROR, "eth0", "carrier")


def test_an_ipv6_address_that_failed_duplicate_detection_is_seen(a, b):
    b.add(IP6 + "/64")
    a.sysctl("net.ipv6.conf.eth0.accept_dad", "1")
    a.ip("addr", "add", IP6 + "/64", "dev", "eth0")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP6), ERROR, "not usable")
    assert eventually(lambda: "dadfailed" in a.ip("addr", "show", "eth0"))
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP6), ERROR, "another machine")
    expect_status(a.agent("stop", ip=IP6), OK)
    assert a.places(IP6) == []


def test_an_address_outlives_the_loss_of_its_network(a, b):
    """The node's own address was taken away; the service still works."""
    start(a)
    a.sysctl("net.ipv4.conf.eth0.promote_secondaries", "1")
    a.ip("addr", "del", "192.0.2.1/24", "dev", "eth0")
    expect_status(a.agent("monitor", interval_ms=10000, ip=IP4, cidr_netmask="24"), OK)


def test_stop_succeeds_when_the_interface_is_gone(a, b):
    a.add_interface("other")
    params = {"ip": "198.51.100.100", "nic": "other", "cidr_netmask": "24"}
    expect_status(a.agent("start", **params), OK)
    a.ip("link", "del", "other")
    expect_status(a.agent("monitor", interval_ms=10000, **params), NOT_RUNNING)
    expect_status(a.agent("stop", **params), OK)
    expect_status(a.agent("start", **params), ARGS, "no interface other")


def test_stop_removes_no_other_address(a, b):
    a.add("192.0.2.50/24")
    start(a)
    expect_status(a.agent("stop", ip=IP4), OK)
    assert a.places("192.0.2.50") == [("eth0", 24)] and a.places("192.0.2.1") == [("eth0", 24)], \
        a.ip("addr")


def test_stop_of_the_first_address_of_a_network_keeps_the_others(a, b):
    """Linux would take the others away with it, unless told otherwise."""
    a.sysctl("net.ipv4.conf.all.promote_secondaries", "0")
    a.sysctl("net.ipv4.conf.eth0.promote_secondaries", "0")
    params = {"ip": "203.0.113.20", "nic": "eth0", "cidr_netmask": "24"}
    expect_status(a.agent("start", **params), OK)
    a.add("203.0.113.21/24")
    expect_status(a.agent("stop", **params), OK)
    assert a.places("203.0.113.20") == [], a.ip("addr")
    assert a.places("203.0.113.21") == [("eth0", 24)], a.ip("addr")


# ---- parameters and the rest of the contract ----

def check_bad(a, status, words, **params):
    """The status is that of start, which answers ARGS, for this node only, where
    the address itself can be read."""
    expect_status(a.agent("start", **params), status, *words)
    expect_status(a.agent("validate-all", **params), CONFIGURED, *words)
    assert a.agent("stop", **params).status == OK, "stop of what cannot be"
    assert a.agent("monitor", **params).status == NOT_RUNNING, "probe of what cannot be"


def test_bad_parameters_are_refused_with_a_sentence(a, b):
    check_bad(a, CONFIGURED, ["ip"])
    check_bad(a, CONFIGURED, ["ip", "192.0.2.300"], ip="192.0.2.300")
    check_bad(a, CONFIGURED, ["ip", "db.example"], ip="db.example")
    check_bad(a, CONFIGURED, ["ip", "127.0.0.1"], ip="127.0.0.1")
    check_bad(a, CONFIGURED, ["ip", "224.0.0.1"], ip="224.0.0.1")
    check_bad(a, CONFIGURED, ["ip"], ip="fe80::1%eth0")
    check_bad(a, CONFIGURED, ["ip"], ip=IP4 + "/33")
    check_bad(a, CONFIGURED, ["ip"], ip=IP4 + "/")
    check_bad(a, ARGS, ["nic"], ip="fe80::100")
    check_bad(a, ARGS, ["cidr_netmask", "33"], ip=IP4, cidr_netmask="33")
    check_bad(a, ARGS, ["cidr_netmask"], ip=IP4, cidr_netmask="255.0.255.0")
    check_bad(a, ARGS, ["cidr_netmask"], ip=IP4, cidr_netmask="0")
    check_bad(a, ARGS, ["24", "25"], ip=IP4 + "/24", cidr_netmask="25")
    check_bad(a, ARGS, ["nic"], ip=IP4, nic="eth0:1")
    check_bad(a, ARGS, ["nic"], ip=IP4, nic="../eth0")
    check_bad(a, ARGS, ["iflabel"], ip=IP4, iflabel="much-too-long-label")
    check_bad(a, ARGS, ["15 characters"], ip=IP4, nic="enp0s31f6",
              iflabel="database")
    check_bad(a, ARGS, ["iflabel", "IPv4"], ip=IP6, iflabel="db")
    check_bad(a, ARGS, ["probe_tries"], ip=IP4, probe_tries="many")
    check_bad(a, ARGS, ["probe_wait_ms"], ip=IP4, probe_wait_ms="1")
    check_bad(a, ARGS, ["announcements"], ip=IP4, announcements="1000")
    check_bad(a, ARGS, ["reset_connections"], ip=IP4, reset_connections="perhaps")


def test_a_reload_with_a_senseless_value_goes_on_with_the_default(a, b):
    expect_status(a.agent("reload-agent", ip="192.0.2.300"), CONFIGURED, "192.0.2.300")
    expect_status(a.agent("reload-agent", ip=IP4, cidr_netmask="255.0.255.0"), OK)


def test_an_interface_that_is_missing_is_named(a, b):
    expect_status(a.agent("start", ip=IP4, nic="eth7"), ARGS, "no interface eth7")
    expect_status(a.agent("monitor", ip=IP4, nic="eth7"), NOT_RUNNING)
    expect_status(a.agent("stop", ip=IP4, nic="eth7"), OK)


def test_validation_looks_at_the_host_only_when_asked_to(a, b):
    expect_status(a.agent("validate-all", ip=IP4, nic="eth7"), OK)
    expect_status(a.agent("validate-all", level=10, ip=IP4, nic="eth7"), ARGS, "eth7")
    expect_status(a.agent("validate-all", level=10, ip="203.0.113.9"), ARGS, "203.0.113.9")
    expect_status(a.agent("validate-all", level=10, ip="203.0.113.9", nic="eth0"), ARGS,
                  "cidr_netmask")
    expect_status(a.agent("validate-all", level=10, ip=IP4), OK)


def test_validation_asks_the_network_only_when_told_to(a, b):
    expect_status(a.agent("validate-all", level=20, ip=IP4, **QUICK), OK)
    b.add(IP4 + "/24")
    expect_status(a.agent("validate-all", level=10, ip=IP4, **QUICK), OK)
    expect_status(a.agent("validate-all", level=20, ip=IP4, **QUICK), ERROR, "in use", b.mac())


def test_a_good_validation_says_nothing(a, b):
    result = a.agent("validate-all", ip=IP4, cidr_netmask="24")
    expect_status(result, OK)
    assert result.stderr == "" and result.stdout == "", result


def test_a_successful_life_says_nothing_on_stderr(a, b):
    for action in ("start", "monitor", "reload-agent", "stop", "monitor"):
        result = a.agent(action, ip=IP4)
        assert result.stderr == "", (action, result)


def test_an_unknown_action_is_unimplemented(a, b):
    assert a.agent("promote", ip=IP4).status == UNIMPLEMENTED


def test_a_stop_with_senseless_details_still_removes_the_address(a, b):
    start(a)
    expect_status(a.agent("stop", ip=IP4, cidr_netmask="300", iflabel="x" * 40), OK)
    assert a.places(IP4) == []
    start(a)
    expect_status(a.agent("stop", ip=IP4 + "/24", cidr_netmask="25"), OK)
    assert a.places(IP4) == []


def test_a_probe_with_senseless_details_still_finds_the_address(a, b):
    start(a)
    expect_status(a.agent("monitor", ip=IP4 + "/24", cidr_netmask="25"), OK)


def test_who_is_not_root_is_told_so(a, b):
    done = subprocess.run(
        a.inside("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups",
                 a.program, "start"),
        env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HA_logfacility": "none",
             "OCF_RESKEY_ip": IP4},
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    assert done.returncode == 4 and "root" in done.stderr, done


def test_the_meta_data_are_those_of_the_table(a, b):
    result = a.agent("meta-data")
    assert result.status == OK, result
    for word in ('name="vip"', 'name="ip"', 'name="reset_connections"', 'name="reload-agent"'):
        assert word in result.stdout
