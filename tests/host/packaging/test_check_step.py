# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/units, which package builds run, on a host without a usable Python."""
import os
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick


NAMES = [f"program{number}" for number in range(12)]
PASSES = "echo 2 passed, 0 failed"
WITHOUT_PYTHON = 'mount --bind /bin/false "$(realpath /usr/bin/python3)" && exec "$@"'


def run_units(*scripts, options=(), others=PASSES):
    """The first programs are these scripts."""
    with tempfile.TemporaryDirectory() as build:
        os.chmod(build, 0o755)
        for name, script in zip(NAMES, [*scripts, *[others] * len(NAMES)]):
            with open(f"{build}/{name}", "w", encoding="ascii") as file:
                file.write(f"#!/bin/sh\n{script}\n")
            os.chmod(file.name, 0o755)
        return subprocess.run(
            ["unshare", "--mount", "sh", "-c", WITHOUT_PYTHON, "-", f"{CHECKOUT}/tests/units",
             *options, *(f"{build}/{name}" for name in NAMES)],
            stdout=subprocess.PIPE, text=True, check=False)


class CheckStep(unittest.TestCase):
    def test_it_adds_up_without_python(self):
        done = run_units()
        self.assertEqual((done.returncode, done.stdout), (0, f"{2 * len(NAMES)} passed, 0 failed\n"))

    def test_a_package_runs_nothing_as_root_and_nothing_that_needs_other_tools(self):
        done = run_units(options=("--self-contained", "--unprivileged"),
                         others='[ "$1" = --self-contained ] && '
                         f'[ "$(id -u):$(id -G)" = 65534:65534 ] && {PASSES}')
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertEqual(int(done.stdout.split()[0]), 2 * len(NAMES))

    def test_every_kind_of_failure_counts(self):
        done = run_units("echo the cause; echo 2 passed, 3 failed; exit 1", f"{PASSES}; exit 1",
                         "kill -KILL $$", "echo 0 passed, 0 failed", "true")
        self.assertEqual(done.returncode, 1)
        self.assertIn("the cause\n", done.stdout)
        self.assertEqual(done.stdout.splitlines()[-1], f"{2 * len(NAMES) - 6} passed, 7 failed")
