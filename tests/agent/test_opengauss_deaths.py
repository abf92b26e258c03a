# SPDX-License-Identifier: GPL-2.0-or-later
"""The opengauss agent neither waits for a dump nor destroys it, and ends a hung server."""
import glob
import os
import signal
import socket

import pytest

from tests.agent.opengauss_bed import DEGRADED, NOT_RUNNING, OK, cluster, expect
from tests.harness.one_host import read, wait_for

pytestmark = pytest.mark.rotating


def test_a_crashed_server_keeps_its_dump_and_starts_afterwards(bed):
    n1, _ = cluster(bed, 2)
    crashed = n1.postmaster()
    n1.write(".double/slow_dump", "")
    with socket.create_connection(("127.0.0.1", n1.port), timeout=20) as client:
        n1.await_up()
        n1.kill(signal.SIGSEGV)
        wait_for("the dump begins", lambda: ") t " in read(f"/proc/{crashed}/stat"))
        expect(n1.agent("demote"), OK)
        assert client.recv(1) == b""
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", n1.port))
    expect(n1.monitor(), OK)
    expect(n1.agent("stop"), OK)
    expect(n1.probe(), NOT_RUNNING)
    expect(n1.agent("start"), OK)
    expect(n1.monitor(degraded_tries=1), DEGRADED, f"process {crashed} has written its dump")
    os.unlink(f"{n1.datadir}/.double/slow_dump")
    wait_for("it is a standby", lambda: n1.monitor().code == OK and n1.role() == "Standby")
    assert glob.glob(f"{n1.datadir}/core-gaussdb-{crashed}-*-bbox.lz4")
