# SPDX-License-Identifier: GPL-2.0-or-later
"""What the processes may do that read packets from the network."""
import re

WANTED = ("Uid", "Gid", "Groups", "CapPrm", "CapEff", "CapBnd")


def of_readers(lab, node, port):
    """Of each process that has the UDP port open, as in /proc/PID/status."""
    listed = lab.exec_(node, "ss", "-Hulpn", "sport", "=", f":{port}", check=True).stdout
    found = []
    for pid in sorted(set(re.findall(r"pid=(\d+)", listed))):
        status = lab.exec_(node, "cat", f"/proc/{pid}/status", check=True).stdout
        rows = dict(line.split(":", 1) for line in status.splitlines())
        found.append({name: rows[name].split() for name in WANTED})
    return found


def of_user(lab, node, capabilities):
    """The same, of one that is the packages' user and may no more than that."""
    uid, gid = (lab.exec_(node, "id", option, "gaussha", check=True).stdout.strip()
                for option in ("-u", "-g"))
    kept = [f"{capabilities:016x}"]
    return {"Uid": [uid] * 4, "Gid": [gid] * 4, "Groups": [],
            "CapPrm": kept, "CapEff": kept, "CapBnd": kept}
