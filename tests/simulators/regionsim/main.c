/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * regionsim [WALKS] - searches for two regions that write, and for commits that
 * a switch or a rebuild loses. The rules that keepersim lacks are left out
 * in turn, and the search must then find the fault.
 */
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/simulators/regionsim/world.h"

static const char *const endings[ENDINGS] = { "no fault", "two writers",
	"a replaced region writes after its boot",
	"the region that serves is stopped", "two writers for good",
	"a switch loses a commit", "a commit is destroyed", "no way back" };

static const struct {
	const char *name;
	enum left_out left_out;
	enum ending expected;
} cases[] = {
	{ "all rules", NOTHING, SOUND },
	{ "without the proof of the handover", THE_HANDOVER, ROW_DESTROYED },
	{ "without the turn of the WAL", THE_LATER_WAL, LASTING_SPLIT },
	{ "without the stop before the offer", THE_STOP, SWITCH_LOSES },
	{ "without the skipped turn", THE_SKIP, ROW_DESTROYED },
	{ "without the same turn before an offer", THE_SAME_TURN,
	    ROW_DESTROYED },
};

int
main(int argc, char **argv)
{
	int walks = argc > 1 ? atoi(argv[1]) : 100000;
	int ncases = sizeof(cases) / sizeof(cases[0]), nfailed = 0;

	if (argc > 2 || walks < 1) {
		fputs("usage: regionsim [WALKS]\n", stderr);
		return 2;
	}
	for (int i = 0; i < ncases; i++) {
		enum ending expected = cases[i].expected, ending;
		struct tally tally = { 0 };
		int seed = 0;
		bool ok;

		do
			ending = world_walk(
			    (unsigned)++seed, cases[i].left_out, &tally);
		while (
		    seed < walks &&
		    (expected == SOUND ? ending == SOUND : ending != expected));
		ok = ending == expected &&
		     (expected != SOUND ||
			 (tally.nswitches > 0 && tally.ncopies > 0));
		nfailed += !ok;
		printf(
		    "%-6s %s: %s after %d walks, with %u switches, %u takeovers, %u copies\n",
		    ok ? "ok" : "FAILED", cases[i].name, endings[ending], seed,
		    tally.nswitches, tally.ntakeovers, tally.ncopies);
	}
	printf("%d passed, %d failed\n", ncases - nfailed, nfailed);
	return nfailed != 0;
}
