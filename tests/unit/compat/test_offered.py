# SPDX-License-Identifier: GPL-2.0-or-later
"""What a release offered is offered still: offered.txt beside its samples has
every program, option, parameter with its default, node attribute, JSON key,
metric and exit code of it.  More may be offered, nothing less."""
import glob
import os
import unittest

import pytest

from tests import CHECKOUT
from tests.unit.compat.offered import offered
from tests.harness.one_host import namespaces

pytestmark = pytest.mark.quick

HERE = os.path.dirname(os.path.realpath(__file__))
# The findings that only openGauss 2.x could have.
WITHDRAWN = ("property gaussha-accepted-copy_without_password", "property gaussha-accepted-remote_read")
# The names under which keepers before 0.8.0 started their workers.
WITHDRAWN += tuple(f"file -rwxr-xr-x root/root /usr/libexec/gaussha/gausshad-{name}" for name in ("hand", "courier"))
# Defaults that were changed on purpose, with a step in CHANGELOG.md.
CHANGED = {"local_access default=all ": "local_access default=owner ",
           "replication_access default= ": "replication_access default=nodes "}


class Offered(unittest.TestCase):
    maxDiff = None

    def test_every_release_s_offer_holds(self):
        self.enterContext(namespaces("net"))    # The exit codes are those without a keeper.
        lists = sorted(glob.glob(f"{HERE}/*/offered.txt"))
        self.assertTrue(lists)
        for path in lists:
            now = offered(CHECKOUT, os.path.dirname(path))
            with open(path, encoding="utf-8") as file:
                promised = [line for line in file.read().splitlines() if line not in WITHDRAWN]
            for former, present in CHANGED.items():
                promised = [line.replace(former, present) for line in promised]
            self.assertGreater(len(promised), 300)
            self.assertEqual([line for line in promised if line not in now], [], path)
