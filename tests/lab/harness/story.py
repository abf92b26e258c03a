# SPDX-License-Identifier: GPL-2.0-or-later
"""A case that consists of steps, each of which continues where the previous one ended."""


def run_steps(case, before=lambda: None):
    """Calls the methods step_* in the order of the source, those of base classes first."""
    names = dict.fromkeys(name for group in reversed(type(case).__mro__)
                          for name in vars(group) if name.startswith("step_"))
    assert names, f"{type(case).__name__} has no steps"
    for name in names:
        print(name.replace("_", " "), flush=True)
        before()
        getattr(case, name)()
