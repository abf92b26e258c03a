# SPDX-License-Identifier: GPL-2.0-or-later
"""A host for dnf: a private root directory, and local repositories of empty packages."""
import glob
import os
import shutil

from tests.host.packaging.packages import output, run


def write_program(path, script):
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"#!/bin/sh\n{script}\n")
    os.chmod(path, 0o755)


def make_repository(path, stubs):
    """stubs: {"NAME VERSION": lines of a spec, such as "Provides: x"}.  Returns the path."""
    os.makedirs(path)
    spec = "Name: stubs\nVersion: 1\nRelease: 1\nSummary: s\nLicense: none\n%description\ns\n"
    for stub, lines in stubs.items():
        name, version = stub.split()
        spec += "\n".join([f"%package -n {name}", f"Version: {version}", "Summary: s", *lines,
                           f"%description -n {name}", "s", f"%files -n {name}", ""])
    with open(f"{path}/stubs.spec", "w", encoding="utf-8") as file:
        file.write(spec)
    output("rpmbuild", "-bb", "--define", f"_topdir {path}", f"{path}/stubs.spec")
    output("createrepo_c", "--no-database", path)
    return path


class Host:
    """Its commands find a dnf and an rpm that work on its root, and no dpkg."""

    def __init__(self, top):
        self.root, self.bin = f"{top}/root", f"{top}/bin"
        os.makedirs(f"{self.root}/etc/yum.repos.d")
        os.makedirs(self.bin)
        with open(f"{top}/dnf.conf", "w", encoding="ascii") as file:
            file.write("[main]\n")
        # The root has no shell for a package's scripts.
        write_program(f"{self.bin}/dnf",
                      f"exec {shutil.which('dnf')} --installroot={self.root} --releasever=9 "
                      f"--config={top}/dnf.conf --noplugins --setopt=reposdir={self.root}/etc/yum.repos.d "
                      '--setopt=tsflags=noscripts "$@"')
        write_program(f"{self.bin}/rpm", f'exec {shutil.which("rpm")} --root={self.root} "$@"')
        write_program(f"{self.bin}/dpkg-query", "exit 127")

    def know(self, name, path, enabled=True):
        with open(f"{self.root}/etc/yum.repos.d/{name}.repo", "w", encoding="utf-8") as file:
            file.write(f"[{name}]\nname={name}\nbaseurl=file://{path}\ngpgcheck=0\n"
                       f"skip_if_unavailable=0\nenabled={int(enabled)}\n")

    def configuration(self):
        return output("cat", *sorted(glob.glob(f"{self.root}/etc/yum.repos.d/*")))

    def type_(self, line, directory="/"):
        return run("bash", "-c", line, cwd=directory,
                   env={"PATH": f"{self.bin}:/usr/sbin:/usr/bin", "HOME": "/root", "LC_ALL": "C.UTF-8"})

    def installed(self):
        """{name: version}"""
        said = self.type_("rpm -qa --qf '%{NAME} %{VERSION}\\n' 2>/dev/null").stdout
        return dict(line.split() for line in said.splitlines())
