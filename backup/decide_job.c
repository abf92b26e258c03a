/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_job.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/translate.h"

/* The pause after a failed attempt: before another node, or the same one. */
#define NEXT_NODE_S 1800
#define SAME_NODE_S 3600
/* How long the primary leaves a job to a standby that does not stream yet. */
#define STANDBY_S 2400

/*
 * A backup from before a restore or an upgrade gets no trial restore, because
 * the current WAL cannot be replayed onto it.
 */
const struct backup *
decide_proving_backup(const struct backup_facts *facts)
{
	const struct backup *backup = decide_backup_newest(facts), *full;

	if (backup == NULL || facts->config.options.skips_proofs ||
	    decide_backup_result(facts).event != BACKUP_EVENT_NONE)
		return NULL;
	if (backup_problem_of(&facts->catalog, backup) != BACKUP_PROBLEM_NONE)
		return NULL;
	full = decide_backup_full_of(&facts->catalog, backup);
	if (full->proof.verdict == BACKUP_UNPROVEN)
		return full;
	return backup->proof.verdict == BACKUP_UNPROVEN ? backup : NULL;
}

static void
read_verdicts(
    const struct backup_catalog *catalog, struct backup_proving *state)
{
	const struct backup_proof *last = NULL;

	state->proven_s = 0;
	for (size_t i = 0; i < catalog->n; i++) {
		const struct backup *backup = &catalog->backups[i];

		if (backup->proof.verdict != BACKUP_UNPROVEN)
			last = &backup->proof;
		if (backup->proof.verdict == BACKUP_PROVEN &&
		    backup->status == BACKUP_GOOD)
			state->proven_s = backup->start_s;
	}
	state->has_failed = last != NULL && last->verdict == BACKUP_DISPROVEN;
	if (state->has_failed)
		TEXT_COPY(state->failure, last->failure);
}

/* Records an attempt that has no verdict. */
static void
note_end(struct backup_proving *state, int64_t now_s,
    enum proof_outcome outcome, const char *reason)
{
	state->ended_s = now_s;
	state->failing_s = outcome == PROOF_NO_ROOM ? 0 : now_s;
	state->lacks_room &= outcome == PROOF_NO_ROOM;
	state->failure[0] = '\0';
	backup_text_append(state->failure, reason);
}

/*
 * Earlier failed attempts at a trial restore are forgotten if there is a new
 * backup or another directory for trial restores.
 */
struct backup_proving
decide_proving_state(const struct backup_facts *facts)
{
	const char *directory = facts->config.options.proof_directory;
	const int64_t place =
	    fnv1a_add(FNV1A_BEGIN, directory, strlen(directory));
	const int64_t good_s = decide_backup_result(facts).good_s;
	const bool waits = decide_proving_backup(facts) != NULL;
	struct backup_proving state = facts->proving;

	if (facts->config.options.skips_proofs)
		return (struct backup_proving){ 0 };
	if (!waits || state.place != place)
		state = (struct backup_proving){ .place = place };
	if (state.good_s != good_s)
		state.begun_s = state.ended_s = state.failing_s = 0;
	state.good_s = good_s;
	if (waits && (state.waits_s == 0 ||
			 state.waits_s > facts->now_s + BACKUP_SKEW_S))
		state.waits_s = facts->now_s;
	if (state.begun_s != 0 && state.ended_s == 0)
		note_end(&state, facts->now_s, PROOF_NOT_TRIED,
		    _("it was interrupted"));
	read_verdicts(&facts->catalog, &state);
	return state;
}

/* The primary is the last node to try, so if it lacks room, all nodes do. */
struct backup_proving
decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason)
{
	struct backup_facts after = *facts;

	after.proving.lacks_room |= facts->is_primary;
	if (outcome == PROOF_PASSED || outcome == PROOF_FAILED)
		after.proving = (struct backup_proving){ 0 };
	else
		note_end(&after.proving, facts->now_s, outcome, reason);
	return decide_proving_state(&after);
}

/* A job that is due, and its last attempt. */
struct job_demand {
	bool is_proof;
	int64_t due_s;
	const char *node;
	int64_t failed_s; /* when that attempt has failed, or 0 */
	bool lacked_room;
	/* A standby that does not stream yet would do the job better. */
	bool expects_standby;
};

/* Lists the nodes that can do the job, the best first; returns the standbys. */
static size_t
rank_nodes(const struct backup_facts *facts, struct backup_job *job)
{
	struct run_node nodes[PARTITION_NODES_MAX];
	enum run_role role =
	    facts->is_cold && !job->is_proof ? RUN_PRIMARY : RUN_ANY;
	size_t nstandbys = 0;
	int64_t id;

	memcpy(nodes, facts->nodes, sizeof(nodes));
	while ((id = decide_run(role, nodes, facts->nnodes)) >= 0)
		for (size_t i = 0; i < facts->nnodes; i++) {
			if (nodes[i].id != id)
				continue;
			job->nodes[job->n++] = facts->names[i];
			nstandbys += !nodes[i].is_primary;
			nodes[i].is_primary = nodes[i].is_standby = false;
		}
	return nstandbys;
}

/*
 * A node that is gone causes no pause, and neither does a lack of room until
 * all nodes have tried.
 */
static struct backup_job
choose_nodes(const struct backup_facts *facts, const struct job_demand *demand)
{
	const int64_t failed_s = decide_backup_past(facts, demand->failed_s);
	struct backup_job ranked = { .is_proof = demand->is_proof },
			  job = ranked;
	int64_t from_s = 0;
	size_t first = 0;

	if (rank_nodes(facts, &ranked) == 0 && demand->expects_standby)
		from_s = decide_backup_past(facts, demand->due_s) + STANDBY_S;
	for (size_t i = 0; i < ranked.n && failed_s != 0; i++) {
		if (strcmp(ranked.nodes[i], demand->node) != 0)
			continue;
		first = (i + 1) % ranked.n;
		if (demand->lacked_room ? first == 0 : first == i)
			from_s = MAX(from_s, failed_s + SAME_NODE_S);
		else if (!demand->lacked_room)
			from_s = MAX(from_s, failed_s + NEXT_NODE_S);
	}
	for (; job.n < ranked.n && facts->now_s >= from_s; job.n++)
		job.nodes[job.n] = ranked.nodes[(first + job.n) % ranked.n];
	return job;
}

/*
 * A backup may begin beside a proof, which can take days. A backup that has
 * failed does not delay the proof of an earlier one.
 */
struct backup_job
decide_job(const struct backup_facts *facts)
{
	const struct backup_result *result = &facts->result;
	const struct backup_proving *proving = &facts->proving;
	const struct backup *unproven = decide_proving_backup(facts);
	struct backup_job job = { 0 };

	if (!facts->is_primary ||
	    (result->begun_s != 0 && result->ended_s == 0))
		return job;
	if (decide_backup_work(facts) != BACKUP_WORK_NONE)
		job = choose_nodes(facts,
		    &(struct job_demand){ .due_s = decide_backup_due_s(facts),
			.node = result->node,
			.failed_s =
			    result->failure[0] != '\0' ? result->ended_s : 0,
			.expects_standby =
			    facts->has_rebuild && !facts->is_cold });
	if (job.n > 0 || unproven == NULL ||
	    upgrade_state_is_open(facts->upgrade) ||
	    (proving->begun_s != 0 && proving->ended_s == 0))
		return job;
	return choose_nodes(
	    facts, &(struct job_demand){ .is_proof = true,
		       .due_s = MAX(proving->waits_s, unproven->end_s),
		       .node = proving->node,
		       .failed_s = proving->ended_s,
		       .lacked_room = proving->failing_s == 0,
		       .expects_standby = facts->nnodes > 1 });
}
