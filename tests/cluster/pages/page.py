# SPDX-License-Identifier: GPL-2.0-or-later
"""What a page of doc/ has its reader type, and says he will see.

A fenced block with the info string "sh WHERE [USER]" holds commands, one a line;
a line that ends with a backslash goes on in the next, and one that ends with <<'END'
goes on until END.  WHERE is a node, "client",
"all", "others" (all but n1), or "primary": the one that crm_mon shows as Promoted
just then.  With "pair:" in front, the block is for a cluster of two nodes only.
A block "text" behind it is what the block's last command shows: each of its lines
is found in what is printed, in this order; "..." stands for anything, any blanks
for any others.  Every other block is for the reader only and is not typed.
"""
import dataclasses
import re


class PageError(Exception):
    """The page does not hold what it should."""


@dataclasses.dataclass
class Block:
    """Commands, where they are typed, and what the last one shows."""
    where: str
    user: str
    commands: list
    shows: list
    line: int
    heading: str = ""
    for_pair: bool = False
    subheading: str = ""


def fences(text):
    """(line number, info string, [lines]) of each fenced block."""
    inside, begun, info = None, 0, ""
    for number, line in enumerate(text.splitlines(), 1):
        if inside is None and line.startswith("```"):
            inside, begun, info = [], number, line[3:].strip()
        elif inside is not None and line.startswith("```"):
            yield begun, info, inside
            inside = None
        elif inside is not None:
            inside.append(line)
    if inside is not None:
        raise PageError(f"the block of line {begun} has no end")


def heading_above(text, number):
    """The last heading of the second level before this line; "" if there is none."""
    above = [line[3:] for line in text.splitlines()[:number] if line.startswith("## ")]
    return above[-1] if above else ""


def subheading_above(text, number):
    """The heading of the third level that this line is under; "" if there is none."""
    above = [line for line in text.splitlines()[:number] if line.startswith(("## ", "### "))]
    return above[-1][4:] if above and above[-1].startswith("### ") else ""


def commands_of(lines):
    """The commands of a block.  A here-document belongs to its command, unchanged."""
    rest = iter("\n".join(lines).replace("\\\n", " ").splitlines())
    for line in filter(str.strip, rest):
        command = line.strip() if "'" in line or '"' in line else " ".join(line.split())
        if command.endswith("<<'END'"):
            while not command.endswith("\nEND"):
                if (more := next(rest, None)) is None:
                    raise PageError(f"the here-document of '{line}' has no end")
                command += "\n" + more
        yield command


def blocks(text):
    """The blocks that are typed, in order."""
    found = []
    for line, info, lines in fences(text):
        words = info.split()
        if words[:1] == ["sh"] and len(words) in (2, 3):
            commands = list(commands_of(lines))
            if not commands:
                raise PageError(f"the block of line {line} is empty")
            found.append(Block(words[1].removeprefix("pair:"),
                               words[2] if len(words) == 3 else "root", commands, [], line,
                               heading_above(text, line), words[1].startswith("pair:"),
                               subheading_above(text, line)))
        elif info == "text":
            if not found or found[-1].shows:
                raise PageError(f"what line {line} shows belongs to no command")
            found[-1].shows = [one.strip() for one in lines if one.strip()]
    if not found:
        raise PageError("the page has no commands")
    return found


def pattern(line):
    """What a line of a "text" block stands for."""
    parts = [r"\s+".join(map(re.escape, part.split())) for part in line.split("...")]
    return re.compile(r".*".join(parts))


def unseen(shows, printed):
    """The first line that is not there where it should be; None if all are."""
    rest = [re.sub(r"\s+", " ", line) for line in printed.splitlines()]
    for line in shows:
        wanted = pattern(line)
        while rest and not wanted.search(rest[0]):
            rest.pop(0)
        if not rest:
            return line
        rest.pop(0)
    return None
