# SPDX-License-Identifier: GPL-2.0-or-later
"""The packages refuse an upgrade whose new defaults would cut off applications."""
import os
import subprocess

import pytest

from tests import CHECKOUT

pytestmark = [pytest.mark.quick, pytest.mark.skipif(os.geteuid() != 0, reason="mounts the CIB")]

CIB = """<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config/><nodes/><resources><clone id="db-clone">
<primitive id="db" class="ocf" provider="gaussha" type="opengauss">
<instance_attributes id="set">{}</instance_attributes></primitive></clone></resources>
<constraints/></configuration><status/></cib>"""
NODE = 'mount --bind "$PWD" /var/lib/pacemaker && PATH=$PWD:$PATH exec sh "$0" upgrade'


@pytest.mark.parametrize("installed, parameters, is_refused", [
    ("0.8.0", {}, True),
    ("0.8.0", {"replication_access": "nodes"}, True),
    ("0.8.0", {"local_access": ""}, True),
    ("0.8.0", {"local_access": "all"}, True),
    ("0.8.0", {"local_access": "all", "replication_access": "all"}, False),
    ("0.8.0", {"local_access": "vip"}, False),
    ("0.8.0", None, False),
    ("0.9.0", {}, False),
    ("0.10.0", {}, False)])
def test_an_upgrade_needs_a_choice(tmp_path, installed, parameters, is_refused):
    (tmp_path / "gaussha").write_text(f"#!/bin/sh\necho gaussha {installed}\n")
    (tmp_path / "gaussha").chmod(0o755)
    if parameters is not None:
        (tmp_path / "cib").mkdir()
        (tmp_path / "cib/cib.xml").write_text(CIB.format("".join(
            f'<nvpair id="{name}" name="{name}" value="{value}"/>' for name, value in parameters.items())))
    done = subprocess.run(["unshare", "--mount", "sh", "-c", NODE, f"{CHECKOUT}/packaging/debian/gaussha.preinst"],
                          cwd=tmp_path, text=True, capture_output=True, timeout=60, check=False)
    assert (done.returncode, "pcs resource update db local_access=" in done.stderr) == (is_refused, is_refused)
