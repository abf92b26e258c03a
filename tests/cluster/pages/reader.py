# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the commands of a page in the lab, and compares their output with the page."""
import os
import re
import time

from tests import CHECKOUT
from tests.harness import crm, database, new_hosts
from tests.lab.cluster import LabError, address
from tests.cluster.pages import page
from tests.cluster.pages.substitutions import Substitutions

COMMAND_S, SEEN_S, LOOK_S = 400, 90, 0.5
# What gives the database another primary.
MOVES = ("gaussha switchover", "kill -9 ")
# What the reader leaves out for a pair.
THIRD_NODE = re.compile(r" n3( addr=\S+)+")
INSTALL = "install.md"
BY_HAND, PREPARE = "Install by hand", "1. Prepare every server"


class Reader:
    """Types what a page says, and looks at what it says."""

    def __init__(self, lab):
        self.lab = lab
        self.substitutions = None
        self.names = []     # the nodes that a page means by "all"
        self.is_pair = False    # three nodes that have lost one are no pair
        self.values = {}    # what the reader types in place of an example

    def bare(self, count, used=None):
        """New hosts, of which a page uses the first ones."""
        new_hosts.start_bare(self.lab, count)
        self.substitutions = Substitutions(database.is_double(self.lab))
        self.names = self.lab.nodes()[:used]
        self.is_pair = len(self.names) == 2

    def type_(self, node, user, command):
        for example, value in self.values.items():
            command = command.replace(example, value)
        if node == "client":
            return self.type_on_client(command)
        return self.lab.exec_(node, "bash", "-lc", command, user=user,
                              timeout=COMMAND_S)

    def type_on_client(self, command):
        """The client has the host's files, so it works in a directory of the lab."""
        home, gausshome = f"{self.lab.state}/client-home", self.lab.settings()["gausshome"]
        os.makedirs(home, exist_ok=True)
        return self.lab.exec_("client", "env", "-C", home, f"GAUSSHOME={gausshome}",
                              f"PATH={gausshome}/bin:/usr/bin", f"LD_LIBRARY_PATH={gausshome}/lib",
                              "bash", "-c", command, timeout=COMMAND_S)

    def need(self, block, node, command):
        done = self.type_(node, block.user, command)
        if done.returncode != 0:
            raise LabError(f"line {block.line}, {node}: '{command}' ended with status "
                           f"{done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout

    def see(self, block, node, command, printed):
        """The last command is asked again until it shows what it should."""
        end = time.monotonic() + SEEN_S
        while (missing := page.unseen(block.shows, printed)) is not None:
            if time.monotonic() > end:
                raise LabError(f"line {block.line}, {node}: '{command}' does not show "
                               f"'{missing}':\n{printed}")
            time.sleep(LOOK_S)
            printed = self.type_(node, block.user, command).stdout

    def primary(self):
        """The one node that Pacemaker shows as Promoted, or None."""
        seen = self.lab.exec_("n1", "crm_mon", "-1", "--output-as=xml").stdout
        found = crm.parse(seen).nodes_of("db", "Promoted")
        return found[0] if len(found) == 1 else None

    def nodes_of(self, block):
        if block.for_pair and not self.is_pair:
            return []
        if block.where == "others":
            return self.names[1:]
        if block.where == "all":
            return self.names
        return [self.primary() if block.where == "primary" else block.where]

    def follow(self, block):
        """A command that moves the primary has moved it when the block is done."""
        moves = any(command.startswith(MOVES) for command in block.commands)
        old = self.primary() if moves else None
        self.type_all(block)
        if moves:
            self.lab.wait_until(lambda: self.primary() not in (None, old), SEEN_S,
                                f"line {block.line}: another than {old} is the primary")
            # What was seen may have been from before: the address comes after the primary.
            if block.shows:
                self.look_again(block)

    def follow_page(self, name, *headings):
        """The whole page, or the sections with these headings."""
        for block in blocks_of(name, *headings):
            begun = time.monotonic()
            self.follow(block)
            print(f"{name}, line {block.line}, {block.where}: "
                  f"{time.monotonic() - begun:.1f} s", flush=True)

    def begin_with(self, node):
        """A page that says which node is the primary begins so."""
        if self.primary() != node:
            self.follow(page.Block("n1", "root", [f"gaussha switchover --to {node}"], [], 0))
            self.see_whole(len(self.names))

    def follow_sections(self, name, but=()):
        """Each section begins with a healthy cluster whose primary is n1."""
        for heading in dict.fromkeys(block.heading for block in blocks_of(name)):
            if heading not in but:
                self.see_whole(len(self.names))
                self.begin_with("n1")
                self.follow_page(name, heading)

    def install_by_hand(self):
        self.follow_page(INSTALL, PREPARE, BY_HAND)
        self.see_whole(len(self.names))

    def see_whole(self, count):
        """So many nodes have a database that is a primary or follows it."""
        def is_whole():
            said = self.type_("n1", "root", "gaussha status").stdout
            return (said.count(" Normal ") == count and "nothing would be lost" in said
                    and self.primary() is not None)
        self.lab.wait_until(is_whole, SEEN_S, f"{count} databases are well", LOOK_S)

    def lose(self, node):
        """It has burnt down, and Pacemaker has it fenced."""
        self.lab.power_off(node)
        self.lab.wait_until(lambda: "OFFLINE: [ " + node in self.type_(
            "n1", "root", "crm_mon -1").stdout, SEEN_S, f"{node} is offline")
        self.names.remove(node)

    def look_again(self, block):
        command = self.substitutions.of(block.commands[-1])
        for node in self.nodes_of(block):
            self.see(block, node, command, self.need(block, node, command))

    def filled_in(self, block, node):
        """The block's commands with the addresses that the reader puts in on this node."""
        others = [address(other) for other in self.names if other != node]
        for command in block.commands:
            if len(self.names) == 2:
                command = THIRD_NODE.sub("", command)
            command = command.replace("THIS", address(node))
            if "OTHER" not in command:
                yield command
                continue
            for number, other in enumerate(others, 1):
                yield command.replace("OTHER", other).replace("infoN=", f"info{number}=")

    def type_all(self, block):
        for node in self.nodes_of(block):
            printed, command = "", ""
            for typed in self.filled_in(block, node):
                command = self.substitutions.of(typed)
                if command:
                    printed = self.need(block, node, command)
            self.see(block, node, command, printed)


def blocks_of(name, *headings):
    """The blocks of the whole page, or those below these headings of the second or third level."""
    with open(f"{CHECKOUT}/doc/{name}", encoding="utf-8") as file:
        blocks = page.blocks(file.read())
    if missing := set(headings).difference(*((one.heading, one.subheading) for one in blocks)):
        raise page.PageError(f"{name} has no commands below {sorted(missing)}")
    return [one for one in blocks
            if not headings or one.heading in headings or one.subheading in headings]
