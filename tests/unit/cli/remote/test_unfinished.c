/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/unfinished.h"

#include "lib/why.h"
#include "tests/unit/check.h"

static const char *
line_of(const char *a, const char *b, const char *c)
{
	static char line[UNFINISHED_LINE_MAX];
	const char *const argv[] = { "/usr/bin/gaussha", a, b, c };

	unfinished_write_line(4, (char *const *)argv, line);
	return line;
}

static void
the_line_can_be_typed_again_but_has_no_secret(void)
{
	CHECK_STR(line_of("restore", "--to", "2026-01-31 12:00"),
	    "gaussha restore --to '2026-01-31 12:00'");
	CHECK_HAS(line_of("add", "n3=10.0.0.3", "--password-file=/root/p"),
	    "n3=10.0.0.3");
	CHECK_HAS(line_of("add", "n3", "--password-file=/root/p"), "/root/p");
	CHECK_HAS(line_of("set", "work_mem=64MB", "--apply"), "work_mem=64MB");
	CHECK_LACKS(line_of("set", "archive_command=put -p s3cret", "--apply"),
	    "s3cret");
	CHECK_LACKS(
	    line_of("restart", "--pooler", "password=s3cret"), "s3cret");
	CHECK_LACKS(
	    line_of("restart", "--all", "--pooler=host=a password=s3cret"),
	    "s3cret");
	CHECK_LACKS(line_of("restart", "--pooler", "postgresql://u:s3cret@a/b"),
	    "s3cret");
}

static void
a_mark_says_where_when_and_what_to_type(void)
{
	struct why what, remedy;
	struct unfinished mark;

	CHECK(!unfinished_parse("", &mark));
	CHECK(!unfinished_parse("86400 7 steps n1", &mark));
	CHECK(unfinished_parse(
	    "129600 7 steps n1 gaussha add n3 --apply", &mark));
	unfinished_describe(&mark, &what, &remedy);
	CHECK_HAS(what.text, "begun on n1 at 1970-01-0");
	CHECK_HAS(remedy.text, "gaussha add n3 --apply   #");
	/* A second switchover would stop the clients again. */
	CHECK(
	    unfinished_parse("129600 7 request n1 gaussha switchover", &mark));
	unfinished_describe(&mark, &what, &remedy);
	CHECK_LACKS(remedy.text, "gaussha switchover");
}

static void
an_unfinished_restore_bars_changes_but_not_the_ways_out(void)
{
	static const char mark[] = "129600 7 steps n1 gaussha restore --to now";
	static const char *const barred[] = { "set", "hba", "apply", "restart",
		"tls", "add", "remove", "replace", "upgrade", "backup",
		"tolerate" };
	static const char *const permitted[] = { "restore", "start", "stop",
		"survive", "region" };
	struct why why;

	for (size_t i = 0; i < sizeof(barred) / sizeof(barred[0]); i++) {
		CHECK(decide_unfinished_permits(barred[i], "", &why));
		CHECK(!decide_unfinished_permits(barred[i], mark, &why));
		CHECK_HAS(why.text, "a restore on n1 has not finished");
	}
	for (size_t i = 0; i < sizeof(permitted) / sizeof(permitted[0]); i++)
		CHECK(decide_unfinished_permits(permitted[i], mark, &why));
}

CHECK_CASES(an_unfinished_restore_bars_changes_but_not_the_ways_out,
    the_line_can_be_typed_again_but_has_no_secret,
    a_mark_says_where_when_and_what_to_type)
