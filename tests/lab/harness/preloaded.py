# SPDX-License-Identifier: GPL-2.0-or-later
"""The libraries of tests/cluster/programs that a test preloads into programs on the nodes."""
import os
import subprocess

from tests import CHECKOUT
from tests.harness.keepers import BUILT


def add_library(lab, name):
    """Returns its path on the nodes."""
    built = f"{BUILT}/{name}.so"
    os.makedirs(BUILT, exist_ok=True)
    # Another worker may be using it.
    subprocess.run(["cc", "-std=gnu11", "-D_GNU_SOURCE", "-O1", "-shared", "-fPIC", "-o",
                    f"{built}.{os.getpid()}", f"{CHECKOUT}/tests/cluster/programs/{name}.c"], check=True)
    os.replace(f"{built}.{os.getpid()}", built)
    return lab.add_tool(built)
