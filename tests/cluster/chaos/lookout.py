# SPDX-License-Identifier: GPL-2.0-or-later
"""Looks at the nodes from outside while a run lasts: who has the address, which
have power, and of which no process runs.  Reads the host's /proc and cgroups
only, so that it disturbs nobody."""
import contextlib
import itertools
import os
import threading

from tests.cluster.chaos.arena import VIP, now_us
from tests.cluster.chaos.check_address import Sighting
from tests.harness.database import DATADIR

LOOK_S = 0.1
STILL_S = 0.5


class Lookout:
    """marks: (us, node, "vip", "power" or "stopped", True or False) of every
    change; sightings: of two with the address."""

    def __init__(self, lab, addresses=(VIP,)):
        self.lab, self.addresses = lab, addresses
        self.marks, self.sightings = [], []
        self.state = {}
        self.looked, self.still = None, 0.0
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.run)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.ended.set()
        self.thread.join()

    def run(self):
        while not self.ended.wait(LOOK_S):
            at = now_us()
            if self.looked and at - self.looked > STILL_S * 1e6:
                self.still += (at - self.looked) / 1e6
            self.looked = at
            self.look()

    def stood_still(self):
        """Seconds in which this, which asks for little, did not come to look."""
        return self.still

    def look(self):
        holders = []
        for node in self.lab.nodes():
            pid = self.lab.pid(node)
            # Looked for first: who is stopped and has it, had it when it was stopped.
            self.state.setdefault((node, "stopped"), False)
            self.note(node, "stopped", pid is not None and self.is_stopped(node))
            has = pid is not None and holds_address(pid, self.addresses)
            self.note(node, "power", pid is not None)
            self.note(node, "vip", has)
            if has:
                holders.append((node, pid))
        if len(holders) > 1:
            # Those who still have it now that the last one was seen to have it.
            still = [node for node, pid in holders if holds_address(pid, self.addresses)]
            self.sightings += [Sighting(now_us(), *two)
                               for two in itertools.combinations(still, 2)]

    def is_stopped(self, node):
        with contextlib.suppress(OSError):
            return self.lab.is_frozen(node)
        return False

    def note(self, node, what, is_so, marks=None):
        if self.state.get((node, what)) != is_so:
            self.state[node, what] = is_so
            (self.marks if marks is None else marks).append((now_us(), node, what, is_so))


class DataLookout(Lookout):
    """Also looks at each node's data directory.  data_marks are like marks, for "build" (gs_ctl
    build runs), "unfinished" (the data is half built) and "launch" (a new server has appeared)."""

    def __init__(self, *args):
        super().__init__(*args)
        self.data_marks, self.servers = [], {}

    def all_marks(self):
        return sorted(self.marks + self.data_marks, key=lambda mark: mark[0])

    def look(self):
        super().look()
        for node in self.lab.nodes():
            pid = self.lab.pid(node)
            root = f"/proc/{pid}/root"
            # The process is read first: if it has ended, the data is as it left it.
            builder = read(f"{root}{DATADIR}/gs_build.pid").strip()
            command = read(f"{root}/proc/{builder}/cmdline").split("\0") if builder.isdigit() else []
            with contextlib.suppress(OSError):
                self.note(node, "unfinished", "build_completed.start" in os.listdir(root + DATADIR),
                          self.data_marks)
            self.note(node, "build", "build" in command, self.data_marks)
            # The pid, the directory and the time of the start.
            server = read(f"{root}{DATADIR}/postmaster.pid").split("\n")[:3]
            if len(server) == 3 and server != self.servers.get(node):
                self.servers[node] = server
                self.data_marks.append((now_us(), node, "launch", True))


def read(path):
    """Returns "" if the file is missing, as when its node is off."""
    with contextlib.suppress(OSError), open(path, encoding="utf-8", errors="replace") as file:
        return file.read()
    return ""


def holds_address(pid, addresses):
    try:
        with open(f"/proc/{pid}/net/fib_trie", encoding="ascii") as file:
            routes = file.read()
    except OSError:
        return False
    return any(f"|-- {one}\n" in routes for one in addresses)
