# SPDX-License-Identifier: GPL-2.0-or-later
"""The packages: built from a clean export, looked into, installed, upgraded,
downgraded and removed.  Needs root.  What an upgrade does to a database that
runs is shown in tests/cluster/upgrade/test_upgrade.py."""
import glob
import os
import re
import shutil
import subprocess
import tempfile
import unittest

import pytest

from tests.harness import readme
from tests.host.lint import quotes
from tests.host.packaging import packages, repositories
from tests.host.packaging.packages import CHECKOUT, output, read, run

pytestmark = pytest.mark.release

PROGRAMS = ("/usr/bin/", "/usr/sbin/", "/usr/lib/ocf/", "/usr/libexec/")
UNIT = "/usr/lib/systemd/system/"
RECORD = "/var/lib/gaussha/db.record"
ENABLED = "/etc/systemd/system/corosync.service.wants/gausshad.service"
# The managers' own: databases, logs, caches.
# System users and groups stay when their package goes.
ACCOUNTS = ("/etc/group", "/etc/gshadow", "/etc/passwd", "/etc/shadow", "/etc/.pwd.lock")
DPKG = ("/var/lib/dpkg/", "/var/log/", "/var/cache/", "/etc/ld.so.cache", *ACCOUNTS)
RPM = ("/tmp/", "/var/cache/", *ACCOUNTS)


class Case(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        # In memory: an overlay's upper half cannot be on every file system.
        cls.top = tempfile.mkdtemp(prefix="gaussha-packages-", dir="/dev/shm")
        cls.addClassCleanup(shutil.rmtree, cls.top)
        cls.packages = cls.make_packages()

    def root(self):
        top = tempfile.mkdtemp(prefix="root-", dir=self.top)
        return packages.Root(top, self.packages)

    def unpacked(self, path):
        """Where a file of files.txt is in the unpacked package."""
        top = self.packages.unpacked
        for place in (path, f"{path}.gz", path.removeprefix("/usr")):
            if os.path.lexists(top + place):
                return top + place
        raise AssertionError(f"no {path} in the package")

    def listed(self, *beginnings):
        return [path for path in packages.listed() if path.startswith(beginnings)]

    def units(self):
        """Of our own; a drop-in is about somebody else's."""
        return [path for path in self.listed(UNIT) if ".d/" not in path and ".wants/" not in path]


class Building:
    def test_it_ends_with_the_path_of_the_package(self):
        self.assertEqual(self.packages.last_lines, [self.packages.rpm, self.packages.deb])

    def test_the_unit_tests_ran_with_the_build_requirements_alone(self):
        log = read(f"{self.packages.clean}/build/rpm/log")
        self.assertRegex(log, r"(?m)^\d{4,} passed, 0 failed(, \d+ skipped)?$")
        for path in ("/usr/bin/groff", "/usr/bin/xmllint", "/usr/bin/pytest-3", "/usr/sbin/pcs",
                     "/usr/sbin/nft", "/usr/share/pcs", "/usr/share/resource-agents"):
            self.assertTrue(os.path.exists(path), path)
            self.assertEqual(run(*self.packages.minimal["rpm"], "test", "-e", path).returncode, 1, path)


class WhatIsInThem:
    def test_the_rpm_has_the_listed_files_with_these_modes_and_owners(self):
        rpm = self.packages.rpm_files()
        license_text = f"/usr/share/licenses/gaussha-{self.packages.version}"
        role = "/usr/share/ansible/roles/gaussha"
        for path in (f"{license_text}/COPYING", license_text, "/usr/share/doc/gaussha",
                     "/usr/share/doc/gaussha/monitoring",
                     "/usr/lib/ocf/resource.d/gaussha", "/usr/libexec/gaussha",
                     f"{UNIT}corosync.service.d", f"{UNIT}pacemaker.service.d",
                     f"{UNIT}nftables.service.d", "/run/gaussha", "/usr/share/ansible",
                     "/usr/share/ansible/roles", role, f"{role}/defaults", f"{role}/tasks"):
            del rpm[path]
        self.assertEqual(rpm, packages.listed())

    def test_no_file_has_capabilities_of_its_own(self):
        for path in self.listed("/"):
            try:
                found = os.getxattr(self.unpacked(path), "security.capability")
            except OSError:
                found = None
            self.assertIsNone(found, path)
        self.assertNotIn("cap_", output("rpm", "-qp", "--filecaps", self.packages.rpm))

    def test_all_carry_the_version_of_the_checkout(self):
        version = self.packages.version
        self.assertEqual(version, output("dpkg-deb", "-f", self.packages.deb, "Version").strip())
        self.assertEqual(version, output(
            "rpm", "-qp", "--qf", "%{VERSION}", self.packages.rpm))
        said = output(self.unpacked("/usr/sbin/gausshad"), "--version")
        self.assertEqual(said, f"gausshad {version}\n")

    def test_both_need_what_programs_load_when_they_need_it(self):
        self.assertIn("libpq5", output("dpkg-deb", "-f", self.packages.deb, "Depends"))
        self.assertIn("libpq.so.5", output("rpm", "-qp", "--requires", self.packages.rpm))

    def is_script(self, path):
        with open(self.unpacked(path), "rb") as file:
            return file.read(2) == b"#!"

    def test_programs_are_hardened(self):
        compiled = [path for path in self.listed(*PROGRAMS)
                    if not self.is_script(path)]
        self.assertGreater(len(compiled), 5)
        for path in compiled:
            said = output("readelf", "-dWl", self.unpacked(path))
            self.assertRegex(said, r"FLAGS_1.*NOW.*PIE", path)
            self.assertIn("GNU_RELRO", said, path)
            self.assertIn("__stack_chk_fail", output(
                "readelf", "-W", "--dyn-syms", self.unpacked(path)), path)

    def test_every_program_has_its_page_and_every_daemon_its_unit(self):
        pages = {re.sub(r"\.\d$", "", os.path.basename(path))
                 for path in self.listed("/usr/share/man/")}
        for path in self.listed(*PROGRAMS):
            name = os.path.basename(path)
            if "/libexec/" in path:
                continue
            self.assertIn(f"ocf_gaussha_{name}" if "/ocf/" in path else name, pages)
        units = {os.path.basename(path) for path in self.units()}
        spec = read(f"{CHECKOUT}/packaging/gaussha.spec")
        known = {kind: set(re.search(rf"^%global {kind} (.*)$", spec, re.M)[1].split())
                 for kind in ("daemons", "timers", "served", "booted")}
        started = {name.replace(".timer", ".service").replace(".socket", "@.service")
                   for name in known["timers"]}
        self.assertEqual(units, set.union(*known.values()) | started)

    def test_a_daemon_says_what_its_unit_waits_for(self):
        """Else systemd ends it: when it has started, or again and again."""
        for path in self.units():
            unit = read(self.unpacked(path))
            if path.endswith((".timer", ".socket")):
                continue
            program = re.search(r"^ExecStart=(\S+)", unit, re.M)[1]
            with open(self.unpacked(program), "rb") as file:
                text = file.read()
            if "Type=notify" in unit:
                self.assertIn(b"READY=1\0", text)
            if "WatchdogSec=" in unit:
                self.assertIn(b"WATCHDOG=1\0", text)

    def test_a_page_that_is_installed_leads_to_pages_that_are(self):
        """The README too, which lies beside the others there."""
        top = f"{self.packages.unpacked}/usr/share/doc/gaussha"
        pages = glob.glob(f"{top}/**/*.md", recursive=True)
        self.assertIn(f"{top}/README.md", pages)
        self.assertGreater(len(pages), 10)
        for page in pages:
            for _, target, from_top in quotes.links(read(page)):
                path = (f"{top}/{target.removeprefix('doc/')}" if from_top
                        else os.path.join(os.path.dirname(page), target))
                self.assertTrue(os.path.exists(path), f"{page}: {target}")

    def test_scripts_are_shell(self):
        scripts = {**self.packages.deb_scripts(), **self.packages.rpm_scripts()}
        self.assertLessEqual({"postinst", "postrm", "postinstall", "preuninstall",
                              "postuninstall"}, set(scripts))
        for name, text in scripts.items():
            for shell in ("bash", "dash"):
                done = subprocess.run([shell, "-n"], input=text, text=True, check=False,
                                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
                self.assertEqual((done.returncode, done.stdout), (0, ""), f"{name}\n{text}")

    def test_rpmlint_finds_nothing_that_is_not_explained(self):
        folder = os.path.dirname(self.packages.rpm)
        found = run("rpmlint", "-c", f"{CHECKOUT}/packaging/rpmlint.toml",
                    *glob.glob(f"{folder}/**/*.rpm", recursive=True),
                    f"{CHECKOUT}/packaging/gaussha.spec").stdout
        self.assertRegex(found, r"[34] packages and 1 specfiles checked; 0 errors, 0 warnings", found)

    def test_lintian_finds_nothing_that_is_not_explained(self):
        folder = os.path.dirname(self.packages.deb)
        changes, = [name for name in os.listdir(folder) if name.endswith(".changes")]
        found = output("lintian", "--allow-root", "--info", "--display-info",
                       f"{folder}/{changes}")
        self.assertEqual(found, "")


class ManualPages:
    def pages(self):
        return [self.unpacked(path) for path in self.listed("/usr/share/man/")]

    def render(self, page):
        done = subprocess.run(
            ["man", "--warnings", "-l", page], text=True, check=False, capture_output=True,
            stdin=subprocess.DEVNULL,
            env={**os.environ, "LC_ALL": "C.UTF-8", "MANWIDTH": "100", "MANPAGER": "cat"})
        self.assertEqual((done.returncode, done.stderr), (0, ""), page)
        return done.stdout

    def test_each_renders_without_a_warning(self):
        for page in self.pages():
            said = self.render(page)
            for section in ("NAME", "DESCRIPTION", "SEE ALSO"):
                self.assertIn(f"\n{section}\n", said, page)

    def test_the_overview_has_the_commands_of_the_readme(self):
        said = self.render(self.unpacked("/usr/share/man/man7/gaussha.7"))
        said = " ".join(said.replace("\\\n", " ").split())
        text = read(f"{CHECKOUT}/README.md")
        for argv in readme.commands(text, "resources"):
            command = " ".join(f'{word.split("=")[0]}="{word.split("=", 1)[1]}"'
                               if " " in word else word for word in argv)
            self.assertIn(command, said)


class Debian:
    def install(self, root, path):
        return root.do("dpkg", "-i", root.inside(path))

    def test_the_deb_has_the_listed_files_with_these_modes_and_owners(self):
        deb = self.packages.deb_files()
        for path in ("/usr/share/doc/gaussha/copyright", "/usr/share/doc/gaussha/changelog",
                     "/usr/share/lintian/overrides/gaussha"):
            del deb[path]
        self.assertEqual(deb, packages.listed())

    def test_it_is_installed_upgraded_downgraded_removed_and_purged(self):
        root = self.root()
        self.install(root, self.packages.deb)
        self.assertEqual(root.do("stat", "-c", "%a %U", "/var/lib/gaussha", "/run/gaussha"),
                         "700 root\n755 root\n")
        self.assertIn("gaussha-status:", root.do("getent", "group", "gaussha-status"))
        self.assertTrue(root.do("readlink", ENABLED).endswith("/gausshad.service\n"))
        root.write(RECORD, "precious")
        self.install(root, self.packages.deb_as("9.0"))
        self.assertEqual(root.do("dpkg", "-V", "gaussha"), "")
        self.assertIn("downgrading", self.install(root, self.packages.deb))
        self.assertEqual(root.do("dpkg", "-V", "gaussha"), "")
        self.assertEqual(root.do("cat", RECORD), "precious")
        root.do("dpkg", "-r", "gaussha")
        # As with every Debian package, that it was enabled is kept until purge.
        self.assertEqual([path for path in root.traces(*DPKG) if "systemd" not in path], [RECORD])
        root.do("dpkg", "-P", "gaussha")
        self.assertEqual(root.traces(*DPKG), [])

    def test_the_units_are_sound(self):
        root = self.root()
        self.install(root, self.packages.deb)
        for path in self.units():
            self.assertEqual(root.do("systemd-analyze", "verify", path), "")
        # With what the package adds to it.
        said = root.do("systemd-analyze", "verify", "pacemaker.service")
        self.assertNotIn("gaussha", said)


class Rpm:
    """rpm knows of no package that apt installed: hence --nodeps."""
    RPM = ("rpm", "--dbpath", "/tmp/rpmdb")

    def test_it_is_installed_into_an_empty_root_and_verified(self):
        top = f"{self.top}/empty"
        os.makedirs(top)
        rpm = ("rpm", "--root", top, "--dbpath", "/var/lib/rpm")
        output(*rpm, "-i", "--nodeps", "--noscripts", self.packages.rpm)
        for path, (mode, _) in packages.listed().items():
            there = [place for place in (path, f"{path}.gz") if os.path.lexists(top + place)]
            self.assertEqual(len(there), 1, path)
            self.assertEqual(output("stat", "-c", "%A", top + there[0]).strip(), mode, path)
        self.assertEqual(output(*rpm, "-V", "--nodeps", "gaussha"), "")
        os.chmod(f"{top}/usr/sbin/gausshad", 0o777)
        self.assertIn("gausshad", run(*rpm, "-V", "--nodeps", "gaussha").stdout)

    def test_it_is_installed_upgraded_downgraded_and_removed(self):
        root = self.root()
        older = root.inside(self.packages.rpm_as("0.0.1"))
        newer = root.inside(self.packages.rpm)
        self.assertNotRegex(root.do(*self.RPM, "-i", "--nodeps", older), "warning|error|fail")
        self.assertTrue(root.do("readlink", ENABLED).endswith("/gausshad.service\n"))
        self.assertEqual(root.do("stat", "-c", "%a %U", "/var/lib/gaussha", "/run/gaussha"),
                         "700 root\n755 root\n")
        self.assertIn("gaussha-status:", root.do("getent", "group", "gaussha-status"))
        root.write(RECORD, "precious")
        root.do(*self.RPM, "-U", "--nodeps", newer)
        self.assertEqual(root.do(*self.RPM, "-V", "--nodeps", "gaussha"), "")
        refused = root.run(*self.RPM, "-U", "--nodeps", older)
        self.assertNotEqual(refused.returncode, 0)
        self.assertIn("newer", refused.stdout)
        self.assertEqual(root.do(*self.RPM, "-V", "--nodeps", "gaussha"), "")
        root.do(*self.RPM, "-U", "--nodeps", "--oldpackage", older)
        self.assertEqual(root.do(*self.RPM, "-V", "--nodeps", "gaussha"), "")
        self.assertEqual(root.do("cat", RECORD), "precious")
        root.do(*self.RPM, "-e", "--nodeps", "gaussha")
        self.assertEqual(root.traces(*RPM), [RECORD])

    def test_an_upgrade_restarts_the_daemons_that_run_and_does_nothing_else(self):
        """As systemd is asked to: the first process here is none."""
        root = self.root()
        root.do(*self.RPM, "-i", "--nodeps", root.inside(self.packages.rpm_as("0.0.2")))
        root.do("rm", "/usr/bin/systemctl")
        root.write("/usr/bin/systemctl", '#!/bin/sh\necho "$*" >>/tmp/asked\n')
        root.do("chmod", "755", "/usr/bin/systemctl")
        root.do(*self.RPM, "-U", "--nodeps", root.inside(self.packages.rpm))
        self.assertEqual(root.do("cat", "/tmp/asked").splitlines(), [
            "daemon-reload", "try-restart gausshad.service gaussha-quorumd.service gaussha-health.service"])

    def test_only_the_keeper_is_enabled(self):
        for kind, install in (("rpm", (*self.RPM, "-i", "--nodeps")), ("deb", ("dpkg", "-i"))):
            root = self.root()
            root.do(*install, root.inside(getattr(self.packages, kind)))
            links = root.do("find", "/etc/systemd/system", "-name", "gauss*").split()
            self.assertTrue(links, kind)
            self.assertEqual({os.path.basename(link) for link in links},
                             {"gausshad.service"}, kind)


class Dnf:
    """The pages' own commands, typed in the directory where `make rpm` left the package."""
    CLUSTER = {"corosync 3.1.0": [], "pacemaker 2.1.0": [], "pcs 0.10.10": [], "resource-agents 4": []}

    def host(self, cluster):
        """The system's other packages are one that provides what the programs link to."""
        top = tempfile.mkdtemp(prefix="dnf-", dir=self.top)
        linked = [f"Provides: {line}" for line in output("rpm", "-qpR", self.packages.rpm).splitlines()
                  if line.startswith("/") or line.endswith(")") and not line.startswith("rpmlib(")]
        host = repositories.Host(top)
        host.know("all", repositories.make_repository(f"{top}/all", {
            "system 1": linked, "chrony 4": [], "nftables 1": [], "libaio 1": [],
            "numactl-libs 2": [], **cluster}))
        return host

    def type_(self, host, page, verb, more=""):
        line, = re.findall(rf"(?m)^dnf {verb} .*gaussha[^#\n]*", read(f"{CHECKOUT}/{page}"))
        return host.type_(line + more, os.path.dirname(self.packages.rpm))

    def test_the_readme_installs_the_package_with_what_a_node_needs(self):
        host = self.host(self.CLUSTER)
        done = self.type_(host, "README.md", "install")
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual(set(host.installed()), {
            "gaussha", "chrony", "corosync", "pacemaker", "pcs", "resource-agents", "nftables",
            "libaio", "numactl-libs", "system"})
        self.assertTrue(os.access(f"{host.root}/usr/bin/gaussha", os.X_OK))

    def test_the_manual_upgrades_it(self):
        host = self.host(self.CLUSTER)
        done = host.type_(f"dnf install -y {self.packages.rpm_as('0.0.3')}")
        self.assertEqual(done.returncode, 0, done.stdout)
        done = self.type_(host, "doc/upgrade.md", "upgrade", " -y")
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual(host.installed()["gaussha"], self.packages.version)

    def test_a_pacemaker_or_pcs_without_the_role_promoted_is_refused(self):
        for name, version in (("pacemaker", "2.0.5"), ("pcs", "0.10.8")):
            others = {stub: [] for stub in self.CLUSTER if stub.split()[0] != name}
            host = self.host({**others, f"{name} {version}": []})
            self.assertEqual(host.type_(f"dnf install -y {name}").returncode, 0)
            done = self.type_(host, "README.md", "install")
            self.assertEqual(done.returncode, 1, done.stdout)
            self.assertRegex(done.stdout, rf"{name} (>=|<) ")
            self.assertEqual(host.installed(), {name: version})


@pytest.mark.set_up(1200)
@pytest.mark.timeout(2 * packages.BUILD_S)
class CleanBuild(Building, WhatIsInThem, ManualPages, Debian, Rpm, Dnf, Case):
    """One class, so that one worker builds the packages, once.  It takes a lab's place, because the
    unit tests of the build would miss their deadlines beside two labs."""

    @classmethod
    def make_packages(cls):
        return packages.Packages(cls.top)


@pytest.mark.rotating
class LabPackage(ManualPages, Debian, Case):
    """The Debian package that the other tests install."""

    @classmethod
    def make_packages(cls):
        path, = glob.glob(f"{CHECKOUT}/build/deb/gaussha_*.deb")
        return packages.Deb(cls.top, shutil.copy(path, cls.top))


@pytest.mark.quick
class Sources(unittest.TestCase):
    def test_both_ask_for_every_library_that_is_linked(self):
        """What builds here also builds where nothing else is installed."""
        makefiles = read(f"{CHECKOUT}/Makefile") + read(f"{CHECKOUT}/tests/tests.mk")
        linked = set(re.findall(r" -l([a-z0-9_-]+(?:\.\d+)?)", makefiles)) - {"dl"}
        spec = read(f"{CHECKOUT}/packaging/gaussha.spec")
        control = read(f"{CHECKOUT}/packaging/debian/control")
        self.assertIn("cfg", linked)
        for name in linked:
            module, package = {"xml2": ("libxml-2.0", "libxml2-dev"),
                               "json-c": ("json-c", "libjson-c-dev"),
                               "yaml": ("yaml-0.1", "libyaml-dev"),
                               **dict.fromkeys(("gio-2.0", "gobject-2.0", "glib-2.0"),
                                               ("gio-2.0", "libglib2.0-dev")),
                               "crypto": ("libcrypto", "libssl-dev"),
                               "corosync_common": ("libcpg", "libcorosync-common-dev")}.get(
                                   name, (f"lib{name}", f"lib{name}-dev"))
            self.assertRegex(spec, rf"(?m)^BuildRequires:  pkgconfig\({re.escape(module)}\)( >=|$)")
            self.assertRegex(control, rf"(?m)^ {re.escape(package)}( \(>= .*\))?,$")

    def test_units_of_programs_to_come_are_sound(self):
        top = self.enterContext(tempfile.TemporaryDirectory())
        for name in os.listdir(f"{CHECKOUT}/packaging/systemd"):
            if name.endswith((".service", ".socket")):
                with open(f"{top}/{name}", "w", encoding="utf-8") as file:
                    file.write(read(f"{CHECKOUT}/packaging/systemd/{name}")
                               .replace("@SBINDIR@/" + name.removesuffix(".service"), "/bin/true")
                               .replace("@SBINDIR@/gausshad", "/bin/true")
                               .replace("@BINDIR@/gaussha", "/bin/true"))
        for path in glob.glob(f"{top}/*.service"):
            self.assertEqual(output("systemd-analyze", "verify", "--man=no", path), "")
