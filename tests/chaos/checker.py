# SPDX-License-Identifier: GPL-2.0-or-later
"""All that a history is judged by.  Pure."""
from tests.chaos import check_register, check_set, check_writers


def check(ops, total, samples=(), rebuilt=None, displaced=None):
    """Findings; samples: (us, node, role) of what nodes called themselves; rebuilt and
    displaced: rebuilds.spans()."""
    return (check_set.check(ops, total, rebuilt or {}, displaced or {})
            + check_writers.check(ops) + check_register.check(ops)
            + check_writers.writable(samples, check_writers.acknowledged(ops)))
