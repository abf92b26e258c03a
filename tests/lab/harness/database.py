#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the database that GaussHA is to keep, as openGauss's installer leaves
one: with openGauss's own commands, inside the nodes.

usage: tests/lab/harness/database.py [NODE...]     (default: all nodes of the lab)

One instance is initialised and copied to the other nodes before it was ever
started, so that nine nodes cost little more than three; a user and a database
for clients are made, and everything is stopped again: from then on the cluster
starts it.  The result is saved, and later labs with the same nodes and settings
only unpack it.

The installer's cluster_static_config is made for the double.  An openGauss brings
its own, or STATIC_CONFIG names a directory with one for each node,
cluster_static_config.n1 and so on; without, it is as if installed by hand.
"""
import contextlib
import glob
import importlib.util
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import time
import unittest

from tests.harness import saved
from tests.lab.cluster import INSTALLATION, Lab, LabError, address

OWNER, PORT = "omm", 15400
DATADIR = "/var/lib/opengauss/db"
SOCKETS = "/opt/huawei/tmp"
LOGS = "/var/log/omm"
LISTED = f"{INSTALLATION}/bin/cluster_static_config"
SERVICE_NET = address("n1").rsplit(".", 1)[0] + ".0/24"
CLIENT_USER, CLIENT_DATABASE = "app", "app"
PASSWORD = "Gauss@1234"
ENVIRONMENT = (f"GAUSSHOME={INSTALLATION}", f"LD_LIBRARY_PATH={INSTALLATION}/lib",
               f"PATH={INSTALLATION}/bin:/usr/bin:/bin")
AT_ONCE, INITDB_S = 3, 600
# Else by hand, as a second one on the same nodes is.
BY_INSTALLER = True
SETTINGS = {
    "port": PORT,
    # The installer lists the node's own address: the virtual one is not among them.
    "listen_addresses": "'*'",
    "unix_socket_directory": f"'{SOCKETS}'",
    "unix_socket_permissions": "0700",
    "enable_thread_pool": "on",
    # What a lab has room for.
    "thread_pool_attr": "'16,2,(nobind)'",
    "max_connections": 200,
    # Both digests are kept for a user: vanilla libpq knows only the older one.
    "password_encryption_type": 1,
    "remote_read_mode": "non_authentication",
    "most_available_sync": "off",
}
INITDB_OPTIONS = ()
EXTREME_RTO = {"recovery_parse_workers": 2, "recovery_redo_workers": 1}


def second():
    """The same for another database of the same nodes: a module like this one."""
    spec = importlib.util.spec_from_file_location("second_database", __file__)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    module.DATADIR, module.PORT = f"{DATADIR}2", PORT + 100
    module.SETTINGS["port"] = module.PORT
    module.BY_INSTALLER = False
    return module


def instance(node):
    """n1 -> dn_6001, as which it is known to the others."""
    return f"dn_{6000 + int(node[1:])}"


def by_node(text):
    """The same text, with nodes where it names their instances."""
    return re.sub(r"\bdn_6(\d\d\d)\b", lambda found: f"n{int(found[1])}", text)


def own(lab, node, *command):
    """The lab's process of one of openGauss's own programs, as the owner."""
    return lab.popen(node, "env", *ENVIRONMENT, *command, user=OWNER)


def finish(what, children, timeout=120, given=None):
    """Waits for processes by node; the first that failed is told."""
    for node, child in children.items():
        try:
            out, err = child.communicate(given, timeout=timeout)
        except subprocess.TimeoutExpired:
            child.kill()
            raise LabError(f"{node}: {what} still ran after {timeout} s") from None
        if child.returncode != 0:
            words = (err or out or "").strip().splitlines()[-6:]
            raise LabError(f"{node}: {what} ended with status {child.returncode}: "
                           + " / ".join(words))


def everywhere(lab, nodes, what, *command):
    """One command on several nodes, a few at the same time."""
    each(nodes, what, lambda node: own(lab, node, *command))


def reload(lab, nodes, *options):
    """Changes settings (-c) or rules of pg_hba.conf (-h) in the running servers."""
    everywhere(lab, nodes, "gs_guc reload", "gs_guc", "reload", "-D", DATADIR, *options)


def each(nodes, what, begin):
    """A process for each node, no more than AT_ONCE of them at the same time:
    nine at once on two cores would all be late."""
    for i in range(0, len(nodes), AT_ONCE):
        finish(what, {node: begin(node) for node in nodes[i:i + AT_ONCE]})


def installed(nodes, node):
    """What the installer writes into postgresql.conf for a node."""
    peers = [instance(peer) for peer in nodes if peer != node]
    return {
        "pgxc_node_name": f"'dn_{'_'.join(instance(each)[3:] for each in nodes)}'",
        "available_zone": "'AZ1'",
        "local_bind_address": f"'{address(node)}'",
        "replication_type": 1,
        "max_wal_senders": 16,
        "log_line_prefix": "'%m %c %d %p %a %x %n %e '",
        "log_directory": f"'{LOGS}/pg_log/{instance(node)}'",
        "audit_directory": f"'{LOGS}/pg_audit/{instance(node)}'",
        "synchronous_standby_names": f"'ANY 1({','.join(peers)})'",
        "synchronous_commit": "off" if len(peers) == 1 else "on",
    }


def settings(nodes, node):
    """The gs_guc arguments for one node's postgresql.conf."""
    chosen = dict(SETTINGS, application_name=f"'{instance(node)}'")
    if BY_INSTALLER:
        chosen.update(installed(nodes, node))
    peers = [peer for peer in nodes if peer != node]
    for i, peer in enumerate(peers, 1):
        chosen[f"replconninfo{i}"] = (
            f"'localhost={address(node)} localport={PORT + 1} "
            f"localheartbeatport={PORT + 5} localservice={PORT + 4} "
            f"remotehost={address(peer)} remoteport={PORT + 1} "
            f"remoteheartbeatport={PORT + 5} remoteservice={PORT + 4}'")
    return [word for name, value in chosen.items() for word in ("-c", f"{name}={value}")]


def access(nodes):
    """Lines for pg_hba.conf, of every node."""
    return [*(f"host all {OWNER} {address(node)}/32 trust" for node in nodes),
            f"host all {CLIENT_USER} {SERVICE_NET} md5",
            *(f"host all {who} {address(node)}/32 {method}" for node in nodes if BY_INSTALLER
              for who, method in (("all", "sha256"), (CLIENT_USER, "md5")))]


def sql(lab, node, *statements, database="postgres", timeout=20):
    """Runs SQL as the initial user over the unix socket; the rows' text.  By the
    port above the clients': there nobody waits for a worker of the thread pool."""
    words = [word for statement in statements for word in ("-c", statement)]
    return lab.exec_(node, "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", SOCKETS,
                     "-p", PORT + 1, "-d", database, *words, user=OWNER,
                     timeout=timeout, check=True).stdout.strip()


def load(lab, node, megabytes):
    """Adds a table with so much data.  Its rows are wide, which is quick."""
    if megabytes:
        sql(lab, node, "create table ballast (filler text)",
            "alter table ballast alter filler set storage plain")
    for done in range(0, megabytes, 100):
        rows = min(100, megabytes - done) * 128
        sql(lab, node, "insert into ballast select repeat('x', 8000)"
            f" from generate_series(1, {rows})", timeout=INITDB_S)


def streaming(lab, primary):
    """The names of the standbys that stream from a primary."""
    return names_in(sql(lab, primary, "select application_name from "
                        "pg_stat_replication where lower(state) = 'streaming'"))


def feeds(lab, standby, cascade):
    """Whether the cascade streams from the standby.  After a change of the primary, a standby
    may be restarted or rebuilt, and it answers nobody meanwhile."""
    try:
        return cascade in streaming(lab, standby)
    except LabError:
        return False


@contextlib.contextmanager
def replication_dropped(lab, node, condition=""):
    """What the node's server sends to standbys and builds is lost, if it meets this condition
    of nftables.  Yields a function that returns whether a packet was lost."""
    table = "table inet dropped"
    lab.exec_(node, "nft", f"{table} {{ chain output {{ type filter hook output priority 0; "
              f"oif != lo tcp sport {PORT + 1} {condition} counter drop; }}; }}", check=True)
    try:
        yield lambda: "packets 0 " not in lab.exec_(node, "nft", f"list {table}", check=True).stdout
    finally:
        if lab.is_on(node):
            lab.exec_(node, "nft", f"delete {table}")


def names_in(rows):
    """`WalSender to Standby[dn_6002]` -> {"n2"}; a line each."""
    return {by_node(row.partition("[")[2].partition("]")[0]) for row in rows.splitlines()}


def pack():
    """The command that makes an archive of the data directory."""
    return "tar", "-C", DATADIR, "-c", "."


def unpack():
    """The shell command that makes the data directory of an archive."""
    return f"mkdir -m 700 {DATADIR} && tar -C {DATADIR} -x"


def copy(lab, source, target):
    """The process that writes a stopped instance's directory to another node."""
    read = lab.command(source, *pack(), user=OWNER)
    write = lab.command(target, "sh", "-c", unpack(), user=OWNER)
    return subprocess.Popen(
        ["bash", "-o", "pipefail", "-c", f"{shlex.join(read)} | {shlex.join(write)}"],
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def is_double(lab):
    """Is it the tests' own, and no real openGauss?"""
    return os.path.isdir(f"{lab.settings()['gausshome']}/lib/double")


def need_extreme_rto():
    """Skips the test unless $GAUSSHOME has extreme RTO with readable standbys."""
    home = os.environ["GAUSSHOME"]
    version = subprocess.run([f"{home}/bin/gaussdb", "-V"], env={"LD_LIBRARY_PATH": f"{home}/lib"},
                             capture_output=True, text=True, check=True).stdout
    # Lite has no gs_encrypt, and does not always name itself.
    if not os.path.exists(f"{home}/bin/gs_encrypt") or re.search(r"openGauss ([23]\.|5\.0)", version):
        raise unittest.SkipTest("extreme RTO with hot_standby needs the full edition of openGauss 5.1 or later")


def static_config(lab, nodes, node):
    """The installer's file for a node, or None."""
    if is_double(lab):
        return "".join(f"{instance(each)[3:]} {each} AZ1 {DATADIR}\n" for each in nodes).encode()
    files = f"{os.environ.get('STATIC_CONFIG')}/cluster_static_config."
    # It lists all instances of its cluster: one of another size does not fit.
    if {path.removeprefix(files) for path in glob.glob(f"{files}*")} != set(nodes):
        return None
    with open(files + node, "rb") as file:
        return file.read()


def furnish(lab, nodes, node):
    """What the installer leaves on a node beside the data: directories, the
    owner's environment, the file that lists the instances."""
    lab.exec_(node, "install", "-d", "-o", OWNER, "-g", OWNER, "-m", "700", SOCKETS, LOGS,
              *(f"{LOGS}/{kind}/{name}" for kind in ("pg_log", "pg_audit")
                for name in ("", instance(node))), check=True)
    lab.exec_(node, "sh", "-c", f"cat >>~{OWNER}/.bashrc", check=True, stdin=(
        f"export GAUSSLOG={LOGS} PGHOST={SOCKETS} GS_CLUSTER_NAME=lab\n"))
    listed = static_config(lab, nodes, node)
    if listed is not None:
        child = lab.popen(node, "sh", "-c", f"cat >{LISTED} && chown {OWNER}: {LISTED}",
                          stdin=subprocess.PIPE, text=False)
        finish("writing cluster_static_config", {node: child}, given=listed)


def pristine(lab):
    """Where a new instance of this installation is kept: a real gs_initdb takes a
    minute or more."""
    home = lab.settings()["gausshome"]
    newest = max(os.stat(path).st_mtime_ns
                 for path in glob.glob(f"{home}/bin/*") + glob.glob(f"{home}/share/double/*"))
    return saved.path("instance", home, newest, *INITDB_OPTIONS)


def create(lab, node):
    """An instance that was never started."""
    kept = pristine(lab)
    if not os.path.exists(kept):
        finish("gs_initdb", {node: own(
            lab, node, "gs_initdb", "-D", DATADIR, "--nodename=dn", "-E", "UTF-8",
            "--locale=C", "-U", OWNER, "-w", PASSWORD, *INITDB_OPTIONS)}, INITDB_S)
        keep(lab, node, kept)
    else:
        restore(lab, node, kept)


def keep(lab, node, archive):
    with saved.writing(archive) as file:
        finish("keeping the instance", {node: lab.popen(node, *pack(), user=OWNER, stdout=file)})


def restore(lab, node, archive):
    with open(archive, "rb") as file:
        finish("unpacking the instance", {node: lab.popen(
            node, "sh", "-c", unpack(), user=OWNER, stdin=file)})


def initialise(lab, nodes):
    """The same empty instance on every node, each with its own settings."""
    first, others = nodes[:1], nodes[1:]
    for node in nodes if BY_INSTALLER else ():
        furnish(lab, nodes, node)
    create(lab, nodes[0])
    for line in access(nodes):
        everywhere(lab, first, "gs_guc set -h", "gs_guc", "set", "-D", DATADIR,
                   "-h", line)
    each(others, "copying the instance", lambda node: copy(lab, first[0], node))
    each(nodes, "gs_guc set", lambda node: own(
        lab, node, "gs_guc", "set", "-D", DATADIR, *settings(nodes, node)))


def make_client_database(lab, primary):
    sql(lab, primary,
        f"create user {CLIENT_USER} with password '{PASSWORD}'",
        f"create database {CLIENT_DATABASE} owner {CLIENT_USER}")
    # Its owner may make no tables in the schema public.
    sql(lab, primary, f"create schema {CLIENT_USER} authorization {CLIENT_USER}",
        database=CLIENT_DATABASE)


def bytes_of(position):
    """The number of a WAL position such as 0/2023AB8."""
    high, low = position.split("/")
    return int(high, 16) << 32 | int(low, 16)


def conninfo(host):
    """How clients connect."""
    return (f"host={host} port={PORT} user={CLIENT_USER} dbname={CLIENT_DATABASE} "
            f"password={PASSWORD}")


def stop(lab, nodes):
    """The primary first: its last record then reaches every standby."""
    for group in (nodes[:1], nodes[1:]):
        everywhere(lab, group, "gs_ctl stop", "gs_ctl", "stop", "-D", DATADIR,
                   "-m", "fast")


def copy_logs(lab, node, target, copy_function=shutil.copy2):
    """An installer's server logs below LOGS, and one that was set up by hand in its data directory."""
    for parent in (LOGS, DATADIR):
        # A node may have no such logs, or remove one meanwhile.
        with contextlib.suppress(OSError):
            shutil.copytree(f"{lab.state}/{node}{parent}/pg_log", target, symlinks=True,
                            copy_function=copy_function, dirs_exist_ok=True)


def make_anew(lab, nodes):
    """All of it; nodes[0] is the primary meanwhile."""
    primary, standbys = nodes[0], nodes[1:]
    initialise(lab, nodes)
    everywhere(lab, [primary], "gs_ctl start", "gs_ctl", "start", "-D", DATADIR,
               "-M", "primary")
    everywhere(lab, standbys, "gs_ctl start", "gs_ctl", "start", "-D", DATADIR,
               "-M", "standby")
    lab.wait_until(lambda: streaming(lab, primary) >= set(standbys), 30,
                   "every standby streams", 0.1)
    make_client_database(lab, primary)
    stop(lab, nodes)


def make(lab, nodes):
    """As make_anew(), but from its saved result if there is one."""
    inputs = (pristine(lab), DATADIR, [settings(nodes, node) for node in nodes], access(nodes),
              pathlib.Path(__file__).read_bytes())
    first = saved.path("database", inputs)
    archives = {node: first.with_suffix(f".{node}") for node in nodes}
    # The instances of two workers that have made them at the same time must not be mixed.
    with saved.locked(first):
        if not all(archive.exists() for archive in archives.values()):
            make_anew(lab, nodes)
            for node, archive in archives.items():
                keep(lab, node, archive)
            return
    for node, archive in archives.items():
        if BY_INSTALLER:
            furnish(lab, nodes, node)
        restore(lab, node, archive)


def main():
    lab = Lab()
    begun = time.monotonic()
    try:
        make(lab, sys.argv[1:] or lab.nodes())
    except LabError as error:
        sys.exit(f"database: {error}")
    print(f"the database was made in {time.monotonic() - begun:.1f} s")


if __name__ == "__main__":
    with contextlib.suppress(KeyboardInterrupt):
        main()
