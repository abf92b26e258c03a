# SPDX-License-Identifier: GPL-2.0-or-later
"""One command at a time changes the cluster.  A command that waits for its answer has the
lock.  tests/unit/cli/remote/test_cluster_lock.c has the cases on one node."""
import contextlib
import os
import subprocess
import unittest

import pytest

from tests.harness.mixed import CURRENT, Mixed
from tests.harness.stage import Stage

WAIT_S = 120
UNDO = ("gaussha", "adopt", "--undo")
TOLERATE = ("gaussha", "tolerate", "10")
QUESTION, REFUSAL = "Type yes:", "wait until it ends"


class Commands:
    """Mix it into a TestCase that has a lab."""

    def start(self, node, *words):
        command = self.lab.popen(node, *words, stdin=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.addCleanup(command.communicate)
        self.addCleanup(command.kill)
        return command

    def said(self, command):
        """Its output up to the question, or to its end."""
        text = b""
        while QUESTION.encode() not in text and (part := os.read(command.stdout.fileno(), 65536)):
            text += part
        print(text.decode(), flush=True)
        return text.decode()

    @contextlib.contextmanager
    def asking(self, node, *words):
        command = self.start(node, *words)
        self.assertIn(QUESTION, self.said(command))
        yield
        self.decline(command)

    def decline(self, command):
        command.stdin.write("no\n")
        command.stdin.flush()
        self.assertNotEqual(command.wait(WAIT_S), 0)

    def refusal(self, node, *words):
        done = self.lab.exec_(node, *words, timeout=WAIT_S)
        self.assertEqual(done.returncode, 1, done.stderr)
        self.assertIn(REFUSAL, done.stderr)
        return done.stderr


@pytest.mark.rotating
class Lock(Commands, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stage = Stage()
        cls.addClassCleanup(cls.stage.lab.down)
        cls.stage.set_up()
        cls.lab = cls.stage.lab

    def test_the_second_administrator_is_told_of_the_first(self):
        with self.asking("n1", *UNDO):
            pid = self.lab.exec_("n1", "pgrep", "-f", "^gaussha adopt", check=True).stdout.strip()
            self.assertRegex(self.refusal("n2", "gaussha", "remove", "n3", "--apply", "--yes"),
                             rf"\(adopt --undo, process {pid}, since [-\d]+ [:\d]+\) runs on n1: ")
            self.assertIn("runs on this node", self.refusal("n1", *UNDO))
            self.lab.exec_("n2", "gaussha", "status", check=True)
            self.assertNotIn(REFUSAL, self.lab.exec_("n2", "gaussha", "remove", "n3").stderr)
        with self.asking("n2", *UNDO):
            pass

    def test_one_of_three_commands_that_start_at_once_runs(self):
        for _ in range(3):
            commands = [self.start(node, *UNDO) for node in self.stage.names]
            said = [self.said(command) for command in commands]
            winner, = (i for i, text in enumerate(said) if QUESTION in text)
            self.assertEqual(sum(f"runs on {self.stage.names[winner]}" in text for text in said), 2)
            self.decline(commands[winner])

    def test_the_lock_ends_with_its_node(self):
        primary = self.stage.need_primary()
        lost = next(node for node in self.stage.names if node != primary)
        self.assertIn(QUESTION, self.said(self.start(lost, *UNDO)))
        self.refusal(primary, *UNDO)
        self.lab.power_off(lost)
        with self.asking(primary, *UNDO):
            pass
        self.stage.power_on(lost, timeout=WAIT_S)


@pytest.mark.release
class BesideFormerRelease(Commands, unittest.TestCase):
    def test_commands_of_both_releases_exclude_each_other(self):
        stage = self.enterContext(Mixed())
        self.lab = stage.lab
        stage.set_up(changing=["n1"])
        stage.install("n1", CURRENT)
        stage.wait_one_view()
        with self.asking("n2", *TOLERATE, "--apply"):
            self.assertIn("on n2", self.refusal("n1", *UNDO))
        with self.asking("n1", *UNDO):
            self.assertIn("on n1", self.refusal("n2", *TOLERATE, "--apply", "--yes"))
