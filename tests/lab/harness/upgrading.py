# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps of gaussha upgrade while a client writes, for the stand-in and for real releases."""

from tests.harness import database, releases
from tests.harness.stage import CALM_MS, Fault, now_ms
from tests.lab.cluster import INSTALLATION, LabError

LONG_S, UPGRADE_S = 300, 1800
UPGRADE = ("gaussha", "upgrade", "--yes", "--timeout", str(LONG_S))
STORE = f"{INSTALLATION}/gaussha-upgrade"
OPTS, OM_VERSION = f"{database.DATADIR}/postmaster.opts", f"{INSTALLATION}/bin/upgrade_version"


class Upgrading:
    """Mix it into a TestCase that has a stage."""
    NEW_TABLE, NEW_TYPE = releases.NEW_TABLE, releases.NEW_TYPE

    def begin(self, stage):
        self.stage, self.lab = stage, stage.lab
        stage.set_up()
        self.addCleanup(stage.drop_writer)
        stage.pause_ms = CALM_MS
        stage.begin_writing()
        self.begun_ms = now_ms()

    def run_on(self, node, *words, status=0):
        done = self.lab.exec_(node, *words, timeout=UPGRADE_S)
        said = done.stdout + done.stderr
        print(f"{node}: {' '.join(words)}\n{said}", flush=True)
        self.assertEqual(done.returncode, status, said)
        return said

    def own(self, node, line):
        return self.lab.exec_(node, "sh", "-ec", line, user=database.OWNER, timeout=LONG_S,
                              check=True).stdout

    def upgrade(self, *options, node="n1"):
        return self.run_on(node, *UPGRADE, *options)

    def assert_refused(self, reason, *options):
        self.assertIn(reason, self.run_on("n1", *UPGRADE, *options, status=1))

    def unpack(self, path, nodes=None):
        releases.deliver(self.lab, path, nodes or self.stage.names)
        for node in nodes or self.stage.names:
            self.upgrade("--archive", releases.ARCHIVE, node=node)

    def execute(self, *statements, name="postgres"):
        return database.sql(self.lab, self.stage.need_primary(), *statements, database=name,
                            timeout=LONG_S)

    def findings(self):
        return self.lab.exec_(self.stage.need_primary(), "gaussha", "check", timeout=LONG_S).stdout

    def assert_servers(self, working, mode, has_new_catalog):
        """working is the number of the release whose formats they write."""
        query = ("select working_version_num(), current_setting('upgrade_mode'), "
                 f"(select count(*) from pg_class where relname = '{self.NEW_TABLE}'), "
                 f"(select count(*) from pg_type where typname = '{self.NEW_TYPE}')")
        wanted = f"{working}|{mode}|{has_new_catalog:d}|{has_new_catalog:d}"

        def all_agree():
            try:
                return all(database.sql(self.lab, node, query, database=name) == wanted
                           for node in self.stage.names for name in ("postgres", "template1"))
            except LabError:
                return False    # replay has ended the query
        self.stage.wait_whole(LONG_S)
        self.assertEqual(self.execute(query), wanted)
        self.stage.wait(all_agree, LONG_S, f"all nodes answer {wanted}")

    def assert_no_loss(self):
        self.stage.wait_answer(now_ms(), LONG_S)
        self.stage.end_writing()
        found = self.stage.judge(Fault("upgrade", self.begun_ms, now_ms(), "", ""))
        print(f"{self.stage.acknowledged()} rows, longest wait {found['gap_ms']} ms", flush=True)
        self.assertEqual(found["violations"], [])

    def term(self):
        return self.stage.keeper("n1")["record"]["term"]

    def switch_once(self, option):
        term = self.term()
        self.upgrade(option)
        self.assertEqual(self.term(), term + 1)
        self.stage.wait_answer(now_ms(), LONG_S)

    def restart_by_hand(self, primary, *options):
        """Follows doc/daily-work.md.  Returns the number with which the server then works."""
        self.run_on(primary, "sh", "-ec", "gaussha pause; pcs resource unmanage db --monitor")
        database.finish("gs_ctl restart", {primary: database.own(
            self.lab, primary, "gs_ctl", "restart", "-D", database.DATADIR, "-M", "primary",
            *options)}, LONG_S)
        self.stage.wait(lambda: self.lab.attribute(primary, "master-db") == "1000", LONG_S,
                        "Pacemaker knows the primary again")
        self.run_on(primary, "sh", "-ec", "pcs resource manage db --monitor; gaussha resume")
        self.stage.wait_whole(LONG_S)
        return int(database.sql(self.lab, primary, "select working_version_num()"))

    def commit(self):
        self.upgrade("--commit")

    def commit_and_restart_by_hand(self, old, new):
        """The commit removes the old number.  If it is there all the same, as after a commit by
        0.6.0, the monitor removes it, and check reports a server that has started with it."""
        def has_old_number(node):
            return str(old) in self.own(node, f"cat {OPTS} {OM_VERSION}").replace(".", "")
        primary = self.stage.need_primary()
        as_gs_om = f"printf '%s\\n' 5.0.3 {old / 1000:.3f} 0123abcd >{OM_VERSION}"
        for node in self.stage.names:
            self.own(node, f"grep {old} {OPTS}; {as_gs_om}")
        self.commit()
        self.assertEqual(list(filter(has_old_number, self.stage.names)), [])
        self.assertEqual(self.restart_by_hand(primary), new)

        self.own(primary, as_gs_om)
        self.assertEqual(self.restart_by_hand(primary, "-o", f"-u {old}"), old)
        self.stage.wait(lambda: not has_old_number(primary), LONG_S, "the monitor has tidied up")
        self.assertIn(f"works with the old number {old}", self.findings())
        self.run_on(primary, "gaussha", "restart", "db", "--all", "--timeout", str(LONG_S))
        self.assert_servers(new, 0, True)
        self.assertNotIn("old number", self.findings())

    def boot_node(self, node):
        self.stage.power_on(node, timeout=LONG_S)

    def apply_with_power_cut(self, line, is_due=lambda: True):
        """Cuts the primary's power after this line of output.  The command runs on the node
        that is the primary at first, and ends with the cut."""
        with self.lab.popen(self.stage.need_primary(), *UPGRADE, "--apply") as child:
            try:
                if not any(line in printed for printed in child.stdout):
                    self.fail(f"the command has ended early: {child.stderr.read()}")
                self.stage.wait(is_due, LONG_S, "the power cut is due")
                fault = self.stage.power_off()
                self.assertNotEqual(child.wait(LONG_S), 0)
            finally:
                child.kill()
        self.boot_node(fault.old)
