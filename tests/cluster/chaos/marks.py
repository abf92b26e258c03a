# SPDX-License-Identifier: GPL-2.0-or-later
"""A node's state at a moment, by the marks of lookout.py: (us, node, what, is it so?).  Pure."""


def changes(marks, node, what, until):
    return sorted((at, so) for at, name, kind, so in marks if (name, kind) == (node, what) and at <= until)


def last_change(marks, node, what, until):
    return max((at for at, _ in changes(marks, node, what, until)), default=0)


def last_so(marks, node, what, until, at_first=False):
    known = changes(marks, node, what, until)
    return known[-1][1] if known else at_first


def has_power(marks, node, at):
    return last_so(marks, node, "power", at, at_first=True)
