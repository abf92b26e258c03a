#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Holds the double to what a real openGauss 6.0.2 printed: each command of
captures/ is run again, in the same situation, and compared."""
import os
import pathlib
import re
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.lab.double.scenario import Scenario
from tests.harness import speed
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.rotating

SQL_BOTH = (
    "02-{}-select---from-pg_stat_get_stream_replications",
    "03-{}-select-local_role--static_connections--db_state",
    "04-{}-select---from-pg_stat_replication",
    "05-{}-select---from-pg_stat_get_wal_senders",
    "06-{}-select---from-pg_stat_get_wal_receiver",
    "08-{}-select-pg_is_in_recovery",
    "10-{}-select-pg_last_xlog_receive_location----pg_last_",
    "11-{}-select-pg_last_xact_replay_timestamp",
    "12-{}-show-synchronous_standby_names",
    "13-{}-show-synchronous_commit",
    "14-{}-show-most_available_sync",
    "16-{}-select---from-pg_replication_slots",
    "17-{}-select---from-pg_get_replication_slots",
    "19-{}-select---from-pg_control_system",
    "23-{}-select-pg_postmaster_start_time",
    "24-{}-select---from-pg_stat_get_data_senders",
    "25-{}-select-pg_xlog_location_diff--0-4000148---0-2000",
    "28-{}-create-table-if-not-exists-labt-i-int",
)
# openGauss adds a line to an error that PostgreSQL has not.
NO_CONTEXT = (r"^CONTEXT:", r"^LINE 1:", r"^ +\^$", r"does not exist")
# A slot's name may hold no dot in PostgreSQL.
NO_SLOT_NAME = (r"^slot_name ",)
# The numbers of a start that failed are those of another system.
SERVER_TALK = (r"LOG: ", r"WARNING: ", r"HINT: ", r"^\t*$", r"^\.*$", r"^\.\d* ?$")


@pytest.fixture
def s(bed):
    return Scenario(bed, {f"dn{i}": f"node{i}" for i in (1, 2, 3)})


def make_both(s):
    s.bed.make(s.names["dn1"], s.port("dn1"), [s.port("dn2")])
    s.bed.make(s.names["dn2"], s.port("dn2"), [s.port("dn1")], unrelated=True)


def pair(s, primary="dn1", standby="dn2"):
    """One streams from the other."""
    make_both(s)
    s.ctl(f"start -D /data/{primary} -M primary -l /var/log/omm/{primary}.log")
    s.ctl(f"build -D /data/{standby} -b full -M standby")
    s.await_normal(standby)


def primary_and_standby(s):
    """Two instances, as the first captures found them."""
    make_both(s)
    s.ctl("start -D /data/dn1 -M primary -l /var/log/omm/dn1.log")
    s.replay("gs_ctl-build-01-standby-full-first", subset=True, drop=SERVER_TALK)
    s.await_normal("dn2")


def views(s):
    s.replay("gs_ctl-query-01-primary-with-standby")
    s.replay("gs_ctl-query-02-standby")
    s.replay("gs_ctl-status-01-running-primary")
    s.replay("gs_ctl-status-02-running-standby")
    s.replay("gsql-01-socket")
    s.replay("pg_isready-01-primary")
    s.replay("psql-01-vanilla-connect-socket")
    s.replay("psql-01c-vanilla-connect-tcp")
    for name in SQL_BOTH:
        for side in ("primary", "standby"):
            s.replay("sql-" + name.format(side), drop=NO_SLOT_NAME)
    s.replay("sql-09-primary-select-pg_current_xlog_location")
    s.replay("sql-09-standby-select-pg_current_xlog_location", drop=NO_CONTEXT)
    s.replay("sql-22-primary-select-pg_switch_xlog")
    s.replay("sql-22-standby-select-pg_switch_xlog", drop=NO_CONTEXT)
    s.replay("sql-07-primary-select---from-pg_stat_wal_receiver", drop=NO_CONTEXT)
    controldata("pg_controldata-01-running-primary", s)
    controldata("pg_controldata-02-running-standby", s)


def await_setting(s, node, name, value):
    assert s.bed.wait(lambda: s.bed.sql(s.port(node), f"show {name}") == value), \
        f"{name} becomes '{value}'"


def controldata(name, s):
    """The names of all lines, and the values that are words."""
    s.replay(name, drop=(
        r"Next|oldest|setting:|Minimum|alignment|per segment|chunk|TimeLine:|Backup"
        r"|Database system identifier",))


def standby_stops_and_starts(s):
    s.replay("gs_ctl-start-01-standby-already-running")
    s.replay("gs_ctl-stop-01-standby-fast")
    s.replay("gs_ctl-query-03-stopped-standby")
    s.replay("gs_ctl-query-04-primary-standby-stopped-fast")
    s.replay("gs_ctl-status-03-stopped-standby")
    s.replay("gs_ctl-stop-02-already-stopped")
    s.replay("gs_ctl-stop-03-already-stopped-immediate")
    controldata("pg_controldata-03-standby-stopped-fast", s)
    s.replay("sql-30-primary-standby-stopped-stream_replications", drop=NO_SLOT_NAME)
    s.replay("sql-32-primary-no-standby-local-commit")
    s.bed.ok(f"gs_guc reload -D {s.directory('dn1')} -c most_available_sync=on")
    await_setting(s, "dn1", "most_available_sync", "on")
    assert s.bed.sql(s.port("dn1"), "insert into labt values (5001)") == "INSERT 0 1", \
        "with most_available_sync a commit returns without a standby"
    s.bed.ok(f"gs_guc reload -D {s.directory('dn1')} -c most_available_sync=off")
    s.replay("gs_ctl-start-02-standby")
    s.replay("gs_ctl-stop-04-standby-immediate")
    s.replay("gs_ctl-query-05-standby-stopped-immediate")
    s.replay("gs_ctl-status-04-standby-stopped-immediate")
    s.replay("gs_ctl-start-03-standby-after-immediate")
    s.await_normal("dn2")
    s.replay("gs_ctl-query-06-standby-3s-after-start")


def standby_is_killed(s):
    s.bed.kill9(s.names["dn2"])
    s.replay("kill9-standby-05-primary-query-right-after")
    s.replay("kill9-standby-12-query")
    s.replay("kill9-standby-13-status")
    s.replay("kill9-standby-14-stop-fast")
    s.replay("kill9-standby-15-psql")
    s.replay("kill9-standby-16-restart-M-standby", subset=True, drop=SERVER_TALK)
    s.await_normal("dn2")
    s.replay("kill9-standby-17-query-after-restart")


def primary_is_killed(s):
    s.bed.wait(lambda: s.bed.sql(s.port("dn1"), "select pg_current_xlog_location()") ==
               s.bed.sql(s.port("dn2"), "select lsn from pg_last_xlog_replay_location()"), 20)
    s.bed.kill9(s.names["dn1"])
    s.replay("kill9-primary-01-query")
    s.replay("kill9-primary-02-status")
    controldata("kill9-primary-03-controldata", s)
    s.bed.await_state(s.port("dn2"), "Standby|Need repair|Disconnected")
    s.replay("kill9-primary-06-standby-sql", drop=(r"Connecting|Disconnected",))
    s.replay("kill9-primary-05-standby-query-right-after", drop=(r"detail_information",))
    begun = time.monotonic()
    s.replay("failover-01-standby-primary-dead")
    took = time.monotonic() - begun
    assert took > 0.9, "gs_ctl failover returns after a second"
    speed.limit(took, 4, "gs_ctl failover")
    s.replay("failover-02-query-new-primary")
    s.replay("failover-05-sql")
    s.replay("failover-06-status-new-primary")
    s.replay("failover-07-again-on-primary")
    controldata("failover-03-controldata-new-primary", s)
    s.replay("rejoin-01-old-primary-start-M-standby-no-divergence")
    s.await_normal("dn1")
    s.replay("rejoin-04-old-primary-query-full")
    s.replay("rejoin-03-new-primary-query")


def two_primaries(s):
    s.replay("splitbrain-01-failover-standby-while-primary-alive")
    s.replay("splitbrain-02-query-dn1-promoted")
    s.replay("splitbrain-03-query-dn2-old-primary-still-primary")
    s.replay("splitbrain-05-sql-both")
    s.bed.sql(s.port("dn2"), "set synchronous_commit=local;"
              "create table if not exists labt(i int)")
    s.replay("splitbrain-06-both-accept-local-commits")
    s.replay("diverged-01-stop-fast-with-hung-sync-commit")
    s.replay("diverged-02-start-diverged-as-standby")
    s.bed.await_state(s.port("dn2"), "Standby|Need repair|WAL segment removed")
    s.replay("diverged-03-query-n2")
    s.replay("diverged-05-primary-query")
    s.replay("build-02-incremental-diverged", subset=True, drop=SERVER_TALK)
    s.await_normal("dn2")
    s.replay("build-03-after-incremental-query")
    s.replay("gs_ctl-querybuild-01-standby-after-build")
    s.replay("gs_ctl-querybuild-02-primary-never-built")


def switched_over(s):
    s.replay("switchover-02-healthy", drop=(r"^\[T\]\[P\]\[N\]\[gs_ctl\]: waiting",))
    s.await_normal("dn1")
    s.replay("switchover-04-query-dn1-after")
    s.replay("switchover-05-query-dn2-after")
    s.replay("gs_ctl-reload-01")


def named(s):
    """The standby gets a name, and the primary's list is set to it."""
    s.bed.ok(f"gs_guc reload -D {s.directory('dn1')} -c \"application_name='node1'\"")
    s.ctl("restart -D /data/dn1")
    s.await_normal("dn1")
    s.replay("sync-01-gs_guc-reload-synchronous_standby_names")
    await_setting(s, "dn2", "synchronous_standby_names", "node1")
    s.replay("sync-02-names-match", drop=(r"slot_name|active|RECORD",))
    for value, name in (("ANY 1 (node1)", "ANY_1__node1_"),
                        ("ANY 1 (node1,node2)", "ANY_1__node1_node2_"),
                        ("FIRST 1 (node1)", "FIRST_1__node1_"), ("nobody", "nobody"),
                        ("", "empty"), ("*", "_")):
        s.bed.ok(f"gs_guc reload -D {s.directory('dn2')} "
                 f"-c \"synchronous_standby_names='{value}'\"")
        await_setting(s, "dn2", "synchronous_standby_names", value)
        s.replay("sync-03-names-value-" + name)
    s.replay("sync-05-pg_reload_conf")


def built(s):
    """From a second primary back to a standby, every way."""
    s.replay("twoprimaries-01-restart-standby-as-primary", subset=True, drop=SERVER_TALK)
    s.replay("twoprimaries-05-restart-back-M-standby", subset=True, drop=SERVER_TALK)
    s.bed.await_state(s.port("dn1"), "Standby|Need repair|WAL segment removed")
    s.replay("twoprimaries-06-query-dn1-after")
    s.replay("build-04-auto", subset=True)
    s.replay("build-05-after-q-status-not-started", drop=(r"^0000", r"^backup_label"))
    s.replay("pending-01-start-M-pending")
    s.replay("pending-02-query")
    s.replay("pending-03-sql")
    s.replay("pending-04-failover-while-pending")
    s.replay("pending-05-notify-standby")
    s.await_normal("dn1")
    s.replay("pending-06-query-after-notify")
    s.replay("pending-07-notify-again-when-standby")


def stopped_cleanly(s):
    s.replay("cleanstop-01-primary-stop-fast")
    s.replay("cleanstop-06-start-stopped-primary-as-standby-no-primary")
    s.replay("cleanstop-07-query-both-standby", drop=(r"detail_information",))
    s.replay("cleanstop-09-failover-dn2")
    s.await_normal("dn1")
    s.replay("cleanstop-10-query-both-after")
    s.replay("gs_ctl-stop-05-dn1-fast")
    s.replay("normal-01-start-without-M")
    s.replay("normal-02-query")
    s.replay("normal-03-sql")
    s.replay("normal-04-failover")
    s.replay("normal-05-restart-M-standby", subset=True, drop=SERVER_TALK)
    s.bed.await_state(s.port("dn1"), "Standby|Need repair|WAL segment removed")
    s.replay("normal-06-query-standby-after")
    s.replay("diverged-10-failover-diverged-standby-while-primary-alive")
    s.replay("diverged-11-query")
    s.replay("build-09-full-refused-on-running-primary")


def interrupted(s):
    """A full build is killed in the middle, here by a slow source."""
    datadir = pathlib.Path(s.translated("/data/dn1"))
    s.ctl("stop -D /data/dn1 -m immediate")
    with subprocess.Popen(
            s.bed.argv_as_owner(s.translated("gs_ctl build -D /data/dn1 -b full -M standby").split()),
            cwd=s.bed.data, env=s.bed.environment(GAUSSDB_BUILD_WAIT_S="600"),
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True) as build:
        try:
            wait_for("the build has received the files", lambda: any(
                "pg_control" in names for _, _, names in os.walk(datadir / ".double_new")))
        finally:
            os.killpg(build.pid, signal.SIGKILL)
    assert not list(datadir.glob("*/global/pg_control")), "it looks like a database inside of another"
    s.replay("build-12-start-M-standby-after-interrupted-full")
    s.replay("build-13-start-M-primary-after-interrupted-full")
    s.replay("build-14-querybuild-after-interrupted-full-later")
    s.replay("build-15-incremental-after-interrupted-full")
    s.replay("build-16-auto-after-interrupted-full", subset=True, drop=SERVER_TALK)
    s.await_normal("dn1")
    s.replay("build-17-query")


def replay_is_blocked(s):
    """The capture is of openGauss 5.0.3."""
    bed, primary, standby = s.bed, s.port("dn1"), s.port("dn2")
    bed.sql(primary, "create table sales as select generate_series(1, 1000)")
    bed.wait(lambda: bed.sql(standby, "select count(*) from sales") == "1000")

    def waits(words):
        return words in bed.sql(standby, "select wait_status from pg_thread_wait_status")

    with subprocess.Popen(bed.argv_as_owner(
            ["/usr/bin/psql", "-X", f"host=/tmp port={standby} dbname=postgres application_name=deaf",
             "-c", "copy (select repeat('x', 1000000) from sales) to stdout"]),
            cwd=bed.data, env=bed.environment(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT):
        bed.wait(lambda: waits("flush data"))
        bed.sql(primary, "drop table sales")
        bed.wait(lambda: waits("conflict"))
        s.replay("readers-01-lock-held-by-a-client-that-does-not-read")
        bed.sql(standby, "select pg_terminate_active_session_socket(pid, sessionid) "
                "from pg_stat_activity where application_name = 'deaf'")
        assert bed.wait(lambda: not waits("conflict")), "replay continues"


@pytest.mark.speed
@pytest.mark.quick
def test_views_stops_kills_and_two_primaries(s):
    for part in (primary_and_standby, views, replay_is_blocked, standby_stops_and_starts,
                 standby_is_killed, primary_is_killed, two_primaries):
        part(s)


def test_switchover_names_and_builds(s):
    pair(s)
    for part in (switched_over, named, built, stopped_cleanly, interrupted):
        part(s)


def dead_primary(s):
    """switchover waits in vain, and locks the others out meanwhile."""
    bed = s.bed
    pair(s, "dn2", "dn1")
    bed.kill9(s.names["dn2"])
    with ThreadPoolExecutor() as pool:
        slow = pool.submit(Scenario(bed, {"dn2": s.names["dn1"]}).replay,
                           "switchover-01-when-primary-is-dead")
        bed.wait(lambda: os.path.exists(os.path.join(s.directory("dn1"), "switchover")))
        s.replay("lock-01-failover-while-switchover-waits")
        s.replay("lock-02-start-while-switchover-waits")
        s.replay("lock-03-restart-while-switchover-waits")
        slow.result()
    s.replay("lock-05-failover-after-switchover-timeout")


def is_stopped(pid):
    try:
        with open(f"/proc/{pid}/stat", encoding="ascii") as file:
            return file.read().rpartition(")")[2].split()[0] == "T"
    except OSError:
        return False


def frozen(s):
    """A stopped process keeps its role in the state file, and its port."""
    os.kill(s.bed.pid(s.names["dn1"]), 19)
    assert s.bed.wait(lambda: all(map(is_stopped, s.bed.servers_in(s.names["dn1"])))), \
        "every process of a stopped server is stopped"
    s.replay("sigstop-02-status", drop=(r'"-M"',))
    s.replay("sigstop-01-query-stopped-process", drop=(r"local_role",))
    s.replay("sigstop-05-stop-immediate")
    s.replay("gs_ctl-start-04-after-forced-kill")


def test_commands_that_wait_in_vain(s):
    dead_primary(s)
    frozen(s)


def single(s):
    bed = s.bed
    bed.make("single", s.port("dn3"))
    s.replay("single-01-start-no-M-no-replconninfo")
    s.replay("single-02-query")
    assert bed.sql(s.port("dn3"), "create table t(i int)") == "CREATE TABLE", \
        "without replication nobody waits for a standby"
    s.replay("single-03-stop")
    s.replay("single-04-start-M-primary-no-replconninfo")
    s.replay("single-05-query")
    bed.ok(f"gs_ctl stop -D {bed.path('single')}")
    s.replay("single-06-start-M-standby-no-replconninfo")
    s.replay("single-07-query")
    output, status = bed.shell(f"gs_ctl failover -t 2 -D {bed.path('single')}")
    assert status == 1 and "failover timeout after 2 seconds" in output, \
        "a standby without a peer cannot be promoted"
    bed.ok(f"gs_ctl stop -D {bed.path('single')}")


def bad_starts(s):
    bed = s.bed
    bed.make(s.names["dn3"], s.port("dn3"), [s.port("dn1")])
    s.replay("start-bad-01-config-error", drop=(r"cannot access",))
    clean = f"env -i LD_LIBRARY_PATH={bed.home}/lib {bed.home}/bin/"
    output, status = bed.shell(f"{clean}gs_ctl start -D {s.directory('dn3')} -M standby "
                               f"-l {bed.path('x.log')}")
    assert (status == 1 and
            os.path.getsize(os.path.join(s.directory("dn3"), "postmaster.pid")) == 0), \
        ("without GAUSSHOME a start fails and leaves an empty pid file", output)
    s.replay("emptypid-01-status")
    s.replay("emptypid-02-stop-immediate")
    output, status = bed.shell(f"env -i {bed.home}/bin/gs_ctl status -D {s.directory('dn3')}")
    assert status == 127 and "libboundscheck.so" in output, \
        "without LD_LIBRARY_PATH the loader complains"


def refuse_root(s):
    home, directory = s.bed.home, s.directory("dn3")
    done = os.popen(f"LD_LIBRARY_PATH={home}/lib {home}/bin/gs_ctl query -D {directory};"
                    "echo status $?").read()
    assert "cannot be run as root" in done and "status 1" in done, \
        "gs_ctl refuses root with status 1"


def test_a_single_instance_and_bad_starts(s):
    single(s)
    bad_starts(s)
    refuse_root(s)


def sleepers(s, count, port, **more):
    """Sessions that hold what they have until they are ended."""
    argv = s.bed.argv_as_owner(["psql", "-X", "-h", "/tmp", "-p", str(port), "-d", "postgres",
                                "-c", "select pg_sleep(600)"])
    children = [subprocess.Popen(argv, env=dict(os.environ, **more), stdout=subprocess.DEVNULL,
                                 stderr=subprocess.DEVNULL) for _ in range(count)]
    assert s.bed.wait(lambda: s.bed.sql(
        s.port("dn1") + 1, "select count(*) from pg_stat_activity where query like "
        "'select pg_sleep%'") == str(count), 30), f"{count} sessions sleep"
    return children


def wake(s, children):
    for child in children:
        child.kill()
        child.wait()
    s.bed.sql(s.port("dn1") + 1, "select pg_terminate_backend(pid::int) from pg_stat_activity "
              "where query like 'select pg_sleep%'")


def installed_names(s):
    """What stands in the installer's file is all that gs_guc takes."""
    site = s.bed.path("site")
    os.makedirs(f"{site}/bin")
    with open(f"{site}/bin/cluster_static_config", "w", encoding="utf-8") as file:
        file.write(f"6001 {os.uname().nodename} AZ1 {s.directory('dn1')}\n"
                   "6002 n2 AZ1 /data/dn2\n6003 n3 AZ1 /data/dn3\n")
    for name, written in (
            ("02-gs_guc-names-listed", "ANY 1(dn_6002,dn_6003)"), ("03-gs_guc-zone", "ANY 2(dn_"),
            ("16-gs_guc-two-groups", "ANY 1(dn_6002), ANY 1(dn_6003)"), ("07-gs_guc-no-names", ""),
            ("01-gs_guc-name-not-listed", ""), ("04-gs_guc-more-than-there-are", ""),
            ("05-gs_guc-own-name", ""), ("15-gs_guc-nobody", "")):
        # The captured instance had the setting twice.
        s.replay(f"site-{name}", drop=(r"^WARNING: There are 2",), GAUSSHOME=site)
        with open(f"{s.directory('dn1')}/postgresql.conf", encoding="utf-8") as file:
            assert f"\nsynchronous_standby_names = '{written}" in file.read(), \
                f"after {name} the file has '{written}'"
    s.replay("site-06-gs_guc-without-GAUSSHOME")


def application(s):
    """A user with a database, by password."""
    hba = f"{s.directory('dn1')}/pg_hba.conf"
    with open(hba, encoding="utf-8") as file:
        text = file.read()
    with open(hba, "w", encoding="utf-8") as file:
        file.write(f"host all app 127.0.0.1/32 md5\nlocal replication all trust\n{text}")
    s.ctl("reload -D /data/dn1")
    for words in ("user app password 'Gauss@1234'", "database app owner app"):
        s.bed.sql(s.port("dn1"), f"create {words}")


def test_an_instance_of_the_installer(s):
    """An instance as openGauss's installer leaves it, with a thread pool."""
    port = s.port("dn1")
    s.bed.make(s.names["dn1"], port, [s.port("dn2")], [
        "enable_thread_pool = on", "thread_pool_attr = '4,1,(nobind)'",
        "synchronous_standby_names = ''", "password_encryption_type = 1"])
    s.ctl("start -D /data/dn1 -M primary -l /var/log/omm/dn1.log")
    installed_names(s)
    s.replay("site-08-alter-system-synchronous_commit")
    s.replay("site-09-alter-system-restart", drop=(r"^ALTER SYSTEM",))
    application(s)
    s.replay("site-10-owner-in-public", drop=(r"^DETAIL:", *NO_CONTEXT[1:3]))
    children = sleepers(s, 4, port)
    s.replay("site-11-no-free-worker")
    s.replay("site-12-port-above")
    s.replay("site-14-port-above-over-tcp")
    for at, words in ((port, "replication should connect HA port in thread_pool"),
                      (port + 1, "systemid")):
        answer, _ = s.bed.shell(f"psql -X 'host=/tmp port={at} replication=true' "
                                "-c IDENTIFY_SYSTEM")
        assert words in answer, f"replication at port {at}: {words}"
    s.replay("site-17-terminate-session")
    for child in children:
        assert child.wait(10) != 0, "a session that is terminated has a client that fails"
    assert s.bed.sql(port, "select 1") == "1", "the workers are free again"
    children = sleepers(s, 10, port + 1, PGAPPNAME="cm_agent")
    s.replay("site-13-eleventh-cm_agent")
    answer, _ = s.bed.shell(f"PGAPPNAME=cm_agent psql -X -h /tmp -p {port} postgres -c ''")
    assert "FATAL:  Too many CMA connections already, current/reserved: 10/10" in answer, \
        "by the ordinary port it is told otherwise"
    wake(s, children)
    replication_needs_the_uuid(s)


def replication_needs_the_uuid(s):
    port = s.port("dn1") + 1
    s.bed.ok(f"gs_guc reload -D {s.directory('dn1')} -c repl_auth_mode=uuid "
             "-c \"repl_uuid='word1'\"")
    s.bed.wait(lambda: s.bed.sql(port, "show repl_uuid") == "word1")
    s.replay("uuid-01-replication-without")
    s.replay("uuid-02-replication-with-another")
    s.replay("uuid-03-tools-need-none-and-read-it")
    answer, _ = s.bed.shell(f"psql -X 'host=/tmp port={port} replication=true' "
                            "-c IDENTIFY_SYSTEM", PGOPTIONS="-c repl_uuid=word1")
    assert "systemid" in answer, "replication with the right repl_uuid"


def test_a_standby_connects_only_after_its_replay(s):
    """The capture is from 5.0.3 with a slow disk."""
    pair(s)
    primary, standby = s.port("dn1"), s.port("dn2")
    slow = os.path.join(s.directory("dn2"), ".double/replay_ms")
    s.bed.ok(f"echo 500 >{slow}")
    s.bed.sql(primary, "create table stock as select generate_series(1, 30000) as id")
    end = s.bed.sql(primary, "select pg_current_xlog_location()")
    wait_for("the standby has the WAL", lambda: s.bed.sql(
        standby, f"select pg_xlog_location_diff(pg_last_xlog_receive_location(), '{end}') >= 0") == "t")
    s.bed.sql(standby, "select disable_conn('specify_connection', '127.0.0.9', 1)")
    wait_for("its stream has ended",
             lambda: s.bed.sql(standby, "select count(*) from pg_stat_get_wal_receiver()") == "0")
    s.bed.sql(standby, f"select disable_conn('specify_connection', '127.0.0.1', {primary + 1})")
    s.replay("slow-replay-01-standby-does-not-connect", drop=(r"^detail_information",))
    os.unlink(slow)
    s.await_normal("dn2")


def test_a_full_audit_disk_and_a_dump(s):
    """These captures are from openGauss 5.0.3."""
    data = s.directory("dn1")
    s.bed.make(s.names["dn1"], s.port("dn1"), [s.port("dn2")])
    s.ctl("start -D /data/dn1 -M primary -l /var/log/omm/dn1.log")
    s.bed.ok(f"mkdir -p {data}/pg_audit && ln -sf /dev/full {data}/pg_audit/0_adt")
    s.bed.ok(f"yes '\\c' | head -99 | psql -Xq -h /tmp -p {s.port('dn1')} postgres")
    s.replay("audit-01-login-with-full-disk")
    os.unlink(f"{data}/pg_audit/0_adt")
    s.replay("audit-02-login-with-space-again")
    pid = int(read(f"{data}/postmaster.pid").split()[0])
    s.bed.ok(f"touch {data}/.double/slow_dump && kill -SEGV {pid}")
    wait_for("the dump begins", lambda: ") t " in read(f"/proc/{pid}/stat"))
    for name in ("01-state-file", "02-process", "03-login"):
        s.replay(f"dump-{name}")
    os.kill(pid, signal.SIGKILL)


def test_a_query_that_prunes_a_page_waits_for_the_standbys(s):
    """These captures are from openGauss 5.0.3."""
    port = s.port("dn1")
    s.bed.make(s.names["dn1"], port, [s.port("dn2")])
    s.ctl("start -D /data/dn1 -M primary -l /var/log/omm/dn1.log")
    s.bed.sql(port, "set synchronous_commit = local; create table u as select generate_series(1, 2000) as n")
    s.bed.sql(port, "alter system set synchronous_standby_names = 'ANY 1 (nobody)'")
    wait_for("the reload", lambda: "nobody" in s.bed.sql(port, "show synchronous_standby_names"))
    s.bed.ok(f"touch {s.directory('dn1')}/.double/reads_prune")
    s.replay("prune-01-local-query")
    s.replay("prune-02-query")


def test_a_standby_with_empty_wal_crashes_at_its_start(s):
    """These captures are from openGauss 5.0.3."""
    pair(s)
    s.ctl("stop -D /data/dn2 -m immediate")
    s.replay("damaged-01-start-with-empty-wal")
    s.replay("damaged-02-log")


def test_a_receiver_without_a_primary_logs_the_same_sqlstate(s):
    """This capture is from openGauss 5.0.3."""
    captured = read(pathlib.Path(__file__).with_name("captures") / "receiver-01-log-without-primary.txt")
    code = re.search(r" (\w{5}) +0 \[BACKEND\]", captured)[1]
    pair(s)
    s.ctl("stop -D /data/dn1 -m immediate")
    logs = pathlib.Path(s.directory("dn2"), "pg_log")
    wait_for("the receiver's message", lambda: any(
        f" {code} FATAL:  could not connect" in read(log) for log in logs.iterdir()))


def test_gs_probackup_keeps_its_catalog(s):
    """These captures are from openGauss 5.0.3."""
    s.bed.make(s.names["dn1"], s.port("dn1"))
    for name in ("01-init", "02-init-again", "03-add-instance", "04-add-instance-again",
                 "06-unknown-instance", "07-missing-catalog", "08-restore-without-backup",
                 "09-restore-into-data"):
        s.replay(f"probackup-{name}")
    s.replay("probackup-05-conf", drop=(r"^system-identifier = \d+$",))
    s.replay("probackup-10-no-server")
