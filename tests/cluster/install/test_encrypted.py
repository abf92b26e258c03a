# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster of the README's commands is encrypted without any option, and stays so."""
import unittest

import pytest

from tests.harness import applications, database, new_hosts, tls
from tests.harness.applications import Application, Pooler
from tests.harness.created import CREATE_S, Created
from tests.harness.story import run_steps
from tests.lab.cluster import VIP, address

pytestmark = pytest.mark.release

SECOND_VIP = "10.99.0.101"


class WithSpare(Created):
    def set_up(self):
        new_hosts.start(self.lab, self.count + 1)
        self.create()


class Encrypted(unittest.TestCase):
    def test_clients_verify_every_primary(self):
        self.stage = self.enterContext(WithSpare(nodes=2))
        self.lab = self.stage.lab
        self.stage.set_up()
        self.addCleanup(self.stage.drop_writer)
        tls.trust(self.stage)
        run_steps(self)

    def gaussha(self, node, *words):
        self.lab.exec_(node, "gaussha", *words, check=True, timeout=CREATE_S)

    def assert_encrypted(self):
        self.stage.wait_whole()
        for host in (VIP, self.stage.need_primary()):
            self.assertEqual(tls.login(self.stage, host=host), "", host)
        self.assertIn("pg_hba.conf", tls.login(self.stage, "sslmode=disable"))
        self.assertEqual(tls.wal_stream(self.stage), "encrypted")
        for node in self.stage.names:
            self.assertEqual(set(database.sql(self.lab, node, "show listen_addresses").split(",")) - {SECOND_VIP},
                             {"localhost", address(node), VIP})
        self.assertNotRegex(self.lab.exec_("n1", "gaussha", "check", timeout=CREATE_S).stdout,
                            "TLS|ssl|certificate|listen")

    def step_it_is_created(self):
        for node in self.stage.names:
            self.assertEqual(database.sql(self.lab, node, "show ssl"), "on")
        self.assert_encrypted()

    def step_gsql_verifies_it(self):
        primary = self.stage.need_primary()
        password = () if database.is_double(self.lab) else ("-W", database.PASSWORD)
        self.lab.exec_(primary, "install", "-m", "600", "-o", database.OWNER, f"{tls.DIRECTORY}/ca.crt",
                       tls.CLIENTS_COPY, check=True)
        self.lab.exec_(primary, "env", *database.ENVIRONMENT, "gsql", *password, "-c", "select 1",
                       "-d", f"{database.conninfo(VIP)} {tls.VERIFIED}", user=database.OWNER, check=True)

    def step_every_driver_connects_as_the_pages_say(self):
        applications.create_table(self.stage)
        with Pooler(self.stage):
            for route in applications.routes():
                for driver in applications.strings(route):
                    with Application(self.stage, driver, route, verifies=route != "pooler") as application:
                        applications.wait_all([application])

    def step_a_failover(self):
        self.stage.begin_writing(options=("--limit-ms", "5000"))
        fault = self.stage.power_off()
        judged = self.stage.judge(fault)
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        self.stage.drop_writer()
        self.assertEqual(tls.login(self.stage), "")
        self.stage.power_on(fault.old)
        self.assert_encrypted()

    def step_a_rebuild_keeps_the_certificate_and_the_audit_records(self):
        audit = f"{database.DATADIR}/pg_audit"
        standby, = set(self.stage.names) - {self.stage.need_primary()}
        for node in self.stage.names:
            self.lab.exec_(node, "sh", "-ec", f"mkdir -p {audit}; touch {audit}/of-{node}",
                           user=database.OWNER, check=True)
        self.gaussha(standby, "rebuild", standby)
        self.assertEqual(self.lab.exec_(standby, "sh", "-c", f"cd {audit}; ls of-*").stdout, f"of-{standby}\n")
        self.assert_encrypted()

    def step_a_new_node_takes_over(self):
        new_hosts.prepare(self.lab, ["n3"])
        self.stage.gaussha("n2", "add", f"n3={address('n3')}", "--apply", "--yes")
        self.stage.names.append("n3")
        self.stage.count += 1
        self.gaussha("n1", "switchover", "--to", "n3")
        self.assert_encrypted()

    def step_an_address_is_added(self):
        self.stage.gaussha("n3", "create", "--vip", f"{SECOND_VIP}/24", "--apply", "--yes")
        # Unlike openGauss, the stand-in needs a restart for a new certificate or address.
        if database.is_double(self.lab):
            self.gaussha("n1", "restart", "--all")
        self.stage.wait(lambda: tls.login(self.stage, host=SECOND_VIP) == "", 60, "the new address is verified")
        self.assertIn(f"no longer connect to {VIP}", self.lab.exec_(
            "n1", "gaussha", "set", f"listen_addresses={SECOND_VIP}", timeout=CREATE_S).stderr)
        self.assert_encrypted()
