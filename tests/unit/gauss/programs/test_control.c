/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/shutdown.h"

#include "gauss/instance.h"
#include "lib/why.h"
#include "tests/unit/captures.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
a_primary_is_in_production(void)
{
	struct control control;

	CHECK(shutdown_control_parse(
	    capture("pg_controldata-01-running-primary"), &control));
	CHECK_EQ(control.state, CONTROL_IN_PRODUCTION);
	CHECK_EQ(control.checkpoint.bytes, 0x50000A8);
	CHECK_EQ(control.minimum_recovery.bytes, 0);
	CHECK_EQ(control.system_identifier, 215046882207056990u);
	CHECK_EQ(control.locks, 256);
}

static void
a_standby_that_was_stopped_is_shut_down_in_recovery(void)
{
	struct control control;

	CHECK(shutdown_control_parse(
	    capture("pg_controldata-03-standby-stopped-fast"), &control));
	CHECK_EQ(control.state, CONTROL_SHUT_DOWN_IN_RECOVERY);
	CHECK_NE(control.minimum_recovery.bytes, 0);
}

static void
without_all_that_counts_nothing_is_told(void)
{
	static const char *const texts[] = { "",
		"Database cluster state: shut down\n",
		"Database cluster state: shut down\n"
		"Latest checkpoint location: 0/1\n",
		"Database cluster state: shut down\n"
		"Latest checkpoint location: x\n"
		"Database system identifier: 1\n",
		"Database cluster state: shut down\n"
		"Latest checkpoint location: 0/1\n"
		"Database system identifier: 99999999999999999999\n" };
	struct control control;

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		CHECK(!shutdown_control_parse(texts[i], &control));
}

static void
every_state_has_a_word(void)
{
	for (int i = CONTROL_STARTING_UP; i <= CONTROL_IN_PRODUCTION; i++) {
		struct control control;
		char text[256];

		snprintf(text, sizeof(text),
		    "Database cluster state: %s\nLatest checkpoint location: "
		    "0/1\nDatabase system identifier: 1",
		    shutdown_control_state_text((enum control_state)i));
		CHECK(shutdown_control_parse(text, &control));
		CHECK_EQ(control.state, (enum control_state)i);
	}
}

static void
the_program_is_run_as_the_owner(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance;
	struct control control;
	struct why why = { "" };
	char script[512];

	snprintf(script, sizeof(script),
	    "#!/bin/sh\n[ \"$(id -u)\" = %u ] || exit 9\n"
	    "[ \"$1\" = %s ] || exit 8\n"
	    "echo 'Database cluster state: shut down'\n"
	    "echo 'Latest checkpoint location: 0/5000028'\n"
	    "echo 'Database system identifier: 17'\n",
	    (unsigned)scratch.uid, scratch.datadir);
	scratch_program(&scratch, "pg_controldata", script);
	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, &why),
	    OCF_SUCCESS);
	CHECK(shutdown_control_read(
	    &instance, moment_after(moment_now(), 5000), &control, &why));
	CHECK_EQ(control.system_identifier, 17);
	scratch_program(&scratch, "pg_controldata", "#!/bin/sh\necho no\n");
	CHECK(!shutdown_control_read(
	    &instance, moment_after(moment_now(), 5000), &control, &why));
	CHECK_HAS(why.text, scratch.datadir);
	scratch_drop(&scratch);
}

CHECK_CASES(a_primary_is_in_production,
    a_standby_that_was_stopped_is_shut_down_in_recovery,
    without_all_that_counts_nothing_is_told, every_state_has_a_word,
    the_program_is_run_as_the_owner)
