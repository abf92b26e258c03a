#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Checks that the page on a failover has the state diagrams of the keeper's
transition tables, and names only functions that its files define.
usage: diagrams.py [--write]    in the checkout; --write draws the diagrams again"""
import collections
import pathlib
import re
import sys

PAGE = pathlib.Path("doc/developers/failover.md")


def draw(source):
    """Returns a Mermaid diagram, in the words with which the keeper logs the steps."""
    text = pathlib.Path(source).read_text(encoding="utf-8")
    logged = dict(re.findall(r'case (\w+):\s+return "(.*)";', text))
    events = collections.defaultdict(list)
    for step, event, following in re.findall(r"\{ (\w+),\s+(\w+),\s+(\w+),", text):
        events[step, following].append(logged[event])
    steps = {step: f"{step}: {logged[step]}" for step, _ in events}
    arrows = [f"{step} --> {following}: {', '.join(names)}" for (step, following), names in events.items()]
    return "\n    ".join(["stateDiagram-v2", f"%% {source}", *steps.values(), *arrows]) + "\n"


def find_unknown_functions(page):
    for function, source in re.findall(r"`(\w+)\(\)` in `([\w/.]+)`", page):
        if f"\n{function}(" not in pathlib.Path(source).read_text(encoding="utf-8"):
            yield f"{PAGE}: {source} does not define {function}()"


def main():
    if sys.argv[1:] not in ([], ["--write"]):
        sys.exit(__doc__)
    page = PAGE.read_text(encoding="utf-8")
    drawn, count = re.subn(r"stateDiagram-v2\n +%% (\S+)\n[^`]*", lambda found: draw(found[1]), page)
    faults = list(find_unknown_functions(page))
    if count == 0:
        faults.append(f"{PAGE} has no diagram")
    elif sys.argv[1:]:
        PAGE.write_text(drawn, encoding="utf-8")
    elif drawn != page:
        faults.append(f"{PAGE}: a diagram is out of date; run {sys.argv[0]} --write")
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
