# SPDX-License-Identifier: GPL-2.0-or-later
"""Nodes that have the packages but belong to no cluster, as gaussha prepare finds them."""
import shutil
import subprocess
from unittest import mock

from tests.harness import database, saved

SECRET_FILE = "/root/secret"    # has the password for hacluster
COROSYNC_CONF = "/etc/corosync/corosync.conf"
CLUSTER_FILES = (COROSYNC_CONF, "/etc/corosync/authkey", "/etc/pacemaker/authkey",
                 "/var/lib/pacemaker/cib/cib.xml")
# The other attributes of an overlay refer to inodes of the lab in which it was mounted.
TAR = ("tar", "--numeric-owner", "--sparse", "--xattrs", "--xattrs-include=trusted.overlay.opaque",
       "--xattrs-include=trusted.overlay.redirect")


def start_bare(lab, count, root=None):
    """The package's files are there, but its scripts have not run."""
    lab.down()
    lab.up(count, cluster=False, keeper=False, watchdog=True, root=root)
    for node in lab.nodes():
        lab.exec_(node, "rm", "-f", *CLUSTER_FILES, check=True)


def start(lab, count, root=None):
    start_bare(lab, count, root)
    for node in lab.nodes():
        lab.exec_(node, "sh", "-ec",
                  f"systemctl preset gausshad; echo 'secret of pcs' >{SECRET_FILE}", check=True)


def rest_idle_token(lab, nodes):
    """Gives a cluster of gaussha create the seqno_unchanged_const of lab/nodefiles.py."""
    for node in nodes:
        lab.exec_(node, "sed", "-i", r"/^totem {/a\    seqno_unchanged_const: 3", COROSYNC_CONF,
                  check=True)
    lab.exec_(nodes[0], "corosync-cfgtool", "-R", check=True)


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
