# SPDX-License-Identifier: GPL-2.0-or-later
"""Which cases pytest runs, and in which order."""
import argparse
import collections
import pathlib
import re
import zlib

import pytest

from tests.harness import ci_choice, results

TIERS = ("quick", "smoke", "analyser", "rotating", "release", "real", "bench")
# For a group that tests/durations.tsv lacks.
UNKNOWN_S = 60
# The start of a lab, which a group pays however few of its cases run.
SET_UP_S = 20
FOLDERS_WITHOUT_LAB = ("tests/host/agent/", "tests/lab/double/")


def read_shard(text):
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError(f"'{text}' is not a shard; the second of eight is 2/8")
    return int(found[1]), int(found[2])


def shard_of(group, shards):
    """Depends on the name alone, so that no repair moves a case into a shard that has already run."""
    return zlib.crc32(group.encode()) % shards + 1


def pytest_addoption(parser):
    parser.addoption("--shard", type=read_shard, metavar="I/N",
                     help="divide the cases into N parts, and run only part I")
    parser.addoption("--tier", action="append", choices=TIERS,
                     help="run only this tier; may be repeated")
    parser.addoption("--budget", type=int, metavar="SECONDS",
                     help="run only the cases that CI would choose for so many seconds of one worker")
    parser.addoption("--history", type=pathlib.Path, metavar="FILE",
                     help="the results of CI's earlier runs, for --budget")
    parser.addoption("--only", default="", metavar="WORDS",
                     help="run only the cases that have one of these words in their name")
    parser.addoption("--resume", action="store_true",
                     help="leave out the cases that have passed according to --journal")
    parser.addoption("--no-retry-after", type=int, metavar="LINE",
                     help="with --resume, also leave out the cases that have any result after this line of --journal")


def pytest_configure(config):
    if config.option.resume and not config.option.journal:
        raise pytest.UsageError("--resume needs --journal")


def tier_of(item):
    """A case's own marker overrides that of its class, and that one the file's."""
    return next((mark.name for mark in item.iter_markers() if mark.name in TIERS), None)


def is_selected(item, option):
    tier, words = tier_of(item), option.only.split()
    if tier is None:
        return True     # It fails in pytest_runtest_setup().
    if option.tier and tier not in option.tier:
        return False
    if option.shard and shard_of(results.group_of(item.nodeid), option.shard[1]) != option.shard[0]:
        return False
    return not words or any(word in item.nodeid for word in words)


def priced(item, recorded_s):
    """A case that needs the whole host, or only CPU time, costs as much as two labs."""
    weight = 2 if item.get_closest_marker("alone") or item.get_closest_marker("computes") else 1
    marked = item.get_closest_marker("set_up")
    return ci_choice.Case(item.nodeid, weight * recorded_s, marked.args[0] if marked else SET_UP_S)


def within_budget(config, items, durations):
    """A case is taken to need an equal part of its group's time."""
    keys = [(tier_of(item), results.group_of(item.nodeid)) for item in items]
    sizes = collections.Counter(keys)
    cases = [priced(item, durations.get(key, UNKNOWN_S) / sizes[key])
             for item, key in zip(items, keys)
             if not item.get_closest_marker("vm") and not item.get_closest_marker("real")]
    chosen = ci_choice.choose_for(config.rootpath, cases, config.option.history, config.option.budget)
    return [item for item in items if item.nodeid in chosen or tier_of(item) is None]


def finished_cases(option):
    passed = {case for case, result in results.read(option.journal).items() if result.outcome == "passed"}
    if option.no_retry_after is None:
        return passed
    return passed.union(results.read(option.journal, option.no_retry_after))


# Before -m takes effect, so that the two passes of make more share one budget.
@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    durations = results.durations()
    items[:] = [item for item in items if is_selected(item, config.option)]
    if config.option.budget is not None:
        items[:] = within_budget(config, items, durations)
    if config.option.resume:
        finished = finished_cases(config.option)
        items[:] = [item for item in items if item.nodeid not in finished]
    for item in items:
        item.user_properties.append(("tier", tier_of(item)))
        if tier_of(item) == "quick" or item.nodeid.startswith(FOLDERS_WITHOUT_LAB):
            item.add_marker("one_host")
    if hasattr(config, "workerinput"):
        # The longest groups begin first, so that the workers end at about the same time.
        seconds = {results.group_of(item.nodeid):
                   durations.get((tier_of(item), results.group_of(item.nodeid)), 0) for item in items}
        items.sort(key=lambda item: -seconds[results.group_of(item.nodeid)])


def pytest_runtest_setup(item):
    if tier_of(item) is None:
        pytest.fail(f"the case needs one of these markers: {', '.join(TIERS)}", pytrace=False)


def pytest_sessionfinish(session, exitstatus):
    if session.config.option.resume and exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = pytest.ExitCode.OK
