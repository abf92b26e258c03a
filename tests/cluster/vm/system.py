# SPDX-License-Identifier: GPL-2.0-or-later
"""The guests' operating system: a Debian tree without GaussHA, downloaded once."""
import hashlib
import os
import shutil
import subprocess

# GaussHA's dependencies are included, because the guests reach no repository.
PACKAGES = """
linux-image-amd64 tiny-initramfs busybox-static kmod udev systemd systemd-sysv dbus libpam-systemd polkitd
network-manager firewalld nftables iproute2 iputils-ping chrony procps psmisc bzip2 python3
corosync pacemaker pacemaker-cli-utils pcs resource-agents libpq5 libjson-c5 libyaml-0-2 libglib2.0-0 postgresql-15
selinux-utils policycoreutils nfs-common nfs-kernel-server
""".split()
UNUSED = ("/usr/share/man/*", "/usr/share/locale/*", "/usr/share/doc/*", "/usr/lib/postgresql/15/lib/bitcode/*",
          *(f"/lib/modules/*/kernel/{name}/*" for name in (
              "sound", "drivers/gpu", "drivers/media", "drivers/net/wireless", "drivers/net/ethernet",
              "drivers/scsi", "drivers/infiniband", "drivers/staging")))


def output(*command):
    return subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE).stdout


def sources():
    """Returns the host's own sources of Debian packages."""
    lines = output("apt-get", "indextargets", "--format", "deb $(REPO_URI) $(RELEASE) $(COMPONENT)",
                   "Origin: Debian", "Identifier: Packages").splitlines()
    if not lines:
        raise RuntimeError("apt knows no source of Debian packages: run apt-get update")
    return list(dict.fromkeys(lines))


def tree(directory, log):
    """Returns the path of the tree, and makes it if it is missing."""
    name = hashlib.sha256(repr((PACKAGES, UNUSED)).encode()).hexdigest()[:12]
    path, unfinished = directory / f"debian-{name}", directory / "debian-unfinished"
    if path.exists():
        return path
    for old in directory.glob("debian-*"):
        shutil.rmtree(old)
    proxies = [line for line in output("apt-config", "dump").splitlines()
               if line.lower().startswith(("acquire::http::proxy", "acquire::https::proxy"))]
    # In a mount namespace, so that an interrupted run leaves no /dev or /proc mounted in the tree.
    subprocess.run(
        ["unshare", "--mount", "mmdebstrap", "--variant=apt", "--include=" + ",".join(PACKAGES),
         *(f"--aptopt={line}" for line in proxies), *(f"--dpkgopt=path-exclude={name}" for name in UNUSED),
         '--essential-hook=mkdir -p "$1/etc/postgresql-common/createcluster.d" && '
         'echo create_main_cluster = false >"$1/etc/postgresql-common/createcluster.d/none.conf"',
         "bookworm", unfinished, *sources()],
        env={**os.environ, "INITRD": "No"}, stdin=subprocess.DEVNULL, stdout=log, stderr=log, check=True)
    unfinished.rename(path)
    return path
