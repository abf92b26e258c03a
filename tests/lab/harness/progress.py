# SPDX-License-Identifier: GPL-2.0-or-later
"""What a run reports: a line for each finished group of cases, the journal, and the closing line."""
import collections
import pathlib
import time

import pytest

from tests.harness import results

BEST_TO_WORST = ("passed", "skipped", "failed")


def pytest_addoption(parser):
    parser.addoption("--journal", type=pathlib.Path, metavar="FILE",
                     help="append the result of each case to this file")


def pytest_sessionstart(session):
    config = session.config
    if not hasattr(config, "workerinput") and not config.option.collectonly:
        config.pluginmanager.register(Progress(config))


class Progress:
    def __init__(self, config):
        self.option = config.option
        self.terminal = config.pluginmanager.get_plugin("terminalreporter")
        self.begun = time.monotonic()
        self.reports = collections.defaultdict(list)    # by running case
        self.results = collections.defaultdict(dict)    # by group and finished case
        self.waiting = collections.Counter()            # number of cases by group

    def pytest_collection_finish(self, session):
        self.pytest_xdist_node_collection_finished([item.nodeid for item in session.items])

    def pytest_xdist_node_collection_finished(self, ids):
        if ids and not self.waiting:
            self.waiting.update(map(results.group_of, ids))
            if self.option.numprocesses:
                self.print("Each group of cases gets a line when it ends. The longest groups begin first.")

    def pytest_collectreport(self, report):
        if report.failed:
            self.results[report.nodeid][report.nodeid] = results.Result("failed", 0, None)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_report_teststatus(self):
        """Prints no dot for each case."""
        status = yield
        category, _, word = status.get_result()
        status.force_result((category, "", word))

    def pytest_runtest_logreport(self, report):
        self.reports[report.nodeid].append(report)
        # The last report of a case is that of its teardown, or of its worker's crash.
        if report.when not in ("setup", "call"):
            self.finish(report.nodeid, self.reports.pop(report.nodeid))

    def finish(self, case, reports):
        result = results.Result(max((one.outcome for one in reports), key=BEST_TO_WORST.index),
                                sum(one.duration for one in reports),
                                dict(reports[0].user_properties).get("tier"))
        group = results.group_of(case)
        self.results[group][case] = result
        if self.option.journal:
            results.append(self.option.journal, case, result)
        if result.outcome == "failed":
            self.print(f"FAILED {case}")
        self.waiting[group] -= 1
        if self.waiting[group] == 0:
            self.print_group(group)

    def print_group(self, group):
        ended = self.results[group].values()
        self.print(f"{list(self.waiting.values()).count(0):3} of {len(self.waiting)}, "
                   f"minute {(time.monotonic() - self.begun) / 60:2.0f}  "
                   f"{sum(one.seconds for one in ended):4.0f} s  {group}: {results.closing_line(ended)}")

    def print(self, line):
        self.terminal.write_line(line)
        self.terminal.flush()

    def pytest_unconfigure(self):
        """Cases that an interrupted run did not finish count as skipped."""
        ended = [result for group in self.results.values() for result in group.values()]
        unfinished = [results.Result("skipped", 0, None)] * sum(self.waiting.values())
        self.print(results.closing_line(ended + unfinished))
