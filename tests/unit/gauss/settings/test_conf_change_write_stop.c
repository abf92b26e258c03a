/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/conf_change.h"

#include "gauss/instance.h"
#include "gauss/settings/conf_file.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define SOON moment_after(moment_now(), 2000)

static struct instance instance;
static struct why why;

static struct scratch
scratch_with(const char *conf)
{
	struct scratch scratch = scratch_make();

	scratch_file(&scratch, "postgresql.conf", conf);
	CHECK_EQ(instance_open(scratch.datadir, scratch.gausshome, 15400, 0,
		     &instance, &why),
	    OCF_SUCCESS);
	return scratch;
}

static bool
has(const char *value)
{
	struct conf_setting setting = { .name = WRITE_STOP_SETTING };

	return conf_file_read(
		   &instance, "postgresql.conf", &setting, 1, &why) &&
	       IS_STR(setting.value, value);
}

static void
the_mark_stays_until_the_end_is_confirmed(void)
{
	struct scratch scratch = scratch_with("port = 15400\n");
	bool is_ending;

	CHECK(
	    conf_write_stop_begin(&instance, SOON, &why) && has(WRITE_STOP_ON));
	CHECK(conf_write_stop_unmark(&instance, SOON, &why) &&
	      has(WRITE_STOP_ON));
	for (int attempt = 0; attempt < 2; attempt++)
		CHECK(conf_write_stop_end(&instance, SOON, &is_ending, &why) &&
		      is_ending && has(WRITE_STOP_ENDING));
	CHECK(conf_write_stop_unmark(&instance, SOON, &why) && has("off"));
	CHECK(conf_write_stop_end(&instance, SOON, &is_ending, &why) &&
	      !is_ending);
	scratch_drop(&scratch);
}

static void
a_setting_from_before_or_meanwhile_stays(void)
{
	struct scratch scratch = scratch_with(WRITE_STOP_SETTING " = true\n");
	bool is_ending;

	CHECK(conf_write_stop_begin(&instance, SOON, &why) && has("true"));
	CHECK(conf_write_stop_end(&instance, SOON, &is_ending, &why) &&
	      !is_ending && has("true"));
	CHECK(conf_change(&instance, WRITE_STOP_SETTING, "off", SOON, &why));
	CHECK(
	    conf_write_stop_begin(&instance, SOON, &why) && has(WRITE_STOP_ON));
	CHECK(conf_change(&instance, WRITE_STOP_SETTING, "on", SOON, &why));
	CHECK(conf_write_stop_end(&instance, SOON, &is_ending, &why) &&
	      !is_ending);
	CHECK(conf_write_stop_unmark(&instance, SOON, &why) && has("on"));
	scratch_drop(&scratch);
}

static void
only_the_last_assignment_can_be_a_mark(void)
{
	CHECK(conf_write_stop_is_marked(WRITE_STOP_SETTING " = 'oN'\n"));
	CHECK(!conf_write_stop_is_marked(
	    WRITE_STOP_SETTING " = 'oN'\n" WRITE_STOP_SETTING " = ON\n"));
}

CHECK_CASES(the_mark_stays_until_the_end_is_confirmed,
    a_setting_from_before_or_meanwhile_stays,
    only_the_last_assignment_can_be_a_mark)
