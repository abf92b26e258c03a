# SPDX-License-Identifier: GPL-2.0-or-later
"""What tests of the keeper's socket need: the stand-in for the keeper
(keeper_double.c), which has the product's own server, and a client."""
import os
import subprocess
import tempfile
import unittest

from tests import CHECKOUT
from tests.harness import keepers


KEEPER = f"{CHECKOUT}/{os.environ.get('BUILD', 'build')}/keeper_double"


class OwnKeeper(unittest.TestCase):
    """self.directory has copies that every user can run; self.log is their log."""

    @classmethod
    def setUpClass(cls):
        keepers.build()

    def setUp(self):
        # pylint: disable-next=consider-using-with
        place = tempfile.TemporaryDirectory()
        self.addCleanup(place.cleanup)
        self.directory = place.name
        os.chmod(self.directory, 0o755)
        subprocess.run(["install", "-m", "755", f"{keepers.BUILT}/ask", KEEPER, self.directory],
                       check=True)
        self.log = f"{self.directory}/log"
        with open(self.log, "w", encoding="utf-8"):
            pass
        self.environment = {"HA_logfacility": "none", "HA_logfile": self.log,
                            "PATH": os.environ["PATH"]}
