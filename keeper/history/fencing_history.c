/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/history/fencing_history.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "keeper/api/qdevice.h"
#include "keeper/connection.h"
#include "keeper/record/decide_history_sender.h"
#include "keeper/record/decide_view.h"
#include "keeper/record/fencings.h"
#include "keeper/record/store.h"
#include "lib/background_task.h"
#include "lib/log.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "ocf/pacemaker_xml.h"

static struct {
	const struct fencing_history_callbacks *callbacks;
	struct partition_group group;
	struct fencings fencings;
	unsigned nknown;
	struct moment event_at;
	bool is_new;     /* newer than the file */
	bool is_written; /* a write is pending */
} us;

void
fencing_history_init(
    const struct fencing_history_callbacks *callbacks, const char *directory)
{
	struct why why;

	memset(&us, 0, sizeof(us));
	us.callbacks = callbacks;
	if (store_read_fencings(directory, &us.fencings, &why) == STORE_BROKEN)
		log_warning("%s", why.text);
	us.nknown = us.fencings.n;
}

static void
write_file(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	size_t n;

	if (!us.is_new || us.is_written)
		return;
	n = store_put_fencings(buf, sizeof(buf), &us.fencings);
	if (n == 0 || !us.callbacks->write(
			  FENCING_HISTORY_TAG, STORE_FENCINGS_FILE, buf, n))
		return;
	us.is_written = true;
	us.is_new = false;
}

static void
send_fencing(const struct fencing *entry)
{
	unsigned char buf[1024];
	size_t n = fencings_put_packet(buf, sizeof(buf), entry);

	if (n > 0)
		(void)us.callbacks->send(buf, n);
}

static bool
add_fencing(const struct fencing *entry)
{
	if (!fencings_add(&us.fencings, entry))
		return false;
	us.nknown++;
	us.event_at = moment_now();
	us.is_new = true;
	write_file();
	return true;
}

void
fencing_history_add(
    const char *target, const char *by, const char *device, const char *proof)
{
	struct fencing entry = { .when_s = (int64_t)time(NULL) };

	snprintf(entry.target, sizeof(entry.target), "%s", target);
	snprintf(entry.by, sizeof(entry.by), "%s", by);
	snprintf(entry.device, sizeof(entry.device), "%s", device);
	snprintf(entry.proof, sizeof(entry.proof), "%s", proof);
	if (add_fencing(&entry))
		send_fencing(&entry);
}

/*
 * Adds a fencing by any device that Pacemaker has reported, unless it is known.
 */
static void
fencing_history_add_event(const struct fence_event *event)
{
	struct fencing entry = { .when_s = event->when_s };

	if (fencings_know(&us.fencings, event->target, event->when_s))
		return;
	snprintf(entry.target, sizeof(entry.target), "%s", event->target);
	snprintf(entry.by, sizeof(entry.by), "%s", event->delegate);
	snprintf(entry.device, sizeof(entry.device), "%s", FENCINGS_PACEMAKER);
	snprintf(entry.proof, sizeof(entry.proof),
	    "reported by Pacemaker, requested by %.56s on %.56s", event->client,
	    event->origin);
	/* Do not log an entry that is too old for the list, because Pacemaker
	 * reports it each time. */
	if (!add_fencing(&entry))
		return;
	log_info("%s was fenced: %s", entry.target, entry.proof);
	send_fencing(&entry);
}

void
fencing_history_on_group(uint32_t self, const struct partition_group *group)
{
	bool is_sender = decide_history_sender(self, &us.group, group);

	us.group = *group;
	if (!is_sender)
		return;
	for (unsigned i = 0; i < us.fencings.n; i++)
		send_fencing(&us.fencings.entries[i]);
}

bool
fencing_history_on_packet(const struct wire_packet *packet)
{
	struct fencing entry;

	if (!fencings_get_packet(packet, &entry))
		return false;
	(void)add_fencing(&entry);
	return true;
}

void
fencing_history_on_written(bool ok)
{
	us.is_written = false;
	if (ok)
		write_file();
}

void
fencing_history_mark_fenced(struct qdevice *status)
{
	struct timespec now;

	(void)clock_gettime(CLOCK_REALTIME, &now);
	for (unsigned i = 0; i < status->nechoes; i++)
		if (fencings_lately(&us.fencings,
			connection_name_of(status->echoes[i].node),
			status->echoes[i].sent_ms,
			now.tv_sec * 1000 + now.tv_nsec / 1000000))
			status->fenced |= (uint16_t)(1u << i);
}

const struct fencings *
fencing_history_fencings(void)
{
	return &us.fencings;
}

unsigned
fencing_history_nknown(void)
{
	return us.nknown;
}

struct moment
fencing_history_event_at(void)
{
	return us.event_at;
}

/*
 * A child process reads Pacemaker's fencing history.
 */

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
fencing_poll_is_due(const struct fencing_poll_facts *facts)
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
fencing_poll_on_group(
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
fencing_poll_newest_s(const char *node)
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
fencing_poll_tick(bool is_awaited, bool is_promoting, struct moment now)
{
	struct fencing_poll_facts facts = { .is_first = stonith.is_first,
		.is_awaited = is_awaited,
		.is_promoting = is_promoting,
		.is_known = knows_fencing(),
		.npromoting = stonith.npromoting,
		.lost_ms = stonith.lost.ms == 0
			       ? FRESH_MS
			       : moment_between_ms(stonith.lost, now),
		.read_ms = moment_between_ms(stonith.read, now) };

	if (!fencing_poll_is_due(&facts) ||
	    background_task_is_under_way(&stonith.reader) || !has_page())
		return;
	stonith.read = now;
	stonith.npromoting += is_promoting;
	stonith.page->n = 0;
	background_task_begin(
	    &stonith.reader, read_history, NULL, on_history_read, NULL);
}
