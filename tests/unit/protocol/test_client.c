/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/client.h"

#include <errno.h>
#include <string.h>
#include <sys/resource.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static void
a_request_that_cannot_start_names_the_cause(void)
{
	static const struct request request = { .kind = REQUEST_STATUS };
	struct rlimit limit, none;
	enum client_outcome outcome;
	struct answer answer;
	struct why why;

	CHECK_EQ(getrlimit(RLIMIT_NOFILE, &limit), 0);
	none = (struct rlimit){ .rlim_cur = 0, .rlim_max = limit.rlim_max };
	CHECK_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
	outcome = client_ask(
	    &request, moment_after(moment_now(), 1000), &answer, NULL, 0, &why);
	CHECK_EQ(setrlimit(RLIMIT_NOFILE, &limit), 0);
	CHECK_EQ(outcome, CLIENT_FAILED);
	CHECK_HAS(why.text, strerror(EMFILE));
}

CHECK_CASES(a_request_that_cannot_start_names_the_cause)
