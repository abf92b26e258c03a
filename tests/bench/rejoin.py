# SPDX-License-Identifier: GPL-2.0-or-later
"""How long an old primary takes to stream again, whose time that is, and how much it receives.

The steps are found by sampling the node's processes, gaussdb.state and log from the host.
All time that is not proven to be Pacemaker's or openGauss's counts as GaussHA's.
"""
import concurrent.futures
import contextlib
import dataclasses
import os
import pathlib
import struct
import threading

from tests.bench import waterfall
from tests.harness import database
from tests.harness.stage import now_ms

SAMPLE_S, REJOIN_S = 0.05, 600
# ha_rebuild_reason in gaussdb.state, and its value for "WAL segment removed".
REASON, DIVERGED = struct.Struct("<64xi"), 1
UNREPLICATED = "update small.pgbench_accounts set abalance = 1 where aid <= 1000"

BOOT = "booting and joining", "Pacemaker"
DUMP = "writing the dump", "openGauss"
SERVER = "starting, replaying, connecting", "openGauss"
BUILD = "gs_ctl build", "openGauss"
# An incremental gs_ctl build begins with the same shutdown if it finds a server.
SHUTDOWN = "shutting down for the build", "openGauss"
NOTICING = "noticing the divergence", "GaussHA"
BETWEEN = "beginning the next step", "GaussHA"


@dataclasses.dataclass(frozen=True)
class Sample:
    ms: int
    servers: frozenset = frozenset()    # the host's process ids
    is_building: bool = False
    is_starting: bool = False           # Pacemaker runs the agent's start
    has_diverged: bool = False
    is_stopping: bool = False           # the diverged server has logged the signal


def has_logged_shutdown(lab, node):
    with contextlib.suppress(OSError, ValueError):
        newest = max(pathlib.Path(f"{lab.state}/{node}{database.DATADIR}/pg_log").glob("postgresql-*.log"))
        return b"received fast shutdown request" in newest.read_bytes()
    return False


def take_sample(lab, node):
    commands, reason = {}, None
    for procs in pathlib.Path(lab.cgroup, node).rglob("cgroup.procs"):
        for pid in procs.read_text("ascii").split():
            with contextlib.suppress(OSError), open(f"/proc/{pid}/cmdline", "rb") as file:
                commands[pid] = [os.path.basename(word) for word in file.read().split(b"\0")[:2]]
    with contextlib.suppress(OSError, struct.error):
        reason, = REASON.unpack_from(
            pathlib.Path(f"{lab.state}/{node}{database.DATADIR}/gaussdb.state").read_bytes())
    return Sample(now_ms(), frozenset(pid for pid, words in commands.items() if words[0] == b"gaussdb"),
                  [b"gs_ctl", b"build"] in commands.values(), [b"opengauss", b"start"] in commands.values(),
                  reason == DIVERGED, reason == DIVERGED and has_logged_shutdown(lab, node))


@contextlib.contextmanager
def sampled(lab, node):
    """Yields a list of samples, which grows during the block."""
    samples, ended = [take_sample(lab, node)], threading.Event()

    def run():
        while not ended.wait(SAMPLE_S):
            samples.append(take_sample(lab, node))
    with concurrent.futures.ThreadPoolExecutor() as pool:
        sampler = pool.submit(run)
        try:
            yield samples
        finally:
            ended.set()
        sampler.result()


def step_of(sample, crashed):
    if sample.servers & crashed:
        return DUMP
    if sample.is_building:
        return BUILD
    if sample.servers and sample.is_stopping:
        return SHUTDOWN
    if sample.servers:
        return NOTICING if sample.has_diverged else SERVER
    return BETWEEN


def steps(samples, begun_ms):
    """A list of waterfall.Step.  The first sample is from before the crash, or from the boot."""
    found, crashed = [], samples[0].servers
    is_booting = not crashed
    for sample, following in zip(samples, samples[1:]):
        step, since = step_of(sample, crashed), max(sample.ms - begun_ms, 0)
        is_booting = is_booting and step is BETWEEN and not sample.is_starting
        name, whose = BOOT if is_booting else step
        if found and found[-1].name == name:
            since = found.pop().begin_ms
        found.append(waterfall.Step(name, whose, since, following.ms - begun_ms - since))
    return found


def received_mb(lab, node):
    """By all its network interfaces since its boot."""
    rows = map(str.split, lab.exec_(node, "cat", "/proc/net/dev", check=True).stdout.splitlines()[2:])
    return sum(int(row[1]) for row in rows if row[0] != "lo:") / 1e6


@contextlib.contextmanager
def diverged(lab, primary):
    """The primary has WAL that no standby gets, so it needs a build after the fault."""
    with database.replication_dropped(lab, primary):
        database.sql(lab, primary, "set synchronous_commit = local", UNREPLICATED,
                     database=database.CLIENT_DATABASE)
        yield


def measure(stage, is_crash, diverges):
    """Returns the fault, the steps since the crash or the boot, and the megabytes received."""
    lab, old = stage.lab, stage.need_primary()
    before_mb = received_mb(lab, old) if is_crash else 0
    with contextlib.ExitStack() as stack:
        if is_crash:
            samples = stack.enter_context(sampled(lab, old))
        with diverged(lab, old) if diverges else contextlib.nullcontext():
            fault = stage.kill_primary("SEGV") if is_crash else stage.power_off()
        if not is_crash:
            samples = stack.enter_context(sampled(lab, old))
            lab.power_on(old)
        stage.wait(lambda: step_of(samples[-1], samples[0].servers) is SERVER
                   and old in database.streaming(lab, fault.new), REJOIN_S, f"{old} streams again")
    return fault, steps(samples, max(fault.begun_ms, samples[0].ms)), received_mb(lab, old) - before_mb
