# SPDX-License-Identifier: GPL-2.0-or-later
"""A terminal with a Chinese locale gets Chinese, and a script never does.  test_help.py tests
the help and the choice of the language."""
import json
import re
import subprocess

from tests.host.agent import test_terminal
from tests.host.agent.test_help import gaussha, width
from tests.host.agent.test_terminal import CLI, ENVIRONMENT, OUTLOOK, Terminal

pytestmark = test_terminal.pytestmark
directory, keeper = test_terminal.directory, test_terminal.keeper
slow_import = test_terminal.slow_import

CHINESE = ("env", "LANG=zh_CN.UTF-8", CLI)


def screen_of(*words):
    with Terminal(*CHINESE, *words) as terminal:
        return terminal.finish()[1]


def change_status(keeper, **members):
    path = keeper.directory / "status"
    status = json.loads(path.read_text())
    status["databases"][0].update(members)
    path.write_text(json.dumps(status))


def finding(name, sentence, remedy=""):
    return {"id": name, "severity": "warning", "node": "n2", "sentence": sentence, "remedy": remedy}


def test_a_finding_of_the_keeper_is_chinese_by_its_id_only_on_a_terminal(keeper):
    change_status(keeper, findings=[finding("data_disk_fills", "the disk is 97 % full", "df -h")])
    sentence, quoted, remedy, last = screen_of("status").splitlines()[-4:]
    assert sentence == "n2：数据库的磁盘使用率达到 disk_warning [data_disk_fills]"
    assert quoted == "    原文：“the disk is 97 % full; df -h”"
    assert remedy.startswith("    处理：") and "释放空间" in remedy
    assert last == "n2 将接管（借助仲裁设备的一票），不会丢失数据"
    assert screen_of("status", "--json").isascii() and screen_of("metrics").isascii()
    piped = subprocess.run([*CHINESE, "status"], env=ENVIRONMENT, capture_output=True, text=True,
                           timeout=60, check=True).stdout
    assert piped.isascii() and OUTLOOK in piped
    assert "\nthe disk is 97 % full\n" in piped


def test_a_finding_of_a_later_release_stays_as_it_is(keeper):
    change_status(keeper, findings=[finding("new_kind", "n2 is not fenced yet", "crm_mon -1")])
    assert screen_of("status").splitlines()[-2] == "n2 is not fenced yet; crm_mon -1 [new_kind]"


def test_a_forecast_that_says_more_than_its_fields_is_quoted(keeper):
    sentence = "nobody could take over: n2 is being rebuilt"
    change_status(keeper, outlook={"safe": False, "node": "n2", "sentence": sentence},
                  findings=[finding("failover_unsafe", sentence)])
    assert screen_of("status").splitlines()[-1] == \
        f"下一次故障可能导致服务中断；原文：“{sentence}” [failover_unsafe]"


def test_the_status_has_chinese_heads_above_their_columns(keeper):
    lines = screen_of("status").splitlines()
    assert re.match(r"db：主机 n1，任期 \d+$", lines[0])
    heads, row = (next(line for line in lines if line.startswith(word)) for word in ("节点", "n1"))
    assert "在线" in row
    assert width(heads.partition("角色")[0]) == width(row.partition("Primary")[0])


def test_a_name_that_is_a_word_of_the_catalog_is_not_translated(keeper):
    assert screen_of("warning").startswith('gaussha: 没有 "warning" 命令')


def test_an_error_is_chinese_with_its_causes(tmp_path):
    assert screen_of("import", f"{tmp_path}/node.conf").endswith("：没有那个文件或目录\n")


def test_a_wait_and_the_advice_after_ctrl_c_are_chinese(keeper):
    with Terminal(*CHINESE, "rebuild", "n2") as terminal:
        terminal.expect("等待 n2 开始")
        terminal.type("\x03")
        terminal.expect("gaussha: 已中断：已开始的重建会继续进行")


def test_a_watch_is_chinese(keeper):
    with Terminal(*CHINESE, "status", "--watch") as terminal:
        terminal.expect("n2 将接管")
        assert "在线" in terminal.text


def test_a_path_keeps_its_bytes_on_a_gbk_terminal():
    path = "/不存在/node.conf".encode("gbk")
    screen = gaussha("import", path, LANG="zh_CN.GBK")
    assert path in screen and screen.decode("gbk").endswith("没有那个文件或目录\n")


def test_other_programs_get_the_users_environment(keeper):
    screen = screen_of("run", "--on", "primary", "--", "env")
    assert "LANG=zh_CN.UTF-8" in screen and "LANGUAGE" not in screen


def test_another_node_translates_only_if_it_is_asked_to():
    def lines(**language):
        request = json.dumps({"command": "check", "arguments": {}, **language})
        done = subprocess.run([CLI, "envelope"], input=request, env=ENVIRONMENT, timeout=120,
                              capture_output=True, encoding="utf-8", check=True)
        return [line for line in done.stdout.splitlines() if line]

    result, reply = lines(language="zh_CN.UTF-8")
    assert "本节点上未运行守护进程" in result and json.loads(reply)["result"] == "done"
    # Release 0.8.0 asks for zh_CN, and reads the reply's sentences.
    for language in ({}, {"language": "fr_FR"}, {"language": "zh_CN"}):
        assert "".join(lines(**language)).isascii()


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
    assert re.search(r"(?m)^故障 +守护进程 +本节点上未运行守护进程（gausshad） \[keeper_silent\]\n"
                     r" +处理：systemctl ", screen)
    assert re.search(r"\n\d+ 个故障，\d+ 个警告\n$", screen)


def test_a_full_width_answer_is_named(keeper):
    keeper.change(n1={"presence": "away"})
    with Terminal(*CHINESE, "promote", "--force", "n2") as terminal:
        terminal.expect("是否将 db 的节点 n2 升主？")
        terminal.type("ｎ２\n")
        terminal.expect(r"全角字符 \[ｎ\]")
        terminal.expect("gaussha: 未确认：未执行任何操作")


def test_a_full_width_colon_is_blamed_only_if_the_time_is_not_understood():
    assert "全角" not in screen_of("restore", "--to", "2099-01-04 12：00：00", "--dry-run")
    assert "全角" not in screen_of("restore", "--to=2099-01-04 12：00：00", "--dry-run")
    assert "全角" in screen_of("restore", "--to", "2099-01-04 １２:00", "--dry-run")


def test_check_translates_the_forecast_and_the_stopped_nodes(keeper):
    sentence = "the next failure may stop the service: db: nobody could take over"
    keeper.change(n1={"running": False}, n2={"running": False})
    change_status(keeper, findings=[finding("failover_unsafe", sentence)])
    screen = screen_of("check", "--local")
    assert "再发生一次故障就可能中断业务：db；原文：“nobody could take over”" in screen
    assert "db 在 n1, db 在 n2 上未运行" in screen


def test_the_fencings_are_chinese_or_quoted(keeper):
    row = {"when": 1, "target": "n1", "by": "n2"}
    (keeper.directory / "status").write_text(json.dumps({"databases": [], "fencings": [
        {**row, "device": "Pacemaker's", "proof": "reported by Pacemaker, requested by crmd on n2"},
        {**row, "device": "fence_gaussha", "proof": "its lease has ended"}]}))
    screen = screen_of("history")
    assert re.search("Pacemaker 的设备 +由 Pacemaker 报告，请求方为 n2 上的 crmd", screen)
    assert "原文：“its lease has ended”" in screen


def test_the_warnings_of_a_plan_are_chinese_only_on_a_terminal(slow_import):
    words = ["env", "LANG=zh_CN.UTF-8", *slow_import[:slow_import.index("--apply")]]
    with Terminal(*words) as terminal:
        screen = terminal.finish()[1]
    piped = subprocess.run(words, env=ENVIRONMENT, capture_output=True, text=True, timeout=60,
                           check=True).stdout
    assert "# 只有各节点能与复制端口建立新连接" in screen and "# 注意：" in screen
    assert not re.search("# (Note|Warning|WARNING)", screen), screen
    assert piped.isascii() and "# Only the nodes can open" in piped and "# Note: " in piped
