# SPDX-License-Identifier: GPL-2.0-or-later
"""The guests' network: a bridge in a namespace that has no other interface."""
import subprocess

NET, GATEWAY, VIP = "10.99.0.0/24", "10.99.0.1", "10.99.0.100"
NODES = ("n1", "n2")


def address(node):
    return f"10.99.0.{10 + int(node[1:])}"


def mac(node):
    return f"52:54:00:00:00:{int(node[1:]):02x}"


def build():
    """Call it in a new namespace, where this process becomes the gateway and the client."""
    # Without an address of its own a bridge takes that of one of its ports.
    commands = ["link set lo up", "link add switch address 52:54:00:00:01:00 type bridge",
                f"address add {GATEWAY}/24 dev switch", "link set switch up"]
    for node in NODES:
        commands += [f"tuntap add {node} mode tap", f"link set {node} master switch up"]
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)
