# SPDX-License-Identifier: GPL-2.0-or-later
"""Carries out a plan of strikes, and heals what was struck."""
import dataclasses
import os
import re
import time

from tests.cluster.chaos.arena import now_us
from tests.cluster.chaos.faults import DiskStall, Network, NodeChange, NodeRemoval
from tests.cluster.chaos.history import NEVER
from tests.cluster.chaos.schedule import AIM_S, BY_NAME
from tests.harness import database
from tests.harness.stage import LabError

LOOK_S, WAKE_S = 0.002, 1
# A fault without an end is healed after so long a silence: it may keep a sole copy away, which
# is excused only up to its cap.  It is longer than check_findings.MISSING_US.
SILENCE_S = 48


@dataclasses.dataclass
class Done:
    """A fault that was struck; us of the clients' clock."""
    word: str
    detail: str
    begun: int
    healed: int = 0
    aim: str = ""
    fault: object = None
    fences: bool = True
    lasts: bool = True
    error: str = ""


class Sayings:
    """What keepers and the database's agents say from now on."""
    speakers = (("messages", "gausshad"), ("pacemaker/pacemaker.log", "opengauss("))

    def __init__(self, lab):
        self.files = []
        for node in lab.nodes():
            for name, who in self.speakers:
                path = f"{lab.state}/{node}/var/log/{name}"
                if os.path.exists(path):
                    file = open(path, encoding="utf-8", errors="replace")
                    file.seek(0, os.SEEK_END)
                    self.files.append((node, who, file))

    def close(self):
        for _, _, file in self.files:
            file.close()

    def find(self, words):
        """The node on which it was said since the last look, or None."""
        found = None
        for node, who, file in self.files:
            for line in file:
                if words in line and who in line:
                    found = found or node
        return found


class Nemesis:
    """seen: tells who serves, and what names it has, from what clients saw: the
    cluster is not asked.  silent_s(): the length of the present silence.  wait_members(absent):
    returns when all other nodes serve, and Pacemaker is idle."""

    def __init__(self, lab, plan, dice, seen, silent_s=lambda: 0, wait_members=None):
        self.silent_s, self.wait_members = silent_s, wait_members
        self.removed, self.woken = [], 0
        self.lab, self.plan, self.dice, self.seen = lab, list(plan), dice, seen
        self.done = []

    def run(self):
        """Until all is struck and the last dwell is over, then heals the rest."""
        begun = time.monotonic()
        lines = Sayings(self.lab)
        try:
            for strike in self.plan:
                self.heal_until(begun + strike.at)
                if BY_NAME[strike.kind].needs_whole:
                    self.strike_whole(strike)
                    begun = time.monotonic() - strike.at
                    continue
                if strike.aim:
                    there = self.await_line(lines, strike.aim)
                    if there is None:
                        continue
                else:
                    there = None
                    lines.find("\0")
                self.strike(strike, there)
            self.heal_until(max([time.monotonic()] + [
                done.fault.until for done in self.done if done.fault.until != NEVER]))
        finally:
            lines.close()

    def strike_whole(self, strike):
        """LabError if the fault fails."""
        self.heal_all()
        self.wait_members(self.removed)
        kind, node = BY_NAME[strike.kind], self.target(strike.role, None)
        if issubclass(kind, NodeChange):
            self.change_nodes(strike, node)
        elif kind is DiskStall:
            self.stall(strike, node)
        else:
            self.strike_node(strike, node)
        if self.done[-1].error:
            raise LabError(self.done[-1].error)

    def stall(self, strike, node):
        """No other fault comes until the cluster is whole again, so none can explain a stop of the primary."""
        try:
            done = self.strike_node(strike, node)
            if not done.error:
                self.rest(done.fault.until)
        finally:
            self.heal(self.done[-1])
        self.wait_members(self.removed)

    def change_nodes(self, strike, node):
        is_removal = BY_NAME[strike.kind] is NodeRemoval
        if is_removal:
            self.removed.append(node)
        done = self.strike_node(strike, node)
        self.heal(done)
        if not is_removal and not done.error:
            self.removed.remove(node)

    def await_line(self, lines, words):
        end = time.monotonic() + AIM_S
        while time.monotonic() < end:
            there = lines.find(words)
            if there:
                return there
            self.heal_until(time.monotonic() + LOOK_S)
        return None

    def primary(self):
        return self.seen()[0]

    def synchronous(self):
        return re.findall(r"\bn\d+\b", database.by_node(self.seen()[1]))

    def target(self, role, there):
        if role == "removed":
            return self.removed[0]
        nodes = [node for node in self.lab.nodes() if node not in self.removed
                 and self.lab.is_on(node) and not self.lab.is_frozen(node)]
        primary = self.primary()
        if role == "there" and there in nodes:
            return there
        if role == "primary" and primary in nodes:
            return primary
        if role != "any":
            nodes = [node for node in nodes if node != primary] or nodes
        named = [node for node in nodes if node in self.synchronous()]
        if role == "sync":
            nodes = named or nodes
        elif role.startswith("async"):
            rest = [node for node in nodes if node not in named]
            nodes = rest[int(role[5:]):][:1]
        return self.dice.choice(nodes) if nodes else None

    def strike(self, strike, there):
        node = self.target(strike.role, there)
        if node is not None:
            self.strike_node(strike, node)

    def strike_node(self, strike, node):
        kind = BY_NAME[strike.kind]
        fault = kind(self.lab, node, self.dice, self.primary())
        done = Done(kind.word, node, now_us(), aim=strike.aim, fault=fault,
                    fences=kind.fences, lasts=kind.lasts)
        self.done.append(done)
        # From now: who waited for a keeper's word came later than planned.
        fault.until = time.monotonic() + min(strike.until - strike.at, kind.longest_s)
        try:
            if isinstance(fault, Network):
                fault.choose()
                self.set_network()
            else:
                fault.strike()
        except LabError as error:
            done.error = str(error)
        done.detail = fault.detail
        if node == fault.primary:
            done.detail += " (primary)"
        return done

    def heal_until(self, moment):
        """Heals what is due, up to that moment."""
        while True:
            due = [done for done in self.done if not done.healed and done.fault.until <= moment]
            if not due:
                break
            done = min(due, key=lambda one: one.fault.until)
            self.rest(done.fault.until)
            self.heal(done)
        self.rest(moment)

    def rest(self, moment):
        while (left := moment - time.monotonic()) > 0:
            time.sleep(min(left, WAKE_S))
            if time.monotonic() - self.woken >= WAKE_S:
                self.woken = time.monotonic()
                self.relent()

    def relent(self):
        if self.silent_s() > SILENCE_S:
            for done in self.done:
                if not done.healed and done.fault.until == NEVER:
                    self.heal(done)

    def heal(self, done):
        try:
            if isinstance(done.fault, Network):
                self.set_network(without=done)
            else:
                done.fault.heal()
        except LabError as error:
            done.error = str(error)
        done.healed = now_us()

    def set_network(self, without=None):
        """Each link gets the worst effects of the faults that are not healed."""
        effects = [effect for done in self.done
                   if isinstance(done.fault, Network) and not done.healed and done is not without
                   for effect in done.fault.effects.items()]
        self.lab.impair(dict(sorted(effects, key=lambda effect: effect[1])))

    def holds(self, node):
        """Is there a fault that is not healed and keeps this node off?"""
        return any(done.fault.holds(node) for done in list(self.done) if not done.healed)

    def heal_all(self):
        """At the end: everything."""
        for done in self.done:
            if not done.healed:
                self.heal(done)
        self.lab.heal()
        for node in self.lab.nodes():
            if self.lab.is_on(node) and self.lab.is_frozen(node):
                self.lab.thaw(node)
