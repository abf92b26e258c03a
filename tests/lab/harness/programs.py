# SPDX-License-Identifier: GPL-2.0-or-later
"""Builds and runs the programs of this tree that the tests use."""
import subprocess

from tests import CHECKOUT

# As BASE in the Makefile.
ARCHIVES = ("quorumd", "keeper", "protocol", "links", "cpg", "fencing", "gauss", "ocf", "lib")


def succeeds(*command):
    """Runs it at the top of the checkout, and returns its output."""
    done = subprocess.run(command, cwd=CHECKOUT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    assert done.returncode == 0, f"{command[0]} ended with {done.returncode}:\n{done.stdout[-20000:]}"
    return done.stdout


def link_driver(source, program, build="build"):
    """Compiles a source that calls functions of the product, with the archives of that build."""
    sanitizers = ["-fsanitize=address,undefined"] if build.endswith("-san") else []
    succeeds("cc", "-std=gnu11", "-D_GNU_SOURCE", "-O1", "-g", *sanitizers, "-I.",
             "-I/usr/include/postgresql", source, "-o", program, "-Wl,--as-needed,--gc-sections",
             *(f"{build}/{name}.a" for name in ARCHIVES), "-lpq", "-lqb", "-lcpg", "-lcorosync_common")
