# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster that the README installs: by gaussha create, with watchdogs and no power switch."""
import pathlib
import time
from unittest import mock

from tests import CHECKOUT
from tests.harness import database, new_hosts, saved
from tests.harness.new_hosts import SECRET_FILE
from tests.harness.stage import Stage
from tests.lab.cluster import VIP, LabError

CREATE_S = 900


def client_changes(kind):
    """As doc/install.md says.  kind: hostssl, or host for a database without TLS."""
    return (("-c", "password_encryption_type=1"),
            ("-h", f"{kind} all {database.CLIENT_USER} {database.SERVICE_NET} md5"))


def admit_client(stage):
    """Lets the stage's writer use a database that gaussha create has made."""
    has_tls = database.sql(stage.lab, "n1", "show ssl") == "on"
    for change in client_changes("hostssl" if has_tls else "host"):
        database.reload(stage.lab, stage.names, *change)
    database.make_client_database(stage.lab, stage.need_primary())


class Created(Stage):
    """Use it in a with statement, in which database.sql() finds its sockets."""

    watchdog = True

    def __init__(self, name=None, nodes=3, release=None):
        """release: an earlier one, which tests/unit/compat/build has made."""
        super().__init__(name, nodes)
        self.root = release and f"{CHECKOUT}/build/released/{release}/root"
        self.booted_at = time.monotonic()

    def __enter__(self):
        self.sockets = mock.patch.object(database, "SOCKETS", "/tmp")
        self.sockets.start()
        return self

    def __exit__(self, *_):
        self.sockets.stop()
        super().__exit__()

    def gaussha(self, node, *arguments):
        self.lab.exec_(node, "gaussha", *arguments, "--password-file", SECRET_FILE,
                       timeout=CREATE_S, check=True)

    def set_up(self):
        new_hosts.start(self.lab, self.count, self.root)
        self.create()

    def create(self):
        self.before_create()
        new_hosts.prepare(self.lab, self.names)
        self.gaussha("n1", "create", *self.names, "--vip", f"{VIP}/24", "--apply", "--yes")
        self.after_create()
        self.wait_whole()

    def before_create(self):
        """The hosts have no database."""

    def after_create(self):
        admit_client(self)

    def wait_ready(self):
        """Until the cluster has recovered from the previous fault."""
        self.wait(self.all_standbys_count, 60, "all standbys count")
        self.wait(self.all_have_scores, 60, "every node has a score")
        self.wait_pacemaker_idle("n1")

    def switch_on(self, node):
        self.booted_at = time.monotonic()
        super().switch_on(node)

    def tolerate(self, seconds):
        self.lab.exec_("n1", "gaussha", "tolerate", seconds, "--apply", "--yes", timeout=CREATE_S,
                       check=True)


class Saved(Created):
    """The same cluster after a full stop and a boot.  It is created once for each build and
    number of nodes.  The spares are further hosts, which are not prepared."""

    def __init__(self, nodes=3, spares=0):
        super().__init__(nodes=nodes)
        self.spares = spares

    def set_up(self):
        new_hosts.start(self.lab, self.count + self.spares)
        name = f"created-{self.count}"
        archive = saved.path(name, self.inputs())
        with saved.locked(saved.FOLDER / name):
            if not archive.exists():
                for outdated in saved.FOLDER.glob(f"{name}-*"):
                    outdated.unlink()
                self.create()
                self.stop()
                new_hosts.save_disks(self.lab, self.names, archive)
            new_hosts.restore_disks(self.lab, self.names, archive)
        self.lab.power_on_together(self.names)
        self.wait_whole()
        self.wait_ready()

    def inputs(self):
        here = pathlib.Path(__file__)
        files = [here, pathlib.Path(new_hosts.__file__), pathlib.Path(database.__file__),
                 *sorted(here.parents[1].glob("*.py")),
                 *sorted(pathlib.Path(self.lab.state, "layers").rglob("*"))]
        return ([file.read_bytes() for file in files if file.is_file() and not file.is_symlink()],
                database.pristine(self.lab), self.lab.settings()["system"],
                self.lab.exec_("n1", "sh", "-ec", saved.MAKERS, check=True).stdout)

    def stop(self):
        self.wait_ready()
        self.lab.exec_("n1", "pcs", "cluster", "stop", "--all", timeout=CREATE_S, check=True)
        if crashes := self.lab.crashes():
            raise LabError("; ".join(crashes))
