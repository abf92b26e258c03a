# SPDX-License-Identifier: GPL-2.0-or-later
"""Sets up the backups of a run, and restores each valid one after the last heal."""
import json
import re
import subprocess
import time

from tests.cluster.chaos.check_storage import Restored
from tests.cluster.chaos.faults import Backup
from tests.harness import database
from tests.harness.backups import BACKUP_S, STORAGE
from tests.harness.stage import LabError

UNPACKED, COPY_PORT = f"{database.DATADIR}.gaussha-restore", 25400
ROWS = " union all ".join(f"select session, seq from {database.CLIENT_USER}.{table}"
                          for table in ("chaos_row", "chaos_transfer"))
SUM = f"select coalesce(sum(balance), 0) from {database.CLIENT_USER}.chaos_account"


def gaussha(arena, node, *words, check=True, **options):
    done = arena.lab.exec_(node, "gaussha", *words, timeout=BACKUP_S, check=check, **options)
    return done.stdout if check else done.stdout + done.stderr


def a_standby(arena):
    return min(set(arena.names) - {arena.need_primary()})


def set_up(arena):
    """Makes the first backup.  None is deleted, because the run makes fewer than it keeps."""
    node = a_standby(arena)
    arena.lab.exec_(node, "mkdir", STORAGE, check=True)
    gaussha(arena, node, "backup", "setup", STORAGE, "--keep", 7, "--yes")


def announced(faults):
    """Waits for the commands, notes how each has ended, and returns the ids that they called valid."""
    ids = []
    for done in faults:
        if isinstance(done.fault, Backup) and done.fault.command:
            try:
                said, _ = done.fault.command.communicate(timeout=BACKUP_S)
            except subprocess.TimeoutExpired:
                raise LabError(f"the backup on {done.fault.node} has not ended") from None
            valid = re.findall(r"^Backup (\w+) of .* is valid", said, re.M)
            done.detail += f", {valid[0]} is valid" if valid else ", not called valid"
            ids += valid
    return ids


def restore(arena, node, backup, epoch_us):
    """Recovers the backup to its first time, beside the node's data, and declines to use it."""
    first = backup["restores_from"]
    at = first * 10 ** 6 - epoch_us
    said = gaussha(arena, node, "restore", "--to", time.strftime("%F %T+00", time.gmtime(first)),
                   check=False, stdin="no\n")
    if "not confirmed" not in said or "NOT REACHED" in said:
        return Restored(backup["id"], at, error=" ".join(said.split()))
    gaussha(arena, node, "copy", "open", UNPACKED)
    rows, total = (arena.lab.exec_(
        node, "env", *database.ENVIRONMENT, "gsql", "-At", "-h", UNPACKED, "-p", COPY_PORT,
        "-d", database.CLIENT_DATABASE, "-c", query, user=database.OWNER, check=True).stdout
        for query in (ROWS, SUM))
    gaussha(arena, node, "copy", "close", UNPACKED)
    arena.lab.exec_(node, "rm", "-r", UNPACKED, check=True)
    return Restored(backup["id"], at, frozenset(tuple(map(int, row.split("|"))) for row in rows.split()),
                    int(total))


def restore_all(arena, faults, epoch_us):
    """Returns a Restored for each backup that its command or the list calls valid.  The clients'
    clock was 0 at epoch_us."""
    ids, node = announced(faults), a_standby(arena)
    usable = {one["id"]: one for one in json.loads(gaussha(arena, node, "backup", "list", "--json"))["backups"]
              if one["usable"]}
    if not usable:
        raise LabError("not even the first backup is listed as usable")
    return ([restore(arena, node, one, epoch_us) for one in usable.values()]
            + [Restored(one, 0, error="it is not listed as usable") for one in ids if one not in usable])
