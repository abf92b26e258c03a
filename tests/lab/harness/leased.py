# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of leases, watchdogs and fence_gaussha share."""
import contextlib
import json
import time

from tests.cluster.chaos.lookout import holds_address
from tests.harness import speed
from tests.harness.kept import Kept
from tests.harness.log_tail import LogTail
from tests.harness.stage import BUSY_MS, FAILOVER_S, VIP, LabError

# A lease lasts token (1.0), twice consensus (1.2) and 1 s.  The other nodes wait 1 s longer.
LEASE_S, WAIT_S = 4.4, 5.4
# The longest whole number of seconds that fits into a lease with late echoes.
WATCHDOG_S = 3


class Leased(Kept):
    """Each case begins with a whole cluster, and follows the server that is then the primary."""
    PAUSE_MS = BUSY_MS

    def setUp(self):
        self.stage.wait_whole()
        self.keepers.wait_for_view(*self.stage.names)
        self.stage.wait(self.stage.all_standbys_count, FAILOVER_S, "all standbys count")
        self.primary = self.stage.need_primary()
        self.standbys = [node for node in self.stage.names if node != self.primary]
        self.pid = self.stage.postmaster(self.primary)
        self.log = LogTail(self.lab)

    def lives(self):
        try:
            state = self.lab.exec_(self.primary, "ps", "-o", "state=", "-p", self.pid).stdout
        except LabError:
            if self.lab.is_on(self.primary):
                raise
            return False
        return state.strip() not in ("", "Z")

    def assert_lives_for(self, seconds):
        until = time.monotonic() + seconds
        while time.monotonic() < until:
            self.assertTrue(self.lab.is_on(self.primary), f"{self.primary} was reset")
            self.assertTrue(self.lives(), f"the database of {self.primary} was ended")
            time.sleep(0.1)

    def wait_dead(self):
        """Returns the seconds that it took."""
        return self.lab.wait_until(lambda: not self.lives(), FAILOVER_S,
                                   f"the database of {self.primary} is dead")

    def assert_cause(self, ending):
        """The history has what the former primary has reported after its return."""
        def last():
            said = self.lab.exec_(self.standbys[0], "gaussha", "history", "--json", check=True).stdout
            return json.loads(said)["databases"][0]["promotions"][-1]["cause"]
        cause = f"{self.primary} was not in the cluster; {ending}"
        with contextlib.suppress(LabError):
            self.stage.wait(lambda: last() == cause, 30, cause)
        self.assertEqual(last(), cause)

    def wait_before_takeover(self, holds, what):
        """Fails if a standby has the address before holds() is true."""
        def has_happened():
            # The address is read first, so that a slow observer cannot reverse the order.
            holders = [node for node in self.standbys if holds_address(self.lab.pid(node), [VIP])]
            if holds():
                return True
            self.assertEqual(holders, [], f"the address was taken before {what}")
            return False
        self.lab.wait_until(has_happened, FAILOVER_S, what)

    def assert_dies_in_time(self, renewed):
        """Returns the seconds since the last renewal of the lease."""
        self.wait_before_takeover(lambda: not self.lives(), f"the database of {self.primary} is dead")
        took = time.monotonic() - renewed
        speed.limit(took, WAIT_S, "the primary's life after the last renewal")
        return took

    def assert_reset_in_time(self, renewed):
        """Returns the seconds since the last renewal of the lease."""
        self.wait_before_takeover(lambda: not self.lab.is_on(self.primary), f"{self.primary} is reset")
        took = time.monotonic() - renewed
        speed.limit(took, LEASE_S, "the node's life after the last renewal")
        return took
