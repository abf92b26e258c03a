# SPDX-License-Identifier: GPL-2.0-or-later
"""Which cases pytest runs, and in which order."""
import zlib

import pytest

from tests.harness import results

TIERS = ("quick", "smoke", "analyser", "rotating", "release", "real")
SHARES = 6


def pytest_addoption(parser):
    parser.addoption("--tier", action="append", choices=TIERS,
                     help="run only this tier; may be repeated")
    parser.addoption("--share", type=int, metavar="N",
                     help="run a sixth of the tier 'rotating'; six consecutive numbers run all")
    parser.addoption("--only", default="", metavar="WORDS",
                     help="run only the cases that have one of these words in their name")
    parser.addoption("--resume", action="store_true",
                     help="leave out the cases that have passed according to --journal")


def pytest_configure(config):
    if config.option.resume and not config.option.journal:
        raise pytest.UsageError("--resume needs --journal")


def tier_of(item):
    """A case's own marker overrides that of its class, and that one the file's."""
    return next((mark.name for mark in item.iter_markers() if mark.name in TIERS), None)


def balanced_shares(durations):
    """{rotating group: its share}, so that the shares take about the same time."""
    shares, sums = {}, [0] * SHARES
    for tier, group in sorted(durations, key=durations.get, reverse=True):
        if tier == "rotating":
            shares[group] = sums.index(min(sums))
            sums[shares[group]] += durations[tier, group]
    return shares


def is_selected(item, option, shares):
    tier, group, words = tier_of(item), results.group_of(item.nodeid), option.only.split()
    if tier is None:
        return True     # It fails in pytest_runtest_setup().
    if option.tier and tier not in option.tier:
        return False
    if words and not any(word in item.nodeid for word in words):
        return False
    if tier != "rotating" or option.share is None:
        return True
    return shares.get(group, zlib.crc32(group.encode())) % SHARES == option.share % SHARES


def pytest_collection_modifyitems(config, items):
    durations = results.durations()
    shares = balanced_shares(durations)
    earlier = results.read(config.option.journal) if config.option.resume else {}
    passed = {case for case, result in earlier.items() if result.outcome == "passed"}
    items[:] = [item for item in items
                if item.nodeid not in passed and is_selected(item, config.option, shares)]
    for item in items:
        item.user_properties.append(("tier", tier_of(item)))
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
