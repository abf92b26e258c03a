# SPDX-License-Identifier: GPL-2.0-or-later
"""What gaussha shows on a terminal, and what a script gets instead.  The keeper's stand-in
answers with the status that the case gives it."""
import codecs
import json
import os
import pathlib
import pty
import re
import select
import signal
import subprocess
import tempfile
import time

import pytest

from tests import CHECKOUT
from tests.host.agent import test_choose_access
from tests.host.agent.own_keeper import KEEPER
from tests.harness.one_host import read_terminal

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]

CLI = os.path.join(CHECKOUT, os.environ.get("CLI", "build/gaussha"))
ENVIRONMENT = {"PATH": os.environ["PATH"], "TERM": "xterm", "NO_COLOR": "1",
               "GAUSSHOME": "/opt/og", "HA_logfacility": "none"}
ERASE, CLEAR, CTRL_C = "\r\033[K", "\033[H\033[J", "\x03"
SUMMARY = r"\n\n(  \w+: +\S.*\n){5}\n"
OUTLOOK = "n2 would take over if the quorum device votes for it, nothing would be lost"
LONG_S = 60


class Terminal:
    """Runs a command in the foreground of a new terminal."""

    def __init__(self, *words, columns=80):
        self.fd, line = pty.openpty()
        subprocess.run(["stty", "cols", str(columns), "-onlcr"], stdin=line, check=True)
        self.process = subprocess.Popen(
            ["env", "--default-signal=INT", "setsid", "--ctty", *words],
            stdin=line, stdout=line, stderr=line, env=ENVIRONMENT)
        os.close(line)
        self.text = ""
        self.decoder = codecs.getincrementaldecoder("utf-8")()
        self.until = time.monotonic() + LONG_S

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        os.close(self.fd)

    def read(self):
        """Returns False once the command has closed the terminal."""
        left_s = self.until - time.monotonic()
        assert left_s > 0 and select.select([self.fd], [], [], left_s)[0], self.text
        part = read_terminal(self.fd)
        self.text += self.decoder.decode(part)
        return bool(part)

    def expect(self, pattern):
        while not (found := re.search(pattern, self.text)):
            assert self.read(), self.text
        return found

    def type(self, text):
        os.write(self.fd, text.encode())

    def finish(self):
        """Returns the exit status, and the text that has not been erased."""
        while self.read():
            pass
        return self.process.wait(LONG_S), re.sub(".*" + re.escape(ERASE), "", self.text)


class Keeper:
    """The status of a healthy pair, as n1 sees it."""

    def __init__(self, directory):
        self.directory = directory
        common = {"presence": "heard", "has_database": True, "running": True, "answered": True,
                  "db_state": "Normal", "term": 7, "lsn": "0/5000148", "port": 15400,
                  "data": "old", "can_drain": True}
        self.nodes = {
            "n1": dict(common, id=1, name="n1", role="Primary", leased=True, guard="watchdog",
                       standbys=[{"name": "n2", "sync": "Sync", "state": "Streaming"}]),
            "n2": dict(common, id=2, name="n2", application_name="n2", role="Standby",
                       receiving=True)}
        self.change()

    def change(self, **nodes):
        for name, values in nodes.items():
            self.nodes[name].update(values)
        new = self.directory / "status.new"
        new.write_text(json.dumps({"node": 1, "databases": [{
            "name": "db", "view": {"active": True}, "nodes": list(self.nodes.values()),
            "virtual_ips": ["10.99.0.100", "fd00::100"],
            "record": {"term": 7, "primary": {"id": 1, "name": "n1"}},
            "outlook": {"safe": True, "node": "n2", "sentence": OUTLOOK}}]}))
        new.rename(self.directory / "status")


@pytest.fixture
def directory(host):
    """It disappears with the host's own /tmp."""
    return pathlib.Path(tempfile.mkdtemp(dir="/tmp"))


@pytest.fixture
def keeper(directory):
    with subprocess.Popen([KEEPER, directory], stdout=subprocess.PIPE, env=ENVIRONMENT) as process:
        assert process.stdout.readline() == b"ready\n"
        yield Keeper(directory)
        process.terminate()


@pytest.fixture
def slow_import(directory):
    """The words of a gaussha import whose pcs runs until the file "go" exists."""
    pcs = "#!/bin/sh\nuntil test -e go; do sleep 0.1; done\n"
    for name, text in dict(test_choose_access.FILES, pcs=pcs).items():
        (directory / name).write_text(text)
        (directory / name).chmod(0o755)
    return ["env", "-C", directory, "unshare", "--mount", "sh", "-c", test_choose_access.NODE, "sh",
            CLI, "import", "node.conf", "--apply", "--local-access", "owner"]


def in_script(*words, typed=""):
    done = subprocess.run([CLI, *words], input=typed, capture_output=True, text=True,
                          env=ENVIRONMENT, timeout=LONG_S, check=True)
    return done.stdout + done.stderr


def test_a_plan_is_summarised_and_its_wait_leaves_no_trace(slow_import, directory):
    with Terminal(*slow_import, columns=30) as terminal:
        terminal.expect(SUMMARY + r"Run these .* Type yes: $")
        terminal.type("yes\n")
        assert len(terminal.expect(r"0:\d\d waiting for pcs[^\r]*\.\.\.")[0]) < 30
        (directory / "go").touch()
        status, screen = terminal.finish()
    assert status == 0 and "waiting for" not in screen


def test_a_log_gets_a_comment_for_a_long_step(slow_import):
    with Terminal("sh", "-c", '"$@" 2>/dev/null | cat', "sh", *slow_import, "--yes") as terminal:
        assert int(terminal.expect(r"\n#   0:(\d\d) waiting for pcs .*\n")[1]) >= 5
    assert "\033" not in terminal.text


def test_ctrl_c_at_a_question_has_changed_nothing(slow_import):
    with Terminal(*slow_import) as terminal:
        terminal.expect("Type yes: ")
        terminal.type(CTRL_C)
        terminal.expect("interrupted: this attempt has changed nothing")


def test_a_copy_has_a_bar(keeper):
    with Terminal(CLI, "rebuild", "n2") as terminal:
        terminal.expect("waiting for n2 to begin")
        keeper.change(n2={"building": True, "percent": 25})
        terminal.expect(r"\[#{5}-{15}\] 25% waiting for n2 to copy the data")
        keeper.change(n2={"percent": 90})
        terminal.expect(r"\[#{18}--\] 90% ")
        keeper.change(n2={"building": False, "data": "new"})
        status, screen = terminal.finish()
    assert status == 0
    assert re.fullmatch(r"\s*[\d.]+ s  n2 is being rebuilt\n *[\d.]+ s  n2 is rebuilt\n", screen)


@pytest.mark.parametrize("words, awaited, left", [
    ("switchover --empty-unlogged", "to write a checkpoint", "a switchover that has begun continues"),
    ("switchover --empty-unlogged --wait 600", "running transactions", "there is no switchover"),
    ("rebuild n2", "to begin", "a rebuild that has begun continues")])
def test_ctrl_c_in_a_wait_says_what_is_left(keeper, words, awaited, left):
    with Terminal(CLI, *words.split()) as terminal:
        terminal.expect(awaited)
        terminal.type(CTRL_C)
        status, screen = terminal.finish()
    assert status == -signal.SIGINT
    assert f"\ngaussha: interrupted: {left}" in screen


def test_a_forced_promotion_is_summarised(keeper):
    keeper.change(n1={"presence": "away"})
    with Terminal(CLI, "promote", "--force", "n2") as terminal:
        terminal.expect(SUMMARY + "Promote n2 of db")
        terminal.type("yes\n")
        terminal.expect("not confirmed: nothing was done; .*--yes")


def test_only_a_terminal_gets_the_address_and_plainer_words(keeper):
    keeper.change(n2={"refusing": True})
    with Terminal(CLI, "status") as terminal:
        screen = terminal.finish()[1]
    assert "term 7\nvirtual IP 10.99.0.100 fd00::100, port 15400\nNODE" in screen
    assert "Normal, waits for a new primary" in screen
    assert "n2 would take over with the quorum device's vote, nothing would be lost" in screen
    lines = in_script("status").splitlines()
    assert "Normal, cut off by GaussHA" in lines[3] and lines[4:] == [OUTLOOK]


def test_a_watch_has_a_clock_and_keeps_its_columns(keeper):
    with Terminal(CLI, "status", "--watch") as terminal:
        terminal.expect(re.escape(CLEAR) + r"[\d-]{10} \d\d:\d\d:\d\d\ndb: primary n1")
        keeper.change(n1={"presence": "silent"},
                      n2={"db_state": "Need repair", "detail": "Disconnected", "lsn": "0/15000148"})
        row = terminal.expect(r"n2 .*Need repair")[0]
    head, = set(re.findall(r"NODE .*\n", terminal.text))
    assert len(head) <= 80
    assert (row.index("Standby"), row.index("Need")) == (head.index("ROLE"), head.index("STATE"))


def test_run_names_the_chosen_node_only_on_a_terminal(keeper):
    words = ("run", "--on", "standby", "--", "false")
    with Terminal(CLI, *words) as terminal:
        assert terminal.finish() == (
            0, "gaussha: the command was not run here: n2 is the node that runs it\n")
    assert in_script(*words) == ""


def test_the_health_port_lists_the_nodes(keeper):
    def get(path):
        head, body = in_script("health", typed=f"GET {path} HTTP/1.0\r\n\r\n").split("\n\n")
        return int(head.split()[1]), json.loads(body)
    assert get("/patroni") == get("/primary")
    assert get("/cluster") == (200, {"scope": "db", "members": [
        {"name": "n1", "role": "leader", "state": "running"},
        {"name": "n2", "role": "sync_standby", "state": "streaming", "lag": 0}]})
    assert get("/cluster?database=other")[0] == 503
    keeper.change(n1={"presence": "away"})
    assert get("/cluster")[1]["members"][0] == {"name": "n1", "role": "replica", "state": "unknown"}
