/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/history/stonith_history.h"

#include <stddef.h>
#include <string.h>
#include <time.h>

#include "keeper/history/fencing_history.h"
#include "keeper/record/decide_view.h"
#include "lib/background_task.h"
#include "ocf/fence_history.h"
#include "ocf/pacemaker.h"

#define TOOL_MS 5000
/* For this long after the loss of a member the history is read often, because a
 * fencing normally ends within that time. */
#define FRESH_MS     60000
#define AWAITED_MS   500
#define PROMOTING_MS 150
/* The maximum number of reads at the shortest interval after a loss. Further
 * ones would not help, because a node that left on purpose is never fenced. */
#define PROMOTING_MAX 8
#define SOON_MS       3000
#define LATER_MS      60000

/* The result of the child process, in shared memory. */
struct page {
	unsigned n;
	struct fence_event events[FENCE_EVENTS_MAX];
};

static struct {
	struct page *page, last;
	struct background_task reader;
	bool is_first;
	unsigned nmembers;
	unsigned npromoting; /* reads during a promotion since the loss */
	struct moment lost, read;
	int64_t lost_s; /* when the node was lost, by the wall clock */
} stonith;

bool
stonith_history_is_due(const struct stonith_history_facts *facts)
{
	if (facts->lost_ms >= FRESH_MS)
		return facts->is_first && facts->read_ms >= LATER_MS;
	if (facts->is_promoting && !facts->is_known &&
	    facts->npromoting < PROMOTING_MAX)
		return facts->read_ms >= PROMOTING_MS;
	return facts->is_first &&
	       facts->read_ms >= (facts->is_awaited ? AWAITED_MS : SOON_MS);
}

void
stonith_history_on_group(
    uint32_t self, const struct partition_group *group, struct moment now)
{
	stonith.is_first = group->nnodes > 0 && group->nodes[0] == self;
	if (group->nnodes < stonith.nmembers) {
		stonith.lost = now;
		stonith.npromoting = 0;
		stonith.lost_s = (int64_t)time(NULL);
	}
	stonith.nmembers = group->nnodes;
}

static bool
read_history(const void *subject)
{
	(void)subject;
	return pacemaker_fencings(stonith.page->events, &stonith.page->n,
	    moment_after(moment_now(), TOOL_MS));
}

static void
on_history_read(void *context)
{
	(void)context;
	if (!stonith.reader.is_done)
		return;
	stonith.last = *stonith.page;
	for (unsigned i = 0; i < stonith.last.n; i++)
		fencing_history_add_event(&stonith.last.events[i]);
}

int64_t
stonith_history_newest_s(const char *node)
{
	int64_t newest = 0;

	for (unsigned i = 0; i < stonith.last.n; i++)
		if (strcmp(stonith.last.events[i].target, node) == 0 &&
		    stonith.last.events[i].when_s > newest)
			newest = stonith.last.events[i].when_s;
	return newest;
}

static bool
knows_fencing(void)
{
	for (unsigned i = 0; i < stonith.last.n; i++)
		if (stonith.last.events[i].when_s >= stonith.lost_s)
			return true;
	return false;
}

static bool
has_page(void)
{
	stonith.page =
	    background_task_share(stonith.page, sizeof(*stonith.page));
	return stonith.page != NULL;
}

void
stonith_history_review(bool is_awaited, bool is_promoting, struct moment now)
{
	struct stonith_history_facts facts = { .is_first = stonith.is_first,
		.is_awaited = is_awaited,
		.is_promoting = is_promoting,
		.is_known = knows_fencing(),
		.npromoting = stonith.npromoting,
		.lost_ms = stonith.lost.ms == 0
			       ? FRESH_MS
			       : moment_between_ms(stonith.lost, now),
		.read_ms = moment_between_ms(stonith.read, now) };

	if (!stonith_history_is_due(&facts) ||
	    background_task_is_under_way(&stonith.reader) || !has_page())
		return;
	stonith.read = now;
	stonith.npromoting += is_promoting;
	stonith.page->n = 0;
	background_task_begin(
	    &stonith.reader, read_history, NULL, on_history_read, NULL);
}
