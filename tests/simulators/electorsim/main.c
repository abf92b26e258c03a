/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * electorsim - walks at random through worlds of five keepers that change of
 * whom a majority is counted, and looks for two views that do not know of each
 * other.
 *
 * usage: electorsim [--seconds S] [--seed N]
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "tests/simulators/electorsim/world.h"

static const struct {
	const char *sentence;
	enum left_out left_out;
} rows[] = {
	{ "electors change and nothing is forgotten", LEFT_OUT_NOTHING },
	{ "without one step at a time", LEFT_OUT_ONE_STEP },
	{ "without asking whose record is the newest", LEFT_OUT_NEWEST },
};

#define SEARCH_S 60 /* at most, for what must be found */

static bool
run(unsigned i, double seconds, uint64_t seed)
{
	bool must_hold = rows[i].left_out == LEFT_OUT_NOTHING;
	clock_t begun = clock();
	clock_t until = begun + (clock_t)((must_hold ? seconds : SEARCH_S) *
					  CLOCKS_PER_SEC);
	unsigned long nwalks = 0;
	const char *violation = NULL;

	left_out = rows[i].left_out;
	while (violation == NULL && clock() < until)
		violation = world_walk(seed + nwalks++, false);
	printf("%s  %s: %s; %lu walks, %lu updates done, %.1f s\n",
	    must_hold == (violation == NULL) ? "ok    " : "FAILED",
	    rows[i].sentence, violation == NULL ? "no violation" : violation,
	    nwalks, world_ndone, (double)(clock() - begun) / CLOCKS_PER_SEC);
	if (must_hold && violation != NULL)
		(void)world_walk(seed + nwalks - 1, true);
	return must_hold == (violation == NULL);
}

int
main(int argc, char **argv)
{
	uint64_t seed = (uint64_t)time(NULL);
	unsigned passed = 0, n = sizeof(rows) / sizeof(rows[0]);
	double seconds = 5;

	for (int i = 1; i < argc; i += 2) {
		if (i + 1 < argc && strcmp(argv[i], "--seconds") == 0) {
			seconds = strtod(argv[i + 1], NULL);
		} else if (i + 1 < argc && strcmp(argv[i], "--seed") == 0) {
			seed = strtoull(argv[i + 1], NULL, 10);
		} else {
			fprintf(stderr,
			    "usage: electorsim [--seconds S] [--seed N]\n");
			return 2;
		}
	}
	printf("seed %llu\n", (unsigned long long)seed);
	for (unsigned i = 0; i < n; i++)
		passed += run(i, seconds, seed * 1000003);
	printf("%u passed, %u failed\n", passed, n - passed);
	return passed != n;
}
