/* SPDX-License-Identifier: GPL-2.0-or-later */
/* keepersim - random histories of whole keepers; see README.md. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/keepersim/seams.h"
#include "tests/keepersim/world.h"

#define USAGE                                                                  \
	"usage: keepersim FIRST LAST   runs the histories with these seeds\n"  \
	"       keepersim SEED         prints one history\n"                   \
	"       keepersim omissions    leaves out each rule, and must find a fault\n"

#define SEARCHED_MAX 5000

static const struct {
	const char *rule;
	enum omission omission;
	enum history_kind kind;
	const char *invariants; /* of which one must be violated */
	uint64_t first_seed;    /* one that has found it, to save time */
} omissions[] = {
	{ "a candidate has the newest WAL", OMIT_NEWEST_WAL, HISTORY_FAULTS,
	    "S1 S3", 7 },
	{ "enough standbys have refused", OMIT_WITNESSES, HISTORY_FAULTS,
	    "S1 S3", 7 },
	{ "only a primary that ran alone has its commits", OMIT_OWNER_ONLY,
	    HISTORY_FAULTS, "S1 S3", 32 },
	{ "a new rule waits for the barrier", OMIT_BARRIER, HISTORY_FAULTS,
	    "S1 S3", 344 },

	{ "a grant is on the disks", OMIT_STORING, HISTORY_FAULTS, "S3", 2 },
	{ "the others wait for the end of a lease", OMIT_LEASE_WAIT,
	    HISTORY_FAULTS, "S4 S5", 3 },
	{ "a primary is killed at the end of its lease", OMIT_LEASE_END,
	    HISTORY_FAULTS, "S5", 417 },
	{ "a watchdog guards the keeper", OMIT_WATCHDOG, HISTORY_FAULTS,
	    "S4 S5", 23 },
	{ "a fencing waits until all has stopped", OMIT_FENCE_PROOF,
	    HISTORY_FAULTS, "S5", 8 },
	{ "an address waits for its last holder", OMIT_ADDRESS_HOLDER,
	    HISTORY_FAULTS, "S4", 19 },
	{ "a promotion can be stopped", OMIT_DEADLINE, HISTORY_FAULTS, "S6",
	    484 },
	{ "a primary has a permanent score", OMIT_PERMANENT_SCORE,
	    HISTORY_HARMLESS, "S7", 1 },
	{ "direct messages renew a lease", OMIT_DIRECT_MESSAGES,
	    HISTORY_HARMLESS, "S7", 71 },
	{ "a refusal ends", OMIT_FOLLOWING, HISTORY_FAULTS, "S8", 2 },
	{ "a region that follows does not promote", OMIT_REGION_GATE,
	    HISTORY_REGIONS, "S1 S2 S3", 10 },
	{ "a region that returns asks the other", OMIT_REGION_CONFIRMATION,
	    HISTORY_REGIONS, "S2", 70 },
	{ "a switch waits for the last WAL", OMIT_REGION_WAL, HISTORY_REGIONS,
	    "S1 S3", 50 },
	{ "a replaced region keeps a copy", OMIT_REGION_COPY, HISTORY_REGIONS,
	    "S1", 10 },
};

static int
close_with(uint64_t npassed, uint64_t nfailed)
{
	printf("%" PRIu64 " passed, %" PRIu64 " failed\n", npassed, nfailed);
	return nfailed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

static int
run_histories(uint64_t first, uint64_t last)
{
	uint64_t nfailed = 0;
	int64_t ms = 0;

	for (uint64_t seed = first; seed <= last; seed++) {
		const char *violation = faults_run_history(seed);

		ms += world.now;
		if (violation == NULL)
			continue;
		nfailed++;
		printf("FAILED seed %" PRIu64 " at %.3f: %s\n", seed,
		    (double)world.violated_at / 1000, violation);
	}
	printf("%" PRId64 " s of virtual time\n", ms / 1000);
	return close_with(last - first + 1 - nfailed, nfailed);
}

static bool
finds_omission(size_t i)
{
	seams_omission = omissions[i].omission;
	for (uint64_t n = 0; n < SEARCHED_MAX; n++) {
		uint64_t seed = omissions[i].first_seed + n;
		const char *violation = faults_kind(seed) == omissions[i].kind
					    ? faults_run_history(seed)
					    : NULL;
		char invariant[3] = "";

		if (violation == NULL)
			continue;
		memcpy(invariant, violation, 2);
		if (strstr(omissions[i].invariants, invariant) == NULL)
			continue;
		printf("ok without \"%s\": seed %" PRIu64 ", %s\n",
		    omissions[i].rule, seed, violation);
		return true;
	}
	printf(
	    "FAILED without \"%s\": no fault was found\n", omissions[i].rule);
	return false;
}

static int
run_omissions(void)
{
	size_t n = sizeof(omissions) / sizeof(omissions[0]), nfound = 0;

	for (size_t i = 0; i < n; i++)
		nfound += finds_omission(i);
	return close_with(nfound, n - nfound);
}

static bool
parse_seed(const char *text, uint64_t *ret_seed)
{
	char *end;

	*ret_seed = strtoull(text, &end, 10);
	return text[0] >= '0' && text[0] <= '9' && *end == '\0' &&
	       *ret_seed < UINT64_MAX;
}

int
main(int argc, char **argv)
{
	uint64_t first, last;

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (argc == 2 && strcmp(argv[1], "omissions") == 0)
		return run_omissions();
	if (argc < 2 || argc > 3 || !parse_seed(argv[1], &first) ||
	    !parse_seed(argv[argc - 1], &last) || last < first) {
		fprintf(stderr, USAGE);
		return 2;
	}
	world.is_traced = argc == 2;
	return run_histories(first, last);
}
