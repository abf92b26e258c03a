# SPDX-License-Identifier: GPL-2.0-or-later
"""The faults of the chaos test: what is done to a node or a link, and undone.

A fault is a class with a word for the report.  strike() does it and may name
more than it was told in `detail`; heal() undoes what can be undone; nodes that
are off are switched on by nemesis.py.  Neither waits for the cluster.  `fences`: whether the cluster may fence for it.
"""
import contextlib
import glob
import math
import os
import re
import subprocess
import time

from tests.harness import database
from tests.harness.new_hosts import COROSYNC_CONF
from tests.harness.stage import LabError
from tests.lab.disk import Frozen
from tests.lab.switch import NETS

EXEC_S, CHANGE_S = 5, 120
KEPT_FILES = "/root/cluster-files.tar"
# A process's name is cut after 15 letters.
PACEMAKERS = ("pacemakerd", "pacemaker-controld", "pacemaker-based", "pacemaker-attrd",
              "pacemaker-execd", "pacemaker-fenced", "pacemaker-schedulerd")


class Fault:
    """Done to one node."""
    word = ""
    fences = True
    lasts = True            # until it is healed
    ends_with_boot = True   # of its node
    dwell = (1.0, 12.0)     # seconds until it is healed
    longest_s = math.inf    # then it is healed, whatever the plan says
    needs_whole = False     # the plan pauses until all faults are healed and all members serve

    def __init__(self, lab, node, dice, primary=None):
        self.lab, self.node, self.dice, self.primary = lab, node, dice, primary
        self.detail = node
        self.booted = lab.pid(node)

    def strike(self):
        raise NotImplementedError

    def heal(self):
        pass

    def holds(self, _node):
        """Does it keep this node off until it is healed?  Who was fenced for it
        comes back meanwhile, as one that is rebooted does."""
        return False

    def harms(self, nodes):
        """Does it keep these nodes from working together, while it lasts?"""
        return self.node in nodes

    def others(self):
        return [node for node in self.lab.nodes() if node != self.node]

    def lasts_there(self):
        """Is it still the boot in which it was struck?  A boot undoes much."""
        return self.booted is not None and self.lab.pid(self.node) == self.booted

    def send(self, signal, name):
        """To a process in the node; nothing if there is none."""
        if self.lab.is_on(self.node) and not self.lab.is_frozen(self.node):
            with contextlib.suppress(LabError):
                self.lab.exec_(self.node, "pkill", "-o", f"-{signal}", "-x", name[:15],
                               timeout=EXEC_S)

    def postmaster(self, signal):
        with contextlib.suppress(LabError):
            self.lab.exec_(self.node, "sh", "-c", f'kill -{signal} "$(head -n 1 '
                           f'{database.DATADIR}/postmaster.pid)"', timeout=EXEC_S)


class Process(Fault):
    """A process that gets one signal and, to heal, another."""
    name, first, second = "", "KILL", None

    def strike(self):
        self.send(self.first, self.name)

    def heal(self):
        if self.second and self.lasts_there():
            self.send(self.second, self.name)


class PostmasterKill(Fault):
    word, fences, lasts = "postmaster killed", False, False

    def strike(self):
        self.postmaster("KILL")


class PostmasterStop(Fault):
    word, fences = "postmaster stopped", False

    def strike(self):
        self.pid = self.lab.exec_(self.node, "head", "-n", "1",
                                  f"{database.DATADIR}/postmaster.pid",
                                  timeout=EXEC_S).stdout.strip()
        self.postmaster("STOP")

    def heal(self):
        if self.lasts_there() and self.pid:
            with contextlib.suppress(LabError):
                self.lab.exec_(self.node, "kill", "-CONT", self.pid, timeout=EXEC_S)


class Slowed(Fault):
    """The double is slow while a file exists; a real openGauss has no such file.  It is a link
    into /run, so that a boot ends the fault, and a frozen node can be healed."""
    fences, dwell = False, (4.0, 14.0)
    file, content = "", ""

    def strike(self):
        if database.is_double(self.lab):
            self.lab.exec_(self.node, "sh", "-ec", f"echo {self.content} >/run/{self.file}; "
                           f"chmod 644 /run/{self.file}; "
                           f"ln -sf /run/{self.file} {database.DATADIR}/.double/", timeout=EXEC_S, check=True)

    def heal(self):
        with contextlib.suppress(OSError):
            os.unlink(f"/proc/{self.lab.pid(self.node)}/root/run/{self.file}")


class Crash(Slowed):
    """The dead server remains until its dump is written."""
    word, file = "crash with a dump", "slow_dump"

    def strike(self):
        super().strike()
        self.postmaster("SEGV")


class SlowReplay(Slowed):
    """The content is the milliseconds for each page.  The steady load writes faster."""
    word, file, content = "slow replay", "replay_ms", "200"


class KeeperKill(Process):
    word, name, fences, lasts = "keeper killed", "gausshad", False, False


class KeeperStop(Process):
    """systemd kills and restarts a keeper that hangs.  The lab's systemctl only restarts
    it, so this fault does the killing."""
    word, name, fences, first, second = "keeper stopped", "gausshad", False, "STOP", "CONT"
    longest_s = 10          # WatchdogSec of gausshad.service

    def __init__(self, *args):
        super().__init__(*args)
        self.deadline = time.monotonic() + self.longest_s

    def heal(self):
        if time.monotonic() >= self.deadline:
            self.second = "KILL"
        super().heal()


class CorosyncKill(Process):
    word, name = "corosync killed", "corosync"

    def heal(self):
        """What lost its corosync and was not fenced for it is restarted."""
        with contextlib.suppress(LabError):
            if self.lasts_there() and self.lab.exec_(
                    self.node, "pgrep", "-x", "corosync", timeout=EXEC_S).returncode != 0:
                self.lab.power_off(self.node)


class CorosyncStop(Process):
    word, name, first, second = "corosync stopped", "corosync", "STOP", "CONT"


class PacemakerKill(Process):
    word, lasts = "pacemaker killed", False

    def strike(self):
        self.name = self.dice.choice(PACEMAKERS)
        self.detail = f"{self.name} on {self.node}"
        super().strike()

    def heal(self):
        """pacemakerd itself is started again, as its unit says."""
        if self.lasts_there() and self.name == "pacemakerd":
            with contextlib.suppress(LabError):
                self.lab.exec_(self.node, "systemctl", "start", "pacemaker", timeout=30)


class PowerOff(Fault):
    word = "power off"

    def strike(self):
        self.lab.power_off(self.node)

    def holds(self, node):
        return node == self.node


class Blackout(Fault):
    word = "all power off"

    def strike(self):
        self.detail = "all nodes"
        for node in self.lab.nodes():
            self.lab.power_off(node)

    def holds(self, _node):
        return True


class Abandoned(Fault):
    """All others are lost for good: not drawn, since a person has to say so."""
    word = "all but one lost"

    def strike(self):
        for node in self.others():
            self.lab.power_off(node)

    def holds(self, node):
        return node != self.node


class Freeze(Fault):
    word, silent = "frozen", False
    longest_s = 45          # below check_address.STOPPED_US

    def strike(self):
        if self.lab.is_on(self.node):
            self.lab.freeze(self.node, self.silent)

    def heal(self):
        if self.lasts_there():
            self.lab.thaw(self.node)


class Pause(Freeze):
    word, silent = "paused", True


class Network(Fault):
    """Several of these may affect the same link, so the network is set from all that last.
    strike() and heal() suit a single fault."""
    ends_with_boot = False
    effects = {}    # as for Lab.impair()

    def choose(self):
        """Sets the effects."""
        raise NotImplementedError

    def strike(self):
        self.choose()
        self.lab.impair(self.effects)

    def heal(self):
        self.lab.impair({})


class Links(Network):
    """Cuts; each is the arguments of Lab.ways()."""
    percent = 100       # of the frames, lost
    made = ()

    def cuts(self):
        raise NotImplementedError

    def choose(self):
        self.made = list(self.cuts())
        self.effects = {("cut", *way): self.percent for cut in self.made for way in self.lab.ways(**cut)}

    def harms(self, nodes):
        return any({cut["a"], cut["b"]} <= {*nodes, "all"} for cut in self.made)


class Isolate(Links):
    word = "isolated"

    def cuts(self):
        yield {"a": self.node, "b": "all"}


class Misjudged(Isolate):
    """Somebody says there that the others are lost: not drawn.  Two clusters serve
    until they hear each other."""
    word = "said to be the last"
    has_survived = False    # gaussha survive has succeeded there


class PairCut(Links):
    word = "pair cut"

    def cuts(self):
        other = self.dice.choice(self.others())
        self.detail = f"{self.node} and {other}"
        yield {"a": self.node, "b": other}


class Halves(Links):
    word = "halves"

    def cuts(self):
        others = self.others()
        self.dice.shuffle(others)
        side = [self.node, *others[:(len(others) + 1) // 2 - 1]]
        self.detail = f"{' '.join(side)} and the rest"
        for one in side:
            for other in others:
                if other not in side:
                    yield {"a": one, "b": other}


class OneWay(Links):
    word = "one way"

    def cuts(self):
        other = self.dice.choice(self.others())
        one, two = self.dice.choice(((self.node, other), (other, self.node)))
        self.detail = f"{one} to {two}"
        yield {"a": one, "b": two, "one_way": True}


class LastingOneWay(OneWay):
    """Other faults come meanwhile."""
    word, dwell = "one way for long", (30.0, 60.0)


class Thinned(LastingOneWay):
    """A bad cable, say."""
    word, percent = "thinned for long", 30

    def cuts(self):
        yield from super().cuts()
        self.detail = f"{self.percent} % from {self.detail}"


class ReplicationCut(Links):
    """The cluster is whole; only the database's stream, and its clients'
    network between these two, is not."""
    word, fences = "replication cut", False

    def cuts(self):
        other = self.primary if self.primary not in (None, self.node) else (
            self.dice.choice(self.others()))
        self.detail = f"{self.node} and {other}"
        yield {"a": self.node, "b": other, "net": "service"}


class Service(Links):
    word = "service cut"

    def cuts(self):
        yield {"a": self.node, "b": "all", "net": "service"}


class Interconnect(Links):
    word, fences = "interconnect cut", False

    def cuts(self):
        yield {"a": self.node, "b": "all", "net": "interconnect"}


class Gateway(Links):
    word, fences = "gateway cut", False

    def cuts(self):
        yield {"a": self.node, "b": "gateway"}


class GatewayForAll(Links):
    word, fences = "gateway off", False

    def cuts(self):
        self.detail = "for all"
        yield {"a": "gateway", "b": "all"}


class Loss(Network):
    word = "loss"

    def choose(self):
        percent = self.dice.choice((5, 20, 40))
        self.detail = f"{percent} % at {self.node}"
        self.effects = {("loss", self.node, net): percent for net in NETS}


class Delay(Network):
    """Of all that it sends and is sent, which also loses its order."""
    word = "delay"

    def choose(self):
        mean_ms = self.dice.choice((10, 50, 200))
        self.detail = f"{mean_ms} ms at {self.node}"
        self.effects = {("delay", self.node, net): mean_ms for net in NETS}


class Switchover(Fault):
    """No fault, but a demotion and a promotion for others to meet."""
    word, fences, lasts = "switchover", False, False
    command, asked = ("switchover",), None

    def strike(self):
        self.asked = self.lab.popen(self.node, "gaussha", *self.command, "--timeout", 20,
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def heal(self):
        """Whoever looks on is sent away."""
        if self.asked is not None:
            self.asked.kill()
            self.asked.wait()


class FencingDenied(Fault):
    """Nobody reaches the power switch: who should be fenced is not."""
    word, fences, ends_with_boot = "fencing denied", False, False

    def strike(self):
        self.detail = "to all"
        for node in self.lab.nodes():
            self.lab.fence_deny(node)

    def heal(self):
        for node in self.lab.nodes():
            self.lab.fence_allow(node)

    def harms(self, _nodes):
        return True


class ReadOnlyDisk(Fault):
    """Of the database, for whoever opens something from now on."""
    word, fences = "disk read-only", False

    def mount(self, *words):
        if self.lab.is_on(self.node) and not self.lab.is_frozen(self.node):
            with contextlib.suppress(LabError):
                self.lab.exec_(self.node, *words, database.DATADIR, timeout=EXEC_S)

    def strike(self):
        self.mount("mount", "--bind", database.DATADIR)
        self.mount("mount", "-o", "remount,ro,bind")

    def heal(self):
        if self.lasts_there():
            self.mount("umount")


class FullDisk(Fault):
    """Of the database, and what becomes free is taken too; by files without a name,
    which are gone with who has them."""
    word, fences = "disk full", False
    greedy = ('cd "$(dirname "$0")" && exec 3>most 4>rest && rm most rest\n'
              'fallocate -l "$(df -B1 --output=avail . | tail -n 1)" /proc/self/fd/3\n'
              "while :; do cat /dev/zero >&4; sleep 0.2; done")
    filler = None

    def strike(self):
        if self.lab.is_on(self.node) and not self.lab.is_frozen(self.node):
            self.filler = self.lab.popen(
                self.node, "sh", "-c", self.greedy, database.DATADIR,
                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def heal(self):
        if self.filler is not None:
            self.filler.kill()
            self.filler.wait()


class HalfBuilt(Fault):
    """As a build that was killed on its way leaves a standby: it must be rebuilt.
    Not drawn by itself: schedule.py waits for the rebuild and strikes it."""
    word, fences, lasts = "data half built", False, False
    has_struck = False

    def strike(self):
        # A primary's data may be all there is, and nothing can heal that.
        if self.primary in (None, self.node):
            self.detail = f"{self.node}: let be, it follows nobody"
            return
        self.has_struck = True
        with contextlib.suppress(LabError):
            self.lab.exec_(self.node, "touch", f"{database.DATADIR}/build_completed.start",
                           user=database.OWNER, timeout=EXEC_S)
        self.postmaster("KILL")


class DamagedWal(PowerOff):
    """A power cut leaves a standby's WAL files empty.  In a whole cluster the primary has all of it."""
    word, needs_whole = "WAL damaged", True
    has_struck = False

    def strike(self):
        self.lab.freeze(self.node)
        files = glob.glob(f"/proc/{self.booted}/root{database.DATADIR}/pg_xlog/0000*")
        for path in files:
            os.truncate(path, 0)
        self.has_struck = bool(files)
        super().strike()
        if not files:
            raise LabError(f"{self.node} has no WAL files")


class DiskStall(Fault):
    """The storage that all nodes share stalls, for longer than a primary may fail its monitors."""
    word, fences, ends_with_boot, needs_whole = "all disks stall", False, False, True
    dwell = (35.0, 40.0)

    def __init__(self, *args):
        super().__init__(*args)
        self.thaws = contextlib.ExitStack()

    def strike(self):
        self.detail = "on all nodes"
        for node in [self.node, *self.others()]:
            self.thaws.callback(Frozen(self.lab, node).thaw)

    def heal(self):
        self.thaws.close()

    def harms(self, _nodes):
        return True


class Backup(Fault):
    """No fault, but a backup for others to meet.  backups.py waits for its end."""
    word, fences, lasts = "backup", False, False
    dwell, command = (0.1, 0.1), None

    def strike(self):
        self.command = self.lab.popen(self.node, "gaussha", "backup", "now", stderr=subprocess.STDOUT)

    def harms(self, _nodes):
        return False


class NodeChange(Fault):
    """The steps of pcs cluster node remove or add, without pcsd, which needs minutes on a busy
    host.  They need all members, and the plan pauses meanwhile."""
    fences, lasts, needs_whole = False, False, True

    def run(self, node, *command, **options):
        return self.lab.exec_(node, *command, timeout=CHANGE_S, check=True, **options).stdout

    def set_nodelist(self, text):
        for node in self.others():
            self.run(node, "sh", "-c", f"cat >{COROSYNC_CONF}", stdin=text)
        self.run(self.others()[0], "corosync-cfgtool", "-R")


class NodeRemoval(NodeChange):
    word = "node removed"

    def strike(self):
        self.run(self.node, "tar", "-cf", KEPT_FILES, "/etc/corosync", "/etc/pacemaker")
        text = self.run(self.node, "cat", COROSYNC_CONF)
        self.run(self.node, "systemctl", "stop", "pacemaker", "corosync")
        self.run(self.node, "pcs", "cluster", "destroy")
        self.set_nodelist(re.sub(rf" *node {{[^}}]*name: {self.node}\n[^}}]*}}\n", "", text))
        self.run(self.others()[0], "crm_node", "--force", "--remove", self.node)


class NodeAddition(NodeChange):
    """The node has its old data.  The next faults meet it while it joins."""
    word = "node added"

    def strike(self):
        self.run(self.node, "tar", "-C", "/", "-xf", KEPT_FILES)
        self.set_nodelist(self.run(self.node, "cat", COROSYNC_CONF))
        self.run(self.node, "systemctl", "enable", "--now", "corosync", "pacemaker")


class LyingFence(Links):
    """Cut off from the other nodes, not from its clients, and only said to be
    fenced: not drawn, since then even a good cluster has two addresses."""
    word = "fence lies"

    def cuts(self):
        for other in self.others():
            yield {"a": self.node, "b": other}

    def strike(self):
        self.lab.fence_lie()
        super().strike()

    def heal(self):
        """What was said to be off is off before it meets the others again."""
        self.lab.fence_lie(False)
        self.lab.power_off(self.node)
        super().heal()


# How often each is drawn.
WEIGHTS = {
    PostmasterKill: 10, PostmasterStop: 5, KeeperKill: 6, KeeperStop: 4, CorosyncKill: 5,
    CorosyncStop: 3, PacemakerKill: 8, PowerOff: 10, Blackout: 2, Freeze: 5, Pause: 5,
    Isolate: 8, PairCut: 6, Halves: 5, OneWay: 6, ReplicationCut: 5, Service: 4, Interconnect: 3,
    Gateway: 2, GatewayForAll: 2, Loss: 4, Delay: 4, FencingDenied: 3, Switchover: 5,
    ReadOnlyDisk: 4, FullDisk: 4, Crash: 6, SlowReplay: 6,
}
# Only in a run that is long enough for them; they go on beside the others.
LASTING = {LastingOneWay: 5, Thinned: 4}
# These are added to a long run.  WAL is damaged once, because a node waits for an administrator
# if its data is damaged again.
OF_STORAGE = (Backup, Backup, DamagedWal, DiskStall)
BY_NAME = {kind.__name__: kind for kind in (*WEIGHTS, *LASTING, *OF_STORAGE, HalfBuilt, LyingFence,
                                            Abandoned, Misjudged, NodeRemoval, NodeAddition)}
