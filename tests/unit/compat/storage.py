# SPDX-License-Identifier: GPL-2.0-or-later
"""Has a release write a catalog and an archive, and keeps what GaussHA reads of them.
usage, as root after tests/unit/compat/build: GAUSSHOME=DIR python3 -m tests.unit.compat.storage VERSION

Writes tests/unit/compat/VERSION/storage.tar.xz, which test_released_storage.c reads."""
import sys

from tests import CHECKOUT
from tests.harness import database
from tests.harness.mixed import Mixed

STORAGE, TABLESPACE = "/run/lab/storage", "/var/lib/opengauss/outer"
LONG_S = 600
# The times of the files matter, and the names of displaced WAL are in local time.
PACK = f"""
mkdir /run/sample && cd {STORAGE}
gaussha backup list --json >/run/sample/list.json
date +%z >/run/sample/zone
find . -type f \\( -name '.gaussha-*' -o -name '*.backup' -o -name pg_probackup.conf \\
    -o -name '*.control' -o -name backup_label -o -name tablespace_map \\) \\
    ! -path '*/database/*/*' -exec cp -p --parents -t /run/sample {{}} +
for file in archive/0*; do
    head -c 8192 $file >/run/sample/$file && touch -r $file /run/sample/$file
done
tar -C /run/sample --sort=name --owner=0 --group=0 --numeric-owner -c . | xz -9
"""


def write_history(stage):
    """Two backups, a restore that displaces WAL, and a backup that lacks a tablespace."""
    lab, node = stage.lab, stage.need_primary()

    def shell(command):
        print(lab.exec_(node, "sh", "-ec", command, timeout=LONG_S, check=True).stdout, flush=True)

    def sql(*statements):
        return database.sql(lab, node, *statements, timeout=LONG_S)

    def archive(row):
        name = sql(f"insert into orders values ({row})", "select pg_xlogfile_name(pg_switch_xlog())")
        stage.wait(lambda: lab.exec_(
            node, "cmp", "-s", f"{database.DATADIR}/pg_xlog/{name}", f"{STORAGE}/archive/{name}"
        ).returncode == 0, LONG_S, f"{name} is archived")

    sql("create table orders (i int)")
    shell(f"mkdir {STORAGE}; gaussha backup setup {STORAGE} --keep 7 --yes")
    archive(1)
    shell("gaussha backup now")
    archive(2)
    target = sql("select pg_sleep(2)", "select clock_timestamp()")
    archive(3)
    archive(4)
    shell(f"gaussha restore --to '{target}' --yes --timeout {LONG_S}")
    stage.wait_whole(LONG_S)
    archive(5)
    for each in stage.names:
        lab.exec_(each, "install", "-d", "-m", "700", "-o", database.OWNER, TABLESPACE, check=True)
    sql(f"create tablespace outer_disk location '{TABLESPACE}'",
        "create table far tablespace outer_disk as select 1 as i")
    shell("gaussha backup now")
    archive(6)
    return node


def main(version):
    with Mixed(version=version) as stage:
        stage.set_up()
        if database.is_double(stage.lab):
            sys.exit("name a real openGauss in GAUSSHOME")
        node = write_history(stage)
        with open(f"{CHECKOUT}/tests/unit/compat/{version}/storage.tar.xz", "wb") as file:
            child = stage.lab.popen(node, "sh", "-ec", PACK, stdout=file, stderr=None)
            return child.wait(LONG_S)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
