# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha help is in Chinese on a terminal with a Chinese locale, and is translated completely."""
import os
import pty
import re
import subprocess
import tempfile
import tty
import unicodedata
import unittest

import pytest

from tests import CHECKOUT
from tests.harness.one_host import read_terminal

pytestmark = pytest.mark.quick


CLI = os.path.join(CHECKOUT, os.environ.get("CLI", "build/gaussha"))
COLUMNS = 80


def gaussha(*words, **environment):
    """Returns what the command writes to a terminal."""
    screen, line = pty.openpty()
    tty.setraw(line)
    with subprocess.Popen([CLI, *words], env=environment, stdin=subprocess.DEVNULL,
                          stdout=line, stderr=line) as process:
        os.close(line)
        text = b"".join(iter(lambda: read_terminal(screen), b""))
    os.close(screen)
    assert process.returncode >= 0, f"gaussha {words} died of a signal"
    return text


def all_help(locale, encoding="utf-8"):
    """The lines of the overview and of every subcommand's help."""
    commands = re.findall(r"(?m)^    ([a-z-]+) ", gaussha("help").decode())
    assert "status" in commands
    return [line for words in ([], *([command] for command in commands))
            for line in gaussha("help", *words, LANG=locale).decode(encoding).splitlines() if line]


def width(line):
    return sum(2 if unicodedata.east_asian_width(character) in "WF" else 1 for character in line)


class Texts(unittest.TestCase):
    maxDiff = None

    def test_every_text_has_a_translation(self):
        missing = sorted({line for line in all_help("zh_CN.UTF-8") if line.isascii()})
        self.assertFalse(missing, "\npo/zh_CN.po has no translation of:\n" + "\n".join(missing))

    def test_a_pipe_gets_english(self):
        piped = subprocess.run([CLI, "help"], env={"LANG": "zh_CN.UTF-8"}, capture_output=True,
                               timeout=60, check=True)
        self.assertEqual(piped.stdout, gaussha("help"))

    def test_json_gets_english(self):
        self.assertTrue(gaussha("status", "--json", "--x", LANG="zh_CN.UTF-8").isascii())

    def test_an_error_and_its_advice_have_one_language(self):
        self.assertEqual(gaussha("stauts", LANG="zh_CN.UTF-8").decode(),
                         'gaussha: 没有 "stauts" 命令\n您是否要执行：gaussha status\n')

    def test_every_finding_is_explained_in_both_languages(self):
        with open(f"{CHECKOUT}/protocol/finding_ids.h", encoding="utf-8") as file:
            kinds = re.findall(r'ROW\(\w+, "(\w+)", (\w+)', file.read())
        self.assertGreater(len(kinds), 200)
        for name, severity in kinds:
            self.assertRegex(gaussha("help", name).decode("ascii"),
                             rf"^{name} \({severity.lower()}\)\n\n\S[^`\[]+\n$")
            chinese = gaussha("help", name, LANG="zh_CN.GBK").decode("gbk")
            self.assertEqual([line for line in chinese.splitlines() if line and line.isascii()], [])

    def test_descriptions_fit_a_terminal_with_two_columns_for_a_chinese_character(self):
        self.assertEqual(width("主机：n1"), 8)
        self.assertEqual([line for line in all_help("zh_CN.UTF-8")
                          if width(line) > COLUMNS and not line.startswith("用法：")], [])

    def test_all_texts_are_the_same_in_the_other_chinese_character_sets(self):
        wanted = all_help("zh_CN.UTF-8")
        for charset in ("utf8", "GBK", "gb18030"):
            self.assertEqual(all_help(f"zh_CN.{charset}", charset), wanted, charset)
        self.assertEqual(all_help("zh_CN", "GB2312"), wanted)


class Guidance(unittest.TestCase):
    def test_the_commands_are_grouped_and_begin_with_the_first_steps(self):
        groups = [re.findall(r"(?m)^    (\w+)", part)
                  for part in gaussha("help").decode().split("\n\n")[1:-1]]
        self.assertEqual([group[:2] for group in groups], [
            ["prepare", "create"], ["status", "check"], ["switchover", "restart"],
            ["promote", "survive"]])

    def test_every_command_has_sentences_and_an_example_with_its_own_options(self):
        for command in re.findall(r"(?m)^    (\w+) ", gaussha("help").decode()):
            usage, description, *options, example = gaussha("help", command).decode().split("\n\n")
            self.assertRegex(description, r"(?s)^[A-Z].*\.$")
            for line in "".join(options).splitlines():
                self.assertRegex(line, r" [A-Z][a-z]+ .*\.$")
            self.assertRegex(example, rf"^Example: .*gaussha {command}\b")
            self.assertLessEqual(set(re.findall(r"--\w+", example)), set(re.findall(r"--\w+", usage)))
            for line in "\n".join([description, *options, example]).splitlines():
                self.assertLessEqual(len(line), COLUMNS, line)

    def test_a_typo_gets_the_nearest_commands_instead_of_all(self):
        for word, meant in (("stauts", "status"), ("STATUS", "status"), ("chek", "check"),
                            ("--status", "status"), ("switch", "switchover"), ("rnu", "run"),
                            ("rest", "restart, gaussha restore")):
            for words in ([word], ["help", word]):
                self.assertEqual(gaussha(*words).decode().splitlines()[1:],
                                 [f"Did you mean: gaussha {meant}"], words)

    def test_another_word_gets_the_way_to_the_help(self):
        for word in ("", "xyz", "frobnicate", "状态", "s" * 5000):
            self.assertEqual(gaussha(word).splitlines()[1:],
                             [b"To list the commands, run: gaussha help"], word)


class Locale(unittest.TestCase):
    def assert_usage(self, beginning, environments):
        for environment in environments:
            variables = dict(word.split("=") for word in environment.split())
            self.assertEqual(gaussha("help", **variables).partition(b"gaussha")[0], beginning,
                             environment)

    def test_these_select_chinese(self):
        self.assert_usage("用法：".encode(), (
            "LANG=zh_CN.UTF-8", "LANG=C.UTF-8 LC_MESSAGES=zh_CN.UTF-8",
            "LC_MESSAGES=C LC_ALL=zh_CN.UTF-8",
            "LC_ALL= LANG=zh_CN.UTF-8", "LANG=en_US.UTF-8 LANGUAGE=de::zh_CN:en",
            "LANG=zh_CN.GBK LC_CTYPE=C.UTF-8"))

    def test_these_select_english(self):
        self.assert_usage(b"usage: ", (
            "", "LANG=de_DE.UTF-8", "LANG=zhx", "LANG=zh_CN.UTF-8 LC_ALL=C", "LANGUAGE=zh_CN",
            "LANG=zh_CN.UTF-8 LC_MESSAGES=en_US.UTF-8", "LC_ALL=C LANGUAGE=zh_CN",
            "LANG=zh_CN.UTF-8 LANGUAGE=en"))

    def test_a_character_set_without_chinese_gets_english(self):
        self.assert_usage(b"usage: ", (
            "LANG=en_US.ISO-8859-1 LANGUAGE=zh_CN", "LANG=zh_CN.nonsense",
            "LANG=zh_CN." + "x" * 5000))

    def test_an_installed_locale_has_its_own_character_set(self):
        with tempfile.TemporaryDirectory() as top:
            subprocess.run(["localedef", "-i", "C", "-f", "GBK", f"{top}/zh_CN"], check=True)
            self.assert_usage("用法：".encode("gbk"), (f"LOCPATH={top} LANG=zh_CN",))

    def test_the_option_and_a_usage_error_are_translated_too(self):
        for words in (["--help"], ["status", "--help"], ["status", "--x"], []):
            self.assertIn("用法：gaussha", gaussha(*words, LANG="zh_CN.UTF-8").decode(), words)
