# SPDX-License-Identifier: GPL-2.0-or-later
"""What a system has: the product's programs find their libraries there, and its pcs
takes the commands of the pages."""
import unittest

import pytest

from tests import CHECKOUT
from tests.harness import readme
from tests.lab.cluster import Lab

pytestmark = pytest.mark.release


VERSIONS = (("corosync", "-v"), ("pacemakerd", "--version"), ("pcs", "--version"))
INSTALLED = f"{CHECKOUT}/tests/host/packaging/files.txt"
# Blocks that change a CIB, which need not be a running cluster's.
BLOCKS = (("README.md", "resources"), *(("doc/plan.md", name) for name in (
    "nine", "zone addresses", "cascades", "third standby")))
CIB = "/root/pages.xml"


class Programs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.lab = Lab()
        cls.addClassCleanup(cls.lab.down)
        cls.lab.down()
        cls.lab.up(2, cluster=False, keeper=False)

    def test_corosync_pacemaker_and_pcs_say_their_versions(self):
        for command in VERSIONS:
            said = self.lab.exec_("n1", *command, check=True).stdout.splitlines()[0]
            print(said, flush=True)
            self.assertRegex(said, r"\d+\.\d+\.\d+")

    def test_every_program_finds_its_libraries(self):
        with open(INSTALLED, encoding="utf-8") as file:
            installed = [line.split()[2] for line in file if line.startswith("-rwx")]
        programs = [path for path in installed if not self.is_script(path)]
        self.assertGreater(len(programs), 5)
        said = self.lab.exec_("n1", "ldd", *programs, check=True)
        self.assertNotIn("not found", said.stdout + said.stderr)

    def is_script(self, path):
        return self.lab.exec_("n1", "head", "-c", "2", path, check=True).stdout == "#!"

    def write_cib(self):
        """Nine nodes, and nothing else."""
        empty = self.lab.exec_("n1", "cibadmin", "--empty", check=True).stdout
        nodes = "".join(f'<node id="{i}" uname="n{i}"/>' for i in range(1, 10))
        text = empty.replace("<nodes/>", f"<nodes>{nodes}</nodes>")
        self.assertIn(nodes, text)
        self.lab.exec_("n1", "tee", CIB, stdin=text, check=True)

    def test_pcs_takes_what_the_pages_configure(self):
        self.write_cib()
        for page, name in BLOCKS:
            with open(f"{CHECKOUT}/{page}", encoding="utf-8") as file:
                commands = readme.commands(file.read(), name)
            for program, *words in commands:
                if program != "pcs":
                    self.lab.exec_("n1", "env", f"CIB_file={CIB}", program, *words, check=True)
                    continue
                if words[0] == "-f":
                    words = words[2:]
                if words[0] != "cluster":
                    self.lab.exec_("n1", "pcs", "-f", CIB, *words, check=True)
        made = self.lab.exec_("n1", "pcs", "-f", CIB, "constraint", check=True).stdout
        self.assertIn("vip-read", made)
