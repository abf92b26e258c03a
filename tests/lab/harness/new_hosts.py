# SPDX-License-Identifier: GPL-2.0-or-later
"""Nodes that have the packages but belong to no cluster, as gaussha prepare finds them."""
import concurrent.futures
import shlex
import shutil
import subprocess
from unittest import mock

from tests.harness import database, saved
from tests.lab import nodefiles

SECRET_FILE = "/root/secret"    # has the password for hacluster
PREPARE = ("gaussha", "prepare", "--password-file", SECRET_FILE)
PREPARE_S = 300
COROSYNC_CONF = "/etc/corosync/corosync.conf"
CIB = "/var/lib/pacemaker/cib/cib.xml"
CLUSTER_FILES = (COROSYNC_CONF, "/etc/corosync/authkey", "/etc/pacemaker/authkey", CIB)
# The lab's systemctl runs these before it starts the service.  They give a new cluster two settings
# of lab/nodefiles.py: its idle token rests early, and its first election does not wait for 20 s.
TUNING = {
    "corosync": f"""if [ -e {COROSYNC_CONF} ] && ! grep -q seqno_unchanged_const {COROSYNC_CONF}; then
    sed -i '/^totem {{/a\\    seqno_unchanged_const: {nodefiles.IDLE_ROTATIONS}' {COROSYNC_CONF}; fi""",
    "pacemaker": f"""test -e {CIB} || echo {shlex.quote(nodefiles.cib_of(nodefiles.EARLY_ELECTION))} |
    install -o hacluster -g haclient -m 600 /dev/stdin {CIB}"""}
# The other attributes of an overlay refer to inodes of the lab in which it was mounted.
TAR = ("tar", "--numeric-owner", "--sparse", "--xattrs", "--xattrs-include=trusted.overlay.opaque",
       "--xattrs-include=trusted.overlay.redirect")


def start_bare(lab, count, root=None, tuned=True):
    """The package's files are there, but its scripts have not run."""
    lab.down()
    lab.up(count, cluster=False, keeper=False, watchdog=True, root=root)
    for node in lab.nodes():
        lab.exec_(node, "rm", "-f", *CLUSTER_FILES, check=True)
        for service, script in TUNING.items() if tuned else ():
            lab.exec_(node, "install", "-D", "/dev/stdin", f"/etc/lab/before-{service}", stdin=script,
                      check=True)


def start(lab, count, root=None, tuned=True):
    start_bare(lab, count, root, tuned)
    for node in lab.nodes():
        lab.exec_(node, "sh", "-ec",
                  f"systemctl preset gausshad; echo 'secret of pcs' >{SECRET_FILE}", check=True)


def prepare(lab, nodes):
    """Runs gaussha prepare on these nodes at the same time, and returns what each has printed."""
    with concurrent.futures.ThreadPoolExecutor(database.AT_ONCE) as pool:
        return list(pool.map(
            lambda node: lab.exec_(node, *PREPARE, timeout=PREPARE_S, check=True).stdout, nodes))


def save_disks(lab, nodes, archive):
    """Switches the nodes off, and saves all that they have written except their logs."""
    for node in nodes:
        lab.exec_(node, "find", "/var/log/messages", "/var/log/corosync", "/var/log/pacemaker",
                  "-type", "f", "-delete", check=True)
        lab.power_off(node)
    with saved.writing(archive) as file:
        subprocess.run([*TAR, "-C", lab.state, "--exclude=n?/*.work/*", "-c", *nodes],
                       stdout=file, check=True)


def restore_disks(lab, nodes, archive):
    """Leaves the nodes off.  The lab may have more hosts than the one that was saved."""
    for node in nodes:
        lab.power_off(node)
        shutil.rmtree(f"{lab.state}/{node}")
    subprocess.run([*TAR, "-C", lab.state, "-xf", archive], check=True)
    for node in nodes:
        shutil.copyfile(f"{lab.state}/hosts", f"{lab.state}/{node}/etc/hosts")


def use_default_sockets(case):
    """Until the case ends, database.sql() connects where gaussha create leaves the sockets."""
    patch = mock.patch.object(database, "SOCKETS", "/tmp")
    patch.start()
    case.addCleanup(patch.stop)
