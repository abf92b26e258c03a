/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan.h"

#include <string.h>

#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_print.h"
#include "tests/unit/check.h"

static struct import_plan plan;
static struct why why;

/* The first command fails with another message, if it is run. */
static void
begin(void)
{
	memset(&plan, 0, sizeof(plan));
	import_step_begin(&plan, "false");
}

static bool
is_refused(void)
{
	static char shown[4096];
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	import_script_print_steps(&plan, 0, plan.nsteps, out);
	fclose(out);
	return !import_step_check(&plan, &why) &&
	       IS_STRN(shown, "# Not printed: ", 15) &&
	       IS_EQ(strchr(shown, '\n')[1], '\0') &&
	       !import_apply(&plan, &why) &&
	       IS_STRN(why.text, "the commands would be too long", 30);
}

static void
a_word_that_is_too_long_is_refused(void)
{
	begin();
	import_step_word(&plan, "%0*d", IMPORT_WORD_MAX - 1, 0);
	CHECK(import_step_check(&plan, &why));
	import_step_word(&plan, "%0*d", IMPORT_WORD_MAX, 0);
	CHECK(is_refused());
}

static void
too_many_words_are_refused(void)
{
	begin();
	for (int i = 1; i < IMPORT_WORDS_MAX; i++)
		import_step_add(&plan, "word");
	CHECK(import_step_check(&plan, &why));
	import_step_add(&plan, "word");
	CHECK(is_refused());
}

static void
too_many_steps_are_refused(void)
{
	begin();
	for (int i = 1; i < IMPORT_STEPS_MAX; i++)
		import_step_begin(&plan, "true");
	CHECK(import_step_check(&plan, &why));
	import_step_begin(&plan, "true");
	CHECK(is_refused());
}

static void
a_database_is_created_in_its_directory_or_not_at_all(void)
{
	char datadir[600] = "/", end[700];
	unsigned nwhole = 0;

	for (size_t n = 1; n + 1 < sizeof(datadir); n++) {
		datadir[n] = 'd';
		begin();
		import_step_initdb(&plan, datadir, "omm");
		snprintf(end, sizeof(end), ">>%s/postgresql.conf", datadir);
		if (strstr(import_step_last(&plan)->words[0], end) == NULL) {
			CHECK(is_refused());
			continue;
		}
		CHECK(import_step_check(&plan, &why));
		nwhole++;
	}
	CHECK_GT(nwhole, 128);
}

CHECK_CASES(a_word_that_is_too_long_is_refused, too_many_words_are_refused,
    too_many_steps_are_refused,
    a_database_is_created_in_its_directory_or_not_at_all)
