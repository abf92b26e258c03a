/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_proving.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "lib/fnv1a.h"
#include "lib/text.h"

#define ID_MAX 24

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
	for (full = backup;
	     full->parent[0] != '\0' || full->status != BACKUP_GOOD;)
		full--;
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

static void
note_miss(struct backup_proving *state, int64_t now_s, const char *reason)
{
	state->ended_s = now_s;
	if (state->failing_s == 0)
		state->failing_s = now_s;
	state->lacks_room = false;
	state->failure[0] = '\0';
	backup_text_append(state->failure, reason);
}

/*
 * Earlier failed attempts at a trial restore are forgotten if there is a new
 * backup or another directory for trial restores. A node that lacked disk space
 * may try again after BACKUP_RETRY_S.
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
		note_miss(&state, facts->now_s, "it was interrupted");
	if (facts->now_s >= state.ended_s + BACKUP_RETRY_S)
		state.cramped[0] = '\0';
	read_verdicts(&facts->catalog, &state);
	return state;
}

static const char *
id_text(int64_t id, char ret_text[ID_MAX])
{
	snprintf(ret_text, ID_MAX, "(%" PRId64 ")", id);
	return ret_text;
}

/*
 * Lists the nodes that are not known to lack disk space for a trial restore,
 * and returns their number.
 */
static size_t
find_candidates(const struct backup_facts *facts,
    const struct backup_proving *state, struct run_node ret_nodes[])
{
	char id[ID_MAX];
	size_t n = 0;

	for (size_t i = 0; i < facts->nnodes; i++)
		if (strstr(state->cramped, id_text(facts->nodes[i].id, id)) ==
		    NULL)
			ret_nodes[n++] = facts->nodes[i];
	return n;
}

/*
 * Returns this node's role for the trial restore. The primary is chosen only if
 * it is the sole candidate, so the primary leaves the work even to a standby
 * that is still being rebuilt.
 */
static enum backup_role
role_of(const struct backup_facts *facts, const struct backup_proving *state)
{
	struct run_node nodes[PARTITION_NODES_MAX];
	const size_t n = find_candidates(facts, state, nodes);

	for (size_t i = 0; i < n && facts->has_primary; i++) {
		if (nodes[i].id != facts->node_id)
			continue;
		if (nodes[i].is_primary)
			return n == 1 ? BACKUP_ROLE_CHOSEN
				      : BACKUP_ROLE_PRIMARY;
		if (nodes[i].is_standby)
			return decide_run(RUN_STANDBY, nodes, n) == nodes[i].id
				   ? BACKUP_ROLE_CHOSEN
				   : BACKUP_ROLE_STANDBY;
	}
	return BACKUP_ROLE_NONE;
}

/*
 * Returns since when the trial restore is due. That time moves on after a node
 * has lacked disk space, so that in each new round the standbys try before the
 * primary.
 */
static int64_t
due_since_s(const struct backup *backup, const struct backup_proving *state)
{
	const int64_t due_s = MAX(state->waits_s, backup->end_s);

	if (state->failing_s != 0)
		return due_s;
	return MAX(due_s,
	    state->ended_s + (state->cramped[0] == '\0' ? BACKUP_RETRY_S : 0));
}

bool
decide_proving_is_due(const struct backup_facts *facts)
{
	const struct backup *backup = decide_proving_backup(facts);
	const struct backup_proving state = decide_proving_state(facts);

	return backup != NULL && !upgrade_state_is_open(facts->upgrade) &&
	       decide_backup_turn(facts,
		   &(struct backup_turn){ .role = role_of(facts, &state),
		       .due_s = due_since_s(backup, &state),
		       .failed_s = state.failing_s != 0 ? state.ended_s : 0,
		       .failing_s = state.failing_s,
		       .node = state.node });
}

/*
 * Records that this node lacks disk space for the trial restore. Returns false
 * if the list of such nodes is full.
 */
static bool
note_no_room(const struct backup_facts *facts, struct backup_proving *state,
    const char *reason)
{
	struct run_node nodes[PARTITION_NODES_MAX];
	char id[ID_MAX];

	if (!TEXT_APPEND(state->cramped, "%s", id_text(facts->node_id, id)))
		return false;
	state->ended_s = facts->now_s;
	state->lacks_room |= decide_run(RUN_ANY, nodes,
				 find_candidates(facts, state, nodes)) < 0;
	state->failure[0] = '\0';
	backup_text_append(state->failure, reason);
	return true;
}

struct backup_proving
decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason)
{
	struct backup_facts after = *facts;
	struct backup_proving *state = &after.proving;

	if (role_of(facts, state) == BACKUP_ROLE_PRIMARY)
		state->failing_s = 0;
	if (outcome == PROOF_PASSED || outcome == PROOF_FAILED)
		*state = (struct backup_proving){ 0 };
	else if (outcome != PROOF_NO_ROOM ||
		 !note_no_room(facts, state, reason))
		note_miss(state, facts->now_s, reason);
	return decide_proving_state(&after);
}
