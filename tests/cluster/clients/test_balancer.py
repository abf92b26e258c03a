# SPDX-License-Identifier: GPL-2.0-or-later
"""A real HAProxy in front of the nodes, whose checks `gaussha health` answers, and a
client that writes through it while the primary dies, loses its power and is moved."""
import unittest

import pytest

from tests.harness import database
from tests.harness.stage import Stage
from tests.lab.cluster import address

pytestmark = pytest.mark.rotating

HERE_ONLY, CHECKS = "127.0.0.1", 8008
CONFIGURATION = """
defaults
    mode tcp
    timeout connect 2s
    timeout client 1h
    timeout server 1h
    default-server inter 500ms fall 1 rise 1 on-marked-down shutdown-sessions

listen writes
    bind {here}:{port}
    option httpchk OPTIONS /primary
{servers}

listen reads
    bind {here}:{reads}
    option httpchk OPTIONS /replica?lag=16MB
{servers}
"""


class Balancer(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.stage = Stage()
        cls.lab = cls.stage.lab
        cls.addClassCleanup(cls.lab.down)
        cls.addClassCleanup(cls.stage.drop_writer)
        cls.stage.set_up()
        cls.listeners = {}
        for node in cls.stage.names:
            cls.listen(node)
        path = f"{cls.lab.state}/haproxy.cfg"
        with open(path, "w", encoding="ascii") as file:
            file.write(CONFIGURATION.format(
                here=HERE_ONLY, port=database.PORT, reads=database.PORT + 1,
                servers="\n".join(
                    f"    server {node} {address(node)}:{database.PORT} check port {CHECKS}"
                    for node in cls.stage.names)))
        cls.balancer = cls.lab.popen("client", "haproxy", "-db", "-f", path)
        cls.addClassCleanup(cls.end_balancer)
        # Until its first checks it takes every node for good.
        cls.lab.wait_until(lambda: cls.in_recovery(0) == "f" and cls.in_recovery(1) == "t", 30,
                           "the balancer has asked the nodes")
        cls.stage.begin_writing(HERE_ONLY)

    @classmethod
    def end_balancer(cls):
        cls.balancer.kill()
        cls.balancer.communicate()

    @classmethod
    def listen(cls, node):
        """As gaussha-health.socket does; on n3 as that of release 0.4.8 did."""
        one_by_one = ("--accept", "--inetd") if node == "n3" else ()
        cls.listeners[node] = cls.lab.popen(
            node, "systemd-socket-activate", *one_by_one, "-l", CHECKS, "gaussha", "health")
        cls.lab.wait_until(lambda: cls.asked(node, "/liveness") == 200, 30,
                           f"{node} answers a load balancer")

    @classmethod
    def asked(cls, node, path):
        """The status that a load balancer gets; None without an answer."""
        said = cls.lab.exec_("client", "curl", "-s", "-o", "/dev/null", "-m", 5, "-w",
                             "%{http_code}", f"http://{address(node)}:{CHECKS}{path}").stdout
        return int(said) or None

    @classmethod
    def in_recovery(cls, port):
        """What the node says to which the balancer's port, of two, leads; or ""."""
        conninfo = database.conninfo(HERE_ONLY).replace(
            f"port={database.PORT}", f"port={database.PORT + port}")
        return cls.lab.exec_("client", "psql", "-Atd", conninfo, "-c",
                             "select pg_is_in_recovery()").stdout.strip()

    def setUp(self):
        self.stage.wait_whole()

    def assert_served(self, fault):
        """Through the balancer, without a lost row, and by nobody else."""
        self.stage.wait_whole()
        judged = self.stage.judge(fault, HERE_ONLY)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.assertGreater(judged["acknowledged"], 0)
        for node in self.stage.names:
            self.assertEqual(self.asked(node, "/primary"), 200 if node == fault.new else 503)

    def test_a_death(self):
        self.assert_served(self.stage.kill_primary())

    def test_a_switchover(self):
        self.assert_served(self.stage.switchover())

    def test_a_power_cut(self):
        fault = self.stage.power_off()
        self.assertIsNone(self.asked(fault.old, "/primary"))
        self.stage.power_on(fault.old)
        self.listeners[fault.old].communicate()
        self.listen(fault.old)
        self.assert_served(fault)

    def test_readers_are_sent_to_a_standby(self):
        self.assertEqual({self.in_recovery(1) for _ in range(4)}, {"t"})

    def query(self, node, statement):
        return database.sql(self.lab, node, statement).strip()

    def test_a_client_that_names_a_position_reads_what_it_wrote(self):
        primary = self.stage.served()
        standby = next(node for node in self.stage.names if node != primary)
        self.query(primary, "create table own_writes (number int)")
        for number in range(5):
            self.query(primary, f"insert into own_writes values ({number})")
            position = self.query(primary, "select pg_current_xlog_location()")
            self.lab.wait_until(lambda: self.asked(standby, f"/replica?lsn={position}") == 200, 30,
                                f"{standby} has replayed {position}")
            self.assertEqual(self.query(standby, "select max(number) from own_writes"), str(number))
        ahead = f"{int(position.split('/')[0], 16) + 1:X}/0"
        self.assertEqual(self.asked(standby, f"/replica?lsn={ahead}"), 503)
        self.assertEqual(self.asked(primary, f"/read-only?lsn={ahead}"), 200)
