# SPDX-License-Identifier: GPL-2.0-or-later
"""What the recipient of the alerts gets, from all nodes together."""
import json
import time

import pytest

from tests.harness import database
from tests.harness.kept import Kept
from tests.harness.story import run_steps

pytestmark = pytest.mark.release

AGENT, LOG = "/usr/libexec/gaussha/gaussha-alert", "/var/log/pacemaker/alerts.log"
WORKS = "/var/tmp/archive-works"


class Alerts(Kept):
    def test_each_event_is_sent_once_with_the_cluster_s_name(self):
        self.stage.wait_whole()
        run_steps(self)

    def root(self, *command, node=None):
        return self.lab.exec_(node or self.left()[0], *command, check=True, timeout=120).stdout

    def messages(self):
        return [line for node in self.left() for line in self.lab.exec_(node, "cat", LOG).stdout.splitlines()]

    def forget(self):
        for node in self.left():
            self.root("rm", "-f", LOG, node=node)

    def await_message(self, words):
        self.stage.wait(lambda: any(words in line for line in self.messages()), 120, words)

    def faults(self):
        return [one["sentence"] for one in self.stage.keeper(self.left()[0])["findings"]
                if one["severity"] == "fault"]

    def step_a_running_cluster_is_renamed(self):
        self.root("pcs", "alert", "create", "id=gaussha", f"path={AGENT}")
        self.root("pcs", "alert", "recipient", "add", "gaussha", f"value={LOG}")
        self.assertIn('gaussha_has_primary{database="db",cluster_name="lab"} 1', self.root("gaussha", "metrics"))
        self.root("crm_attribute", "--name", "gaussha-name", "--update", "sales")
        self.stage.wait(lambda: all('cluster_name="sales"' in self.root("gaussha", "metrics", node=node)
                                    for node in self.left()), 60, "all nodes have the name")

    def step_a_switchover_is_neither_a_failover_nor_a_fault(self):
        """The new primary inherits a WAL file that waits for the archive."""
        old = self.stage.need_primary()
        new = next(node for node in self.left() if node != old)
        self.root("touch", WORKS, node=new)
        database.reload(self.lab, self.left(), "-c", f"archive_command='test -e {WORKS}'", "-c", "archive_mode=on")
        name = database.sql(self.lab, old, "select pg_xlogfile_name(pg_switch_xlog())")
        status = f"{database.DATADIR}/pg_xlog/archive_status/{name}"
        self.stage.wait(lambda: any(node.get("archive_waiting") for node in self.stage.keeper(new)["nodes"]),
                        60, "a file waits")
        self.root("gaussha", "switchover", "--to", new)
        begun = time.monotonic()
        self.await_message(f"sales: db: {new} is the primary; cause: gaussha switchover")

        def is_archived():
            self.assertEqual(self.faults(), [])
            return (self.lab.exec_(new, "test", "-e", f"{status}.ready").returncode != 0 and
                    not any(node.get("archive_waiting") for node in self.stage.keeper(new)["nodes"]))
        self.stage.wait(is_archived, 120, "the file is archived")
        print(f"\narchived after {time.monotonic() - begun:.0f} s", flush=True)
        database.reload(self.lab, self.left(), "-c", "archive_command='/bin/true'")
        self.assertEqual(len(self.messages()), 1, self.messages())
        self.assertNotIn("last_failover", self.stage.keeper(new))

    def step_a_failover_is_one_message_and_a_line_of_the_status(self):
        self.stage.wait_whole()
        self.stage.wait(self.stage.all_standbys_count, 90, "all standbys count")
        self.forget()
        old = self.stage.need_primary()
        self.assert_nothing_lost(self.stage.power_off())
        self.await_message("failover")
        message, = self.messages()
        print(f"\n{message}", flush=True)
        self.assertRegex(message, rf"sales: db: failover: n\d took over from {old} after an outage of [\d.]+ s, "
                         "and no acknowledged commit was lost; cause: .")
        for node in self.left():
            status = json.loads(self.root("gaussha", "status", "--json", node=node))
            self.assertIn(status["databases"][0]["last_failover"]["sentence"], message)
            self.assertIn(message.replace("sales: db: ", ""), self.root("gaussha", "status", node=node))

    def step_a_fault_is_sent_once(self):
        self.stage.end_writing()
        primary = self.stage.need_primary()
        database.reload(self.lab, [primary], "-c", "archive_command='/bin/false'")
        database.sql(self.lab, primary, "create table archived (n int)", "select pg_switch_xlog()")
        self.await_message(f"sales: db: fault archive_late: {primary} does not archive")
        self.assertEqual(len(self.messages()), 2, self.messages())
