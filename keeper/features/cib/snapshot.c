/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/snapshot.h"

#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "keeper/core/promotion/activity.h"
#include "keeper/keeper.h"
#include "lib/loop.h"
#include "ocf/xpath.h"

/* Each node writes Pacemaker's configuration to a file when it changes. */
#define DIRECTORY "/var/lib/pacemaker/cib"
#define FILE_NAME "cib.xml"

int
cib_watch_open(void)
{
	int fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);

	if (fd < 0 || inotify_add_watch(fd, DIRECTORY,
			  IN_CREATE | IN_MOVED_TO | IN_CLOSE_WRITE) >= 0)
		return fd;
	close(fd);
	return -1;
}

bool
cib_watch_read(int fd, bool *ret_lost)
{
	char buf[4096]
	    __attribute__((aligned(__alignof__(struct inotify_event))));
	const struct inotify_event *event;
	bool is_about_it = false;
	ssize_t n;

	*ret_lost = false;
	while ((n = read(fd, buf, sizeof(buf))) > 0)
		for (const char *at = buf; at < buf + n;
		     at += sizeof(*event) + event->len) {
			event = (const struct inotify_event *)(const void *)at;
			*ret_lost |= (event->mask & IN_IGNORED) != 0;
			is_about_it |= event->len > 0 &&
				       strcmp(event->name, FILE_NAME) == 0;
		}
	return is_about_it;
}

static void
on_inotify(void *context)
{
	struct keeper *keeper = context;
	struct cib_watch *watch = &keeper->snapshot_reader.watch;
	bool is_lost,
	    is_about_it = keeper->io->cib_watch_read(watch->fd, &is_lost);

	if (is_lost)
		cib_watch_stop(keeper);
	if (is_about_it || is_lost)
		watch->count++;
}

/* Starts to watch the directory, if that is possible and not done yet. That
 * counts as a change of the configuration, because one may have been missed. */
static void
cib_watch_start(struct keeper *keeper)
{
	const struct keeper_io *io = keeper->io;
	struct cib_watch *watch = &keeper->snapshot_reader.watch;

	if (watch->is_open)
		return;
	watch->fd = io->cib_watch_open();
	if (watch->fd < 0)
		return;
	watch->is_open = io->loop_watch(watch->fd, on_inotify, keeper);
	if (watch->is_open)
		watch->count++;
	else
		io->close(watch->fd);
}

void
cib_watch_stop(struct keeper *keeper)
{
	struct cib_watch *watch = &keeper->snapshot_reader.watch;

	if (!watch->is_open)
		return;
	keeper->io->loop_unwatch(watch->fd);
	keeper->io->close(watch->fd);
	watch->is_open = false;
}

#define TOOL_MS 5000
/* Least time between two reads, so that one read covers several changes in a
 * row. */
#define SOON_MS 200
/* Delay before a failed read is repeated, unless the configuration changes. */
#define FAILED_MS 10000
/* Interval of reads while changes cannot be watched. */
#define UNWATCHED_MS 10000
/* Interval of reads otherwise, in case a change was missed. */
#define AGAIN_MS 300000

void
snapshot_want(
    struct keeper *keeper, enum snapshot_part part, struct moment since)
{
	struct snapshot_reader *reader = &keeper->snapshot_reader;

	reader->parts[part].is_wanted = true;
	reader->parts[part].wanted_since =
	    moment_later(reader->parts[part].wanted_since, since);
}

static const struct snapshot_read *
last_read(const struct keeper *keeper, enum snapshot_part part)
{
	return &keeper->snapshot_reader.parts[part].ended;
}

bool
snapshot_is_pending(
    const struct keeper *keeper, enum snapshot_part part, struct moment since)
{
	const struct snapshot_read *last = last_read(keeper, part);

	return !moment_is_set(last->begun_at) ||
	       moment_between_ms(since, last->begun_at) < 0 ||
	       last->changes != keeper->snapshot_reader.watch.count;
}

const struct snapshot_cib *
snapshot_current_cib(const struct keeper *keeper, struct moment since)
{
	if (snapshot_is_pending(keeper, SNAPSHOT_CIB, since) ||
	    last_read(keeper, SNAPSHOT_CIB)->has_failed)
		return NULL;
	return snapshot_known_cib(keeper);
}

const struct snapshot_status *
snapshot_current_status(const struct keeper *keeper, struct moment since)
{
	if (snapshot_is_pending(keeper, SNAPSHOT_STATUS, since))
		return NULL;
	return snapshot_latest_status(keeper);
}

const struct snapshot_status *
snapshot_latest_status(const struct keeper *keeper)
{
	const struct snapshot *last = &keeper->snapshot_reader.last;

	return last->has[SNAPSHOT_STATUS] &&
		       !last_read(keeper, SNAPSHOT_STATUS)->has_failed
		   ? &last->status
		   : NULL;
}

const struct snapshot_cib *
snapshot_known_cib(const struct keeper *keeper)
{
	const struct snapshot *last = &keeper->snapshot_reader.last;

	return last->has[SNAPSHOT_CIB] ? &last->cib : NULL;
}

const char *
snapshot_property(const struct keeper *keeper, const char *name)
{
	return snapshot_find_property(snapshot_known_cib(keeper), name);
}

/* Runs in the child process. */
static bool
read_parts(const void *subject)
{
	static const char *const crm_mon[] = { "crm_mon", "--one-shot",
		"--include=none,dc,nodes,resources", "--output-as=xml", NULL };
	static const char *const cibadmin[] = { "cibadmin", "--query", NULL };
	const struct snapshot_reader *reader = subject;
	struct snapshot *page = reader->page;

	page->has[SNAPSHOT_STATUS] =
	    reader->parts[SNAPSHOT_STATUS].is_running &&
	    snapshot_parse_status(
		xpath_run(crm_mon, moment_in(TOOL_MS)), &page->status);
	page->has[SNAPSHOT_CIB] =
	    reader->parts[SNAPSHOT_CIB].is_running &&
	    snapshot_parse_cib(
		xpath_run(cibadmin, moment_in(TOOL_MS)), &page->cib);
	return true;
}

/*
 * Returns true if the child process has read this part, Pacemaker's status or
 * the CIB, with success.
 */
static bool
end_read(struct snapshot_reader *reader, enum snapshot_part part)
{
	bool is_read = reader->task.is_done && reader->page->has[part];

	if (!reader->parts[part].is_running)
		return false;
	reader->parts[part].ended = reader->running;
	reader->parts[part].ended.has_failed = !is_read;
	reader->last.has[part] |= is_read;
	return is_read;
}

/*
 * Stores the child's results. Runs maintenance_tick() at once, because an
 * administrator may stop the cluster right after turning maintenance mode on.
 */
static void
on_parts_read(void *context)
{
	struct keeper *keeper = context;
	struct snapshot_reader *reader = &keeper->snapshot_reader;

	if (end_read(reader, SNAPSHOT_CIB))
		reader->last.cib = reader->page->cib;
	if (end_read(reader, SNAPSHOT_STATUS)) {
		reader->last.status = reader->page->status;
		maintenance_tick(keeper, keeper_now(keeper));
	}
}

/*
 * The CIB is not read during a promotion, because no module needs it urgently.
 */
static bool
is_due(const struct keeper *keeper, enum snapshot_part part, struct moment now)
{
	const struct snapshot_reader *reader = &keeper->snapshot_reader;
	const struct snapshot_read *last = last_read(keeper, part);

	if (!reader->parts[part].is_wanted ||
	    (part == SNAPSHOT_CIB && activity_any_is_promoting(keeper)))
		return false;
	if (last->has_failed &&
	    last->changes == keeper->snapshot_reader.watch.count)
		return moment_is_due(last->begun_at, FAILED_MS, now);
	return snapshot_is_pending(
	    keeper, part, reader->parts[part].wanted_since);
}

/*
 * Requests regular reads of Pacemaker's status and of the CIB. They are
 * frequent until this node's Pacemaker has joined the others, because joining
 * need not change cib.xml, so cib_watch may not report it.
 */
static void
follow_changes(struct keeper *keeper, struct moment now)
{
	struct snapshot_reader *reader = &keeper->snapshot_reader;
	const struct snapshot_cib *cib = snapshot_known_cib(keeper);
	struct moment since;

	if (!moment_is_recent(reader->watched_at, UNWATCHED_MS, now)) {
		reader->watched_at = now;
		cib_watch_start(keeper);
	}
	if (keeper->databases.n == 0)
		return;
	since = moment_after(
	    now, reader->watch.is_open && cib != NULL && cib->has_joined
		     ? -AGAIN_MS
		     : -UNWATCHED_MS);
	snapshot_want(keeper, SNAPSHOT_STATUS, since);
	snapshot_want(keeper, SNAPSHOT_CIB, since);
}

void
snapshot_tick(struct keeper *keeper, struct moment now)
{
	struct snapshot_reader *reader = &keeper->snapshot_reader;
	bool is_any_due = false;

	follow_changes(keeper, now);
	if (background_task_is_under_way(&reader->task) ||
	    moment_is_recent(reader->running.begun_at, SOON_MS, now))
		return;
	for (enum snapshot_part part = 0; part < SNAPSHOT_PARTS; part++) {
		reader->parts[part].is_running = is_due(keeper, part, now);
		is_any_due |= reader->parts[part].is_running;
	}
	if (!is_any_due || !KEEPER_IO_SHARE(keeper->io, reader->page))
		return;
	reader->running = (struct snapshot_read){ .begun_at = now,
		.changes = keeper->snapshot_reader.watch.count };
	keeper->io->background_task_begin(
	    &reader->task, read_parts, reader, on_parts_read, keeper);
}
