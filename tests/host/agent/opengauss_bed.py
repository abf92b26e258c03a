# SPDX-License-Identifier: GPL-2.0-or-later
"""A bed for the opengauss agent: instances of the double on loopback ports, and
fakes of Pacemaker's tools that remember what they were told.

Every node has a mount namespace's view of its own on /run/gaussha and
/var/lib/gaussha, since on a
cluster each is a host of its own.  Use it inside own_host(), which removes all.
"""
import functools
import json
import os
import shutil
import signal
import subprocess
import tempfile
import time

from tests.lab.double.bed import (
    AS_OWNER, BASE_PORT, ENVIRONMENT, HOME, OWNER, PSQL, copy_template, install, print_logs)
from tests.harness.one_host import CHECKOUT, processes_with, wait_for
from tests.harness.programs import link_driver

BUILD = os.path.join(CHECKOUT, os.environ.get("BUILD", "build"))
AGENT, KEEPER = f"{BUILD}/opengauss", f"{BUILD}/keeper_double"
CLOSED = "ANY 1 (gaussha_none)"
RESOURCE = "db"
NEVER = -1000000

OK, ERROR, ARGS, UNIMPLEMENTED, PERM, INSTALLED, CONFIGURED, NOT_RUNNING, PROMOTED = range(9)
FAILED_PROMOTED, DEGRADED, DEGRADED_PROMOTED = 9, 190, 191

# Attributes live in one file per node below FAKE_DIR/attributes.
ATTRD = '''#!/usr/bin/python3 -IS
import fcntl, json, os, sys
top, me = os.environ["FAKE_DIR"], os.environ["FAKE_NODE"]
given = {}
for word in sys.argv[1:]:
    key, _, value = word.partition("=")
    given[key] = value
with open(f"{top}/lock", "w") as lock:
    fcntl.flock(lock, fcntl.LOCK_EX)
    with open(f"{top}/attributes") as file:
        store = json.load(file)
    name = given.get("--name")
    if "--query" in given:
        nodes = [n for n in sorted(store) if name in store[n]]
        for node in nodes:
            if "--all" in given or node == given.get("--node", me):
                print(f'name="{name}" host="{node}" value="{store[node][name]}"')
        sys.exit(0 if nodes else 6)
    with open(f"{top}/calls", "a") as calls:
        calls.write(json.dumps([me, "attrd_updater", *sys.argv[1:]]) + "\\n")
    mine = store.setdefault(me, {})
    if "--delete" in given:
        mine.pop(name, None)
    else:
        mine[name] = given["--update"]
    with open(f"{top}/attributes.new", "w") as file:
        json.dump(store, file)
    os.rename(f"{top}/attributes.new", f"{top}/attributes")
'''
OTHER = '''#!/usr/bin/python3 -IS
import json, os, sys
with open(os.environ["FAKE_DIR"] + "/calls", "a") as calls:
    calls.write(json.dumps([os.environ["FAKE_NODE"], os.path.basename(sys.argv[0]),
                            *sys.argv[1:]]) + "\\n")
'''


@functools.cache
def compile_driver(name):
    """Returns the program's bytes, because each case has a new /tmp."""
    link_driver(f"tests/host/agent/{name}.c", f"/tmp/{name}", BUILD)
    with open(f"/tmp/{name}", "rb") as file:
        return file.read()


def install_driver(path):
    """Builds the program of that name in this folder."""
    program = compile_driver(os.path.basename(path))
    with open(path, "wb") as file:
        file.write(program)
    os.chmod(path, 0o755)


class Answer:
    def __init__(self, code, text, errors, seconds):
        self.code = code
        self.reason = ""
        self.text = text
        self.seconds = seconds
        for line in errors.splitlines():
            if line.startswith("ocf-exit-reason:"):
                self.reason = line.partition(":")[2]

    def __repr__(self):
        return f"code {self.code} after {self.seconds:.2f} s, \"{self.reason}\""


class Keeper:
    """One stand-in for the keepers of all nodes; keeper_double.c."""

    def __init__(self, top, launcher):
        self.launcher = launcher
        self.directory = os.path.join(top, "keeper")
        self.process = None

    def start(self):
        os.makedirs(self.directory, exist_ok=True)
        self.process = subprocess.Popen([*self.launcher, KEEPER, self.directory],
                                        stdout=subprocess.PIPE, text=True)
        if self.process.stdout.readline() != "ready\n":
            raise RuntimeError("the stand-in for the keeper does not run")

    def signal(self, number):
        self.process.send_signal(number)

    def end(self):
        """As a crash would."""
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process.stdout.close()
        self.process = None

    def say(self, what, sentence):
        """From now on; written so that it is never seen half."""
        path = os.path.join(self.directory, what)
        with open(path + ".new", "w", encoding="utf-8") as file:
            file.write(sentence)
        os.rename(path + ".new", path)

    def say_no_more(self, what):
        os.unlink(os.path.join(self.directory, what))

    def asked(self, node):
        """What was asked about a node, in this order."""
        try:
            with open(os.path.join(self.directory, "asked"), encoding="utf-8") as file:
                lines = [line.split() for line in file]
        except FileNotFoundError:
            return []
        return [word for name, word in lines if name == node.name]


class Node:
    """One node: a data directory, a port, and its side of the fakes."""

    def __init__(self, bed, name, port):
        self.bed, self.name, self.port = bed, name, port
        self.datadir = os.path.join(bed.top, name)
        self.run = os.path.join(bed.top, "run-" + name)
        self.home = HOME
        self.log = f"/tmp/agent-{name}.log"
        os.mkdir(self.run)
        os.mknod(self.log)

    def begin(self, action, level=0, interval=None, timeout=20, **params):
        """Starts the agent as Pacemaker would: the process that is returned."""
        env = {"PATH": f"{self.bed.bin}:/usr/sbin:/usr/bin:/sbin:/bin", "OCF_ROOT": "/usr/lib/ocf",
               "OCF_RESOURCE_INSTANCE": RESOURCE, "OCF_CHECK_LEVEL": str(level),
               "FAKE_DIR": self.bed.top, "FAKE_NODE": self.name, "LANG": "C",
               "OCF_RESKEY_CRM_meta_on_node": self.name,
               "OCF_RESKEY_CRM_meta_timeout": str(int(timeout * 1000)),
               "HA_logfacility": "none", "HA_logfile": self.log}
        if interval is not None:
            env["OCF_RESKEY_CRM_meta_interval"] = str(int(interval * 1000))
        given = {"datadir": self.datadir, "gausshome": self.home, "port": self.port,
                 "local_access": "all", "replication_access": "all"}  # The bed has no packet filter.
        given.update(self.bed.params)
        given.update(params)
        env.update({f"OCF_RESKEY_{key}": str(value) for key, value in given.items()
                    if value is not None})
        command = ["unshare", "--mount", "sh", "-c",
                   'mount --bind "$1" /run/gaussha && mount --bind "$1" /var/lib/gaussha &&'
                   ' { [ ! -e "$1/kmsg" ] || { mount --bind "$1/meminfo" /proc/meminfo &&'
                   ' mount --bind "$1/kmsg" /dev/kmsg; }; } &&'
                   ' shift && exec "$@"', "sh",
                   self.run, *self.bed.launcher, AGENT, action]
        return subprocess.Popen(command, env=env, stdout=subprocess.PIPE,
                                stderr=subprocess.PIPE, text=True)

    def agent(self, action, timeout=20, wait_s=None, **more):
        """Runs the action to its end.  Kills it after wait_s, by default 10 s after its timeout."""
        begun = time.monotonic()
        with self.begin(action, timeout=timeout, **more) as process:
            try:
                text, errors = process.communicate(timeout=wait_s or timeout + 10)
            except subprocess.TimeoutExpired:
                process.kill()
                raise
        return Answer(process.returncode, text, errors, time.monotonic() - begun)

    def kernel_says(self, meminfo, kmsg):
        """What the agent reads instead of the host's /proc/meminfo and /dev/kmsg."""
        for name, text in (("meminfo", meminfo), ("kmsg", kmsg)):
            with open(os.path.join(self.run, name), "w", encoding="utf-8") as file:
                file.write(text)

    def monitor(self, **more):
        return self.agent("monitor", interval=3, **more)

    def probe(self, **more):
        return self.agent("monitor", interval=0, **more)

    def attributes(self):
        return self.bed.attributes().get(self.name, {})

    def score(self):
        """NEVER: no constraint makes it one that is promoted; 0: none is told."""
        told = self.attributes().get(f"master-{RESOURCE}", "0")
        return NEVER if told == "-INFINITY" else int(told)

    def set_score(self, score):
        """As the keeper would have."""
        store = self.bed.attributes()
        store.setdefault(self.name, {})[f"master-{RESOURCE}"] = str(score)
        with open(f"{self.bed.top}/attributes", "w", encoding="utf-8") as file:
            json.dump(store, file)

    def role(self):
        return self.sql("select local_role from pg_stat_get_stream_replications()")

    def calls(self, program=None):
        return [call[1:] for call in self.bed.calls()
                if call[0] == self.name and program in (None, call[1])]

    def postmaster(self):
        """The process id, or 0."""
        try:
            with open(os.path.join(self.datadir, "postmaster.pid"), encoding="ascii") as file:
                pid = int(file.readline())
            inside = os.readlink(f"/proc/{pid}/cwd")
        except (OSError, ValueError):
            return 0
        return pid if inside == self.datadir else 0

    def processes(self):
        """All of the owner's in the data directory."""
        return processes_with("cwd", self.datadir)

    def kill(self, number=signal.SIGKILL):
        os.kill(self.postmaster(), number)

    def gs_ctl(self, *words):
        return self.own("gs_ctl", *words)

    def own(self, program, *words):
        """Its output goes nowhere: a server that it starts would keep a pipe open."""
        return subprocess.run(
            [*AS_OWNER, f"{HOME}/bin/{program}", words[0], "-D", self.datadir, *words[1:]],
            env=ENVIRONMENT, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=60,
            check=False)

    def sql(self, statement, timeout=30, port=None, host="/tmp"):
        done = subprocess.run(
            [*AS_OWNER, PSQL, "-XAtq", "-h", host, "-p", str(port or self.port), "-d", "postgres",
             "-c", statement],
            env={"PATH": "/usr/bin:/bin", "PGCONNECT_TIMEOUT": "20", "PGUSER": "postgres",
                 "HOME": OWNER.pw_dir},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=timeout,
            check=False)
        return done.stdout.strip()

    def write(self, name, text):
        path = os.path.join(self.datadir, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        os.chown(path, OWNER.pw_uid, OWNER.pw_gid)

    def configure(self, peers):
        settings = {"port": self.port, "application_name": f"'{self.name}'",
                    "synchronous_standby_names": "''", "checkpoint_timeout": "'5min'",
                    "shared_buffers": "'16MB'"}
        for i, peer in enumerate(peers):
            settings[f"replconninfo{i + 1}"] = (
                f"'localhost=127.0.0.1 localport={self.port + 1} "
                f"remotehost=127.0.0.1 remoteport={peer.port + 1}'")
        with open(os.path.join(self.datadir, "postgresql.conf"), "a", encoding="utf-8") as file:
            for name, value in settings.items():
                file.write(f"{name} = {value}\n")

    def await_up(self):
        wait_for(f"{self.name} answers", lambda: self.sql("select 1") == "1")

    def await_streaming(self):
        wait_for(f"{self.name} streams", lambda: self.sql(
            "select db_state from pg_stat_get_stream_replications()") == "Normal")

    def await_built(self):
        """Monitors, which have it rebuilt, until it streams."""
        wait_for(f"{self.name} is built", lambda: self.monitor().code == OK and self.sql(
            "select db_state from pg_stat_get_stream_replications()") == "Normal", 90)


class Bed:
    def __init__(self, *launcher):
        """launcher: a program that starts the agent and the keeper."""
        self.launcher = launcher
        for name in ("/run/gaussha", "/var/lib/gaussha"):
            os.makedirs(name, mode=0o700 if "lib" in name else 0o755, exist_ok=True)
        install()
        self.top = os.path.realpath(tempfile.mkdtemp(prefix="gaussha-bed-"))
        os.chmod(self.top, 0o755)
        # Not below top, which becomes the owner's: root runs nothing from such a path.
        self.bin = os.path.realpath(tempfile.mkdtemp(prefix="gaussha-bed-bin-"))
        os.chmod(self.bin, 0o755)
        self.params = {}
        self.nodes = []
        self.keeper = Keeper(self.top, launcher)
        for name, text in (("attrd_updater", ATTRD), ("crm_resource", OTHER),
                           ("crm_node", OTHER), ("cibadmin", OTHER)):
            self.program(name, text)
        self.forget()

    def program(self, name, text):
        path = os.path.join(self.bin, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        os.chmod(path, 0o755)
        return path

    def forget(self):
        with open(f"{self.top}/attributes", "w", encoding="utf-8") as file:
            file.write("{}")
        with open(f"{self.top}/calls", "w", encoding="utf-8"):
            pass

    def attributes(self):
        with open(f"{self.top}/attributes", encoding="utf-8") as file:
            return json.load(file)

    def calls(self):
        with open(f"{self.top}/calls", encoding="utf-8") as file:
            return [json.loads(line) for line in file]

    def make_nodes(self, count):
        """n1, n2, ... with the same, empty database, all down."""
        os.chown(self.top, OWNER.pw_uid, OWNER.pw_gid)
        self.nodes = [Node(self, f"n{i + 1}", BASE_PORT + 10 * i) for i in range(count)]
        for node in self.nodes:
            copy_template(node.datadir)
            node.configure([peer for peer in self.nodes if peer is not node])
        return self.nodes

    def print_logs(self):
        for node in self.nodes:
            print_logs(node.log, f"{node.datadir}/pg_log/*.log")


def expect(answer, code, *words):
    """The exit code, and words that the reason must have in it."""
    assert answer.code == code, f"expected {code}: {answer}"
    for word in words:
        assert word in answer.reason, f"no \"{word}\" in: {answer}"
    return answer


def expect_another(node, code, *words):
    """Another reason than before, which Pacemaker would not show: it is well once."""
    expect(node.monitor(), OK if code == DEGRADED else PROMOTED)
    expect(node.monitor(), code, *words)


def cluster(bed, count=3):
    """n1 is the primary, the others stream."""
    nodes = bed.make_nodes(count)
    for node in nodes:
        expect(node.agent("start"), OK)
    expect(nodes[0].agent("promote"), OK)
    for node in nodes[1:]:
        node.await_streaming()
    return nodes


def pair_with(bed, settings):
    """n1 has these settings as well, and is the primary."""
    n1, n2 = bed.make_nodes(2)
    with open(n1.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(settings)
    for node in (n1, n2):
        expect(node.agent("start"), OK)
    expect(n1.agent("promote"), OK)
    return n1, n2


def names(node):
    return node.sql("show synchronous_standby_names")


def sleepers(node, count, port, **more):
    """Sessions that hold what they have until they are killed."""
    return [subprocess.Popen(
        [*AS_OWNER, PSQL, "-X", "-h", "/tmp", "-p", str(port), "-d", "postgres", "-c",
         "select pg_sleep(600)"],
        env={"PATH": "/usr/bin:/bin", "PGUSER": OWNER.pw_name, "HOME": "/", **more},
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        for _ in range(count)]


def sleeping(node):
    return int(node.sql("select count(*) from pg_stat_activity where query like '%sleep(600)'",
                        port=node.port + 1) or 0)


def edit(node, line):
    """Appended to postgresql.conf: the last line of a name counts."""
    with open(node.datadir + "/postgresql.conf", "a", encoding="utf-8") as file:
        file.write(line + "\n")


def untouched(node):
    """All names and sizes below the data directory that a start must not change."""
    return sorted((os.path.relpath(os.path.join(top, name), node.datadir))
                  for top, _, names in os.walk(node.datadir) for name in names)


def fake_home(bed, script):
    """An installation whose gs_ctl is a script of the test."""
    home = os.path.join(bed.top, "fake")
    os.makedirs(home + "/bin", exist_ok=True)
    with open(f"{home}/bin/gs_ctl", "w", encoding="utf-8") as file:
        file.write("#!/bin/sh\n" + script)
    os.chmod(f"{home}/bin/gs_ctl", 0o755)
    shutil.copy("/bin/true", f"{home}/bin/gaussdb")
    return home
