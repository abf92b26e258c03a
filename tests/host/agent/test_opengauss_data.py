# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent rebuilds missing data, and spares directories and processes of others."""
import glob
import os
import shutil
import socket
import subprocess

import pytest

from tests.host.agent.opengauss_bed import (
    CLOSED, DEGRADED, ERROR, NOT_RUNNING, OK, PERM, PROMOTED, RESOURCE, cluster, expect, fake_home,
    names, untouched)
from tests.lab.double.bed import OWNER
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.quick


def test_a_half_built_directory_waits_for_a_primary(bed):
    node, _ = bed.make_nodes(2)
    node.write("build_completed.start", "")
    node.write("gs_build.pid", "4194303")
    before = untouched(node)
    expect(node.agent("start"), OK)
    expect(node.monitor(), DEGRADED, "waits for a primary")
    expect(node.probe(), NOT_RUNNING)
    expect(node.agent("stop"), OK)
    expect(node.monitor(), NOT_RUNNING)
    expect(node.agent("start", rebuild="never"), ERROR, "rebuild=never")
    assert untouched(node) == before and not node.processes()


def test_a_half_built_directory_is_built_from_the_primary(bed):
    n1, n2 = cluster(bed, 2)
    n1.sql("create table t as select generate_series(1,10) i")
    expect(n2.agent("stop"), OK)
    n2.write("build_completed.start", "")
    n2.write("gs_build.pid", "4194303")
    expect(n2.agent("start"), OK)
    n2.await_built()
    assert n2.sql("select count(*) from t") == "10" and names(n2) == CLOSED
    asked = bed.keeper.asked(n2)
    assert "stand-down" in asked[asked.index("unregister"):], asked


def fail_full_build(n1, n2):
    """Stops both servers, and leaves a full build on n2 that has found no source."""
    os.makedirs(f"{n2.datadir}-space/PG_9.2_201611171_dn/5")
    os.symlink(f"{n2.datadir}-space", f"{n2.datadir}/pg_tblspc/16400")
    n2.write("pg_tblspc/16400/PG_9.2_201611171_dn/5/16401", "rows")
    expect(n2.agent("stop"), OK)
    expect(n1.agent("stop"), OK)
    assert n2.gs_ctl("build", "-b", "full", "-q").returncode == 1
    assert not os.path.exists(f"{n2.datadir}/build_completed.start")


@pytest.mark.parametrize("deleted", ["pg_tblspc/16400/PG_9.2_201611171_dn/5/16401", "pg_xlog"])
def test_data_that_a_build_has_begun_to_delete_is_not_started(bed, deleted):
    n1, n2 = cluster(bed, 2)
    fail_full_build(n1, n2)
    os.unlink(f"{n2.datadir}/{deleted}")
    expect(n2.agent("start", rebuild="never"), ERROR, "rebuild=never")
    assert not n2.processes()


def test_data_that_a_failed_build_has_not_touched_is_started(bed):
    n1, n2 = cluster(bed, 2)
    fail_full_build(n1, n2)
    expect(n2.agent("start", rebuild="never"), OK)
    n2.await_up()


def test_data_that_a_rule_counts_on_is_not_rebuilt(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), OK)
    n2.write("build_completed.start", "")
    n2.write("gs_build.pid", "4194303")
    before = untouched(n2)
    bed.keeper.say("forbid_build", "the rule of n1 counts on n2")
    expect(n2.agent("start"), OK)
    expect(n2.monitor(), DEGRADED, "not allowed yet: the rule of n1 counts on n2")
    bed.keeper.end()
    n2.monitor()  # only the next monitor reports a changed exit reason
    expect(n2.monitor(), DEGRADED, "no keeper")
    assert untouched(n2) == before and not n2.processes()


def test_a_rebuild_that_is_permitted_a_moment_later_does_not_wait_for_the_next_monitor(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), OK)
    n2.write("build_completed.start", "")
    n2.write("gs_build.pid", "4194303")
    bed.keeper.say("forbid_build", "the rule of n1 counts on n2")
    expect(n2.agent("start"), OK)
    before = len(bed.keeper.asked(n2))
    wait_for("the repairer was refused", lambda: len(bed.keeper.asked(n2)) > before + 1)
    bed.keeper.say_no_more("forbid_build")
    n2.await_streaming()


@pytest.mark.rotating
@pytest.mark.parametrize("action", ["stop", "monitor"])
def test_the_repairer_ends_with_a_stop_and_when_monitors_cease(bed, action):
    node, _ = bed.make_nodes(2)
    node.write("build_completed.start", "")
    expect(node.agent("start"), OK)
    inode = os.stat(f"{node.run}/{RESOURCE}.repairer").st_ino
    assert f":{inode} " in read("/proc/locks")
    node.agent(action, interval=1)
    wait_for("the repairer has ended", lambda: f":{inode} " not in read("/proc/locks"), 20)


def stopped_standby(bed):
    """n2 has run well, so that its settings are stored."""
    _, n2 = cluster(bed, 2)
    expect(n2.monitor(), OK)
    expect(n2.agent("stop"), OK)
    return n2


@pytest.mark.rotating
def test_damaged_data_is_kept_and_rebuilt_without_a_monitor(bed):
    n2 = stopped_standby(bed)
    os.rename(n2.datadir + "/global/pg_control", n2.datadir + "/evidence")
    expect(n2.agent("start", rebuild="never"), ERROR, "pg_control")
    expect(n2.agent("start"), OK)
    n2.await_streaming()
    assert len(glob.glob(n2.datadir + ".before-*/evidence")) == 1


@pytest.mark.rotating
def test_a_source_that_no_keeper_examines_is_asked_for_unreadable_files(bed):
    n1, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), OK)
    n2.write("build_completed.start", "")
    n1.write("postgresql.conf.old", "")
    os.chmod(n1.datadir + "/postgresql.conf.old", 0)
    expect(n2.agent("start"), OK)
    wait_for("the rebuild waits", lambda: "cannot read postgresql.conf.old" in n2.monitor().reason, 30)
    os.remove(n1.datadir + "/postgresql.conf.old")
    n2.await_built()


@pytest.mark.rotating
def test_damage_that_returns_waits_for_an_order(bed):
    n2 = stopped_standby(bed)
    os.remove(n2.datadir + "/global/pg_control")
    expect(n2.agent("start"), OK)
    n2.await_streaming()
    expect(n2.monitor(), OK)
    expect(n2.agent("stop"), OK)
    os.remove(n2.datadir + "/global/pg_control")
    expect(n2.agent("start"), OK)
    wait_for("the rebuild waits", lambda: "damaged again" in n2.monitor().reason, 30)
    assert len(glob.glob(n2.datadir + ".before-*")) == 1
    bed.keeper.say("order_rebuild", "")
    n2.await_built()
    assert len(glob.glob(n2.datadir + ".before-*")) == 2


@pytest.mark.rotating
def test_a_start_that_fails_for_another_cause_is_rebuilt_only_on_request(bed):
    n2 = stopped_standby(bed)
    os.chmod(n2.datadir + "/global/pg_control", 0)
    expect(n2.agent("start"), ERROR, "Permission denied")
    bed.keeper.say("order_rebuild", "")
    expect(n2.agent("start", rebuild="never"), OK)
    n2.await_streaming()
    assert len(glob.glob(n2.datadir + ".before-*")) == 1


@pytest.mark.rotating
def test_a_copy_without_progress_is_ended_and_begun_again(bed):
    n2 = stopped_standby(bed)
    n2.write("build_completed.start", "")
    n2.home = fake_home(bed, f"echo $$ >>{n2.datadir}/built; exec sleep 1000\n")
    expect(n2.agent("start"), OK)
    wait_for("the second copy", lambda: len(read(n2.datadir + "/built").split()) == 2, 40)
    assert not os.path.exists(f"/proc/{read(n2.datadir + '/built').split()[0]}/exe")
    assert "the copy makes no progress" in read(n2.log)
    expect(n2.agent("stop"), OK)


@pytest.mark.release
def test_a_copy_does_not_wait_for_a_node_that_is_silent(bed):
    n2 = stopped_standby(bed)
    n2.write("build_completed.start", "")
    # A full backlog drops the next SYN.
    with socket.create_server(("127.0.0.1", 0), backlog=0) as silent, \
            socket.create_connection(silent.getsockname()):
        port = silent.getsockname()[1]
        n2.home = fake_home(bed, f"bash -c ': </dev/tcp/127.0.0.1/{port}' 2>>{n2.datadir}/error\n")
        expect(n2.agent("start"), OK)
        wait_for("the attempt is aborted", lambda: "abort" in read(n2.datadir + "/error"), 30)
    expect(n2.agent("stop"), OK)


def test_a_standby_that_was_started_by_hand_is_kept_once_its_keeper_sees_it(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), OK)
    n2.gs_ctl("start")
    n2.await_up()
    n2.sql("set synchronous_commit = local; create table precious as select 'written-by-hand'::text")
    n2.gs_ctl("stop")
    bed.keeper.say("blind", "")
    expect(n2.agent("start"), OK)
    wait_for("n2 cannot follow", lambda: "has not examined its data" in n2.monitor().reason, 30)
    bed.keeper.say_no_more("blind")
    n2.await_built()
    copy, = glob.glob(n2.datadir + ".before-*")
    assert subprocess.run(["grep", "-rqF", "written-by-hand", copy], check=False).returncode == 0
    shutil.rmtree(copy)
    assert n2.sql("select count(*) from pg_class where relname = 'precious'") == "0"


def test_a_build_that_runs_is_ended_by_a_stop(bed):
    n1, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), OK)
    n2.write("build_completed.start", "")
    # It builds for ever, under the name that a build is known by.
    n2.home = fake_home(bed, f"""case $1 in
build)  echo "$@" >>{n2.datadir}/built
        echo $$ >{n2.datadir}/gs_build.pid
        exec python3 -c 'import time; time.sleep(1000)' gs_ctl;;
esac
""")
    with open(n2.home + "/bin/gs_ctl", encoding="utf-8") as file:
        text = file.read()
    # Read on by the shell itself, so that its command line keeps its name.
    text = text.replace("exec python3 -c 'import time; time.sleep(1000)' gs_ctl",
                        "while :; do sleep 1; done")
    with open(n2.home + "/bin/gs_ctl", "w", encoding="utf-8") as file:
        file.write(text)
    expect(n2.agent("start"), OK)

    wait_for("the build", lambda: os.path.exists(n2.datadir + "/gs_build.pid"))
    expect(n2.monitor(), OK)
    expect(n2.monitor(), OK)
    expect(n2.probe(), OK)
    with open(n2.datadir + "/built", encoding="utf-8") as file:
        built = file.read().splitlines()
    assert len(built) == 1 and "-b auto" in built[0] and "-q" in built[0], built
    with open(n2.datadir + "/gs_build.pid", encoding="ascii") as file:
        pid = int(file.read())
    expect(n2.agent("stop"), OK)
    wait_for("the end of the build", lambda: not os.path.exists(f"/proc/{pid}/exe"))
    expect(n1.monitor(), PROMOTED)


def test_a_build_that_has_not_begun_to_write_is_not_begun_again(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.agent("stop"), OK)
    n2.write("build_completed.start", "")
    n2.home = fake_home(bed, f"""[ "$1" != build ] || echo "$@" >>{n2.datadir}/built
while :; do sleep 1; done
""")
    expect(n2.agent("start"), OK)
    wait_for("the build", lambda: expect(n2.monitor(), OK) and read(n2.datadir + "/built"))
    expect(n2.monitor(), OK)
    with open(n2.datadir + "/built", encoding="utf-8") as file:
        assert len(file.readlines()) == 1
    expect(n2.agent("stop"), OK)


def owned(directory):
    """Gives a directory that the test has made to the database's owner."""
    os.chown(directory, OWNER.pw_uid, OWNER.pw_gid)


def standby_without_data(bed):
    """n2 has run well, and its directory is gone while its server runs."""
    n1, n2 = cluster(bed, 2)
    n1.sql("create table t as select generate_series(1,10) i")
    with open(n2.datadir + "/pg_hba.conf", "a", encoding="utf-8") as file:
        file.write("# of n2 only\n")
    expect(n2.monitor(), OK)
    while os.path.exists(n2.datadir):  # the server makes new files meanwhile
        shutil.rmtree(n2.datadir, ignore_errors=True)
    return n1, n2


def test_a_standby_whose_directory_was_deleted_is_built_anew(bed):
    _, n2 = standby_without_data(bed)
    assert n2.monitor().code in (ERROR, NOT_RUNNING)
    expect(n2.agent("stop"), OK)
    # What a server may leave that died of it.
    os.makedirs(n2.datadir, mode=0o700, exist_ok=True)
    owned(n2.datadir)
    for name in ("core.4711", "current_logfiles", "current_logfiles.tmp"):
        n2.write(name, "")
    expect(n2.agent("start"), OK)
    n2.await_built()
    assert n2.sql("select count(*) from t") == "10" and names(n2) == CLOSED
    assert "application_name = 'n2'" in read(n2.datadir + "/postgresql.conf")
    assert "# of n2 only" in read(n2.datadir + "/pg_hba.conf")
    st = os.stat(n2.datadir)
    assert (st.st_uid, st.st_mode & 0o777) == (OWNER.pw_uid, 0o700)


def test_a_directory_with_a_strangers_file_is_left_alone(bed):
    _, n2 = standby_without_data(bed)
    expect(n2.agent("stop"), OK)
    os.mkdir(n2.datadir, 0o700)
    owned(n2.datadir)
    n2.write("dump.sql", "select 1")
    expect(n2.agent("start"), ERROR, "dump.sql")
    assert os.listdir(n2.datadir) == ["dump.sql"]


def test_a_directory_on_another_file_system_is_left_alone(bed):
    _, n2 = standby_without_data(bed)
    expect(n2.agent("stop"), OK)
    os.mkdir(n2.datadir, 0o700)
    subprocess.run(["mount", "-t", "tmpfs", "none", n2.datadir], check=True)
    try:
        expect(n2.agent("start"), ERROR, "a new file system", "gaussha rebuild")
        assert os.listdir(n2.datadir) == []
    finally:
        subprocess.run(["umount", "-l", n2.datadir], check=True)


def test_without_a_primary_a_new_directory_stays_empty_of_data(bed):
    n1, n2 = standby_without_data(bed)
    expect(n1.agent("stop"), OK)
    expect(n2.agent("stop"), OK)
    expect(n2.agent("start"), OK)
    expect(n2.monitor(), DEGRADED, "waits for a primary")
    assert n2.agent("promote").code != OK and not n2.processes()
    assert not os.path.exists(n2.datadir + "/base")


def spare_processes(bed, node, program, refusal):
    """The path of the database's directory leads to another directory, in which another
    program runs: neither a stop nor a refused start ends that."""
    for user in ("root", "daemon", OWNER.pw_name):
        elsewhere = os.path.join(bed.top, "of-" + user)
        os.mkdir(elsewhere)
        shutil.chown(elsewhere, user)
        os.symlink(elsewhere, node.datadir)
        with subprocess.Popen([program, "100"], cwd=elsewhere, user=user) as other:
            try:
                expect(node.agent("stop"), OK)
                assert other.poll() is None, user
                expect(node.monitor(), NOT_RUNNING)
                expect(node.agent("start", timeout=4), ERROR, refusal)
                expect(node.agent("stop"), OK)
                assert other.poll() is None, user
            finally:
                other.kill()
                os.unlink(node.datadir)
                shutil.rmtree(elsewhere)


def another_server(bed):
    """A program with the name of openGauss's server."""
    return shutil.copy("/bin/sleep", os.path.join(bed.top, "gaussdb"))


def test_a_stop_ends_no_process_behind_a_link(bed):
    _, n2 = standby_without_data(bed)
    expect(n2.agent("stop"), OK)
    spare_processes(bed, n2, another_server(bed), "repair the link")


def test_a_stop_ends_no_process_behind_a_link_before_the_first_start(bed):
    """The database's user has made the link, and nothing is remembered of him."""
    node, = bed.make_nodes(1)
    elsewhere = os.path.join(bed.top, "of-daemon")
    shutil.move(node.datadir, elsewhere)
    subprocess.run(["chown", "-R", "daemon:", elsewhere], check=True)
    os.symlink(elsewhere, node.datadir)
    os.lchown(node.datadir, OWNER.pw_uid, OWNER.pw_gid)
    with subprocess.Popen([another_server(bed), "100"], cwd=elsewhere, user="daemon") as other:
        try:
            assert "another user's link" in node.agent("start").reason
            node.agent("stop")
            assert other.poll() is None
        finally:
            other.kill()
            os.unlink(node.datadir)
            shutil.rmtree(elsewhere)


@pytest.mark.rotating
def test_a_stop_ends_no_process_of_others_where_the_files_were_too_large_to_remember(bed):
    _, n2 = cluster(bed, 2)
    with open(n2.datadir + "/pg_hba.conf", "a", encoding="utf-8") as file:
        file.write("# a comment\n" * 100000)    # beyond CONF_FILE_HBA_MAX
    expect(n2.monitor(), OK)
    expect(n2.agent("stop"), OK)
    shutil.rmtree(n2.datadir)
    spare_processes(bed, n2, another_server(bed), "no PG_VERSION")


@pytest.mark.rotating
def test_a_stop_ends_no_process_where_the_parameter_datadir_is_wrong(bed):
    node, = bed.make_nodes(1)
    shutil.rmtree(node.datadir)
    spare_processes(bed, node, "/bin/sleep", "no PG_VERSION")


def test_a_stop_changes_no_file_behind_a_link_to_roots_directory(bed):
    """As adopt --undo stops it, and nothing is remembered of the database."""
    node, _ = bed.make_nodes(2)
    others, victim = os.path.join(bed.top, "others"), os.path.join(bed.top, "victim")
    os.mkdir(others)
    os.chmod(others, 0o1777)
    with open(victim, "w", encoding="utf-8") as file:
        file.write("root's\n")
    os.symlink(victim, others + "/postgresql.conf")
    os.rename(node.datadir, node.datadir + ".old")
    os.symlink(others, node.datadir)
    try:
        expect(node.agent("stop", release="true"), OK)
        assert read(victim) == "root's\n"
    finally:
        os.unlink(node.datadir)
        shutil.rmtree(others)


def test_a_link_to_another_users_database_starts_nothing(bed):
    """Neither before the first run nor later."""
    _, node = cluster(bed, 2)
    expect(node.monitor(), OK)
    expect(node.agent("stop"), OK)
    theirs, mine = os.path.join(bed.top, "theirs"), node.datadir + ".old"
    os.rename(node.datadir, mine)
    subprocess.run(["cp", "-a", mine, theirs], check=True)
    subprocess.run(["chown", "-R", "daemon:daemon", theirs], check=True)
    os.symlink(theirs, node.datadir)
    home = fake_home(bed, f"id -un >>{bed.top}/ran\n")
    for name in ("", "/bin", "/bin/gs_ctl"):
        owned(home + name)
    with open(f"{bed.top}/ran", "w", encoding="ascii"):
        os.chmod(f"{bed.top}/ran", 0o666)
    try:
        expect(node.agent("start", gausshome=home, timeout=8), PERM, "runs as postgres, but")
        for record in ("last-run", "owner"):
            os.unlink(f"{node.run}/{RESOURCE}.{record}")
        expect(node.agent("start", gausshome=home, timeout=8), PERM, "could run any program")
        assert read(f"{bed.top}/ran") == ""
        # An administrator may have moved it.
        expect(node.agent("start", user="nobody"), PERM, "runs as nobody, but")
        expect(node.agent("start", user="root"), PERM, "no ordinary user")
    finally:
        os.unlink(node.datadir)
        shutil.rmtree(theirs)
        os.rename(mine, node.datadir)


def test_a_directory_that_was_renamed_under_its_server_is_not_replaced(bed):
    _, n2 = cluster(bed, 2)
    expect(n2.monitor(), OK)
    server = n2.postmaster()
    os.rename(n2.datadir, n2.datadir + ".old")
    try:
        expect(n2.monitor(), NOT_RUNNING)
        expect(n2.agent("stop"), OK)
        expect(n2.agent("start"), ERROR, n2.datadir + ".old", str(server))
        assert not os.path.exists(n2.datadir)
    finally:
        os.rename(n2.datadir + ".old", n2.datadir)
    expect(n2.agent("start"), OK)
    assert n2.postmaster() == server
