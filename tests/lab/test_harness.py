# SPDX-License-Identifier: GPL-2.0-or-later
"""The harness, tried on small suites in a pytest of their own."""
import argparse
import collections
import os
import pathlib
import re
import shutil
import subprocess
import sys
import textwrap
import types

import pytest

from tests.harness import ci_choice, results, selection
from tests.harness.stage import CHECKOUT
from tests.polling import poll

pytestmark = pytest.mark.quick

HEAD = """
import os, signal, unittest, pytest
from tests.harness import speed
from tests.harness.story import run_steps
pytestmark = pytest.mark.quick
"""


@pytest.fixture
def run(tmp_path):
    """run(source, option...) returns the exit status, the last line and the whole output."""
    for name in ("pytest.ini", "tests/conftest.py"):
        shutil.copy(f"{CHECKOUT}/{name}", tmp_path)

    def run_suite(source, *options):
        (tmp_path / "test_sample.py").write_text(HEAD + textwrap.dedent(source))
        done = subprocess.run([sys.executable, "-m", "pytest", "test_sample.py", *options],
                              cwd=tmp_path, env={"PATH": os.environ["PATH"], "PYTHONPATH": CHECKOUT},
                              stdout=subprocess.PIPE, text=True, check=False)
        print(done.stdout)
        return done.returncode, done.stdout.splitlines()[-1], done.stdout
    return run_suite


@pytest.mark.parametrize("workers", ["0", "1"])
def test_each_case_counts_once_and_a_failure_names_values_and_logs(run, tmp_path, workers):
    status, last, output = run("""
        def test_good(): pass
        def test_bad(): assert 6 * 7 == 41
        def test_left_out(): pytest.skip("no tool")
        class Parts(unittest.TestCase):
            def test_two_of_three_fail(self):
                for n in range(3):
                    with self.subTest(n=n): self.assertEqual(n, 2)
        """, "-n", workers)
    assert (status, last) == (1, "1 passed, 2 failed, 1 skipped")
    logs = tmp_path / "build/logs/test_sample.test_bad"
    assert str(logs) in output and "2 of 2, minute" in output
    assert "== 41" in (logs / "failure.txt").read_text()


def test_the_logs_of_a_removed_lab_are_saved_only_after_a_failure(run, tmp_path):
    assert run("""
        import pathlib
        from tests.harness import database
        from tests.lab.cluster import Lab
        os.environ["LAB_STATE"] = os.path.abspath("state")
        @pytest.mark.parametrize("outcome", ["good", "bad"])
        def test_a(outcome):
            with Lab() as lab:
                os.makedirs(f"{lab.state}/n1/var/log")
                pathlib.Path(lab.state, "n1/var/log/messages").write_text(outcome)
                pathlib.Path(lab.watchdog_log("n1")).write_text("reset: it was not fed")
                for node, parent in (("n1", database.LOGS), ("n2", database.DATADIR)):
                    os.makedirs(f"{lab.state}/{node}{parent}/pg_log")
                    pathlib.Path(f"{lab.state}/{node}{parent}/pg_log/server.log").write_text(outcome)
            assert outcome == "good"
        """, "--journal=journal")[1] == "1 passed, 1 failed"
    _, failed = results.read(tmp_path / "journal")
    assert results.cause_of(failed, tmp_path / "build/logs")[-1] == "    reset: it was not fed   [n1]"
    assert [log.read_text() for log in tmp_path.rglob("messages")] == ["bad"]
    assert [log.read_text() for log in tmp_path.rglob("n?/pg_log/server.log")] == ["bad", "bad"]
    assert list((tmp_path / "state").iterdir()) == []


@pytest.mark.parametrize("source", ["""
    class Case(unittest.TestCase):
        def test_a(self):
            self.addCleanup(os.mkdir, "cleaned")
            signal.raise_signal(signal.SIGTERM)
    """, """
    class Case(unittest.TestCase):
        @classmethod
        def setUpClass(cls):
            cls.addClassCleanup(os.mkdir, "cleaned")
            signal.raise_signal(signal.SIGTERM)
        def test_a(self): pass
    """], ids=["case", "set_up"])
def test_an_interrupted_case_runs_its_cleanups(run, tmp_path, source):
    status, _, _ = run(source)
    assert status == pytest.ExitCode.INTERRUPTED
    assert (tmp_path / "cleaned").exists()


def test_the_cause_of_a_failure_can_be_read_after_the_run(run, tmp_path):
    run("def test_a(): assert 1 == 2", "--journal=journal")
    case, = results.read(tmp_path / "journal")
    assert "    E   assert 1 == 2" in results.cause_of(case, tmp_path / "build/logs")
    assert results.cause_of("make more", tmp_path / "build/logs") == []


@pytest.mark.parametrize("source", [
    "import a_missing_module", "del pytestmark\ndef test_a(): pass",
    "def test_a(): speed.limit(1, 2, 'wait')", "@pytest.mark.timeout(0.1)\ndef test_a(): signal.pause()"],
    ids=["import", "no_tier", "unmarked_limit", "hangs"])
def test_a_broken_suite_fails(run, source):
    status, last, _ = run(source)
    assert (status != 0, last) == (True, "0 passed, 1 failed")


def test_a_crashed_worker_fails(run):
    assert run("def test_a(): os._exit(0)", "-n1")[:2] == (1, "0 passed, 1 failed")


def test_a_run_without_cases_fails(run):
    assert run("def test_a(): pass", "--only=typo")[0] == pytest.ExitCode.NO_TESTS_COLLECTED


def test_limits_on_time_count_only_with_speed(run):
    source = "@pytest.mark.speed\ndef test_a(): speed.limit(3, 2, 'wait')"
    assert run(source)[1] == "1 passed, 0 failed"
    assert run(source, "--speed")[1] == "0 passed, 1 failed"


def test_an_interrupted_run_cleans_up_and_is_continued(run, tmp_path):
    source = """
        class Three(unittest.TestCase):
            @classmethod
            def setUpClass(cls): cls.addClassCleanup(os.makedirs, "cleaned", exist_ok=True)
            def test_a(self): pass
            def test_b(self): os.path.exists("cleaned") or os.kill(os.getpid(), signal.SIGTERM)
            def test_c(self): pass
        """
    options = ("--journal=journal", "--resume")
    assert run(source, *options)[:2] == (2, "1 passed, 0 failed, 2 skipped")
    assert run(source, *options)[:2] == (0, "2 passed, 0 failed")
    assert run(source, *options)[:2] == (0, "0 passed, 0 failed")
    assert results.closing_line(results.read(tmp_path / "journal").values()) == "3 passed, 0 failed"


@pytest.mark.parametrize("outcome, statuses, status, counts", [
    ("passed", "0 0", 0, "1 passed, 0 failed"), ("failed", "1 0", 1, "0 passed, 1 failed"),
    ("passed", "0 2", 1, "INCOMPLETE, so far 1 passed, 0 failed"),
    ("passed", "1", 1, "INCOMPLETE, so far 1 passed, 0 failed"),
    ("failed", "1 137", 1, "INCOMPLETE, so far 0 passed, 1 failed")])
def test_the_closing_line_tells_whether_the_run_came_to_its_end(tmp_path, outcome, statuses, status, counts):
    results.append(tmp_path / "journal", "test_sample.py::test_a", results.Result(outcome, 0, "quick"))
    done = subprocess.run(
        [sys.executable, "-m", "tests.harness.results", "sum", tmp_path / "journal", "shard 1/2:", *statuses.split()],
        cwd=CHECKOUT, stdout=subprocess.PIPE, text=True, check=False)
    assert (done.returncode, done.stdout.splitlines()[-1]) == (status, f"shard 1/2: {counts}")


def test_only_the_failures_of_earlier_runs_are_repeated(run, tmp_path):
    for name in ("earlier", "now"):
        results.append(tmp_path / "journal", f"test_sample.py::test_{name}", results.Result("failed", 0, "quick"))
    run("def test_earlier(): pass\ndef test_now(): pass\ndef test_new(): pass",
        "--journal=journal", "--resume", "--no-retry-after=1")
    assert [result.outcome for result in results.read(tmp_path / "journal").values()] == ["passed", "failed", "passed"]


def test_after_a_repair_only_the_failed_case_runs_again(run, tmp_path):
    options = ("--journal=journal", "--resume")
    assert run("def test_a(): pass\ndef test_b(): assert 0", *options)[1] == "1 passed, 1 failed"
    assert run("def test_a(): pass\ndef test_b(): pass", *options)[1] == "1 passed, 0 failed"
    assert results.closing_line(results.read(tmp_path / "journal").values()) == "2 passed, 0 failed"


def test_the_shards_together_run_each_case_once(run, tmp_path):
    source = "".join(f"class Test{n}:\n  def test_a(self): pass\n  def test_b(self): pass\n" for n in range(9))
    for shard in (1, 2, 3):
        run(source, f"--shard={shard}/3", f"--journal=journal{shard}")
    parts = [results.read(tmp_path / f"journal{shard}") for shard in (1, 2, 3)]
    assert all(parts)
    assert sorted(case for part in parts for case in part) == [
        f"test_sample.py::Test{n}::test_{name}" for n in range(9) for name in "ab"]


@pytest.mark.parametrize("text", ["0/3", "4/3", "2", "1/0", "a/b"])
def test_a_shard_that_does_not_exist_is_refused(text):
    with pytest.raises(argparse.ArgumentTypeError, match="the second of eight is 2/8"):
        selection.read_shard(text)


def test_no_shard_of_twelve_needs_an_hour_of_two_workers():
    """The limit leaves room for the build and for the cases that run alone."""
    minutes = collections.Counter()
    for (tier, group), seconds in results.durations().items():
        if tier not in ("real", "bench") and not group.startswith("tests/cluster/vm/"):
            minutes[selection.shard_of(group, 12)] += seconds / 60
    assert max(minutes.values()) < 90


def test_a_failure_does_not_spread_and_steps_keep_their_order(run):
    assert run("""
        class Shared(unittest.TestCase):
            @classmethod
            def setUpClass(cls): cls.seen = []
            def test_a(self): self.fail(self.seen.append("damage"))
            def step_z(self): self.seen.append("z")
            def step_a(self): self.seen.append("a")
            def test_b(self):
                run_steps(self)
                assert self.seen == ["z", "a"]
        """)[1] == "1 passed, 1 failed"


def test_runs_within_a_budget_take_turns_and_both_passes_share_it(run, tmp_path):
    source = "def test_quick(): pass\n" + "".join(
        f"@pytest.mark.release\n@pytest.mark.{('computes', 'alone')[n % 2]}\nclass Test{n}:\n  def test_a(self): pass\n"
        for n in range(6))
    ran, each_s = [], 2 * selection.UNKNOWN_S + selection.SET_UP_S
    for turn in (1, 2):
        journal = tmp_path / f"journal{turn}"
        for marker in ("not alone", "alone"):
            run(source, "--tier=release", f"--budget={3 * each_s}", "--history=history",
                f"--journal={journal}", "--resume", "-m", marker)
        ci_choice.note_run(tmp_path / "history", results.read(journal), "", turn)
        ran += results.read(journal)
        assert len(ran) == 3 * turn
    assert sorted(ran) == [f"test_sample.py::Test{n}::test_a" for n in range(6)]


def test_a_wait_returns_the_first_true_value_and_looks_once_after_its_deadline(monkeypatch):
    assert poll(iter([None, 0, "found", "later"]).__next__, 600, 0) == "found"
    assert poll(iter(["", "later"]).__next__, 0) == ""
    stalled = types.SimpleNamespace(monotonic=iter([0, 1, 99]).__next__, sleep=lambda _: None)
    monkeypatch.setattr("tests.polling.time", stalled)
    assert poll(iter([None, "meanwhile"]).__next__, 5) == "meanwhile"


def test_the_durations_name_only_groups_that_exist():
    def exists(group):
        file, _, name = group.partition("::")
        return re.search(rf"(?m)^class {name}\b" if name else r"(?m)^def test_",
                         pathlib.Path(CHECKOUT, file).read_text(encoding="utf-8"))
    assert [group for _, group in results.durations() if not exists(group)] == []


def test_an_idle_command_has_a_session_of_low_priority_and_ends_with_its_caller():
    idle = f"{CHECKOUT}/tests/lab/harness/idle"
    assert subprocess.run([idle, "sh", "-c", "exit 3"], check=False).returncode == 3
    with subprocess.Popen([idle, "sh", "-c", "echo $$; exec sleep 600"], stdout=subprocess.PIPE) as caller:
        pid = int(caller.stdout.readline())
        group = pathlib.Path(f"/proc/{pid}/autogroup")
        seen = os.getsid(pid), os.getpriority(os.PRIO_PROCESS, pid), not group.exists() or "nice 19" in group.read_text()
        caller.terminate()
    assert seen == (pid, 19, True)
    assert not os.path.exists(f"/proc/{pid}")
