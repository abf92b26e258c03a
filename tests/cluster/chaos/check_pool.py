# SPDX-License-Identifier: GPL-2.0-or-later
"""A pool whose connections have no timeouts must not hang.  Pure.

The address's new holder can reset only the connections that the old holder has reported to it.
So a connection that was opened just before or during a fault may hang: doc/symptoms.md."""
import bisect
import dataclasses

from tests.cluster.chaos.history import NEVER
from tests.cluster.chaos.verdict import Finding
from tests.harness.applications import STEADY_MS

# HikariCP reports an error after 30 s without a connection, and may then validate one for 5 s.
HANG_S = 40
# After a pause, HikariCP validates a connection and may replace it without an error.
PAUSE_MS = 1000


@dataclasses.dataclass(frozen=True)
class Hang:
    """A worker printed nothing more.  commits: its times in ms since its last error."""
    worker: str
    since_ms: int
    commits: tuple


def hangs(commits, errors, workers, begun_ms, served):
    """The workers that have printed nothing for HANG_S of the served seconds, which are sorted.
    commits and errors: Application.lines()."""
    found = []
    for worker in map(str, range(workers)):
        failed = max((line.ms for line in errors if line.worker == worker), default=begun_ms)
        times = tuple(line.ms for line in commits if line.worker == worker and line.ms > failed)
        since_ms = max((failed, *times))
        if len(served) - bisect.bisect_right(served, since_ms // 1000) > HANG_S:
            found.append(Hang(worker, since_ms, times))
    return found


def was_shared(hang, faults):
    """Whether its last connection committed for STEADY_MS while no fault was at work."""
    spans = [(one.begun / 1000, ((one.healed or NEVER) if one.lasts else one.begun) / 1000) for one in faults]
    calm_ms, is_shared = 0, False
    for before, at in zip(hang.commits, hang.commits[1:]):
        if at - before > PAUSE_MS:
            calm_ms, is_shared = 0, False
        elif any(begun <= at and before <= ended for begun, ended in spans):
            calm_ms = 0
        else:
            calm_ms += at - before
            is_shared = is_shared or calm_ms >= STEADY_MS
    return is_shared


def check(found, marks, faults):
    """A hang is only noted if the connection was not shared, and the node with the address lost
    its power or the address afterwards."""
    findings = []
    for hang in found:
        at = hang.since_ms * 1000
        has_moved = any((what, so) == ("vip", False) and at <= when <= at + HANG_S * 10 ** 6
                        for when, _, what, so in marks)
        is_excused = has_moved and not was_shared(hang, faults)
        findings.append(Finding(
            "pool hangs", f"worker {hang.worker} got no reply and no error during {HANG_S} s of service"
            + ("; its connection was too young to be reset" if is_excused else ""), at, warning=is_excused))
    return findings
