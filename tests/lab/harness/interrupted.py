# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster made by gaussha create, for the cases that interrupt a command (walk.py)."""
from tests.harness import database, new_hosts
from tests.harness.created import Saved
from tests.harness.new_hosts import SECRET_FILE
from tests.harness.stage import Stage
from tests.harness.walk import Walk
from tests.lab.cluster import VIP, Lab, LabError

LONG_S = 300
CREATE = ("gaussha", "create", "n1", "n2", "n3", "--vip", f"{VIP}/24",
          "--password-file", SECRET_FILE, "--apply", "--yes")


class InterruptedCase:
    """The cases share a cluster where they can.  Mix it into a TestCase, and give each walk a
    way, or set WAY."""
    WAY = None
    NODES, SPARES = 3, 0

    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(Lab().down)
        cls.has_cluster = False

    def setUp(self):
        new_hosts.use_default_sockets(self)

    @classmethod
    def start_hosts(cls, prepared=("n1", "n2", "n3"), count=4):
        cls.stage, cls.has_cluster, cls.lost = Stage(), False, []
        cls.lab = cls.stage.lab
        new_hosts.start(cls.lab, count)
        new_hosts.prepare(cls.lab, prepared)

    @classmethod
    def on(cls, node, line, **options):
        return cls.lab.exec_(node, "sh", "-ec", line, timeout=LONG_S, check=True, **options).stdout

    def own(self, node, line):
        return self.on(node, f"export {' '.join(database.ENVIRONMENT)}; {line}",
                       user=database.OWNER)

    def succeeds(self, node, *words):
        return self.lab.exec_(node, *words).returncode == 0

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements, timeout=LONG_S)

    def boot(self, node):
        """Switches on what is off, also by fencing, and waits until the node has joined."""
        def has_joined():
            self.lab.revive(*{node, *self.stage.names} - set(self.lost))
            return (not self.succeeds(node, "systemctl", "is-enabled", "pacemaker")
                    or node in self.lab.online(node))
        self.wait(has_joined, f"{node} has booted")

    def wait(self, holds, what):
        def holds_now():
            try:
                return holds()
            except LabError:
                return False    # a node or its database is down
        self.stage.wait(holds_now, LONG_S, what)

    def walk(self, node, *words, ready=lambda: None, ways_back=None, way=None, at=None):
        """ready() is what the administrator does after the boot."""
        def boot():
            self.boot(node)
            ready()
        return Walk(self.lab, node, way or self.WAY, boot, ways_back, at).run(*words)

    def share_cluster(self):
        """Writes the row that assert_whole() expects."""
        self.stage.wait_whole(LONG_S)
        self.sql(self.stage.need_primary(), "create table kept as select 'a row'::text as what")
        type(self).has_cluster = True

    def need_cluster(self):
        if not self.has_cluster:
            cls = type(self)
            cls.stage, cls.lost = Saved(self.NODES, self.SPARES), []
            cls.lab = cls.stage.lab
            cls.stage.set_up()
            self.share_cluster()
        self.stage.wait_whole(LONG_S)

    def assert_whole(self):
        self.stage.wait_whole(LONG_S)
        for node in self.stage.names:
            self.wait(lambda node=node: self.sql(node, "select what from kept") == "a row",
                      f"{node} has the row")
        self.assertEqual(self.lab.crashes(), [])

    def lose(self, *nodes):
        self.lost += nodes
        for node in nodes:
            self.lab.power_off(node)
        self.wait(lambda: not set(nodes) & set(self.lab.online("n1")), "they are missed")
