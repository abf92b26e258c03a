# SPDX-License-Identifier: GPL-2.0-or-later
"""The double's gs_probackup treats tablespaces and compression as that of openGauss 5.0.3."""
import glob
import os

import pytest

from tests.lab.double.bed import BASE_PORT
from tests.harness.one_host import read

pytestmark = pytest.mark.rotating


def test_an_outer_tablespace_is_in_a_backup_only_as_an_external_directory(bed):
    data, space, catalog = bed.path("a"), bed.path("space"), bed.path("catalog")
    where = f"-B {catalog} --instance db"
    backup = f"gs_probackup backup {where} -b FULL -h /tmp -p {BASE_PORT} -d postgres"
    restore = f"gs_probackup restore {where} -D {bed.path('b')} -j 2"
    bed.make("a", BASE_PORT)
    bed.ok(f"mkdir {space}; gs_ctl start -D {data} -M primary -l {data}.out; "
           f"gs_probackup init -B {catalog}; gs_probackup add-instance {where} -D {data}")
    bed.sql(BASE_PORT, f"create tablespace s location '{space}'")
    bed.sql(BASE_PORT, "create table t tablespace s as select generate_series(1, 5000)")
    file, (external,) = bed.sql(BASE_PORT, "select pg_relation_filenode('t')"), os.listdir(space)

    bed.ok(backup)
    assert not glob.glob(f"{catalog}/**/{file}", recursive=True)
    bed.ok(f"rm -r {catalog}/backups/db/*/")
    assert "contains tablespace" in bed.shell(f"{backup} -E {space}")[0]
    bed.ok(f"rm -r {catalog}/backups/db/*/")
    assert "Progress: (1/" in bed.ok(f"{backup} -E {space}/{external} --compress --progress")
    control, = glob.glob(f"{catalog}/backups/db/*/backup.control")
    size = {line.split("-bytes")[0]: int(line.split()[-1])
            for line in read(control).splitlines() if "-bytes" in line}
    assert size["data"] < size["pgdata"] < size["uncompressed"]

    assert "tablespace destination is not empty" in bed.shell(restore)[0]
    restore += f" -T {space}={space}2"
    assert "must specify --external-mapping option together" in bed.shell(restore)[0]
    bed.ok(f"{restore} --external-mapping={space}/{external}={space}2/{external}; "
           f"gs_ctl stop -D {data}; rm -r {space}; "
           f"gs_ctl start -D {bed.path('b')} -M primary -l {data}.out")
    assert bed.sql(BASE_PORT, "select count(*) from t") == "5000"
