# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that doc/deployments.md teaches."""
from tests.harness import readme
from tests.harness.stage import CHECKOUT


def taught(block):
    """The commands of doc/deployments.md."""
    with open(f"{CHECKOUT}/doc/deployments.md", encoding="utf-8") as file:
        return readme.commands(file.read(), block)


def follow(lab, *blocks):
    """Types the commands of these blocks on n1."""
    for block in blocks:
        for argv in taught(block):
            lab.exec_("n1", *argv, check=True)
