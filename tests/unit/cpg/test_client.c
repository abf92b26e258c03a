/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/client.h"

#include <errno.h>
#include <string.h>
#include <sys/resource.h>

#include "ocf/why.h"
#include "tests/unit/check.h"

static void
a_request_that_cannot_start_names_the_cause(void)
{
	static const struct request request = { .kind = REQUEST_STATUS };
	struct rlimit limit, none;
	enum client_outcome outcome;
	struct answer answer;
	struct why why;

	CHECK(getrlimit(RLIMIT_NOFILE, &limit) == 0);
	none = (struct rlimit){ .rlim_cur = 0, .rlim_max = limit.rlim_max };
	CHECK(setrlimit(RLIMIT_NOFILE, &none) == 0);
	outcome = client_ask(
	    &request, moment_after(moment_now(), 1000), &answer, NULL, 0, &why);
	CHECK(setrlimit(RLIMIT_NOFILE, &limit) == 0);
	CHECK(outcome == CLIENT_FAILED);
	CHECK(strstr(why.text, strerror(EMFILE)) != NULL);
}

CHECK_MAIN(a_request_that_cannot_start_names_the_cause)
