# SPDX-License-Identifier: GPL-2.0-or-later
"""When a stage calls its cluster whole or served, and how often it boots a node, on mock nodes."""
import functools
import os
import signal
import subprocess
from unittest import mock

import pytest

from tests.harness import crm, database
from tests.harness.stage import Stage
from tests.lab.cluster import Lab, LabError, PowerCut
from tests.polling import poll

pytestmark = pytest.mark.quick

NAMES = ("n1", "n2", "n3")


def status_of(*online, **more):
    return crm.Status(online, places=(("db", "Promoted", "n1"), ("vip", "Started", "n1"),
                                      *(("db", "Unpromoted", node) for node in online[1:])), **more)


@pytest.fixture
def stage(monkeypatch):
    """Pacemaker and the primary report all nodes, whatever happens to them."""
    made = Stage()
    made.lab = mock.Mock(**{"is_frozen.return_value": False})
    made.status = mock.Mock(return_value=status_of(*NAMES))
    monkeypatch.setattr(database, "streaming", lambda *_: set(NAMES[1:]))
    return made


@pytest.fixture
def server(stage, tmp_path, monkeypatch):
    """A process of this host stands for the server of each node."""
    monkeypatch.setattr(database, "DATADIR", str(tmp_path))
    stage.lab.pid.return_value = os.getpid()
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, cwd=tmp_path) as child:
        (tmp_path / "postmaster.pid").write_text(f"{child.pid}\n{tmp_path}\n")
        assert stage.is_whole()
        yield child
        child.kill()


@pytest.mark.parametrize("number", (signal.SIGKILL, signal.SIGSTOP))
def test_a_dead_or_stopped_server_is_noticed_before_pacemaker_reports_it(stage, server, number):
    server.send_signal(number)
    assert poll(lambda: not stage.is_whole(), 20, 0.01)


@pytest.mark.usefixtures("server")
def test_so_is_a_node_that_is_frozen_or_has_booted_or_is_off(stage, tmp_path):
    with mock.patch.object(stage.lab, "is_frozen", lambda node: node == "n2"):
        assert not stage.is_whole()
    with mock.patch.object(stage.lab, "pid", {"n1": os.getpid(), "n2": os.getpid()}.get):
        assert not stage.is_whole()
    (tmp_path / "postmaster.pid").write_text(f"{os.getpid()}\n")
    assert not stage.is_whole()


@pytest.mark.usefixtures("server")
def test_an_absent_node_must_have_left_the_cluster(stage):
    stage.lab.pid = {"n1": os.getpid(), "n2": os.getpid()}.get
    assert not stage.is_whole("n3")
    stage.status.return_value = status_of("n1", "n2")
    assert stage.is_whole("n3")


def test_a_standby_that_keeps_the_address_does_not_serve(stage):
    stage.status.return_value = crm.Status(NAMES, places=(("db", "Unpromoted", "n1"), ("vip", "Started", "n1")))
    assert stage.served() is None


def fence_first_boot(stage, status):
    """n3 is off, and stays on only from its second boot."""
    def wait_until(holds, _timeout, what, _pause):
        if not any(holds() for _ in range(3)):
            raise LabError(what)
    stage.status.return_value = status
    stage.lab.wait_until = wait_until
    stage.lab.revive = functools.partial(Lab.revive, stage.lab)
    stage.lab.power_on.side_effect = [PowerCut("n3"), None]
    stage.lab.is_on = lambda node: node != "n3" or stage.lab.power_on.call_count == 2
    stage.is_whole = lambda: stage.lab.is_on("n3")


@pytest.mark.parametrize("status", (status_of(*NAMES), status_of("n1", "n2", unclean=("n3",)),
                                    status_of("n1", quorate=False)))
def test_a_node_boots_again_after_a_fencing_that_was_pending(stage, status):
    fence_first_boot(stage, status)
    stage.power_on("n3")
    assert stage.lab.power_on.call_count == 2


@pytest.mark.parametrize("named", (("n3",), ()))
def test_a_second_fencing_for_one_loss_is_a_failure(stage, named):
    fence_first_boot(stage, status_of("n1", "n2"))
    with pytest.raises(LabError):
        stage.power_on(*named)
    stage.lab.power_on.assert_called_once_with("n3")


def test_a_node_counts_as_fenced_only_after_a_quorate_cluster_has_missed_it(stage):
    stage.lab.wait_until = lambda holds, *_: poll(holds, 20, 0)
    stage.status.side_effect = [status_of(*NAMES), status_of("n1", quorate=False), LabError("no answer"),
                                status_of("n1", "n2", unclean=("n3",)), status_of("n1", "n2")]
    stage.wait_fenced("n3")
    assert stage.status.call_count == 5
