# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster whose nodes have packages of different releases, put there by dpkg
with the packages' own scripts."""
import concurrent.futures
import glob

from tests.harness import database
from tests.harness.stage import CHECKOUT, Fault, Stage, now_ms

# A node's /usr and /lib are the host's and read-only.  Here they become its own,
# and without the policy that keeps a package from starting anything.  man-db is told
# not to rebuild its index after each package, which can take minutes.
OPEN_USR = """
mkdir -p /run/usr && mount -t tmpfs tmpfs /run/usr && mkdir /run/usr/upper /run/usr/work
mount -t overlay overlay -o lowerdir=/usr,upperdir=/run/usr/upper,workdir=/run/usr/work /usr
rm -f /usr/sbin/policy-rc.d /var/lib/man-db/auto-update
"""


def releases():
    """The versions of tests/unit/compat/releases, the oldest first."""
    with open(f"{CHECKOUT}/tests/unit/compat/releases", encoding="utf-8") as file:
        return [line.split()[0] for line in file if not line.startswith("#")]


def read_version():
    with open(f"{CHECKOUT}/VERSION", encoding="utf-8") as file:
        return file.read().strip()


CURRENT, FORMER = read_version(), releases()[-1]


def package(version):
    """The file that `make lab`, or tests/unit/compat/build, has made."""
    top = "build" if version == CURRENT else f"build/released/{version}"
    found, = glob.glob(f"{CHECKOUT}/{top}/deb/gaussha_{version}_*.deb")
    return found


class Mixed(Stage):
    """Its nodes begin with an earlier release."""

    fence, more = True, {}      # of Lab.up()

    def __init__(self, name=None, nodes=3, version=FORMER):
        self.begun_with = version
        super().__init__(name, nodes)
        self.versions = {}

    def released_root(self):
        return f"{CHECKOUT}/build/released/{self.begun_with}/root"

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=1000, fence=self.fence, wait=False,
                    root=self.released_root(), **self.more)

    def make_database(self):
        super().make_database()
        for node in self.names:
            self.lab.exec_(node, "rm", "-f", database.LISTED, check=True)
        database.everywhere(self.lab, self.names, "gs_guc set", "gs_guc", "set", "-D",
                            database.DATADIR, "-c", "synchronous_commit=on")

    def set_up(self, changing=None):
        """Only the changing nodes, by default all, can get another release."""
        super().set_up()
        self.versions = dict.fromkeys(self.names, self.begun_with)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(self.open, changing or self.names))
        self.wait_whole()

    def open(self, node):
        """Its programs can be replaced from now on, until its power is cut."""
        self.lab.exec_(node, "sh", "-euc", OPEN_USR, check=True)
        self.install(node, self.versions.get(node, self.begun_with))

    def install(self, node, version):
        """What dpkg said; a node does not see the checkout wherever that lies."""
        with open(package(version), "rb") as file:
            self.lab.popen(node, "sh", "-c", "cat >/run/gaussha.deb", stdin=file).communicate()
        said = self.dpkg(node, "-i", "/run/gaussha.deb")
        self.versions[node] = version
        return said

    def dpkg(self, node, *words):
        """What it said; a failure to start a daemon is one."""
        done = self.lab.exec_(node, "dpkg", *words, timeout=120, check=True)
        return done.stdout + done.stderr

    def switch_on(self, node):
        """With the release that it had: what was installed was in memory."""
        self.lab.power_on(node, services=False)
        self.open(node)
        self.lab.start_services([node])

    def told_versions(self, node):
        """{node: version}, as the keeper of one node has heard it; None unless all
        of them have one active view."""
        database = self.keeper(node)
        if not database:
            return None
        view = database["view"]
        if not view["active"] or len(view["group"]) != self.count:
            return None
        return {one.get("name"): one.get("version") for one in database["nodes"]
                if one["presence"] == "heard"}

    def wait_one_view(self):
        """All keepers hear each other, whatever their releases are."""
        for node in self.names:
            self.wait(lambda node=node: self.told_versions(node) == self.versions, 30,
                      f"the keeper of {node} has all of {self.versions} in its view")

    def quietly(self, name, deed):
        """What nobody should notice, as a fault to be judged."""
        primary, begun = self.need_primary(), now_ms()
        deed()
        self.wait_whole()
        self.wait_answer(now_ms(), 30)
        return Fault(name, begun, now_ms(), primary, self.need_primary())
