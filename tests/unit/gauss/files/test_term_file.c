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

CHECK_CASES(a_term_is_four_bytes_as_gs_ctl_writes_them,
    a_term_that_four_bytes_do_not_hold_is_refused,
    a_primary_that_tells_no_term_has_that_of_the_file)
