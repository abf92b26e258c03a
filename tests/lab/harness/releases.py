# SPDX-License-Identifier: GPL-2.0-or-later
"""Archives of another release of the stand-in, in the layouts that openGauss publishes.

    releases.deliver(lab, releases.make(f"{lab.state}/later.tar.gz"))   # to ARCHIVE on all nodes

The scripts fail if they run in the wrong order, twice, or with the wrong programs."""
import io
import tarfile

from tests import CHECKOUT
from tests.lab.cluster import LabError

ARCHIVE = "/root/openGauss-All.tar.gz"
OLD, NEW = 92974, 92980
ALL, LITE, SERVER = "All", "Lite", "Server"
# What the scripts before and after the exchange of the programs create.
NEW_TABLE, NEW_TYPE = "pg_later", "later"

BKI = f"""# PostgreSQL 9.2
create {NEW_TABLE} 9001
create pg_type 1247 bootstrap
insert OID = 9002 ( {NEW_TYPE} 11 10 )
"""
NEEDS_NEW = f"SELECT 1 / (current_setting('gaussface.programs') = '{NEW}')::int;\n"
SCRIPTS = (
    ("upgrade", OLD, "SELECT 'the old release has this already'::int;"),
    ("upgrade", OLD + 1, f"CREATE TABLE pg_catalog.{NEW_TABLE} AS SELECT 'SCOPE' AS scope;"),
    ("rollback", OLD + 1, f"DROP TABLE IF EXISTS {NEW_TABLE} CASCADE;"),
    ("upgrade-post", OLD + 2, f"{NEEDS_NEW}CREATE VIEW later_1 AS TABLE {NEW_TABLE};"),
    ("rollback-post", OLD + 2, f"{NEEDS_NEW}DROP VIEW IF EXISTS later_1;"),
    ("upgrade-post", NEW,
     f"CREATE VIEW later_2 AS TABLE later_1; CREATE DOMAIN {NEW_TYPE} AS text;"),
    ("rollback-post", NEW,
     f"DROP VIEW IF EXISTS later_2; DROP DOMAIN IF EXISTS {NEW_TYPE} CASCADE;"),
    ("upgrade-post", NEW + 1, "SELECT 'the new release lacks this'::int;"),
)


def pack(compression, files, home=None):
    """Returns a tar file with these contents by name, and with the programs in home."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode=f"w:{compression}", compresslevel=1) as tar:
        for part in ("bin", "etc", "lib", "share") if home else ():
            tar.add(f"{home}/{part}", f"./{part}")
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            tar.addfile(member, io.BytesIO(content))
    return packed.getvalue()


def pack_scripts():
    return pack("gz", {
        f"upgrade_sql/{kind.partition('-')[0]}_catalog_{scope}/{kind}_catalog_{scope}_{number:_}.sql":
        text.replace("SCOPE", scope).encode()
        for kind, number, text in SCRIPTS for scope in ("maindb", "otherdb")})


def make(path, release="6.0.3", number=NEW, layout=ALL, changed=None):
    """Returns the path.  changed has contents by name, which replace files of the programs."""
    home = f"{CHECKOUT}/build/double"
    name = f"openGauss-{LITE if layout == LITE else SERVER}-{release}"
    version = {"./version.cfg": f"{name}\n{number / 1000:.3f}\n0123abcd\nrelease\n".encode()}
    files = {"./share/postgresql/postgres.bki": BKI.encode(), **(changed or {})}
    scripts = {"upgrade_sql.tar.gz": pack_scripts()}
    if layout == LITE:
        content = pack("gz", {f"./{name}.bin": pack("gz", files, home), **version, **scripts})
    else:
        content = pack("bz2", {**files, **version}, home)
    if layout == ALL:
        content = pack("gz", {f"{name}.tar.bz2": content, **scripts})
    with open(path, "wb") as file:
        file.write(content)
    return path


def deliver(lab, path, nodes=None):
    """Copies an archive of the host to ARCHIVE on these nodes, by default on all."""
    for node in nodes or lab.nodes():
        with open(path, "rb") as file:
            child = lab.popen(node, "sh", "-c", f"umask 022; cat >{ARCHIVE}", stdin=file)
            _, error = child.communicate(timeout=300)
        if child.returncode != 0:
            raise LabError(f"{path} was not copied to {node}: {error}")
