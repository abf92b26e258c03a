# SPDX-License-Identifier: GPL-2.0-or-later
"""A change of a parameter moves neither the primary nor its address, whatever else Pacemaker
has to do: doc/developers/processes.md, "A change of a parameter"."""
import contextlib
import itertools

import pytest

from tests.harness.lossless import Lossless
from tests.harness.stage import SETTLE_S

pytestmark = pytest.mark.rotating

# Each update aborts Pacemaker's transition.  The pause leaves it time to begin the next one.
FLOOD = """n=0; while [ ! -e /run/flood.end ]; do
    n=$((n + 1)); attrd_updater --name flood --update $n; sleep 0.2; done; rm /run/flood.end"""
VALUES = itertools.cycle(range(70, 80))


class Parameters(Lossless):

    def on(self, *words, **options):
        return self.lab.exec_(self.primary, *words, check=True, **options).stdout

    def entries(self, condition):
        """The entries of Pacemaker's history on the primary's node; "" if there is none."""
        return self.lab.exec_(self.primary, "cibadmin", "--query", "--xpath",
                              f"//node_state[@uname='{self.primary}']//lrm_rsc_op[{condition}]").stdout

    def begun(self, action):
        return sum(f"Initiating {action}" in line for line in self.lab.logs())

    def moves(self):
        return {action: self.begun(action) for action in (
            "promote operation", "demote operation", "stop operation vip_",
            f"stop operation db_stop_0 on {self.primary}",
            f"stop operation db_stop_0 locally on {self.primary}")}

    @contextlib.contextmanager
    def nothing_moves(self):
        before = self.moves()
        yield
        self.stage.wait_pacemaker_idle(self.primary)
        self.assertEqual(self.moves(), before)
        self.assertEqual(self.stage.served(), self.primary)

    @contextlib.contextmanager
    def flood(self):
        node = self.standbys[0]
        child = self.lab.popen(node, "sh", "-c", FLOOD)
        try:
            yield
        finally:
            self.lab.exec_(node, "touch", "/run/flood.end", check=True)
            child.communicate()

    def change(self, command=None):
        """Returns when the primary's agent has stored the new value, and its monitor runs again."""
        value = next(VALUES)
        if command:
            command(value)
        else:
            self.on("pcs", "resource", "update", "db", f"disk_warning={value}")
        self.stage.wait(lambda: f"disk_warning = '{value}'" in self.on("cat", "/var/lib/gaussha/db.params"),
                        SETTLE_S, "the agent has the new value")
        self.stage.wait(
            lambda: self.entries("@interval>0 and @call-id>../*[@id='db_last_0' and @call-id>0]/@call-id"),
            SETTLE_S, "the primary is monitored again")

    def apply(self, value):
        self.on("sh", "-ec", f"""gaussha export | sed 's/disk_warning: .*/disk_warning: {value}/' >/root/db.yml
            gaussha apply /root/db.yml --apply --yes""", timeout=120)

    def assert_promoted_without_a_monitor(self):
        """Maintenance cancels the monitors, as a switchover does before its demote."""
        self.stage.wait(lambda: self.entries("@id='db_last_0' and @operation='promote'")
                        and not self.entries("@call-id=-1"), SETTLE_S, "the history shows the promote")
        self.on("crm_attribute", "--name=maintenance-mode", "--update=true")
        try:
            self.stage.wait(lambda: not self.entries("@id='db_monitor_3000'"), SETTLE_S,
                            "the monitor is cancelled")
            self.assertEqual(self.stage.status().nodes_of("db", "Promoted"), [self.primary])
        finally:
            self.on("crm_attribute", "--name=maintenance-mode", "--delete")

    def test_other_transitions_interrupt_the_change(self):
        with self.nothing_moves(), self.flood():
            for _ in range(6):
                self.change()

    def test_a_failed_action_is_cleared_by_the_change(self):
        self.lab.exec_(self.standbys[0], "crm_resource", "--fail", "--resource=db",
                       f"--node={self.standbys[0]}", check=True)
        self.stage.wait(self.stage.expiring, SETTLE_S, "the failure is shown")
        with self.nothing_moves():
            self.change()

    def test_the_role_outlasts_the_monitor_and_a_new_coordinator(self):
        with self.nothing_moves():
            self.change()
            self.assert_promoted_without_a_monitor()
            # The primary's controller writes its history again if it is the DC, or meets a new one.
            dc = self.on("crmadmin", "--dc_lookup", "--quiet").strip()
            node = dc if dc in self.standbys else self.standbys[0]
            self.lab.exec_(node, "pcs", "cluster", "stop", timeout=120, check=True)
            self.lab.start_services([node])
            self.stage.wait_whole()
            self.assertNotEqual(self.entries("@id='db_last_0' and @crm-debug-origin='build_active_RAs'"), "")
            self.assert_promoted_without_a_monitor()

    def test_the_next_switchover_demotes(self):
        demotes, failures = self.begun("demote operation"), set(self.stage.expiring())
        with self.flood():
            self.change()
            self.stage.switchover()
        self.stage.wait_whole()
        self.assertEqual(self.begun("demote operation"), demotes + 1)
        self.assertLessEqual(set(self.stage.expiring()), failures)

    def test_a_command_follows_a_probe(self):
        self.change()
        self.on("crm_resource", "--refresh", "--resource=db", f"--node={self.primary}")
        # Pacemaker restarts the address for a refresh.
        self.stage.wait_pacemaker_idle(self.primary)
        with self.nothing_moves():
            self.change(self.apply)
