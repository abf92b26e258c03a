# SPDX-License-Identifier: GPL-2.0-or-later
"""Instances of the double on loopback, for tests: makes them and runs commands
as their owner.  Use it inside own_host(), which removes them."""
import functools
import glob
import os
import pwd
import signal
import subprocess

from tests.harness.one_host import CHECKOUT, processes_with, read, wait_for
from tests.polling import poll

OWNER = pwd.getpwnam("postgres")
AS_OWNER = ("setpriv", f"--reuid={OWNER.pw_uid}", f"--regid={OWNER.pw_gid}", "--init-groups")
HOME = "/tmp/double"
# /usr/bin/psql is a Perl script that takes several times as long.
PSQL = "/usr/lib/postgresql/15/bin/psql"
BASE_PORT = 15400
ENVIRONMENT = {"GAUSSHOME": HOME, "LD_LIBRARY_PATH": f"{HOME}/lib", "HOME": "/", "LANG": "C",
               "PATH": f"{HOME}/bin:/usr/sbin:/usr/bin:/sbin:/bin", "GAUSSDB_BUILD_WAIT_S": "0.2"}


def install():
    """Copies the double to HOME and leaves the checkout, which the owner may be unable to enter."""
    subprocess.run(["cp", "-R", "--preserve=mode,timestamps", f"{CHECKOUT}/build/double", HOME],
                   check=True)
    os.symlink(PSQL, f"{HOME}/bin/psql")
    os.chdir("/")


@functools.cache
def template():
    """Returns the descriptor of an archive of a new data directory, because gs_initdb is slow."""
    subprocess.run([*AS_OWNER, "gs_initdb", "-D", "/tmp/template", "--nodename=dn"],
                   env=ENVIRONMENT, stdout=subprocess.PIPE, check=True)
    archive = os.memfd_create("template")
    subprocess.run(["tar", "-C", "/tmp/template", "-c", "."], stdout=archive, check=True)
    return archive


def copy_template(datadir):
    os.mkdir(datadir)
    os.lseek(template(), 0, os.SEEK_SET)
    subprocess.run(["tar", "-C", datadir, "-x", "--touch"], stdin=template(), check=True)


def print_logs(*patterns):
    """The files end with own_host().  pytest shows the output if the case has failed."""
    for path in sorted(path for pattern in patterns for path in glob.glob(pattern)):
        print(f"==> {path}", *read(path).splitlines()[-25:], sep="\n")


class Bed:
    """An installation, a directory of data directories, an owner."""

    def __init__(self):
        install()
        self.home, self.owner, self.data = HOME, OWNER.pw_name, "/tmp/instances"
        os.mkdir(self.data)
        os.chown(self.data, OWNER.pw_uid, OWNER.pw_gid)

    def environment(self, **more):
        return {**ENVIRONMENT, "HOME": self.data, **more}

    def argv_as_owner(self, argv):
        return [*AS_OWNER, *argv]

    def shell(self, command, seconds=60, **more):
        """(output, status) of a shell command, as the owner."""
        child = subprocess.Popen(
            self.argv_as_owner(["/bin/bash", "-c", command]), cwd=self.data,
            env=self.environment(**more), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, start_new_session=True)
        try:
            output, _ = child.communicate(timeout=seconds)
        except subprocess.TimeoutExpired:
            os.killpg(child.pid, signal.SIGKILL)
            output, _ = child.communicate()
            output += b"\nstill running: killed\n"
        return output.decode(errors="replace"), child.returncode

    def ok(self, command, **more):
        output, status = self.shell(command, **more)
        if status != 0:
            raise RuntimeError(f"{command}: status {status}\n{output}")
        return output

    def path(self, name):
        return os.path.join(self.data, name)

    def make(self, name, port, peers=(), extra=(), unrelated=False):
        """A data directory with its configuration; peers are ports.  Only an unrelated one
        has a system identifier of its own."""
        if unrelated:
            self.ok(f"gs_initdb -D {self.path(name)} --nodename={name} -w x -U {self.owner}")
        else:
            copy_template(self.path(name))
        lines = [f"port = {port}", "listen_addresses = '127.0.0.1'", *extra]
        for index, peer in enumerate(peers, 1):
            lines.append(
                f"replconninfo{index} = 'localhost=127.0.0.1 localport={port + 1} "
                f"remotehost=127.0.0.1 remoteport={peer + 1}'")
        with open(os.path.join(self.path(name), "postgresql.conf"), "a",
                  encoding="utf-8") as file:
            file.write("\n".join(lines) + "\n")

    def sql(self, port, text, seconds=10):
        """Unaligned rows, or the error's text."""
        output, _ = self.shell(
            f"LD_LIBRARY_PATH= timeout {seconds} psql -X -h /tmp -p {port} "
            f"-d postgres -At -c \"{text}\"", seconds + 5)
        return output.strip()

    def pid(self, name):
        with open(os.path.join(self.path(name), "postmaster.pid"), encoding="ascii") as file:
            return int(file.readline())

    def kill9(self, name):
        """Kills the postmaster and waits until nothing of it is left."""
        pid = self.pid(name)
        os.kill(pid, signal.SIGKILL)
        wait_for(f"the end of {name}",
                 lambda: not self.servers_in(name) and not os.path.exists(f"/proc/{pid}"))

    def servers_in(self, name):
        return [pid for pid in processes_with("cwd", self.path(name))
                if read(f"/proc/{pid}/comm") == "gaussdb\n"]

    def state(self, port):
        """role|state|detail of a server, or what psql said."""
        return self.sql(port, "select local_role,db_state,detail_information "
                        "from pg_stat_get_stream_replications()", 5)

    def await_state(self, port, wanted, seconds=30.0):
        """True as soon as the state is the wanted one."""
        return self.wait(lambda: self.state(port) == wanted, seconds)

    @staticmethod
    def wait(condition, seconds=30.0):
        return bool(poll(condition, seconds, 0.05))
