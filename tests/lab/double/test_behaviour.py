#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""What was measured on a real openGauss 6.0.2 without a capture, on the
double: three nodes, promotion in time, terms, refusal, who may connect."""
import os
import signal
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.lab.double.bed import BASE_PORT, PSQL
from tests.harness import speed
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.rotating

NODES = ("a", "b", "c")


class Trio:
    """a is the primary; b and c are its standbys."""

    def __init__(self, bed):
        self.bed = bed
        self.ports = {node: BASE_PORT + 20 * i for i, node in enumerate(NODES)}
        for node in NODES:
            self.bed.make(node, self.ports[node],
                          [self.ports[peer] for peer in NODES if peer != node],
                          [f"application_name = 'n{node}'"])
        with ThreadPoolExecutor() as pool:
            list(pool.map(self.start, NODES, ("primary", "standby", "standby")))
        for node in "bc":
            assert self.streams(node), self.state(node)
        self.sql("a", "create table t(i int)")

    def ctl(self, node, words):
        verb, _, rest = words.partition(" ")
        return self.bed.shell(f"gs_ctl {verb} -D {self.bed.path(node)} {rest}")

    def start(self, node, role):
        return self.ctl(node, f"start -M {role} -l {self.bed.path(node + '.out')}")

    def sql(self, node, text, seconds=10):
        return self.bed.sql(self.ports[node], text, seconds)

    def state(self, node):
        return self.bed.state(self.ports[node])

    def streams(self, node):
        return self.bed.await_state(self.ports[node], "Standby|Normal|Normal")

    def set_names(self, names):
        self.sql("a", f"alter system set synchronous_standby_names='{names}'")
        wait_for("the names are in force",
                 lambda: self.sql("a", "show synchronous_standby_names") == names)

    def name_nobody(self):
        self.set_names("nobody")
        wait_for("no standby acknowledges", lambda: self.sql(
            "a", "select count(*) from pg_stat_replication where sync_state <> 'Async'") == "0")

    def path(self, node, name):
        return os.path.join(self.bed.path(node), name)

    def same_lsn(self, *nodes):
        """Waits until the standbys have replayed what the first has."""
        end = self.sql(nodes[0], "select pg_current_xlog_insert_location()")
        return self.bed.wait(lambda: all(self.sql(
            node, f"select pg_xlog_location_diff(lsn,'{end}')>=0 "
            "from pg_last_xlog_replay_location()") == "t" for node in nodes[1:]))


@pytest.fixture
def t(bed):
    return Trio(bed)


@pytest.mark.speed
def test_names_decide_who_acknowledges(t):
    rows = "select application_name,sync_state from pg_stat_replication order by 1"
    took = []
    for value, states in (("ANY 1 (nb,nc)", "Quorum Quorum"), ("nb", "Sync Async"),
                          ("FIRST 1 (nc,nb)", "Potential Sync"), ("", "Async Async"),
                          ("ANY 1 (nb),ANY 1 (nc)", "Quorum Quorum"),
                          ("nobody", "Async Async")):
        begun = time.monotonic()
        t.sql("a", f"alter system set synchronous_standby_names='{value}'")
        wanted = "\n".join(f"WalSender to Standby[n{node}]|{state}"
                           for node, state in zip("bc", states.split()))
        good = t.bed.wait(lambda: t.sql("a", rows) == wanted)
        took.append(time.monotonic() - begun)
        assert good, (f"'{value}' shows as {states}", t.sql("a", rows))
    speed.limit(min(took), 0.8, "the quickest change of the names")
    assert (not os.path.exists(t.path("a", "postgresql.auto.conf")) and
            "synchronous_standby_names = 'nobody'" in open(
            t.path("a", "postgresql.conf"), encoding="utf-8").read()), \
        "ALTER SYSTEM writes postgresql.conf and no other file"


def beside(t, text):
    """A statement that runs while the test goes on."""
    return subprocess.Popen(t.bed.argv_as_owner(
        [PSQL, "-X", "-h", "/tmp", "-p", str(t.ports["a"]), "-d", "postgres", "-Atc", text]),
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def waits(child, seconds=0.5):
    try:
        child.wait(seconds)
        return False
    except subprocess.TimeoutExpired:
        return True


def await_waiting_commit(t, count=1):
    assert t.bed.wait(lambda: t.sql(
        "a", "select count(*) from pg_thread_wait_status "
        "where wait_status = 'wait wal sync'") == str(count)), "the commit has reached its wait"


def test_a_commit_waits(t):
    t.name_nobody()
    mine = "from pg_stat_activity where query like 'insert%'"
    child = beside(t, "insert into t values (1)")
    await_waiting_commit(t)
    assert waits(child), "a commit waits for a standby that nobody is"
    t.sql("a", f"select pg_cancel_backend(pid::int) {mine}")
    assert waits(child), "a cancel does not end the wait"
    t.sql("a", "alter system set synchronous_standby_names=''")
    assert not waits(child, 30) and "INSERT" in child.stdout.read(), \
        "the commit returns at once when the names become empty"
    t.name_nobody()
    child = beside(t, "insert into t values (2)")
    await_waiting_commit(t)
    t.sql("a", f"select pg_terminate_backend(pid::int) {mine}")
    assert not waits(child, 30) and "INSERT" not in child.stdout.read(), \
        "a terminated waiter is told no success"
    child = beside(t, "set statement_timeout='200ms'; insert into t values (3)")
    assert waits(child, 1), "a statement timeout does not end the wait"
    t.sql("a", "alter system set most_available_sync=on")
    assert not waits(child, 30), "most_available_sync releases it"
    assert t.bed.wait(lambda: t.sql("b", "show most_available_sync") == "on"), \
        "the primary's most_available_sync comes over to a standby"
    assert t.sql("b", "show synchronous_standby_names") == "*", "the names do not"


def test_who_may_connect(t):
    owner, port = t.bed.owner, t.ports["a"]

    def over_tcp(words, to=port, user=owner):
        return t.bed.shell(
            "LD_LIBRARY_PATH= psql -XAt -c 'select 1' \"host=127.0.0.1 dbname=postgres "
            f"user={user} port={to} {words}\"")[0].strip()

    tool = "application_name=cm_agent options='-c xc_maintenance_mode=on'"
    assert over_tcp(tool) == "1", "cm_agent comes in by the port"
    assert over_tcp(tool, port + 1) == "1", "cm_agent comes in by the HA port"
    answer = over_tcp("", port + 1)
    assert "is not for the gsql client" in answer, \
        ("an ordinary user does not come in by the HA port", answer)
    answer = over_tcp("")
    assert "none of the server's SASL" in answer, "trust over TCP is not kept to vanilla libpq"
    t.sql("a", "create user app password 'Gauss@1234'")
    t.bed.ok(f"gs_guc reload -D {t.bed.path('a')} -h 'host all app 127.0.0.1/32 md5' "
             "-c password_encryption_type=1")
    # It stands before the line that trusts everybody.
    wait_for("the reload", lambda: t.sql("a", "show password_encryption_type") == "1")
    answer = over_tcp("password=Gauss@1234", user="app")
    assert "SASL" in answer, "a password kept as sha256 is nothing for vanilla libpq"
    t.sql("a", "alter user app password 'Gauss@1234'")
    answer = over_tcp("password=Gauss@1234", user="app")
    assert answer == "1", "with password_encryption_type=1 it is"


@pytest.mark.speed
def test_a_standby_refuses_its_primary(t):
    assert "not redo all xlog" in t.sql("b", "select disable_conn('prohibit_connection','',0)"), \
        "prohibit fails while it streams"
    begun = streamed = time.monotonic()
    t.sql("b", "select disable_conn('specify_connection','127.0.0.9',1)")

    def is_cut():
        nonlocal streamed
        asked = time.monotonic()
        if t.state("b").startswith("Standby|Need repair"):
            return True
        streamed = asked
        return False
    wait_for("specify cuts the stream", is_cut)
    speed.limit(time.monotonic() - begun, 2, "the end of the stream")
    assert t.bed.wait(lambda: t.sql(
        "b", "select disable_conn('prohibit_connection','',0)") == ""), "then prohibit succeeds"
    assert time.monotonic() - streamed > 0.6, "after a second"
    assert t.sql("b", "select disconn_mode,redo_finished "
                               "from read_disable_conn_file()") == "prohibit_connection|true", \
        "and shows"
    t.ctl("b", "restart -M standby")
    time.sleep(1)
    assert t.state("b").startswith("Standby|Need repair"), "it is kept over a restart"
    t.sql("b", "select disable_conn('polling_connection','',0)")
    assert t.streams("b"), ("polling ends it", t.state("b"))


def test_a_death_shows_no_commit_that_waits(t):
    """PostgreSQL's processes end a wait when their postmaster dies."""
    seen = []
    t.name_nobody()
    for _ in range(3):
        rows = t.sql("a", "select count(*) from t")
        writers = [beside(t, "insert into t values (1)") for _ in range(8)]
        readers = [beside(t, f"do $$ begin while (select count(*) from t) = {rows} loop end loop; "
                          "raise notice 'seen'; end $$") for _ in range(4)]
        await_waiting_commit(t, len(writers))
        assert waits(writers[0]), "the commits wait"
        t.bed.kill9("a")
        said = [child.communicate()[0] for child in readers + writers]
        seen += [text for text in said if "seen" in text or "INSERT" in text]
        t.start("a", "primary")
    assert seen == [], "a killed server shows no commit that waits"
    t.set_names("ANY 1 (nb,nc)")
    assert t.streams("b") and t.streams("c"), "both stream again"


@pytest.mark.speed
def test_one_is_promoted(t):
    """The primary dies; the other standby follows; the old one comes back."""
    t.same_lsn("a", "b", "c")
    t.bed.kill9("a")
    with open(t.path("b", "term_file"), "wb") as file:
        file.write(b"\x07\0\0\0")
    begun = time.monotonic()
    with open(t.path("b", "failover"), "wb"):
        pass
    os.kill(t.bed.pid("b"), signal.SIGUSR1)
    wait_for("the file failover promotes", lambda: t.state("b") == "Primary|Normal|Normal")
    speed.limit(time.monotonic() - begun, 2, "the promotion")
    assert '"-M" "primary"' in open(t.path("b", "postmaster.opts"), encoding="utf-8").read(), \
        "its file says the role"
    assert sorted(
        name for name in os.listdir(t.path("b", "pg_xlog")) if name.endswith(".history")) == [], \
        "there is no new timeline"
    assert t.streams("c"), ("the other standby follows", t.state("c"))
    assert t.bed.wait(lambda: t.sql(
        "c", "select term from pg_last_xlog_replay_location()") == "7"), "the term comes over"
    t.start("a", "standby")
    assert t.streams("a"), ("the old primary streams again", t.state("a"))


def test_a_left_over_file(t):
    t.ctl("c", "stop")
    with open(t.path("c", "failover"), "wb"):
        pass
    t.start("c", "standby")
    assert t.bed.wait(lambda: t.state("c") == "Primary|Normal|Normal"), \
        ("a left-over file promotes beside a living primary", t.state("c"))
    assert t.state("a") == "Primary|Normal|Normal", "the primary stays one"
    t.ctl("c", "stop -m fast")
    t.start("c", "standby")
    assert t.bed.await_state(t.ports["c"], "Standby|Need repair|WAL segment removed"), \
        ("the second one has diverged", t.state("c"))
    output, status = t.ctl("c", "build -b check")
    assert status == 0 and "Build check result : incremental build" in output, \
        "build -b check says incremental"
    t.ctl("c", "build -b incremental -q")
    t.start("c", "standby")
    assert t.streams("c"), ("an incremental build brings it back", t.state("c"))


def test_a_cascade(t):
    t.ctl("c", "stop")
    t.start("c", "cascade_standby")
    assert t.bed.await_state(t.ports["c"], "Cascade Standby|Normal|Normal"), \
        ("a cascade follows a standby", t.state("c"))
    assert t.bed.wait(lambda: t.sql(
        "b", "select local_role,peer_role from pg_stat_get_wal_senders()") ==
        "Standby|Cascade Standby"), "who sees it as such"
    output, status = t.ctl("c", "failover")
    assert status == 0 and t.streams("c"), ("failover makes it a standby", output + t.state("c"))


def test_one_process(t):
    """Many processes live and die as one."""
    worker = [pid for pid in t.bed.servers_in("c") if "gaussdb worker" in read(f"/proc/{pid}/cmdline")]
    os.kill(worker[0], signal.SIGKILL)
    time.sleep(1.5)
    assert t.streams("c"), ("a killed worker does not take the server along", t.state("c"))
    session = subprocess.Popen(t.bed.argv_as_owner(
        [PSQL, "-X", "-h", "/tmp", "-p", str(t.ports["c"]), "-d", "postgres", "-c",
         "select pg_sleep(60)"]), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    wait_for("the client's statement", lambda: t.sql(
        "c", "select count(*) from pg_stat_activity where query like 'select pg_sleep%'") == "1")
    os.kill(t.bed.pid("c"), signal.SIGKILL)
    assert t.bed.wait(lambda: not t.bed.servers_in("c"), 30), \
        ("a killed server leaves no process", t.bed.servers_in("c"))
    assert not waits(session, 30), "and cuts its clients"
    assert all(os.path.lexists(path) for path in (
        t.path("c", "postmaster.pid"), t.path("c", "gaussdb.state"),
        f"/tmp/.s.PGSQL.{t.ports['c']}", f"/tmp/.s.PGSQL.{t.ports['c'] + 1}")), \
        "what it leaves are its files"
    # After a reboot another process may have the number that they name.
    number, other = t.bed.pid("c"), subprocess.Popen(t.bed.argv_as_owner(["sleep", "60"]))
    for path in (t.path("c", "postmaster.pid"), *(
            f"/tmp/.s.PGSQL.{t.ports['c'] + i}.lock" for i in range(2))):
        with open(path, "r+", encoding="ascii") as file:
            text = file.read()
            assert text.split("\n")[0] == str(number), (f"{path} names the server", text)
            file.seek(0)
            file.truncate()
            file.write(text.replace(str(number), str(other.pid), 1))
    t.start("c", "standby")
    assert t.streams("c"), ("it starts over them", t.state("c"))


def test_a_lower_term(t):
    """A node that was given a higher term than the primary's does not follow
    it."""
    t.ctl("c", "stop")
    with open(t.path("c", ".double/term"), "w", encoding="ascii") as file:
        file.write("99\n")
    t.start("c", "standby")
    time.sleep(1.5)
    assert t.state("c").startswith("Standby|Need repair"), \
        ("a standby of a higher term does not follow", t.state("c"))
    assert not t.state("c").endswith("removed"), ("but could", t.state("c"))


def test_wal_that_has_diverged_before_a_segment_switch(t):
    """Both end at the same position, with the same padding."""
    assert t.same_lsn("a", "c"), t.state("c")
    t.ctl("c", "stop")
    t.start("c", "primary")
    for node in "ac":
        t.sql(node, f"set synchronous_commit = local; create table only_{node}(i int)")
        # As at the end of a build; pg_switch_xlog() would add a checkpoint.
        assert "/" in t.sql(node, "select pg_switch_wal()")
    t.ctl("c", "stop -m immediate")
    t.start("c", "standby")
    assert t.bed.await_state(t.ports["c"], "Standby|Need repair|WAL segment removed"), t.state("c")
    assert t.same_lsn("a", "b"), t.state("b")
    t.ctl("b", "stop")
    t.start("b", "standby")
    assert t.streams("b"), ("the other standby has not diverged", t.state("b"))


def test_the_end_of_the_upgrade_mode_raises_the_working_number(t):
    def set_mode(mode):
        t.bed.ok(f"gs_guc reload -D {t.bed.path('a')} -c upgrade_mode={mode}")
        assert t.bed.wait(lambda: t.sql("a", "show upgrade_mode") == mode)
    t.ctl("a", "stop")
    t.ctl("a", "start -M primary -o '-u 92862'")
    assert "while not performing upgrade" in t.sql("a", "set IsInplaceUpgrade = on")
    set_mode("2")
    assert t.sql("a", "select working_version_num()") == "92862"
    set_mode("0")
    assert t.sql("a", "select working_version_num()") == "92974"
    t.ctl("a", "restart -M primary")
    assert t.sql("a", "select working_version_num()") == "92862", "postmaster.opts keeps -u"


def test_a_standby_stops_after_reloads_while_its_primary_is_unreachable(bed):
    """A listener whose queue is full drops the next connection's packets, as a cut link does."""
    peer = ("127.0.0.1", BASE_PORT + 21)
    with socket.create_server(peer, backlog=0), socket.create_connection(peer):
        bed.make("b", BASE_PORT, [BASE_PORT + 20], ["wal_receiver_connect_timeout = 600"])
        bed.ok(f"gs_ctl start -D {bed.path('b')} -M standby -l {bed.path('b.out')}")
        wait_for("the standby connects", lambda: bed.ok("ss -Htn state syn-sent"))
        for size in ("5MB", "6MB", "7MB", "8MB"):
            bed.ok(f"gs_guc reload -D {bed.path('b')} -c work_mem={size}")
            wait_for("the reload", lambda size=size: bed.sql(BASE_PORT, "show work_mem") == size)
        os.kill(bed.pid("b"), signal.SIGINT)
        wait_for("the fast shutdown ends", lambda: not bed.servers_in("b"))
