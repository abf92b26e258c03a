/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/loss_limit.h"

#include <string.h>

#include "fencing/lease.h"
#include "keeper/database.h"
#include "keeper/promotion/loss_watch.h"

void
loss_limit_report(
    const struct database *database, struct moment now, struct report *report)
{
	int64_t age_ms = moment_between_ms(database->observer.looked_at, now);

	report->max_lag_bytes = database->registration.max_lag_bytes;
	if (report->max_lag_bytes != 0 && report->role == ROLE_PRIMARY)
		report->lsn_age_ms =
		    age_ms < UINT32_MAX ? (uint32_t)age_ms + 1 : UINT32_MAX;
}

static enum loss_view
state_of(const struct view *view)
{
	if (!view_is_active(view))
		return LOSS_VIEW_NONE;
	return view->verdict.device_votes != 0 && !view->verdict.is_gateway
		   ? LOSS_VIEW_LENT
		   : LOSS_VIEW_ACTIVE;
}

void
loss_limit_review(struct database *database, struct moment now)
{
	loss_watch_on_view(database->loss_watch,
	    view_last_record(&database->view), state_of(&database->view), now);
}

void
loss_limit_facts(const struct database *database, struct moment now,
    struct loss_facts *ret_facts)
{
	const struct partition_group *group = &database->view.group;
	struct loss_watch watch = *database->loss_watch;
	const struct lease *lease;

	memset(ret_facts, 0, sizeof(*ret_facts));
	if (watch.last.owner.node == 0)
		return;
	/* The view may have changed since the last tick. */
	loss_watch_on_view(&watch, view_last_record(&database->view),
	    state_of(&database->view), now);
	lease = database->callbacks->lease();
	loss_watch_facts(&watch, lease->times.wait_ms,
	    lease_over(lease, watch.last.owner.node), now, ret_facts);
	if (!lease_all_reported(lease, group->nodes, group->nnodes))
		ret_facts->is_ended = false;
}

uint32_t
loss_limit_bytes(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;
	uint32_t bytes = database->registration.max_lag_bytes;

	PEERS_EACH_HEARD (report, peers, now)
		if (report->max_lag_bytes > bytes)
			bytes = report->max_lag_bytes;
	return bytes;
}

int64_t
loss_limit_most_ms(const struct database *database)
{
	return loss_watch_most_ms(database->callbacks->lease()->times.wait_ms);
}
