# SPDX-License-Identifier: GPL-2.0-or-later
"""The unit of doc/install.md that starts the database without GaussHA, under a real systemd."""
import shutil
import tempfile
import unittest

import pytest

from tests.harness.database import DATADIR
from tests.lab.cluster import find_gausshome
from tests.host.packaging.machine import Machine
from tests.cluster.pages import page
from tests.cluster.pages.reader import COMMAND_S, SEEN_S, blocks_of
from tests.cluster.pages.substitutions import Substitutions

pytestmark = pytest.mark.release

INSTALL = """
id omm || useradd -m -s /bin/bash omm
install -d -o omm -m 700 /var/lib/opengauss
mkdir -p /opt/openGauss
mount --bind -o ro /mnt /opt/openGauss
echo 'export GAUSSHOME=/opt/openGauss
export PATH=$GAUSSHOME/bin:$PATH LD_LIBRARY_PATH=$GAUSSHOME/lib' >>~omm/.profile
"""


class UnitFile(unittest.TestCase):
    def setUp(self):
        top = tempfile.mkdtemp(prefix="gaussha-units-", dir="/dev/shm")
        self.addCleanup(shutil.rmtree, top)
        self.machine = Machine(top, find_gausshome(None))
        self.addCleanup(self.machine.down)
        self.machine.do("bash", "-ec", INSTALL)
        for block in blocks_of("install.md", "Create the database"):
            if block.where != "others":
                for command in block.commands:
                    self.output(block.user, Substitutions(double=False).of(command)
                                .replace("THIS", "127.0.0.1").replace("OTHER", "127.0.0.2")
                                .replace("infoN=", "info1=") + " >/tmp/setup.log 2>&1")

    def output(self, user, command):
        return self.machine.do("su", "-", user, "-c", command, timeout=COMMAND_S)

    def wait_for(self, user, command, lines):
        self.machine.wait_until(
            lambda: page.unseen(lines, self.output(user, f"{command} || true")) is None,
            SEEN_S, f"{command} shows {lines}")

    def test_it_starts_both_roles_and_stops_cleanly(self):
        create, *rest, query = blocks_of("install.md", "Start the database without GaussHA")
        for block in (create, *rest):
            for command in block.commands:
                self.output(block.user, command)
        self.wait_for(query.user, *query.commands, query.shows)
        self.assertIn("opengauss.service", self.machine.show("multi-user.target", "Wants"))
        self.output("root", "systemctl stop opengauss")
        self.assertRegex(self.output("omm", f"pg_controldata {DATADIR}"), r"state: +shut down")
        self.output("root", *create.commands)
        self.output("root", "systemctl daemon-reload && systemctl start opengauss")
        self.wait_for(query.user, *query.commands, ["local_role : Standby"])
