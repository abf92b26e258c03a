# SPDX-License-Identifier: GPL-2.0-or-later
"""Judges guests that enforce SELinux: the domains of their processes, and the denials."""
import functools
import re

from tests.cluster.vm import selinux
from tests.cluster.vm.system import output

# By the beginning of a process's name.
DOMAINS = {
    "corosync": "cluster_t",
    "pacemakerd": "cluster_t",
    "pacemaker-": "cluster_t",
    "gausshad": "unconfined_service_t",
    "gaussha-quorumd": "unconfined_service_t",
}
DATABASE = "cluster_t"
# "gaussha create" starts the first primary from root's shell, and Pacemaker takes it over as it is.
FIRST_DATABASE, FIRST_PID = "unconfined_t", "/run/first-server"
SERVER_PID = "head -n 1 /var/lib/opengauss/db/postmaster.pid"
# A denial concerns GaussHA if its record names the product, the database, the cluster's types, or
# a domain of the daemons, of the units' shell commands, of the package's scripts or of root's shell.
OURS = re.compile(r"gauss|:(cluster_\w+|unconfined_service_t|initrc_t|rpm_script_t|unconfined_t):", re.I)
DENIAL = re.compile(r"avc: +denied +\{ (.*?) \}.* scontext=\w+:\w+:(\w+).* tcontext=\w+:\w+:(\w+).* tclass=(\w+)")
# Records that are no denials, but mean that the policy has failed or that some are missing.
TROUBLE = re.compile(r"type=(1401|1122) |audit_lost=|backlog limit exceeded")
# Patterns of "source target class permission".  These denials pass if the policy silences them.
HARMLESS = (
    # At each change of the domain, the kernel asks whether the new one may inherit these.
    r"\w+ \w+ process (noatsecure|rlimitinh|siginh)",
)


@functools.cache
def is_silenced(policy, source, target, kind, permission):
    return bool(output("sesearch", "--dontaudit", "-s", source, "-t", target, "-c", kind, "-p", permission,
                       selinux.compiled(policy)).strip())


def judge(policy, record):
    """Returns why a record of the audit fails a case, or None."""
    if TROUBLE.search(record):
        return "error"
    if not (denial := DENIAL.search(record)) or not OURS.search(record):
        return None
    for permission in denial[1].split():
        access = (*denial.groups()[1:], permission)
        if not is_silenced(policy, *access):
            return "denied"
        if not any(re.fullmatch(pattern, " ".join(access)) for pattern in HARMLESS):
            return "denied silently"
    return None


def violations(host):
    """Judges the records that have arrived since the last call."""
    records = [host.audited.pop(0) for _ in range(len(host.audited))]
    return [f"{node}: {why}: {record}" for node, record in records if (why := judge(host.policy, record))]


def note_first_server(guest):
    guest.run(f"{SERVER_PID} >{FIRST_PID}")


def misplaced(guest):
    """Returns what is wrong with the domains on a node on which the cluster and a database run."""
    wrong = [] if guest.run("getenforce").strip() == "Enforcing" else ["SELinux does not enforce"]
    server = guest.run(SERVER_PID).strip()
    is_first = guest.attempt(f"cat {FIRST_PID}")[1].strip() == server
    rows = [line.split(None, 2) for line in guest.run("ps -N --ppid 2 -o label=,pid=,comm=").splitlines() if line]
    expected = [(name, domain, [row for row in rows if row[2].startswith(name)]) for name, domain in DOMAINS.items()]
    expected.append(("the database", FIRST_DATABASE if is_first else DATABASE,
                     [row for row in rows if row[1] == server]))
    for name, domain, found in expected:
        if (domains := {row[0].split(":")[2] for row in found}) != {domain}:
            wrong.append(f"{name} runs in {sorted(domains)}, not in {domain}")
    return wrong
