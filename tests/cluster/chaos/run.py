# SPDX-License-Identifier: GPL-2.0-or-later
"""One run: a cluster, clients, a plan of faults, the checks, the report."""
import contextlib
import os
import random
import shutil
import time

from tests.cluster.chaos import (backups, check_address, check_effort, check_findings, check_pool, check_storage,
                         checker, ending, excuses, history, logtime, missing, rebuilds, report, schedule,
                         survival)
from tests.cluster.chaos.arena import CHECKOUT, TOTAL, Arena, now_us
from tests.cluster.chaos.faults import Links, Misjudged
from tests.cluster.chaos.lookout import DataLookout
from tests.cluster.chaos.nemesis import Nemesis
from tests.cluster.chaos.pool import Pool
from tests.cluster.chaos.reader import Reader
from tests.cluster.chaos.region_arena import RegionArena
from tests.cluster.chaos.verdict import Finding
from tests.harness import database
from tests.harness.button import Button
from tests.harness.stage import FAILURES, LabError

RUN_S = 300         # of faults in a full run
TWO_REGIONS = 6     # nodes
TAIL = 65536
CALM_US = 15 * 10 ** 6  # a fencing so long after a fault is nobody's


def last_seen(path):
    """(who answered last as a primary, the names that were in force there), as
    the end of the journal has it."""
    primary, watches = None, set()
    with contextlib.suppress(OSError), open(path, "rb") as file:
        file.seek(max(0, os.path.getsize(path) - TAIL))
        lines = [line.split(None, 8) for line in
                 file.read().decode(errors="replace").split("\n")[1:]]
        watches = {(words[1], words[2]) for words in lines
                   if words[0:1] == ["invoke"] and words[4:] == ["watch"]}
        for words in reversed(lines):
            if len(words) < 9 or words[0] != "ok" or words[5] != "primary" or words[4] == "-":
                continue
            primary = primary or words[4]
            if (words[1], words[2]) in watches and words[4] == primary:
                return primary, words[8]
    return primary, ""


def samples(ops):
    """What nodes called themselves: (us, node, role)."""
    found = []
    for op in ops:
        if op.kind == "watch" and op.ended != history.NEVER:
            role = op.role if op.outcome == "ok" else "none"
            found.append((op.ended, op.via, role))
    return sorted(found)


def needless_fencing(faults, marks):
    """A node that lost its power while only faults were at work that nobody is
    fenced for.  Two cuts at once may leave no way between two nodes, though each
    leaves one."""
    found = []
    for at, node, what, so in marks:
        near = [fault for fault in faults
                if fault.begun <= at <= (fault.healed or at) + CALM_US]
        cuts = sum(isinstance(fault.fault, Links) for fault in near)
        if (what == "power" and not so and near and cuts < 2
                and not any(fault.fences for fault in near)):
            found.append(Finding(
                "needless fencing", f"{node} was fenced, and there was only "
                + ", ".join(f"{one.word} {one.detail}" for one in near), at))
    return found


def epoch_us():
    """The Unix time at which the clients' clock was 0."""
    return time.time_ns() // 1000 - now_us()


def are_two_clusters(faults, at):
    return any(isinstance(one.fault, Misjudged) and one.begun <= at <= (one.healed or at)
               for one in faults)


class Chaos:
    """A run to be; what it leaves behind is below directory.  loaded: with the steady load and
    the pool."""

    def __init__(self, seed, duration, nodes, directory=None, plan=None, told=print,
                 title="", regions=False, loaded=True, **arena):
        self.seed, self.duration, self.title, self.told = seed, duration, title, told
        self.directory = directory or f"{CHECKOUT}/build/chaos/seed-{seed}"
        self.plan = schedule.make(seed, duration, regions, nodes) if plan is None else plan
        self.arena = (RegionArena if regions else Arena)(None, nodes, **arena)
        self.loaded, self.pool, self.lookout = loaded, None, None
        self.pulse = history.Pulse(self.arena.journal)
        self.findings, self.error = [], ""
        self.has_backups, self.restored = any(one.kind == "Backup" for one in self.plan), []
        self.begun = self.struck = self.ended = 0

    def run(self):
        """The Run, reported and kept."""
        shutil.rmtree(self.directory, ignore_errors=True)
        os.makedirs(self.directory)
        with self.arena, contextlib.ExitStack() as at_the_end:
            at_the_end.callback(self.keep_logs)
            self.arena.set_up()
            nemesis = Nemesis(self.arena.lab, self.plan, random.Random(self.seed),
                              lambda: last_seen(self.arena.journal), self.silent_s,
                              lambda absent: ending.wait_whole(self.arena, absent))
            with (DataLookout(self.arena.lab, self.arena.addresses) as self.lookout,
                  Button(self.arena.lab, nemesis.holds), Reader(self.arena, nemesis.removed) as reader,
                  contextlib.ExitStack() as clients):
                try:
                    self.begin_clients(clients)
                    if self.has_backups:
                        backups.set_up(self.arena)
                    self.begun = now_us()
                    self.cause_faults(nemesis)
                    self.recover(nemesis, reader)
                except FAILURES as error:
                    self.error = str(error)
                # The clients have stopped, so later time does not count as an outage.
                self.ended = self.ended or now_us()
            result = self.judge(nemesis.done, self.lookout, reader)
            self.keep(result, self.lookout.all_marks())
        return result

    def silent_s(self):
        return now_us() / 1e6 - max([self.begun / 1e6, *self.pulse.served()[-1:]])

    def judge(self, faults, lookout, reader):
        ops, logs, marks = history.read(self.arena.journal), self.arena.lab.logs(), lookout.all_marks()
        clock = time.gmtime().tm_year, epoch_us()
        lines = list(logtime.timed(logs, *clock))
        self.findings += check_address.check(
            [one for one in lookout.sightings if not are_two_clusters(faults, one.at)], lookout.marks)
        self.findings += needless_fencing(faults, lookout.marks)
        self.findings += check_findings.check(reader.readings, [(one.begun, one.healed) for one in faults])
        self.findings += check_storage.check_stalls(faults, marks, self.ended)
        self.findings += check_storage.check_backups(self.restored, ops, TOTAL)
        unreadable = rebuilds.unreadable(lines, marks, faults)
        self.findings += checker.check(
            ops, TOTAL, samples(ops), (unreadable, rebuilds.displaced(ops, marks, faults)),
            None if database.is_double(self.arena.lab) else unreadable)
        self.findings += check_effort.check(ops, self.arena.names, self.ended)
        if self.loaded:
            self.findings += check_effort.check_load(ops, self.ended)
        if self.pool:
            self.findings += check_pool.check(self.pool.hangs, lookout.marks, faults)
        return report.Run(
            self.seed, self.arena.names, self.begun or self.ended, self.ended, self.struck, ops,
            faults, lookout.marks, samples(ops), self.findings, self.error, self.title,
            lookout.stood_still(), missing.changes_of(logs, lookout.marks, *clock),
            self.arena.needed, excuses.find(lines, marks, ops, faults))

    def begin_clients(self, stack):
        self.arena.begin_clients()
        if self.loaded:
            self.arena.begin_load()
        if self.loaded and self.arena.has_pool:
            self.pool = stack.enter_context(Pool(self.arena, self.pulse))
            self.pool.wait_steady()

    def cause_faults(self, nemesis):
        nemesis.run()

    def recover(self, nemesis, reader):
        arena = self.arena
        nemesis.heal_all()
        self.struck = now_us()
        self.told(f"  seed {self.seed}: {len(nemesis.done)} faults healed, "
                  f"waiting until all is well")
        found = ending.check(arena, now_us)
        if not found:
            reader.end_when_calm()
        if not found and self.has_backups:
            self.restored = backups.restore_all(arena, nemesis.done, epoch_us())
            self.told(f"  seed {self.seed}: {len(self.restored)} valid backups were tried")
        if (not found and self.duration >= schedule.LONG_RUN_S and arena.count > 2
                and arena.ends_with_survival):
            self.told(f"  seed {self.seed}: all is well; now all but one are lost")
            survival.play(arena, nemesis)
            found = ending.check(arena, now_us)
        if self.pool and not found:
            self.pool.wait_commits()
            found = self.pool.lost()
        self.findings += found
        self.ended = now_us()
        arena.end_clients()
        if not any(one.kind == "not healed" for one in found):
            arena.scan_everywhere()
            self.findings += ending.expired(arena, now_us)

    def keep(self, result, marks):
        for name, content in (("report.txt", report.text(result)),
                              ("report.html", report.page(result)),
                              ("marks.txt", "".join(f"{result.seconds(at):.3f} {node} {what} {so}\n"
                                                    for at, node, what, so in marks)),
                              ("plan.txt", "".join(f"{one}\n" for one in self.plan))):
            with open(f"{self.directory}/{name}", "w", encoding="utf-8") as file:
                file.write(content)
        shutil.copy(self.arena.journal, f"{self.directory}/history.txt")
        if self.pool:
            shutil.copy(f"{self.arena.lab.state}/pool.txt", self.directory)

    def keep_logs(self):
        """Also after a failed set-up or an interruption."""
        # A lab that did not come up has none.
        with contextlib.suppress(LabError):
            self.arena.write_log(f"{self.directory}/nodes.log")
        self.arena.copy_server_logs(self.directory)


def by_seed(seed, duration, nodes=0):
    """The run that a seed stands for; nodes: other than the seed says."""
    if nodes == TWO_REGIONS:
        return Chaos(seed, duration, nodes, regions=True, synchronous=1 + seed % 2,
                     title=", two regions")
    proven = seed % 3 == 0
    return Chaos(seed, duration, nodes or 2 + seed % 4, synchronous=1 + seed // 4 % 2,
                 proven=proven, title=", fence_gaussha" if proven else "")
