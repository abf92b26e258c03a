# SPDX-License-Identifier: GPL-2.0-or-later
"""What the lab does in place of a page's command, and why: all of it is here.

A row is (what the command must match, what is run instead, the reason); "" runs
nothing.  A row that no page uses is a mistake, and the test says so.
"""
import re

PASSWORD = "Gauss@1234"
ROWS = (
    (r"^dnf install -y .*\bgaussha\b.*$",
     "systemctl preset gausshad",
     "the lab's nodes have the package's files already; this is what it does "
     "when it is installed"),
    (r"^dnf upgrade .*\bgaussha\b.*$", "systemctl restart gausshad",
     "what an upgrade does; tests/unit/compat upgrades from earlier releases"),
    (r"^dnf remove gaussha$", "systemctl disable --now gausshad",
     "what the removal does; tests/host/packaging removes the package"),
    (r"^mv /opt/openGauss\S* /opt/openGauss\S*$", "",
     "the lab has one version of openGauss, and its directory is a mount point"),
    (r"/mnt/(archive|backup)\b", r"/run/lab/\1",
     "this is the only directory that the lab's nodes share"),
    (r"^(gaussha backup setup) /mnt ", r"echo yes | \1 /run/lab ",
     "the same, and nobody is there to confirm"),
    (r"systemctl show --value --property MainPID gausshad", "pgrep -ox gausshad",
     "the lab's systemctl has no show"),
    (r"^read -rsp .* APP_PASSWORD$", "",
     "nobody is there to type a password"),
    (r"\$APP_PASSWORD\b", PASSWORD,
     "the same"),
    (r"^(gs_initdb .*) -W$", rf"\1 -w {PASSWORD}",
     "the same"),
    (r"^(gsql -h \S+ .*-U app)\b", rf"\1 -W {PASSWORD}",
     "the same"),
    (r"^gaussha prepare$", f"echo {PASSWORD} | gaussha prepare",
     "the same"),
    (r"^(gaussha create .* --apply)$", rf"printf 'yes\\n{PASSWORD}\\n' | \1",
     "the same"),
    (r"^(gaussha (adopt|remove) .*--(apply|undo))$", r"echo yes | \1",
     "the same"),
    (r"(gaussha replace n3 n4 --addr) 10\.99\.0\.14\b", r"\1 '10.99.0.14 10.99.1.14'",
     "the installation by hand has made a cluster with two links"),
    (r"^(gaussha add n4=10\.99\.0\.14) ", r"\1,10.99.1.14 ",
     "the same"),
    (r"^(gaussha (add|replace) .* --apply)$",
     rf"echo {PASSWORD} | \1 --yes --password-file /dev/stdin",
     "there is no terminal"),
    (r"^(gaussha upgrade --(apply|commit|undo))$", r"echo yes | \1",
     "nobody is there to confirm"),
    (r"^(gaussha quorum declare single)$", r"echo yes | \1",
     "nobody is there to confirm"),
    (r"^(gaussha (set|hba|tls|readdress) .* --apply|gaussha stop)$", r"echo yes | \1",
     "nobody is there to confirm"),
    (r"^(pcs host auth .* -u hacluster)$", rf"\1 -p {PASSWORD}",
     "the same"),
)
# A real openGauss brings its own gsql.
ROWS_OF_DOUBLE = (
    (r'(-c "enable_thread_pool=on")', r'\1 -c "password_encryption_type=1"',
     "the clients are PostgreSQL's, which do not know openGauss's digest"),
    (r"(\bhost all app \S+) sha256\b", r"\1 md5",
     "the same"),
    (r"\bgsql (.* )-W (\S+)", r"env PGPASSWORD=\2 gsql \1",
     "the double's gsql is psql, whose -W has no password behind it"),
)


class Substitutions:
    """Applies the rows, and remembers which were needed."""

    def __init__(self, double=True):
        self.rows = ROWS + (ROWS_OF_DOUBLE if double else ())
        self.used = set()

    def of(self, command):
        """The command as the lab runs it; "" for none."""
        for row, (wanted, instead, _) in enumerate(self.rows):
            command, n = re.subn(wanted, instead, command)
            if n:
                self.used.add(row)
        return command

    def unused(self):
        return [row[0] for i, row in enumerate(self.rows) if i not in self.used]
