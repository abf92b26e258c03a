# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha set and gaussha hba while a client writes.  archive_command stands for the settings
that openGauss does not copy to its standbys."""
import re

import pytest

from tests.harness import database
from tests.harness.kept import Bed
from tests.harness.story import run_steps
from tests.lab.cluster import address

pytestmark = pytest.mark.release

WAIT_S = 120
CONF, HBA = f"{database.DATADIR}/postgresql.conf", f"{database.DATADIR}/pg_hba.conf"


class Commands(Bed):
    def setUp(self):
        self.stage.wait_whole()
        self.primary = self.stage.need_primary()
        self.here, self.other = self.standbys(self.primary)

    def gaussha(self, *words, status=0):
        done = self.lab.exec_(self.here, "gaussha", *words, timeout=2 * WAIT_S)
        print("gaussha", *words, f"\n{done.stdout}{done.stderr}", flush=True)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def change(self, *words, status=0):
        return self.gaussha(*words, "--apply", "--yes", status=status)

    def on(self, node, line):
        return self.lab.exec_(node, "sh", "-ec", line, timeout=WAIT_S, check=True).stdout

    def everywhere(self, line):
        return [self.on(node, line) for node in self.left()]

    def set_by_hand(self, node, command):
        self.on(node, f"sed -i '/^#*archive_command/d' {CONF}; "
                f"echo \"archive_command = '{command}'\" >>{CONF}")

    def wait_value(self, name, value):
        self.stage.wait(lambda: all(database.sql(self.lab, node, f"show {name}") == value
                                    for node in self.left()), WAIT_S, f"{name} is {value}")

    def queue(self):
        return re.findall(r'name="db-change-', self.on(self.here, "cibadmin -Q -o nodes"))

    def wait_status(self, *texts):
        def has_all():
            said = self.on(self.here, "gaussha status")
            return all(text in said for text in texts)
        self.stage.wait(has_all, WAIT_S, f"status says {texts}")

    def wait_status_lacks(self, text):
        self.stage.wait(lambda: text not in self.on(self.here, "gaussha status"), WAIT_S,
                        f"status no longer says {text}")


class Set(Commands):
    def test_a_change_outlasts_a_file_that_arrives_from_the_primary_meanwhile(self):
        replace = (f"cp {CONF} /tmp/old; echo; until grep -q 17MB {CONF}; do sleep 0.01; done; "
                   f"cat /tmp/old >{CONF}")
        with self.lab.popen(self.other, "timeout", WAIT_S, "sh", "-ec", replace) as primary_sends:
            primary_sends.stdout.readline()
            self.change("set", "archive_command=true 17MB")
            self.assertEqual(primary_sends.wait(), 0)
        self.assertEqual(self.everywhere(f"grep -c '^archive_command.*17MB' {CONF}"), ["1\n"] * 3)
        self.change("set", "--default", "archive_command")

    @pytest.mark.rotating
    def test_all_nodes_change_and_nothing_restarts(self):
        servers = [self.stage.postmaster(node) for node in self.left()]
        self.assertIn("Nothing was changed", self.gaussha("set", "work_mem=13MB"))
        self.assertNotIn("13MB", self.on(self.primary, f"cat {CONF}"))
        prefix = "%m <it's> \"%u\"; &#"
        self.assertIn("No restart is needed",
                      self.change("set", "Work_Mem=13MB", f"log_line_prefix={prefix}"))
        self.wait_value("work_mem", "13MB")
        self.wait_value("log_line_prefix", prefix)
        before, rule = self.everywhere(f"cat {HBA}"), "host all app fd00:5::/64 sha256"
        self.change("hba", "add", *rule.split())
        self.assertNotIn("pg_hba.conf", self.gaussha("status"))
        self.assertEqual(self.everywhere(f"grep -c '{rule}' {HBA}"), ["1\n"] * 3)
        self.assertRegex(self.gaussha("hba", "list"), f"(?s)\n  {rule}\n.*clients are equal on")
        self.change("hba", "remove", "host all app fd00:5::/64")
        self.assertEqual(self.everywhere(f"cat {HBA}"), before)
        self.assertEqual(self.gaussha("set", "work_mem").count(" runs with '13MB'\n"), 3)
        self.change("set", "--default", "work_mem")
        self.assertNotIn("13MB", "".join(self.everywhere(f"cat {CONF}")))
        self.assertEqual(self.gaussha("set", "work_mem").count("which no file sets"), 3)
        self.assertEqual(self.queue(), [])
        self.assertEqual([self.stage.postmaster(node) for node in self.left()], servers)

    @pytest.mark.rotating
    def test_a_rejected_change_changes_nothing(self):
        before = self.everywhere(f"cat {HBA}")
        for setting, reason in (("work_mem=much", "invalid value"),
                                ("wrok_mem=1MB", "unrecognized"),
                                ("shared_buffers=7000GB", "memory"),
                                ("max_locks_per_transaction=10", "no standby would start"),
                                ("thread_pool_attr=16,2,(cpubind:0-9999)", "a processor of this"),
                                ("FSync=of", "a power cut"),
                                ("work_mem=default", "gaussha set --default work_mem"),
                                ("archive_command=/usr/libexec/gaussha/gaussha-archive %p /etc/%f",
                                 "cannot write in the archive's directory /etc (Permission"),
                                ("port=1", "gs_guc")):
            self.assertIn(reason, self.change("set", "temp_buffers=17MB", setting, status=1))
        self.assertIn("MB of huge pages", self.change(
            "set", "enable_huge_pages=on", "shared_buffers=7000GB", status=1))
        self.assertIn("unix socket", self.change("hba", "add", "local all all reject", status=1))
        self.assertIn("a rebuild needs", self.change(
            "hba", "add", f"host all omm {address(self.other)}/32 reject", status=1))
        self.assertIn("no running node has", self.change("hba", "remove", "local a b"))
        self.assertNotIn("17MB", "".join(self.everywhere(f"cat {CONF}")))
        self.assertEqual(self.everywhere(f"cat {HBA}"), before)
        self.assertEqual(self.queue(), [])

    @pytest.mark.rotating
    def test_the_server_checks_the_same_settings_only_once(self):
        server, log = "/opt/openGauss/bin/gaussdb", "/tmp/starts"
        self.on(self.primary, f"""cp {server} {server}.plain; install -m 666 /dev/null {log}
printf '#!/bin/sh\\necho "$@" >>{log}\\nexec {server}.plain "$@"\\n' | install /dev/stdin {server}.logs
mount --bind {server}.logs {server}""")
        self.addCleanup(self.on, self.primary, f"umount {server}")
        for _ in range(2):
            self.change("set", "temp_buffers=19MB")
        self.assertEqual(self.on(self.primary, f"grep -c trial.conf {log}"), "1\n")
        self.on(self.primary, f"echo 'wrok_mem = 1MB' >>{CONF}")
        self.addCleanup(self.on, self.primary, f"sed -i /^wrok_mem/d {CONF}")
        self.assertIn("even without this change", self.change("set", "temp_buffers=19MB", status=1))

    @pytest.mark.rotating
    def test_status_names_the_commands_that_make_nodes_equal(self):
        rule = "host all forgotten 10.6.0.0/16 sha256"
        self.on(self.primary, f"sed -i '1i {rule}' {HBA}")
        self.set_by_hand(self.other, "true 1")
        self.wait_status(f"missing on {self.here}, {self.other}: run gaussha hba add '{rule}'",
                         f"'true 1' on {self.other}")
        commands = re.findall(r"run (gaussha .* --apply)", self.gaussha("switchover", "--dry-run"))
        self.assertEqual(len(commands), 2)
        for command in commands:
            self.on(self.here, f"{command} --yes")
        said = self.gaussha("switchover", "--dry-run", "--to", self.other)
        self.assertNotIn("--apply", said)
        self.assertNotIn("pg_hba.conf", said)

    @pytest.mark.rotating
    def test_harmful_edits_are_found_in_an_included_file(self):
        extra = f"{database.DATADIR}/extra.conf"
        servers = [self.stage.postmaster(node) for node in self.left()]
        self.on(self.primary, f"""printf '%s\\r\\n' "FSync 'Of'" "Thread_Pool_Attr = '16,65'" >{extra}
                chown {database.OWNER} {extra}; echo "include_if_exists 'extra.conf'" >>{CONF}""")
        self.wait_status(f"{self.primary} would not start again: thread_pool_attr is 16,65")
        self.assertIn(f"fsync is Of in {extra}", self.gaussha("check", status=1))
        self.on(self.primary, f"rm {extra}; sed -i /extra.conf/d {CONF}")
        self.everywhere(f"sed -i /extra.conf/d {CONF}")
        self.wait_status_lacks("would not start again")
        self.assertEqual([self.stage.postmaster(node) for node in self.left()], servers)

    @pytest.mark.rotating
    def test_more_locks_are_undone_after_one_standby_has_them(self):
        name, defect = "max_locks_per_transaction", f"{self.other} would lose standbys"
        locks = int(database.sql(self.lab, self.primary, f"show {name}"))
        self.change("set", f"{name}={2 * locks}")
        self.gaussha("restart", "--node", self.other)
        self.assertRegex(self.change("set", f"{name}={locks}", status=1),
                         f"on {self.other}, .* runs with {2 * locks}")
        self.assertNotIn(defect, self.gaussha("status"))
        for node in (self.primary, self.here, self.other):
            database.everywhere(self.lab, [node], "gs_guc", "gs_guc", "set", "-D", database.DATADIR,
                                "-c", f"{name}={locks}")
        self.wait_status(defect, f"{self.here} would take over")
        self.assertIn(defect, self.gaussha("check", status=1))
        self.assertIn(defect, self.gaussha("switchover", "--to", self.other, status=1))
        self.gaussha("restart", "--node", self.other)
        self.wait_value(name, str(locks))
        self.wait_status_lacks(defect)

    def test_only_nodes_with_a_waiting_string_or_default_restart(self):
        name = "event_source"
        for change, waiting, value in ((f"{name}=default",), "'default'", "default"), \
                (("--default", name), "the default", "PostgreSQL"):
            self.assertIn(f"A restart is needed for {name}", self.change("set", *change))
            self.assertEqual(self.gaussha("set", name).count(f"; {waiting} waits for a restart"), 3)
            self.gaussha("restart", "--node", self.other)
            server = self.stage.postmaster(self.other)
            self.assertIn(f"{self.other} needs no restart", self.gaussha("restart", "--to", self.here))
            self.assertEqual(self.stage.postmaster(self.other), server)
            self.wait_value(name, value)
            self.assertIn("No node needs a restart", self.gaussha("restart"))
            self.setUp()

    def test_a_node_that_is_off_gets_the_changes_before_it_starts(self):
        rule = "host all late 10.7.0.0/16 sha256"
        self.lab.power_off(self.other)
        self.stage.wait_fenced(self.other, timeout=WAIT_S)
        self.assertIn(f"Queued for {self.other}", self.change("set", "archive_command=true 2"))
        self.assertIn("A restart is needed for max_files_per_process:",
                      self.change("set", "archive_command=true 3", "max_files_per_process=987"))
        self.change("hba", "add", rule)
        self.change("set", "--default", "log_line_prefix")
        self.assertEqual(len(self.queue()), 4)
        self.assertIn(f"{self.other} has yet to set it to '987'",
                      self.gaussha("set", "max_files_per_process"))
        self.assertIn(f"{self.other} has yet to add '{rule}'", self.gaussha("hba", "list"))
        self.stage.power_on(self.other)
        self.stage.wait_whole()
        self.stage.wait(lambda: not self.queue(), WAIT_S, "the queue is empty")
        self.assertEqual(database.sql(self.lab, self.other, "show max_files_per_process"), "987")
        self.assertIn("'true 3'", self.on(self.other, f"grep ^archive_command {CONF} | tail -1"))
        self.assertIn(rule, self.on(self.other, f"cat {HBA}"))
        self.assertNotIn("\nlog_line_prefix", self.on(self.other, f"cat {CONF}"))

    def test_a_later_edit_outlasts_a_queued_change(self):
        self.on(self.other, "pcs cluster stop")
        self.change("set", "archive_command=true 4", "work_mem=14MB")
        self.set_by_hand(self.other, "true 5")
        self.on(self.other, "pcs cluster start")
        self.stage.wait_whole()
        self.stage.wait(lambda: not self.queue(), WAIT_S, "the queue is empty")
        self.wait_status(f"'true 4' on {self.primary}, but 'true 5' on {self.other}")
        self.wait_value("work_mem", "14MB")
        self.change("set", "archive_command=true 4")


class FormerValues(Commands):
    NOTICE = "did not start after gaussha set, and was started with the former values of "

    def test_bad_values_stop_no_node(self):
        # No check knows these values, with which the server lacks memory or file descriptors.
        self.name, self.fatal, self.good = (
            ("min_dynamic_shared_memory", "198765{}GB", "0") if database.is_double(self.lab)
            else ("max_files_per_process", "2{}", "1000"))
        run_steps(self)

    def setting(self, number):
        return f"{self.name}={self.fatal.format(number)}"

    def said(self, command):
        return " ".join(self.on(self.here, f"gaussha {command} || true").split())

    def wait_notices(self, count):
        self.stage.wait(lambda: self.said("status").count(self.NOTICE) == count, WAIT_S,
                        f"{count} nodes have the former values")

    def step_a_restart_stops_at_the_first_standby(self):
        self.stage.update_database("sync_standbys=0", "local_access=everybody")
        self.change("set", self.setting(5), "work_mem=15MB")
        self.change("set", self.setting(6))
        servers = {node: self.stage.postmaster(node) for node in self.left()}
        self.assertIn(f"started only with the former values of {self.name},",
                      self.gaussha("restart", status=1))
        self.assertEqual(sum(self.stage.postmaster(node) != pid
                             for node, pid in servers.items()), 1)
        self.wait_notices(1)
        self.assertRegex("".join(self.everywhere("grep -rh 'With the new values' /var/log || true")),
                         "shared memory|file descriptors")

    def step_all_nodes_start_after_a_power_cut(self):
        self.lab.power_off(self.other)
        self.stage.wait_fenced(self.other, timeout=WAIT_S)
        self.assertIn("Queued for", self.change("set", self.setting(7)))
        for node in self.left():
            self.lab.power_off(node)
        self.lab.power_on_together(self.stage.names)
        self.stage.wait_whole(2 * WAIT_S)
        self.wait_notices(3)
        self.wait_value("work_mem", "15MB")
        self.stage.wait(lambda: self.rule(self.here) == (1, self.standbys(self.stage.served())),
                        WAIT_S, "both standbys are synchronous")

    def step_the_commands_name_the_setting_without_its_value(self):
        check, history = self.said("check"), self.said("history")
        print(check, history, sep="\n")
        self.assertIn(self.NOTICE + self.name, check)
        self.assertIn("is more than sync_standbys=0", check)
        for node in self.stage.names:
            self.assertIn(f"{node} {self.name}", history)
        self.assertNotRegex(check + history + self.said("status --json"),
                            rf"198765\dGB|{self.name}\W+2\d\b")

    def step_a_rebuilt_node_starts(self):
        self.gaussha("rebuild", self.standbys(self.stage.need_primary())[0])
        self.wait_notices(3)

    def step_a_primary_that_dies_comes_back(self):
        self.stage.wait(self.stage.all_standbys_count, WAIT_S, "a standby could take over")
        fault = self.stage.kill_primary()
        self.stage.wait_whole()
        self.wait_notices(3)
        self.assert_nothing_lost(fault)

    def step_a_good_value_ends_the_notice(self):
        self.change("set", f"{self.name}={self.good}")
        self.wait_notices(0)
        self.assertIn(self.name, self.said("history"))
