# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha prepare on new hosts: it installs openGauss from its archives, sets up what
a node needs, and changes nothing when it is typed again."""
import hashlib
import os
import subprocess
import tarfile
import tempfile
import unittest

import pytest

from tests.harness import releases
from tests.harness.one_host import read_terminal
from tests.lab.cluster import CHECKOUT, INSTALLATION, Lab

pytestmark = pytest.mark.rotating

SERVER = "openGauss-Server-6.0.2-openEuler22.03-x86_64.tar.bz2"
ALL = "openGauss-All-6.0.2-openEuler22.03-x86_64.tar.gz"
LITE = "openGauss-Lite-6.0.2-openEuler22.03-x86_64.tar.gz"
CENTOS = "openGauss-5.0.3-CentOS-64bit.tar.bz2"
OLD = "openGauss-3.0.2-CentOS-64bit.tar.bz2"
VERSION = "openGauss-Lite-6.0.2\n92.974\n"
# Programs that need libraries which no host has.
FOR_ANOTHER_SYSTEM = """mkdir -p other/bin other/lib && cd other && touch lib/old &&
for name in libreadline.so.0 libaio.so.0; do
    echo 'int empty;' | cc -shared -Wl,-soname,$name -x c -o $name -
done &&
echo 'int main(void) { return 0; }' | cc -o bin/gs_initdb -x c - &&
cp bin/gs_initdb bin/gs_ctl &&
echo 'int main(void) { return 0; }' | cc -o bin/gaussdb -x c - -x none -Wl,--no-as-needed *.so.0"""
DAMAGED, FOREIGN, OPTION = "damaged.tar.bz2", "foreign.tar.gz", "option.tar.gz"
# Everything that prepare may change.
STATE = ("find /etc /opt/openGauss /home/omm /var/lib/opengauss /dev/watchdog /root/chronyd "
         "/root/firewall -printf '%p %u %m %T@\\n' 2>/dev/null | sort")
# In place of programs that a lab's nodes lack.
PROGRAMS = {
    "firewall-cmd": """for word; do case $word in
--query-*) test ! -e /root/firewall-dies || kill $$
    grep -qxF -e "--add-${word#--query-}" /root/firewall; exit;;
--list-all-zones) cat /root/firewall;;
--add-*) echo "$word" >>/root/firewall;;
esac; done""",
    "systemctl": """case "$*" in
"restart systemd-logind") exit;;
"enable --now chronyd") touch /root/chronyd; exit;;
is-*" chronyd") test -e /root/chronyd; exit;;
esac
exec /usr/bin/systemctl "$@\"""",
    "modprobe": """test "$*" = "--dry-run softdog" && exit
test "$*" = softdog && touch /dev/watchdog""",
}

# Intel's timer as the kernel shows it; harmless devices stand for the watchdogs.
INTEL = """mount -t tmpfs none /sys/class; cd /sys/class; mkdir -p watchdog/watchdog0
echo iTCO_wdt >watchdog/watchdog0/identity
ln -s null /dev/watchdog; ln -s zero /dev/watchdog0"""
# A modprobe for which softdog is blacklisted, and is missing while /root/lacks exists.
BLACKLISTING = """test -e /root/lacks && exit 1
case "$*" in
"--show-depends softdog") echo insmod /lib/modules/softdog.ko;;
"--show-depends gaussha-softdog") grep '^install gaussha-softdog ' /etc/modprobe.d/gaussha.conf;;
softdog) mkdir -p /sys/class/watchdog/watchdog1; ln -s full /dev/watchdog1
    echo Software Watchdog >/sys/class/watchdog/watchdog1/identity;;
esac"""


def pack(directory):
    """Archives as openGauss publishes them, of the installation for the tests."""
    def tar(name, *words):
        subprocess.run(["tar", "-caf", f"{directory}/{name}", "-C", *words], check=True)
    built = f"{CHECKOUT}/build/double"
    tar(SERVER, built, "./bin", "./etc", "./lib", "./share")
    tar("openGauss-OM-6.0.2-openEuler22.03-x86_64.tar.gz", built, "etc")
    tar(ALL, directory, *sorted(os.listdir(directory)))
    tar(FOREIGN, built, "etc")
    subprocess.run(["sh", "-c", FOR_ANOTHER_SYSTEM], cwd=directory, check=True)
    tar(CENTOS, f"{directory}/other", "./bin", "./lib")
    inner = LITE.replace(".tar.gz", ".bin")
    tar("lite.tar.gz", built, "./bin", "./etc", "./lib", "./share")
    os.rename(f"{directory}/lite.tar.gz", f"{directory}/{inner}")
    with open(f"{directory}/version.cfg", "w", encoding="ascii") as file:
        file.write(VERSION)
    tar(LITE, directory, f"./{inner}", "./version.cfg")
    releases.make(f"{directory}/{OLD}", "3.0.2", layout=releases.SERVER)
    with tarfile.open(f"{directory}/{OPTION}", "w:gz") as archive:
        archive.add(f"{directory}/{SERVER}", "--totals.tar.bz2")
    with open(f"{directory}/{SERVER}", "rb") as whole:
        half = whole.read()[:os.path.getsize(whole.name) // 2]
    with open(f"{directory}/{DAMAGED}", "wb") as file:
        file.write(half)


class Prepare(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.lab = Lab()
        cls.lab.down()
        none = tempfile.TemporaryDirectory(dir=f"{CHECKOUT}/build")
        cls.addClassCleanup(none.cleanup)
        cls.addClassCleanup(cls.lab.down)
        cls.lab.up(7, cluster=False, keeper=False, gausshome=none.name)
        with tempfile.TemporaryDirectory(dir=f"{CHECKOUT}/build") as directory:
            pack(directory)
            with open(f"{directory}/{CENTOS}", "rb") as file:
                cls.checksum = hashlib.sha256(file.read()).hexdigest()
            cls.archives = {name: cls.lab.add_tool(f"{directory}/{name}")
                            for name in (SERVER, ALL, LITE, CENTOS, OLD, DAMAGED, FOREIGN, OPTION)}

    def on(self, node, command, check=True):
        return self.lab.exec_(node, "sh", "-c", command, check=check, timeout=300).stdout

    def begin(self, node):
        """A new host: no user omm, no directory for the data."""
        self.on(node, "userdel omm; rm -rf /home/omm /var/lib/opengauss; mkdir -p /root/bin; "
                "echo 'a secret' >/root/secret")
        for name, text in PROGRAMS.items():
            self.lab.exec_(node, "sh", "-c", f"cat >/root/bin/{name}; chmod 755 /root/bin/{name}",
                           stdin=f"#!/bin/sh\n{text}\n", check=True)

    def prepare(self, node, *words):
        done = self.lab.exec_(node, "env", "PATH=/root/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                              "gaussha", "prepare", *words, timeout=300)
        print(done.stdout + done.stderr, flush=True)
        return done

    def assert_nothing_is_left(self, node, *words):
        before = self.on(node, STATE)
        done = self.prepare(node, *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("#", done.stdout, "a command is shown")
        self.assertEqual(self.on(node, STATE), before)

    def assert_refused(self, node, words, archive):
        before = self.on(node, STATE)
        done = self.prepare(node, "--archive", archive, "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 1)
        self.assertIn(words, done.stderr)
        self.assertEqual(self.on(node, STATE), before)

    def assert_installed(self, node):
        self.assertEqual(self.on(node, "su - omm -c 'command -v gs_initdb'"),
                         f"{INSTALLATION}/bin/gs_initdb\n")
        self.assertEqual(self.on(node, f"ls -A {INSTALLATION}"), "bin\netc\nlib\nshare\n")
        self.assertEqual(self.on(
            node, f"stat -c %U {INSTALLATION}/bin/gs_initdb /var/lib/opengauss"), "omm\nomm\n")
        self.on(node, "su - omm -c 'gs_initdb -D /var/lib/opengauss/db --nodename=dn -U omm "
                "-w Gauss@1234'")

    def test_openGauss_is_installed_from_the_archive_of_all_components(self):
        self.begin("n1")
        self.assert_refused("n1", "damaged", self.archives[DAMAGED])
        self.assert_refused("n1", "has no openGauss server", self.archives[FOREIGN])
        self.assert_refused("n1", "has no openGauss server", self.archives[OPTION])
        self.assert_refused("n1", "not a regular file", "/dev/null")
        self.assert_refused("n1", "No such file", "/root/nothing.tar.bz2")
        self.on("n1", f"mount -t tmpfs -o size=5m none {INSTALLATION}")
        self.assert_refused("n1", "MB are free", self.archives[ALL])
        self.on("n1", f"umount {INSTALLATION}")
        words = ("--archive", self.archives[ALL])
        done = self.prepare("n1", *words, "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("\nuseradd -m -s /bin/bash omm\n", done.stdout)
        self.assertIn("gaussha-status", self.on("n1", "id omm"))
        self.assert_installed("n1")
        self.assert_nothing_is_left("n1", *words)
        self.assertIn("the archive was not used", self.prepare("n1", *words).stdout)
        self.assert_nothing_is_left("n1")

    def test_only_a_fit_host_is_ready(self):
        self.begin("n4")
        for program, said in (("pcs", "0.10.8"), ("pacemakerd", "Pacemaker 2.0.5-9.el8")):
            self.on("n4", f"echo 'echo {said}' >/root/bin/{program}; chmod 755 /root/bin/*")
            before = self.on("n4", STATE)
            done = self.prepare("n4", "--password-file", "/root/secret")
            self.assertEqual(done.returncode, 1)
            self.assertIn(f"{said} does not know the role Promoted", done.stdout)
            self.assertEqual(self.on("n4", STATE), before)
            self.on("n4", f"rm /root/bin/{program}")
        done = self.prepare("n4", "--archive", self.archives[OLD], "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 1)
        self.assertIn("openGauss 3.0.2: use 3.0.3 or later", done.stdout)
        self.assertEqual(self.on("n4", f"ls -A {INSTALLATION}"), "")
        missing = "needs libaio.so.0, libreadline.so.0: "
        done = self.prepare("n4", "--archive", self.archives[CENTOS],
                            "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 1)
        self.assertIn(missing, done.stdout)
        self.assertEqual(self.on("n4", f"ls -A {INSTALLATION}"), "")
        # Somebody installs it by hand.
        self.on("n4", f"su omm -c 'tar -xjf - -C {INSTALLATION}' <{self.archives[CENTOS]}")
        done = self.prepare("n4")
        self.assertEqual(done.returncode, 1)
        self.assertIn(f"{INSTALLATION}/bin/gaussdb does not start, because openGauss {missing}",
                      done.stdout)
        self.assertIn(missing, self.lab.exec_("n4", "gaussha", "create", "n4", "n5").stdout)
        done = self.prepare("n4", "--archive", self.archives[LITE])
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(self.on("n4", f"cat {INSTALLATION}/version.cfg"), VERSION)
        self.on("n4", f"cd {INSTALLATION} && rm lib.~1~/old version.cfg && rm -r bin.~1~ lib.~1~")
        self.assert_installed("n4")

    def test_the_package_of_a_distribution_is_used_if_it_is_named(self):
        self.begin("n5")
        self.on("n5", "useradd -m -s /bin/bash -d /var/lib/opengauss opengauss && "
                f"mkdir /opt/package && tar --no-same-owner -xjf {self.archives[SERVER]} "
                "-C /opt/package && echo 'export GAUSSHOME=/opt/package "
                "PATH=/opt/package/bin:$PATH LD_LIBRARY_PATH=/opt/package/lib' "
                ">/var/lib/opengauss/.bash_profile && "
                f"chown root: {INSTALLATION} && rm -f /etc/corosync/corosync.conf")
        done = self.prepare("n5", "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 1)
        self.assertIn("/var/lib/opengauss belongs to opengauss", done.stdout)
        self.assertIn("This server is ready", self.on(
            "n5", "PATH=/root/bin:$PATH GAUSSHOME=/opt/package gaussha prepare"))

    def type_at_terminal(self, node, *answers):
        """Answers each question of gaussha prepare, and returns all that it has printed."""
        terminal, its = os.openpty()
        self.addCleanup(os.close, terminal)
        left, said = list(answers), b""
        with self.lab.popen(node, "setsid", "--ctty", "--wait", "env", "PATH=/root/bin:/usr/sbin:/usr/bin",
                            "timeout", "--foreground", 300, "gaussha", "prepare",
                            stdin=its, stdout=its, stderr=its) as child:
            os.close(its)
            while part := read_terminal(terminal):
                said += part
                if said.endswith((b"every node: ", b"again: ")):
                    os.write(terminal, f"{left.pop(0)}\n".encode())
        print(said.decode(), flush=True)
        self.assertNotEqual(child.returncode, 124, "it has timed out")
        self.assertEqual(left, [])
        return said.decode()

    def assert_password(self, node, password):
        self.assertNotIn("chpasswd", self.on(
            node, f"echo '{password}' | PATH=/root/bin:$PATH gaussha prepare "
            "--password-file /dev/stdin"))

    def test_the_password_and_the_archive_are_safe_from_others(self):
        self.begin("n7")
        said = self.type_at_terminal("n7", "short", "long enough", "long enougH", "seven 7")
        self.assertRegex(said, "(?s)at least 8 characters.*differ.*nothing was done")
        self.assertNotRegex(self.on("n7", "grep ^hacluster: /etc/shadow"), r"^hacluster:\$")
        said = self.type_at_terminal("n7", "long enough", "long enough")
        self.assertNotIn("long enough", said)
        self.assert_password("n7", "long enough")
        self.on("n7", "printf 'x\\r\\n' >/root/weak; printf '%0256d' 0 >/root/long; "
                "echo 'known to all' >/etc/known; chmod 644 /etc/known; "
                "install -m 600 -o nobody /etc/known /root/foreign")
        for file, reason in (("/root/weak", "fewer than 8 characters"), ("/etc/known", "lets other users read"),
                             ("/root/foreign", "another user can change the password file")):
            done = self.prepare("n7", "--password-file", file)
            self.assertEqual(done.returncode, 1, file)
            self.assertIn(reason, done.stderr)
        self.assert_password("n7", "long enough")
        self.assertIn("only the first 255 bytes",
                      self.prepare("n7", "--password-file", "/root/long").stderr)
        self.assert_password("n7", 255 * "0")
        self.assertIn("chpasswd", self.on(
            "n7", "echo 'from a pipe' | PATH=/root/bin:$PATH gaussha prepare "
            "--password-file /dev/stdin"))
        self.assert_password("n7", "from a pipe")
        self.on("n7", f"install -m 666 {self.archives[CENTOS]} /root/open")
        self.assert_refused("n7", "every user can change /root/open", "/root/open")
        self.on("n7", "chmod 644 /root/open; chown nobody /root/open")
        done = self.prepare("n7", "--archive", "/root/open", "--sha256", 64 * "0")
        self.assertRegex(done.stderr, f"nothing was done: .* checksum {self.checksum}, not")
        done = self.prepare("n7", "--archive", "/root/open", "--sha256", self.checksum.upper())
        self.assertRegex(done.stderr, "(?s)another user can change the archive.*do not start")

    def test_each_step_acts_once(self):
        self.begin("n2")
        for name in ("firewalld", "systemd-logind"):
            self.on("n2", f"cp /bin/sleep /root/bin/{name}")
            self.addCleanup(self.lab.popen("n2", f"/root/bin/{name}", "600").kill)
        self.on("n2", "rm -rf /etc/systemd/logind.conf*; "
                "touch /root/firewall /etc/systemd/system/chronyd.service")
        words = ("--archive", self.archives[SERVER])
        done = self.prepare("n2", *words, "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(self.on("n2", "grep -e --add-port /root/firewall").split(),
                         ["--add-port=5415/udp", "--add-port=15400/tcp"])
        self.assertIn("RemoveIPC=no", self.on("n2", "cat /etc/systemd/logind.conf.d/*"))
        self.on("n2", "test -e /dev/watchdog && test -e /root/chronyd")
        self.assertEqual(self.on("n2", "cat /etc/modules-load.d/gaussha.conf"), "softdog\n")
        self.assertEqual(self.on("n2", "systemctl is-active pcsd"), "active\n")
        self.assertRegex(self.on("n2", "grep ^hacluster: /etc/shadow"), r"^hacluster:\$")
        self.assert_installed("n2")
        self.assert_nothing_is_left("n2", *words)
        self.assert_nothing_is_left("n2", *words, "--password-file", "/root/secret")
        # The site admits the nodes alone.
        self.on("n2", "echo 'rule family=ipv4 source address=10.99.0.11 service "
                "name=high-availability accept' >/root/firewall")
        self.assert_nothing_is_left("n2")
        self.assertIn("the site's own rules", self.prepare("n2").stdout)
        self.on("n2", "touch /root/firewall-dies")
        self.assertIn("nothing was done: firewalld's rules cannot be read", self.prepare("n2").stderr)

    def test_softdog_replaces_an_untrusted_watchdog_now_and_after_a_boot(self):
        def plan(more=""):
            return self.on("n6", f"PATH=/root/bin:$PATH gaussha create n6 n1 n2 {more}", False)
        self.begin("n6")
        self.on("n6", f"{INTEL}; touch /root/lacks; rm -f /etc/corosync/corosync.conf")
        self.lab.exec_("n6", "sh", "-c", "cat >/root/bin/modprobe",
                       stdin=f"#!/bin/sh\n{BLACKLISTING}\n", check=True)
        done = self.prepare("n6", "--archive", self.archives[SERVER],
                            "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, r"warning +watchdog +the watchdog /dev/watchdog")
        for node in ("n1", "n2"):
            self.on(node, "systemctl start pcsd")
            self.addCleanup(self.on, node, "systemctl stop pcsd")
        self.assertRegex(plan(), r"(?s)\A(?!.*lease=soft).*fault +watchdog +"
                         r"n6 has no working watchdog: the watchdog /dev/watchdog")
        self.assertRegex(plan("--soft-lease"), r"(?s) lease=soft .*\n# WARNING: with lease=soft ")
        self.on("n6", "rm /root/lacks")
        self.assertRegex(plan(), r"(?s)\A(?!.*lease=soft).*\nmodprobe softdog\n")
        self.assertRegex(self.prepare("n6").stdout, r"ok +watchdog +there is a watchdog: "
                         r"/dev/watchdog1 \(Software Watchdog\)")
        self.assertEqual(self.on("n6", "cat /etc/modules-load.d/gaussha.conf"),
                         "gaussha-softdog\n")
        self.assert_nothing_is_left("n6")
        self.assertNotRegex(plan(), "modprobe|lease=soft")

    def test_root_changes_nothing_in_the_directory_of_the_owner(self):
        """Only root may read the archive."""
        self.begin("n3")
        self.on("n3", f"useradd -m -s /bin/bash omm && chown omm: {INSTALLATION} && "
                f"touch {INSTALLATION}/notes && "
                f"install -m 600 {self.archives[SERVER]} /root/og.tar.bz2")
        # Between the check and the unpacking, the name comes to mean another file.
        self.lab.exec_("n3", "sh", "-c", "cat >/root/bin/chpasswd; chmod 755 /root/bin/chpasswd",
                       stdin="#!/bin/sh\nln -sf /root/secret /root/og.tar.bz2\n", check=True)
        done = self.prepare("n3", "--archive", "/root/og.tar.bz2",
                            "--password-file", "/root/secret")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.on("n3", "test -L /root/og.tar.bz2")
        self.assertEqual(self.on(
            "n3", f"cd {INSTALLATION} && stat -c %U notes bin/gs_initdb"), "root\nomm\n")
