# SPDX-License-Identifier: GPL-2.0-or-later
"""The programs of tests/lab/applications and PgBouncer on the lab's client, set up as the pages say."""
import bisect
import collections
import contextlib
import pathlib
import re
import subprocess
import tempfile

from tests import CHECKOUT
from tests.harness import database, readme
from tests.harness.stage import now_ms
from tests.lab.cluster import VIP, LabError, address

SOURCES = f"{CHECKOUT}/tests/lab/applications"
JARS = [f"/usr/share/java/{name}.jar" for name in ("postgresql", "HikariCP", "slf4j-api", "slf4j-nop")]
RECOVER_S = 150
# The other nodes know a connection when it is 2 s old.
STEADY_MS = 3000
WINDOW_MS, FORMER_SHARE = 2000, 0.9

Line = collections.namedtuple("Line", "ms worker word text")


def page():
    return pathlib.Path(f"{CHECKOUT}/doc/clients.md").read_text(encoding="utf-8")


def table(marker):
    """The rows below this comment, as lists of cells."""
    lines = page().split(f"<!-- {marker} -->\n")[1].split("\n\n")[0].splitlines()
    return [line.replace("`", "").strip("| ").split(" | ") for line in lines[2:]]


def routes():
    return re.findall(r"<!-- strings: (\w+) -->", page())


def strings(route):
    """The connection string of each driver."""
    return {driver: text for drivers, text in table(f"strings: {route}") for driver in drivers.split(", ")}


def verified(driver, text):
    """The connection string with the parameters of doc/clients.md."""
    more, = (more for drivers, more in table("verified") if driver in drivers.split(", "))
    return text.replace("sslmode=prefer", more) if driver == "JDBC" else f"{text} {more}"


def retried_states():
    return {state for states, _ in table("errors") for state in states.split(", ")}


def query(stage, statement):
    return stage.lab.exec_("client", "psql", "-XAt", database.conninfo(VIP), "-c", statement, check=True).stdout


def create_table(stage):
    query(stage, "drop table if exists requests;" + " ".join(readme.block(page(), "requests")))


def former_rate_at(commits, fault_ms):
    """Returns the first commit after the fault that begins a window with nearly the former
    rate, or None.  The commits are sorted times."""
    def rate(begin_ms, length_ms):
        return (bisect.bisect_left(commits, begin_ms + length_ms) - bisect.bisect_left(commits, begin_ms)) / length_ms
    wanted = FORMER_SHARE * rate(fault_ms - STEADY_MS, STEADY_MS)
    return next((ms for ms in commits if ms > fault_ms and rate(ms, WINDOW_MS) >= wanted), None)


class Application(contextlib.AbstractContextManager):
    def __init__(self, stage, driver, route, workers=2, transaction_s=0.2, *, verifies=False):
        text = verified(driver, strings(route)[driver]) if verifies else strings(route)[driver]
        self.stage, self.name, self.workers = stage, f"{driver}-{route}", workers
        self.log = pathlib.Path(f"{stage.lab.state}/{self.name}.log")
        with self.log.open("w") as file:
            self.child = stage.lab.popen(
                "client", "env", f"PGUSER={database.CLIENT_USER}", f"PGPASSWORD={database.PASSWORD}",
                *self.program(driver), text, workers, transaction_s, stdout=file, stderr=file)

    def __exit__(self, *_):
        self.child.kill()
        self.child.wait()

    @staticmethod
    def program(driver):
        if driver == "JDBC":
            # The optimizing compiler would take the CPU from the nodes.
            return "java", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp", ":".join(JARS), f"{SOURCES}/Shop.java"
        return "/usr/bin/python3", f"{SOURCES}/shop.py", driver

    def lines(self, kind, since_ms=0):
        found = re.findall(rf"(?m)^{kind} (\d+) (\d+) (\S+)(.*)\n", self.log.read_text(errors="replace"))
        return sorted(Line(int(ms), *rest) for ms, *rest in found if int(ms) >= since_ms)

    def wait(self, holds, what):
        try:
            self.stage.wait(holds, RECOVER_S, f"{self.name}: {what}")
        except LabError as error:
            raise LabError(f"{error}\n{self.log.read_text(errors='replace')[-2000:]}") from error

    def wait_commits(self, since_ms, for_ms=1):
        """Waits until every worker has committed for so long, after the last error."""
        def holds():
            first, last = {}, {}
            for line in self.lines("ok", max([since_ms] + [error.ms for error in self.lines("error")])):
                first.setdefault(line.worker, line.ms)
                last[line.worker] = line.ms
            return sum(last[worker] - first[worker] >= for_ms for worker in last) == self.workers
        self.wait(holds, "every worker commits")

    def wait_former_rate(self, fault_ms):
        def found():
            return former_rate_at([line.ms for line in self.lines("ok")], fault_ms)
        self.wait(found, "it commits at its former rate")
        return found()

    def longest_wait_s(self, since_ms):
        """The longest time between two commits of one worker."""
        last, longest = {}, 0
        for line in self.lines("ok"):
            if line.ms >= since_ms:
                longest = max(longest, line.ms - last.get(line.worker, since_ms))
            last[line.worker] = line.ms
        return longest / 1000


def wait_all(applications, for_ms=1):
    begun_ms = now_ms()
    for application in applications:
        application.wait_commits(begun_ms, for_ms)


def lost_keys(stage, applications):
    acknowledged = {line.word for application in applications for line in application.lines("ok")}
    return acknowledged - set(query(stage, "select id from requests").split())


class Pooler(contextlib.AbstractContextManager):
    """A PgBouncer whose administrator's password is on all nodes."""
    PORT, SECRET = 6432, "Pooler@5678"

    def __init__(self, stage, port=PORT):
        self.lab, self.folder = stage.lab, tempfile.TemporaryDirectory()
        self.conninfo = readme.commands(page(), "pooler")[0][-1].replace(str(self.PORT), str(port))
        path = pathlib.Path(self.folder.name)
        (path / "users").write_text(f'"gaussha" "{self.SECRET}"\n"{database.CLIENT_USER}" "{database.PASSWORD}"\n')
        (path / "ini").write_text("\n".join([
            *readme.block(page(), "pgbouncer.ini"), f"listen_port = {port}", f"auth_file = {path}/users",
            "unix_socket_dir =", ""]))
        subprocess.run(["chown", "-R", "nobody", path], check=True)
        self.log = pathlib.Path(f"{self.lab.state}/pgbouncer-{port}.log")
        with self.log.open("w") as log:
            self.child = self.lab.popen("client", "/usr/sbin/pgbouncer", path / "ini", user="nobody",
                                        stdout=log, stderr=log)
        for node in stage.names:
            self.lab.exec_(node, "sh", "-c", "umask 077; cat >>/root/.pgpass", check=True,
                           stdin=f"{address('client')}:{port}:pgbouncer:gaussha:{self.SECRET}\n")
        stage.wait(lambda: self.console("SHOW VERSION").returncode == 0, 30, "PgBouncer listens")

    def __exit__(self, *_):
        self.child.kill()
        self.child.wait()
        self.folder.cleanup()

    def console(self, command):
        return self.lab.exec_("client", "psql", "-XAt", f"{self.conninfo} dbname=pgbouncer password={self.SECRET}",
                              "-c", command)

    def pauses(self):
        """How many pauses have begun."""
        return self.log.read_text().count("PAUSE command issued")
