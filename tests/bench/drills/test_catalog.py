# SPDX-License-Identifier: GPL-2.0-or-later
"""When a drill may move the primary.  executor.log has lines of a drill with Pacemaker 2.1.5,
in which the executor of the primary n3 was killed."""
import pathlib

import pytest

from tests.bench.drills.catalog import DRILLS

pytestmark = pytest.mark.quick

LINES = (pathlib.Path(__file__).parent / "captures/executor.log").read_text("utf-8").splitlines()


def effect(name, on="primary", node="n3", lines=LINES):
    drill, = (drill for drill in DRILLS if (drill.name, drill.on) == (name, on))
    return drill.as_logged(node, lambda words: [line for line in lines if words in line]).effect


def test_a_fencing_for_a_controller_that_has_exited_is_a_failover():
    assert effect("pacemaker-execd killed") == "failover"


@pytest.mark.parametrize("missing", ["Could not recover", "will be fenced"])
def test_both_the_exit_and_the_fencing_must_be_logged(missing):
    assert effect("pacemaker-execd killed",
                  lines=[line for line in LINES if missing not in line]) == "none"


def test_the_fencing_of_another_node_is_no_excuse():
    assert effect("pacemaker-execd killed", node="n1") == "none"


def test_neither_a_standby_nor_a_keeper_has_this_excuse():
    assert effect("pacemaker-execd killed", on="standby") == "none"
    assert effect("gausshad killed") == "none"
