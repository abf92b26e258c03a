/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/adopt/adopt_server.h"

#include "ocf/why.h"
#include "tests/unit/check.h"
#include "tests/unit/occupied.h"

/* Any local user can run a process that looks like a server. */
static void
a_server_of_an_unexpected_user_must_be_named(void)
{
	static const char *const environment[] = { NULL };
	static struct adopt_server server;
	struct scratch scratch;
	struct why why = { "" };
	pid_t pid;

	if (geteuid() != 0)
		return;
	scratch = scratch_make();
	scratch_file(&scratch, "gaussdb.state", "");
	pid = occupied_begin(&scratch, "*", environment);
	/* Other servers may run on this host. */
	if (adopt_server_choose("", &server, &why))
		CHECK(server.pid != pid);
	else
		CHECK(strstr(why.text, "/data of daemon") != NULL);
	CHECK(adopt_server_choose(scratch.datadir, &server, &why));
	CHECK(server.pid == pid && strcmp(server.owner, "daemon") == 0);
	occupied_end(pid);
	CHECK(!adopt_server_choose(scratch.datadir, &server, &why));
	scratch_drop(&scratch);
}

CHECK_MAIN(a_server_of_an_unexpected_user_must_be_named)
