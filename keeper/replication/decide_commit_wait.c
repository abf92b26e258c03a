/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_commit_wait.h"

#include <string.h>
#include <strings.h>

#include "gauss/files/sync_settings.h"
#include "keeper/sql/db_worker_request.h"

/* A group without members stands for "*". */
static bool
counts_for(const struct sender *sender, const struct sync_group *group)
{
	return strcasecmp(sender->state, "Streaming") == 0 &&
	       strcasecmp(sender->sync_state, "Potential") != 0 &&
	       (group->nmembers == 0 ||
		   sync_names_group_has(group, sender->name));
}

static enum wait_cause
judge_group(struct commit_wait *wait, const struct db_worker_observation *seen,
    const struct sync_group *group)
{
	unsigned nflushed = 0, nreplayed = 0;

	wait->nneeded = group->k;
	wait->nstreaming = 0;
	for (unsigned i = 0; i < seen->nsenders; i++) {
		const struct sender *sender = &seen->senders[i];

		if (!counts_for(sender, group))
			continue;
		wait->nstreaming++;
		nflushed += lsn_cmp(sender->flushed, wait->mark) >= 0;
		nreplayed += lsn_cmp(sender->replayed, wait->mark) >= 0;
	}
	if (wait->nstreaming < group->k)
		return WAIT_TOO_FEW;
	if (nflushed < group->k)
		return WAIT_FLUSH;
	if (seen->sync_settings.awaits_replay && nreplayed < group->k)
		return WAIT_REPLAY;
	return WAIT_NONE;
}

/* Returns why a commit that ends at the mark would still wait. */
static enum wait_cause
find_wait_cause(
    struct commit_wait *wait, const struct db_worker_observation *seen)
{
	const struct sync_settings *settings = &seen->sync_settings;
	enum wait_cause cause = WAIT_NONE;
	struct sync_rule rule;

	if (settings->gaps != 0)
		return WAIT_NONE;
	if (strcmp(settings->names, SYNC_SETTINGS_NAMES_CLOSED) == 0)
		return WAIT_NOT_ALLOWED;
	if (!sync_names_parse(settings->names, &rule, NULL))
		rule = (struct sync_rule){ .ngroups = 1, .groups[0].k = 1 };
	for (unsigned g = 0; g < rule.ngroups && cause == WAIT_NONE; g++)
		cause = judge_group(wait, seen, &rule.groups[g]);
	return cause;
}

void
decide_commit_wait(struct commit_wait *wait,
    const struct db_worker_observation *seen, struct moment at)
{
	enum wait_cause cause = WAIT_NONE;

	if (wait->since.ms != 0 && !wait->is_confirmed)
		cause = find_wait_cause(wait, seen);
	if (cause == WAIT_NONE) {
		*wait = (struct commit_wait){ .mark = seen->state.lsn,
			.since = at };
		wait->is_confirmed = find_wait_cause(wait, seen) == WAIT_NONE;
		return;
	}
	wait->waited_ms = moment_between_ms(wait->since, at);
	if (wait->cause != WAIT_NONE ||
	    wait->waited_ms >=
		(cause == WAIT_REPLAY ? COMMIT_WAIT_REPLAY_MS : COMMIT_WAIT_MS))
		wait->cause = cause;
}
