# SPDX-License-Identifier: GPL-2.0-or-later
"""The vip agent resets and refuses the clients of an address that leaves."""
import contextlib
import os
import signal
import subprocess
import sys
import tempfile
import time

import pytest

from tests.host.agent.vip_bed import (
    IP4, IP6, OK, QUICK, Capture, check_holds_nothing_of_its_parent, eventually, expect_status, sh,
    start)
from tests.harness import speed
from tests.harness.one_host import CHECKOUT

pytestmark = pytest.mark.quick

# ---- connections ----

SERVER = """
import socket, sys, threading
server = socket.create_server((sys.argv[1], 5432), family=int(sys.argv[2]),
    dualstack_ipv6=False) if sys.argv[3] == "0" else \
    socket.create_server(("", 5432), family=socket.AF_INET6, dualstack_ipv6=True)
print("ready", flush=True)
held = []
while True:
    held.append(server.accept())
    print("accepted", flush=True)
"""
CLIENT = """
import socket, sys, time
client = socket.create_connection((sys.argv[1], 5432), 5)
client.settimeout(10)
print("connected", flush=True)
begun = time.monotonic()
try:
    print("got", client.recv(1), flush=True)
except OSError as error:
    print(type(error).__name__, flush=True)
"""


class Python:
    """A small program inside a host; its lines are read one by one."""

    def __init__(self, host, program, *words, stdin=subprocess.DEVNULL):
        self.child = subprocess.Popen(
            host.inside(sys.executable, "-ISc", program, *words),
            stdin=stdin, stdout=subprocess.PIPE, text=True)

    def line(self):
        return self.child.stdout.readline().strip()

    def end(self):
        self.child.kill()
        self.child.wait()
        self.child.stdout.close()


def connect(a, b, address, dualstack=False):
    anywhere = "::" if ":" in address else "0.0.0.0"
    family = 10 if ":" in address else 2
    server = Python(a, SERVER, anywhere, str(family), "1" if dualstack else "0")
    assert server.line() == "ready"
    client = Python(b, CLIENT, address)
    assert client.line() == "connected"
    assert server.line() == "accepted"
    return server, client


def check_reset(a, b, address, dualstack=False):
    expect_status(a.agent("start", ip=address), OK)
    server, client = connect(a, b, address, dualstack)
    begun = time.monotonic()
    expect_status(a.agent("stop", ip=address), OK)
    word = client.line()
    seconds = time.monotonic() - begun
    assert word == "ConnectionResetError"
    speed.limit(seconds, 2, "the client's wait")
    left = sh(*a.inside("ss", "-Htn", "state", "established"))
    assert address not in left
    listening = sh(*a.inside("ss", "-Hltn"))
    assert "5432" in listening, "the server no longer listens:"
    server.end()
    client.end()


@pytest.mark.speed
def test_a_client_is_told_at_once_when_the_address_leaves(a, b):
    check_reset(a, b, IP4)


@pytest.mark.speed
def test_an_ipv6_client_is_told_at_once_when_the_address_leaves(a, b):
    check_reset(a, b, IP6)


@pytest.mark.speed
def test_an_ipv4_client_of_a_dual_stack_server_is_told_as_well(a, b):
    check_reset(a, b, IP4, dualstack=True)


def test_a_program_that_listens_on_the_address_itself_goes_on_listening(a, b):
    start(a)
    server = Python(a, SERVER, IP4, "2", "0")
    assert server.line() == "ready"
    expect_status(a.agent("stop", ip=IP4), OK)
    listening = sh(*a.inside("ss", "-Hltn"))
    assert IP4 + ":5432" in listening
    server.end()


def test_connections_through_other_addresses_live_on(a, b):
    start(a)
    server, client = connect(a, b, "192.0.2.1")
    expect_status(a.agent("stop", ip=IP4), OK)
    left = sh(*b.inside("ss", "-Htn", "state", "established"))
    assert "192.0.2.1:5432" in left
    server.end()
    client.end()


def test_connections_are_left_alone_on_request(a, b):
    start(a)
    server, client = connect(a, b, IP4)
    expect_status(a.agent("stop", ip=IP4, reset_connections="false"), OK)
    left = sh(*b.inside("ss", "-Htn", "state", "established"))
    assert IP4 + ":5432" in left
    server.end()
    client.end()


def test_connections_end_even_if_the_address_went_before(a, b):
    start(a)
    server, client = connect(a, b, IP4)
    a.ip("addr", "del", IP4 + "/24", "dev", "eth0")
    expect_status(a.agent("stop", ip=IP4), OK)
    left = sh(*a.inside("ss", "-Htn", "state", "established"))
    assert IP4 not in left
    server.end()
    client.end()


@pytest.mark.speed
def test_many_connections_are_reset_in_one_stop(a, b):
    start(a)
    server = Python(a, SERVER, "0.0.0.0", "2", "0")
    assert server.line() == "ready"
    clients = Python(b, """
import socket, sys
clients = [socket.create_connection((sys.argv[1], 5432), 5) for _ in range(400)]
print("connected", flush=True)
reset = 0
for client in clients:
    client.settimeout(5)
    try:
        client.recv(1)
    except ConnectionResetError:
        reset += 1
print(reset, flush=True)
""", IP4)
    assert clients.line() == "connected"
    result = a.agent("stop", ip=IP4)
    expect_status(result, OK)
    speed.limit(result.seconds, 2, "the stop")
    assert clients.line() == "400", "not all were reset"
    server.end()
    clients.end()


def test_clients_that_come_back_at_once_do_not_get_in_again(a, b):
    """Nobody could tell them later that their new connection is over."""
    start(a)
    server = Python(a, SERVER, "0.0.0.0", "2", "0")
    assert server.line() == "ready"
    eager = Python(b, """
import socket, sys, threading, time
def hammer():
    while True:
        try:
            client = socket.create_connection((sys.argv[1], 5432), 5)
            client.settimeout(30)
            client.recv(1)
            client.close()
        except ConnectionError:
            pass
        except OSError:
            return
threads = [threading.Thread(target=hammer) for _ in range(16)]
for thread in threads:
    thread.start()
print("connected", flush=True)
for thread in threads:
    thread.join()
""", IP4)
    assert eager.line() == "connected"
    assert eventually(lambda: sh(*b.inside(
        "ss", "-Htn", "state", "established")).count(IP4) == 16)
    expect_status(a.agent("stop", ip=IP4), OK)
    left = sh(*b.inside("ss", "-Htn", "state", "established"))
    assert IP4 not in left
    server.end()
    eager.end()


# ---- clients that connect while no node has the address ----

KNOCK = """
import socket, sys, time
begun = time.monotonic()
try:
    socket.create_connection((sys.argv[1], 5432), float(sys.argv[2])).close()
    word = "Connected"
except OSError as error:
    word = type(error).__name__
print(word, time.monotonic() - begun, flush=True)
"""


def knock(host, address, patience_s=3):
    """What a client is told who connects now, and after how long."""
    client = Python(host, KNOCK, address, str(patience_s))
    word, seconds = client.line().split()
    client.end()
    return word, float(seconds)


def holds_its_lock(pid):
    with contextlib.suppress(OSError), open(f"/proc/{pid}/fdinfo/3", encoding="ascii") as info:
        return "POSIX" in info.read()
    return False


def leave(a, b, address, **params):
    """The address was here, and the neighbours remember where.  Returns when the stop began."""
    expect_status(a.agent("start", ip=address), OK)
    sh(*b.inside("ping", "-c1", "-W2", address))
    begun = time.monotonic()
    expect_status(a.agent("stop", ip=address, **params), OK)
    if params.get("reset_connections") != "false":
        assert eventually(lambda: any(map(holds_its_lock, a.farewells()))), a.processes()
    return begun


def check_refused(b, address):
    word, seconds = knock(b, address)
    assert word == "ConnectionRefusedError"
    speed.limit(seconds, 0.8, "the client's wait")


@pytest.mark.speed
def test_a_client_that_connects_after_the_address_has_left_is_refused_at_once(a, b):
    leave(a, b, IP4)
    check_refused(b, IP4)


@pytest.mark.speed
def test_an_ipv6_client_that_connects_after_the_address_has_left_is_refused_at_once(a, b):
    leave(a, b, IP6)
    check_refused(b, IP6)


def check_told_again(a, b, address):
    """Its second attempt falls into the moment in which the address leaves."""
    expect_status(a.agent("start", ip=address), OK)
    server = Python(a, SERVER, "::" if ":" in address else "0.0.0.0",
                    "10" if ":" in address else "2", "0")
    assert server.line() == "ready"
    client = Python(b, """
import socket, sys, time
client = socket.create_connection((sys.argv[1], 5432), 5)
print("connected", flush=True)
try:
    client.recv(1)
except ConnectionResetError:
    begun = time.monotonic()
try:
    socket.create_connection((sys.argv[1], 5432), 5)
except OSError as error:
    print(type(error).__name__, time.monotonic() - begun, flush=True)
""", address)
    assert client.line() == "connected" and server.line() == "accepted"
    expect_status(a.agent("stop", ip=address), OK)
    word, seconds = client.line().split()
    assert word == "ConnectionRefusedError"
    # A client that gets no answer tries again after a second.
    speed.limit(float(seconds), 0.9, "the client's wait")
    server.end()
    client.end()


@pytest.mark.speed
def test_a_client_that_comes_back_while_the_address_leaves_is_refused_at_once(a, b):
    check_told_again(a, b, IP4)


@pytest.mark.speed
def test_an_ipv6_client_that_comes_back_while_the_address_leaves_is_refused_at_once(a, b):
    check_told_again(a, b, IP6)


def test_a_connection_that_outlived_the_address_is_reset_when_its_client_speaks(a, b):
    start(a)
    server = Python(a, SERVER, "0.0.0.0", "2", "0")
    assert server.line() == "ready"
    client = Python(b, """
import socket, sys
client = socket.create_connection((sys.argv[1], 5432), 5)
print("connected", flush=True)
sys.stdin.readline()
client.settimeout(2)
try:
    client.send(b"?")
    client.recv(1)
except OSError as error:
    print(type(error).__name__, flush=True)
""", IP4, stdin=subprocess.PIPE)
    assert client.line() == "connected" and server.line() == "accepted"
    # Its reset is lost on the way.
    b.ip("link", "set", "eth0", "down")
    expect_status(a.agent("stop", ip=IP4), OK)
    b.ip("link", "set", "eth0", "up")
    b.ip("neigh", "replace", IP4, "lladdr", a.mac(), "dev", "eth0", "nud", "permanent")
    client.child.stdin.write("\n")
    client.child.stdin.flush()
    assert client.line() == "ConnectionResetError"
    server.end()
    client.end()


FIREWALL = """table inet firewall {
    chain input {
        type filter hook input priority 0; policy drop;
        ct state established accept
        icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept
    }
}
"""


def check_ended_without_the_kernel(a, b, address):
    """On a kernel that lists connections and cannot end them: the client waits for
    an answer, and says nothing by itself; its firewall lets in what belongs to it."""
    sh(*b.inside("nft", FIREWALL))
    with tempfile.TemporaryDirectory() as path:
        sh("cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", f"{path}/kernel.so",
           f"{CHECKOUT}/tests/host/agent/no_destroy.c")
        expect_status(a.agent("start", ip=address), OK)
        server, client = connect(a, b, address)
        begun = time.monotonic()
        expect_status(a.agent("stop", ip=address, preload=f"{path}/kernel.so"), OK)
        left = sh(*a.inside("ss", "-Htn", "state", "established"))
        assert address in left, "the kernel could end it:"
        word = client.line()
        seconds = time.monotonic() - begun
    assert word == "ConnectionResetError"
    speed.limit(seconds, 2, "the client's wait")
    server.end()
    client.end()


@pytest.mark.speed
def test_a_client_is_told_also_where_the_kernel_cannot_end_connections(a, b):
    check_ended_without_the_kernel(a, b, IP4)


@pytest.mark.speed
def test_an_ipv6_client_is_told_also_where_the_kernel_cannot_end_connections(a, b):
    check_ended_without_the_kernel(a, b, IP6)


def check_farewell_ends(a, since):
    assert eventually(lambda: not a.farewells()), a.farewells()
    speed.limit(time.monotonic() - since, 1.5, "the end of the farewell")


@pytest.mark.speed
def test_a_farewell_ends_when_the_address_comes_back_here(a, b):
    server = Python(a, SERVER, "::", "10", "1")
    assert server.line() == "ready"
    for address in (IP4, IP6):
        for back in (lambda: a.agent("start", ip=address, **QUICK),
                     lambda: a.add(address + ("/64" if ":" in address else "/24"))):
            leave(a, b, address)
            assert len(a.farewells()) == 1, a.processes()
            back()
            begun = time.monotonic()
            capture = Capture(b, "tcp")
            assert knock(b, address)[0] == "Connected"
            check_farewell_ends(a, begun)
            assert [line for line in capture.lines(a) if "Flags [R" in line] == []
            expect_status(a.agent("stop", ip=address, reset_connections="false"), OK)


def test_connections_of_an_address_that_is_back_are_not_reset(a, b):
    """Clients knock without a pause while it goes and comes."""
    start(a)
    server = Python(a, SERVER, "0.0.0.0", "2", "0")
    assert server.line() == "ready"
    eager = Python(b, """
import socket, sys, threading, time
ended, told = False, []
def knock():
    while not ended:
        try:
            with socket.create_connection((sys.argv[1], 5432), 3) as client:
                client.settimeout(0.02)
                client.recv(1)
        except ConnectionRefusedError:
            told.append("refused")
        except ConnectionResetError:
            told.append("reset")
        except TimeoutError:
            told.append("well")
threads = [threading.Thread(target=knock) for _ in range(4)]
for thread in threads:
    thread.start()
print("begun", flush=True)
sys.stdin.readline()
before, end = len(told), time.monotonic() + 20
while told[before:].count("well") < 100 and time.monotonic() < end:
    time.sleep(0.02)
ended = True
for thread in threads:
    thread.join()
print(*(told.count(word) for word in ("refused", "reset", "well")), flush=True)
""", IP4, stdin=subprocess.PIPE)
    assert eager.line() == "begun"
    for _ in range(5):
        expect_status(a.agent("stop", ip=IP4), OK)
        start(a, probe_tries="1", probe_wait_ms="50")
    eager.child.stdin.close()
    refused, reset, well = map(int, eager.line().split())
    # Only what was open when it left was reset: one a client and stop.
    assert refused > 0 and well > 0 and reset <= 20
    server.end()
    eager.end()


def test_a_farewell_that_hangs_is_ended_by_start(a, b):
    leave(a, b, IP4)
    pid = a.farewells()[0]
    os.kill(pid, signal.SIGSTOP)
    start(a)
    assert not a.farewells()


@pytest.mark.speed
def test_a_farewell_ends_when_another_host_announces_the_address(a, b):
    for address in (IP4, IP6):
        leave(a, b, address)
        assert len(a.farewells()) == 1, a.processes()
        expect_status(b.agent("start", ip=address, **QUICK), OK)
        begun = time.monotonic()
        # A farewell that went on would refuse this client.
        expect_status(b.agent("stop", ip=address, reset_connections="false"), OK)
        b.ip("neigh", "replace", address, "lladdr", a.mac(), "dev", "eth0", "nud", "permanent")
        assert knock(b, address, 0.3)[0] == "TimeoutError"
        check_farewell_ends(a, begun)


@pytest.mark.speed
def test_a_probe_of_the_next_holder_does_not_end_a_farewell(a, b):
    leave(a, b, IP4)
    prober = Python(b, """
import socket, sys
mac, target = bytes.fromhex(sys.argv[1]), socket.inet_aton(sys.argv[2])
packet = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
packet.bind(("eth0", 0x0806))
packet.send(b"\\xff" * 6 + mac + bytes.fromhex("0806" "0001080006040001") +
            mac + bytes(4) + bytes(6) + target)
print("asked", flush=True)
""", b.mac().replace(":", ""), IP4)
    assert prober.line() == "asked"
    prober.end()
    assert len(a.farewells()) == 1, a.processes()
    check_refused(b, IP4)


@pytest.mark.rotating
@pytest.mark.speed
def test_a_farewell_ends_after_its_time(a, b):
    for address in (IP4, IP6):
        left = leave(a, b, address)
        assert len(a.farewells()) == 1, a.processes()
        assert eventually(lambda: not a.farewells()), a.farewells()
        assert time.monotonic() - left > 2.5
        speed.limit(time.monotonic() - left, 6, "the farewell")


def test_what_is_for_another_hardware_address_is_not_answered(a, b):
    """A switch or a bridge may show it to us all the same."""
    leave(a, b, IP4)
    a.ip("link", "set", "eth0", "promisc", "on")
    b.ip("neigh", "replace", IP4, "lladdr", "02:00:00:00:00:99", "dev", "eth0",
         "nud", "permanent")
    word, _ = knock(b, IP4, 0.5)
    assert word == "TimeoutError"
    assert len(a.farewells()) == 1, a.processes()


def test_other_addresses_of_the_host_are_answered_by_itself(a, b):
    leave(a, b, IP4)
    server = Python(a, SERVER, "0.0.0.0", "2", "0")
    assert server.line() == "ready"
    word, _ = knock(b, "192.0.2.1")
    assert word == "Connected" and len(a.farewells()) == 1, a.processes()
    server.end()


def test_without_resets_there_is_no_farewell(a, b):
    leave(a, b, IP4, reset_connections="false")
    assert not a.farewells()


def test_the_farewell_holds_nothing_of_its_parent_but_the_turn(a, b):
    leave(a, b, IP4)
    check_holds_nothing_of_its_parent(a.farewells()[0], f"/run/gaussha/vip-{IP4}")


@pytest.mark.speed
def test_the_next_farewell_replaces_one_that_hangs(a, b):
    leave(a, b, IP4)
    first = a.farewells()[0]
    os.kill(first, signal.SIGSTOP)
    a.add(IP4 + "/24")
    expect_status(a.agent("stop", ip=IP4), OK)
    assert eventually(lambda: len(found := a.farewells()) == 1 and first not in found), \
        (first, a.farewells())
    check_refused(b, IP4)
