# SPDX-License-Identifier: GPL-2.0-or-later
"""What building starts from: the packages that packaging/deps installs, and the sources
that packaging/export finds.  Nothing is installed on this host.  Needs root."""
import os
import re
import shutil
import tempfile
import unittest

import pytest

from tests.host.packaging.packages import AS_NOBODY, CHECKOUT, needs, output, run
from tests.host.packaging.repositories import Host, make_repository, write_program

pytestmark = pytest.mark.quick

DEPS = f"{CHECKOUT}/packaging/deps"
# The repositories' ids on RHEL, and on its rebuilds since 9 and in 8.
IDS = (("rhel-9-for-x86_64-highavailability-rpms", "codeready-builder-for-rhel-9-x86_64-rpms"),
       ("highavailability", "crb"), ("ha", "powertools"))
OTHER_IDS = ("highavailability-source", "crb-debuginfo", "resilientstorage",
             "rhel-9-for-x86_64-highavailability-eus-rpms",
             "codeready-builder-for-rhel-9-x86_64-debug-rpms")


def provides(*modules):
    return [f"Provides: pkgconfig({module})" for module in modules]


BASE = {"gcc 11": ["Recommends: postgresql"], "make 4": [], "gettext 0.21": [],
        "rpm-build 4": [], "postgresql 13": [],
        "systemd-rpm-macros 252": ["Provides: /usr/lib/rpm/macros.d/macros.systemd"],
        "libpq-devel 13": provides("libpq"), "libxml2-devel 2": provides("libxml-2.0"),
        "json-c-devel 0.14": provides("json-c"), "openssl-devel 3": provides("libcrypto"),
        "glib2-devel 2.68": provides("gio-2.0"), "libyaml-devel 0.2": provides("yaml-0.1")}
CLUSTER = {"corosync 3.1": [], "pacemaker 2.1": [], "pcs 0.11": [], "corosynclib-devel 3.1":
           provides("libcpg", "libquorum", "libvotequorum", "libcmap", "libcfg")}
BUILDER = {"libqb-devel 2": provides("libqb")}
FOR_BUILDING = {"gcc", "make", "gettext", "rpm-build", "systemd-rpm-macros", "libpq-devel",
                "libxml2-devel", "json-c-devel", "openssl-devel", "corosynclib-devel", "libqb-devel",
                "glib2-devel", "libyaml-devel"}


class Case(unittest.TestCase):
    def setUp(self):
        self.top = self.enterContext(tempfile.TemporaryDirectory())


@pytest.mark.rotating
class WithDnf(Case):
    @classmethod
    def setUpClass(cls):
        top = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.base, cls.cluster, cls.builder = (
            make_repository(f"{top}/{number}", stubs)
            for number, stubs in enumerate((BASE, CLUSTER, BUILDER)))

    def host(self):
        host = Host(tempfile.mkdtemp(dir=self.top))
        host.know("baseos", self.base)
        return host

    def test_it_installs_only_what_building_needs_from_repositories_that_stay_disabled(self):
        for cluster, builder in IDS:
            host = self.host()
            host.know(cluster, self.cluster, enabled=False)
            host.know(builder, self.builder, enabled=False)
            for name in OTHER_IDS:
                host.know(name, "/nonexistent", enabled=False)
            before = host.configuration()
            done = host.type_(DEPS)
            self.assertEqual(done.returncode, 0, done.stdout)
            self.assertIn("pkgconfig(libcpg)", done.stdout)
            self.assertEqual(set(re.findall(r"using the repository (\S+)", done.stdout)),
                             {cluster, builder})
            self.assertEqual(set(host.installed()), FOR_BUILDING)
            self.assertEqual(host.configuration(), before)
            write_program(f"{host.bin}/dnf", "echo dnf ran; exit 1")
            again = host.type_(f"{DEPS} rpm")
            self.assertEqual((again.returncode, again.stdout), (0, ""))

    def test_a_mirror_serves_where_the_usual_repositories_cannot_be_reached(self):
        host = self.host()
        host.know("mirror-1", self.cluster)
        host.know("mirror-2", self.builder)
        host.know("crb", "/nonexistent", enabled=False)
        done = host.type_(DEPS)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual(set(host.installed()), FOR_BUILDING)

    def test_without_the_repositories_it_names_them_and_installs_nothing(self):
        host = self.host()
        done = host.type_(DEPS)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"No match for argument: pkgconfig\(libcpg\)")
        self.assertIn("HighAvailability", done.stdout.splitlines()[-1])
        self.assertEqual(host.installed(), {})

    def test_the_lab_is_refused(self):
        done = self.host().type_(f"{DEPS} lab")
        self.assertEqual(done.returncode, 1)
        self.assertIn("needs Debian", done.stdout)


class WithApt(Case):
    def test_building_brings_no_server_and_the_demo_no_monitoring(self):
        monitoring = {"prometheus", "haproxy"}
        servers = {"postgresql-15", "corosync", "pacemaker", "pcs", *monitoring}
        self.assertEqual(output(DEPS, "--list"), output(DEPS, "--list", "deb"))
        self.assertEqual(needs("deb") & servers, set())
        self.assertEqual(needs("rpm") & servers, set())
        self.assertEqual(needs("lab") & servers, servers - monitoring)
        self.assertLessEqual(servers, needs("check"))

    def test_a_user_is_told_what_is_missing(self):
        os.chmod(self.top, 0o755)
        deps = shutil.copy(DEPS, self.top)
        environment = {"PATH": f"{self.top}:/usr/bin"}
        self.assertEqual(output(*AS_NOBODY, deps, "deb", env=environment), "")
        write_program(f"{self.top}/dpkg-query", '/usr/bin/dpkg-query "$@" | grep -v "^libqb-dev "')
        done = run(*AS_NOBODY, deps, "deb", env=environment)
        self.assertEqual(done.returncode, 1)
        self.assertIn("missing: libqb-dev\n", done.stdout)
        self.assertIn("sudo", done.stdout)

    def test_an_unknown_set_is_refused_beside_a_known_one(self):
        done = run(DEPS, "--list", "dmeo", "build")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r'^deps: there is no set "dmeo".*\n$')

    def test_every_set_that_the_makefile_names_exists(self):
        makefiles = output("sh", "-c", "cat Makefile tests/*.mk", cwd=CHECKOUT)
        names = set(re.findall(r": deps-([a-z]+)", makefiles))
        self.assertLessEqual({"lab", "check"}, names)
        for name in names:
            self.assertIn("gcc", output(DEPS, "--list", name).split())


class Sources(Case):
    def exported(self, tree):
        """{path: mode} of what the tree's own packaging/export copies."""
        output(f"{tree}/packaging/export", f"{self.top}/exported")
        said = output("find", f"{self.top}/exported", "-type", "f", "-printf", "%P %m\\n")
        return dict(line.split() for line in said.splitlines())

    def tree(self, path):
        """As an administrator with a strict umask has it, after a build."""
        output("sh", "-ec", 'umask 077; mkdir -p "$1/packaging" "$1/build"; cd "$1"; '
               'cp "$0" packaging; touch VERSION build/old.o', f"{CHECKOUT}/packaging/export", path)
        return path

    def test_an_archive_may_be_unpacked_in_the_checkout_of_something_else(self):
        output("git", "init", "-q", f"{self.top}/home")
        output("sh", "-c", 'echo "*" >"$0"', f"{self.top}/home/.gitignore")
        self.assertEqual(self.exported(self.tree(f"{self.top}/home/gaussha")),
                         {"VERSION": "644", "packaging/export": "755"})

    def test_a_checkout_gives_what_git_does_not_ignore(self):
        tree = self.tree(f"{self.top}/gaussha")
        output("sh", "-ec", "git init -q; printf 'build\\n*.swp\\n' >.git/info/exclude; touch a.swp",
               cwd=tree)
        self.assertEqual(self.exported(tree), {"VERSION": "644", "packaging/export": "755"})

    def test_what_root_builds_goes_to_the_owner_of_the_checkout(self):
        output("sh", "-ec", "mkdir -p build/rpm; touch build/rpm/log; chown nobody .", cwd=self.top)
        output(f"{CHECKOUT}/packaging/give-back", "build/rpm", cwd=self.top)
        self.assertEqual(output("find", self.top, "!", "-user", "nobody"), "")
