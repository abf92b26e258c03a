# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha on a host without a keeper: what it says of itself, and that every
word of it is in its manual and its completion."""
import fcntl
import json
import os
import re
import shutil
import struct
import subprocess
import tempfile
import unittest

import pytest

from tests import CHECKOUT

pytestmark = [pytest.mark.quick, pytest.mark.usefixtures("host")]


CLI = os.path.join(CHECKOUT, os.environ.get("CLI", "build/gaussha"))


@pytest.fixture(autouse=True)
def english(monkeypatch):
    monkeypatch.setenv("LANGUAGE", "en")


def gaussha(*words, **more):
    return subprocess.run([CLI, *words], stdin=subprocess.DEVNULL, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                          timeout=60, check=False, **more)


def read(name):
    with open(f"{CHECKOUT}/{name}", encoding="utf-8") as file:
        return file.read()


def commands():
    return re.findall(r"^    ([a-z]+) ", gaussha("help").stdout, re.M)


def options(command):
    return re.findall(r"^    (--[a-z]+) ", gaussha("help", command).stdout, re.M)


class Words(unittest.TestCase):
    def test_every_command_and_option_is_in_the_manual(self):
        manual = read("doc/man/gaussha.1").replace("\\-", "-")
        self.assertIn("status", commands())
        for command in commands():
            self.assertRegex(manual, rf"(?m)^\.B gaussha {command}\b")
            for option in options(command):
                self.assertIn(option, manual)

    def test_what_the_quorum_device_can_be_told_is_in_its_manual(self):
        manual = read("doc/man/gaussha-quorumd.8").partition(".SH CONFIGURATION")[2]
        paragraphs = re.split(r"^\.TP\n", manual, flags=re.M)
        rows = re.findall(r'\{ PARAM_IS_\w+\(([a-z_]+),(.*?) \},\n', read("quorumd/setting.c"),
                          re.S)
        self.assertGreater(len(rows), 8)
        for name, row in rows:
            found = [text for text in paragraphs if name in text.partition("\n")[0]]
            self.assertEqual(len(found), 1, name)
            default = re.match(r' "([0-9]+)"', row)
            if default and default[1] != "0":
                self.assertRegex(found[0], rf"\b{default[1]}\b", name)

    def test_the_manual_is_clean_roff(self):
        done = subprocess.run(
            ["groff", "-man", "-ww", "-Tascii", f"{CHECKOUT}/doc/man/gaussha.1"],
            stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, check=True)
        self.assertEqual(done.stderr, "")

    def complete(self, *words, path=os.environ["PATH"]):
        script = ('source "$0"; COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _gaussha; '
                  'printf "%s\\n" "${COMPREPLY[@]}"')
        done = subprocess.run(
            ["bash", "-c", script, f"{CHECKOUT}/packaging/completion/gaussha", "gaussha", *words],
            env=dict(os.environ, PATH=f"{os.path.dirname(CLI)}:{path}"),
            stdout=subprocess.PIPE, text=True, check=True)
        return done.stdout.split()

    def test_the_shell_completes_commands_and_their_options(self):
        self.assertEqual(sorted(self.complete("")), sorted(["help", *commands()]))
        self.assertEqual(self.complete("sw"), ["switchover"])
        self.assertEqual(self.complete("status", "--"), ["--json", "--watch", "--color"])
        self.assertEqual(self.complete("help", "his"), ["history"])

    def test_the_shell_completes_what_a_command_or_an_option_takes(self):
        self.assertEqual(self.complete("quorum", "d"), ["disable", "declare"])
        self.assertEqual(self.complete("quorum", "declare", ""), ["single", "none"])
        self.assertIn("--gateway", self.complete("quorum", "enable", ""))
        self.assertEqual(self.complete("quorum", "enable", "--relay", ""), ["on", "off"])
        self.assertEqual(self.complete("quorum", "enable", "--relay", "=", "of"), ["off"])
        self.assertEqual(self.complete("switchover", "--timeout", ""), [])
        self.assertEqual(self.complete("status", "--json", "--w"), ["--watch"])

    def test_nodes_and_files_are_completed(self):
        with tempfile.TemporaryDirectory() as top:
            with open(f"{top}/crm_node", "w", encoding="utf-8") as file:
                file.write("#!/bin/sh\necho '1 n1 member'\necho '2 n2 member'\n")
            os.chmod(f"{top}/crm_node", 0o755)
            path = f"{top}:{os.environ['PATH']}"
            self.assertEqual(self.complete("switchover", "--to", "", path=path), ["n1", "n2"])
            self.assertEqual(self.complete("switchover", "--to", "=", path=path), ["n1", "n2"])
            self.assertEqual(self.complete("promote", "--force", "n2", path=path), ["n2"])
            self.assertEqual(self.complete("import", f"{top}/crm"), [f"{top}/crm_node"])

    def test_the_version_is_told(self):
        self.assertEqual(gaussha("--version").stdout, f"gaussha {read('VERSION')}")


class Json(unittest.TestCase):
    def answer(self, *words):
        done = gaussha(*words)
        answer = json.loads(done.stdout)
        self.assertLessEqual({"ok", "changed", "differs", "error", "plan", "output"}, set(answer), words)
        self.assertEqual(answer["ok"], done.returncode == 0, words)
        return done.returncode, answer

    def test_every_command_takes_json_and_answers_a_usage_error_with_one_object(self):
        self.assertIn("switchover", commands())
        for command in commands():
            self.assertIn("--json", options(command))
            status, answer = self.answer(command, "--json", "--wrong")
            self.assertEqual((status, answer["changed"], answer["error"]),
                             (2, False, f"{command} has no option --wrong"))

    def test_any_typed_bytes_give_valid_json(self):
        done = subprocess.run([CLI, b'"\\\x1b\xff', "--json"], capture_output=True, check=False)
        self.assertEqual(json.loads(done.stdout)["error"], 'there is no command ""\\\x1b?"')

    def test_a_failure_has_its_reason_and_no_change(self):
        for words in (["status"], ["history"], ["metrics"], ["switchover", "--dry-run"]):
            status, answer = self.answer(*words, "--json")
            self.assertEqual((status, answer["changed"]), (1, False))
            self.assertIn("no keeper", answer["error"])

    def test_the_lines_of_the_output_are_kept(self):
        self.assertEqual(self.answer("help", "--json")[1]["output"], gaussha("help").stdout.splitlines())

    def test_a_dry_run_has_its_plan(self):
        answer = self.answer("rebuild", "n2", "--dry-run", "--json")[1]
        self.assertEqual((answer["changed"], answer["differs"], answer["plan"]),
                         (False, True, ["This would replace the data of that node with a new copy."]))

    def test_a_command_with_its_own_object_keeps_its_keys(self):
        self.assertIn("findings", self.answer("check", "--local", "--json")[1])

    def test_an_interrupted_command_prints_an_object(self):
        with subprocess.Popen([CLI, "import", "/dev/stdin", "--json"], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as process:
            # A pipe holds one page now, so the write returns once the command reads.
            process.stdin.write(b"\n" * (fcntl.fcntl(process.stdin, fcntl.F_SETPIPE_SZ, 1) + 1))
            process.stdin.flush()
            process.terminate()
            answer = json.load(process.stdout)
        self.assertEqual((answer["ok"], answer["error"]), (False, "interrupted"))


class Metrics(unittest.TestCase):
    def setUp(self):
        self.directory = tempfile.TemporaryDirectory()
        self.addCleanup(self.directory.cleanup)
        self.path = f"{self.directory.name}/gaussha.prom"

    def test_a_keeper_that_is_silent_leaves_nothing_old_behind(self):
        with open(self.path, "w", encoding="utf-8") as file:
            file.write("gaussha_has_primary 1\n")
        done = gaussha("metrics", "--output", self.path)
        self.assertEqual(done.returncode, 1)
        with open(self.path, encoding="utf-8") as file:
            text = file.read()
        self.assertRegex(text, r"(?m)^gaussha_keeper_answers 0$")
        self.assertNotIn("has_primary", text)
        self.assertEqual(os.stat(self.path).st_mode & 0o777, 0o644)
        self.assertEqual(os.listdir(self.directory.name), ["gaussha.prom"])
        done = subprocess.run(["promtool", "check", "metrics"], input=text, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual((done.returncode, done.stdout), (0, ""))

    def test_a_file_that_cannot_be_written_is_told(self):
        done = gaussha("metrics", "--output", f"{self.directory.name}/none/gaussha.prom")
        self.assertEqual(done.returncode, 1)
        self.assertIn("none/gaussha.prom.new: No such file or directory", done.stderr)


    def test_a_link_in_the_collectors_directory_is_not_followed(self):
        """A hard link to a file of root's would be emptied and readable for all."""
        with open(f"{self.directory.name}/secret", "w", encoding="utf-8") as file:
            file.write("secret")
        os.chmod(file.name, 0o600)
        os.link(file.name, f"{self.path}.new")
        self.assertEqual(gaussha("metrics", "--output", self.path).returncode, 1)
        with open(file.name, encoding="utf-8") as file:
            self.assertEqual(file.read(), "secret")
        self.assertEqual(os.stat(file.name).st_mode & 0o777, 0o600)

    def test_a_directory_that_the_collector_replaced_with_a_link_is_not_entered(self):
        collectors, system = (f"{self.directory.name}/{name}" for name in ("collector", "system"))
        os.mkdir(system)
        os.mkdir(collectors)
        os.symlink(system, f"{collectors}/textfile")
        command = ("metrics", "--output", f"{collectors}/textfile/gaussha.prom")
        gaussha(*command)
        self.assertEqual(os.listdir(system), ["gaussha.prom"])   # a link of root's own
        os.unlink(f"{system}/gaussha.prom")
        os.chown(collectors, 65534, 65534)
        done = gaussha(*command)
        self.assertEqual(done.returncode, 1)
        self.assertIn("is a symbolic link that another user may have created", done.stderr)
        self.assertEqual(os.listdir(system), [])


class Health(unittest.TestCase):
    def ask(self, method):
        done = subprocess.run([CLI, "health"], input=f"{method} /primary HTTP/1.0\r\n\r\n",
                              stdout=subprocess.PIPE, text=True, timeout=60, check=True)
        head, _, body = done.stdout.partition("\n\n")
        return int(re.search(r"(?m)^Content-Length: (\d+)$", head)[1]), body

    def test_the_length_is_that_of_the_body_and_for_head_that_of_get(self):
        length, body = self.ask("GET")
        self.assertEqual(length, len(body))
        self.assertGreater(length, 0)
        self.assertEqual(self.ask("HEAD"), (length, ""))
        self.assertEqual(self.ask("OPTIONS"), (0, ""))


class Import(unittest.TestCase):
    def setUp(self):
        self.directory = tempfile.TemporaryDirectory()
        self.addCleanup(self.directory.cleanup)
        self.path = f"{self.directory.name}/node.conf"

    def write(self, text):
        with open(self.path, "w", encoding="utf-8") as file:
            file.write(text)

    def test_a_node_conf_becomes_a_script_that_a_shell_can_read(self):
        self.write("[config]\ndb_datadir=/d\n[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.2\n"
                   "[zone1]\nvip=10.0.0.100\nping_list=10.0.0.254\n")
        done = gaussha("import", self.path, env=dict(os.environ, GAUSSHOME="/opt/mogdb"))
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("gausshome=/opt/mogdb", done.stdout)
        subprocess.run(["sh", "-n"], input=done.stdout, text=True, check=True)

    def test_what_is_no_node_conf_is_refused_with_file_and_line(self):
        self.write("[config]\nnonsense\n")
        done = gaussha("import", self.path)
        self.assertEqual(done.returncode, 1)
        self.assertEqual(done.stderr, f"gaussha: {self.path}: line 2: it is not a setting, or too long\n")
        self.assertEqual(gaussha("import", "/nowhere").stderr,
                         "gaussha: /nowhere: No such file or directory\n")
        self.write("[a]\nx=1\0")
        self.assertIn("is not a text file", gaussha("import", self.path).stderr)

    def test_a_named_pipe_is_refused_but_standard_input_is_read(self):
        os.mkfifo(self.path)
        self.assertIn("it is not a regular file", gaussha("import", self.path).stderr)
        for path in ("/dev/stdin", "/dev/fd/0"):
            done = subprocess.run([CLI, "import", path], input="[config]\ndb_port=1\n",
                                  text=True, stderr=subprocess.PIPE, timeout=60, check=False)
            self.assertIn("[config] has no db_datadir", done.stderr)

    @unittest.skipUnless(os.geteuid() == 0, "gives files to another user")
    def test_a_users_link_leads_only_to_that_users_file(self):
        self.write("")
        link = f"{self.path}.link"
        os.symlink(self.path, link)
        os.lchown(link, 1, 1)
        self.assertIn("belongs to another user", gaussha("import", link).stderr)
        os.chown(self.path, 1, 1)
        self.assertIn("it has no settings", gaussha("import", link).stderr)

    def test_of_an_empty_file_and_a_missing_directory_is_said_what_they_are(self):
        for text, sentence in (("", "it has no settings"),
                               ("[config]\ndb_port=1\n", "[config] has no db_datadir"),
                               ("[config]\ndb_datadir=d\n", "line 2: db_datadir of [config] is "
                                "not an absolute path: d")):
            self.write(text)
            self.assertEqual(gaussha("import", self.path).stderr,
                             f"gaussha: {self.path}: {sentence}\n")


    def serve(self, role, state):
        """A process that looks like a server in its data directory."""
        datadir = f"{self.directory.name}/data"
        os.mkdir(datadir)
        server = subprocess.Popen(["sleep", "60"], cwd=datadir)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        with open(f"{datadir}/postmaster.pid", "w", encoding="utf-8") as file:
            file.write(f"{server.pid}\n{datadir}\n")
        with open(f"{datadir}/gaussdb.state", "wb") as file:
            file.write(struct.pack("<III60x", role, 0, state))
        if os.geteuid() == 0:  # no database is root's
            os.chmod(self.directory.name, 0o755)
            for path in (datadir, f"{datadir}/postmaster.pid", f"{datadir}/gaussdb.state"):
                shutil.chown(path, "daemon", "daemon")
        self.write(f"[config]\ndb_datadir={datadir}\n[host1]\nip=10.0.0.1\n[host2]\n"
                   "ip=10.0.0.2\n")

    def test_a_database_that_serves_is_left_to_adopt(self):
        """Pacemaker would demote it; a standby in its normal state follows a primary."""
        for role, state in ((2, 1), (3, 1)):
            with self.subTest(role=role):
                self.setUp()
                self.serve(role, state)
                # Without any pcs that it could run.
                done = gaussha("import", "--apply", "--yes", self.path,
                               env={"PATH": self.directory.name})
                self.assertEqual((done.returncode, done.stdout), (1, ""))
                self.assertIn("nothing was done: the database in", done.stderr)
                self.assertIn("gaussha adopt", done.stderr)


PRIMITIVE = """<primitive id="v{0}" class="ocf" provider="gaussha" type="vip">
<instance_attributes id="v{0}-i"><nvpair id="v{0}-ip" name="ip" value="10.99.0.{0}"/>
<nvpair id="v{0}-n" name="cidr_netmask" value="24"/></instance_attributes>
<operations><op id="v{0}-m" name="monitor" interval="10s" timeout="20s"/>
<op id="v{0}-s" name="start" interval="0s" timeout="20s"/></operations></primitive>"""
BONDS = """<rsc_colocation id="c{0}" rsc="v{0}" with-rsc="db-clone" with-rsc-role="Promoted"
score="INFINITY"/><rsc_order id="o{0}" first="db-clone" first-action="promote" then="v{0}"
then-action="start"/>"""
CIB = """<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.7" epoch="1" num_updates="0"
admin_epoch="0"><configuration><crm_config/><nodes/><resources><clone id="db-clone">
<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="gaussha" type="opengauss"/></clone>{}</resources>
<constraints>{}</constraints></configuration><status/></cib>"""


class Check(unittest.TestCase):
    def test_every_address_of_a_large_cluster_is_looked_at(self):
        addresses = range(101, 141)
        with tempfile.TemporaryDirectory() as top:
            with open(f"{top}/cib.xml", "w", encoding="utf-8") as file:
                file.write(CIB.format("".join(PRIMITIVE.format(i) for i in addresses),
                                      "".join(BONDS.format(i) for i in addresses)))
            for tool in ("cibadmin", "crm_mon"):
                with open(f"{top}/{tool}", "w", encoding="utf-8") as file:
                    file.write(f"#!/bin/sh\nCIB_file={top}/cib.xml "
                               f"exec {shutil.which(tool)} \"$@\"\n")
                os.chmod(file.name, 0o755)
            done = gaussha("check", "--json",
                           env=dict(os.environ, PATH=f"{top}:{os.environ['PATH']}"))
        found = [finding["sentence"] for finding in json.loads(done.stdout)["findings"]
                 if finding["subject"].startswith("v1")]
        self.assertEqual(found, [f"10.99.0.{i} follows the primary"
                                 for i in addresses])

    def test_a_note_is_accepted_and_taken_back(self):
        with tempfile.TemporaryDirectory() as top:
            with open(f"{top}/cib.xml", "w", encoding="utf-8") as file:
                file.write(CIB.format("", ""))
            for tool in ("cibadmin", "crm_mon", "crm_attribute"):
                with open(f"{top}/{tool}", "w", encoding="utf-8") as file:
                    file.write(f"#!/bin/sh\nCIB_file={top}/cib.xml exec {shutil.which(tool)} \"$@\"\n")
                os.chmod(file.name, 0o755)

            def run(*words):
                return gaussha(*words, env=dict(os.environ, PATH=f"{top}:{os.environ['PATH']}"))

            self.assertIn("limits parallel actions", run("check").stdout)
            for wrong, said in ("no_fencing_device", "is a fault"), ("klock", "no finding has the id"):
                done = run("accept", "clock", wrong)
                self.assertEqual(done.returncode, 1)
                self.assertIn(said, done.stderr)
            self.assertEqual(run("accept").stdout, "No finding is accepted.\n")
            self.assertRegex(run("accept", "load_threshold", "clock", "clock").stdout,
                             r":\n  load_threshold +20\d\d-.*by \w+.*\n  clock .*\n$")
            said = run("check").stdout
            self.assertNotIn("limits parallel actions", said)
            self.assertRegex(said, "(?m)^ok +accepted .*load_threshold")
            self.assertEqual(run("accept", "--undo").returncode, 2)
            self.assertNotIn("load_threshold", run("accept", "--undo", "load_threshold").stdout)
            self.assertEqual(run("accept", "--undo", "load_threshold").returncode, 0)
            self.assertIn("limits parallel actions", run("check").stdout)

    @pytest.mark.rotating
    def test_a_program_that_starts_slowly_is_not_missing(self):
        """As pcs is on a host that swaps: a large program in Python."""
        with tempfile.TemporaryDirectory() as top:
            with open(f"{top}/pcs", "w", encoding="utf-8") as file:
                file.write("#!/bin/sh\nexec sleep 60\n")
            os.chmod(file.name, 0o755)
            done = gaussha("check", "--json",
                           env=dict(os.environ, PATH=f"{top}:{os.environ['PATH']}"))
        found = [(finding["severity"], finding["sentence"], finding["remedy"])
                 for finding in json.loads(done.stdout)["findings"]
                 if finding["sentence"].startswith("pcs")]
        self.assertEqual([(severity, remedy) for severity, _, remedy in found], [("warning", "")])
        self.assertIn("pcs is installed, but", found[0][1])

    def test_a_terminal_gets_colours_and_the_faults_last(self):
        done = subprocess.run(["script", "-qec", f"{CLI} check 2>/dev/null", "/dev/null"],
                              env=dict(os.environ, TERM="xterm", NO_COLOR=""), text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, timeout=60,
                              check=False)
        order = ["ok", "warning", "fault"]
        found = re.findall(r"(?m)^\033\[[\d;]+m(ok|warning|fault) ", done.stdout)
        self.assertEqual((found[0], found[-1], done.returncode), ("ok", "fault", 1))
        self.assertEqual(found, sorted(found, key=order.index))

    def test_without_a_cluster_each_finding_is_a_sentence_of_ours(self):
        done = gaussha("check")
        self.assertEqual((done.returncode, done.stderr), (1, ""))
        self.assertRegex(done.stdout, r"(?m)^fault +pacemaker +it does not run here$")
        self.assertNotIn("ended with status", done.stdout)


class Refusals(unittest.TestCase):
    def assert_refused(self, status, sentence, *words):
        done = gaussha(*words)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertEqual(done.stderr.splitlines()[0], f"gaussha: {sentence}")
        self.assertEqual(done.stdout, "")

    def test_a_line_that_makes_no_sense_ends_with_2_and_the_usage(self):
        self.assert_refused(2, 'there is no command "frobnicate"', "frobnicate")
        self.assert_refused(2, "status has no option --force", "status", "--force", "n1")
        self.assert_refused(2, "promote needs --force NODE", "promote", "db")
        self.assert_refused(2, "import needs NODE.CONF", "import")
        self.assert_refused(2, '--timeout takes a number from 1 to 3600, not "never"',
                            "switchover", "--timeout", "never")
        self.assert_refused(2, "quorum enable needs --gateway ADDRESS", "quorum", "enable")
        self.assert_refused(2, "quorum status has no option --relay",
                            "quorum", "status", "--relay", "on")
        self.assert_refused(2, "quorum needs enable, disable, status, confirm or declare",
                            "quorum", "reset")
        self.assert_refused(2, "quorum declare needs single or none", "quorum", "declare")
        self.assert_refused(2, "quorum declare needs single or none", "quorum", "declare", "yes")
        self.assert_refused(2, "quorum declare has no option --gateway",
                            "quorum", "declare", "single", "--gateway", "192.0.2.1")
        self.assert_refused(2, 'unexpected argument of quorum: "single"', "quorum", "status", "single")
        self.assert_refused(2, 'unexpected argument of quorum: "n1"',
                            "quorum", "declare", "single", "n1")
        self.assert_refused(2, '--relay takes on or off, not "perhaps"',
                            "quorum", "enable", "--relay", "perhaps")
        self.assert_refused(2, "--single-gateway takes no value", "create", "--single-gateway=no")
        self.assert_refused(1, "--undo takes no --single-gateway",
                            "adopt", "--undo", "--single-gateway")
        self.assert_refused(2, "quorum confirm needs --off NODE", "quorum", "confirm")
        self.assert_refused(2, "--abandon takes no time and no directory", "restore", "--abandon", "--to", "now")
        self.assert_refused(2, "restore needs --to TIME, --trial or DIRECTORY", "restore")
        self.assert_refused(2, "--unpack and --table need --to TIME", "restore", "--table", "a.b.c")
        self.assert_refused(2, "restore takes --into only with --table", "restore", "--to", "now", "--into", "a")
        self.assert_refused(2, "--trial, --unpack and --table exclude each other",
                            "restore", "--to", "now", "--unpack", "--table", "a.b.c")
        self.assert_refused(2, '--table takes DATABASE.SCHEMA.TABLE, not "a.b"',
                            "restore", "--to", "now", "--table", "a.b")
        self.assert_refused(2, '"+08" is no absolute path: if it belongs to the time, put the whole '
                            "time in quotes", "restore", "--to", "12:00", "+08")
        self.assert_refused(2, "restore takes --backups only with --to or --trial",
                            "restore", "--backups", "/mnt", "/data/db.restored")
        self.assert_refused(2, "copy open needs DIRECTORY, which gaussha copy list shows", "copy", "open")
        self.assertEqual(gaussha().returncode, 2)
        self.assertIn("usage: gaussha status", gaussha("status", "--x").stderr)

    def test_help_is_for_what_there_is(self):
        self.assert_refused(2, 'there is no command or finding "frobnicate"', "help", "frobnicate")
        for words in (["help", "status"], ["--help", "status"], ["status", "--help"],
                      ["status", "db", "-h"], ["promote", "--help"]):
            done = gaussha(*words)
            self.assertEqual((done.returncode, done.stderr), (0, ""), words)
            command = "promote" if "promote" in words else "status"
            self.assertTrue(done.stdout.startswith(f"usage: gaussha {command} "), words)
        for words in (["help"], ["help", "help"], ["-h"], ["--help"]):
            self.assertIn("    status ", gaussha(*words).stdout)

    def test_what_was_typed_is_not_let_loose_on_the_terminal(self):
        for words in (["\x1b[2J"], ["help", "\x1b[2J"], ["status", "--\x1b[2J"],
                      ["status", "db", "\x1b[2J"], ["import", "/\x1b[2J"]):
            self.assertNotIn("\x1b", gaussha(*words).stderr, words)

    def test_an_answer_that_cannot_be_written_is_a_failure(self):
        for words in (["--version"], ["help"], ["check", "--json"]):
            with open("/dev/full", "w", encoding="utf-8") as full:
                done = subprocess.run([CLI, *words], stdin=subprocess.DEVNULL, stdout=full,
                                      stderr=subprocess.PIPE, text=True, check=False)
            self.assertEqual((done.returncode, done.stderr), (
                1, "gaussha: the answer could not be written: No space left on device\n"))

    def test_without_a_keeper_every_command_says_so_and_ends_with_1(self):
        for words in (["status"], ["history"], ["switchover"],
                      ["promote", "--force", "n2", "--yes"], ["pause"], ["resume"], ["metrics"]):
            self.assert_refused(1, "no keeper (gausshad) runs on this node", *words)

    def test_a_name_too_long_is_refused_before_anybody_is_asked(self):
        name = "d" * 64
        self.assert_refused(1, f"the database's name is too long: {name}", "status", name)


class OtherPrograms(unittest.TestCase):
    def run_it(self, *words, **more):
        more.setdefault("stdout", subprocess.PIPE)
        return subprocess.run([f"{os.path.dirname(CLI)}/{words[0]}", *words[1:]],
                              stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
                              timeout=60, check=False, **more)

    def test_a_daemon_that_is_asked_for_help_says_its_name_and_that_all_is_well(self):
        for daemon in ("gausshad", "gaussha-quorumd"):
            more = " | --local-access" if daemon == "gausshad" else ""
            usage = f"usage: {daemon} [--help | --version{more}]\n"
            done = self.run_it(daemon, "--help")
            self.assertEqual((done.returncode, done.stdout, done.stderr), (0, usage, ""))
            done = self.run_it(daemon, "--frobnicate")
            self.assertEqual((done.returncode, done.stdout, done.stderr), (1, "", usage))

    def test_meta_data_of_the_fence_agent_that_cannot_be_written_is_a_failure(self):
        for words in (["-o", "metadata"], ["--help"], ["--version"]):
            with open("/dev/full", "w", encoding="utf-8") as full:
                done = self.run_it("fence_gaussha", *words, stdout=full)
            self.assertEqual((done.returncode, done.stderr), (
                1, "the answer could not be written: No space left on device\n"), words)

    def test_the_name_of_a_node_to_be_fenced_is_not_cut(self):
        name = "n" * 64
        done = self.run_it("fence_gaussha", "-o", "off", "-n", name)
        self.assertEqual((done.returncode, done.stderr),
                         (1, f"the node name is too long: {name}\n"))
