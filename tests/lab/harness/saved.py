# SPDX-License-Identifier: GPL-2.0-or-later
"""Parts of a cluster that are made once, and saved in build/saved for all later labs.

A saved file is named after everything that it was made from, so it is never outdated.
"""
import contextlib
import fcntl
import hashlib
import os
import pathlib
import shlex
import tempfile

from tests import CHECKOUT
from tests.lab import nodefiles

FOLDER = pathlib.Path(CHECKOUT, "build/saved")
# pcs adds the agents' default operations to a resource.
MAKERS = ("for agent in /usr/lib/ocf/resource.d/gaussha/*; do $agent meta-data; done; "
          "ls -lL --full-time /usr/sbin/pcs")
EMPTY_CIB = nodefiles.cib_of({})


def path(name, *inputs):
    return FOLDER / f"{name}-{hashlib.sha256(repr(inputs).encode()).hexdigest()[:16]}"


@contextlib.contextmanager
def writing(target):
    """Yields a binary file.  Other workers see it only when it is complete."""
    os.makedirs(os.path.dirname(target), exist_ok=True)
    with tempfile.TemporaryDirectory(dir=os.path.dirname(target)) as folder:
        with open(f"{folder}/new", "wb") as file:
            yield file
        os.replace(file.name, target)


@contextlib.contextmanager
def locked(target):
    FOLDER.mkdir(parents=True, exist_ok=True)
    with open(f"{target}.lock", "w", encoding="ascii") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def configuration(lab, node, commands):
    """The XML that these commands of pcs and Pacemaker make of an empty configuration."""
    script = "; ".join([
        'export CIB_file=$(mktemp)', 'cat >"$CIB_file"',
        *(f'pcs -f "$CIB_file" {shlex.join(argv[1:])} >&2' if argv[0] == "pcs"
          else f"{shlex.join(argv)} >&2" for argv in commands),
        "cibadmin --query --scope configuration", 'rm "$CIB_file"'])
    file = path("configuration", script, EMPTY_CIB, lab.settings()["system"],
                lab.exec_(node, "sh", "-ec", MAKERS, check=True).stdout)
    if not file.exists():
        made = lab.exec_(node, "sh", "-ec", script, stdin=EMPTY_CIB, timeout=180, check=True)
        with writing(file) as new:
            new.write(made.stdout.encode())
    return file.read_text(encoding="utf-8")


def configure(lab, node, commands):
    """Adds the result of these commands to the cluster in one step.  Each pcs would take a
    second of CPU."""
    lab.exec_(node, "cibadmin", "--modify", "--scope", "configuration", "--xml-pipe",
              stdin=configuration(lab, node, commands), check=True)
