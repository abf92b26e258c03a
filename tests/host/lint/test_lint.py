# SPDX-License-Identifier: GPL-2.0-or-later
"""Everything that can be said of the sources without running them.  Needs a build."""
import os

import pytest

from tests.harness.programs import CHECKOUT, succeeds

pytestmark = [pytest.mark.quick, pytest.mark.computes]

RULES = {
    "folders include only what they may": "structure.py includes",
    "each folder keeps its budget of lines": "structure.py budgets",
    "a foreign library is used in few files": "structure.py libraries",
    "processes are started in lib": "structure.py forks",
    "servers are started with closed ports": "structure.py starts",
    "a unit survives the kill of one process": "structure.py units",
    "the superuser queries only catalogs": "structure.py queries",
    "decisions are pure": "structure.py purity",
    "no decision reads a sentence": "reasons.py",
    "the keeper has one boundary and one state": "structure.py boundary",
    "the keeper's folders call only downwards": "structure.py layers",
    "only the core writes its state": "structure.py state",
    "the page on safety lists the core and its size": "structure.py core",
    "nothing is too new for the oldest systems": "oldest.sh build",
    "functions and files are short": "size.sh",
    "exported names start with their subject": "structure.py names",
    "identifiers use no retired word": "structure.py words",
    "a type's name is defined once": "structure.py types",
    "the maps name only what exists": "map.sh",
    "the page on the protocol is current": "protocol.sh",
    "the page on a failover matches the code": "diagrams.py",
    "pages quote and link to what there is": "quotes.py",
    "every user page has a matching Chinese page": "languages.py",
    "the Chinese pages quote the catalog": "messages.py",
    "every text for people has a translation": "translations.sh",
    "every source carries its licence": "texts.sh",
    "pyflakes, mypy and shellcheck find nothing": "scripts.sh",
}
PRODUCT = ("*.c", ":!tests")
# An interrupted run repeats only one part.
TIDY_PARTS = 10


def sources(*patterns):
    return [name for name in succeeds("git", "ls-files", *patterns).split()
            if os.path.exists(f"{CHECKOUT}/{name}")]


@pytest.mark.parametrize("rule", RULES)
def test_rule(rule):
    succeeds(*f"tests/host/lint/{RULES[rule]}".split())


def test_the_layout_is_that_of_clang_format():
    succeeds("clang-format", "--dry-run", "--Werror", *sources("*.c", "*.h"))


@pytest.mark.analyser
class TestAnalysers:
    def test_cppcheck_finds_nothing(self):
        succeeds("cppcheck", "--quiet", "--error-exitcode=1", "--inline-suppr", "-I.", "-j2",
                 "--enable=warning,performance,portability", "--std=c11",
                 "-DG_DEFINE_AUTOPTR_CLEANUP_FUNC(type,function)=",
                 "-DG_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(type,function)=",
                 "-DG_STRINGIFY(word)=#word",
                 "-UTEXT_SIZE", "-UPEERS_COUNT",   # it cannot parse these macros
                 "--suppress=missingIncludeSystem", *sources(*PRODUCT))

    @pytest.mark.parametrize("part", range(TIDY_PARTS))
    def test_clang_tidy_finds_nothing(self, part):
        succeeds("tests/host/lint/tidy.sh", *sources(*PRODUCT)[part::TIDY_PARTS])
