# SPDX-License-Identifier: GPL-2.0-or-later
"""The labs of a pytest run: their names, their logs after a failure, and their removal."""
import contextlib
import glob
import itertools
import os
import shutil
import signal
import tempfile
import unittest

import pytest

from tests.harness import database, results
from tests.lab import cluster, logs

FAILED = pytest.StashKey[bool]()
# A folder with the nodes' logs for each lab that went down during the running case.
KEPT = pytest.StashKey[list]()


def labs_named(name):
    """The running labs with this name, alone or followed by a dash and more."""
    try:
        return [cluster.Lab(one) for one in cluster.labs() if f"{one}-".startswith(f"{name}-")]
    except cluster.LabError:
        return []   # This host cannot run labs.


def pytest_configure(config):
    worker = getattr(config, "workerinput", None)
    name = f"{os.environ['LAB_NAME']}-{worker['workerid']}" if worker else f"test{os.getpid()}"
    os.environ["LAB_NAME"] = name
    if not config.option.speed:
        os.environ["LAB_SHARED_HOST"] = "1"
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    config.add_cleanup(lambda: [lab.down() for lab in labs_named(name)])


def copy_logs(lab, target, copy_function=shutil.copy2):
    for node in glob.glob("n?", root_dir=lab.state):
        # A node may have no such logs, or remove one meanwhile.
        with contextlib.suppress(OSError):
            shutil.copytree(f"{lab.state}/{node}/var/log", f"{target}/{node}", symlinks=True,
                            copy_function=copy_function)
        database.copy_logs(lab, node, f"{target}/{node}/pg_log", copy_function)
        with contextlib.suppress(OSError):
            copy_function(lab.watchdog_log(node), f"{target}/{node}/watchdog.log")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item):
    """A case may end its lab before pytest knows that the case has failed.  Hard links keep
    the logs until the case's end, so only a failure costs a copy."""
    item.stash[KEPT] = []
    with contextlib.ExitStack() as undo, pytest.MonkeyPatch.context() as patch:
        def keep_logs(lab):
            links = undo.enter_context(tempfile.TemporaryDirectory(
                prefix="gaussha-logs-", dir=os.path.dirname(lab.state)))
            copy_logs(lab, links, os.link)
            item.stash[KEPT].append(links)
        patch.setattr(cluster.Lab, "before_removal", keep_logs)
        yield


def save_logs(item, report):
    """Returns the folder that has the failure and each lab's logs, also merged as all.log."""
    folder = results.logs_of(item.nodeid, item.config.rootpath / "build/logs")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    targets = (folder / f"lab-{number}" for number in itertools.count(1))
    for links in item.stash[KEPT]:
        shutil.copytree(links, next(targets), symlinks=True)
    for lab in labs_named(os.environ["LAB_NAME"]):
        copy_logs(lab, next(targets))
    for lab in folder.iterdir():
        lines = logs.merged({node.name: node for node in lab.iterdir()})
        (lab / "all.log").write_text("\n".join(lines) + "\n", encoding="utf-8")
    (folder / "failure.txt").write_text(f"{report.longreprtext}\n{report.capstdout}",
                                        encoding="utf-8", errors="replace")
    return folder


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item):
    report = (yield).get_result()
    if report.failed and FAILED not in item.stash:
        item.stash[FAILED] = True
        report.sections.append(("logs", str(save_logs(item, report))))


@pytest.fixture(autouse=True)
def cleanups_after_an_interruption(request):
    """unittest skips them, which would leave the case's machines running."""
    case = request.instance
    yield
    if isinstance(case, unittest.TestCase):
        case.doCleanups()


@pytest.fixture(autouse=True, scope="class")
def class_cleanups_after_an_interruption(request):
    """pytest skips them if setUpClass() is interrupted."""
    yield
    if issubclass(request.cls or object, unittest.TestCase):
        request.cls.doClassCleanups()


@pytest.fixture(autouse=True)
def new_lab_after_a_failure(request):
    """A failed case may have damaged the lab of its class, so the class is set up again."""
    group = request.node.parent
    if group.stash.get(FAILED, False):
        request.cls.tearDownClass()
        request.cls.doClassCleanups()
        request.cls.setUpClass()
    yield
    group.stash[FAILED] = FAILED in request.node.stash and issubclass(request.cls or object, unittest.TestCase)
