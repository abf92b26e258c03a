#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the pages on a failover and a repair have the state diagrams of the
transition tables, and name only functions that their files define.
usage: diagrams.py [--write]    in the checkout; --write draws the diagrams again"""
import collections
import pathlib
import re
import sys

PAGES = [pathlib.Path(f"doc/developers/{name}.md") for name in ("failover", "repair")]


def draw(source):
    """Returns a Mermaid diagram, in the words with which the steps are logged."""
    text = pathlib.Path(source).read_text(encoding="utf-8")
    logged = dict(re.findall(r'(\w+)(?::\s+return|\] =)\s+"(.*)"[;,]', text))
    events = collections.defaultdict(list)
    for step, event, following in re.findall(r"\{ (\w+),\s+(\w+),\s+(\w+),", text):
        events[step, following].append(logged[event])
    steps = {step: f"{step}: {logged[step]}" for step, _ in events}
    arrows = [f"{step} --> {following}: {', '.join(names)}" for (step, following), names in events.items()]
    return "\n    ".join(["stateDiagram-v2", f"%% {source}", *steps.values(), *arrows]) + "\n"


def find_unknown_functions(path, page):
    for function, source in re.findall(r"`(\w+)\(\)` in `([\w/.]+)`", page):
        if f"\n{function}(" not in pathlib.Path(source).read_text(encoding="utf-8"):
            yield f"{path}: {source} does not define {function}()"


def check(path):
    page = path.read_text(encoding="utf-8")
    drawn, count = re.subn(r"stateDiagram-v2\n +%% (\S+)\n[^`]*", lambda found: draw(found[1]), page)
    faults = list(find_unknown_functions(path, page))
    if count == 0:
        faults.append(f"{path} has no diagram")
    elif sys.argv[1:]:
        path.write_text(drawn, encoding="utf-8")
    elif drawn != page:
        faults.append(f"{path}: a diagram is out of date; run {sys.argv[0]} --write")
    return faults


def main():
    if sys.argv[1:] not in ([], ["--write"]):
        sys.exit(__doc__)
    sys.exit("\n".join(fault for path in PAGES for fault in check(path)) or 0)


if __name__ == "__main__":
    main()
