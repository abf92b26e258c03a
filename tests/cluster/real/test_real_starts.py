# SPDX-License-Identifier: GPL-2.0-or-later
"""A real openGauss starts or fails as the capture says, against which the unit tests check
gauss/settings/setting_table.c."""
import os
import subprocess

import pytest

from tests.lab.double.bed import AS_OWNER, BASE_PORT, ENVIRONMENT
from tests.harness.database import INITDB_S, PASSWORD
from tests.harness.one_host import CHECKOUT, own_host, read
from tests.polling import poll

pytestmark = pytest.mark.real

DATA, LOG, START_S = "/tmp/data", "/tmp/server.log", 60
COMMON = (f"port={BASE_PORT}; listen_addresses='127.0.0.1'; local_bind_address='127.0.0.1'; "
          "enable_thread_pool=on; logging_collector=off; shared_buffers=32MB")


def own(program, *words):
    home = os.environ["GAUSSHOME"]
    variables = dict(ENVIRONMENT, GAUSSHOME=home, LD_LIBRARY_PATH=f"{home}/lib",
                     PATH=f"{home}/bin:/usr/bin:/bin")
    with open(LOG, "ab") as log:
        return subprocess.Popen([*AS_OWNER, program, *words], env=variables, cwd="/",
                                stdin=subprocess.DEVNULL, stdout=log, stderr=log)


def commits():
    return own("timeout", "10", "gsql", "-p", str(BASE_PORT), "-d", "postgres", "-c",
               "create table t (n int); drop table t").wait() == 0


def outcome(defaults, settings):
    with open(f"{DATA}/postgresql.conf", "w", encoding="utf-8") as file:
        print(defaults, *f"{COMMON}; {settings}".split("; "), sep="\n", file=file)
    os.truncate(LOG, 0)
    server = own("gaussdb", "-D", DATA)
    try:
        found = poll(lambda: "fails" if server.poll() is not None else commits() and "starts",
                     START_S, 0.5)
    finally:
        server.kill()
        server.wait()
    return found or "fails"


@own_host()
def test_the_server_starts_as_captured():
    assert own("gs_initdb", "-D", DATA, "--nodename=dn", "--locale=C",
               "-w", PASSWORD).wait(INITDB_S) == 0, read(LOG)
    defaults = read(f"{DATA}/postgresql.conf")
    for line in read(f"{CHECKOUT}/tests/unit/captures/trial-starts.txt").splitlines()[1:]:
        expected, settings = line.split(" ", 1)
        assert outcome(defaults, settings) == expected, f"{line}\n{read(LOG)[-2000:]}"
