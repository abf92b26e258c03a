# SPDX-License-Identifier: GPL-2.0-or-later
"""Halves the CPU time of each start of pcs, pcs_internal and pcsd in a node.

They define hundreds of data classes, and use a few.  So a method is compiled at its first
call.  Garbage is collected less often, and not at the exit.  Only Python 3.11 reads this
file, so the private name that it replaces cannot change.
"""
import atexit
import gc
import sys


def defer_methods():
    import dataclasses
    create = dataclasses._create_fn

    def deferred(*definition, **options):
        created = None

        def method(*arguments, **keywords):
            nonlocal created
            created = created or create(*definition, **options)
            return created(*arguments, **keywords)
        method.__name__ = definition[0]
        return method
    dataclasses._create_fn = deferred


if sys.argv[0].rpartition("/")[2] in ("pcs", "pcs_internal", "pcsd"):
    gc.set_threshold(200000)
    atexit.register(gc.freeze)
    defer_methods()
