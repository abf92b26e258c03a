# SPDX-License-Identifier: GPL-2.0-or-later
"""An application with the defaults of HikariCP and JDBC, through the virtual IP."""
import threading

from tests.cluster.chaos import check_pool
from tests.cluster.chaos.arena import now_us
from tests.cluster.chaos.verdict import Finding
from tests.harness import applications
from tests.harness.stage import now_ms

WORKERS, LOOK_S = 2, 1


class Pool:
    """Replaces an application that hangs, so that the later faults meet a working one."""

    def __init__(self, arena, pulse):
        self.arena, self.pulse = arena, pulse
        self.hangs, self.keys = [], set()
        self.application, self.begun_ms = None, 0
        self.ended = threading.Event()
        self.thread = threading.Thread(target=self.run)

    def __enter__(self):
        applications.create_table(self.arena)
        self.start()
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.ended.set()
        self.thread.join()
        self.stop()

    def start(self):
        self.begun_ms = now_ms()
        self.application = applications.Application(self.arena, "JDBC", "vip", WORKERS)

    def stop(self):
        self.application.__exit__()
        self.keys |= {line.word for line in self.application.lines("ok")}
        with open(f"{self.arena.lab.state}/pool.txt", "ab") as file:
            file.write(self.application.log.read_bytes())

    def run(self):
        while not self.ended.wait(LOOK_S):
            found = check_pool.hangs(self.application.lines("ok"), self.application.lines("error"),
                                     WORKERS, self.begun_ms, self.pulse.served())
            if found:
                self.hangs += found
                self.stop()
                self.start()

    def wait_steady(self):
        """Until the nodes have shared its connections."""
        self.application.wait_commits(now_ms(), applications.STEADY_MS)

    def wait_commits(self):
        """The application may be replaced meanwhile."""
        since_ms = now_ms()
        self.arena.wait(lambda: len({line.worker for line in self.application.lines("ok", since_ms)}) == WORKERS,
                        applications.RECOVER_S, "every worker of the pool commits")

    def lost(self):
        """Findings for the keys that were acknowledged and are not on the primary."""
        keys = self.keys | {line.word for line in self.application.lines("ok")}
        keys -= set(applications.query(self.arena, "select id from requests").split())
        return [Finding("lost", f"the pool's key {key} was acknowledged", now_us()) for key in sorted(keys)]
