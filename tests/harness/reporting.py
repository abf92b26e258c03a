# SPDX-License-Identifier: GPL-2.0-or-later
"""Cases of test_standbys.py: gaussha report."""
import base64
import io
import json
import tarfile
import xml.etree.ElementTree

from tests.harness import database

FENCE_SECRET, SQL_SECRET, ROOTS_SECRET = "Fence-4711", "Sql@4711x", "only-root-reads-this"
# A resource that Pacemaker does not start.
DEVICE = f"""<primitive id="spare" class="ocf" provider="pacemaker" type="Dummy">
<meta_attributes id="spare-m"><nvpair id="spare-r" name="target-role" value="Stopped"/></meta_attributes>
<instance_attributes id="spare-i"><nvpair id="spare-p" value="{FENCE_SECRET}" name="passwd"/>
</instance_attributes></primitive>"""


class Reporting:
    def report(self, node, *words):
        """What the command printed, and the archive's files as {"n1/cib.xml": text}."""
        out = self.lab.exec_(node, "gaussha", "report", *words, timeout=120, check=True).stdout
        path = out.split()[-1]
        self.assertEqual(self.lab.exec_(node, "stat", "-c", "%a %U", path).stdout, "600 root\n")
        packed = base64.b64decode(self.lab.exec_(node, "base64", path, check=True).stdout)
        self.lab.exec_(node, "rm", path, check=True)
        self.assertEqual(self.lab.exec_(node, "find", "/var/tmp", "/run", "-maxdepth", "1",
                                        "-name", "*gaussha-collect*").stdout, "")
        with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
            return out, {one.name.partition("/")[2]: archive.extractfile(one).read().decode(
                errors="replace") for one in archive if one.isfile()}

    def plant_secrets(self):
        self.lab.exec_("n1", "cibadmin", "--create", "--scope", "resources", "--xml-pipe",
                       stdin=DEVICE, check=True)
        self.addCleanup(self.lab.exec_, "n1", "cibadmin", "--delete", "--xml-text",
                        '<primitive id="spare"/>')
        self.client(f"create user 4711 password\n'{SQL_SECRET}'")
        logs = database.sql(self.lab, "n2", "show log_directory")
        self.lab.exec_("n2", "sh", "-ec", f"""
            logger -t pacemaker-fenced 'stderr: ipmitool -P {FENCE_SECRET} failed'
            cd {database.DATADIR}; mkdir -p {logs}; cd {logs}
            echo {ROOTS_SECRET} >roots.log; chmod 600 roots.log; ln -s roots.log link.log
            echo '2001-01-01 00:00:00 long ago' >large.log
            head -c 300000 /dev/urandom | base64 | sed "s/^/$(date '+%F %T') /" >>large.log
            echo 'last line' >>large.log; chown {database.OWNER} large.log""", check=True)

    def test_f_report_has_all_nodes_and_no_secret(self):
        self.plant_secrets()
        out, files = self.report("n1", "--since", "1h")
        self.assertIn("Nodes: n1 n2 n3\n", out)
        for node in self.stage.names:
            self.assertEqual(json.loads(files[f"{node}/status.json"])["databases"][0]["name"], "db")
            xml.etree.ElementTree.fromstring(files[f"{node}/cib.xml"])
            for name, word in (("messages", "gausshad"), ("corosync.log", "TOTEM"),
                               ("pacemaker.log", "pacemaker-controld"), ("history.txt", "TERM"),
                               ("check.txt", "\n"), ("corosync.conf", "nodelist"),
                               ("db-postgresql.conf", "replconninfo1")):
                self.assertIn(word, files.get(f"{node}/{name}", ""), files.get(f"{node}/notes.txt"))
        self.assertTrue(any(name.startswith("n2/gaussha-gs_ctl-") for name in files))
        self.assertIn("ipmitool -P ****", files["n2/messages"])
        self.assertTrue(any("create user 4711 password [removed]" in text for name, text
                            in files.items() if name.startswith(f"{self.primary}/db-")))
        self.assertTrue(files["n2/db-large.log"].endswith("last line\n"))
        self.assertIn("roots.log: Permission denied", files["n2/notes.txt"])
        for word in (FENCE_SECRET, SQL_SECRET, ROOTS_SECRET, "long ago"):
            self.assertEqual([name for name, text in files.items() if word in text], [], word)

    def test_g_report_names_missing_nodes_and_needs_no_cluster(self):
        down = self.standbys[0]
        self.addCleanup(self.lab.start_services, [down], "pacemaker")
        for service in ("pacemaker", "corosync", "gausshad"):
            self.lab.exec_(down, "systemctl", "stop", service, check=True)
        version = f"{database.DATADIR}/PG_VERSION"
        self.lab.exec_(down, "mv", version, f"{version}.away", check=True)
        self.addCleanup(self.lab.exec_, down, "mv", f"{version}.away", version, check=True)
        out, files = self.report(down)
        self.assertIn(f"Nodes: {down}\n", out)
        self.assertIn(f"Missing: {self.primary}: not asked", out)
        self.assertIn("replconninfo1", files[f"{down}/db-postgresql.conf"])
        self.assertIn("gausshad", files[f"{down}/messages"])
        out, files = self.report(self.primary, "--since", "1m")
        self.assertIn(f"Missing: {down}: no answer", files["summary.txt"])
        self.assertIn(f"{self.standbys[1]}/status.txt", files)
