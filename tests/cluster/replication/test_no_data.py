# SPDX-License-Identifier: GPL-2.0-or-later
"""A node loses its data directory while clients write."""
import pytest

from tests.harness import database
from tests.harness.lossless import Lossless

pytestmark = pytest.mark.rotating

DATADIR = database.DATADIR
OWN_RULE = "# of this node only"


class NoData(Lossless):

    def on(self, node, script, check=True):
        done = self.lab.exec_(node, "sh", "-c", script, check=check)
        return done.stdout + done.stderr

    def delete(self, node, more="true"):
        """Its server makes new files meanwhile, so once may not be enough."""
        self.on(node, f"until rm -rf {DATADIR}; do :; done; {more}")

    def wait_failure(self, words):
        self.lab.wait_until(lambda: words in self.on("n1", "crm_mon -1"), 90,
                            f"crm_mon says '{words}'", 0.25)


class Deleted(NoData):
    def test_a_standby_whose_directory_was_deleted_is_built_anew(self):
        node = self.standbys[0]
        self.on(node, f"echo '{OWN_RULE}' >>{DATADIR}/pg_hba.conf")
        self.lab.wait_until(
            lambda: OWN_RULE in self.on(node, "cat /var/lib/gaussha/db.pg_hba.conf", False),
            30, "the node remembers its own rule", 0.25)
        name = self.on(node, f"grep ^application_name {DATADIR}/postgresql.conf")
        self.delete(node)
        self.stage.wait(lambda: not self.stage.is_whole(), 30, f"{node} has no database")
        self.stage.wait_whole()
        self.assertIn(OWN_RULE, self.on(node, f"cat {DATADIR}/pg_hba.conf"))
        self.assertEqual(self.on(node, f"grep ^application_name {DATADIR}/postgresql.conf"), name)
        self.assertEqual(self.stage.need_primary(), self.primary)

    def test_a_primary_whose_directory_was_deleted_is_replaced_then_built(self):
        self.delete(self.primary)
        self.stage.wait(lambda: self.stage.served() not in (None, self.primary), 60,
                        "another node serves")
        self.stage.wait_whole()
        self.assertNotEqual(self.stage.need_primary(), self.primary)

    @pytest.mark.release
    def test_large_settings_reach_a_new_node_and_larger_ones_are_refused(self):
        node, hba = self.standbys[0], f"{DATADIR}/pg_hba.conf"
        rules = "".join(f"host accounts_{n:04} reporting_user_{n:04} 172.20.{n // 250}.{n % 250}/32"
                        "            sha256\n" for n in range(2000))
        self.lab.exec_(self.primary, "sh", "-c", f"cat >>{hba}", stdin=rules, check=True)
        self.lab.wait_until(lambda: rules in self.on(
            self.primary, "cat /var/lib/gaussha/db.pg_hba.conf"), 30, "the rules are stored", 0.25)
        self.on(self.primary, f"yes '# padding' | head -n 110000 >>{hba}")
        self.assertIn("pg_hba.conf exceeds GaussHA's limit of 1024 kB",
                      self.on(self.primary, "gaussha check --local", False))
        self.on("n1", f"pcs node standby {node} --wait=60")
        self.delete(node, "cd /var/lib/gaussha && rm -f db.last-run db.owner db.*.conf")
        self.on("n1", f"pcs node unstandby {node}")
        self.wait_failure("the primary's pg_hba.conf exceeds the limit of 1024 kB")
        self.lab.exec_(self.primary, "sed", "-i", "/^# padding/d", hba, user=database.OWNER,
                       check=True)
        self.on("n1", "pcs resource cleanup db")
        self.stage.wait_whole()
        self.assertIn(rules, self.on(node, f"cat {hba}"))


@pytest.mark.release
class Replaced(NoData):
    """Has its own lab, because the data directory stays a mount point."""

    def test_nothing_is_built_over_files_of_others_or_on_another_disk(self):
        node = self.standbys[0]
        self.delete(node, f"mkdir {DATADIR} && touch {DATADIR}/dump.sql")
        self.wait_failure("dump.sql")
        self.assertEqual(self.on(node, f"ls {DATADIR}"), "dump.sql\n")
        self.on(node, f"rm {DATADIR}/dump.sql; mount -t tmpfs none {DATADIR}")
        self.on("n1", "pcs resource cleanup db")
        self.wait_failure("gaussha rebuild")
        self.assertEqual(self.on(node, f"ls {DATADIR}"), "")
        self.assertIn("gaussha rebuild", self.on(node, "gaussha check --local", False))
        self.on(node, f"gaussha rebuild {node}")
        self.stage.wait_whole()
        self.assertIn("PG_VERSION", self.on(node, f"ls {DATADIR}"))
