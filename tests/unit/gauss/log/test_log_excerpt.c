/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/log/log_excerpt.h"

#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define AT(time) "2027-01-05 " time ".123 [unknown] localhost 14  0 [BACKEND] "

static const char *
masked(const char *message)
{
	static char line[LOG_EXCERPT_MAX];

	log_excerpt_mask(message, line, sizeof(line));
	return line;
}

static const char *prefix = "%m %u %h %p ";

static const char *
selected(enum log_subject subject, const char *log)
{
	static char text[4096];
	const char *message;

	snprintf(text, sizeof(text), "%s", log);
	message = log_excerpt_select(text, prefix, subject, 60);
	return message == NULL ? "" : masked(message);
}

/* clang-format off */
static void
the_gravest_recent_line_about_the_stream_is_selected(void)
{
	CHECK_STR(selected(LOG_SUBJECT_STREAM,
	    AT("09:00:00") "PANIC:  an old trouble\n"
	    AT("10:00:01") "FATAL:  could not connect to the primary server: Permission denied\n"
	    "\tIs the server running?\n"
	    AT("10:00:02") "LOG:  invalid record length in the WAL\n"
	    AT("10:00:03") "FATAL:  the database system is in recovery mode\n"
	    AT("10:00:04") "FATAL:  Invalid username/password,login denied.\n"
	    AT("10:00:05") "LOG:  started streaming\n"),
	    "FATAL: could not connect to the primary server: Permission denied");
	CHECK_STR(selected(LOG_SUBJECT_STREAM,
	    AT("10:00:05") "LOG:  started streaming\n"), "");
}

static void
nothing_of_a_statement_is_selected(void)
{
	CHECK_STR(selected(LOG_SUBJECT_STREAM,
	    AT("10:00:01") "ERROR:  the wallet of Li is empty\n"
	    AT("10:00:01") "DETAIL:  the WAL failed for Li\n"
	    AT("10:00:01") "STATEMENT:  select 1 -- PANIC:  Li\n"
	    "\tPANIC:  Li\n"
	    AT("10:00:02") "WARNING:  the stream of Li\n"
	    AT("10:00:02") "CONTEXT:  PL/pgSQL function f\n"
	    AT("10:00:03") "LOG:  statement: select could not wal\n"
	    AT("10:00:04") "ERROR:  invalid input syntax for integer: \"walrus\"\n"),
	    "");
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    AT("10:00:01") "\xd3\xef\xbe\xe4:  select Li\n"
	    AT("10:00:02") "LOG:  archive command failed with exit code 1\n"),
	    "LOG: archive command failed with exit code 1");
}

static void
the_archive_commands_own_error_is_preferred(void)
{
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    "mktemp: failed to create file via template '/mnt/archiv/.0001.XXXX': No such file or directory\n"
	    AT("10:00:01") "LOG:  archive command failed with exit code 1\n"
	    AT("10:00:01") "DETAIL:  The failed archive command was: upload -p hunter2\n"
	    AT("10:00:03") "WARNING:  xlog file \"0001\" could not be archived: too many failures\n"),
	    "mktemp: failed to create file via template '/mnt/archiv/.0001.XXXX': No such file or directory");
	/* The server drops the output's last newline. */
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    "gaussha-archive: /mnt/a is not this database's archive: is the storage mounted?"
	    AT("10:00:01") "LOG:  archive command failed with exit code 1\n"
	    AT("10:00:01") "DETAIL:  The failed archive command was: upload -p hunter2\n"
	    AT("10:00:01") "WARNING:  xlog file \"0001\" could not be archived: too many failures\n"),
	    "gaussha-archive: /mnt/a is not this database's archive: is the storage mounted?");
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    "upload: error 503"
	    AT("10:00:01") "LOG:  archive command failed with exit code 1\n"
	    AT("10:00:01") "DETAIL:  The failed archive command was: upload\n"),
	    "upload: error 503");
	prefix = "user %n %m %u %h %p ";
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    "user Li " AT("10:00:01") "LOG:  archive command failed with exit code 1\n"),
	    "LOG: archive command failed with exit code 1");
	prefix = "%m %u %h %p ";
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    "sent 16 MB\n"
	    AT("10:00:01") "LOG:  archived transaction log file \"0001\"\n"), "");
}

/* The archiver logs this when it starts, and may then sleep for a minute. */
static void
a_starting_archiver_has_not_failed(void)
{
	CHECK_STR(selected(LOG_SUBJECT_ARCHIVE,
	    AT("10:00:01") "WARNING:  could not init archive slot cause current server mode is 2\n"), "");
}

#define OF(user) "2027-01-05 10:00:09.123 " user " 10.0.0.9 15  0 [BACKEND] "

static void
a_client_does_not_choose_the_cause(void)
{
	CHECK_STR(selected(LOG_SUBJECT_STREAM,
	    AT("10:00:01") "FATAL:  could not connect to the primary server\n"
	    OF("PANIC:  any text") "FATAL:  Invalid username/password,login denied.\n"
	    OF("li") "FATAL:  unrecognized wal option\n"),
	    "FATAL: could not connect to the primary server");
}

static void
the_error_of_a_copy_is_selected(void)
{
	CHECK_STR(selected(LOG_SUBJECT_COPY,
	    OF("omm") "ERROR:  could not read file \"./base/1/2\": Input/output error\n"
	    OF("omm") "STATEMENT:  BASE_BACKUP LABEL 'x'\n"
	    OF("li") "ERROR:  could not open the wallet\n"
	    OF("li") "STATEMENT:  select 1\n"),
	    "ERROR: could not read file \"./base/1/2\": Input/output error");
}
/* clang-format on */

static void
values_and_secrets_are_masked(void)
{
	CHECK_STR(masked("bad value: \"4711\" near \"Li\" in 'Li' or \"Li Na"),
	    "bad value: \"...\" near \"...\" in '...' or \"...\"");
	CHECK_STR(masked("can't open \"pg_xlog/0001\" for \"omm\""),
	    "can't open \"pg_xlog/0001\" for \"omm\"");
	CHECK_STR(masked("ftp://li:hunter2@host/x PGPASSWORD=hunter2 failed"),
	    "ftp://...@host/x PGPASSWORD=... failed");
	CHECK_STR(masked("--password hunter2 Token: abc pwd = hunter2"),
	    "--password ... Token: ... pwd ... ...");
	CHECK_STR(masked("password authentication failed"),
	    "password authentication failed");
	CHECK_STR(masked("info :host=a port=1 user=b sslmode=c : no route"),
	    "info :host=a port=1 : no route");
	CHECK_STR(masked("a\033[2Jb\xc2\x9b\tc"), "a [2Jb c");
}

static void
a_log_in_gbk_is_read_as_utf_8(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char directory[PATH_MAX], text[PATH_MAX + 64], line[LOG_EXCERPT_MAX];

	snprintf(directory, sizeof(directory), "%s/log", scratch.root);
	snprintf(text, sizeof(text),
	    "log_directory = '%s'\nlog_line_prefix = '%%p '\n", directory);
	scratch_file(&scratch, "postgresql.conf", text);
	scratch_directory(&scratch, directory, 0700);
	snprintf(text, sizeof(text), "%s/1.log", directory);
	scratch_write(&scratch, text,
	    "1 FATAL:  could not write: \xc8\xa8\xcf\xde\xb2\xbb\xb9\xbb\n");
	log_excerpt_read(&instance, LOG_SUBJECT_STREAM, 60, line);
	CHECK_STR(line, "FATAL: could not write: \u6743\u9650\u4e0d\u591f");
	scratch_drop(&scratch);
}

CHECK_CASES(a_client_does_not_choose_the_cause, the_error_of_a_copy_is_selected,
    the_gravest_recent_line_about_the_stream_is_selected,
    nothing_of_a_statement_is_selected,
    the_archive_commands_own_error_is_preferred, values_and_secrets_are_masked,
    a_starting_archiver_has_not_failed, a_log_in_gbk_is_read_as_utf_8)
