/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_start.h - starts a server only after access to its ports is
 * restricted.
 *
 * openGauss admits some TCP clients as its superuser whatever pg_hba.conf says.
 * So every command that starts a server is run by server_start_closed();
 * tests/lint/structure.py checks that.
 */
#ifndef GAUSS_PROGRAMS_SERVER_START_H
#define GAUSS_PROGRAMS_SERVER_START_H

#include <stdbool.h>
#include <sys/types.h>

struct instance;
struct run;
struct why;

/* Makes the server listen at no address. openGauss rejects an empty string. */
#define SERVER_NO_ADDRESSES "listen_addresses = ' '"

/* The keeper's table in the packet filter. */
#define SERVER_FILTER_TABLE "gaussha_access"

enum server_closure {
	/* The server opens no TCP port: it has SERVER_NO_ADDRESSES, and no
	 * peers. This needs neither root nor a keeper. */
	SERVER_WITHOUT_TCP,
	/* The packet filter has the rules of local_access. */
	SERVER_CLOSED_TO_USERS,
	/* The packet filter has the rules of replication_access. */
	SERVER_CLOSED_TO_HOSTS,
	/* The administrator has turned the filter off, or the server only takes
	 * the ports of the primary that was just stopped. */
	SERVER_PORTS_UNCHANGED,
};

struct server_ports {
	enum server_closure closure;
	const struct instance *instance; /* for SERVER_WITHOUT_TCP */
	/* The remaining members are for the packet filter. */
	unsigned port;
	/* Called repeatedly while the filter's rules are missing; may be
	 * NULL. */
	void (*request_rules)(void *context);
	void *context;
};

/* The arguments of run_detached(). */
struct server_detached {
	const char *output_path;
	pid_t *ret_pid;
};

/*
 * Runs the command as run() does, or in the background unless detached is NULL.
 * Returns false without running it if the ports cannot be closed.
 */
bool server_start_closed(const struct server_ports *ports, struct run *command,
    const struct server_detached *detached, struct why *why);

/* Starts a server without TCP ports and outside of replication. log is a file
 * in its directory. Fails if it is not up after wait_s, but leaves it running.
 */
bool server_start_alone(const struct instance *instance, const char *log,
    unsigned wait_s, struct why *why);

/* Returns true if nft's listing of SERVER_FILTER_TABLE closes the ports. */
bool decide_server_is_filtered(
    const struct server_ports *ports, const char *rules);

#endif
