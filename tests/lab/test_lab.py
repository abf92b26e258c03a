#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The lab does what tests rely on.  Needs root."""
import os
import shutil
import signal
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.harness import speed
from tests.harness.one_host import CHECKOUT, read, wait_for
from tests.lab.cluster import HERE, VIP, Lab, LabError

pytestmark = pytest.mark.rotating

NAMESPACES = ("net", "mnt", "pid", "ipc", "uts")


def cli(lab, *words, **options):
    """The command line, for this lab."""
    return subprocess.run(
        [f"{HERE}/lab", *words], env={**os.environ, "LAB_NAME": lab.name},
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False,
        timeout=180, **options)


def hears(lab, a, b, seconds=10):
    """Whether a's ping to b is answered."""
    return lab.exec_(a, "ping", "-c", "1", "-W", seconds, b).returncode == 0


def sees(lab, a, b, seconds=10):
    """Whether a frame from a reaches b, whatever becomes of an answer."""
    listener = lab.popen(b, "/usr/bin/python3", "-c", (
        "import socket\n"
        "s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)\n"
        f"s.bind(('', 9999)); s.settimeout({seconds})\n"
        "print('ready', flush=True)\n"
        "s.recv(1)\n"))
    listener.stdout.readline()
    lab.exec_(a, "bash", "-c", f"echo >/dev/udp/{lab.status()['nodes'][b]['service']}/9999")
    listener.communicate()
    return listener.returncode == 0


# What the labs below are made with.

def make_product(top):
    """A product with one agent, and a database with one program."""
    agents = f"{top}/root/usr/lib/ocf/resource.d/gaussha"
    os.makedirs(agents)
    shutil.copy("/usr/lib/ocf/resource.d/pacemaker/Dummy", f"{agents}/probe")
    os.makedirs(f"{top}/database/bin")
    with open(f"{top}/database/bin/gaussdb", "w", encoding="ascii") as file:
        file.write("#!/bin/sh\necho I am the database\n")
    os.chmod(f"{top}/database/bin/gaussdb", 0o755)
    return {"root": f"{top}/root", "gausshome": f"{top}/database"}


@pytest.fixture
def lab():
    """A lab that is not up yet."""
    with Lab() as made:
        yield made


@pytest.fixture
def other(lab):
    """A second one."""
    with Lab(f"{lab.name}-other") as made:
        yield made


@pytest.fixture
def bare(lab, tmp_path):
    """Starts three nodes without a cluster."""
    lab.up(3, cluster=False, **make_product(tmp_path))


def host_traces():
    """A lab's mounts and ports as seen on the host, where none must ever be."""
    with open("/proc/self/mounts", encoding="utf-8") as mounts:
        found = [line for line in mounts if "gaussha-lab" in line or "/mnt/n" in line]
    ports = [name for name in os.listdir("/sys/class/net")
             if name.endswith(("-svc", "-int"))]
    return found + ports


def namespaces(pid):
    try:
        return {os.readlink(f"/proc/{pid}/ns/{kind}") for kind in NAMESPACES}
    except OSError:
        return set()


def processes(lab):
    """Those in a running lab's control group or namespaces.  Once the lab is down, the kernel
    reuses the numbers of its namespaces for other tests."""
    found = {pid for folder, _, _ in os.walk(lab.cgroup)
             for pid in read(f"{folder}/cgroup.procs").split()}
    theirs = set().union(*map(namespaces, found)) - namespaces("self")
    return found | {pid for pid in os.listdir("/proc") if pid.isdigit() and namespaces(pid) & theirs}


def check_nothing_left(lab, before):
    # The host's init collects the dead when it pleases.
    for path in (lab.state, lab.cgroup, *(f"/proc/{pid}" for pid in before)):
        wait_for(f"{path} is gone", lambda: not os.path.exists(path))


def test_exec_passes_output_status_signals_and_the_user_on(lab, bare):
    assert lab.exec_("n2", "hostname").stdout == "n2\n", "not n2's name"
    assert cli(lab, "exec", "n1", "sh", "-c", "exit 7").returncode == 7, "status lost"
    assert cli(lab, "exec", "n1", "sh", "-c", "kill -9 $$").returncode == 137, "signal lost"
    assert cli(lab, "exec", "n1", "no-such-command").returncode == 127, "not 127"
    assert lab.exec_("n1", "id", "-un", user="omm").stdout == "omm\n", "not omm"
    assert lab.exec_("n1", "cat", stdin="hello").stdout == "hello", "stdin lost"


def test_an_exec_that_outlasts_its_deadline_ends_in_the_node_too(lab, bare):
    with pytest.raises(LabError, match="still ran after 0.2 s"):
        lab.exec_("n1", "sleep", "41.5", timeout=0.2)
    lab.wait_until(lambda: lab.exec_("n1", "pgrep", "-f", "sleep 41.[5]").returncode == 1,
                   20, "the sleep is gone")


def test_bad_input_is_answered_by_a_sentence_and_a_status_that_is_not_0(lab, bare):
    for words, sentence in (
            (("exec", "n9", "true"), "no node 'n9'"),
            (("power", "off", "n9"), "'n9' is no node of this lab: n1, n2, n3"),
            (("link", "cut", "n1", "n1"), "a link has two ends"),
            (("link", "loss", "n1", "101"), "0 to 100 percent"),
            (("link", "cut", "n1", "n2", "--percent", "0"), "1 to 100 percent"),
            (("link", "delay", "n1", "20000"), "0 to 10000 ms"),
            (("up", "3"), "is up already"),
            (("up", "12"), "a lab has 2 to 9 nodes, not 12")):
        done = cli(lab, *words)
        assert done.returncode != 0 and sentence in done.stdout, f"{words}: {done.stdout}"
    absent = Lab(f"{lab.name}-absent")
    assert "not up" in cli(absent, "exec", "n1", "true").stdout, "exec in an absent lab"
    assert "not up" in cli(absent, "status").stdout, "status of an absent lab"


def test_a_node_has_the_products_agents_the_database_and_omms_data_directory(lab, bare):
    seen = lab.exec_("n1", "pcs", "resource", "describe", "ocf:gaussha:probe")
    assert "Example stateless resource agent" in seen.stdout, seen.stdout + seen.stderr
    seen = lab.exec_("n1", "bash", "-lc", "gaussdb", user="omm")
    assert seen.stdout == "I am the database\n", seen.stdout + seen.stderr
    seen = lab.exec_("n1", "stat", "-c", "%U %a", "/var/lib/opengauss")
    assert seen.stdout == "omm 700\n"


def test_a_node_cannot_change_the_hosts_files_or_settings(lab, bare):
    lab.exec_("n1", "sh", "-c", "echo >>/etc/hosts; touch /var/x /root/x /opt/x", check=True)
    for path in ("/var/x", "/root/x", "/opt/x"):
        assert not os.path.exists(path), f"{path} is on the host"
    # Below /root, where a checkout may lie, a node writes into a copy of its own.
    lab.exec_("n1", "touch", f"{HERE}/x")
    assert not os.path.exists(f"{HERE}/x"), f"{HERE}/x is on the host"
    # Only asks, because a write that succeeded would damage the host.
    for path in ("/usr/bin", "/proc/sys/kernel/core_pattern"):
        assert lab.exec_("n1", "test", "-e", path, "-a", "!", "-w", path).returncode == 0, path


def test_what_a_node_logs_to_syslog_is_in_its_var_log_messages_and_in_lab_logs(lab, bare):
    lab.exec_("n2", "logger", "-t", "probe", "a sentence", check=True)
    lab.wait_until(lambda: "n2 probe: a sentence" in lab.exec_(
        "n2", "cat", "/var/log/messages").stdout, 20, "it is logged")
    assert "a sentence" in cli(lab, "logs", "n2").stdout, "not in lab logs"


def test_pcs_shows_the_daemons_active_stops_the_cluster_on_a_node_and_starts_it(lab):
    lab.up(2)
    shown = lab.exec_("n1", "pcs", "status").stdout
    assert "pacemaker: active/enabled" in shown
    lab.exec_("n2", "pcs", "cluster", "stop", check=True)
    lab.wait_until(lambda: lab.online() == ["n1"], 20, "n2 left")
    lab.exec_("n2", "pcs", "cluster", "start", check=True)
    lab.wait_online(2, 20)


def test_on_a_shared_host_corosync_cannot_start_in_real_time(lab, monkeypatch):
    monkeypatch.setenv("LAB_SHARED_HOST", "1")
    lab.up(2)
    assert any("Could not set SCHED_RR" in line for line in lab.logs(["n1"]))
    assert lab.exec_("n1", "ps", "-C", "corosync", "-o", "class=").stdout.split() == ["TS"]


def test_a_pcsd_that_hangs_is_killed_with_its_workers_when_it_is_stopped(lab, bare):
    lab.exec_("n1", "systemctl", "start", "pcsd", check=True, timeout=120)
    lab.exec_("n1", "pkill", "-STOP", "-x", "pcsd", check=True)
    lab.exec_("n1", "systemctl", "stop", "pcsd", "pcsd-ruby", check=True, timeout=120)
    lab.wait_until(lambda: lab.exec_("n1", "pgrep", "-x", "pcsd").returncode == 1, 30,
                   "no process of pcsd is left")


def test_the_client_reaches_every_node_by_ipv4_and_ipv6_and_not_the_other_labs(lab, bare, other):
    other.up(2, cluster=False)
    for target in ("n1", "n3", "10.99.0.12", "fd99::12", "gateway"):
        assert hears(lab, "client", target), f"no answer from {target}"
    assert not hears(other, "client", "10.99.0.13", 0.3), "n3 of the other lab answers"
    assert not hears(lab, "client", VIP, 0.3), "the VIP is taken"


def test_the_gateway_sends_back_what_reaches_it_for_its_own_network_unless_told_not_to(lab, bare):
    lab.exec_("client", "ip", "route", "add", "10.99.0.12", "via", "10.99.0.1", check=True)
    assert hears(lab, "client", "10.99.0.12"), "it does not relay"
    lab.relay(False)
    assert not hears(lab, "client", "10.99.0.12", 0.3), "it relays though it must not"
    lab.relay(True)
    assert hears(lab, "client", "10.99.0.12"), "it does not relay again"


def test_a_one_way_cut_loses_the_frames_of_one_direction_only(lab, bare):
    assert hears(lab, "n1", "n2")   # ARP needs both directions
    lab.cut("n1", "n2", "service", one_way=True)
    assert not sees(lab, "n1", "n2", 0.5), "n2 still hears n1"
    assert sees(lab, "n2", "n1"), "n1 does not hear n2"
    assert hears(lab, "client", "n1") and hears(lab, "client", "n2"), "others are cut"
    lab.heal()
    assert sees(lab, "n1", "n2"), "not healed"


def test_a_cut_may_lose_only_a_part_and_heals(lab, bare):
    assert hears(lab, "n1", "n2")   # ARP needs both directions
    lab.cut("n1", "n2", "service", one_way=True, percent=50)
    seen = lab.exec_("n1", "ping", "-q", "-i", "0.01", "-W", "1", "-c", "100", "n2").stdout
    lost = float(seen.partition("% packet loss")[0].rpartition(" ")[2])
    assert 20 < lost < 80, seen
    assert "n2 does not hear 50 % of n1" in cli(lab, "status").stdout, "status does not tell"
    lab.heal()
    assert sees(lab, "n1", "n2"), "not healed"


def test_a_cut_of_one_network_leaves_the_other_and_heals(lab, bare):
    assert cli(lab, "link", "cut", "n1", "--net", "service").returncode == 0, "cut failed"
    assert not hears(lab, "client", "n1", 0.3), "the service network is not cut"
    assert hears(lab, "n2", "10.99.1.11"), "the interconnect is cut"
    assert "is not heard by" in cli(lab, "status").stdout, "status does not tell"
    assert cli(lab, "link", "heal", "n1").returncode == 0, "heal failed"
    assert hears(lab, "client", "n1"), "not healed"


def test_an_unplugged_cable_takes_the_carrier_a_loss_of_100_percent_does_not(lab, bare):
    carrier = lambda: lab.exec_("n1", "cat", "/sys/class/net/eth0/carrier").stdout  # noqa: E731
    lab.unplug("n1", "service")
    assert carrier() == "0\n", "the carrier is there"
    lab.heal("n1")
    assert carrier() == "1\n", "the carrier is gone"
    lab.loss("client", 100)
    assert carrier() == "1\n" and not hears(lab, "client", "n1", 0.3), "nothing is lost"
    lab.loss("client", 0)
    lab.wait_until(lambda: hears(lab, "client", "n1", 0.3), 20, "frames pass again")


@pytest.mark.speed
def test_the_packets_of_a_slow_node_are_late_and_none_is_lost(lab, bare):
    def times(destination):
        seen = lab.exec_("n1", "ping", "-q", "-i", "0.02", "-c", "20", destination, check=True).stdout
        assert " 0% packet loss" in seen
        return [float(ms) for ms in seen.rpartition(" = ")[2].split(" ")[0].split("/")]
    # A busy host makes everything later: only the least of many says how late.
    lab.delay("n2", 40)
    assert "delay: 40 ms on service of n2" in cli(lab, "status").stdout, "status does not tell"
    for destination in ("10.99.0.12", "10.99.1.12", "fd99::12"):
        least, mean = times(destination)[:2]
        assert least >= 40 and mean > 60, destination
        speed.limit(least, 110, "the quickest round trip in ms")
    assert times("10.99.0.1")[0] < 20, "others are late, too"
    lab.delay("n2", 0, "service")
    assert times("10.99.0.12")[0] < 20 < times("10.99.1.12")[0], "not each network by itself"
    lab.heal("n2")
    assert times("10.99.1.12")[0] < 20, "not healed"
    assert lab.exec_("switch", "pgrep", "-x", "lab-delay").returncode == 1, "lab-delay still runs"


def test_nothing_runs_in_a_frozen_node_until_it_is_thawed(lab, bare):
    ticking = lab.popen("n2", "sh", "-c", "while :; do echo . >>/var/ticks; sleep 0.01; done")
    ticks = lambda: os.path.getsize(f"{lab.state}/n2/var/ticks")  # noqa: E731
    lab.wait_until(lambda: os.path.exists(f"{lab.state}/n2/var/ticks"), 20, "it ticks")
    lab.freeze("n2")
    seen = ticks()
    assert lab.status()["nodes"]["n2"]["power"] == "frozen", "status does not tell"
    assert hears(lab, "client", "n2"), "its kernel is silent"
    time.sleep(0.1)
    assert ticks() == seen, "it goes on"
    lab.thaw("n2")
    lab.wait_until(lambda: ticks() > seen, 20, "it goes on")
    lab.freeze("n2", silent=True)
    assert not hears(lab, "client", "n2", 0.3), "its kernel answers"
    lab.thaw("n2")
    assert hears(lab, "client", "n2"), "still silent"
    ticking.kill()
    ticking.communicate()


def test_a_node_that_cannot_reach_the_power_switch_cannot_fence(lab, bare):
    lab.fence_deny("n1")
    denied = lab.exec_("n1", "fence_lab", "--action=status", "--plug=n2")
    lab.fence_allow("n1")
    assert denied.returncode == 1 and "cannot reach" in denied.stderr
    assert lab.exec_("n1", "fence_lab", "--action=status", "--plug=n2").returncode == 0, \
        "nor can it afterwards"


def test_a_node_whose_power_is_cut_is_fenced_and_is_back_with_its_disk_when_switched_on(lab, tmp_path):
    lab.up(3, fence=True, **make_product(tmp_path))
    lab.exec_("n3", "sh", "-c", "echo kept >/var/lib/opengauss/file; echo >/run/gone", check=True)
    lab.power_off("n3")
    assert lab.pid("n3") is None, "it still runs"
    fenced = lambda: "last-successful" in lab.exec_(  # noqa: E731
        "n1", "stonith_admin", "--history", "n3").stdout
    lab.wait_until(fenced, 20, "n3 was fenced")
    with open(f"{lab.state}/powerd.log", encoding="utf-8") as log:
        assert "off n3: ok" in log.read(), "not by fence_lab"
    lab.power_on("n3")
    lab.wait_online(3, 30)
    assert lab.exec_("n3", "cat", "/var/lib/opengauss/file").stdout == "kept\n", "disk lost"
    assert lab.exec_("n3", "test", "-e", "/run/gone").returncode == 1, "/run was kept"


def test_of_two_nodes_that_lose_each_other_and_fence_one_survives(lab):
    lab.up(2)
    lab.exec_("n1", "pcs", "stonith", "create", "fence", "fence_lab",
              "pcmk_host_check=static-list", "pcmk_host_list=n1 n2",
              "pcmk_reboot_action=off", check=True)
    lab.exec_("n1", "pcs", "property", "set", "stonith-enabled=true", check=True)
    lab.cut("n1", "n2")
    on = lambda: [node for node in lab.nodes() if lab.is_on(node)]  # noqa: E731
    lab.wait_until(lambda: len(on()) < 2, 20, "one was fenced")
    lab.wait_until(lambda: len(lab.online()) == 1, 20, "the other is online alone")
    assert len(on()) == 1, "both are off"


@pytest.mark.speed
def test_two_labs_come_online_side_by_side_and_leave_nothing_behind(lab, other, tmp_path):
    begun = time.monotonic()
    with ThreadPoolExecutor() as pool:
        second = pool.submit(cli, other, "up", "2")
        lab.up(3, fence=True, **make_product(tmp_path))
        assert "2 nodes are online" in second.result().stdout
    speed.limit(time.monotonic() - begun, 15, "the start of both labs")
    assert sorted(lab.online()) == ["n1", "n2", "n3"]
    before = {one: processes(one) for one in (lab, other)}
    assert not host_traces(), f"on the host: {host_traces()}"
    begun = time.monotonic()
    lab.down()
    seconds = time.monotonic() - begun
    speed.limit(seconds, 1, "the end of a lab")
    assert other.online() != [], "the other lab went down with it"
    other.down()
    for one, found in before.items():
        assert len(found) > 10, "the test found no processes to look for"
        check_nothing_left(one, found)
    assert not host_traces(), f"on the host: {host_traces()}"
    lab.down()


def test_down_also_cleans_up_after_a_killed_up(lab):
    child = subprocess.Popen([f"{HERE}/lab", "up", "2"], stdout=subprocess.DEVNULL,
                             env={**os.environ, "LAB_NAME": lab.name})
    lab.wait_until(lambda: lab.pid("n1") is not None, 20, "n1 is on", 0.005)
    child.send_signal(signal.SIGKILL)
    child.wait()
    before = processes(lab)
    assert cli(lab, "down").returncode == 0, "down failed"
    check_nothing_left(lab, before)


def test_a_disk_that_is_full_is_one_nodes_alone_keeps_its_data_and_is_gone_with_the_lab(lab):
    # Some blocks are left, held back for what was not on the disk yet.
    data, much = "/var/lib/opengauss", "x" * 2 ** 20

    def keeps(node, name):
        return lab.exec_(node, "tee", f"{data}/{name}", user="omm", stdin=much).returncode == 0
    lab.up(2, cluster=False, disk_mb=16)
    assert keeps("n1", "first"), "the owner cannot write"
    filler = lab.popen("n1", "sh", "-c", f"cat /dev/zero >{data}/filler")
    assert filler.wait(timeout=20) != 0, "the disk does not end"
    assert not keeps("n1", "second") and keeps("n2", "second"), "not one disk alone is full"
    lab.power_off("n1")
    lab.power_on("n1")
    assert lab.exec_("n1", "cat", f"{data}/first").stdout == much, "the data are gone"
    lab.down()
    lab.wait_until(lambda: lab.state not in subprocess.run(
        ["losetup", "--list"], stdout=subprocess.PIPE, text=True, check=True).stdout,
        20, "no device is left")


# The host's root at another place, with a file that the host has not.
OTHER_SYSTEM = """
mount --bind / "$1"
mount -t tmpfs tmpfs "$1/srv"
echo another >"$1/srv/system"
exec /usr/bin/python3 -c 'import sys
from tests.lab.cluster import Lab
Lab().up(2, cluster=False, disk_mb=16, system=sys.argv[1])' "$1"
"""


def test_the_nodes_run_another_system_and_see_nothing_of_the_host(lab, other):
    with tempfile.TemporaryDirectory() as system:
        subprocess.run(["unshare", "--mount", "sh", "-ec", OTHER_SYSTEM, "sh", system],
                       cwd=CHECKOUT, check=True, timeout=60)
    for node in ("n1", "n2"):
        seen = lab.exec_(node, "cat", "/srv/system")
        assert seen.stdout == "another\n", seen.stderr
        mounted = [line.split()[1] for line in lab.exec_(
            node, "cat", "/proc/self/mounts").stdout.splitlines()]
        assert "/srv" in mounted
        assert not any(path.startswith(("/media", "/mnt")) for path in mounted), mounted
        assert lab.exec_(node, "test", "-w", "/srv/..").returncode == 1, "its root is writable"
        assert lab.exec_(node, "touch", "/var/lib/opengauss/x", user="omm").returncode == 0, \
            "its disk is not"
    assert "has no /usr/sbin/corosync" in cli(other, "up", "--system", "/srv").stdout, \
        "what is no system is not refused"
    lab.down()
