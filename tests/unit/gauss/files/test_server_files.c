/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_files.h"

#include <string.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static void
the_file_of_a_running_server_is_read(void)
{
	struct pid_file file;

	/* Line 6, the address, is empty where replconninfo is set. */
	CHECK(
	    server_pid_file_parse("4433\n/data/dn2\n1795290349\n15420\n/tmp\n\n"
				  " 15420001     32777\n",
		&file));
	CHECK_EQ(file.pid, 4433);
	CHECK_STR(file.datadir, "/data/dn2");
	CHECK_EQ(file.begun_s, 1795290349);
	CHECK_EQ(file.port, 15420);
	CHECK_STR(file.socket_dir, "/tmp");
}

static void
a_file_cut_short_still_names_its_process(void)
{
	struct pid_file file;

	CHECK(server_pid_file_parse("4433", &file));
	CHECK(IS_EQ(file.pid, 4433) && IS_EQ(file.port, 0) &&
	      IS_EQ(file.datadir[0], '\0'));
	CHECK(server_pid_file_parse("1\n/data\n", &file));
	CHECK(IS_STR(file.datadir, "/data") && IS_EQ(file.begun_s, 0));
}

static void
an_empty_file_and_no_number_name_no_process(void)
{
	static const char *const texts[] = { "", "\n", "0\n", "-1\n", "x\n",
		"12x\n", " 12\n", "99999999999\n" };
	struct pid_file file;

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
		CHECK(!server_pid_file_parse(texts[i], &file));
}

static void
an_absent_file_is_no_process(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	struct pid_file file;

	CHECK(!server_pid_file_read(&instance, &file));
	scratch_file(&scratch, "postmaster.pid", "77\n");
	CHECK(server_pid_file_read(&instance, &file) && IS_EQ(file.pid, 77));
	scratch_drop(&scratch);
}

#define COMMAND "/opt/openGauss/bin/gaussdb \"-D\" \"/data/dn1\""

static void
the_installation_is_read_from_the_file(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = scratch_instance(&scratch);
	char home[32];

	CHECK(!server_opts_gausshome(&instance, home, sizeof(home)));
	scratch_file(&scratch, "postmaster.opts", COMMAND "\n");
	CHECK(server_opts_gausshome(&instance, home, sizeof(home)));
	CHECK_STR(home, "/opt/openGauss");
	scratch_drop(&scratch);
}

static void
the_server_tells_its_installation(void)
{
	char home[16] = "untouched";

	CHECK(
	    !server_opts_parse_gausshome("gaussdb \"-D\"", home, sizeof(home)));
	CHECK(!server_opts_parse_gausshome(
	    "/bin/gaussdb \"-D\"", home, sizeof(home)));
	CHECK(!server_opts_parse_gausshome(
	    "/opt/a/longer/one/bin/gaussdb \"-D\"", home, sizeof(home)));
	CHECK(!server_opts_parse_gausshome(
	    "/og/bin/x \"/bin/gaussdb \"", home, sizeof(home)));
	CHECK_STR(home, "untouched");
	CHECK(server_opts_parse_gausshome(
	    "/opt/o g/bin/gaussdb \"-D\" \"/d\"\n", home, sizeof(home)));
	CHECK_STR(home, "/opt/o g");
}

/* A standby that streams, as a real one wrote it. */
static const unsigned char standby[STATE_FILE_SIZE] = { 0x03, 0, 0, 0, 0x01, 0,
	0, 0, 0x02, 0, 0, 0, 0, 0, 0, 0, 0x20, 0x24, 0x00, 0x05, 0, 0, 0, 0,
	0x01, [64] = 0x01, [68] = 0x01 };

static void
a_standby_shows_that_it_must_be_rebuilt(void)
{
	struct state_file state;

	CHECK(server_state_file_parse(standby, sizeof(standby), &state));
	CHECK_EQ(state.role, ROLE_STANDBY);
	CHECK_EQ(state.db_state, DB_STATE_NEED_REPAIR);
	CHECK(!state.building && IS_EQ(state.percent, -1));
}

static void
a_build_says_how_far_it_is(void)
{
	unsigned char bytes[STATE_FILE_SIZE];
	struct state_file state;

	memcpy(bytes, standby, sizeof(bytes));
	bytes[8] = 7;
	bytes[56] = 45;
	CHECK(server_state_file_parse(bytes, sizeof(bytes), &state));
	CHECK(state.building && IS_EQ(state.percent, 45));
	bytes[56] = 101;
	CHECK(server_state_file_parse(bytes, sizeof(bytes), &state));
	CHECK_EQ(state.percent, -1);
}

static void
a_short_or_senseless_file_says_nothing(void)
{
	unsigned char bytes[STATE_FILE_SIZE];
	struct state_file state;

	for (size_t n = 0; n < STATE_FILE_SIZE; n++)
		CHECK(!server_state_file_parse(standby, n, &state));
	memcpy(bytes, standby, sizeof(bytes));
	bytes[0] = 9;
	CHECK(!server_state_file_parse(bytes, sizeof(bytes), &state));
	bytes[0] = 2;
	bytes[8] = 10;
	CHECK(!server_state_file_parse(bytes, sizeof(bytes), &state));
	bytes[8] = 1;
	bytes[64] = 200;
	CHECK(server_state_file_parse(bytes, sizeof(bytes), &state));
	CHECK_EQ(state.role, ROLE_PRIMARY);
}

static void
a_term_is_four_bytes_as_gs_ctl_writes_them(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = { .uid = scratch.uid, .gid = scratch.gid };
	struct why why = { "" };
	char bytes[16];
	uint32_t term = 0;

	strcpy(instance.datadir, scratch.datadir);
	CHECK(server_term_file_write(&instance, 0x01020304, &why));
	CHECK_EQ(
	    small_file_read(scratch.datadir, "term_file", bytes, sizeof(bytes)),
	    4);
	memcpy(&term, bytes, sizeof(term));
	CHECK_EQ(term, 0x01020304);
	scratch_drop(&scratch);
}

static void
a_term_that_four_bytes_do_not_hold_is_refused(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = { .uid = scratch.uid, .gid = scratch.gid };
	struct why why = { "" };

	strcpy(instance.datadir, scratch.datadir);
	CHECK(!server_term_file_write(&instance, 0x100000001, &why));
	CHECK_HAS(why.text, "4294967297");
	CHECK(!scratch_has(&scratch, "term_file"));
	scratch_drop(&scratch);
}

static void
a_primary_that_tells_no_term_has_that_of_the_file(void)
{
	struct scratch scratch = scratch_make();
	struct instance instance = { .uid = scratch.uid, .gid = scratch.gid };
	struct server_state state = { .role = ROLE_PRIMARY };
	struct why why = { "" };

	strcpy(instance.datadir, scratch.datadir);
	server_term_file_complete(&instance, &state);
	CHECK_EQ(state.term, 0);
	CHECK(server_term_file_write(&instance, 7, &why));
	server_term_file_complete(&instance, &state);
	CHECK_EQ(state.term, 7);
	state.term = 3;
	server_term_file_complete(&instance, &state);
	CHECK_EQ(state.term, 3);
	state = (struct server_state){ .role = ROLE_STANDBY };
	server_term_file_complete(&instance, &state);
	CHECK_EQ(state.term, 0);
	scratch_drop(&scratch);
}

CHECK_CASES(the_file_of_a_running_server_is_read,
    a_file_cut_short_still_names_its_process,
    an_empty_file_and_no_number_name_no_process, an_absent_file_is_no_process,
    the_server_tells_its_installation, the_installation_is_read_from_the_file,
    a_standby_shows_that_it_must_be_rebuilt, a_build_says_how_far_it_is,
    a_short_or_senseless_file_says_nothing,
    a_term_is_four_bytes_as_gs_ctl_writes_them,
    a_term_that_four_bytes_do_not_hold_is_refused,
    a_primary_that_tells_no_term_has_that_of_the_file)
