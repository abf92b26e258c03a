# SPDX-License-Identifier: GPL-2.0-or-later
"""How a long run ends.  Somebody who only does not reach the others says that they
are lost; then all nodes but the primary are, he says so again, clients are served,
and the lost ones are let in again."""
import contextlib

from tests.cluster.chaos.history import NEVER
from tests.cluster.chaos.schedule import Strike
from tests.harness.stage import LabError
from tests.lab import pcsd

SAID_S, SERVED_S, BACK_S = 60, 30, 60


def play(arena, nemesis):
    """LabError where it does not go like that."""
    pcsd.start(arena.lab, arena.names)
    lie(arena, nemesis)
    arena.wait_whole(BACK_S)
    left = arena.need_primary()
    lost = [node for node in arena.names if node != left]
    nemesis.strike(Strike(0, "Abandoned", "there", NEVER), left)
    arena.wait(lambda: say_so(arena, left), SAID_S, f"gaussha survive has {left} go on alone")
    arena.wait(lambda: arena.served() == left, SERVED_S, f"{left} serves alone")
    arena.begin_writing()
    arena.end_writing()
    nemesis.heal(nemesis.done[-1])
    for node in lost:
        arena.wait(lambda node=node: knows(arena, node), BACK_S,
                   f"{node} is back, and knows that it was taken out")
    pcsd.let_in(arena.lab, left, lost)


def lie(arena, nemesis):
    """He is refused, where a fence device knows better.  Else his node serves nobody,
    for nobody reaches it, and stands aside when it hears the others."""
    alone = nemesis.dice.choice(arena.names)
    nemesis.strike(Strike(0, "Misjudged", "there", NEVER), alone)
    left = arena.wait_server(lambda node: node != alone, "the others serve")
    if not arena.proven:
        arena.wait(lambda: is_refused(arena, alone), SAID_S, "gaussha survive is refused")
        nemesis.heal(nemesis.done[-1])
        return
    arena.wait(lambda: say_so(arena, alone), SAID_S,
               f"gaussha survive has {alone} go on alone")
    nemesis.done[-1].fault.has_survived = True
    # In a view of its own its record is newer than theirs.
    with contextlib.suppress(LabError):
        arena.lab.exec_(alone, "systemctl", "restart", "gausshad")
    # Clients come last, or he would have given them two databases.
    arena.lab.heal(alone, net="interconnect")
    arena.wait(lambda: knows(arena, alone), BACK_S,
               f"{alone} knows that the others were not lost")
    nemesis.heal(nemesis.done[-1])
    arena.lab.exec_(left, "pcs", "cluster", "node", "remove", alone, "--force",
                    timeout=60, check=True)
    pcsd.let_in(arena.lab, left, [alone])


def type_there(arena, node, *command):
    """What came of it; None: the node is off, for it may be fenced at any moment."""
    with contextlib.suppress(LabError):
        return arena.lab.exec_(node, "gaussha", *command, timeout=120)
    return None


def is_refused(arena, alone):
    done = type_there(arena, alone, "survive", "--yes")
    return done is not None and "is not off" in done.stderr


def say_so(arena, left):
    """It is refused for as long as the others are counted on."""
    done = type_there(arena, left, "survive", "--yes")
    return done is not None and done.returncode == 0


def knows(arena, node):
    done = type_there(arena, node, "status")
    return done is not None and "taken out of the cluster" in done.stdout
