# SPDX-License-Identifier: GPL-2.0-or-later
"""All that a history is judged by.  Pure."""
from tests.cluster.chaos import check_register, check_set, check_writers


def check(ops, total, samples=(), apart=(), incomplete=None):
    """Findings; samples: (us, node, role) of what nodes called themselves; apart and incomplete:
    as for check_set.check()."""
    return (check_set.check(ops, total, apart, incomplete)
            + check_writers.check(ops) + check_register.check(ops)
            + check_writers.writable(samples, check_writers.acknowledged(ops)))
