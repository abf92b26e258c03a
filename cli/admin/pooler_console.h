/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pooler_console.h - a connection to the console of a PgBouncer.
 *
 * The pooler is another host, so libpq must not parse its replies as root.  A
 * child process, gaussha-console, holds the connection.  It copies the files
 * that root's libpq would read, and then becomes the user gaussha.
 */
#ifndef CLI_ADMIN_POOLER_CONSOLE_H
#define CLI_ADMIN_POOLER_CONSOLE_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/moment.h"

struct why;

/* A zeroed structure is a closed console. */
struct pooler_console {
	pid_t pid;
	int fd;
};

/*
 * Logs in to the pooler's console. Ignores PGPASSWORD and similar variables,
 * because the guard processes on the other nodes do not have them. After a
 * failure the console is closed.
 */
bool pooler_console_open(
    const char *conninfo, struct pooler_console *ret_console, struct why *why);

bool pooler_console_is_open(const struct pooler_console *console);

/*
 * Sends a command without waiting for the reply. If sending fails,
 * pooler_console_await() reports it.
 */
void pooler_console_send(struct pooler_console *console, const char *command);

enum console_reply {
	CONSOLE_DONE,
	CONSOLE_REFUSED, /* PgBouncer has replied with an error */
	CONSOLE_LOST,    /* the connection or the console is closed */
	CONSOLE_PENDING, /* the deadline has passed */
};

/*
 * Waits for the reply to the last command. Sets *why unless the result is
 * CONSOLE_DONE.
 */
enum console_reply pooler_console_await(const struct pooler_console *console,
    struct moment deadline, struct why *why);

/*
 * Closes the console, and discards unsent commands. The console may be closed
 * already.
 */
void pooler_console_close(struct pooler_console *console);

#endif
