#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""A test program that is ended by a signal cleans up, and does not pass."""
import os
import signal
import subprocess
import sys
import unittest

from closing import main

PROGRAM = """
import os, sys, unittest
from closing import main
number, place = int(os.environ["SIGNAL"]), os.environ["PLACE"]
def reach(here):
    if here == place:
        os.kill(os.getpid(), number)
class Cases(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(print, "the lab is down")
        reach("set-up")
    def test_1(self):
        reach("case")
        try:
            reach("catching case")
        except Exception:
            pass
    def test_2(self):
        print("a further case")
main()
"""


def run(number, place):
    return subprocess.run(
        [sys.executable, "-c", PROGRAM], cwd=os.path.dirname(os.path.realpath(__file__)),
        env={**os.environ, "SIGNAL": str(int(number)), "PLACE": place}, text=True,
        capture_output=True, timeout=60, check=False)


class Signals(unittest.TestCase):
    def test_without_a_signal_all_cases_run(self):
        said = run(signal.SIGTERM, "nowhere")
        self.assertIn("a further case", said.stdout)
        self.assertEqual((said.returncode, said.stdout.splitlines()[-1]), (0, "2 passed, 0 failed"))

    def test_a_signal_ends_the_program_after_its_clean_ups(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            for place in ("set-up", "case", "catching case"):
                with self.subTest(signal=number, place=place):
                    said = run(number, place)
                    self.assertIn("the lab is down", said.stdout)
                    self.assertNotIn("a further case", said.stdout)
                    self.assertEqual((said.returncode, said.stdout.splitlines()[-1]),
                                     (1, "0 passed, 1 failed"))


if __name__ == "__main__":
    main()
