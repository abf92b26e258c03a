# SPDX-License-Identifier: GPL-2.0-or-later
"""Keepers in the lab, and what a test asks of them."""
import json
import os

from tests import CHECKOUT
from tests.harness.programs import link_driver

BUILT = f"{CHECKOUT}/build/cluster"
KEEPER = "/usr/sbin/gausshad"
TOOLS = ("ask", "shout")


def build():
    """The tools that speak to keepers, from the product's own archives.  Renamed
    into place, since another suite may be reading the older ones."""
    os.makedirs(BUILT, exist_ok=True)
    for tool in TOOLS:
        new = f"{BUILT}/{tool}.{os.getpid()}"
        link_driver(f"tests/cluster/programs/{tool}.c", new)
        os.replace(new, f"{BUILT}/{tool}")


def status(lab, node, name=None):
    """What a node's keeper reports of this database, or of its first one; None if nothing."""
    said = lab.exec_(node, "gaussha", "status", "--json")
    databases = json.loads(said.stdout)["databases"] if said.returncode == 0 else []
    return next((one for one in databases if name in (None, one["name"])), None)


class Keepers:
    """Of a lab that is up."""

    def __init__(self, lab, database="db"):
        self.lab = lab
        self.database = database
        self.tools = {tool: lab.add_tool(f"{BUILT}/{tool}") for tool in TOOLS}

    def start(self, *nodes):
        """Returns when they say that they serve."""
        for node in nodes:
            self.lab.exec_(node, "systemctl", "start", "gausshad", check=True)

    def stop(self, node):
        """It stays ended; one that is killed is started again by its service."""
        self.lab.exec_(node, "systemctl", "stop", "gausshad", check=True, timeout=30)

    def signal(self, node, name):
        """To the keeper alone, not to its workers."""
        self.lab.exec_(node, "sh", "-c",
                       f'kill -{name} "$(pgrep -x gausshad | head -n 1)"', check=True)

    def ask(self, node, request, *values):
        """(word, term, sentence, text); ("no-keeper", ...) when there is none."""
        out = self.lab.exec_(node, self.tools["ask"], request, self.database, *values).stdout
        line, _, text = out.partition("\n")
        word, term, sentence = (line.split(" ", 2) + ["", ""])[:3]
        return word, int(term or 0), sentence, text

    def status(self, node):
        """The database as that node's keeper has it; None when it has none."""
        return status(self.lab, node, self.database)

    def view(self, node):
        """The members of the active view there; () without one."""
        found = self.status(node)
        if found is None or not found["view"]["active"]:
            return ()
        return tuple(found["record"]["members"])

    def have_view(self, nodes):
        """True when all of these nodes, and only they, are in one view."""
        ids = tuple(int(node[1:]) for node in nodes)
        return all(self.view(node) == ids for node in nodes)

    def wait_for_view(self, *nodes, timeout=60):
        self.lab.wait_until(lambda: self.have_view(nodes), timeout,
                            f"the keepers of {', '.join(nodes)} have a view")

    def said(self, node, *words):
        """Lines of this keeper's log that have all these words."""
        logs = self.lab.logs([node])
        lines = logs.splitlines() if isinstance(logs, str) else logs
        return [line for line in lines
                if "gausshad" in line and all(word in line for word in words)]
