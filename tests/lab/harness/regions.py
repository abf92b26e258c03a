# SPDX-License-Identifier: GPL-2.0-or-later
"""Two clusters in one lab, each with its own database and address, and a client that
tries both addresses."""
import contextlib
import subprocess
import time
from unittest import mock

from tests.harness import database, pairs, saved
from tests.harness.stage import Fault, LabError, Stage, VIP, now_ms
from tests.lab.cluster import address

VIPS = {"north": VIP, "south": VIP.rsplit(".", 1)[0] + ".101"}
KEY, MARK = "/etc/corosync/gaussha-region.key", "/var/lib/gaussha/db.signed"


class Regions(Stage):
    """north is n1 and the next ones, south the rest."""

    def __init__(self, name=None, nodes=4):
        super().__init__(name, nodes)
        half = nodes // 2
        self.nodes = {"north": self.names[:half], "south": self.names[half:]}
        self.hosts = ",".join(VIPS.values())

    @staticmethod
    def other(region):
        return "south" if region == "north" else "north"

    def set_up(self, **lab):
        """Two clusters that know nothing of each other."""
        self.lab.down()
        self.lab.up(self.count, fence=True, first_region=len(self.nodes["north"]), **lab)
        database.make(self.lab, self.nodes["north"])
        # From another gs_initdb, so that the system identifiers differ.
        with mock.patch.object(database, "pristine",
                               return_value=database.pristine(self.lab).with_suffix(".south")):
            database.make(self.lab, self.nodes["south"])
        for region, nodes in self.nodes.items():
            self.wait(lambda nodes=nodes: len(self.lab.online(nodes[0])) == len(nodes), 60,
                      f"{region} is online")
            # A pair goes on with one node.
            more = ["sync_least=0"] if len(nodes) == 2 else []
            saved.configure(self.lab, nodes[0], [
                [word.replace(VIP, VIPS[region]) for word in argv]
                for argv in pairs.with_parameters(self.taught("resources"), *more)])
        for region in self.nodes:
            self.wait(lambda region=region: self.is_protected(region), 90,
                      f"{region} has a primary and could fail over")

    def parameter(self, **more):
        """The value of regions; more: further nodes of a region."""
        return " ".join(f"{region}={','.join(map(address, nodes + more.get(region, [])))}"
                        for region, nodes in self.nodes.items())

    def update(self, region, setting):
        self.lab.exec_(self.live(region), "pcs", "resource", "update", "db", setting, check=True)

    def make_key(self, node):
        """Returns the node's key, in base64."""
        return self.lab.exec_(node, "sh", "-ec", f"[ -e {KEY} ] || corosync-keygen -k {KEY} >&2; "
                              f"base64 {KEY}", check=True).stdout

    def copy_key(self, node, key):
        self.lab.exec_(node, "sh", "-ec", f"umask 277; base64 -d >{KEY}.new; mv {KEY}.new {KEY}",
                       stdin=key, check=True)

    def wait_signed(self):
        self.wait(lambda: all(self.lab.exec_(node, "test", "-e", MARK).returncode == 0
                              for node in self.names), 40, "each node requires signatures")

    def introduce(self, signed=True):
        if signed:
            key = self.make_key(self.names[0])
            for node in self.names[1:]:
                self.copy_key(node, key)
        for region in self.nodes:
            self.update(region, f"regions={self.parameter()}")
        self.wait(lambda: all(self.keeper(node).get("region", {}).get("other_answers")
                              for node in self.names), 40, "each node hears the other region")
        if signed:
            self.wait_signed()

    # Looking.

    def live(self, region):
        for node in filter(self.lab.is_on, self.nodes[region]):
            return node
        raise LabError(f"no node of {region} is on")

    def gaussha(self, region, *words, timeout=300):
        return self.lab.exec_(self.live(region), "gaussha", *words, timeout=timeout)

    def region(self, region):
        if not any(map(self.lab.is_on, self.nodes[region])):
            return {}
        return self.keeper(self.live(region)).get("region", {})

    def warnings(self, node):
        return "\n".join(f"{'fault' if one.get('fault') else 'warning'}: {one['sentence']}"
                         for one in self.keeper(node).get("region", {}).get("warnings", []))

    def roles(self, region):
        """Of the nodes whose servers answer; "" for a standby that does not stream."""
        return {node["name"]: node["role"] if node["receiving"] or node["role"] == "Primary" else ""
                for node in self.keeper(self.live(region)).get("nodes", [])
                if node["presence"] == "heard" and node["answered"]}

    def is_protected(self, region):
        """A primary, and all other nodes stream from it and could replace it."""
        status = self.keeper(self.live(region))
        wanted = ["Primary"] + ["Standby"] * (len(self.nodes[region]) - 1)
        return (sorted(self.roles(region).values()) == wanted and bool(status)
                and [len(rule["groups"]) for rule in status["record"]["rules"]] == [1])

    def is_following(self, region):
        """One leader, and all other nodes that are on are its cascades."""
        state, roles = self.region(region), self.roles(region)
        wanted = {node: "Standby" if node == state.get("head") else "Cascade Standby"
                  for node in self.nodes[region] if self.lab.is_on(node)}
        return (state.get("stance") == "follows" and roles == wanted
                and "Standby" in roles.values() and state.get("lag_ms", 9999) < 3000)

    def knows_the_other(self, region):
        """News of the other region takes up to 4 s."""
        known, real = self.region(region), self.region(self.other(region))
        return "lag_ms" in known and all(
            key in real and known["other"].get(key) == real[key]
            for key in ("stance", "head", "streaming"))

    def wait_pair(self, leading, timeout=180):
        self.wait(lambda: self.is_protected(leading) and self.is_following(self.other(leading))
                  and all(map(self.knows_the_other, self.nodes)),
                  timeout, f"{leading} leads, the other region follows, and both know it")

    def leading(self):
        for region in self.nodes:
            if self.region(region).get("leads"):
                return region
        raise LabError("no region leads")

    def writers(self, region=None):
        """The nodes that acknowledge a commit now."""
        found = []
        for node in filter(self.lab.is_on, self.nodes.get(region, self.names)):
            try:
                if database.sql(self.lab, node, "select pg_is_in_recovery()", timeout=3) == "f":
                    database.sql(self.lab, node, "create table if not exists probe (a int)",
                                 "insert into probe values (1)", timeout=3)
                    found.append(node)
            except LabError:
                pass
        return found

    # Faults and commands.

    def command(self, region, verb):
        said = self.gaussha(region, "region", verb, "--yes", "--timeout", "120")
        if said.returncode != 0:
            raise LabError(f"gaussha region {verb}: {said.stdout}{said.stderr}")
        return " ".join(said.stdout.split())

    def answered(self, name, begun_ms):
        self.wait_answer(now_ms(), 60)
        return Fault(name, begun_ms, now_ms(), "", "")

    def verdict(self, fault):
        return self.judge(fault, VIPS[self.leading()])

    @contextlib.contextmanager
    def posting(self, region, notice):
        """Meanwhile the region's servers show this notice, nearly always as the newest."""
        posters = [self.lab.popen(node, "psql", "-Xq", "-o", "/dev/null", "-h", database.SOCKETS,
                                  "-p", database.PORT + 1, "-d", "postgres", user=database.OWNER,
                                  stdin=subprocess.PIPE) for node in self.nodes[region]]
        try:
            for poster in posters:
                poster.stdin.write(f"select 'gaussha-region {notice}' \\watch 0.05\n")
                poster.stdin.flush()
            yield
        finally:
            for poster in posters:
                poster.kill()
                poster.communicate()

    def cut(self):
        self.lab.split(*self.nodes.values())

    def off(self, region):
        for node in self.nodes[region]:
            self.lab.power_off(node)

    def boot(self, *regions):
        nodes = [node for region in regions for node in self.nodes[region]
                 if not self.lab.is_on(node)]
        self.lab.power_on_together(nodes)

    def never(self, happens, seconds, what):
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            if happens():
                raise LabError(what)
            time.sleep(0.2)
