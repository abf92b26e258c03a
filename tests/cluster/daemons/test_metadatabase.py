# SPDX-License-Identifier: GPL-2.0-or-later
"""History in a metadatabase, a PostgreSQL on the client's host: away and back,
nothing lost, nothing twice, and no client waits for it."""
import json
import re

import pytest

from tests.host.agent import plain_postgres
from tests.harness import database, speed
from tests.harness.kept import Bed
from tests.harness.stage import now_ms
from tests.harness.story import run_steps
from tests.lab.cluster import address

pytestmark = pytest.mark.rotating

SECRET = "not to be seen"
# One that could not be told is tried again after 15 s; others than the primary
# look after a minute.
TOLD_S, ALL_KNOW_S = 40, 120
DEADLINE_S = 15  # of who tells it, keeper/features/history/export_request.h


class Metadatabase(Bed):
    NODES = 3

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.postgres = plain_postgres.Postgres(
            cls, address("client"), database.SERVICE_NET, run=cls.on_the_client)
        cls.postgres.start()
        cls.postgres.sql(f"CREATE ROLE gaussha LOGIN PASSWORD '{SECRET}';"
                         + plain_postgres.documented_table())
        cls.conninfo = (f"host={address('client')} port={cls.postgres.port} dbname=postgres "
                        "user=gaussha passfile=/home/omm/meta.pass")
        for node in cls.stage.names:
            cls.lab.exec_(node, "sh", "-c", "umask 077; cat >/home/omm/meta.pass",
                          user=database.OWNER, stdin=f"*:*:*:gaussha:{SECRET}\n", check=True)
            cls.lab.exec_(node, "sh", "-c", "umask 077; cat >/home/omm/.pg_service.conf",
                          user=database.OWNER, stdin="[meta]\n" + "".join(
                              f"{word}\n" for word in cls.conninfo.split()), check=True)

    @classmethod
    def on_the_client(cls, *words):
        return cls.lab.exec_("client", *words, timeout=120, check=True).stdout

    def gaussha(self, node, *words):
        return self.lab.exec_(node, "gaussha", *words, timeout=60).stdout

    def history(self, node):
        """As rows of the table."""
        said = json.loads(self.gaussha(node, "history", "--json"))["databases"][0]
        return sorted((one["term"], one["when"], one["from"], one["to"], one["lsn"],
                       one["duration_ms"], one["cause"]) for one in said["promotions"])

    def rows(self):
        found = self.postgres.sql(
            "SELECT coalesce(json_agg(json_build_array(term, extract(epoch FROM ended)::bigint, "
            "coalesce(old_primary, ''), new_primary, lsn, duration_ms, cause) ORDER BY term), "
            "'[]') FROM gaussha_history WHERE cluster <> '-' AND resource_name = 'db'")
        return sorted(tuple(row) for row in json.loads(found))

    def told(self):
        """All that a node has in its history is in the metadatabase, and no more."""
        return self.rows() == self.history(self.stage.names[0])

    def wait_told(self):
        self.lab.wait_until(self.told, TOLD_S, "the metadatabase has the history", 0.5)

    def metric(self, node, name):
        found = re.search(rf'(?m)^gaussha_metadatabase_{name}\{{database="db"[^}}]*\}} (\d+)$',
                          self.gaussha(node, "metrics"))
        return int(found[1]) if found else None

    def wait_all_know(self, nodes=None):
        """These nodes, by default all, have nothing left to export."""
        self.lab.wait_until(
            lambda: all(self.metric(node, "backlog") == 0 and self.metric(node, "reached") == 1
                        for node in nodes or self.stage.names), ALL_KNOW_S,
            "every node knows that all is told", 1)

    def warned(self, node):
        return [one["sentence"] for one in json.loads(
            self.gaussha(node, "check", "--local", "--json"))["findings"]
            if one["severity"] == "warning" and "metadatabase" in one["sentence"]]

    def serves_during_export(self, node, backlog):
        def exporter():
            return self.lab.exec_(node, "pgrep", "-x", "gausshad-export").stdout
        before = exporter()
        self.stage.wait_answer(now_ms(), TOLD_S)
        return before and self.metric(node, "backlog") == backlog and exporter() == before

    @pytest.mark.speed
    def test_every_event_is_exported_once_whatever_happens(self):
        run_steps(self)

    def step_it_is_told_what_was_before_it_was_named(self):
        self.stage.update_database(f"metadatabase={self.conninfo}")
        self.wait_told()
        self.assertGreater(len(self.rows()), 0)

    def step_a_failover_is_told_when_it_has_ended(self):
        fault = self.stage.kill_primary()
        self.assert_nothing_lost(fault)
        self.wait_told()
        self.assertEqual(self.rows()[-1][2:4], (fault.old, fault.new))
        self.stage.wait_whole()

    def step_while_it_hangs_no_client_waits_for_it(self):
        self.postgres.signal("STOP")
        try:
            # A standby exports an event only after a minute, so it may still have some.
            before = {node: self.metric(node, "backlog") for node in self.stage.names}
            fault = self.stage.kill_primary()
            waiting = before[fault.new] + 1
            judged = self.assert_nothing_lost(fault)
            # Whoever waited would have waited until its deadline.
            speed.limit(judged["silence_s"], DEADLINE_S, "clients' wait")
            self.assertNotEqual(fault.new, fault.old)
            self.stage.wait(lambda: self.serves_during_export(fault.new, waiting), ALL_KNOW_S,
                            "the keeper and the database reply while an export hangs")
            self.lab.wait_until(lambda: self.metric(fault.new, "reached") == 0, 60,
                                "it is told that it does not answer", 1)
            self.assertIn(f"the metadatabase gets no events from this node, {waiting} waiting: "
                          "it does not answer",
                          self.gaussha(fault.new, "status").replace("\n", " "))
        finally:
            self.postgres.signal("CONT")
        self.wait_told()
        self.stage.wait_whole()

    def step_what_happens_while_it_is_away_waits_on_the_disk(self):
        primary = self.stage.need_primary()
        self.wait_all_know([primary])
        before = self.rows()
        self.postgres.stop()
        for node in (*self.standbys(primary), primary):
            self.assert_nothing_lost(self.stage.switchover(node))
            self.stage.wait_whole()
        self.lab.wait_until(lambda: self.metric(primary, "reached") == 0, 90,
                            "the primary's node does not reach it", 1)
        self.assertEqual(self.metric(primary, "backlog"), 3)
        self.lab.wait_until(lambda: self.warned(primary), 30, "gaussha check warns", 1)
        self.assertRegex(self.warned(primary)[0], "no events from this node, 3 waiting: .*"
                                                  "Connection refused")
        # Neither a keeper's memory nor its node is needed.
        self.keepers.signal(primary, "KILL")
        self.lab.power_off(self.standbys(primary)[0])
        self.stage.wait(lambda: self.stage.need_primary() == primary, 30, "it is served")
        self.lab.wait_until(lambda: self.metric(primary, "backlog") == 3, 30,
                            "a new keeper has the same backlog", 1)
        self.assertEqual(len(self.history(primary)), len(before) + 3)

    def step_back_again_it_has_each_event_once(self):
        self.postgres.start()
        self.stage.wait(lambda: self.rows() == self.history(self.stage.need_primary()), TOLD_S,
                        "the metadatabase has the history")
        self.stage.power_on()

    def step_a_fencing_is_told_with_its_proof(self):
        primary = self.stage.need_primary()
        fenced = self.standbys(primary)[0]
        self.lab.exec_(primary, "fence_gaussha", "-o", "off", "-n", fenced, check=True,
                       timeout=60)
        found = "SELECT node, fenced_by, device, proof <> '' FROM gaussha_fencings"
        self.lab.wait_until(
            lambda: f"{fenced}|{primary}|fence_gaussha|t" in self.postgres.sql(found), TOLD_S,
            "the metadatabase has the fencing", 0.5)
        self.stage.wait_fenced(fenced, timeout=30)
        self.stage.power_on(fenced)

    def step_at_last_no_node_has_a_backlog_or_a_warning(self):
        self.wait_all_know()
        self.assertEqual(self.rows(), self.history("n1"))
        self.assertNotIn("metadatabase", self.gaussha("n1", "status"))
        self.assertEqual(self.warned("n1"), [])

    def step_another_string_tells_all_again_and_makes_no_row_twice(self):
        before = self.rows()
        # Every node knows that it was told, and does not tell it again.
        self.postgres.sql("DELETE FROM gaussha_history WHERE term = "
                          "(SELECT max(term) FROM gaussha_history)")
        # What a service file says is its owner's.
        self.stage.update_database("metadatabase=service=meta")
        self.lab.wait_until(lambda: self.rows() == before, TOLD_S,
                            "the row that was deleted is back", 1)

    def step_without_one_nobody_speaks_of_it(self):
        self.stage.update_database("metadatabase=")
        for node in self.stage.names:
            self.lab.wait_until(lambda node=node: self.metric(node, "backlog") is None, 30,
                                f"{node} has forgotten it", 1)
            self.assertNotIn("metadatabase", self.gaussha(node, "status", "--json"))
