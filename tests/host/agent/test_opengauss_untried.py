# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent starts a server after changes of gaussha set."""
import pathlib
import shutil
import struct

import pytest

from tests.host.agent.opengauss_bed import ERROR, NOT_RUNNING, OK, cluster, edit, expect, fake_home
from tests.lab.double.bed import OWNER
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.rotating

FATAL = ("unix_socket_group", "no_such_group")
HARMLESS = ("max_files_per_process", "987")


def change(node, *settings):
    """Does what gaussha set does for settings that have no line: gauss/markers/untried.c."""
    stored = bytes(17) + struct.pack("<H", len(settings))
    for name, value in settings:
        edit(node, f"{name} = '{value}'")
        for text in (name, value, ""):
            stored += struct.pack("<H", len(text)) + text.encode()
        stored += bytes(17)
    pathlib.Path(node.run, "db.untried").write_bytes(stored)


def notice(node):
    stored = pathlib.Path(node.run, "db.fallback").read_bytes()
    return stored[2:2 + stored[0]].decode()


def has_line(node, name, value):
    return f"\n{name} = '{value}'" in read(f"{node.datadir}/postgresql.conf")


def start(node):
    """Returns true if the server uses HARMLESS."""
    expect(node.agent("start", timeout=90), OK)
    node.await_up()
    return node.sql(f"show {HARMLESS[0]}") == HARMLESS[1]


def test_only_the_changes_are_undone_and_only_for_the_start(bed):
    node, _ = bed.make_nodes(2)
    change(node, FATAL, HARMLESS, ("work_mem", "13MB"))
    edit(node, f"{HARMLESS[0]} = 986")
    start(node)
    assert node.sql(f"show {HARMLESS[0]}") == "986"
    assert has_line(node, *FATAL) and FATAL[0] in notice(node)
    wait_for("work_mem is reloaded", lambda: node.sql("show work_mem") == "13MB")


def test_a_start_that_fails_for_another_cause_loses_no_change(bed):
    node, _ = bed.make_nodes(2)
    change(node, HARMLESS)
    edit(node, " = ".join(FATAL))
    expect(node.agent("start", timeout=90), ERROR, "did not start")
    assert has_line(node, *HARMLESS)
    edit(node, f"{FATAL[0]} = ''")
    assert start(node) and notice(node) == ""


def test_a_missing_tablespace_is_not_blamed_on_the_changes(bed):
    primary, node = cluster(bed, 2)
    place = pathlib.Path(node.datadir + "-space")

    def make_place():
        place.mkdir(0o700)
        shutil.chown(place, OWNER.pw_uid)

    primary.sql("alter database postgres set synchronous_commit = local")
    expect(node.agent("stop"), OK)
    change(node, HARMLESS)
    make_place()
    assert primary.sql(f"create tablespace space location '{place}'") == ""
    shutil.rmtree(place)
    for _ in range(2):
        node.agent("start", timeout=90)
        wait_for("the replay fails", lambda: not node.processes()
                 and node.monitor().code == NOT_RUNNING)
    make_place()
    assert start(node) and notice(node) == ""
    assert "from before gaussha set" not in read(node.log)


def test_an_agent_that_dies_in_the_second_attempt_loses_no_change(bed):
    node, _ = bed.make_nodes(2)
    change(node, HARMLESS)
    home = fake_home(bed, f"grep -q ^{HARMLESS[0]} {node.datadir}/postgresql.conf || "
                     "exec sleep 600\nexit 1\n")
    with node.begin("start", timeout=90, gausshome=home) as agent:
        wait_for("the change is undone", lambda: not has_line(node, *HARMLESS))
        agent.kill()
    assert start(node) and notice(node) == ""


def test_the_start_after_one_that_hung_has_the_former_values(bed):
    node, _ = bed.make_nodes(2)
    change(node, HARMLESS)
    expect(node.agent("start", timeout=10, gausshome=fake_home(bed, "exec sleep 600\n")),
           ERROR, "in time")
    assert not start(node) and notice(node) == HARMLESS[0]


@pytest.mark.release
def test_a_removed_line_returns_only_for_the_start(bed):
    node, _ = bed.make_nodes(2)
    stored = bytes(17) + struct.pack("<H", 1)
    for text in (HARMLESS[0], "\n", HARMLESS[1]):
        stored += struct.pack("<H", len(text)) + text.encode()
    pathlib.Path(node.run, "db.untried").write_bytes(stored + b"\1" + bytes(16))
    expect(node.agent("start", timeout=10, gausshome=fake_home(bed, "exec sleep 600\n")),
           ERROR, "in time")
    assert start(node) and notice(node) == HARMLESS[0]
    assert f"\n{HARMLESS[0]} " not in read(f"{node.datadir}/postgresql.conf")


def test_a_server_that_dies_twice_gets_the_former_values_once(bed):
    node, _ = bed.make_nodes(2)
    change(node, HARMLESS)
    for _ in range(2):
        assert start(node)
        node.kill()
        wait_for("the monitor fails", lambda: not node.processes()
                 and node.monitor().code == NOT_RUNNING)
    assert not start(node) and notice(node) == HARMLESS[0]
    expect(node.agent("stop"), OK)
    assert start(node) and notice(node) == ""
