# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha import closes the database unless --local-access says otherwise, and lets the
administrator declare the gateway.  A stand-in for pcs records the commands."""
import os
import pty
import re
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick


CLI = os.path.join(CHECKOUT, os.environ.get("CLI", "build/gaussha"))

NODE = """
set -e
mount --bind "$PWD" /etc/corosync
mount -t tmpfs tmpfs /run
PATH=$PWD:$PATH exec "$@"
"""
FILES = {
    "node.conf": "[config]\ndb_datadir=/d\n[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.2\n",
    "corosync.conf": "nodelist {\nnode {\nname: n1\nring0_addr: 10.0.0.1\n}\n"
                     "node {\nname: n2\nring0_addr: 10.0.0.2\n}\n}\n",
    "pcs": '#!/bin/sh\necho "pcs $*" >>/etc/corosync/ran\n',
    "crm_attribute": "#!/bin/sh\n",
    "ran": "",
}


def value_in(commands):
    """The database's local_access, or None.  It must be a parameter, so before "op"."""
    line, = re.findall(r"(?m)^pcs resource create db .*", commands)
    parameters, _, rest = line.partition(" op ")
    assert "local_access" not in rest, line
    return dict(re.findall(r"(\w+)=(\S+)", parameters)).get("local_access")


@unittest.skipUnless(os.geteuid() == 0, "mounts /etc/corosync")
class Import(unittest.TestCase):
    FILES = FILES

    def import_(self, *words, typed="", terminal=False):
        """Returns the finished process, and the commands that pcs got."""
        with tempfile.TemporaryDirectory() as top:
            for name, text in self.FILES.items():
                with open(f"{top}/{name}", "w", encoding="utf-8") as file:
                    file.write(text)
                os.chmod(f"{top}/{name}", 0o755)
            stdin = {"input": typed}
            if terminal:
                keyboard, line = pty.openpty()
                self.addCleanup(os.close, keyboard)
                self.addCleanup(os.close, line)
                os.write(keyboard, typed.encode())
                stdin = {"stdin": line}
            done = subprocess.run(
                ["unshare", "--mount", "--net", "sh", "-c", NODE, "sh", CLI, "import", *words,
                 "node.conf"], cwd=top, env=dict(os.environ, GAUSSHOME="/opt/og", LANGUAGE="en"),
                text=True, capture_output=True, timeout=60, check=False, **stdin)
            with open(f"{top}/ran", encoding="utf-8") as file:
                return done, file.read()


class Choice(Import):
    def test_the_option_sets_it(self):
        for value in ("owner", "vip", "all"):
            done, ran = self.import_("--apply", "--local-access", value, typed="yes\n",
                                     terminal=True)
            self.assertEqual((done.returncode, value_in(ran)), (0, value), done.stderr)
        done, _ = self.import_("--local-access=vip")
        self.assertEqual((value_in(done.stdout), done.stderr), ("vip", ""))

    def test_another_value_is_refused(self):
        done, ran = self.import_("--apply", "--yes", "--local-access", "none")
        self.assertEqual((done.returncode, ran), (2, ""))
        self.assertIn('--local-access takes owner, vip or all, not "none"', done.stderr)

    def test_the_default_is_owner(self):
        for words, more in ((["--yes"], {"terminal": True}), (["--yes"], {}), ([], {"typed": "yes\n"}),
                            ([], {"typed": "yes\n", "terminal": True})):
            done, ran = self.import_("--apply", *words, **more)
            self.assertEqual((done.returncode, value_in(ran)), (0, "owner"), done.stderr)

    def test_a_printed_plan_stays_a_script(self):
        done, ran = self.import_(terminal=True)
        self.assertEqual((done.returncode, value_in(done.stdout), ran, done.stderr), (0, "owner", "", ""))
        self.assertIn("--local-access chooses another value", done.stdout)
        subprocess.run(["sh", "-n"], input=done.stdout, text=True, check=True)


class SingleGateway(Import):
    DECLARE = "gaussha quorum declare single --yes\n"
    QUESTION = "Type single to declare that"
    FILES = dict(FILES, gaussha='#!/bin/sh\necho "gaussha $*" >>/etc/corosync/ran\n')
    FILES["corosync.conf"] += ("quorum {\ndevice {\nmodel: gateway\nvotes: 1\n"
                               "gateway {\naddress: 10.0.0.254\n}\n}\n}\n")

    def apply(self, *words, **more):
        return self.import_("--apply", "--local-access", "owner", *words, **more)

    def test_the_answer_single_or_the_option_declares(self):
        for words, typed in (([], "single\nyes\n"), (["--single-gateway"], "yes\n")):
            done, ran = self.apply(*words, typed=typed, terminal=True)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertTrue(ran.endswith(self.DECLARE), ran)
            self.assertEqual(self.QUESTION in done.stderr, not words)

    def test_everything_else_chooses_the_default(self):
        for words, typed, terminal in (([], "\nyes\n", True), ([], "yes\nyes\n", True),
                                       ([], "\x04yes\n", True), (["--yes"], "single\n", True),
                                       ([], "yes\n", False)):
            done, ran = self.apply(*words, typed=typed, terminal=terminal)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertNotIn(self.DECLARE, ran)
            self.assertRegex(done.stdout, "(?s)gateway 10.0.0.254 is a single device.*default applies")

    def test_the_option_needs_a_gateway(self):
        self.FILES = FILES
        done, ran = self.apply("--yes", "--single-gateway")
        self.assertEqual((done.returncode, ran), (1, ""))
        self.assertIn("--single-gateway is refused: the cluster has no gateway", done.stderr)
