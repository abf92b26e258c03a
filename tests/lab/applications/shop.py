# SPDX-License-Identifier: GPL-2.0-or-later
"""An application that retries as doc/clients.md teaches.

usage: shop.py psycopg2|libpq CONNINFO WORKERS SECONDS

Each worker runs transactions that insert a key and last so many seconds.  It prints
"ok MS WORKER KEY" for each commit, and "error MS WORKER SQLSTATE TEXT" for each failure.
"""
import contextlib
import os
import re
import subprocess
import sys
import threading
import time
import uuid

import psycopg2

DUPLICATE_KEY, RETRY_S = "23505", 0.2


class Failure(Exception):
    """The arguments are the SQLSTATE or None, and the text."""


@contextlib.contextmanager
def by_psycopg2(conninfo):
    """Yields a function that commits a list of statements."""
    def commit(statements):
        for statement in statements:
            connection.cursor().execute(statement)
        connection.commit()
    try:
        with contextlib.closing(psycopg2.connect(conninfo)) as connection:
            yield commit
    except psycopg2.Error as error:
        raise Failure(error.pgcode, repr(error)) from error


@contextlib.contextmanager
def by_libpq(conninfo):
    """The same through psql, which exits at its first error."""
    def commit(statements):
        with contextlib.suppress(BrokenPipeError):
            os.write(psql.stdin.fileno(),
                     ";".join(["begin", *statements, "commit", "select 'done';\n"]).encode())
        text = ""
        for line in psql.stdout:
            if line == "done\n":
                return
            text += line
        state = re.search(r"(?:ERROR|FATAL|SQLSTATE): +([0-9A-Z]{5})[:\n]", text)
        raise Failure(state and state[1], repr(text))
    with subprocess.Popen(["psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=verbose", conninfo],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True) as psql:
        yield commit


def serve(worker, connect, conninfo, seconds):
    def report(kind, rest):
        os.write(1, f"{kind} {time.monotonic_ns() // 1000000} {worker} {rest}\n".encode())

    def next_key():
        report("ok", key)
        return uuid.uuid4()
    key = uuid.uuid4()
    while True:
        try:
            with connect(conninfo) as commit:
                while True:
                    commit([f"insert into requests values ('{key}')", f"select pg_sleep({seconds})"])
                    key = next_key()
        except Failure as failure:
            state, text = failure.args
            if state == DUPLICATE_KEY:
                key = next_key()
            else:
                report("error", f"{state or 'none'} {text}")
                time.sleep(RETRY_S)


def main(driver, conninfo, workers, seconds):
    connect = {"psycopg2": by_psycopg2, "libpq": by_libpq}[driver]
    for worker in range(int(workers)):
        threading.Thread(target=serve, args=(worker, connect, conninfo, seconds)).start()


if __name__ == "__main__":
    main(*sys.argv[1:])
