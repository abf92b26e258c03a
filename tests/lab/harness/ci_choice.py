# SPDX-License-Identifier: GPL-2.0-or-later
"""Which further cases CI runs: first those about the folders that changed, then those that
have not passed for longest.

usage: python3 -m tests.harness.ci_choice HISTORY JOURNAL     notes a run's results in HISTORY

The history is a file that CI keeps between its runs.  Without one, the changes are those of
the last day, and the date of the commit shuffles the suites.
"""
import collections
import fnmatch
import pathlib
import subprocess
import sys
import time
import zlib

from tests import CHECKOUT
from tests.harness import results

SUBJECTS = pathlib.Path(CHECKOUT, "tests/subjects.tsv")
# The rest of the budget lets the other cases take turns, however much changes.
SHARE_OF_CHANGES = 2 / 3
# One worker runs a whole group.
SHARE_OF_A_GROUP = 1 / 2
# CI chooses among the cases of these tiers, and runs the others every time.
TIERS = ("rotating", "release")
DAY_S = 86400
FAILED, NEVER = -1, 0

# set_up_s is spent once, by the first chosen case of a group.
Case = collections.namedtuple("Case", "name seconds set_up_s", defaults=[0])
# passed: {case: the time of its last pass, or FAILED}.  commit: of the last green run, or "".
History = collections.namedtuple("History", "passed commit")


def subjects():
    """{folder: patterns for the suites about it}.  The suite x is a file test_x.py."""
    return {folder: patterns.split() for folder, patterns in results.rows(SUBJECTS)}


def suite_of(path):
    return pathlib.PurePath(path.partition("::")[0]).stem.removeprefix("test_")


def patterns_for(changed, by_folder):
    """A changed suite selects itself, and any other file the suites of its nearest folder."""
    patterns = set()
    for path in map(pathlib.PurePath, changed):
        if path.match("test_*.py"):
            patterns.add(suite_of(path.name))
        else:
            patterns.update(next((by_folder[str(folder)] for folder in path.parents
                                  if str(folder) in by_folder), ()))
    return patterns


def choose(cases, patterns, passed, budget_s, salt):
    """The names of the cases that fit into the budget.  Pure."""
    def is_urgent(case):
        return passed.get(case.name) == FAILED or any(
            fnmatch.fnmatchcase(suite_of(case.name), pattern) for pattern in patterns)

    def turn(case):
        return passed.get(case.name, NEVER), zlib.crc32(f"{salt}{results.group_of(case.name)}".encode())
    waiting = sorted(cases, key=turn)
    chosen, spent_s = set(), collections.Counter()
    for candidates, most_s in ((filter(is_urgent, waiting), budget_s * SHARE_OF_CHANGES),
                               (waiting, budget_s)):
        for name, own_s, set_up_s in candidates:
            group = results.group_of(name)
            seconds = own_s if group in spent_s else own_s + set_up_s
            is_balanced = not spent_s[group] or spent_s[group] + seconds <= budget_s * SHARE_OF_A_GROUP
            if name not in chosen and is_balanced and sum(spent_s.values()) + seconds <= most_s:
                chosen.add(name)
                spent_s[group] += seconds
    return chosen


def read_history(file):
    found = {row[1]: row[0] for row in results.rows(file) if len(row) == 2}
    commit = found.pop("commit", "")
    return History({case: int(when) for case, when in found.items()}, commit)


def note_run(file, ran, commit, now):
    """Any failure keeps the old commit, but only the cases that CI chooses among are stored."""
    history = read_history(file)
    failed = {case for case, result in ran.items() if result.outcome == "failed"}
    passed = {case: when for case, when in history.passed.items() if case not in ran and "::" in case}
    passed.update({case: FAILED if case in failed else now for case in ran if ran[case].tier in TIERS})
    rows = [(history.commit if failed else commit, "commit"),
            *((when, case) for case, when in sorted(passed.items()))]
    file.parent.mkdir(parents=True, exist_ok=True)
    new = file.with_suffix(".new")
    new.write_text("".join(f"{value}\t{name}\n" for value, name in rows), encoding="utf-8")
    new.replace(file)


def git(*words, folder=CHECKOUT):
    """Returns "" if it fails, as it does for an unknown commit or outside a repository."""
    return subprocess.run(["git", "-C", folder, *words], stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, text=True, check=False).stdout.strip()


def changes(green_commit, folder):
    """Returns the changed paths, and the day of the last commit."""
    made = int(git("log", "-1", "--format=%ct", folder=folder) or 0)
    base = green_commit and git("merge-base", green_commit, "HEAD", folder=folder)
    span = [f"{base}.."] if base else [f"--since=@{made - DAY_S}"]
    return git("log", "--format=", "--name-only", *span, folder=folder).splitlines(), made // DAY_S


def choose_for(folder, cases, history_file, budget_s):
    history = read_history(history_file) if history_file else History({}, "")
    changed, day = changes(history.commit, folder)
    return choose(cases, patterns_for(changed, subjects()), history.passed, budget_s, day)


def main():
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    history, journal = map(pathlib.Path, sys.argv[1:])
    note_run(history, results.read(journal), git("rev-parse", "HEAD"), int(time.time()))


if __name__ == "__main__":
    main()
