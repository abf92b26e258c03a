# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster with a database and a client that writes, and what happens to it.

    with Stage("demo") as stage:
        stage.set_up()
        stage.begin_writing()
        fault = stage.kill_primary()
        print(fault.old, fault.new, stage.judge(fault)["silence_s"])

A fault is a method: it does its deed, waits until the cluster has answered it
and clients are served again, and returns a Fault.  All waits are for something
one can ask for, and end with a sentence.
"""
import contextlib
import dataclasses
import itertools
import json
import pathlib
import subprocess
import time

from tests import CHECKOUT
from tests.harness import crm, database, keepers, pairs, readme, saved
from tests.harness.journal import Follower
from tests.lab.cluster import Lab, LabError, VIP, address


WRITER = f"{CHECKOUT}/build/writer"
# With the writer's pause after a failure, these options start an attempt every 50 ms.
QUICK_RETRIES = ("--tcp-limit-ms", "30")
# What a step can end with when the cluster does not do what it should.
FAILURES = (LabError, crm.CrmError, readme.ReadmeError, subprocess.TimeoutExpired)
FAILOVER_S, REJOIN_S, SETTLE_S = 60, 90, 30
LOOK_S = 0.25
# The writer's pause after a commit.  The short one costs a fifth of a core, and makes it likely that a
# fault meets a commit in flight.  The long one is for the suites about commands and findings.
BUSY_MS, CALM_MS = 5, 25
WHOLE = "all nodes are online and every standby streams from the one primary"


def now_ms():
    """The writer's clock."""
    return time.monotonic_ns() // 1000000


@dataclasses.dataclass(frozen=True)
class Fault:
    """What was done, when (the writer's ms), and who was primary."""
    name: str
    begun_ms: int
    answered_ms: int
    old: str
    new: str
    victims: tuple = ()     # the nodes that it may have switched off, if not just the old primary


def without(commands, parameter):
    """The README's commands without a parameter that earlier releases do not have."""
    return [[word for word in argv if not word.startswith(f"{parameter}=")]
            for argv in commands]


class Stage:
    """One lab with the README's resources in it."""

    watchdog = False    # its nodes have one; else leases are soft
    host = VIP          # where the benchmark's clients connect
    vips = ("vip",)     # the resources of the primary's addresses

    def __init__(self, name=None, nodes=3):
        self.lab = Lab(name)
        self.count = nodes
        self.names = [f"n{i}" for i in range(1, nodes + 1)]
        self.cascades = set()   # they follow a standby
        self.pause_ms = BUSY_MS
        self.writer = None
        self.followed = None
        self.journals = 0
        with open(f"{CHECKOUT}/README.md", encoding="utf-8") as file:
            self.readme = file.read()
        # Where failed actions are forgotten without a human.
        self.forgetful = {argv[3] for argv in self.taught("resources")
                          if any(word.startswith("failure-timeout=") for word in argv)}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.lab.down()

    # Set up.

    def start_lab(self):
        """Nodes whose cluster is starting; what a killed predecessor left is
        removed."""
        self.lab.down()
        self.lab.up(self.count, token=1000, fence=True, watchdog=self.watchdog, wait=False)

    def wait_online(self):
        self.lab.wait_online(self.count)

    def make_database(self):
        database.make(self.lab, self.names)

    def taught(self, name):
        """The README's commands of one block; that the nodes have no watchdog is
        said to the database."""
        commands = readme.commands(self.readme, name)
        return commands if self.watchdog else pairs.with_parameters(commands, "lease=soft")

    def create_resources(self):
        """What the commands of the README make."""
        saved.configure(self.lab, self.names[0], self.taught("resources"))

    @contextlib.contextmanager
    def expect_throttle_switched_off(self):
        """Deletes the lab's load-threshold.  The enclosed command must set it again."""
        words = (self.names[0], "crm_attribute", "--name=load-threshold", "--quiet")
        self.lab.exec_(*words, "--delete", check=True)
        yield
        assert self.lab.exec_(*words, "--query").stdout == "0%\n", "load-threshold is not 0%"

    def wait_first_primary(self):
        return self.wait_server(
            lambda primary: True, "a primary was promoted and the address is beside it")

    def set_up(self):
        self.start_lab()
        self.make_database()
        self.wait_online()
        self.create_resources()
        self.wait_first_primary()
        self.wait_whole()

    def update_database(self, *parameters):
        """Returns when Pacemaker has carried out the change, and a primary serves."""
        node = self.need_primary()
        self.lab.exec_(node, "pcs", "resource", "update", "db", *parameters, check=True)
        self.wait_pacemaker_idle(node)
        self.wait_server(lambda _: True, "a primary serves with the new parameters")

    # Looking.

    def wait(self, holds, timeout, what):
        """For the cluster's state: asking too often would slow it down."""
        return self.lab.wait_until(holds, timeout, what, LOOK_S)

    def status(self, names=None):
        """What the cluster says of itself, asked on any of these nodes that is on; of two
        parts the one that is quorate, if there is one."""
        complaint, without_quorum = "no node is on", None
        for node in names or self.names:
            if not self.lab.is_on(node):
                continue
            seen = self.lab.exec_(node, "crm_mon", "-1", "--output-as=xml", timeout=20)
            try:
                found = crm.parse(seen.stdout)
            except crm.CrmError as error:
                complaint = f"{node}: {error}"
                continue
            if found.quorate:
                return found
            without_quorum = without_quorum or found
        if without_quorum is None:
            raise LabError(complaint)
        return without_quorum

    def keeper(self, node):
        """What this node's keeper reports of the database; empty if it reports nothing."""
        return keepers.status(self.lab, node) or {}

    def holders_of(self, status):
        return [node for vip in self.vips for node in status.nodes_of(vip, "Started")]

    def server_of(self, status):
        """The only primary, if it has the address beside it, or None."""
        primaries = status.nodes_of("db", "Promoted")
        return primaries[0] if len(primaries) == 1 and self.holders_of(status) == primaries else None

    def served(self):
        """The primary, if it is the only one and has the address beside it."""
        try:
            return self.server_of(self.status())
        except LabError:
            return None

    def has_running_server(self, node):
        """As the host sees it.  After a boot, another process may have the number in postmaster.pid."""
        root = pathlib.Path(f"/proc/{self.lab.pid(node)}/root")
        data = pathlib.Path(f"{root}{database.DATADIR}")
        try:
            process = root / "proc" / str(int((data / "postmaster.pid").read_bytes().split(b"\n")[0]))
            state = (process / "stat").read_bytes().rpartition(b") ")[2][:1]
            return state != b"T" and data.samefile(process / "cwd") and not self.lab.is_frozen(node)
        except (OSError, ValueError):
            return False

    def is_whole(self, *absent):
        """All nodes but the absent ones are online, and all but the primary stream from it.

        Pacemaker and the primary still report a lost node for some seconds, so the host must
        see each server run.  A link that was just cut is not seen."""
        names = [name for name in self.names if name not in absent]
        if not all(map(self.has_running_server, names)):
            return False
        try:
            status = self.status(names)
            primary = self.server_of(status)
            standbys = [name for name in names if name != primary]
            return (primary is not None and len(status.online) == self.count - len(absent)
                    and status.nodes_of("db", "Unpromoted") == standbys
                    and database.streaming(self.lab, primary) >=
                    set(standbys) - self.cascades)
        except LabError:
            return False

    def wait_whole(self, timeout=REJOIN_S, absent=()):
        return self.wait(lambda: self.is_whole(*absent), timeout, WHOLE)

    def wait_can_back_up(self, node, timeout=REJOIN_S):
        """The node's own keeper learns a moment later than the primary that the node streams,
        and rebuilt data needs some time to become consistent."""
        def knows_its_role():
            nodes = [one for one in self.keeper(node).get("nodes", ()) if one.get("answered")]
            return (any(one["role"] == "Primary" and one["leased"] for one in nodes)
                    and not any(one["inconsistent"] for one in nodes)
                    and any(one["name"] == node and (one["role"] == "Primary" or one["receiving"]) for one in nodes))
        self.wait(knows_its_role, timeout, f"{node} can make a backup")

    def named_standbys(self, primary):
        """The standbys of the only rule in the record, or None.  Asks the primary's keeper,
        because the attribute db-record lags."""
        rules = self.keeper(primary).get("record", {}).get("rules", ())
        if len(rules) != 1:
            return None
        return {one["name"] for group in rules[0]["groups"] for one in group["of"]}

    def all_standbys_count(self):
        primary = self.served()
        return bool(primary) and self.named_standbys(primary) == set(self.names) - {primary}

    def none_ran_alone(self):
        """No data has the note of a run by hand, which would forbid its promotion after a
        reboot.  A monitor removes it once the data follows; a build may have copied it."""
        return all(self.lab.exec_(node, "test", "!", "-e", f"{database.DATADIR}/gaussha.alone").returncode == 0
                   for node in self.names)

    def all_have_scores(self):
        return all(self.lab.attribute(node, "master-db").isdigit() for node in self.names)

    def complaints(self, off_expected=()):
        """Sentences on what a human would have to look after now."""
        status = self.status()
        found = []
        primaries = status.nodes_of("db", "Promoted")
        if len(primaries) != 1:
            found.append(f"there are {len(primaries)} primaries, not one: "
                         + " ".join(primaries))
        if status.nodes_of("vip", "Started") != primaries:
            found.append("the address is on " + (" ".join(
                status.nodes_of("vip", "Started")) or "no node")
                + ", not beside the primary")
        found += [f"{name} is failed, blocked or unmanaged" for name in status.unhealthy]
        found += [f"{node} is unclean" for node in status.unclean]
        found += [f"{failure}, and that does not expire" for failure in status.failures
                  if failure.task == "stop" or failure.resource not in self.forgetful]
        if self.lab.exec_(primaries[0] if primaries else self.names[0], "cibadmin",
                          "--query", "--xpath", "//rsc_location").returncode == 0:
            found.append("a location constraint was left behind")
        found += [f"{node} is off" for node in self.names
                  if not self.lab.is_on(node) and node not in off_expected]
        return found + self.lab.crashes()

    def wait_no_complaint(self, off_expected=()):
        """Returns what is still to complain of when it had time to settle."""
        found = []

        def none_left():
            found[:] = self.complaints(off_expected)
            return not found
        try:
            self.wait(none_left, SETTLE_S, "nothing is left for a human to do")
        except LabError:
            if not found:
                raise
        return found

    def expiring(self):
        """Failed actions that failure-timeout will remove."""
        return [str(failure) for failure in self.status().failures]

    # The client.

    def begin_writing(self, host=VIP, options=()):
        """Starts the writer on the client host; returns when it is answered."""
        conninfo = database.conninfo(host)
        # A new file each time, because truncating one would invalidate the reader's offset.
        self.journals += 1
        path = f"{self.lab.state}/journal.{self.journals}"
        self.lab.exec_("client", WRITER, "prepare", "--conninfo", conninfo, check=True)
        self.writer = self.lab.popen("client", WRITER, "run", "--conninfo", conninfo,
                                     "--journal", path, "--pause-ms", self.pause_ms, *options)
        self.followed = Follower(path)
        self.wait_answer(now_ms(), 20)

    def end_writing(self):
        self.writer.terminate()
        _, err = self.writer.communicate(timeout=20)
        if self.writer.returncode != 0:
            raise LabError(f"the writer ended with status {self.writer.returncode}: "
                           + err.strip())
        self.writer = None

    def drop_writer(self):
        """However it ends."""
        if self.writer is not None:
            self.writer.kill()
            self.writer.wait()
            self.writer = None

    def acknowledged(self):
        return self.followed.look().acknowledged

    def wait_answer(self, since_ms, timeout):
        """Until a row was acknowledged that was sent after since_ms."""
        def answered():
            if self.writer.poll() is not None:
                raise LabError("the writer ended: "
                               + self.writer.communicate()[1].strip())
            return self.followed.look().newest > since_ms
        self.lab.wait_until(answered, timeout,
                            "a client's write was acknowledged again", 0.02)

    def judge(self, fault, host=VIP):
        """The writer's judgement, as its JSON has it, and in silence_s how long
        clients were without an answer because of this fault, since silence_begin_ms."""
        judged = self.lab.exec_(
            "client", WRITER, "judge", "--json", "--conninfo", database.conninfo(host),
            "--journal", self.followed.path, "--since-ms", fault.begun_ms,
            "--until-ms", fault.answered_ms)
        if judged.returncode not in (0, 1):
            raise LabError(f"the judge could not judge: {judged.stderr.strip()}")
        found = json.loads(judged.stdout)
        found["violations"] += self.lab.crashes()
        longest = max("outage", "gap", key=lambda name: found[f"{name}_ms"])
        found["silence_s"] = found[f"{longest}_ms"] / 1000
        found["silence_begin_ms"] = found[f"{longest}_begin_ms"]
        return found

    # Faults.

    def need_primary(self):
        primary = self.served()
        if primary is None:
            raise LabError("no primary serves clients")
        return primary

    def settled(self, name, begun_ms, old, is_new=lambda primary: True):
        """Waits for the answer to a fault that was done just now."""
        self.wait_answer(now_ms(), FAILOVER_S)
        new = self.wait_server(is_new, f"one primary, with the address, serves after {name}")
        self.wait_answer(now_ms(), FAILOVER_S)
        return Fault(name, begun_ms, now_ms(), old, new)

    def wait_server(self, is_wanted, what):
        """Until a node serves, and is one that is wanted; returns it."""
        found = None

        def serves():
            nonlocal found
            found = self.served()
            return found is not None and is_wanted(found)
        self.wait(serves, FAILOVER_S, what)
        return found

    def postmaster(self, node):
        """The process id of a node's database, in the node."""
        text = self.lab.exec_(node, "head", "-n", "1",
                              f"{database.DATADIR}/postmaster.pid", check=True).stdout
        return text.strip()

    def kill_primary(self, signal="KILL"):
        """A signal to the primary's postmaster.  Its sessions outlive it by a
        moment, and answer; until Pacemaker has heard of it, it seems to serve."""
        old = self.need_primary()
        pid = self.postmaster(old)

        def is_another(new):
            try:
                return new != old or self.postmaster(old) != pid
            except LabError:
                return False    # it is being started again
        begun_ms = now_ms()
        self.lab.exec_(old, "kill", f"-{signal}", pid, check=True)
        return self.settled("kill", begun_ms, old, is_another)

    def power_off(self):
        """The power of the primary's node is cut."""
        old = self.need_primary()
        begun_ms = now_ms()
        self.lab.power_off(old)
        return self.settled("power-off", begun_ms, old, lambda new: new != old)

    def standby_off(self):
        """The power of a standby's node is cut."""
        old = self.need_primary()
        standby = self.status().nodes_of("db", "Unpromoted")[0]
        begun_ms = now_ms()
        self.lab.power_off(standby)
        self.wait(lambda: standby not in self.status().online, FAILOVER_S, f"{standby} is missed")
        fault = self.settled("standby-off", begun_ms, old, lambda new: new == old)
        return dataclasses.replace(fault, victims=(standby,))

    def stall(self, role, length_s):
        """No process runs on a node with this role for so long.  The primary must stay."""
        old = self.need_primary()
        node, pid = self.status().nodes_of("db", role)[0], self.postmaster(old)
        begun_ms = now_ms()
        self.lab.freeze(node)
        time.sleep(length_s)
        self.lab.thaw(node)
        fault = self.settled("stall", begun_ms, old, lambda new: new == old)
        if not self.lab.is_on(node) or self.postmaster(old) != pid:
            raise LabError(f"the stall of {node} has ended a node or the primary")
        return fault

    def isolate(self):
        """The primary's node is cut off from all others, which fence it."""
        old = self.need_primary()
        begun_ms = now_ms()
        self.lab.cut(old)
        try:
            fault = self.settled("isolate", begun_ms, old, lambda new: new != old)
            self.wait(lambda: not self.lab.is_on(old), FAILOVER_S, f"{old} was fenced")
        finally:
            self.lab.heal()
        return fault

    def cut_all_nodes(self):
        """No node reaches another; clients and the gateway still reach all."""
        self.lab.cut_ways([way for a, b in itertools.permutations(self.names, 2)
                           for way in self.lab.ways(a, b, "all", True)])

    def apart(self, length_s):
        """No node reaches another for so long."""
        old = self.need_primary()
        begun_ms = now_ms()
        self.cut_all_nodes()
        time.sleep(length_s)
        self.lab.heal()
        return dataclasses.replace(self.settled("apart", begun_ms, old), victims=tuple(self.names))

    def switch_on(self, node):
        """Boots a node that is off."""
        self.lab.power_on(node)

    def may_be_fenced(self, nodes):
        """False if a quorate cluster has finished with the loss of all these nodes."""
        try:
            status = self.status()
        except LabError:
            return True
        return not status.quorate or bool(status.unclean) or not set(nodes).isdisjoint(status.online)

    @contextlib.contextmanager
    def failing_fast(self, here, *lost):
        """Requests of pcs on this node to the lost ones fail at once, and not at their timeout."""
        rules = [("to", address(node), "ipproto", "tcp", "dport", "2224", "unreachable") for node in lost]
        for rule in rules:
            self.lab.exec_(here, "ip", "rule", "add", *rule, check=True)
        yield
        for rule in rules:
            self.lab.exec_(here, "ip", "rule", "del", *rule, check=True)

    def wait_pacemaker_idle(self, asked):
        """Waits until Pacemaker has no action left to carry out."""
        self.lab.exec_(asked, "crm_resource", "--wait", check=True)

    def wait_fenced(self, *nodes, timeout=FAILOVER_S):
        """Waits until Pacemaker has missed and fenced these nodes."""
        self.wait(lambda: not self.may_be_fenced(nodes), timeout, f"Pacemaker has fenced {', '.join(nodes)}")

    def power_on(self, *nodes, timeout=REJOIN_S):
        """Boots the lost nodes, by default all that are off; returns the seconds until the cluster is whole.

        A fencing that is still pending switches a node off again, which is then booted again.
        If none can be pending, each node boots once, so that a needless fencing fails the test."""
        nodes = nodes or [node for node in self.names if not self.lab.is_on(node)]
        may_be_fenced, begun = self.may_be_fenced(nodes), time.monotonic()

        def is_back():
            if may_be_fenced:
                self.lab.revive(*nodes, boot=self.switch_on)
            return self.is_whole()
        self.lab.revive(*nodes, boot=self.switch_on)
        self.wait(is_back, timeout, WHOLE)
        return time.monotonic() - begun

    def switchover(self, target=None):
        """The README's command, for this standby or the one that comes next."""
        old = self.need_primary()
        target = target or self.status().nodes_of("db", "Unpromoted")[0]
        asked = [target if word in self.names else word
                 for word in self.taught("switchover")[0]]
        # A standby that streams has its score a moment later; until then the
        # command is refused.
        self.wait(lambda: self.lab.attribute(target, "master-db").isdigit(), SETTLE_S,
                  f"{target} may be promoted")
        begun_ms = now_ms()
        self.lab.exec_(old, *asked, timeout=FAILOVER_S, check=True)
        return self.settled("switchover", begun_ms, old, lambda new: new == target)

    def typed_switchover(self):
        """openGauss's own command, on a standby: Pacemaker learns of it afterwards."""
        old = self.need_primary()
        target = self.status().nodes_of("db", "Unpromoted")[0]
        begun_ms = now_ms()
        # What it prints and returns is the database's matter.
        self.lab.exec_(target, "bash", "-lc", f"timeout 20 gs_ctl switchover -D {database.DATADIR}",
                       user=database.OWNER, timeout=FAILOVER_S)
        return self.settled("typed-switchover", begun_ms, old, lambda new: new == target)

    def node_stop(self):
        """The cluster is stopped on the primary's node, and started again."""
        old = self.need_primary()
        begun_ms = now_ms()
        self.lab.exec_(old, "pcs", "cluster", "stop", timeout=FAILOVER_S, check=True)
        fault = self.settled("node-stop", begun_ms, old, lambda new: new != old)
        self.lab.start_services([old])
        return fault

    # When it went wrong.

    def write_log(self, path):
        """All nodes' logs in one sequence."""
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(line + "\n" for line in self.lab.logs())

    def copy_server_logs(self, directory):
        """The database's own logs, to directory/NODE."""
        for name in self.names:
            database.copy_logs(self.lab, name, f"{directory}/{name}")
