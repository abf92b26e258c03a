# SPDX-License-Identifier: GPL-2.0-or-later
"""A cluster whose only fence device is fence_gaussha."""
from tests.harness import saved
from tests.harness.stage import Stage


def create_with_proof(stage):
    """The stage's resources, and fence_gaussha."""
    saved.configure(stage.lab, "n1", [["pcs", "stonith", "create", "fence", "fence_gaussha"],
                                      *stage.taught("resources")])


class Proven(Stage):
    """No power switch."""

    def start_lab(self):
        self.lab.down()
        self.lab.up(self.count, token=1000, fence=False, watchdog=self.watchdog, wait=False,
                    properties={"stonith-enabled": "true"})

    def create_resources(self):
        create_with_proof(self)

    def is_fencing(self, node):
        """Whether Pacemaker on this node knows of a pending fencing."""
        return 'status="pending"' in self.lab.exec_(
            node, "stonith_admin", "--history=*", "--verbose", "--output-as=xml", check=True).stdout


class Guarded(Proven):
    """A keeper that hangs costs its node."""
    watchdog = True
