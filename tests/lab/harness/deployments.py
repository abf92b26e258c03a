# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands that doc/plan.md teaches."""
from tests.harness import readme
from tests.harness.stage import CHECKOUT


def taught(block):
    """The commands of doc/plan.md."""
    with open(f"{CHECKOUT}/doc/plan.md", encoding="utf-8") as file:
        return readme.commands(file.read(), block)


def follow(lab, *blocks):
    """Types the commands of these blocks on n1."""
    for block in blocks:
        for argv in taught(block):
            lab.exec_("n1", *argv, check=True)
