# SPDX-License-Identifier: GPL-2.0-or-later
"""New hosts become a cluster with a database by gaussha create, typed on one."""
import concurrent.futures
import contextlib
import json
import os
import re
import shlex
import time
import unittest

import pytest

from tests.harness import database, new_hosts, speed
from tests.harness.created import client_changes
from tests.harness.new_hosts import COROSYNC_CONF, SECRET_FILE
from tests.harness.stage import CALM_MS, Fault, Stage, now_ms
from tests.lab import firewalld
from tests.lab.cluster import VIP, address
from tests.lab.nodefiles import INTERCONNECT_NET
from tests.cluster.pages.reader import blocks_of

pytestmark = pytest.mark.rotating

# What Debian's package comes with.
EXAMPLE = ("totem {\\n version: 2\\n cluster_name: debian\\n}\\nnodelist {\\n node {\\n"
           "  name: node1\\n  nodeid: 1\\n  ring0_addr: 127.0.0.1\\n }\\n}\\n")
GS_GUC = "/opt/openGauss/bin/gs_guc"
SECOND_VIP, SALES_VIP = "10.99.0.101", "10.99.0.102"
CREATE_S, SILENCE_S, CLOSED_S, STATUS_S = 600, 3, 90, 120
PCSD_PORT = 2224


class Create(unittest.TestCase):
    def bare(self, count, firewall=False, tuned=True):
        """New hosts with the packages, on which gaussha prepare was typed."""
        self.stage = Stage(nodes=count)
        self.lab = self.stage.lab
        self.addCleanup(self.lab.down)
        self.addCleanup(self.stage.drop_writer)
        new_hosts.use_default_sockets(self)
        new_hosts.start(self.lab, count, tuned=tuned)
        if firewall:
            for node in self.lab.nodes():
                self.addCleanup(firewalld.start(self.lab, node).kill)
        self.on("n1", f"printf '{EXAMPLE}' >{COROSYNC_CONF}")
        self.begun = time.monotonic()
        for said in new_hosts.prepare(self.lab, self.lab.nodes()):
            self.assertIn("systemctl enable --now pcsd", said)

    def on(self, node, command):
        return self.lab.exec_(node, "sh", "-c", command, check=True, timeout=CREATE_S).stdout

    def create(self, *words, answer=None):
        done = self.lab.exec_("n1", "gaussha", "create", *words, timeout=CREATE_S, stdin=answer)
        print(done.stdout + done.stderr, flush=True)
        return done

    def make(self, *words, answer=None, vip=f"{VIP}/24"):
        begun = time.monotonic()
        done = self.create(*words, "--vip", vip, "--password-file", SECRET_FILE,
                           "--apply", *([] if answer else ["--yes"]), answer=answer)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(done.stdout.count("pcs resource create db "), 1, "one plan")
        self.assertIn(f"JDBC URL: jdbc:postgresql://{VIP}:", done.stdout.splitlines()[-1])
        print(f"{len(words)} nodes: {time.monotonic() - begun:.0f} s", flush=True)

    def refused(self, *words):
        done = self.create(*words, "--password-file", SECRET_FILE, "--apply", "--yes")
        self.assertEqual(done.returncode, 1)
        return done.stdout + done.stderr

    @contextlib.contextmanager
    def listening(self, node, port):
        """Another program uses the port there."""
        program = ("import socket, time; s = socket.create_server(('', %d)); "
                   "print('listens', flush=True); time.sleep(600)" % port)
        with self.lab.popen(node, "python3", "-c", program) as other:
            other.stdout.readline()
            try:
                yield
            finally:
                other.kill()

    @contextlib.contextmanager
    def serving(self, node, user):
        """A process of this user looks like a database."""
        self.on(node, f"useradd -m {user}")
        program = ("mkdir ~/db && cd ~/db && touch gaussdb.state && echo $$ >postmaster.pid && "
                   "echo serves && exec sleep 600")
        with self.lab.popen(node, "env", f"HOME=/home/{user}", "sh", "-c", program,
                            user=user) as other:
            self.assertEqual(other.stdout.readline(), "serves\n")
            try:
                yield
            finally:
                other.kill()

    def assert_sound(self, term=1):
        """gaussha check has no fault, immediately after gaussha create."""
        for node in self.lab.nodes():
            said = self.checked(node)
            self.assertIn("\n0 faults", said)
            self.assertNotIn("the next failure may stop the service", said)
            self.assertNotIn("standby_shared_buffers_fraction", said)
        self.assertIn(VIP, self.on("n1", "ip address"))
        self.assertIn(f"db: primary n1, term {term}", self.on("n1", "gaussha status"))

    def wait_address(self, making):
        """Fails at once if gaussha create does."""
        self.lab.wait_until(lambda: making.done() or VIP in self.on("n1", "ip address"),
                            CREATE_S, "the address is there", 0.5)
        if making.done():
            making.result()

    def begin_writing(self, making):
        """As soon as there is an address, while gaussha create goes on."""
        self.wait_address(making)
        for node in self.lab.nodes():
            self.assertIn("skuid", self.on(node, "nft list ruleset"), node)
        for change in client_changes("hostssl"):
            database.reload(self.lab, ["n1"], *change)
        database.make_client_database(self.lab, "n1")
        self.stage.pause_ms = CALM_MS
        self.stage.begin_writing()
        return now_ms()

    def assert_served_since(self, begun_ms):
        """The address never moved, and no client waited."""
        self.stage.wait_answer(now_ms(), 20)
        judged = self.stage.judge(Fault("create", begun_ms, now_ms(), "n1", "n1"))
        self.assertEqual((judged["violations"], judged["lost"]), ([], 0))
        speed.limit(judged["silence_s"], SILENCE_S, "clients' wait")
        self.assertNotIn(f"{VIP} is no longer on", "".join(self.lab.logs()))

    def checked(self, node):
        return self.lab.exec_(node, "gaussha", "check", "--local", timeout=CREATE_S).stdout

    @pytest.mark.speed
    @pytest.mark.release
    def test_three_new_hosts_become_a_cluster_whose_commits_are_on_two_disks(self):
        self.bare(3)
        planned = self.create("n1", "n2", "n3", "--vip", f"{VIP}/24")
        self.assertEqual(planned.returncode, 0, planned.stderr)
        self.assertIn("\npcs cluster setup ", planned.stdout)
        self.assertEqual(self.on("n1", "ls /var/lib/opengauss"), "")
        with concurrent.futures.ThreadPoolExecutor() as pool:
            making = pool.submit(self.make, *(
                f"{node}={address(node)},{address(node, INTERCONNECT_NET)}"
                for node in self.lab.nodes()))
            begun_ms = self.begin_writing(making)
            making.result()
        self.on("n1", "pcs resource update db disk_warning=81")
        self.stage.wait_pacemaker_idle("n1")
        self.assert_served_since(begun_ms)
        self.assert_sound()
        self.assertNotIn("sync_least", self.on("n1", "pcs resource config db"))
        self.add_an_address_and_a_database()
        self.assert_served_since(begun_ms)
        self.assert_sound()

    def add_an_address_and_a_database(self):
        """To the cluster that serves, by the commands of the install page."""
        for words, said in (
                (("--datadir", "/var/lib/opengauss/sales"), "name the new one with --db"),
                (("--db", "sales"), "another program listens on port 15400"),
                (("--db", "sales", "--port", "15500", "--vip", f"{VIP}/24"),
                 "is the address of db-clone already")):
            self.assertIn(said, self.refused(*words))
        block, = (one for one in blocks_of("install.md") if one.heading == "5. Add an address or a database")
        for command in block.commands:
            done = self.create(*command.removeprefix("gaussha create").split(), "--yes")
            self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("sales: primary n1, term 1", self.on("n1", "gaussha status"))
        addresses = self.on("n1", "ip address")
        self.assertIn(SECOND_VIP, addresses)
        self.assertIn(SALES_VIP, addresses)

    def write_first(self, making):
        """Commits as soon as the address is there. Returns the seconds since the
        first gaussha prepare."""
        self.wait_address(making)
        database.sql(self.lab, "n1", "create table written as select 'a row'::text as what",
                     timeout=CREATE_S)
        return time.monotonic() - self.begun

    @pytest.mark.smoke
    def test_a_new_pair_acknowledges_a_write(self):
        """The commands of the install page and no others. Prints how long they take."""
        self.bare(2, tuned=False)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            making = pool.submit(self.make, *self.lab.nodes())
            written_s = self.write_first(making)
            making.result()
        print(f"first write after {written_s:.0f} s, end after "
              f"{time.monotonic() - self.begun:.0f} s, load {os.getloadavg()[0]:.0f}", flush=True)
        self.assert_sound()
        for node in self.lab.nodes():
            self.lab.wait_until(lambda node=node: self.sql(
                node, "select count(*) from pg_class where relname = 'written'") == "1",
                30, f"{node} has the table")

    def answer(self, line):
        done = self.lab.exec_("n1", "gaussha", *shlex.split(line), "--json", timeout=CREATE_S)
        print(line, done.stdout, flush=True)
        return json.loads(done.stdout)

    @pytest.mark.release
    def test_a_repeated_command_changes_nothing_and_another_option_is_refused(self):
        self.bare(2)
        self.make("n1", "n2")
        rule = "'hostssl all app 10.5.0.0/16 sha256'"
        plan = self.answer("set work_mem=32MB --dry-run")
        self.assertEqual((plan["changed"], plan["differs"]), (False, True))
        self.assertIn("Set work_mem to '32MB' in postgresql.conf:", plan["plan"])
        seen, expected = [], []
        for line, *changes in (
                ("set work_mem=32MB", True, False), (f"hba add {rule}", True, False),
                (f"hba remove {rule}", True, False), ("pause", True, False), ("resume", True, False),
                ("accept single_link", True, False), (f"create n1 n2 --vip {VIP}/24 --port 15400", False),
                ("prepare", False), ("start", False), ("switchover --to n1", False),
                ("promote --force n1", False), ("remove n3", False), ("backup off", False)):
            for changed in changes:
                answer = self.answer(f"{line} --apply --yes")
                seen.append((line, answer["error"], answer["ok"], answer["changed"], answer["differs"]))
                expected.append((line, "", True, changed, changed))
        for words, reason in (("n1 n2 --port 15500", "has port 15400"), ("--gateway 10.99.0.77", "gateway is"),
                              (f"--vip {VIP}/25", "prefix length 24"),
                              ("n1 n2=10.99.0.77", "differs from the addresses")):
            answer = self.answer(f"create {words} --apply --yes")
            seen.append((words, answer["ok"], answer["changed"], reason in " ".join(answer["output"])))
            expected.append((words, False, False, True))
        self.maxDiff = None
        self.assertEqual(seen, expected)
        self.assertEqual([node["settings"]["work_mem"]["written"] for node in self.answer("set work_mem")["nodes"]],
                         ["32MB"] * 2)
        self.assertIn(f"hostssl all all {VIP}/24 sha256", self.answer("hba list")["nodes"][0]["rules"])
        self.assertEqual(self.answer("copy list")["copies"], [])
        self.assertIn("single_link", self.answer("accept")["accepted"])

    @pytest.mark.release
    def test_two_hosts_and_the_gateway_after_what_stood_against_it(self):
        """Nothing is done before everything is well, and what failed is gone on with."""
        self.bare(2, firewall=True)
        for words, said in ((("n1", "n9"), "n9: "), (("n2", "client"), "not among them"),
                            (("n1", "n2", "--vip", f"{address('n2')}/24"), "own address of n2"),
                            (("n1", "n2", "--vip", f"{address('gateway')}/24"), "in use")):
            refused = self.create(*words, "--apply", "--yes")
            self.assertEqual(refused.returncode, 1)
            self.assertIn(said, refused.stdout)
            self.assertIn("nothing was done", refused.stderr)
        with self.listening("n2", 15402):
            self.assertIn("a program listens on port 15402 of n2", self.refused("n1", "n2"))
        with self.serving("n1", "ann"):
            self.assertIn("a database of ann serves in /home/ann/db", self.refused("n1", "n2"))
        self.on("n1", "echo wrong >/root/wrong; mount -t tmpfs -o nr_inodes=1,uid=$(id -u omm) none /var/lib/opengauss")
        refused = self.create("n1", "n2", "--password-file", "/root/wrong", "--apply", "--yes")
        self.assertIn("hacluster has another password on n", refused.stderr)
        self.assertEqual(refused.returncode, 1)
        self.on("n2", f"pcs host auth n2 addr={address('n2')} -u hacluster <{SECRET_FILE} && "
                f"pcs cluster setup other n2 addr={address('n2')}")
        self.assertIn("a cluster exists already on n2", self.refused("n1", "n2"))
        self.on("n1", "test ! -e /etc/corosync/corosync.conf")
        self.on("n2", "pcs cluster destroy")
        self.assert_a_failed_command_leaves_nodes_that_boot_and_close_pcsd()
        self.on("n1", f"umount /var/lib/opengauss && chmod a-x {GS_GUC}")
        self.refused("n1", "n2")
        self.on("n1", f"test -e {database.DATADIR}/PG_VERSION && chmod a+x {GS_GUC}")
        self.make("n1", "n2")
        self.assert_sound()
        self.assertIn("local_access=owner", self.on("n1", "pcs resource config db"))
        self.assertEqual(self.sql("n1", "show port"), str(database.PORT))
        self.assertIn("Qdevice", self.on("n2", "gaussha quorum status"))
        again = self.create("n1", "n2", "--vip", f"{VIP}/24")
        self.assertIn("Nothing is left to be done", again.stdout)
        # A token that is set by hand replaces the tolerance.
        self.on("n1", "pcs cluster config update totem token=2000 consensus=2400")
        for node in self.lab.nodes():
            self.lab.wait_until(lambda node=node: "the lease of 9.8 s" in self.checked(node),
                                30, f"{node} has the longer token", 1)
        self.assert_sound()
        self.on("n1", "pcs resource disable vip && pcs cluster disable --all")
        self.lab.exec_("n1", "pcs", "cluster", "stop", "--all", timeout=CREATE_S, check=True)
        again = self.create("n1", "n2", "--vip", f"{VIP}/24", "--apply", "--yes")
        self.assertEqual(again.returncode, 0, again.stderr)
        *typed, serves, url = again.stdout.splitlines()
        self.assertIn("The database serves", serves)
        self.assertIn("JDBC URL: ", url)
        self.assertEqual([line for line in typed if line[0] != "#"], [
            "pcs cluster enable --all", "pcs cluster start --all --wait=60",
            "pcs resource enable vip"])

    def assert_a_failed_command_leaves_nodes_that_boot_and_close_pcsd(self):
        """It fails twice, because gs_initdb finds the disk full."""
        self.assertTrue(firewalld.reaches(self.lab, "client", "n2", PCSD_PORT))
        self.assertIn("gs_initdb -D", self.refused("n1", "n2"))
        for node in self.lab.nodes():
            self.wait_closed(node)
        self.assertNotIn("firewall-cmd", self.on("n2", "gaussha prepare"))
        self.on("n2", "firewall-cmd --reload")
        self.assertFalse(firewalld.reaches(self.lab, "client", "n2", PCSD_PORT))
        self.assertNotRegex(self.checked("n2"), "at boot|2224")
        self.on("n1", "pcs cluster disable --all")
        self.on("n2", "firewall-cmd --add-service=high-availability")
        said = self.checked("n2")
        self.assertRegex(said, "warning +host +this node does not start corosync and pacemaker")
        self.assertRegex(said, "warning +host .* every host can reach pcsd at 2224/tcp")
        self.assertIn("gs_initdb -D", self.refused("n1", "n2"))
        for node in self.lab.nodes():
            self.assertEqual(self.on(
                node, "systemctl is-enabled corosync pacemaker corosync-qdevice gausshad"),
                4 * "enabled\n")

    def test_no_cluster_is_made_while_another_node_lacks_a_watchdog(self):
        self.bare(2)
        self.on("n2", "umount /dev/watchdog; rm -f /dev/watchdog")
        self.assertIn("n2 has no working watchdog: it has no device", self.refused("n1", "n2"))
        self.lab.exec_("n2", *new_hosts.PREPARE, timeout=CREATE_S)
        self.lab.fit_watchdog("n2")
        self.assertIn("n2 has no working watchdog: gaussha prepare has found no",
                      self.refused("n1", "n2"))
        self.on("n2", f"test ! -e {COROSYNC_CONF}")
        self.assertIn(" lease=soft ", self.create("n1", "n2", "--soft-lease").stdout)
        new_hosts.prepare(self.lab, ["n2"])
        self.assertRegex(self.create("n1", "n2").stdout,
                         r"(?s)\A(?!.*lease=soft).*\npcs resource create db ")

    def test_no_database_is_made_where_data_may_exist(self):
        """Another node has it, or a disk that is not mounted."""
        self.bare(2)
        self.on("n2", f"mkdir {database.DATADIR} && touch {database.DATADIR}/PG_VERSION")
        self.assertIn(f"n2 has a database in {database.DATADIR}", self.refused("n1", "n2"))
        self.on("n2", f"test ! -e {COROSYNC_CONF} && rm -r {database.DATADIR}")
        self.on("n1", "echo /dev/sdz /var/lib/opengauss xfs nofail >>/etc/fstab")
        said = self.refused("n1", "n2")
        self.assertIn("/var/lib/opengauss is not mounted", said)
        self.assertNotIn("n2", said)
        self.assertEqual(self.on("n1", "ls /var/lib/opengauss"), "")

    def test_a_directory_without_a_parent_is_refused_before_any_change(self):
        self.bare(2)
        words = ("n1", "n2", "--datadir", "/opt/my data/opengauss/db")
        for node in ("n1", "n2"):
            self.on(node, re.search("type: (install .*)", self.refused(*words))[1])
            self.on(node, f"test ! -e {COROSYNC_CONF} && test -d '{words[-1]}'")
        self.make(*words)

    def test_paths_that_the_owner_cannot_use_on_another_node_are_refused(self):
        self.bare(2)
        self.on("n2", "chown root /var/lib/opengauss && chmod 700 /opt")
        self.lab.exec_("n2", *new_hosts.PREPARE, timeout=CREATE_S)
        said = self.refused("n1", "n2")
        self.assertIn(f"omm cannot use {database.DATADIR} on n2", said)
        self.assertIn("omm cannot run openGauss in /opt/openGauss on n2", said)
        self.on("n2", "chown omm /var/lib/opengauss && chmod 755 /opt")
        new_hosts.prepare(self.lab, ["n2"])
        for node in ("n1", "n2"):
            self.on(node, f"mkdir /opt/data && test ! -e {COROSYNC_CONF}")
        self.on("n1", "install -d -m 700 -o omm /opt/data/db")
        words = ("n1", "n2", "--datadir", "/opt/data/db")
        self.on("n2", re.search("type: (install .*)# on n2", self.refused(*words))[1])
        self.assertIn("pcs resource create db ", self.create(*words).stdout)

    def wait_closed(self, node):
        self.lab.wait_until(lambda: not firewalld.reaches(self.lab, "client", node, PCSD_PORT),
                            CLOSED_S, f"the client does not reach pcsd of {node}", 0.5)

    @pytest.mark.release
    def test_a_database_that_is_there_gets_standbys_and_one_more_behind_the_firewall(self):
        self.bare(4, firewall=True)
        self.give_standbys_to_a_database()
        self.add_and_remove_a_node()

    def give_standbys_to_a_database(self):
        database.create(self.lab, "n1")
        self.own("gs_guc", "set", "-c", f"port={database.PORT}",
                 "-c", "unix_socket_directory='/tmp'")
        self.own("gs_ctl", "start", "-M", "primary")
        self.sql("n1", "create table kept (what text)", "insert into kept values ('a row')")
        self.assertIn("without replconninfo", self.create("n1", "n2", "n3").stdout)
        self.own("gs_ctl", "stop")
        self.make("n1", "n2", "n3", answer="yes\n")
        self.assertEqual(self.sql("n3", "select what from kept"), "a row")
        for node in ("n1", "n3"):
            self.assertEqual(self.sql(node, "show enable_thread_pool"), "on", node)

    def add_and_remove_a_node(self):
        """By the commands of doc/nodes.md."""
        self.wait_closed("n2")
        self.assertFalse(firewalld.reaches(self.lab, "n4", "n2", PCSD_PORT))
        for command in (f"pcs host auth n4 addr={address('n4')} -u hacluster <{SECRET_FILE}",
                        f"pcs cluster node add n4 addr={address('n4')} --start --enable"):
            self.lab.exec_("n1", "sh", "-c", command, timeout=CREATE_S, check=True)
        self.lab.wait_until(lambda: len(database.streaming(self.lab, "n1")) == 3, CREATE_S,
                            "n4 follows the primary", 1)
        self.wait_closed("n4")
        self.on("n4", "pcs pcsd status")
        self.lab.exec_("n1", "pcs", "cluster", "node", "remove", "n4", timeout=CREATE_S,
                       check=True)
        self.lab.wait_until(lambda: not firewalld.reaches(self.lab, "n4", "n2", PCSD_PORT),
                            CLOSED_S, "n4 does not reach pcsd of n2", 0.5)
        self.on("n4", "gaussha prepare")
        self.assertTrue(firewalld.reaches(self.lab, "client", "n4", PCSD_PORT))

    def wait_status(self, pattern):
        def status():
            return self.lab.exec_("n1", "gaussha", "status").stdout
        try:
            self.lab.wait_until(lambda: re.search(pattern, status()), STATUS_S, pattern, 1)
        finally:
            print(status(), flush=True)

    @pytest.mark.release
    def test_a_pair_is_made_again_boots_with_its_quorum_device_and_grows_by_the_remedies(self):
        self.bare(3)
        self.make_again_a_database_that_is_gone_before_the_first_copy()
        self.boot_and_grow()

    def make_again_a_database_that_is_gone_before_the_first_copy(self):
        plan = self.create("n1", "n2", "--vip", VIP).stdout
        typed = plan[:plan.index("pcs resource meta db-clone clone-max=")]
        self.on("n1", f"exec <{SECRET_FILE}; set -e\n{typed}")
        self.lab.wait_until(lambda: VIP in self.on("n1", "ip address"), CREATE_S, "it serves", 0.5)
        self.on("n1", f"pcs resource disable db --wait && rm -r {database.DATADIR} && "
                "pcs resource enable db")
        self.stage.wait(lambda: self.lab.exec_("n1", "test", "-e", f"{database.DATADIR}/PG_VERSION").returncode == 0,
                        CREATE_S, "the agent has prepared the directory for a build")
        self.make("n1", "n2", vip=VIP)
        self.assertEqual(self.sql("n2", "select pg_is_in_recovery()"), "t")
        self.assertIn(VIP, self.on("n1", "ip address"))

    def boot_and_grow(self):
        term = self.stage.keeper("n1")["record"]["term"]
        self.assertRegex(self.on("n1", f"cat {database.DATADIR}/pg_hba.conf"),
                         rf"hostssl\s+all\s+all\s+{VIP}/24\s+sha256")
        self.on("n2", "pcs cluster stop --force")
        self.lab.power_off("n2")
        self.lab.power_on("n2")
        self.wait_status("n2 +online +Standby +Normal .* 1 of 1")
        # Without the device's vote there, the new node cannot join by itself.
        self.on("n2", "systemctl stop gaussha-quorumd")
        self.on("n1", f"pcs host auth n3 addr={address('n3')} -u hacluster <{SECRET_FILE} && "
                f"pcs cluster node add n3 addr={address('n3')} --start --enable")
        self.on("n3", "systemctl is-enabled corosync-qdevice && systemctl is-active gaussha-quorumd")
        self.wait_status("run gaussha quorum enable")
        checks = {node: self.checked(node) for node in self.lab.nodes()}
        for node, said in checks.items():
            print(said, flush=True)
            self.assertNotRegex(said, "resource cleanup|replconninfo2=|gs_initdb")
            self.on(node, re.search('gaussha quorum enable --gateway .*', said)[0])
        self.on("n1", "gaussha tls renew --apply --yes && pcs resource cleanup db")
        self.wait_status("n3 +online +Standby +Normal")
        server = self.stage.postmaster("n1")
        self.on("n1", re.search("pcs resource update db sync_least=1.*", self.checked("n1"))[0])
        self.wait_status("n2 .* Quorum .*\nn3 .* Quorum ")
        self.assertEqual(self.stage.postmaster("n1"), server)
        self.assertNotRegex(self.checked("n1"), "sync_least|sync_standbys|quorum enable")
        self.assert_sound(term)

    def own(self, *command):
        """One of openGauss's programs, about the instance of n1."""
        database.finish(command[0], {"n1": database.own(
            self.lab, "n1", *command, "-D", database.DATADIR)})

    def sql(self, node, *statements):
        return database.sql(self.lab, node, *statements)
