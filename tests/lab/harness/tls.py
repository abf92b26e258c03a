# SPDX-License-Identifier: GPL-2.0-or-later
"""Uses TLS as doc/clients.md says, and looks at the WAL stream."""
import subprocess
import uuid

from tests.harness import database
from tests.lab.cluster import VIP

DIRECTORY = "/etc/gaussha/tls/db"
CLIENTS_COPY = "/etc/db-ca.crt"
VERIFIED = f"sslmode=verify-full sslrootcert={CLIENTS_COPY}"
COMMAND_S = 600
# Prints whether a packet of the port has the text, when its input ends.
LISTENER = """import select, socket, sys
port, text, seen = int(sys.argv[1]).to_bytes(2, "big"), sys.argv[2].encode(), []
packets = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(0x800))
packets.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 24)
print("listens", flush=True)
while packets in select.select([packets, sys.stdin], [], [])[0]:
    packet = packets.recv(1 << 17)
    if packet[9] == socket.IPPROTO_TCP and packet[20:22] == port:
        seen.append(text in packet)
print("no WAL" if not seen else "plain" if any(seen) else "encrypted")
"""


def command(stage, node, *words):
    done = stage.lab.exec_(node, "gaussha", "tls", *words, "--apply", "--yes", timeout=COMMAND_S)
    print(done.stdout + done.stderr, flush=True)
    return done


def trust(stage, path=f"{DIRECTORY}/ca.crt", node="n1"):
    """Gives the client a copy of the authority."""
    stage.lab.exec_("client", "install", "-m", "600", "/dev/stdin", CLIENTS_COPY, check=True,
                    stdin=stage.lab.exec_(node, "cat", path, check=True).stdout)


def login(stage, parameters=VERIFIED, host=VIP):
    """Returns the error, or ""."""
    done = stage.lab.exec_("client", "psql", "-X", f"{database.conninfo(host)} {parameters}", "-c", "select 1")
    return done.stderr if done.returncode else ""


def wal_stream(stage):
    """Returns "plain" or "encrypted", by the packets that bring a new table to a standby."""
    primary = stage.need_primary()
    standby = next(node for node in stage.names if node != primary)
    name = f"t{uuid.uuid4().hex}"
    with stage.lab.popen(standby, "python3", "-c", LISTENER, database.PORT + 1, name,
                         stdin=subprocess.PIPE) as listener:
        listener.stdout.readline()
        database.sql(stage.lab, primary, f"create table {name} (n int)")
        stage.wait(lambda: database.sql(stage.lab, standby, f"select 1 from pg_class where relname = '{name}'"),
                   60, f"{standby} has the table")
        return listener.communicate(timeout=60)[0].strip()
