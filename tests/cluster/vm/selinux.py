# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts RHEL's SELinux policy into a Debian tree, and labels the tree as RHEL labels its own."""
import hashlib
import os
import pathlib

from tests.cluster.vm.system import output

# The two parts of RHEL's package selinux-policy-targeted.
SETTINGS, STORE = "etc/selinux/targeted", "var/lib/selinux/targeted"
MODULE = pathlib.Path(__file__).resolve().with_name("debian.cil")
# Without audit=1 and auditd the kernel logs nothing but denials, and at the level 5.  The host
# receives them from the console at once, so a power cut loses none.
KERNEL_OPTIONS = "lsm=selinux loglevel=6 sysctl.kernel.printk_ratelimit=0 audit_backlog_limit=8192"
# As after root's login.
ADMINISTRATOR = "unconfined_u:unconfined_r:unconfined_t:s0-s0:c0.c1023"
# A path of Debian gets the labels of the path where RHEL has the same files.
SAME_AS = {
    "/usr/lib/x86_64-linux-gnu": "/usr/lib",
    "/usr/lib/pacemaker": "/usr/libexec/pacemaker",
    "/usr/lib/NetworkManager/nm-dispatcher": "/usr/libexec/nm-dispatcher",
    "/usr/share/pcsd": "/usr/lib/pcsd",
    "/usr/share/pcs": "/usr/lib/pcs",
    "/var/log/corosync": "/var/log/cluster",
    "/usr/bin/dpkg": "/usr/bin/rpm",
    "/var/lib/dpkg": "/var/lib/rpm",
    # The stand-in's server must not get the domain of RHEL's PostgreSQL.
    "/usr/lib/postgresql/15": "/opt/openGauss",
}


def policy():
    """Returns the directory that POLICY names, or None."""
    if not os.environ.get("POLICY"):
        return None
    path = pathlib.Path(os.environ["POLICY"]).resolve()
    if not (path / STORE / "active/modules").is_dir() or not list((path / SETTINGS).glob("policy/policy.*")):
        raise RuntimeError(f"POLICY={path} must contain {SETTINGS} and {STORE}; see tests/cluster/vm/README.md")
    return path


def compiled(root):
    return max((root / SETTINGS).glob("policy/policy.*"))


def checksum(root):
    files = (pathlib.Path(__file__), MODULE, compiled(root), root / SETTINGS / "contexts/files/file_contexts")
    return hashlib.sha256(b"".join(file.read_bytes() for file in files)).digest()


def install(root, tree):
    """Must be the last change to the tree, because a later file would have no label."""
    for part in (SETTINGS, STORE):
        (tree / part).parent.mkdir(parents=True, exist_ok=True)
        output("cp", "-aT", root / part, tree / part)
    (tree / "etc/selinux/config").write_text("SELINUX=enforcing\nSELINUXTYPE=targeted\n")
    (tree / "etc/systemd/journald.conf.d/selinux.conf").write_text("[Journal]\nAudit=no\n")
    with open(tree / "etc/systemd/system/test-agent.service", "a", encoding="utf-8") as unit:
        unit.write(f"SELinuxContext={ADMINISTRATOR}\n")
    contexts = tree / SETTINGS / "contexts/files"
    (contexts / "file_contexts.subs").write_text("".join(f"{own} {rhel}\n" for own, rhel in SAME_AS.items()))
    output("semodule", "--path", tree, "--store", "targeted", "--noreload", "--disable_dontaudit",
           "--install", MODULE)
    output("setfiles", "-F", "-c", compiled(tree), "-r", tree, contexts / "file_contexts", tree)
