# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of gaussha backup share.  The lab has no timers, so a test runs the command of
gaussha-backup.service, and moves the times in Pacemaker's properties instead of waiting."""
import json
import re
import time

from tests.harness import database
from tests.harness.kept import Kept

STORAGE = "/run/lab/storage"
CONFIG, RESULT = "gaussha-backup-config-db", "gaussha-backup-result-db"
BACKUP_S = 400
TIMER = "$(sed -n 's/^ExecStart=//p' /usr/lib/systemd/system/gaussha-backup.service)"


class Backing(Kept):
    """Questions go to the node self.other."""
    other = None

    def shell(self, node, command, check=True):
        done = self.lab.exec_(node, "sh", "-ec", command, timeout=BACKUP_S)
        print(f"{node}# {command}\n{done.stdout}{done.stderr}", flush=True)
        self.assertEqual(done.returncode == 0, check)
        return done.stdout + done.stderr

    def own(self, node, command):
        return self.lab.exec_(node, "env", *database.ENVIRONMENT, "sh", "-ec", command,
                              user=database.OWNER, timeout=BACKUP_S, check=True).stdout

    def listed(self):
        return json.loads(self.shell(self.other, "gaussha backup list --json"))

    def good(self):
        return [one["id"] for one in self.listed()["backups"] if one["status"] == "OK"]

    def tick(self):
        """All timers elapse at once."""
        children = [self.lab.popen(node, "sh", "-c", TIMER)
                    for node in self.stage.names if self.lab.is_on(node)]
        said = "".join("".join(child.communicate(timeout=BACKUP_S)) for child in children)
        print(said, flush=True)
        return re.findall(r"^Backup \w+ of db is made on (\w+)", said, re.M)

    def set_word(self, name, word, value):
        where = f"crm_attribute --type crm_config --name {name}"
        old = self.shell(self.other, f"{where} --query --quiet").strip()
        new = re.sub(rf"\b{word}=\d+", f"{word}={int(value)}", old)
        self.lab.exec_(self.other, *where.split(), "--update", new, check=True)

    def make_due(self):
        newest = max(one["started"] for one in self.listed()["backups"])
        self.stage.wait(lambda: time.time() > newest + 1, 5, "a second has passed")
        self.set_word(CONFIG, "since", newest + 1)

    def await_findings(self, *wanted):
        found = {}

        def agrees():
            found.clear()
            found.update({one["id"]: one["sentence"]
                          for one in self.stage.keeper(self.other)["findings"]
                          if one["id"].startswith("backup_")})
            return set(found) == set(wanted)
        self.stage.wait(agrees, 90, f"the findings are {wanted}")
        return " ".join(found.values())

    def await_chosen(self, chosen):
        """Until the keepers know of a standby that streams, the primary is the chosen node."""
        self.stage.wait(lambda: all(
            ("here" in self.lab.exec_(node, "gaussha", "run", "--on", "any", "--", "echo", "here")
             .stdout.splitlines()) == (node == chosen) for node in self.left()),
            BACKUP_S, f"{chosen} is chosen")

    def await_proof(self, older, passed=True):
        """Runs the timers until a backup that is not among these ids has a verdict; returns it."""
        newest = {}

        def has_verdict():
            self.tick()
            newest.clear()
            newest.update(self.listed()["backups"][-1])
            return newest["id"] not in older and "proof" in newest
        self.stage.wait(has_verdict, BACKUP_S, "a new backup has a verdict")
        self.assertEqual(newest["proof"]["passed"], passed, newest)
        return newest
