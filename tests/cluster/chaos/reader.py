# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks the primary's server and a keeper every few seconds, for check_findings.py."""
import contextlib
import json
import threading

from tests.cluster.chaos.arena import now_us
from tests.cluster.chaos.check_findings import CALM_US, Reading
from tests.harness import database
from tests.harness.stage import FAILURES

READ_S, ANSWER_S = 3, 3
STREAMS = ("select application_name from pg_stat_replication where lower(state) = 'streaming'"
           " union all select 'is primary' where not pg_is_in_recovery()")


class Reader:
    """Reads from its entry until end().  removed: the nodes that are no members at present."""

    def __init__(self, arena, removed):
        self.arena, self.removed, self.readings = arena, removed, []
        self.asked = arena.names[0]
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.run)

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.end()

    def end(self):
        self.ended.set()
        self.thread.join()

    def end_when_calm(self):
        """Goes on until the whole cluster has been read for long enough to be judged."""
        enough = now_us() + CALM_US
        self.arena.wait(lambda: sum(one.at > enough for one in self.readings) >= 3, 60,
                        "the keeper's findings were read")
        self.end()

    def run(self):
        while not self.ended.wait(READ_S):
            self.read()

    def members(self):
        return [node for node in self.arena.names if node not in self.removed]

    def nodes(self):
        return sorted((node for node in self.members() if self.arena.lab.is_on(node)),
                      key=lambda node: node != self.asked)

    def find_primary(self):
        """Returns its node and the standbys that stream, or None."""
        for node in self.nodes():
            with contextlib.suppress(*FAILURES):
                rows = database.sql(self.arena.lab, node, STREAMS, timeout=ANSWER_S).splitlines()
                if "is primary" in rows:
                    rows.remove("is primary")
                    return node, database.names_in("\n".join(rows))
        return None

    def read(self):
        primary = self.find_primary()
        for node in [primary[0]] if primary else self.nodes():
            with contextlib.suppress(*FAILURES, ValueError, IndexError):
                process, _, status = self.arena.lab.exec_(
                    node, "sh", "-c", "pgrep -ox gausshad && gaussha status --json",
                    timeout=ANSWER_S, check=True).stdout.partition("\n")
                said = json.loads(status)["databases"][0]
                # A primary serves only its own region's standbys directly.
                names = ({one.get("name", node) for one in said["nodes"]} if "region" in said
                         else set(self.members()))
                self.asked = node
                self.readings.append(Reading(
                    now_us(), (node, self.arena.lab.pid(node), process), primary is not None,
                    frozenset(names - {node} - primary[1] if primary else ()),
                    frozenset((one["id"], one["node"]) for one in said["findings"]
                              if one["severity"] in ("fault", "warning")
                              and one["id"] != "tls_off")))
                return
