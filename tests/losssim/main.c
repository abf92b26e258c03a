/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * losssim [WALKS] - searches for a takeover by max_lag_bytes that loses more
 * than it states, or that leaves two writers. Each condition is left out once,
 * and the search must then find the fault.
 */
#include <stdio.h>
#include <stdlib.h>

#include "tests/losssim/world.h"

static const struct {
	const char *name;
	bool has_limit;
	enum left_out left_out;
	enum ending expected; /* must occur */
} cases[] = {
	{ "the default: no takeover", false, NOTHING, NO_TAKEOVER },
	{ "max_lag_bytes: no loss beyond the bound", true, NOTHING,
	    WITHIN_BOUND },
	{ "without the limit", true, THE_LIMIT, BEYOND_BOUND },
	{ "without the end of the lease", true, THE_LEASE, TWO_WRITERS },
	{ "without the wait after a lent vote", true, THE_VIEW, TWO_WRITERS },
	{ "without the watchdog", true, THE_WATCHDOG, TWO_WRITERS },
	{ "without the age of a position", true, THE_AGE, BEYOND_BOUND },
	{ "without the limit in time", true, THE_TIME_LIMIT, BEYOND_BOUND },
	{ "without the pause", true, THE_PAUSE, TWO_WRITERS },
	{ "without the term", true, THE_TERM, BEYOND_BOUND },
	{ "without the followers", true, THE_FOLLOWERS, BEYOND_BOUND },
};

int
main(int argc, char **argv)
{
	int walks = argc > 1 ? atoi(argv[1]) : 20000;
	int ncases = sizeof(cases) / sizeof(cases[0]), nfailed = 0;

	if (argc > 2 || walks < 1) {
		fputs("usage: losssim [WALKS]\n", stderr);
		return 2;
	}
	for (int i = 0; i < ncases; i++) {
		enum ending expected = cases[i].expected;
		bool must_hold = cases[i].left_out == NOTHING, ok;
		int n[BEYOND_BOUND + 1] = { 0 }, seed = 0;

		while (seed < walks && (must_hold || n[expected] == 0))
			n[world_walk((unsigned)++seed, cases[i].has_limit,
			    cases[i].left_out)]++;
		ok = n[expected] > 0 &&
		     (!must_hold || n[TWO_WRITERS] + n[BEYOND_BOUND] == 0) &&
		     (cases[i].has_limit || n[WITHIN_BOUND] == 0);
		nfailed += !ok;
		printf(
		    "%-6s %s: %d walks, takeovers: %d within the bound, %d beyond it, %d with two writers\n",
		    ok ? "ok" : "FAILED", cases[i].name, seed, n[WITHIN_BOUND],
		    n[BEYOND_BOUND], n[TWO_WRITERS]);
	}
	printf("%d passed, %d failed\n", ncases - nfailed, nfailed);
	return nfailed != 0;
}
