# SPDX-License-Identifier: GPL-2.0-or-later
"""gaussha-archive copies WAL files, and keeps what a former primary has archived."""
import os
import subprocess
import tempfile
import time
import unittest
from unittest import mock

import pytest

from tests import CHECKOUT

pytestmark = pytest.mark.quick


COMMAND = f"{CHECKOUT}/packaging/archive/gaussha-archive"
NAME = "000000010000000000000003"


class Archive(unittest.TestCase):
    def setUp(self):
        # pylint: disable-next=consider-using-with
        self.directory = tempfile.TemporaryDirectory()
        self.addCleanup(self.directory.cleanup)
        os.makedirs(f"{self.directory.name}/data/pg_xlog")
        os.mkdir(f"{self.directory.name}/archive dir")
        self.serve(os.getpid())
        self.permit("data")
        permits = mock.patch.dict(os.environ, GAUSSHA_PERMITS=self.directory.name)
        permits.start()
        self.addCleanup(permits.stop)

    def write(self, path, text):
        with open(f"{self.directory.name}/{path}", "w", encoding="ascii") as file:
            file.write(text)

    def serve(self, pid):
        self.write("data/postmaster.pid", f"{pid}\n/data\n")

    def permit(self, datadir, primary=1):
        self.write("db.permit", f"holder=5/11\nprimary={primary}\nnode=n1\n"
                   f"datadir={self.directory.name}/{datadir}\n")

    def assert_refused(self, sentence):
        before = self.archived()
        self.write("data/gaussha.restored", "1769860800 7 n1:/data/db.restored\n")
        done = self.archive("refused")
        self.assertEqual(done.returncode, 1)
        self.assertIn(sentence, done.stdout)
        self.assertEqual(self.archived(), before)

    def archive(self, text, directory="archive dir"):
        self.write(f"data/pg_xlog/{NAME}", text)
        return subprocess.run(
            [COMMAND, f"pg_xlog/{NAME}", f"../{directory}/{NAME}"], timeout=60, check=False,
            cwd=f"{self.directory.name}/data", stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True)

    def archived(self):
        found = {}
        for name in os.listdir(f"{self.directory.name}/archive dir"):
            with open(f"{self.directory.name}/archive dir/{name}", encoding="ascii") as file:
                found[name] = file.read()
        return found

    def test_the_copy_is_written_outside_the_data_directory(self):
        """The agent waits for the end of every process in the data directory."""
        top = self.directory.name
        os.mkdir(f"{top}/bin")
        for name in ("cp", "sync"):
            self.write(f"bin/{name}", f'#!/bin/sh\necho "{name} $PWD" >>{top}/calls\n'
                       f'exec /bin/{name} "$@"\n')
            os.chmod(f"{top}/bin/{name}", 0o755)
        with mock.patch.dict(os.environ, PATH=f"{top}/bin:{os.environ['PATH']}"):
            self.assertEqual(self.archive("new").returncode, 0)
        self.assertEqual(self.archived(), {NAME: "new"})
        with open(f"{top}/calls", encoding="ascii") as calls:
            self.assertEqual(calls.read().splitlines()[:2], ["cp /", "sync /"])

    def test_a_file_is_archived_once(self):
        for _ in range(2):
            done = self.archive("new")
            self.assertEqual((done.returncode, done.stdout), (0, ""))
            self.assertEqual(self.archived(), {NAME: "new"})

    def test_the_running_primary_s_file_counts_and_the_other_is_kept(self):
        self.archive("old")
        self.assertEqual(self.archive("new").returncode, 0)
        found = self.archived()
        self.assertEqual(found.pop(NAME), "new")
        self.assertEqual(list(found.values()), ["old"])
        self.assertRegex(next(iter(found)), rf"^{NAME}\.\d{{8}}T\d{{6}}$")

    def test_the_time_in_a_name_is_in_utc(self):
        self.archive("old")
        earliest = time.strftime(f"{NAME}.%Y%m%dT%H%M%S", time.gmtime())
        with mock.patch.dict(os.environ, TZ="PST8"):
            self.archive("new")
        self.assertGreaterEqual(max(self.archived()), earliest)

    def test_files_that_are_replaced_in_one_second_are_all_kept(self):
        for text in "abcd":
            self.assertEqual(self.archive(text).returncode, 0)
        self.assertEqual([text for _, text in sorted(self.archived().items())], list("dabc"))

    def test_nothing_is_written_into_a_directory_without_the_database_s_mark(self):
        with mock.patch.dict(os.environ, GAUSSHA_DATABASE="42"):
            self.write("archive dir/.gaussha-database-43", "")
            self.assertIn("is the storage mounted?", self.archive("new").stdout)
            self.assertEqual(list(self.archived()), [".gaussha-database-43"])
            self.write("archive dir/.gaussha-database-42", "")
            self.assertEqual(self.archive("new").returncode, 0)
        self.assertEqual(self.archived()[NAME], "new")

    def test_only_the_data_directory_of_the_primary_s_permit_archives(self):
        self.write("archive dir/.gaussha-database-42", "")
        os.symlink("data", f"{self.directory.name}/link")
        os.mkdir(f"{self.directory.name}/original")
        with mock.patch.dict(os.environ, GAUSSHA_DATABASE="42"):
            self.permit("link")
            self.assertEqual(self.archive("new").returncode, 0)
            self.permit("original")
            self.assert_refused("is not that cluster's primary")
            self.permit("data", primary=0)
            self.assert_refused("is not that cluster's primary")
            os.remove(f"{self.directory.name}/db.permit")
            self.assert_refused("is not that cluster's primary")

    def test_only_the_holder_of_the_claim_archives_also_by_a_command_of_its_own(self):
        self.write("archive dir/.gaussha-owner", "holder=5/11\nnode=n1\n")
        self.assertEqual(self.archive("new").returncode, 0)
        for holder in ("6/11", "5/110"):
            self.write("archive dir/.gaussha-owner", f"holder={holder}\nnode=n2\n")
            self.assert_refused("belongs to another primary, on n2")

    def test_an_archive_that_was_not_set_up_needs_no_permit(self):
        os.remove(f"{self.directory.name}/db.permit")
        self.assertEqual(self.archive("new").returncode, 0)

    def test_a_kept_copy_archives_nothing(self):
        self.archive("true")
        os.rename(f"{self.directory.name}/data", f"{self.directory.name}/db.before-20260131-235959")
        os.symlink("db.before-20260131-235959", f"{self.directory.name}/data")
        done = self.archive("abandoned")
        self.assertEqual(done.returncode, 1)
        self.assertIn("is a kept copy", done.stdout)
        self.assertEqual(self.archived(), {NAME: "true"})

    def test_the_time_of_a_restore_is_noted(self):
        self.write("data/gaussha.restored", "1769860800 7 n1:/data/db.restored\n")
        self.assertEqual(self.archive("new").returncode, 0)
        self.assertEqual(self.archived(), {NAME: "new", ".gaussha-restored-1769860800": ""})

    def fetch(self, before):
        """Returns the content of the file as it was at that local time, or None."""
        source, target = f"../archive dir/{NAME}", f"{self.directory.name}/data/fetched"
        moment = int(time.mktime(time.strptime(before, "%Y-%m-%d %H:%M")))
        done = subprocess.run([COMMAND, "--before", str(moment), source, target, "cp", source, target],
                              cwd=f"{self.directory.name}/data", timeout=60, check=False,
                              stderr=subprocess.DEVNULL)
        if done.returncode != 0:
            return None
        with open(target, encoding="ascii") as file:
            return file.read()

    def test_a_file_is_fetched_as_it_was_before_a_restore(self):
        self.assertIsNone(self.fetch("2026-01-31 12:00"))
        # The times in the names are those of another time zone.
        for suffix, text, hour in (("", "third", 13), (".20260131T230000", "first", 10),
                                   (".20260131T010000", "second", 11), (".00000028.backup", "label", 12)):
            self.write(f"archive dir/{NAME}{suffix}", text)
            moment = time.mktime(time.strptime(f"2026-01-31 {hour}:30", "%Y-%m-%d %H:%M"))
            os.utime(f"{self.directory.name}/archive dir/{NAME}{suffix}", (moment, moment))
        self.assertEqual([self.fetch(f"2026-01-31 {hour}:00") for hour in (10, 12, 14)],
                         ["first", "second", "third"])
        os.remove(f"{self.directory.name}/archive dir/{NAME}")
        self.assertEqual(self.fetch("2026-01-31 12:00"), "second")

    def test_only_a_listed_file_is_fetched_even_after_it_was_set_aside(self):
        data, archived = f"{self.directory.name}/data", f"{self.directory.name}/archive dir/{NAME}"

        def fetch(listed):
            self.write("data/gaussha-replay.files", listed)
            done = subprocess.run([COMMAND, "--listed", archived, "fetched"], cwd=data, timeout=60,
                                  check=False, stderr=subprocess.DEVNULL)
            with open(f"{data}/fetched", "a+", encoding="ascii") as file:
                file.seek(0)
                return file.read() if done.returncode == 0 else None

        for suffix, text, moment in (("", "new", 2000), (".20260131T110000", "old", 1000)):
            self.write(f"archive dir/{NAME}{suffix}", text)
            os.utime(archived + suffix, (moment, moment))
        self.assertIsNone(fetch(""))
        self.assertEqual([fetch(f"{NAME} {moment} {NAME}\n") for moment in (2000, 1000, 3000)],
                         ["new", "old", None])

    def test_a_server_that_is_gone_replaces_nothing(self):
        self.archive("new")
        with subprocess.Popen(["true"]) as gone:
            gone.wait()
        self.serve(gone.pid)
        self.assertNotEqual(self.archive("old").returncode, 0)
        self.assertEqual(self.archived(), {NAME: "new"})

    def test_a_deleted_file_is_skipped_only_if_the_server_waits_for_it(self):
        def status():
            return subprocess.run([COMMAND, f"pg_xlog/{NAME}", f"../archive dir/{NAME}"], timeout=60,
                                  check=False, cwd=f"{self.directory.name}/data").returncode

        self.assertEqual(status(), 1)
        os.mkdir(f"{self.directory.name}/data/pg_xlog/archive_status")
        self.write(f"data/pg_xlog/archive_status/{NAME}.ready", "")
        self.assertEqual((status(), self.archived()), (0, {}))

    def test_an_archive_that_is_not_there_is_a_failure(self):
        done = self.archive("new", "missing")
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("missing", done.stdout)
