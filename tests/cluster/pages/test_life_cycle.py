# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair from its installation to the removal of GaussHA, by the pages' commands."""
import json
import unittest

import pytest

from tests.harness import database
from tests.harness.story import run_steps
from tests.lab.cluster import Lab, address
from tests.cluster.pages.reader import COMMAND_S, INSTALL, LOOK_S, PREPARE, SEEN_S, Reader, blocks_of
from tests.cluster.pages.substitutions import PASSWORD

ADDRESSES = "daily-work.md"
RESTORE = "gaussha restore --to"


class Pair(unittest.TestCase):
    HOSTS = 2

    def setUp(self):
        self.lab = Lab()
        self.addCleanup(self.lab.down)
        self.reader = Reader(self.lab)
        self.reader.bare(self.HOSTS, used=2)
        self.survivor = None    # the node that the present fault spares

    def output(self, node, command, user="root"):
        done = self.reader.type_(node, user, command)
        self.assertEqual(done.returncode, 0, f"{node}: {command}: {done.stdout}{done.stderr}")
        return done.stdout.strip()

    def sql(self, node, statement):
        return self.output(node, f'gsql -p 15400 -d app -Atc "{statement}"', database.OWNER)

    def step_install(self):
        self.reader.values["create n1 n2 n3"] = "create n1 n2"
        self.reader.follow_page(INSTALL, PREPARE, "2. Create the cluster", "4. Use it")


@pytest.mark.release
class Acceptance(Pair):
    def test_a_pair_passes_the_acceptance_test_and_is_moved_and_uninstalled(self):
        run_steps(self)

    def wait_for_writes(self):
        def count():
            return int(self.output("client", "wc -l <acknowledged"))
        # One row may have been acknowledged before the fault.
        wanted = count() + 2
        self.lab.wait_until(lambda: count() >= wanted, SEEN_S, "the client writes", LOOK_S)

    def recover(self):
        """A node of the lab stays off after a reset, so this switches it on."""
        def is_whole():
            self.lab.revive(*self.reader.names)
            status = self.output(self.survivor, "gaussha status || true")
            return status.count(" Normal ") == 2 and "nothing would be lost" in status
        self.lab.wait_until(is_whole, COMMAND_S, "both nodes are back", LOOK_S)
        self.wait_for_writes()
        self.reader.follow_page(INSTALL, "Check after each fault")

    def choose_victim(self, is_primary=True):
        primary = self.reader.primary()
        standby, = set(self.reader.names) - {primary}
        self.survivor = standby if is_primary else primary
        return primary if is_primary else standby

    def outlive(self):
        self.wait_for_writes()
        self.lab.heal()
        self.recover()
        self.assertEqual(self.reader.primary(), self.survivor)

    def step_start_a_client(self):
        self.reader.follow_page(INSTALL, "Start a client")
        self.wait_for_writes()

    def step_switch_over_and_kill(self):
        for heading in ("Switch over", "Kill the database"):
            self.choose_victim()
            self.reader.follow_page(INSTALL, heading)
            self.outlive()

    def step_cut_the_power_of_each_role(self):
        self.reader.follow_page(INSTALL, "Choose what a pair does")
        for is_primary in (True, False):
            self.lab.power_off(self.choose_victim(is_primary))
            self.outlive()

    def step_disconnect_the_primary(self):
        self.lab.unplug(self.choose_victim())
        self.outlive()

    def step_freeze_the_keeper(self):
        victim = self.choose_victim()
        self.reader.follow_page(INSTALL, "Freeze the keeper")
        self.lab.wait_until(lambda: not self.lab.is_on(victim), SEEN_S, f"{victim} is reset")
        self.outlive()

    def step_cut_the_power_of_all(self):
        for node in self.reader.names:
            self.lab.power_off(node)
        self.recover()

    def step_see_that_a_lost_row_would_be_noticed(self):
        self.output("client", 'sh sql.sh "delete from acceptance'
                    ' where n = $(head -n 1 acknowledged | cut -d " " -f 1)"')
        verdict = self.output("client", "sh verify.sh")
        print(verdict)
        self.assertIn("lost: 1 of", verdict)
        self.assertIn("writes waited", verdict)
        self.reader.follow_page(INSTALL, "Finish")

    def step_move_to_another_network(self):
        stop, *others = blocks_of(ADDRESSES, "Change the nodes' addresses")
        self.reader.follow(stop)
        self.lab.exec_("gateway", *"ip address add 10.98.0.1/24 dev eth0".split(), check=True)
        for node in self.reader.names:
            new = address(node).replace("10.99.", "10.98.")
            self.output(node, f"ip -4 address flush dev eth0 && ip address add {new}/24 dev eth0"
                        " && ip route replace default via 10.98.0.1"
                        r" && sed -i 's/10\.99\.0\./10.98.0./' /etc/hosts")
        for block in others:
            self.reader.follow(block)
        self.assertNotIn("single:", self.output("n1", "cat /etc/corosync/corosync.conf"))

    def step_change_the_virtual_ip_and_switch_over(self):
        self.reader.follow_page(ADDRESSES, "Change the virtual IP")
        self.reader.follow_page(INSTALL, "Switch over")
        self.reader.see_whole(2)
        self.output("client", "sed -i s/10.99.0.100/10.98.0.200/ sql.sh"
                    " && sh sql.sh 'create table moved (n int)'")

    def step_uninstall(self):
        primary = self.reader.primary()
        self.reader.follow_page(INSTALL, "Remove GaussHA")
        self.assertEqual(self.sql(primary, "select count(*) from pg_stat_get_wal_senders()"), "1")
        self.sql(primary, "insert into app.moved values (1)")
        for node in self.reader.names:
            self.assertNotRegex(self.output(node, "ps -eo comm"), "gaussha|pcsd|corosync|pacemaker")
            self.assertNotRegex(self.output(node, "ls /etc/corosync /var/lib/pcsd /var/lib"),
                                "authkey|known-hosts|pcs_users|gaussha")


@pytest.mark.real
class Backups(Pair):
    def test_a_pair_is_backed_up_and_restored(self):
        run_steps(self)

    def step_back_up(self):
        self.reader.follow_page("backups.md", "Set up backups")

    def step_lose_a_table(self):
        self.reader.follow_page("backups.md", "Prove a backup")
        primary = self.reader.primary()
        self.sql(primary, "create table app.orders as select generate_series(1, 100) n")
        self.time = self.reader.values["2026-01-31 12:00:00+08"] = self.sql(primary, "select now()")
        self.sql(primary, "drop table app.orders")

    def step_check_the_rows(self):
        declined = self.reader.type_("n1", "root", f"echo no | {RESTORE} '{self.time}'")
        self.assertIn("not confirmed", declined.stderr)
        self.reader.follow_page("backups.md", "Check the rows first")

    def step_restore(self):
        self.reader.values[RESTORE] = f"echo n1 | {RESTORE}"
        self.reader.follow_page("backups.md", "Restore to a time")
        self.assertEqual(self.sql("n1", "select count(*) from app.orders"), "100")


@pytest.mark.real
class BackupsOfAGrownPair(Pair):
    HOSTS = 3

    def test_an_added_node_takes_part_in_the_backups(self):
        run_steps(self)

    def listed(self):
        return json.loads(self.output("n3", "gaussha backup list --json"))

    def step_back_up(self):
        self.reader.follow_page("backups.md", "Set up backups")

    def step_add_a_node(self):
        self.output("n3", f"systemctl preset gausshad && echo {PASSWORD} | gaussha prepare")
        self.output("n1", f"echo {PASSWORD} | gaussha add n3={address('n3')} --apply --yes "
                    "--password-file /dev/stdin")
        self.assertEqual(self.output("n3", "gaussha backup due"), "")

    def step_lose_the_primary(self):
        old = self.reader.primary()
        self.lab.power_off(old)
        self.survivor, = {"n1", "n2"} - {old}

        def serves():
            status = self.output("n3", "gaussha status || true")
            return status.count(" Normal ") == 2 and " primary " in status.lower()
        self.lab.wait_until(serves, COMMAND_S, "the two others serve", LOOK_S)

    def step_the_next_backup_is_made_once(self):
        """The lab has no timers, so this runs their command."""
        minute = self.output("n3", "date +%H:%M")
        self.output("n3", f"gaussha backup setup /run/lab --at {minute} --yes")
        made = []

        def is_made():
            made.extend(node for node in (self.survivor, "n3")
                        if "is valid" in self.output(node, "gaussha backup due"))
            return made
        self.lab.wait_until(is_made, COMMAND_S, "a node has made the backup", LOOK_S)
        self.assertEqual(len(is_made()), 1)
        listed = self.listed()
        self.assertEqual([one["status"] for one in listed["backups"]], ["OK", "OK"])
        self.assertEqual([span["limit"] for span in listed["restorable"]], ["archive"])
        self.assertNotIn("backup_", self.output("n3", "gaussha status --json"))
