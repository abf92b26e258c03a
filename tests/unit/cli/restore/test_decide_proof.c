/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/decide_proof.h"

#include "tests/unit/check.h"

#define OUTCOME(...) decide_proof_outcome(&(struct proof_facts){ __VA_ARGS__ })

static void
only_an_undisturbed_recovery_condemns_a_backup(void)
{
	CHECK_EQ(OUTCOME(.has_begun = true), PROOF_FAILED);
	CHECK_EQ(OUTCOME(.has_begun = false), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.has_begun = true, .was_stopped = true), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.has_begun = true, .lacks_memory = true), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.has_begun = true, .has_new_term = true), PROOF_NOT_TRIED);
	CHECK_EQ(
	    OUTCOME(.was_stopped = true, .is_disk_full = true), PROOF_NO_ROOM);
}

static void
a_failure_of_the_node_is_not_blamed_on_the_backup(void)
{
	CHECK(decide_proof_blames_backup("Backup T3X9QK is corrupt."));
	CHECK(!decide_proof_blames_backup(
	    "Cannot write to file \"x\": Input/output error"));
	CHECK(!decide_proof_blames_backup(""));
}

CHECK_CASES(only_an_undisturbed_recovery_condemns_a_backup,
    a_failure_of_the_node_is_not_blamed_on_the_backup)
