#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""No decision reads the sentence of a struct why, which may be reworded or translated.

usage: tests/host/lint/reasons.py, from the top of the checkout

Two reasons may be compared with each other, which tells whether one is new.
"""
import re
import subprocess
import sys

DECLARATION = re.compile(r"\bstruct why\s+([^;()]*)")
SEARCH = re.compile(r"\b(strstr|strcasestr|memmem|sscanf|fnmatch|text_has_\w+|g_str_has_\w+|"
                    r"g_regex_match\w*)\(([^;{]*)")
COMPARISON = re.compile(r"\b(strn?(?:case)?cmp|g_str_equal|g_strcmp0)\(([^;{]*)")
CONSTANT = re.compile(r'\s*("|N?_\(|[A-Z][A-Z_]+\s*$)')


EXEMPT = (
    "agents/opengauss/copy_facts.c",  # the reason is the server's own message, read where it arrives
)


def names_of_reasons(source):
    return {name for names in DECLARATION.findall(source) for name in re.findall(r"\w+", names)}


def arguments(rest):
    """The first two arguments of a call, from the text behind its parenthesis."""
    found, depth = [""], 0
    for token in re.findall(r'"(?:[^"\\]|\\.)*"|.', rest, re.S):
        depth += (token == "(") - (token == ")")
        if depth < 0:
            break
        if token == "," and depth == 0:
            found.append("")
        else:
            found[-1] += token
    return found[:2]


def readings(source, names):
    """The line and the function of each call that reads a reason."""
    def is_reason(argument):
        found = re.fullmatch(r"\s*\S*?(\w+)(\[\w*\])?(\.|->)text\s*", argument)
        return found is not None and found[1] in names

    calls = [call for call in SEARCH.finditer(source) if is_reason(arguments(call[2])[0])]
    calls += [call for call in COMPARISON.finditer(source)
              if any(map(is_reason, arguments(call[2]))) and any(map(CONSTANT.match, arguments(call[2])))]
    return [(source.count("\n", 0, call.start()) + 1, call[1]) for call in calls]


def main():
    paths = subprocess.check_output(["git", "ls-files", "*.[ch]", ":!tests"], text=True).split()
    sources = {}
    for path in paths:
        with open(path, encoding="utf-8") as file:
            sources[path] = file.read()
    members = names_of_reasons("".join(text for path, text in sources.items() if path.endswith(".h")))
    wrong = [f"{path}:{line}: {function}() reads a reason: use why_code()"
             for path, source in sources.items() if path not in EXEMPT
             for line, function in readings(source, members | names_of_reasons(source))]
    print("\n".join(wrong), end="\n" if wrong else "")
    sys.exit(bool(wrong))


if __name__ == "__main__":
    main()
