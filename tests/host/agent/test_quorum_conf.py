# SPDX-License-Identifier: GPL-2.0-or-later
"""What gaussha quorum makes of corosync.conf, and what corosync says to it.

Needs root, and corosync.  Each case has files, processes and a network of its
own, on which one corosync may run alone.
"""
import os
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick


CLI = os.path.join(CHECKOUT, os.environ.get("CLI", "build/gaussha"))
ENABLE = "gaussha quorum enable --gateway 192.0.2.254"

NODE = """
set -e
mount --make-rprivate /
cd "$1"
mkdir -p etc/uidgid.d state log
head -c 256 /dev/urandom >etc/authkey
chmod 755 corosync systemctl
mount --bind etc /etc/corosync
mount -t tmpfs tmpfs /run
mount -t tmpfs tmpfs /dev/shm
mount -t tmpfs tmpfs /etc/systemd/system
mkdir -p /var/lib/corosync /var/log/corosync
mount --bind state /var/lib/corosync
mount --bind log /var/log/corosync
mount --bind systemctl "$(command -v systemctl)"
[ ! -s corosync ] || mount --bind corosync "$(command -v corosync)"
ip link set lo up
ip addr add 192.0.2.1/24 dev lo
set +e
gaussha() { "$CLI" "$@"; }
. ./script
"""


def conf(quorum, totem="", nodes=2, logging="to_stderr: yes"):
    listed = "".join(f"    node {{\n        name: n{i}\n        nodeid: {i}\n"
                     f"        ring0_addr: 192.0.2.{i}\n    }}\n" for i in range(1, nodes + 1))
    return (f"totem {{\n    version: 2\n    cluster_name: c\n    transport: udpu\n    {totem}\n}}\n"
            f"nodelist {{\n{listed}}}\n"
            f"quorum {{\n    provider: corosync_votequorum\n    {quorum}\n}}\n"
            f"logging {{\n    {logging}\n}}\n")


def on_node(text, script, corosync=""):
    """What script prints, errors included, on a node with that corosync.conf,
    and the corosync.conf that it leaves.  corosync: stands in for the real one."""
    with tempfile.TemporaryDirectory() as path:
        os.mkdir(f"{path}/etc")
        for name, content in (("etc/corosync.conf", text), ("script", script),
                              ("corosync", corosync), ("systemctl", "#!/bin/sh\n")):
            with open(f"{path}/{name}", "w", encoding="utf-8") as file:
                file.write(content)
        done = subprocess.run(
            ["unshare", "--mount", "--net", "--ipc", "--uts", "--pid", "--fork", "--kill-child",
             "--mount-proc", "bash", "-c", NODE, "node", path],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            text=True, timeout=60, check=False, env=dict(os.environ, CLI=CLI))
        with open(f"{path}/etc/corosync.conf", encoding="utf-8") as file:
            return done.stdout, file.read()


class Trial(unittest.TestCase):
    def test_what_is_tried_is_the_new_file(self):
        """The old one is refused, for what enable writes anew."""
        old = conf("device {\n        model: gateway\n        votes: many\n    }")
        said, new = on_node(old, f"corosync -t >/dev/null 2>&1; echo old: $?; {ENABLE}; echo new: $?")
        self.assertRegex(said, r"(?m)^old: [1-9]")
        self.assertRegex(said, r"(?m)^new: 0$")
        self.assertIn("votes: 1\n", new)

    def test_a_file_that_corosync_refuses_is_not_put_in_place(self):
        for verb, old in ((ENABLE, conf("two_node: 1")),
                          ("gaussha quorum disable", conf("device {\n  model: gateway\n }"))):
            # It takes the file that is there, and no other.
            said, new = on_node(old, f"{verb}; echo ended: $?; ls /etc/corosync", corosync=(
                "#!/bin/bash\nwhile getopts c:t word; do [ $word = c ] && file=$OPTARG; done\n"
                "cmp -s /etc/corosync/corosync.conf ${file-/etc/corosync/corosync.conf} ||\n"
                "{ echo 'error   [MAIN  ] not this one'; exit 8; }\n"))
            self.assertIn("does not accept the new corosync.conf: not this one\nended: 1\n", said)
            self.assertNotIn("gaussha", said.partition("ended")[2])
            self.assertEqual(new, old)

    def test_where_corosync_cannot_be_asked_that_is_said(self):
        old = conf("two_node: 1")
        said, new = on_node(old, f"{ENABLE}; echo ended: $?", corosync=(
            "#!/bin/sh\nkill -9 $$\n"))
        self.assertIn("is not installed, because corosync -t could not test it", said)
        self.assertIn("ended: 1", said)
        self.assertEqual(new, old)

    def test_the_cause_of_a_refusal_is_told(self):
        crypto = "crypto_cipher: aes256\n    crypto_hash: sha256"
        said, _ = on_node(conf("two_node: 1", totem=crypto), ENABLE)
        self.assertIn("new corosync.conf: parse error in config: crypto_cipher", said)
        said, _ = on_node(conf("two_node: 1", totem=crypto, logging="to_stderr: no"), ENABLE)
        self.assertIn("corosync -t exited with status", said)


class Declare(unittest.TestCase):
    def test_a_declaration_that_could_not_count_is_refused(self):
        for first, cause in (("true", "has no gateway as its quorum device"),
                             (f"{ENABLE},192.0.2.253", "has several gateways"),
                             (f"{ENABLE} --relay off", "relay, which is off"),
                             ("gaussha quorum enable --gateway 2001:db8::1", "over IPv4 only"),
                             (f"{ENABLE} --relay required", "cluster does not run on this node")):
            said, new = on_node(conf(""), f"{first}; gaussha quorum declare single --yes; echo ended: $?")
            self.assertRegex(said, f"nothing was changed: .*{cause}.*\nended: 1\n")
            self.assertNotRegex(new, "single|required")


class Start(unittest.TestCase):
    def test_corosync_starts_with_what_enable_leaves(self):
        """Its votes are checked only then."""
        said, _ = on_node(conf("expected_votes: 2\n    two_node: 1"), f"""{ENABLE} >/dev/null
            corosync -f >said 2>&1 & pid=$!
            until corosync-quorumtool -s 2>/dev/null | grep ^Expected || ! kill -0 $pid; do
                sleep 0.1
            done
            cat said; kill $pid; wait""")
        self.assertRegex(said, r"(?m)^Expected votes: +2$")
