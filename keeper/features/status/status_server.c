/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/status_server.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "keeper/features/status/status_json.h"
#include "lib/account.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "protocol/keeper_socket.h"
#include "protocol/request.h"

/*
 * At most this many clients are answered at once, and the next ones wait for
 * PAUSE_MS, so that a flood of connections cannot keep the keeper busy.
 */
#define CLIENTS_MAX 128
#define PAUSE_MS    20
/* How often the keeper checks whether the socket's file still exists. */
#define CHECK_MS 1000

struct listener {
	struct keeper *keeper;
	struct sockaddr_un address;
	int fd;
	gid_t readers;
	bool sends_history, has_failed;
	struct loop_timer timer;
};

static struct listener listeners[] = {
	{ .address = { AF_UNIX, STATUS_SOCKET_PATH }, .fd = -1 },
	{ .address = { AF_UNIX, STATUS_SOCKET_HEALTH_PATH }, .fd = -1 },
	{ .address = { AF_UNIX, STATUS_SOCKET_HISTORY_PATH },
	    .fd = -1,
	    .sends_history = true },
};

/* chown() and chmod() by path are safe here: only root can write to the
 * directory, so the path leads to the file that bind() has created. */
static bool
bind_and_listen(const struct listener *listener)
{
	const char *path = listener->address.sun_path;

	(void)own_directory_make(OWN_DIRECTORY_RUN);
	(void)unlink(path);
	return bind(listener->fd, (const struct sockaddr *)&listener->address,
		   sizeof(listener->address)) == 0 &&
	       chown(path, 0, listener->readers) == 0 &&
	       chmod(path, 0660) == 0 && listen(listener->fd, CLIENTS_MAX) == 0;
}

static void
close_listener(struct listener *listener)
{
	if (listener->fd >= 0)
		close(listener->fd);
	listener->fd = -1;
}

static void
open_listener(struct listener *listener)
{
	close_listener(listener);
	listener->fd =
	    socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (listener->fd >= 0 && bind_and_listen(listener)) {
		listener->has_failed = false;
		return;
	}
	if (!listener->has_failed)
		log_warning("the status cannot be served at %s: %s",
		    listener->address.sun_path, strerror(errno));
	listener->has_failed = true;
	close_listener(listener);
}

static void watch_listener(void *context);

static void
answer_clients(void *context)
{
	static char text[ANSWER_TEXT_MAX];
	struct listener *listener = context;
	size_t n = listener->sends_history
		       ? status_json_print_history(
			     listener->keeper, "", text, sizeof(text))
		       : status_json_print(listener->keeper, "", moment_now(),
			     text, sizeof(text));

	for (int i = 0; i < CLIENTS_MAX; i++) {
		int fd = accept4(listener->fd, NULL, NULL, SOCK_CLOEXEC);

		if (fd < 0)
			break;
		(void)send(fd, text, n, MSG_DONTWAIT | MSG_NOSIGNAL);
		close(fd);
	}
	loop_unwatch(listener->fd);
	loop_set(&listener->timer, PAUSE_MS, watch_listener, listener);
}

static void
watch_listener(void *context)
{
	struct listener *listener = context;

	loop_unwatch(listener->fd);
	if (listener->fd < 0 || access(listener->address.sun_path, F_OK) != 0)
		open_listener(listener);
	if (listener->fd >= 0)
		(void)loop_watch(listener->fd, answer_clients, listener);
	loop_set(&listener->timer, CHECK_MS, watch_listener, listener);
}

void
status_server_start(
    struct keeper *keeper, const char *group, const char *health_group)
{
	for (size_t i = 0; i < sizeof(listeners) / sizeof(listeners[0]); i++)
		listeners[i].keeper = keeper;
	if (account_find_group(group, &listeners[0].readers)) {
		listeners[2].readers = listeners[0].readers;
		watch_listener(&listeners[0]);
		watch_listener(&listeners[2]);
	}
	if (account_find_group(health_group, &listeners[1].readers))
		watch_listener(&listeners[1]);
}

void
status_server_stop(void)
{
	for (size_t i = 0; i < sizeof(listeners) / sizeof(listeners[0]); i++) {
		loop_unset(&listeners[i].timer);
		loop_unwatch(listeners[i].fd);
		close_listener(&listeners[i]);
		(void)unlink(listeners[i].address.sun_path);
	}
}
