# SPDX-License-Identifier: GPL-2.0-or-later
"""Faults on three virtual nodes with the resources of README.md, a client that
writes all the time, and the judge."""
import json
import os
import re
import time
import unittest

import pytest

from tests.harness import database, speed
from tests.harness.kept import Kept
from tests.harness.log_tail import LogTail
from tests.harness.preloaded import add_library
from tests.harness.stage import BUSY_MS, Fault, Stage, now_ms

pytestmark = pytest.mark.rotating

HERE = os.path.dirname(os.path.realpath(__file__))

SEGMENT = 16 << 20  # bytes of the log in one file


def seconds_between(line, later):
    """Of two lines of a log, on one day."""
    def at(of):
        hours, minutes, seconds = of.split()[2].split(":")
        return int(hours) * 3600 + int(minutes) * 60 + float(seconds)
    return (at(later) - at(line)) % 86400


NAME_SERVICE = """cp "$0" /opt/libnss_away.so.2
echo /opt >/etc/ld.so.conf.d/away.conf; ldconfig
sed -i '/^initgroups:/d; s/^group:.*/group: files away/' /etc/nsswitch.conf"""


class Laden(Stage):
    """Its servers can be kept from ending, its directory service can be made to hang:
    /run/linger and /run/away on a node."""

    def make_database(self):
        lingers, away = (add_library(self.lab, name) for name in ("lingers", "nss_away"))
        for node in self.names:
            self.lab.exec_(node, "sh", "-c", f"echo {lingers} >/etc/ld.so.preload", check=True)
            self.lab.exec_(node, "sh", "-ec", NAME_SERVICE, away, check=True)
        super().make_database()


class Faults(Kept):
    PAUSE_MS = BUSY_MS
    STAGE = Laden

    def setUp(self):
        self.stage.wait_whole()
        self.stage.wait(self.is_settled, 60, "every standby is counted, and may be promoted")
        self.fenced = self.boots()
        self.log = LogTail(self.lab)

    def is_settled(self):
        """One that was away streams before it may take over."""
        primary, lab = self.stage.served(), self.stage.lab
        return (primary is not None and self.stage.all_standbys_count()
                and all(lab.attribute(node, "master-db") in ("199", "200")
                        for node in self.stage.names if node != primary))

    def boots(self):
        return {node: self.stage.lab.pid(node) for node in self.stage.names}

    def assert_clean(self, fault, off=()):
        """Nothing lost, one primary with its address, nothing for a human."""
        judged = self.assert_nothing_lost(fault)
        self.assertEqual(self.stage.wait_no_complaint(off), [])
        for node in set(self.stage.names) - set(off):
            self.assertEqual(self.boots()[node], self.fenced[node], f"{node} was fenced")
        return judged

    @pytest.mark.speed
    @pytest.mark.smoke
    @pytest.mark.belief
    def test_the_death_of_the_primary_s_process_costs_a_moment_and_no_row(self):
        fault = self.stage.kill_primary()
        self.stage.wait_whole()
        judged = self.assert_clean(fault)
        self.assertNotEqual(fault.new, fault.old)
        speed.limit(judged["silence_s"], 5, "clients' wait")

    @pytest.mark.speed
    @pytest.mark.belief
    def test_a_primary_that_was_shut_down_by_hand_has_a_successor_though_its_process_remains(self):
        old, begun = self.stage.need_primary(), now_ms()
        pid = self.stage.postmaster(old)
        self.stage.lab.exec_(old, "touch", "/run/linger", check=True)
        try:
            stop = database.own(self.stage.lab, old, "gs_ctl", "stop", "-D", database.DATADIR,
                                "-m", "fast")
            fault = self.stage.settled("gs_ctl stop", begun, old, lambda new: new != old)
            # A real gs_ctl reports a failure if the agent has already started the next server.
            # If it sees that server's pid file at every look, it first waits for 60 s.
            is_double = database.is_double(self.stage.lab)
            said = "".join(stop.communicate(timeout=30 if is_double else 90))
            if is_double or "server does not shut down" not in said:
                self.assertEqual(stop.returncode, 0, said)
        finally:
            self.stage.lab.exec_(old, "rm", "/run/linger")
        self.stage.wait_whole()
        judged = self.assert_clean(fault)
        speed.limit(judged["silence_s"], 5, "clients' wait")
        self.assertNotEqual(self.stage.postmaster(old), pid)
        self.assertEqual(self.log.of(old, "stop did not end the database"), [])

    @pytest.mark.speed
    def test_a_directory_service_that_is_away_does_not_delay_a_failover(self):
        for node in self.stage.names:
            self.stage.lab.exec_(node, "touch", "/run/away", check=True)
        try:
            fault = self.stage.kill_primary()
            self.stage.wait_whole()
        finally:
            for node in self.stage.names:
                self.stage.lab.exec_(node, "rm", "/run/away")
        judged = self.assert_clean(fault)
        self.assertNotEqual(fault.new, fault.old)
        speed.limit(judged["silence_s"], 5, "clients' wait")

    @pytest.mark.speed
    def test_a_node_without_power_is_fenced_and_another_takes_over_without_losing_a_row(self):
        fault = self.stage.power_off()
        judged = self.assert_clean(fault, {fault.old})
        speed.limit(abs(self.promotions()[-1]["duration_ms"] / 1000 - judged["silence_s"]), 2,
                    "the difference between the history's outage and the clients'")
        self.stage.power_on(fault.old)
        self.assertEqual(self.stage.wait_no_complaint(), [])

    def promotions(self):
        node = self.stage.need_primary()
        said = self.stage.lab.exec_(node, "gaussha", "history", "--json", check=True).stdout
        return json.loads(said)["databases"][0]["promotions"]

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_second_fencing_of_a_node_is_seen_and_its_address_is_not_waited_for(self):
        node = next(name for name in self.stage.names if name != self.stage.need_primary())
        self.stage.lab.power_off(node)
        self.stage.wait_fenced(node)
        self.stage.power_on(node)
        self.stage.switchover(node)
        self.stage.wait_whole()
        log = LogTail(self.lab)
        fault = self.stage.power_off()
        self.assert_clean(fault, {node})
        asked, taken = log.of(fault.new, "is not taken yet"), log.of(fault.new, "is on eth0 now")
        self.assertTrue(taken)
        # Otherwise: as long as a lease of the lost node may last.
        speed.limit(seconds_between((asked or taken)[0], taken[0]), 1, "the wait for the address")
        self.stage.power_on(node)
        self.assertEqual(self.stage.wait_no_complaint(), [])

    @pytest.mark.speed
    @pytest.mark.smoke
    @pytest.mark.belief
    def test_a_switchover_goes_where_it_was_sent_and_loses_no_row(self):
        fault = self.stage.switchover()
        self.stage.wait_whole()
        judged = self.assert_clean(fault)
        speed.limit(judged["silence_s"], 5, "clients' wait")

    def test_a_planned_stop_has_little_left_to_write(self):
        """A busy primary does while it serves what clients would wait for afterwards."""
        old = self.stage.need_primary()
        before = len(self.server_log(old))
        database.sql(self.lab, old, "create table big (i int)",
                     "insert into big select generate_series(1, 1000000)")
        # A switchover is refused while the standby's last report is far behind.
        end = self.position(old)
        self.stage.wait(lambda: all(database.bytes_of(one["lsn"] or "0/0") >= end
                                    for one in self.stage.keeper(old)["nodes"]),
                        30, "the standbys have reported this WAL")
        fault = self.stage.switchover()
        self.assert_clean(fault)
        log = self.server_log(old)[before:]
        ahead = self.written(log, "immediate force wait")
        self.assertGreater(max(ahead), 1000)
        # One that was killed has none, and begins to recover behind the other.
        self.assertLess(max(self.written(log, "shutdown immediate"), default=0), max(ahead) / 10)
        # The standbys had little of the last segment to get again.
        self.assertLess(self.position(fault.new) % SEGMENT, SEGMENT / 8)

    def position(self, primary):
        return database.bytes_of(database.sql(self.lab, primary, "select pg_current_xlog_location()"))

    @staticmethod
    def written(log, cause):
        """Pages, by each checkpoint of that cause."""
        return [int(wrote) for wrote in
                re.findall(rf"checkpoint starting: {cause}.*?: wrote (\d+) buffers", log,
                           re.DOTALL)]

    def server_log(self, node):
        return self.lab.exec_(node, "sh", "-c", f"cat {database.LOGS}/pg_log/*/*",
                              check=True).stdout

    def test_a_planned_move_soon_after_a_death_is_no_death_in_the_history(self):
        fault = self.stage.kill_primary()
        self.move(fault.old)
        self.move(fault.new)
        self.stage.wait_whole()
        self.assertEqual([(one["to"], one["cause"]) for one in self.promotions()[-3:]],
                         [(fault.new, f"the database of {fault.old} died"),
                          (fault.old, "gaussha switchover, by root"),
                          (fault.new, "gaussha switchover, by root")])
        # Nor is what Pacemaker stops right after it has demoted it.
        self.assertEqual(self.log.anywhere("the standby has ended"), [])

    def move(self, node):
        self.stage.wait_whole()
        self.stage.switchover(node)

    @pytest.mark.speed
    def test_the_death_of_a_standby_s_process_costs_clients_nothing(self):
        stage = self.stage
        primary = stage.need_primary()
        standby = next(node for node in stage.names if node != primary)
        begun, pid = now_ms(), stage.postmaster(primary)
        stage.lab.exec_(standby, "kill", "-KILL", stage.postmaster(standby), check=True)
        stage.wait(lambda: standby not in database.streaming(stage.lab, primary), 60,
                   f"the primary misses {standby}")
        stage.wait_whole()
        fault = stage.settled("standby", begun, primary, lambda new: new == primary)
        self.assertEqual(stage.postmaster(primary), pid)
        judged = self.assert_clean(fault)
        speed.limit(judged["silence_s"], 1, "clients' wait")

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_standby_whose_monitor_pacemaker_has_lost_is_monitored_again(self):
        stage = self.stage
        primary = stage.need_primary()
        standby = next(node for node in stage.names if node != primary)
        begun = now_ms()
        with open(f"{HERE}/drop_monitor.py", encoding="utf-8") as file:
            stage.lab.exec_(standby, "python3", "-c", file.read(), "db", "4000", check=True)
        stage.wait(lambda: self.log.anywhere("Pacemaker monitors the database again"), 100,
                   f"{standby} is monitored again")
        fault = stage.settled("monitor", begun, primary, lambda new: new == primary)
        speed.limit(self.assert_clean(fault)["silence_s"], 1, "clients' wait")

    def test_a_standby_that_is_demoted_in_vain_is_one_whose_death_is_told(self):
        stage = self.stage
        standby = next(node for node in stage.names if node != stage.need_primary())
        stage.lab.exec_(standby, "crm_resource", "--force-demote", "--force", "--resource", "db",
                        check=True)
        stage.lab.exec_(standby, "kill", "-KILL", stage.postmaster(standby), check=True)
        stage.wait(lambda: self.log.anywhere("the standby has ended"), 60, "it is told")
        stage.wait_whole()

    @pytest.mark.release
    def test_a_senseless_value_ends_nobody_and_keeps_no_standby_from_taking_over(self):
        stage = self.stage
        primary = stage.need_primary()
        standby = next(node for node in stage.names if node != primary)

        def refused():
            return [failure for failure in stage.status().failures if
                    (failure.resource, failure.task, failure.node) == ("db", "start", standby)]

        self.pcs("resource", "update", "db", "degraded_tries=many")
        self.addCleanup(self.pcs, "resource", "cleanup", "db")
        self.addCleanup(self.pcs, "resource", "update", "db", "degraded_tries=")
        self.pcs("node", "standby", standby)
        stage.wait(lambda: standby not in database.streaming(stage.lab, primary), 60,
                   f"the primary misses {standby}")
        # A Pacemaker before 2.1.7 may move another standby there as long as it has
        # a score of one that does not run.
        stage.wait(lambda: stage.lab.attribute(standby, "master-db") in ("", "-INFINITY"),
                   60, f"{standby} has no score")
        # Only a node that has never had a valid value refuses to start.
        stage.lab.exec_(standby, "rm", "/var/lib/gaussha/db.params", check=True)
        self.pcs("node", "unstandby", standby)
        stage.wait(refused, 60, f"{standby} refuses to start")
        self.assertIn("degraded_tries", refused()[0].why)
        fault = stage.kill_primary()
        self.assertNotIn(fault.new, (primary, standby))
        self.pcs("resource", "update", "db", "degraded_tries=")
        self.pcs("resource", "cleanup", "db")
        stage.wait_whole()
        self.assert_clean(fault)

    @pytest.mark.release
    def test_the_record_of_a_degraded_monitor_leaves_crm_mon_once_it_is_over(self):
        stage, primary = self.stage, self.stage.need_primary()

        def degraded():
            return [str(failure) for failure in stage.status().failures if failure.degraded]

        # What an earlier case has left expires by the failure-timeout of that time.
        stage.wait(lambda: not degraded(), 90, "no earlier degraded monitor is shown")
        self.addCleanup(self.pcs, "resource", "meta", "db", "failure-timeout=60s")
        self.addCleanup(stage.lab.heal)
        self.pcs("resource", "meta", "db", "failure-timeout=5s")
        # If the standbys reached each other, the primary would hand over.
        for node in stage.names:
            if node != primary:
                stage.lab.cut(node, net="service")
        stage.wait(degraded, 60, "the primary is degraded without its standbys")
        stage.lab.heal()
        stage.wait_whole()
        stage.wait(lambda: not degraded(), 40, "the degraded monitor is gone from crm_mon")
        self.assertEqual(stage.need_primary(), primary)

    @pytest.mark.release
    def test_an_address_that_no_node_can_have_moves_the_primary_once_around(self):
        stage = self.stage
        lab, begun_ms = stage.lab, now_ms()

        def stays():
            return [failure for failure in stage.status().failures
                    if failure.resource == "vip" and "the primary stays here" in failure.why]

        def mend():
            self.pcs("resource", "update", "vip", "nic=")
            self.pcs("resource", "meta", "vip", "failure-timeout=60s")
            self.pcs("resource", "cleanup", "vip")

        self.addCleanup(mend)
        self.pcs("resource", "meta", "vip", "failure-timeout=3s")
        self.pcs("resource", "update", "vip", "nic=nosuch0")
        stage.wait(stays, 60, "every node has tried")
        primary = stays()[0].node
        mark = lab.attribute(primary, "vip-failed")
        stage.wait(lambda: lab.attribute(primary, "vip-failed") != mark, 60,
                   f"the address is tried again on {primary}")
        self.assertEqual(stage.status().nodes_of("db", "Promoted"), [primary])
        stage.wait(lambda: "failed to start and is on no node"
                   in lab.exec_("n1", "gaussha", "check", "--local").stdout, 60,
                   "gaussha check says that the address is on no node")
        mend()
        stage.wait_answer(now_ms(), 30)
        self.assertEqual(stage.wait_server(lambda _: True, "the address is back"), primary)
        judged = stage.judge(Fault("address", begun_ms, now_ms(), primary, primary))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))

    def pcs(self, *words):
        self.stage.lab.exec_("n1", "pcs", *words, check=True)

    @pytest.mark.belief
    def test_a_primary_that_pauses_for_some_seconds_stays_the_primary(self):
        stage = self.stage
        primary = stage.need_primary()
        pid = stage.postmaster(primary)
        begun = now_ms()
        stage.lab.exec_(primary, "kill", "-STOP", pid, check=True)
        # As long as the agent needs to find out, more than once.
        time.sleep(7)
        stage.lab.exec_(primary, "kill", "-CONT", pid, check=True)
        fault = stage.settled("pause", begun, primary, lambda new: new == primary)
        self.assertEqual(stage.postmaster(primary), pid)
        self.assert_clean(fault)

    @pytest.mark.speed
    @pytest.mark.release
    def test_a_primary_whose_socket_files_are_removed_goes_on_and_fails_over_as_ever(self):
        stage = self.stage
        primary = stage.need_primary()
        pid = stage.postmaster(primary)
        begun = now_ms()
        stage.lab.exec_(primary, "sh", "-c", f"rm {database.SOCKETS}/.s.PGSQL.*", check=True)
        # An open connection would hide it from the keeper.
        stage.lab.exec_(primary, "systemctl", "restart", "gausshad", check=True)

        def is_told_of():
            seen = stage.lab.exec_(primary, "crm_mon", "-1").stdout
            return f".s.PGSQL.{database.PORT} is missing" in seen

        stage.wait(is_told_of, 60, "the missing file is shown")
        # More monitors than may go without an answer.
        time.sleep(20)
        told = stage.lab.exec_(primary, "gaussha", "check", "--local").stdout
        self.assertIn("is missing while the server listens there", told)
        fault = stage.settled("sockets", begun, primary, lambda new: new == primary)
        self.assertEqual(stage.postmaster(primary), pid)
        speed.limit(stage.judge(fault)["silence_s"], 1, "clients' wait")
        fault = stage.kill_primary()
        stage.wait_whole()
        judged = self.assert_clean(fault)
        self.assertNotEqual(fault.new, primary)
        speed.limit(judged["silence_s"], 5, "clients' wait")

    @pytest.mark.speed
    def test_a_hung_primary_is_ended_without_being_asked_for_a_minute(self):
        stage = self.stage
        primary = stage.need_primary()
        begun = now_ms()
        stage.lab.exec_(primary, "kill", "-STOP", stage.postmaster(primary), check=True)
        fault = stage.settled("hang", begun, primary)
        stage.wait_whole()
        judged = self.assert_clean(fault)
        self.assertTrue(self.log.of(primary, "is stopped, or stuck in the kernel: it is killed"))
        speed.limit(judged["silence_s"], 40, "clients' wait")

    def names(self, primary):
        return database.by_node(
            database.sql(self.stage.lab, primary, "show synchronous_standby_names"))

    @pytest.mark.release
    def test_a_server_that_streams_under_the_name_of_a_standby_is_not_counted(self):
        """A copy of a standby that does not reach the primary, on another node: the
        server has but the name to tell them apart."""
        stage = self.stage
        primary = stage.need_primary()
        standby, other = (node for node in stage.names if node != primary)
        name, stray = database.instance(standby), f"{database.DATADIR}.stray"

        def gauss(*command):
            database.finish(command[0], {other: database.own(stage.lab, other, *command)})

        def is_told_of():
            seen = stage.lab.exec_(primary, "crm_mon", "-1").stdout
            return f'streams as "{name}"' in seen and standby not in self.names(primary)

        def clear():
            """Whatever came of it: the other cases have the same lab."""
            own = database.own(stage.lab, other, "gs_ctl", "stop", "-D", stray, "-m", "immediate")
            own.communicate(timeout=60)
            gauss("rm", "-rf", stray)
            stage.lab.heal(standby, primary, net="service")

        begun = now_ms()
        self.addCleanup(clear)
        stage.lab.cut(a=standby, b=primary, net="service")
        stage.wait(lambda: standby not in self.names(primary), 60, f"{standby} is dropped")
        gauss("mkdir", "-m", "700", stray)
        gauss("cp", f"{database.DATADIR}/postgresql.conf", f"{database.DATADIR}/pg_hba.conf", stray)
        gauss("gs_guc", "set", "-D", stray, "-c", f"port={database.PORT + 50}",
              "-c", f"application_name='{name}'")
        # The other local ports are in replconninfo, and this node's standby has them.
        hundreds = database.PORT // 100
        gauss("sed", "-E", "-i", f"s/\\b(local[a-z]+)={hundreds}/\\1={hundreds + 1}/g",
              f"{stray}/postgresql.conf")
        gauss("env", "GAUSSDB_BUILD_WAIT_S=0", "gs_ctl", "build", "-D", stray, "-b", "full",
              "-M", "standby")
        stage.wait(lambda: standby in database.streaming(stage.lab, primary), 60,
                   f"a stranger streams as {standby}")
        stage.wait(is_told_of, 40, "the stranger is told of, and not counted")
        self.assertIn(standby, database.streaming(stage.lab, primary))
        clear()
        stage.wait(lambda: standby in self.names(primary), 60, f"{standby} is counted again")
        stage.wait(lambda: stage.lab.attribute(standby, "master-db").isdigit(), 60,
                   f"{standby} may be promoted again")
        stage.wait_whole()
        self.assert_clean(stage.settled("stranger", begun, primary, lambda new: new == primary))

    def test_the_whole_cluster_without_power_comes_back_with_every_row(self):
        stage = self.stage
        primary = stage.need_primary()
        begun = now_ms()
        for node in stage.names:
            stage.lab.power_off(node)
        stage.lab.power_on_together(stage.names)
        fault = stage.settled("blackout", begun, primary)
        stage.wait_whole()
        self.fenced = self.boots()
        self.assert_clean(fault)


class OneNode(unittest.TestCase):
    """What needs a database but no fault."""

    def test_ocf_tester_accepts_the_database_agent(self):
        stage = Stage(nodes=2)
        with stage:
            stage.start_lab()
            stage.make_database()
            # The first promotion of all waits until every database was heard.
            done = stage.lab.exec_(
                "n2", "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=db",
                f"OCF_RESKEY_datadir={database.DATADIR}", "OCF_RESKEY_gausshome=/opt/openGauss",
                "OCF_RESKEY_lease=soft",
                "/usr/lib/ocf/resource.d/gaussha/opengauss", "start", timeout=60)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            done = stage.lab.exec_(
                "n1", "ocf-tester", "-n", "db", "-o", f"datadir={database.DATADIR}", "-o",
                "gausshome=/opt/openGauss", "-o", "lease=soft", "/usr/lib/ocf/resource.d/gaussha/opengauss",
                timeout=180)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            self.assertIn("passed all tests", done.stdout)
