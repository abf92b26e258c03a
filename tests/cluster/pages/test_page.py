# SPDX-License-Identifier: GPL-2.0-or-later
"""How a page is read: its commands and what they show, its quotes and its links."""
import re
import subprocess
import unittest
from xml.etree import ElementTree

import pytest

from tests import CHECKOUT
from tests.cluster.pages import page
from tests.cluster.pages.substitutions import Substitutions
from tests.host.lint import quotes

pytestmark = pytest.mark.quick

PAGE = """Words.

```sh all omm
one   two
three \\
    four
```

```text
a ... b
c
```

```
not typed
```
"""


class Commands(unittest.TestCase):
    def test_a_block_says_where_and_as_whom_it_is_typed_and_what_it_shows(self):
        block, = page.blocks(PAGE)
        self.assertEqual((block.where, block.user), ("all", "omm"))
        self.assertEqual(block.commands, ["one two", "three four"])
        self.assertEqual(block.shows, ["a ... b", "c"])

    def test_a_block_knows_its_heading_and_whether_it_is_for_a_pair(self):
        first, second = page.blocks("```sh n1\na\n```\n## B\n```sh pair:all\nb\n```\n")
        self.assertEqual((first.heading, first.for_pair), ("", False))
        self.assertEqual((second.heading, second.for_pair, second.where), ("B", True, "all"))

    def test_a_subheading_ends_with_its_section(self):
        found = page.blocks("## A\n### B\n```sh n1\na\n```\n## C\n```sh n1\nb\n```\n")
        self.assertEqual([(one.heading, one.subheading) for one in found], [("A", "B"), ("C", "")])

    def test_the_commands_of_the_readme_are_typed_by_the_page_that_installs(self):
        typed = {command for block in page.blocks(quotes.read(f"{CHECKOUT}/doc/install.md"))
                 for command in block.commands}
        section = quotes.read(f"{CHECKOUT}/README.md").partition("## Install it\n")[2]
        _, _, lines = next(page.fences(section))
        shown = {line.partition("#")[0].strip() for line in lines}
        self.assertEqual((len(shown), shown - typed), (4, set()))

    def test_what_is_quoted_keeps_its_blanks(self):
        block, = page.blocks("```sh n1\necho 'a  b'\n```\n")
        self.assertEqual((block.user, block.commands), ("root", ["echo 'a  b'"]))

    def test_a_here_document_is_one_command(self):
        document = "cat <<'END'\n  a  b\n\nEND"
        block, = page.blocks(f"```sh n1\n{document}\nc\n```\n")
        self.assertEqual(block.commands, [document, "c"])
        with self.assertRaises(page.PageError):
            page.blocks("```sh n1\ncat <<'END'\na\n```\n")

    def test_a_page_that_makes_no_sense_is_refused(self):
        for text in ("", "```sh n1\n```\n", "```sh n1\na\n", "```text\na\n```\n",
                     "```sh n1\na\n```\n```text\nb\n```\n```text\nc\n```\n"):
            with self.assertRaises(page.PageError):
                page.blocks(text)

    def test_lines_are_seen_in_their_order_whatever_the_blanks(self):
        printed = "x\n  a\t 1 2  b \ny\nc\n"
        self.assertIsNone(page.unseen(["a ... b", "c"], printed))
        self.assertEqual(page.unseen(["c", "a ... b"], printed), "a ... b")
        self.assertEqual(page.unseen(["a b"], printed), "a b")
        self.assertEqual(page.unseen(["c", "c"], printed), "c")

    def test_a_command_is_replaced_where_a_row_says_so_and_only_there(self):
        rows = Substitutions()
        self.assertEqual(rows.of("gs_ctl stop -D /x"), "gs_ctl stop -D /x")
        self.assertEqual(rows.of("systemctl enable --now pcsd"), "systemctl enable --now pcsd")
        before = len(rows.unused())
        self.assertEqual(rows.of("mv /opt/openGauss /opt/openGauss-old"), "")
        self.assertEqual(len(rows.unused()), before - 1)


class Quotes(unittest.TestCase):
    SOURCE = 'log_info("%s: it has %u of "\n    "%.1f parts", a, b);'

    def wrong(self, text):
        known = set(quotes.sentences(self.SOURCE))
        return list(quotes.missing("README.md", text, known))

    def test_a_sentence_is_found_with_what_is_filled_in_as_dots(self):
        self.assertEqual(self.wrong("> ...: it has ... of ... parts\n"), [])
        self.assertEqual(self.wrong("> it has ... of ... parts\n"), [])

    def test_a_sentence_that_no_source_has_is_told(self):
        self.assertEqual(len(self.wrong("> it had ... of ... parts\n")), 1)
        self.assertEqual(len(self.wrong("> it ...\n")), 1)

    def test_a_link_that_leads_nowhere_is_told(self):
        self.assertEqual(self.wrong("see [x](https://example.org) and [y](Makefile)\n"), [])
        self.assertEqual(len(self.wrong("see [x](nowhere.md)\n")), 1)
        self.assertEqual(len(self.wrong("see `doc/nowhere.md`\n")), 1)
        self.assertEqual(self.wrong("```\n`doc/nowhere.md`\n```\n"), [])


class Reference(unittest.TestCase):
    """doc/reference.md lists every parameter once, and leaves its description to the agent."""

    def section(self, agent):
        text = quotes.read(f"{CHECKOUT}/doc/reference.md")
        return text.partition(f"### `ocf:gaussha:{agent}`\n")[2].partition("\n#")[0]

    def rows(self, agent):
        cells = re.findall(r"(?m)^\|.*\| (`.*`) \|$", self.section(agent))
        return [re.findall(r"`(\w+)`", cell) for cell in cells]

    def parameters(self, agent):
        said = subprocess.run([f"{CHECKOUT}/build/{agent}", "meta-data"], check=True,
                              stdout=subprocess.PIPE).stdout
        return {one.get("name"): one for one in ElementTree.fromstring(said).iter("parameter")}

    def test_it_has_the_parameters_that_there_are(self):
        for agent in ("opengauss", "vip"):
            known = self.parameters(agent)
            self.assertGreater(len(known), 5)
            self.assertCountEqual(sum(self.rows(agent), []), known)

    def test_it_names_the_parameters_whose_change_restarts_the_resource(self):
        warning = re.search(r"\*\*Changing (.*) restarts", self.section("opengauss"))[1]
        for agent, named in (("opengauss", re.findall(r"`(\w+)`", warning)),
                             ("vip", self.rows("vip")[0])):
            self.assertCountEqual(named, [name for name, one in self.parameters(agent).items()
                                          if one.get("reloadable") != "1"])
