#!/usr/bin/env -S PYTHONPATH=. /usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""The Chinese pages quote what a Chinese terminal shows, and a finding's id leads to its page.

usage: tests/host/lint/messages.py, from the top of the checkout

A quotation is a line of a fenced block without its comment, a line that begins with "> ", or
words in back-ticks.  Each run of Chinese characters in it must be one of po/zh_CN.po, or of a row
of the findings page.  An English message that the catalog translates needs its Chinese form
beside it, because only logs and pipes show it.
"""
import json
import os
import re
import sys

from tests.host.lint.languages import CHINESE, COMMENT, SPAN, USER_PAGES, ZH, twin
from tests.host.lint.quotes import LINK, listed, read

ENTRY = re.compile(r'(?m)^msgid ((?:".*"\n)+)msgstr ((?:".*"\n?)+)')
CONVERSION = re.compile(r"%[-+#0-9.*]*(?:<PRI\w+>|[hlzj]*[a-zA-Z])")
# What the program fills in: "...", a value in quotes, and a word with a digit or a sign.
FILLED = re.compile(r"\.\.\.|'[^']*'|\S*[\d_/=]\S*")
COMMAND = re.compile(r"(gaussha|pcs|systemctl|set|select|su) ")
ROW = re.compile(r"(?m)^\| `(\w+)` \|.*")
WORDS_MIN = 3
FINDINGS = "doc/findings.md"
SYMPTOMS = "doc/symptoms.md"


def catalog(text):
    """Maps each English text of a .po file to its translation."""
    pairs = (["".join(json.loads(line) for line in part.splitlines()) for part in entry]
             for entry in ENTRY.findall(text))
    return {english: chinese for english, chinese in pairs if english and english != chinese}


def quotations(text):
    """(line number, kind, text); the kind is ">", "`", or the first line of a block."""
    fence = None
    for number, line in enumerate(text.splitlines(), 1):
        if line.startswith("```"):
            fence = None if fence else line
        elif fence:
            yield number, fence, COMMENT.sub("", line)
        elif line.startswith("> "):
            yield number, ">", line[2:]
        else:
            yield from ((number, "`", span) for span in SPAN.findall(line))


def is_translated(kind, quoted, messages):
    """A line of a log may share words with a message, so all of it must be one."""
    if kind == ">":
        return quoted in messages
    if kind not in ("`", "```text") or COMMAND.match(quoted):
        return False
    parts = [part.strip(" ,.:") for part in FILLED.split(quoted)]
    pattern = re.compile(r"[\s.,:']*".join(map(re.escape, parts)))
    return len(" ".join(parts).split()) >= WORDS_MIN and any(map(pattern.search, messages))


def wrong_quotations(name, text, translations, rows=""):
    runs = set(CHINESE.findall("\n".join([rows, *translations.values()])))
    messages = [CONVERSION.sub("...", english.rpartition("  # ")[2]).replace("%%", "%").strip()
                for english in translations]
    found = list(quotations(text))
    beside = {number + distance for number, kind, quoted in found if CHINESE.search(quoted)
              for distance in ((0, -2) if kind == ">" else (0,))}
    for number, kind, quoted in found:
        for run in CHINESE.findall(quoted):
            if run not in runs:
                yield f"{name}:{number}: the catalog does not have \"{run}\""
        if number not in beside and is_translated(kind, quoted, messages):
            yield f"{name}:{number}: a Chinese terminal translates \"{quoted}\""


def missing_ids(findings_page, symptoms_page, pages):
    """The page on symptoms names each finding that links to it: gaussha help prints no anchor."""
    for row in ROW.finditer(pages[findings_page]):
        if (os.path.basename(symptoms_page) in LINK.findall(row[0])
                and f"`{row[1]}`" not in pages[symptoms_page]):
            yield f"{symptoms_page} does not name the finding `{row[1]}`"


def main():
    pages = {name: read(name) for name in listed(*USER_PAGES)}
    translations = catalog(read("po/zh_CN.po"))
    wrong = [line for name, text in pages.items() if name.endswith(ZH)
             for line in wrong_quotations(name, text, translations, pages[twin(FINDINGS)])]
    wrong += [*missing_ids(FINDINGS, SYMPTOMS, pages),
              *missing_ids(twin(FINDINGS), twin(SYMPTOMS), pages)]
    print("\n".join(wrong), end="\n" if wrong else "")
    sys.exit(bool(wrong))


if __name__ == "__main__":
    main()
