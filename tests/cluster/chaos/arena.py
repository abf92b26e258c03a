# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster with the README's resources, and many clients at once."""
import signal
import subprocess
import time

from tests.harness import database
from tests.harness.proven import create_with_proof
from tests.harness.stage import CHECKOUT, LabError, Stage, VIP
from tests.lab.cluster import address
from tests.lab.nodefiles import GATEWAY_DEVICE

CLIENT = f"{CHECKOUT}/build/chaos-client"
TOTAL = 10 * 100        # client/load.h: accounts and what each holds
LIMIT_MS = 1500
# For the data twice, as a rebuild may want them, and the log: 0.6 GB of a new
# real instance.  Only what is written takes memory.
DISK_MB = 4096
# what, how many, through what, pause in ms
THROUGH_ANY = (("rows", 2, "vip", 20), ("rows", 1, "hosts", 30), ("registers", 3, "vip", 25),
               ("registers", 1, "hosts", 40), ("scan", 1, "vip", 400), ("scan", 1, "hosts", 600))
BULK_PAUSE_MS = 200
ON_EACH = (("scan", 700), ("watch", 200))
FINAL_S = 30


def now_us():
    """The clients' clock."""
    return time.monotonic_ns() // 1000


class Arena(Stage):
    """root: another installation than the lab's own; synchronous: standbys;
    proven: fence_gaussha is the only fence device."""

    addresses = (VIP,)
    ends_with_survival = True
    has_pool = True
    needed = 0      # nodes that are a majority; 0: more than half

    def __init__(self, name, nodes, root=None, synchronous=2, proven=False):
        self.root = root
        self.synchronous = min(synchronous, nodes - 1)
        self.proven = proven
        super().__init__(name, nodes)
        # The lab's own resource: that its switch was not reached once is no
        # complaint about the product.
        self.forgetful.add("fence")
        self.clients = []
        self.sessions = 0
        self.journal = f"{self.lab.state}/history"

    def __exit__(self, *_):
        self.drop_clients()
        self.lab.down()

    def start_lab(self):
        self.lab.down()
        # A pair goes on alone where the gateway lets it.
        device = GATEWAY_DEVICE.format(votes=1, sync_ms=2000, single="yes")
        pair = {"quorum": device} if self.count == 2 else {}
        proof = {"properties": {"stonith-enabled": "true"}} if self.proven else {}
        self.lab.up(self.count, token=1000, fence=not self.proven, wait=False,
                    root=self.root, disk_mb=DISK_MB, **pair, **proof)

    def create_resources(self):
        if self.proven:
            create_with_proof(self)
        else:
            super().create_resources()

    def taught(self, name):
        commands = super().taught(name)
        for argv in commands:
            if argv[2:4] == ["create", "db"]:
                argv.insert(5, f"sync_standbys={self.synchronous}")
                if self.count == 2:
                    argv.insert(5, "sync_least=0")
        return commands

    def one_node_per_cluster(self):
        return self.names[:1]

    # Clients.

    def conninfo(self, via, vip=VIP):
        if via == "vip":
            return database.conninfo(vip)
        if via == "hosts":
            return (database.conninfo(",".join(address(name) for name in self.names))
                    + " target_session_attrs=read-write")
        return database.conninfo(address(via))

    def begin_clients(self):
        self.lab.exec_("client", CLIENT, "prepare", self.conninfo("vip"), check=True)
        for what, count, via, pause in THROUGH_ANY:
            for vip in count * (self.addresses if via == "vip" else (VIP,)):
                self.begin_client(what, via, pause, vip)
        for name in self.names:
            for what, pause in ON_EACH:
                self.begin_client(what, name, pause)

    def begin_load(self):
        for vip in self.addresses:
            self.begin_client("bulk", "vip", BULK_PAUSE_MS, vip)

    def begin_client(self, what, via, pause, vip=VIP):
        self.sessions += 1
        self.clients.append(self.lab.popen(
            "client", CLIENT, what, self.conninfo(via, vip), self.sessions, via, self.journal,
            pause, LIMIT_MS, stdout=subprocess.DEVNULL))

    def end_clients(self):
        """All end what they are at; LabError if one did not end well."""
        for client in self.clients:
            client.send_signal(signal.SIGTERM)
        complaints = []
        for client in self.clients:
            _, err = client.communicate(timeout=20)
            if client.returncode not in (0, -signal.SIGTERM):
                complaints.append(f"{client.returncode} {err.strip()}")
        self.clients = []
        if complaints:
            raise LabError(f"a client ended with status {complaints[0]}")

    def drop_clients(self):
        """However they end."""
        for client in self.clients:
            client.kill()
            client.wait()
        self.clients = []

    def scan_everywhere(self):
        """The last read, of every node, once all have what the primary has."""
        primary = self.need_primary()
        position = database.sql(self.lab, primary, "select pg_current_xlog_location()")
        for name in self.names:
            if name != primary:
                self.lab.wait_until(
                    lambda name=name: self.has_replayed(name, position), FINAL_S,
                    f"{name} has replayed {position}", 0.2)
        for name in [primary, *self.names]:
            self.sessions += 1
            self.lab.exec_("client", CLIENT, "final", self.conninfo(name), self.sessions, name,
                           self.journal, 0, FINAL_S * 1000, timeout=FINAL_S + 20, check=True)

    def has_replayed(self, node, position):
        return database.sql(
            self.lab, node, "select pg_xlog_location_diff((select lsn from "
            f"pg_last_xlog_replay_location()), '{position}') >= 0") == "t"
