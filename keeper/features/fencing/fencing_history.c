/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/fencing/fencing_history.h"

#include "keeper/core/promotion/activity.h"
#include "keeper/keeper.h"
#include "keeper/services/store/disk_queue.h"
#include "keeper/services/store/store.h"
#include "lib/log.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/messages.h"
#include "protocol/qdevice.h"

void
fencing_history_init(struct keeper *keeper)
{
	struct fencing_history *history = &keeper->fencing_history;
	struct why why;

	if (keeper->io->store_load(keeper->state_directory, STORED_FENCINGS,
		NULL, &history->fencings, &why) == STORE_BROKEN)
		log_warning("%s", why.text);
	history->nknown = history->fencings.n;
}

static void
write_file(struct keeper *keeper)
{
	struct fencing_history *history = &keeper->fencing_history;

	if (!history->is_new || history->is_written ||
	    !store_queue(keeper, FENCING_HISTORY_TAG, STORED_FENCINGS, NULL,
		&history->fencings))
		return;
	history->is_written = true;
	history->is_new = false;
}

static bool
add_fencing(struct keeper *keeper, const struct fencing *entry)
{
	struct fencing_history *history = &keeper->fencing_history;

	if (!fencings_add(&history->fencings, entry))
		return false;
	history->nknown++;
	history->event_at = keeper_now(keeper);
	history->is_new = true;
	write_file(keeper);
	return true;
}

void
fencing_history_add(struct keeper *keeper, const char *target, const char *by,
    const char *device, const char *proof)
{
	struct fencing entry = { .when_s = keeper_clock_s(keeper) };

	TEXT_COPY(entry.target, target);
	TEXT_COPY(entry.by, by);
	TEXT_COPY(entry.device, device);
	TEXT_COPY(entry.proof, proof);
	if (add_fencing(keeper, &entry))
		(void)CONNECTION_SEND(keeper, PACKET_FENCING, &entry);
}

/*
 * Adds a fencing by any device that Pacemaker has reported, unless it is known.
 */
static void
add_event(struct keeper *keeper, const struct fence_event *event)
{
	struct fencing entry = { .when_s = event->when_s };

	if (fencings_know(&keeper->fencing_history.fencings, event->target,
		event->when_s))
		return;
	TEXT_COPY(entry.target, event->target);
	TEXT_COPY(entry.by, event->delegate);
	TEXT_COPY(entry.device, FENCINGS_PACEMAKER);
	TEXT_FORMAT(entry.proof,
	    "reported by Pacemaker, requested by %.56s on %.56s", event->client,
	    event->origin);
	/* Do not log a fencing that is too old to enter the list, because every
	 * read of Pacemaker's history would log it again. */
	if (!add_fencing(keeper, &entry))
		return;
	log_info("%s was fenced: %s", entry.target, entry.proof);
	(void)CONNECTION_SEND(keeper, PACKET_FENCING, &entry);
}

void
fencing_history_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	struct fencing_history *history = &keeper->fencing_history;
	struct fencing_poll *poll = &keeper->fencing_poll;
	bool is_sender = decide_history_sender(self, &history->group, group);

	poll->is_first = group->nnodes > 0 && group->nodes[0] == self;
	if (group->nnodes < history->group.nnodes) {
		poll->lost = now;
		poll->npromoting = 0;
		poll->lost_s = keeper_clock_s(keeper);
	}
	history->group = *group;
	if (!is_sender)
		return;
	for (unsigned i = 0; i < history->fencings.n; i++)
		(void)CONNECTION_SEND(
		    keeper, PACKET_FENCING, &history->fencings.entries[i]);
}

bool
fencing_history_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct fencing entry;

	(void)sender, (void)now;
	if (!MESSAGE_GET(packet, PACKET_FENCING, &entry))
		return false;
	(void)add_fencing(keeper, &entry);
	return true;
}

void
fencing_history_on_written(struct keeper *keeper, bool ok)
{
	struct fencing_history *history = &keeper->fencing_history;

	history->is_written = false;
	if (ok) {
		write_file(keeper);
		return;
	}
	history->is_new = true;
	history->retry_at =
	    moment_after(keeper_now(keeper), DISK_QUEUE_AGAIN_MS);
}

void
fencing_history_mark_fenced(const struct keeper *keeper, struct qdevice *status)
{
	int64_t clock_ms = keeper->io->host_clock_us() / 1000;

	for (unsigned i = 0; i < status->nechoes; i++) {
		const struct fencings *fencings =
		    &keeper->fencing_history.fencings;
		const struct qdevice_echo *echo = &status->echoes[i];
		const char *name = connection_name_of(keeper, echo->node);

		if (fencings_lately(fencings, name, echo->sent_ms, clock_ms))
			status->fenced |= (uint16_t)(1u << i);
		if (fencings_lately(
			fencings, name, echo->received_ms, clock_ms))
			status->switched_off |= (uint16_t)(1u << i);
	}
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
/* After the loss of a member, at most this many reads use the interval
 * PROMOTING_MS. The limit is needed because a node that left on purpose is
 * never fenced, so no fencing may ever appear. */
#define PROMOTING_MAX 8
#define SOON_MS       3000
#define LATER_MS      60000

/* Returns true if a fencing after the loss was found. */
static bool
knows_fencing(const struct fencing_poll *poll)
{
	for (unsigned i = 0; i < poll->last.n; i++)
		if (poll->last.events[i].when_s >= poll->lost_s)
			return true;
	return false;
}

bool
decide_fencing_poll(const struct fencing_poll *poll, bool is_awaited,
    bool is_promoting, struct moment now)
{
	int64_t read_ms = moment_between_ms(poll->read, now);

	if (!moment_is_recent(poll->lost, FRESH_MS, now))
		return poll->is_first && read_ms >= LATER_MS;
	if (is_promoting && !knows_fencing(poll) &&
	    poll->npromoting < PROMOTING_MAX)
		return read_ms >= PROMOTING_MS;
	return poll->is_first && read_ms >= (is_awaited ? AWAITED_MS : SOON_MS);
}

static bool
read_history(const void *subject)
{
	const struct keeper *keeper = subject;

	return fence_events_read(
	    "*", moment_in(TOOL_MS), keeper->fencing_poll.page);
}

static void
on_history_read(void *context)
{
	struct keeper *keeper = context;
	struct fencing_poll *poll = &keeper->fencing_poll;

	if (!poll->reader.is_done)
		return;
	poll->last = *poll->page;
	for (unsigned i = 0; i < poll->last.n; i++)
		add_event(keeper, &poll->last.events[i]);
}

void
fencing_history_tick(struct keeper *keeper, struct moment now)
{
	struct fencing_poll *poll = &keeper->fencing_poll;
	bool is_promoting = activity_any_is_promoting(keeper);
	bool is_awaited = qdevice_state_is_holding(&keeper->qdevice_state, now);

	if (decide_fencing_poll(poll, is_awaited, is_promoting, now) &&
	    !background_task_is_under_way(&poll->reader) &&
	    KEEPER_IO_SHARE(keeper->io, poll->page)) {
		poll->read = now;
		poll->npromoting += is_promoting;
		keeper->io->background_task_begin(&poll->reader, read_history,
		    keeper, on_history_read, keeper);
	}
	if (moment_left_ms(keeper->fencing_history.retry_at, now) == 0)
		write_file(keeper);
}
