#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Every user page doc/NAME.md has a Chinese page doc/zh/NAME.zh.md with the same structure.

usage: tests/host/lint/languages.py, from the top of the checkout

The two have the same commands and the same levels of headings.  Each section has
tables of the same size, and the same quotes, links and words in back-ticks.  Comments
behind " # " in a block may differ, and a Chinese message may replace an English one:
messages.py checks those.  A link leads to a page of the same language if
there is one, and to a heading that this page has.
"""
import os
import re
import sys
from dataclasses import dataclass, field

from tests.host.lint.quotes import LINK, listed, outside_fences, read

USER_PAGES = ("README*.md", "doc/*.md", ":!doc/developers/")
SPAN = re.compile(r"`([^`]+)`")
COMMENT = re.compile(r"\s+# .*$")
HEADING = re.compile(r"(#+) +(.*)")
CELL_BORDER = re.compile(r"(?<!\\)\|")
LINK_WITH_ANCHOR = re.compile(r"\]\(([^)#\s]*)(?:#([^)\s]*))?\)")
EXPLICIT_ANCHOR = re.compile(r'<a (?:id|name)="([^"]+)"')
ZH = ".zh.md"
CHINESE = re.compile(r"[\u4e00-\u9fff]+")


@dataclass
class Section:
    line: int
    level: int = 0
    title: str = ""
    words: list = field(default_factory=list)   # spans, links and quotes
    tables: list = field(default_factory=list)  # for each table, the cells in each row


def twin(name):
    """The name of the same page in the other language."""
    if name.endswith(ZH):
        return re.sub("^doc/zh/", "doc/", name).removesuffix(ZH) + ".md"
    return re.sub("^doc/", "doc/zh/", name).removesuffix(".md") + ZH


def resolved(name, target):
    """The path from the top of the tree to which a link on the page leads."""
    return target if "://" in target else os.path.normpath(os.path.join(os.path.dirname(name), target))


def blocks(text):
    """The lines of fenced blocks, fences included, without comments."""
    prose = {number for number, _ in outside_fences(text)}
    return [COMMENT.sub("", line.strip()) for number, line in enumerate(text.splitlines(), 1)
            if number not in prose]


def sections(name, text):
    """The text before the first heading, and one section for each heading."""
    found, last_row = [Section(1)], None
    for number, line in outside_fences(text):
        if heading := HEADING.match(line):
            found.append(Section(number, len(heading[1]), heading[2]))
        section = found[-1]
        if line.startswith("> "):
            section.words.append(line)
            continue
        section.words += SPAN.findall(line)
        paths = [resolved(name, target) for target in LINK.findall(line)]
        section.words += [twin(path) if path.endswith(ZH) else path for path in paths]
        if line.lstrip().startswith("|"):
            if last_row != number - 1:
                section.tables.append([])
            section.tables[-1].append(len(CELL_BORDER.split(line.strip().removesuffix("|"))) - 1)
            last_row = number
    return found


def first_missing(words, among):
    """The first of words that is less often in among, or None."""
    return next((word for word in words if words.count(word) > among.count(word)), None)


def table_differences(ours, theirs):
    if len(ours) != len(theirs):
        yield f"{len(ours)} tables, and {len(theirs)} in the English page"
        return
    for table, (our, their) in enumerate(zip(ours, theirs), 1):
        if len(our) != len(their):
            yield f"table {table} has {len(our)} lines, and {len(their)} in the English page"
        elif our != their:
            row = next(i for i, cells in enumerate(our) if cells != their[i])
            yield (f"line {row + 1} of table {table} has {our[row]} columns, "
                   f"and {their[row]} in the English page")


def section_differences(our, their):
    if our.level != their.level:
        yield f"a heading of level {our.level}, and of level {their.level} in the English page"
    yield from table_differences(our.tables, their.tables)
    kept = [word for word in our.words if ".md" in word or not CHINESE.search(word)]
    nspans = sum(word not in kept and not word.startswith("> ") for word in our.words)
    lacks, alone = first_missing(their.words, kept), first_missing(kept, their.words)
    if 0 < len(their.words) - len(kept) <= nspans and not alone:
        lacks = None
    if lacks or alone:
        yield "this section " + " and ".join(
            [f"lacks '{lacks}'"] * bool(lacks) + [f"alone has '{alone}'"] * bool(alone))


def differences(name, chinese, english):
    """How a Chinese page differs from the English one."""
    ours, theirs = blocks(chinese), blocks(english)
    for our, their in zip(ours, theirs):
        if our != their and not CHINESE.search(our):
            yield f"{name}: the block has '{our}' where the English page has '{their}'"
            return
    if len(ours) != len(theirs):
        yield f"{name}: {len(ours)} lines in blocks, and {len(theirs)} in the English page"
    ours, theirs = sections(name, chinese), sections(twin(name), english)
    if len(ours) != len(theirs):
        yield f"{name}: {len(ours) - 1} headings, and {len(theirs) - 1} in the English page"
        return
    for our, their in zip(ours, theirs):
        for difference in section_differences(our, their):
            yield f"{name}:{our.line}: {difference}"


def anchors(name, text):
    """The anchors that Markdown renderers make of the headings, and explicit ones."""
    return {re.sub(r"[^\w -]", "", section.title.strip().lower()).replace(" ", "-")
            for section in sections(name, text)} | set(EXPLICIT_ANCHOR.findall(text))


def wrong_links(name, pages):
    """A page may link to its own twin, but to no other page of the other language."""
    for number, line in outside_fences(pages[name]):
        for target, anchor in LINK_WITH_ANCHOR.findall(line):
            path = resolved(name, target) if target else name
            if path not in pages:
                continue
            if path.endswith(ZH) != name.endswith(ZH) and path != twin(name):
                yield f"{name}:{number}: the link to {target} must lead to {twin(path)}"
            elif anchor and anchor not in anchors(path, pages[path]):
                yield f"{name}:{number}: {path} has no heading #{anchor}"


def findings(pages):
    """All that is wrong.  pages: the text of each user page, by its path."""
    for name in sorted(pages):
        if twin(name) not in pages:
            yield f"{name} has no page in the other language, {twin(name)}"
        elif name.endswith(ZH):
            yield from differences(name, pages[name], pages[twin(name)])
        yield from wrong_links(name, pages)


def main():
    pages = {name: read(name) for name in listed(*USER_PAGES)}
    wrong = list(findings(pages)) if pages else ["there are no pages: is this the right directory?"]
    print("\n".join(wrong), end="\n" if wrong else "")
    sys.exit(bool(wrong))


if __name__ == "__main__":
    main()
