# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/host/lint/languages.py finds each way in which a Chinese page can differ, and messages.py each
outdated quotation."""
import os
import subprocess
import sys
import tempfile
import unittest

import pytest

from tests.lab.cluster import CHECKOUT
from tests.host.lint import languages, messages

pytestmark = pytest.mark.quick

ENGLISH = """# A

Type `a` or see [b](faults/b.md#the-end-of-b), [c](developers/c.md), [中文](zh/a.zh.md).

```sh n1
c   # now
```

## Table

| x | y |
| --- | --- |
| 1 | on\\|off |

> d e f
"""
CHINESE = """# 甲

见 [乙](faults/b.zh.md#乙的结束)、[丙](../developers/c.md)、[English](../a.md)，或执行 `a`。

```sh n1
c   # 现在
```

## 表

| 子 | 丑 |
| --- | --- |
| 1 | 开或关 |

> d e f
"""
PAGES = {"doc/a.md": ENGLISH, "doc/zh/a.zh.md": CHINESE,
         "doc/faults/b.md": "# The end of b\n", "doc/zh/faults/b.zh.md": "# 乙的结束\n"}


class Differences(unittest.TestCase):
    def assert_found(self, old, new, message, name="doc/zh/a.zh.md"):
        self.assertIn(old, PAGES[name])
        found = list(languages.findings({**PAGES, name: PAGES[name].replace(old, new)}))
        self.assertEqual(len(found), 1, found)
        self.assertIn(message, found[0])

    def test_other_prose_and_comments_are_no_difference(self):
        self.assertEqual(list(languages.findings(PAGES)), [])

    def test_a_command_differs(self):
        self.assert_found("c   #", "d   #", "has 'd' where the English page has 'c'")
        self.assert_found("c   # 现在\n", "", "where the English page has 'c'")
        self.assert_found("sh n1", "sh n2", "has '```sh n2'")
        self.assert_found("> d e f\n", "> d e f\n```\ng\n```\n", "6 lines in blocks, and 3")
        self.assert_found("`a`", "`b`", "lacks 'a' and alone has 'b'")

    def test_a_quote_differs(self):
        self.assert_found("> d e f", "> d e", "lacks '> d e f'")

    def test_a_table_differs(self):
        self.assert_found("| 1 | 开或关 |\n", "", "table 1 has 2 lines, and 3")
        self.assert_found("开或关", "开 | 关", "line 3 of table 1 has 3 columns, and 2")
        self.assert_found("| 1 |", "\n| 1 |", "2 tables, and 1")

    def test_a_heading_differs(self):
        self.assert_found("## 表\n", "", "1 headings, and 2")
        self.assert_found("## 表", "### 表", "doc/zh/a.zh.md:9: a heading of level 3, and of level 2")

    def test_a_link_leads_to_the_other_language(self):
        self.assert_found("faults/b.zh.md", "../faults/b.md", "must lead to doc/zh/faults/b.zh.md")
        self.assert_found("faults/b.md", "zh/faults/b.zh.md", "must lead to doc/faults/b.md", name="doc/a.md")

    def test_a_link_leads_to_another_page_or_to_no_heading(self):
        self.assert_found("developers/c.md", "developers/d.md", "lacks 'doc/developers/c.md'")
        self.assert_found("#乙的结束", "#the-end-of-b", "has no heading #the-end-of-b")

    def test_a_link_may_lead_to_an_explicit_anchor(self):
        pages = {**PAGES, "doc/zh/faults/b.zh.md": '<a id="乙的结束"></a>\n\n# 乙\n'}
        self.assertEqual(list(languages.findings(pages)), [])

    def test_every_user_page_needs_both_languages_and_no_other_page_does(self):
        lonely = ["README.md", "doc/a.md", "doc/faults/c.md", "doc/monitoring/README.md",
                  "doc/zh/b.zh.md"]
        with tempfile.TemporaryDirectory() as top:
            subprocess.run(["git", "init", "-q", top], check=True)
            for name in (*lonely, "doc/developers/d.md", "tests/README.md"):
                os.makedirs(os.path.dirname(f"{top}/{name}"), exist_ok=True)
                with open(f"{top}/{name}", "w", encoding="utf-8") as file:
                    file.write("# A\n")
            done = subprocess.run([sys.executable, languages.__file__], cwd=top,
                                  env={**os.environ, "PYTHONPATH": CHECKOUT}, stdout=subprocess.PIPE,
                                  text=True, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertEqual([line.partition(" has no page in the other language")[0]
                          for line in done.stdout.splitlines()], lonely)


class Messages(unittest.TestCase):
    CATALOG = messages.catalog('msgid "%s is not back yet"\nmsgstr "%s 尚未恢复"\n')

    def wrong(self, text):
        return list(messages.wrong_quotations("a.zh.md", text, self.CATALOG))

    def test_the_words_of_the_catalog_pass(self):
        self.assertEqual(self.wrong("见 `n1 尚未恢复`。\n```text\nn2 尚未恢复   # 注释\n```\n"
                                    "> ... is not back yet\n\n> ... 尚未恢复\n"), [])

    def test_other_chinese_words_are_found(self):
        self.assertEqual(self.wrong("见 `n1 未恢复`。"),
                         ['a.zh.md:1: the catalog does not have "未恢复"'])

    def test_an_english_message_is_found(self):
        for text in ("见 `n1 is not back yet`。", "```text\nn1 is not back...\n```",
                     "> ... is not back yet"):
            self.assertIn("a Chinese terminal translates", "".join(self.wrong(text)), text)

    def test_a_page_must_name_the_findings_that_refer_to_it(self):
        pages = {"f/all.md": "| `a` | [b](b.md) |\n| `c` | [b](b.md#c) |\n| `d` | [e](e.md) |\n",
                 "f/b.md": "`a`", "f/e.md": ""}
        self.assertEqual(list(messages.missing_ids("f/all.md", "f/b.md", pages)),
                         ["f/b.md does not name the finding `c`"])
