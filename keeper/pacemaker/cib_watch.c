/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/cib_watch.h"

#include <stddef.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "keeper/pacemaker/agent_reload.h"
#include "lib/loop.h"

#define DIRECTORY "/var/lib/pacemaker/cib"
#define FILE_NAME "cib.xml"

static int fd = -1;
static void (*changed_to)(void);
static struct agent_reload_changes changes;
static unsigned count;

/* Returns true if the file has changed. ret_lost is set if the directory was
 * replaced. */
static bool
read_events(bool *ret_lost)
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
	bool is_lost, is_about_it = read_events(&is_lost);

	(void)context;
	/* Any event counts: Pacemaker creates a backup first, and replaces the
	 * file only after it has waited for the disk. */
	agent_reload_on_change(&changes, moment_now());
	if (is_lost)
		cib_watch_stop();
	if (!is_about_it && !is_lost)
		return;
	count++;
	changed_to();
}

bool
cib_watch_start(void (*changed)(void))
{
	changed_to = changed;
	if (fd >= 0)
		return true;
	fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
	if (fd >= 0 &&
	    inotify_add_watch(
		fd, DIRECTORY, IN_CREATE | IN_MOVED_TO | IN_CLOSE_WRITE) >= 0 &&
	    loop_watch(fd, on_inotify, NULL))
		return true;
	if (fd >= 0)
		close(fd);
	fd = -1;
	return false;
}

void
cib_watch_stop(void)
{
	if (fd < 0)
		return;
	loop_unwatch(fd);
	close(fd);
	fd = -1;
}

unsigned
cib_watch_count(void)
{
	return count;
}

bool
cib_watch_reload_may_follow(struct moment now)
{
	return agent_reload_may_follow(&changes, now);
}
