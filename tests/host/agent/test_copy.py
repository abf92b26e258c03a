# SPDX-License-Identifier: GPL-2.0-or-later
"""The owner opens a kept copy without root, a keeper or a packet filter, and no other user reaches it."""
import shutil
import subprocess

import pytest

from tests.lab.double.bed import BASE_PORT, HOME, PSQL, Bed
from tests.harness.one_host import CHECKOUT

pytestmark = pytest.mark.quick

COPY = "db.before-20260131-235959"


@pytest.fixture
def bed(host):
    made = Bed()
    shutil.copy(f"{CHECKOUT}/build/gaussha", f"{HOME}/bin")
    made.make(COPY, BASE_PORT, peers=[BASE_PORT + 10], extra=["include 'site.conf'"])
    return made


def tcp_listeners():
    return subprocess.check_output(["ss", "-Hltn"], text=True)


def test_an_open_copy_has_only_its_owners_socket(bed):
    bed.ok(f"""printf "LISTEN_ADDRESSES = '*'\\nport = 26000\\n" >{COPY}/site.conf""")
    bed.ok(f"gaussha copy open {COPY}", PGPORT="27000")
    query = f"{PSQL} -XAt -h {bed.path(COPY)} -p 25400 -U {bed.owner} -d postgres -c 'select 1'"
    assert bed.ok(query) == "1\n"
    assert tcp_listeners() == ""
    assert "Permission denied" in subprocess.getoutput(
        f"setpriv --reuid=nobody --regid=nogroup --clear-groups {query}")
    bed.ok(f"gaussha copy close {COPY}")


def test_a_copy_that_would_listen_is_not_started(bed):
    bed.ok(f"""echo "cross_cluster_replconninfo1 = 'localhost=127.0.0.1 localport=26001'" >{COPY}/site.conf""")
    output, status = bed.shell(f"gaussha copy open {COPY}")
    assert status == 1
    assert f"could reach it by TCP: line 1 of {bed.path(COPY)}/site.conf" in output
    assert bed.servers_in(COPY) == []


def test_a_copy_that_an_earlier_release_opened_must_be_closed_first(bed):
    bed.ok(f"touch {COPY}/site.conf; gaussha copy open {COPY} && gaussha copy close {COPY}")
    bed.ok(f"""sed -i "s/^listen_addresses = ' '/listen_addresses = '127.0.0.1'/" {COPY}/postgresql.conf""")
    bed.ok(f"gs_ctl start -D {bed.path(COPY)} -l log")
    assert ":25400" in tcp_listeners()
    output, status = bed.shell(f"gaussha copy open {COPY}")
    assert status == 1
    assert "may admit other users: run gaussha copy close" in output
    bed.ok(f"gaussha copy close {COPY} && gaussha copy open {COPY}")
    assert tcp_listeners() == ""
