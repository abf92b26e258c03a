# SPDX-License-Identifier: GPL-2.0-or-later
"""A terminal with a Chinese locale gets Chinese, and a script never does.  test_help.py tests
the help and the choice of the language."""
import gettext
import itertools
import json
import os
import re
import subprocess

import pytest

from tests.agent import test_terminal
from tests.agent.test_help import width
from tests.agent.test_terminal import CLI, ENVIRONMENT, OUTLOOK, Terminal

pytestmark = test_terminal.pytestmark
directory, keeper = test_terminal.directory, test_terminal.keeper
slow_import = test_terminal.slow_import

CHINESE = ("env", "LANG=zh_CN.UTF-8", CLI)
CONVERSION = re.compile(r"%(?:(\d+)\$)?(\.0)?-?([a-zA-Z%])")


def screen_of(*words):
    with Terminal(*CHINESE, *words) as terminal:
        return terminal.finish()[1]


def set_findings(keeper, findings):
    path = keeper.directory / "status"
    status = json.loads(path.read_text())
    status["databases"][0]["findings"] = [
        {"id": "of_a_later_release", "severity": "warning", "node": "", "sentence": sentence,
         "remedy": remedy} for sentence, remedy in findings]
    path.write_text(json.dumps(status))


def test_the_last_line_and_the_findings_are_chinese_only_on_a_terminal(keeper):
    set_findings(keeper, [("the disk of n2 is 97 % full", "df -h   # on every node")])
    assert screen_of("status").splitlines()[-2:] == [
        "n2 的磁盘已用 97 %；df -h   # 在每个节点上执行", "n2 将接管（借助仲裁设备的一票），不会丢失数据"]
    assert screen_of("status", "--json").isascii() and screen_of("metrics").isascii()
    piped = subprocess.run([*CHINESE, "status"], env=ENVIRONMENT, capture_output=True, text=True,
                           timeout=60, check=True).stdout
    assert piped.isascii() and OUTLOOK in piped


def test_a_summary_is_aligned_and_the_answer_is_not_translated(keeper):
    keeper.change(n1={"presence": "away"})
    with Terminal(*CHINESE, "promote", "--force", "n2") as terminal:
        summary = terminal.expect(r"\n\n((?:  \S+: +\S.*\n){5})\n是否将 db 的节点 n2 升主？")[1]
        assert not re.search("[a-z]{3} [a-z]{2}", terminal.text), terminal.text
        terminal.type("是\n")
        terminal.expect("gaussha: 未确认：未执行任何操作")
    assert len({width(label) for label in re.findall(r"(?m)^  \S+: +", summary)}) == 1


def test_check_has_chinese_findings_and_totals():
    screen = screen_of("check", "--local")
    assert re.search(r"(?m)^故障 +keeper +本节点上未运行守护进程（gausshad）\n +处理： systemctl ", screen)
    assert re.search(r"\n\d+ 个故障，\d+ 个警告\n$", screen)


def test_the_warnings_of_a_plan_are_chinese_only_on_a_terminal(slow_import):
    words = ["env", "LANG=zh_CN.UTF-8", *slow_import[:slow_import.index("--apply")]]
    with Terminal(*words) as terminal:
        screen = terminal.finish()[1]
    piped = subprocess.run(words, env=ENVIRONMENT, capture_output=True, text=True, timeout=60,
                           check=True).stdout
    assert "# 只有各节点能与复制端口建立新连接" in screen and "# 注意：" in screen
    assert not re.search("# (Note|Warning|WARNING)", screen), screen
    assert piped.isascii() and "# Only the nodes can open" in piped and "# Note: " in piped


def filled(text, arguments):
    """Like printf, for arguments that are texts."""
    following = itertools.count(1)

    def argument(found):
        if found[3] == "%":
            return "%"
        value = arguments[int(found[1] or next(following)) - 1]
        return "" if found[2] else value

    return CONVERSION.sub(argument, text)


def sample(english, chinese, name, clause):
    """Returns a sentence of this format, and its translation.  A text after a colon at the end
    is the clause, a pair of English and Chinese.  Other texts are names with their number."""
    kinds = [found for found in CONVERSION.finditer(english) if found[3] != "%"]
    shown = [found for found in CONVERSION.finditer(chinese) if found[3] != "%"]
    dropped = {int(found[1] or i + 1) for i, found in enumerate(shown) if found[2]}
    arguments = ["s" if i in dropped else str(i) if found[3] != "s"
                 else "" if english[found.end():].startswith("%s") else name.format(i)
                 for i, found in enumerate(kinds, 1)]
    if clause is None or not english.endswith(": %s"):
        return filled(english, arguments), filled(chinese, arguments)
    return (filled(english, [*arguments[:-1], clause[0]]),
            filled(chinese, [*arguments[:-1], clause["%-s" not in chinese]]))


def formats(least_letters):
    with open(os.path.join(os.path.dirname(CLI), "gaussha.mo"), "rb") as file:
        catalog = gettext.GNUTranslations(file)._catalog
    return [(english, chinese) for english, chinese in catalog.items() if "%" in english and
            len(re.findall("[A-Za-z]", CONVERSION.sub("", english))) >= least_letters]


def expect_translations(keeper, samples):
    """The status prints a question mark for a newline."""
    assert len(samples) > 50
    wrong = []
    for first in range(0, len(samples), 100):
        part = samples[first:first + 100]
        set_findings(keeper, [(english, "") for english, _ in part])
        lines = screen_of("status").splitlines()[-len(part) - 1:-1]
        wrong += [(english, line) for (english, chinese), line in zip(part, lines)
                  if "".join(line.split()) != "".join(chinese.replace("\n", "?").split())]
    assert not wrong, "\n".join(map(" -> ".join, wrong))


FULL = "the disk of /run/lab/storage/backup is full", "/run/lab/storage/backup 所在的磁盘已满"
FOREIGN = ["out of memory", "the size of /data/base is wrong: end of file", "/data is read-only"]


@pytest.mark.parametrize("name", ["n{}", "/var/lib/opengauss/data{}"])
def test_every_format_of_the_catalog_is_recognised(keeper, name):
    expect_translations(keeper, [sample(*entry, name, FULL) for entry in formats(1)])


def test_a_name_may_be_a_plain_word(keeper):
    expect_translations(keeper, [sample(*entry, "alpha", None) for entry in formats(4)])


@pytest.mark.parametrize("cause", FOREIGN)
def test_a_foreign_cause_is_not_changed(keeper, cause):
    expect_translations(keeper, [sample(*entry, "n{}", (cause, cause)) for entry in formats(12)
                                 if entry[0].endswith(": %s")])


def test_every_sentence_is_recognised_as_the_cause_of_another(keeper):
    causes = [sample(*entry, "/data/n{}", None) for entry in formats(12) if entry[0][:3] != "%s,"
              and re.match(r"(%[sud] )?[a-z]", entry[0])]
    expect_translations(keeper, [(f"the last backup has failed on n1: {english}",
                                  f"最近一次备份在 n1 上失败：{chinese}") for english, chinese in causes])


@pytest.mark.parametrize("line", [
    "LOG: archive command failed with exit code 1",
    "gaussha-archive: /mnt/archive is not this database's archive: is the storage mounted?"])
def test_a_line_of_the_servers_log_is_not_changed(keeper, line):
    set_findings(keeper, [("n1 does not archive its WAL: 3 files wait, the first for 40 s; "
                           f"its log has: {line}", "")])
    sentence, _, quoted = screen_of("status").splitlines()[-2].partition("；其日志显示：")
    assert quoted == line and "archive" not in sentence


@pytest.mark.parametrize("sentence", [*FOREIGN, "No such file or directory",
                                      "mount -o remount,rw /data",
                                      "FATAL: role omm is not permitted in this mode"])
def test_a_foreign_sentence_is_not_changed(keeper, sentence):
    set_findings(keeper, [(sentence, "")])
    assert screen_of("status").splitlines()[-2] == sentence
