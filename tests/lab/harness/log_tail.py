# SPDX-License-Identifier: GPL-2.0-or-later
"""The part of a lab's logs that one case has caused."""
import pathlib

from tests.lab.logs import LOGS


class LogTail:
    """The lines that the nodes log from now on, so that earlier cases prove nothing."""

    def __init__(self, lab):
        self.starts = {}
        for node in lab.nodes():
            for name in LOGS:
                path = pathlib.Path(lab.state, node, "var/log", name)
                self.starts[node, path] = path.stat().st_size if path.exists() else 0

    def of(self, node, *words):
        """The lines of this node, or with None of all nodes, that have all these words."""
        lines = []
        for (owner, path), start in self.starts.items():
            if node in (None, owner) and path.exists():
                with path.open("rb") as file:
                    file.seek(start)
                    lines += file.read().decode(errors="replace").splitlines()
        return [line for line in lines if all(word in line for word in words)]

    def anywhere(self, *words):
        return self.of(None, *words)
