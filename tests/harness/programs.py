# SPDX-License-Identifier: GPL-2.0-or-later
"""Programs of this tree that judge by their exit status."""
import subprocess

from tests import CHECKOUT


def succeeds(*command):
    """Runs it at the top of the checkout, and returns its output."""
    done = subprocess.run(command, cwd=CHECKOUT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    assert done.returncode == 0, f"{command[0]} ended with {done.returncode}:\n{done.stdout[-20000:]}"
    return done.stdout
