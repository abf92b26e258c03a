# SPDX-License-Identifier: GPL-2.0-or-later
"""The application: build/writer, which writes through the virtual IP from outside the guests."""
import json
import subprocess
import time

from tests.harness.journal import Follower
from tests.cluster.vm import network

PORT, USER, PASSWORD = 15400, "app", "Gauss@1234"
# The client has shown that the database serves once so many more rows are acknowledged.
ROWS = 20


def conninfo(address=network.VIP):
    return f"host={address} port={PORT} user={USER} dbname={USER} password={PASSWORD}"


def is_standby(node):
    """Asks the node's database itself."""
    return subprocess.run(["psql", "-XAt", "-c", "select pg_is_in_recovery()", conninfo(network.address(node))],
                          check=True, text=True, stdout=subprocess.PIPE, timeout=60).stdout == "t\n"


class Client:
    def __init__(self, host, writer, journal, pause_ms):
        self.host, self.writer, self.followed = host, writer, Follower(journal)
        journal.unlink(missing_ok=True)
        subprocess.run([writer, "prepare", "--conninfo", conninfo()], check=True)
        self.process = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", writer, "run", "--conninfo", conninfo(), "--journal", journal,
             "--pause-ms", str(pause_ms * host.slow), "--limit-ms", str(1000 * host.slow)], process_group=0)

    def stop(self):
        self.process.kill()
        self.process.wait()

    def wait_served(self):
        """Waits until rows are acknowledged that were sent after this call."""
        now_ms = time.monotonic() * 1000
        self.host.wait("the client's write is acknowledged", lambda: self.followed.look().newest > now_ms)
        enough = self.followed.acknowledged + ROWS
        self.host.wait("the client continues to write", lambda: self.followed.look().acknowledged >= enough)

    def judge(self):
        """Compares the table with all that the client was told; tests/lab/writer/README.md."""
        done = subprocess.run([self.writer, "judge", "--json", "--conninfo", conninfo(), "--journal",
                               self.followed.path], text=True, stdout=subprocess.PIPE, check=False)
        if done.returncode not in (0, 1):
            done.check_returncode()
        self.host.log("client", done.stdout.strip())
        return json.loads(done.stdout)
