/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/cib_watch.h"

#include <stddef.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "keeper/features/cib/agent_reload.h"
#include "keeper/keeper.h"
#include "lib/loop.h"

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
	struct cib_watch *watch = &keeper->cib_watch;
	bool is_lost,
	    is_about_it = keeper->io->cib_watch_read(watch->fd, &is_lost);

	/* Count any event in the directory as a change of the configuration.
	 * Pacemaker creates a backup first, and replaces cib.xml only later,
	 * after it has synced the disk. */
	agent_reload_on_change(&watch->changes, keeper_now(keeper));
	if (is_lost)
		cib_watch_stop(keeper);
	if (is_about_it || is_lost)
		watch->count++;
}

/* Starting the watch counts as a change of the configuration, because a change
 * may have been missed before. */
void
cib_watch_start(struct keeper *keeper)
{
	const struct keeper_io *io = keeper->io;
	struct cib_watch *watch = &keeper->cib_watch;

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
	struct cib_watch *watch = &keeper->cib_watch;

	if (!watch->is_open)
		return;
	keeper->io->loop_unwatch(watch->fd);
	keeper->io->close(watch->fd);
	watch->is_open = false;
}

unsigned
cib_watch_count(const struct keeper *keeper)
{
	return keeper->cib_watch.count;
}

bool
cib_watch_reload_may_follow(const struct keeper *keeper, struct moment now)
{
	return agent_reload_may_follow(&keeper->cib_watch.changes, now);
}
