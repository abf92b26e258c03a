/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/account.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

#include "lib/moment.h"
#include "tests/unit/check.h"

#define AWAY_MS  3000
#define FIRST_MS 300

/* What the name service does now, for the child that asks it. */
static const char *says;
static int takes_ms;

static size_t
ask(const void *context, char *ret_text, size_t size)
{
	(void)context;
	(void)usleep((useconds_t)takes_ms * 1000);
	return (size_t)snprintf(ret_text, size, "%s", says);
}

static char key[64], text[64];
static struct account_query query = {
	.key = key,
	.ask = ask,
	.first_ms = 10000,
};

static void
choose_key(void)
{
	snprintf(key, sizeof(key), "test.%d", (int)getpid());
}

static void
forget(void)
{
	static const char *const suffixes[] = { "", ".lock", ".new" };
	char path[128];

	for (int i = 0; i < 3; i++) {
		snprintf(
		    path, sizeof(path), "/run/gaussha/%s%s", key, suffixes[i]);
		(void)unlink(path);
	}
}

/* As if the kept answer were so old that a newer one is asked for. */
static void
grow_old(void)
{
	const struct utimbuf long_ago = { 1, 1 };
	char path[128];

	snprintf(path, sizeof(path), "/run/gaussha/%s", key);
	CHECK_EQ(utime(path, &long_ago), 0);
}

static bool
answers(const char *expected, int64_t in_ms)
{
	struct moment begun = moment_now();
	size_t n = account_query(&query, text, sizeof(text));

	CHECK_SPEED(moment_between_ms(begun, moment_now()), in_ms);
	return IS_EQ(n, strlen(expected)) &&
	       (IS_EQ(n, 0) || IS_STR(text, expected));
}

static void
a_service_that_answers_is_believed(void)
{
	says = "first";
	takes_ms = 0;
	CHECK(answers("first", AWAY_MS));
}

/* Only root can keep it. */
static void
one_that_is_away_costs_a_moment_and_its_last_answer_counts(void)
{
	check_need_root();
	a_service_that_answers_is_believed();
	says = "second";
	takes_ms = AWAY_MS;
	CHECK(answers("first", FIRST_MS));
	grow_old();
	CHECK(answers("first", AWAY_MS / 2));
	/* That query is still under way: nobody waits for a second one. */
	CHECK(answers("first", FIRST_MS));
	forget();
	takes_ms = 0;
	CHECK(answers("second", AWAY_MS));
}

static void
without_a_former_answer_there_is_none_in_time(void)
{
	query.first_ms = FIRST_MS;
	says = "late";
	takes_ms = AWAY_MS;
	CHECK(answers("", AWAY_MS / 2));
}

CHECK_CASES_WITH(choose_key, forget, a_service_that_answers_is_believed,
    one_that_is_away_costs_a_moment_and_its_last_answer_counts,
    without_a_former_answer_there_is_none_in_time)
