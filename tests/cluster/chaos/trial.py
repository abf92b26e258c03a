# SPDX-License-Identifier: GPL-2.0-or-later
"""A run whose faults come from scripts, each fault as soon as the previous one has had its effect."""
import time

from tests.cluster.chaos import check_address, check_set, check_writers, ending, history
from tests.cluster.chaos.arena import CHECKOUT, TOTAL, now_us
from tests.cluster.chaos.run import Chaos
from tests.cluster.chaos.schedule import Strike
from tests.harness.stage import FAILOVER_S, SETTLE_S, LabError

PROBE_S = 1
# A reply that comes so long after a fault is not for a row from before it.
IN_FLIGHT_S = 0.3


class Trial(Chaos):
    """Each script gets this object and a whole cluster with one synchronous standby.

    expected: the kinds of findings by which a broken product shows.  Its run ends at the first
    of them.  Without any, the faults are healed, and the run ends as a random one does."""

    def __init__(self, name, scripts, expected=frozenset(), **arena):
        super().__init__(0, 0, directory=f"{CHECKOUT}/build/chaos/{name}", plan=(), title=f", {name}",
                         **{"loaded": False, "synchronous": 1, **arena})
        self.scripts, self.expected = scripts, expected
        self.nemesis = self.primary = None

    def cause_faults(self, nemesis):
        self.nemesis = nemesis
        for number, script in enumerate(self.scripts):
            if number > 0:
                nemesis.heal_all()
                self.arena.power_on(*self.arena.names, timeout=ending.WHOLE_S)
            self.arena.wait(self.is_ready, SETTLE_S, "the clients know the primary, and all nodes have a score")
            script(self)

    def recover(self, nemesis, reader):
        if not self.expected:
            super().recover(nemesis, reader)
            return
        self.struck = self.ended = now_us()
        self.arena.end_clients()

    def rule(self):
        return self.arena.named_standbys(self.primary)

    def is_ready(self):
        self.primary = self.nemesis.primary()
        return self.primary is not None and self.primary == self.arena.served() and self.arena.all_have_scores()

    def has_new_rows(self):
        """Whether a row was acknowledged that was sent after the last fault."""
        return max(self.pulse.served(), default=0) > self.nemesis.done[-1].begun / 1e6 + IN_FLIGHT_S

    def is_exposed(self):
        """The quick ones among the checks."""
        ops = history.read(self.arena.journal)
        found = (check_set.check(ops, TOTAL) + check_writers.check(ops)
                 + check_address.check(self.lookout.sightings, self.lookout.marks))
        return any(one.kind in self.expected and not one.warning for one in found)

    # The steps of a script.

    def standbys(self):
        return [node for node in self.arena.names if node != self.primary]

    def synchronous(self):
        self.arena.wait(lambda: len(self.rule() or ()) == 1, SETTLE_S, "one standby is synchronous")
        return self.rule().pop()

    def strike(self, kind, *nodes):
        """The fault lasts until the script's end."""
        for node in nodes:
            error = self.nemesis.strike_node(Strike(0, kind, "there", history.NEVER), node).error
            if error:
                raise LabError(error)

    def wait_rows(self):
        self.arena.lab.wait_until(self.has_new_rows, SETTLE_S, "rows are acknowledged")

    def wait_successor(self):
        self.arena.wait_server(lambda node: node != self.primary, f"another node than {self.primary} serves")

    def allow(self, is_wrong, whole_s, pause=0.1):
        """A broken product gets the time that it needs to do the wrong thing.  For the whole one,
        which never does, the faults last whole_s."""
        if self.expected:
            self.arena.lab.wait_until(is_wrong, FAILOVER_S, "the missing rule shows", pause)
        else:
            time.sleep(whole_s)

    def expose(self, whole_s):
        self.allow(self.is_exposed, whole_s, PROBE_S)
