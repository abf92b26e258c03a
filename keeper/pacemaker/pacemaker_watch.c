/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/pacemaker_watch.h"

#include <stddef.h>
#include <sys/types.h>
#include <unistd.h>

#include "gauss/programs/named_process.h"
#include "gauss/programs/process.h"
#include "lib/log.h"
#include "lib/loop.h"

#define SEARCH_MS 1000
#define NWATCHED  (sizeof(watched) / sizeof(watched[0]))

static void (*forgotten_to)(bool is_controller);

static struct watched {
	const char *name;
	const char *what;
	bool is_controller;
	pid_t pid; /* of the last process seen */
	int fd; /* becomes readable when the process exits; -1: not found yet */
	struct moment searched_at;
} watched[] = {
	{ .name = "pacemaker-attrd", .what = "attribute manager", .fd = -1 },
	{ .name = "pacemaker-controld",
	    .what = "controller",
	    .is_controller = true,
	    .fd = -1 },
};

void
pacemaker_watch_init(void (*forgotten)(bool is_controller))
{
	forgotten_to = forgotten;
}

static void
stop_watching(struct watched *one)
{
	if (one->fd < 0)
		return;
	loop_unwatch(one->fd);
	close(one->fd);
	one->fd = -1;
}

void
pacemaker_watch_done(void)
{
	for (size_t i = 0; i < NWATCHED; i++)
		stop_watching(&watched[i]);
}

static void
on_daemon_exit(void *context)
{
	struct watched *one = context;

	stop_watching(one);
	one->pid = 0;
	one->searched_at = moment_now();
	log_info(
	    "Pacemaker's %s was restarted and forgot the attributes of this node: they are set again",
	    one->what);
	forgotten_to(one->is_controller);
}

/* If the process cannot be watched, a restart shows as a new process id. */
static void
find_daemon(struct watched *one)
{
	pid_t pid = named_process_daemon(one->name, PACEMAKER_USER, NULL);

	if (pid != 0 && one->pid != 0 && pid != one->pid)
		on_daemon_exit(one);
	one->pid = pid;
	one->fd = pid == 0 ? -1 : process_watch(pid);
	if (one->fd >= 0 && !loop_watch(one->fd, on_daemon_exit, one)) {
		close(one->fd);
		one->fd = -1;
	}
}

void
pacemaker_watch_review(struct moment now)
{
	for (size_t i = 0; i < NWATCHED; i++) {
		struct watched *one = &watched[i];

		if (one->fd >= 0 ||
		    moment_between_ms(one->searched_at, now) < SEARCH_MS)
			continue;
		one->searched_at = now;
		find_daemon(one);
	}
}
