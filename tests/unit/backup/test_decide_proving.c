/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_proving.h"

#include "lib/text.h"
#include "tests/unit/check.h"

#define BEGIN INT64_C(1800000000)

static struct backup backups[4] = {
	{ .id = "A",
	    .status = BACKUP_GOOD,
	    .start_s = BEGIN - 90,
	    .end_s = BEGIN },
};
static struct backup_facts facts = {
	.catalog = { .n = 1, .backups = backups },
	.has_primary = true,
	.nnodes = 3,
	.nodes = { { .id = 1, .is_primary = true },
	    { .id = 2, .is_standby = true }, { .id = 3, .is_standby = true } },
	.now_s = BEGIN,
};
/* By the node's id. */
static enum proof_outcome outcomes[4];

/* The state passes through its text, as it does in Pacemaker. */
static void
store(struct backup_proving state)
{
	char text[BACKUP_TEXT_MAX];

	backup_proving_format(&state, text);
	backup_proving_parse(text, &facts.proving);
}

/* Returns true if the node has made an attempt. */
static bool
tick(int64_t id)
{
	const struct backup *due = decide_proving_backup(&facts);
	struct backup *newest = &backups[due != NULL ? due - backups : 0];
	bool is_due;

	facts.node_id = id;
	snprintf(facts.node, sizeof(facts.node), "n%d", (int)id);
	is_due = decide_proving_is_due(&facts);
	store(decide_proving_state(&facts));
	if (!is_due)
		return false;
	facts.proving.begun_s = facts.now_s;
	facts.proving.ended_s = 0;
	TEXT_COPY(facts.proving.node, facts.node);
	if (outcomes[id] == PROOF_PASSED)
		newest->proof.verdict = BACKUP_PROVEN;
	if (outcomes[id] == PROOF_FAILED)
		newest->proof =
		    (struct backup_proof){ .verdict = BACKUP_DISPROVEN,
			    .failure = "torn" };
	store(decide_proving_ended(&facts, outcomes[id], "why"));
	return true;
}

/* Runs all timers, and returns "NODE@MINUTE " for each attempt. */
static const char *
run_minutes(int n)
{
	static char text[256];

	text[0] = '\0';
	for (int minute = 0; minute < n; minute++, facts.now_s += 60)
		for (int id = 1; id <= 3; id++)
			if (tick(id))
				(void)TEXT_APPEND(text, "%d@%d ", id, minute);
	return text;
}

static void
add_backup(void)
{
	backups[facts.catalog.n++] = (struct backup){ .id = "B",
		.status = BACKUP_GOOD,
		.start_s = facts.now_s,
		.end_s = facts.now_s };
}

static void
one_standby_proves_each_backup_once(void)
{
	CHECK_STR(run_minutes(100), "2@0 ");
	CHECK_EQ(facts.proving.proven_s, backups[0].start_s);
	CHECK_EQ(facts.proving.waits_s, 0);
	add_backup();
	CHECK_STR(run_minutes(100), "2@0 ");
}

static void
nothing_is_proven_without_a_primary_or_across_a_restore(void)
{
	facts.has_primary = false;
	CHECK_STR(run_minutes(100), "");
	facts.has_primary = true;
	facts.restored_s = BEGIN;
	CHECK_STR(run_minutes(100), "");
	facts.restored_s = 0;
	facts.config.options.skips_proofs = true;
	CHECK_STR(run_minutes(100), "");
}

static void
the_primary_waits_for_a_standby_that_is_being_rebuilt(void)
{
	facts.nodes[1].is_standby = facts.nodes[2].is_standby = false;
	CHECK_STR(run_minutes(100), "1@40 ");
	add_backup();
	facts.nnodes = 1;
	CHECK_STR(run_minutes(100), "1@0 ");
}

static void
the_next_node_with_room_proves_at_once(void)
{
	outcomes[2] = outcomes[3] = PROOF_NO_ROOM;
	CHECK_STR(run_minutes(1), "2@0 3@0 ");
	CHECK(!facts.proving.lacks_room);
	CHECK_STR(run_minutes(100), "1@0 ");
}

static void
a_lack_of_room_lasts_until_a_node_has_some(void)
{
	outcomes[1] = outcomes[2] = outcomes[3] = PROOF_NO_ROOM;
	CHECK_STR(run_minutes(62), "2@0 3@0 1@1 2@61 3@61 ");
	CHECK(facts.proving.lacks_room);
	CHECK_STR(run_minutes(10), "1@0 ");
	TEXT_COPY(facts.config.options.proof_directory, "/scratch");
	outcomes[2] = PROOF_PASSED;
	CHECK_STR(run_minutes(10), "2@0 ");
	CHECK(!facts.proving.lacks_room);
}

static void
a_proof_without_a_verdict_goes_round_all_nodes(void)
{
	outcomes[1] = outcomes[2] = outcomes[3] = PROOF_NOT_TRIED;
	CHECK_STR(
	    run_minutes(81), "2@0 3@30 2@31 1@40 2@40 3@70 2@71 1@80 2@80 ");
	CHECK_STR(facts.proving.failure, "why");
}

static void
an_interrupted_proof_is_repeated_by_another_node(void)
{
	store(decide_proving_state(&facts));
	facts.proving.begun_s = BEGIN;
	TEXT_COPY(facts.proving.node, "n2");
	CHECK_STR(decide_proving_state(&facts).failure, "it was interrupted");
	CHECK_STR(run_minutes(100), "3@30 ");
}

static void
a_failure_is_reported_until_a_newer_backup_passes(void)
{
	outcomes[2] = PROOF_FAILED;
	CHECK_STR(run_minutes(100), "2@0 ");
	add_backup();
	outcomes[2] = PROOF_NOT_TRIED;
	CHECK_STR(run_minutes(30), "2@0 ");
	CHECK(facts.proving.has_failed);
	CHECK_STR(facts.proving.failure, "torn");
	CHECK_STR(run_minutes(100), "3@0 ");
	CHECK(!facts.proving.has_failed);
}

static void
an_increment_is_proven_after_its_full_backup(void)
{
	add_backup();
	TEXT_COPY(backups[1].parent, "A");
	CHECK(IS_PTR(decide_proving_backup(&facts), &backups[0]));
	CHECK(tick(2) && IS_PTR(decide_proving_backup(&facts), &backups[1]));
	CHECK_STR(run_minutes(100), "2@0 ");
	CHECK_EQ(backups[1].proof.verdict, BACKUP_PROVEN);
	CHECK_EQ(facts.proving.proven_s, backups[1].start_s);
	backups[0].proof.verdict = BACKUP_DISPROVEN;
	backups[1].proof.verdict = BACKUP_UNPROVEN;
	CHECK_STR(run_minutes(100), "");
}

CHECK_CASES(an_increment_is_proven_after_its_full_backup,
    one_standby_proves_each_backup_once,
    nothing_is_proven_without_a_primary_or_across_a_restore,
    the_primary_waits_for_a_standby_that_is_being_rebuilt,
    the_next_node_with_room_proves_at_once,
    a_lack_of_room_lasts_until_a_node_has_some,
    a_proof_without_a_verdict_goes_round_all_nodes,
    an_interrupted_proof_is_repeated_by_another_node,
    a_failure_is_reported_until_a_newer_backup_passes)
