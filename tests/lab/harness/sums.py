# SPDX-License-Identifier: GPL-2.0-or-later
"""Checksums of what a result in a journal depends on: the product, and the test itself.

usage: python3 -m tests.harness.sums     prints the product's sum
"""
import functools
import hashlib
import os
import pathlib

from tests import CHECKOUT

PAGES = ("*.md", "*.svg", "man/*")
# gaussha help prints these pages, so they are compiled into the product.
COMPILED_PAGES = ("findings*.md",)
PRODUCT_AT_THE_TOP = ("Makefile", "VERSION")
# These suites judge the pages or the tests too.
ABOUT_THE_WHOLE_TREE = ("tests/host/lint/", "tests/cluster/pages/", "tests/host/packaging/")


def matches(path, patterns):
    return any(map(path.match, patterns))


def is_product(path):
    if len(path.parts) == 1:
        return path.name in PRODUCT_AT_THE_TOP
    return path.parts[0] != "tests" and (matches(path, COMPILED_PAGES) or not matches(path, PAGES))


def is_part_of_suite(path, suite):
    """A suite is its own file, and what lies in or below its folder except for other suites and pages."""
    if str(suite).startswith(ABOUT_THE_WHOLE_TREE):
        return len(path.parts) > 1 or matches(path, PAGES)
    if path == suite or len(path.parts) == 1:
        return path == suite
    return suite.parent in path.parents and not matches(path, ("test_*.py", *PAGES))


def files_below(root):
    for folder, folders, names in os.walk(root):
        here = pathlib.PurePath(folder).relative_to(root)
        folders[:] = [name for name in folders
                      if not name.startswith((".", "__pycache__")) and (here.parts or not name.startswith("build"))]
        yield from (here / name for name in names if not name.startswith("."))


class Tree:
    """The sources as they were when this object was made."""

    def __init__(self, root=CHECKOUT):
        self.sums = {path: hashlib.sha256(pathlib.Path(root, path).read_bytes()).hexdigest()
                     for path in sorted(files_below(root)) if pathlib.Path(root, path).is_file()}
        self.product = self.sum_of(is_product)
        self.suite = functools.cache(lambda suite: self.sum_of(lambda path: is_part_of_suite(path, suite)))

    def sum_of(self, is_wanted):
        lines = "".join(f"{digest} {path}\n" for path, digest in self.sums.items() if is_wanted(path))
        return hashlib.sha256(lines.encode()).hexdigest()[:12]

    def stamp(self, case):
        return f"{self.product}-{self.suite(pathlib.PurePath(case.partition('::')[0]))}"


if __name__ == "__main__":
    print(Tree().product)
