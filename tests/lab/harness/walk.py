# SPDX-License-Identifier: GPL-2.0-or-later
"""Interrupts a command at its first step, types it again and interrupts it at the next
one, and so on until it finishes.

    said = Walk(lab, "n1", CTRL_C).run("gaussha", "restart")

The steps are found by watching the command, so a new command needs no list of them.  A step
is a line of output or a child process that no earlier attempt had.  Children before the
first line only observe, and do not count.  A slow child is also interrupted in its middle.

If a unit test walks the command on a simulated host (tests/unit/walk.h), one interruption is
enough here.  at= selects it, by a pattern for "line TEXT", "child WORDS" or "middle of WORDS".
A child that is selected so waits for its interruption, because it might end between two looks.
"""
import collections
import contextlib
import os
import re
import select
import signal
import time

from tests.harness.preloaded import add_library
from tests.lab.cluster import LabError

CTRL_C, POWER_CUT, FAILURE = "Ctrl-C", "power cut", "failure"
SLOW_S, LOOK_S, BURST_S = 1.5, 0.005, 0.02
ATTEMPT_S, END_S, ATTEMPTS_MAX = 600, 20, 200
# Times, percentages, terms and process ids differ between attempts.
VARYING = re.compile(r"^ *\d+\.\d s |\d+ ?%|term \d+|\d{4,}|\d\d:\d\d:\d\d")
# A long step prints its duration, and would never end if each such line were a step.
DURATION = re.compile(rb"(?m)^#   \d+:\d\d .*\n")
# They are started in order to stay.
SERVERS = re.compile(r"(?!.* --(single|boot))(\S*/)?(gaussdb|postgres|puma)\b|.*(/pcsd|/systemctl )")
# They change nothing, so a Ctrl-C or a power cut during one is like that at the step before.
OBSERVERS = re.compile(r"cibadmin --query|crm_mon |crm_node --list|systemctl is-|pcsd status"
                       r"|^curl |^du |--version")

Process = collections.namedtuple("Process", "pid parent state begun")


def read_process(pid):
    """None if it has exited."""
    try:
        with open(f"/proc/{pid}/stat", encoding="utf-8", errors="replace") as file:
            fields = file.read().rpartition(") ")[2].split()
        return None if fields[0] in "ZX" else Process(
            int(pid), int(fields[1]), fields[0], fields[19])
    except (OSError, IndexError):
        return None


def words_of(process):
    try:
        with open(f"/proc/{process.pid}/cmdline", encoding="utf-8", errors="replace") as file:
            return file.read().replace("\0", " ").strip()
    except OSError:
        return ""


def is_alive(process):
    now = read_process(process.pid)
    return now is not None and now.begun == process.begun


def send(process, number):
    with contextlib.suppress(ProcessLookupError):
        os.kill(process.pid, number)


class Attempt:
    """One run of the command."""

    def __init__(self, lab, node, words):
        self.procs = f"{lab.cgroup}/{node}/cgroup.procs"
        self.known = {}
        # A test that a shell has started in the background inherits an ignored SIGINT.
        self.entered = lab.popen(node, "env", "--default-signal=INT", *words, text=False)
        self.out, self.counts, self.burst = "", collections.Counter(), ""
        self.is_over = False
        self.children_since = {}

    def children(self, pid):
        with open(self.procs, encoding="ascii") as file:
            self.known = {one: self.known.get(one) or read_process(one)
                          for one in file.read().split()}
        return [one for one in self.known.values() if one and one.parent == pid]

    def command(self):
        return next(iter(self.children(self.entered.pid)), None)

    def descendants(self, process):
        return [one for child in self.children(process.pid)
                for one in (child, *self.descendants(child))]

    def read_lines(self):
        """The steps of the lines that were printed together."""
        text, wait_s = b"", LOOK_S
        while not self.is_over and select.select([self.entered.stdout], [], [], wait_s)[0]:
            part = os.read(self.entered.stdout.fileno(), 65536)
            self.is_over, text, wait_s = not part, text + part, BURST_S
        text = DURATION.sub(b"", text)
        if text:
            self.burst = text.decode(errors="replace")
            self.out += self.burst
        steps = []
        for line in text.decode(errors="replace").splitlines():
            line = VARYING.sub("", line).strip()
            self.counts[line] += 1
            steps.append(("line", self.counts[line], line))
        return steps

    def read_children(self):
        """The steps of the running children, each with its process."""
        command = self.out and self.command()
        for child in self.children(command.pid) if command else ():
            words = words_of(child)
            if words not in ("", words_of(command)):
                since = self.children_since.setdefault(child, time.monotonic())
                yield ("child", 1, VARYING.sub("", words)), child
                if time.monotonic() - since > SLOW_S:
                    yield ("middle of", 1, VARYING.sub("", words)), child

    def has_announced(self, child):
        """The command has printed this child as a step of its plan."""
        return words_of(child).split()[-2:] == self.burst.split()[-2:]

    def end(self):
        """Returns the exit status and all output."""
        out, err = self.entered.communicate(timeout=END_S)
        return self.entered.returncode, self.out + (out + err).decode(errors="replace")


class Walk:
    """boot() brings the node back after a power cut.  ways_back maps what a refusing command
    may say to a function that follows this advice, or to None if it says that the work is done.
    Any other refusal is an error."""

    def __init__(self, lab, node, way, boot=None, ways_back=None, at=None):
        self.lab, self.node, self.way, self.at = lab, node, way, at
        self.boot, self.ways_back = boot, dict(ways_back or {})
        self.done = set()
        self.interruptions, self.advised = 0, None

    def run(self, *words):
        """Returns the output of the attempt that ends with 0.  The caller checks the result."""
        for _ in range(ATTEMPTS_MAX):
            attempt = Attempt(self.lab, self.node, (*self.environment(), *words))
            try:
                said = self.follow(attempt)
            finally:
                attempt.entered.kill()
                attempt.entered.communicate()
            if said is None:
                continue
            if self.interruptions == 0:
                raise LabError(f"{' '.join(words)} was never interrupted: {said}")
            return said
        raise LabError(f"{' '.join(words)} has not finished in {ATTEMPTS_MAX} attempts")

    def environment(self):
        if self.interruptions > 0 or not (self.at or "").startswith("child "):
            return ()
        return f"LD_PRELOAD={add_library(self.lab, 'hold_child')}", f"HOLD_CHILD={self.at}"

    def is_wanted(self, step):
        return self.at is None or (
            self.interruptions == 0 and re.search(self.at, f"{step[0]} {step[2]}"))

    def take(self, steps):
        """Returns the last step that is new, or None."""
        new = [step for step in steps if step not in self.done and self.is_wanted(step)]
        self.done.update(new)
        return new[-1] if new else None

    def note(self, step):
        self.interruptions += 1
        print(f"{time.strftime('%T')} {self.way} at {step[0]} {step[2][:100]}", flush=True)

    def follow(self, attempt):
        """Returns None unless the command has ended with 0."""
        until = time.monotonic() + ATTEMPT_S
        killed = must_fail = None
        while not attempt.is_over:
            if time.monotonic() > until:
                raise LabError(f"the command hangs after: {attempt.out}")
            step = self.take(attempt.read_lines())
            for found, child in attempt.read_children():
                is_announced = attempt.has_announced(child)
                if self.way == FAILURE:
                    if found[0] == "child" and self.take([found]) and self.fail(attempt, child):
                        self.note(found)
                        killed, must_fail = found, must_fail or is_announced
                elif OBSERVERS.search(found[2]):
                    continue
                elif self.take([found]) and (self.at or found[0] != "child" or not is_announced):
                    step = found
            if step and self.way != FAILURE and self.interrupt(attempt):
                self.note(step)
                return None
        status, said = attempt.end()
        if status == 0 and must_fail:
            raise LabError(f"the command has ended with 0 after a failed step: {said}")
        if status == 0:
            return said
        return None if killed else self.go_back(status, said)

    def go_back(self, status, said):
        """Returns as follow().  Advice that is needed twice in a row does not help."""
        for advice, follow in self.ways_back.items():
            if advice in said and self.advised != (advice, self.interruptions):
                print(f"the command says: {advice}", flush=True)
                self.advised = (advice, self.interruptions)
                if follow is None:
                    return said
                follow()
                return None
        raise LabError(f"typed again after a {self.way}, the command ends with {status}: {said}")

    def fail(self, attempt, child):
        """Returns False if the child has ended by itself first."""
        send(child, signal.SIGSTOP)
        self.lab.wait_until(lambda: getattr(read_process(child.pid), "state", "T") == "T", END_S,
                            "the child is stopped", LOOK_S)
        if not is_alive(child):
            return False
        for process in (*attempt.descendants(child), child):
            send(process, signal.SIGKILL)
        return True

    def interrupt(self, attempt):
        """Returns False if the command has ended by itself first."""
        command = attempt.command()
        if command is None or not is_alive(command):
            return False
        if self.way == POWER_CUT:
            self.lab.power_off(self.node)
            self.boot()
            return True
        below = attempt.descendants(command)
        send(command, signal.SIGINT)
        status, said = attempt.end()
        left = [words_of(process) for process in below if is_alive(process)]
        left = [words for words in left if not SERVERS.match(words)]
        if left:
            raise LabError(f"these children outlive a Ctrl-C: {left}")
        if status == 128 + signal.SIGINT and "gaussha: interrupted: " not in said:
            raise LabError(f"the interrupted command does not say how to continue: {said}")
        return True
