/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_start.h - starts a server only after access to its ports is
 * restricted, and stops one that runs outside of the cluster.
 *
 * openGauss admits some TCP clients as its superuser whatever pg_hba.conf says.
 * So every command that starts a server is run by server_start_closed();
 * tests/host/lint/structure.py checks that.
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

/* The nftables table in which the keeper keeps its packet filter rules. */
#define SERVER_FILTER_TABLE "gaussha_access"

enum server_closure {
	/*
	 * The server opens no TCP port: its settings have SERVER_NO_ADDRESSES
	 * and no replconninfo. This needs neither root nor a keeper.
	 */
	SERVER_WITHOUT_TCP,
	/*
	 * The packet filter must have the rules for the resource parameter
	 * "local_access", which keep other local users away from the server's
	 * ports.
	 */
	SERVER_CLOSED_TO_USERS,
	/*
	 * The packet filter must have the rules for the resource parameter
	 * "replication_access", which keep other hosts away from the
	 * replication port.
	 */
	SERVER_CLOSED_TO_HOSTS,
	/*
	 * Nothing is checked. Either the administrator has turned the packet
	 * filter off, or the server reuses the ports of the primary that was
	 * just stopped.
	 */
	SERVER_PORTS_UNCHANGED,
};

struct server_ports {
	enum server_closure closure;
	/* With SERVER_WITHOUT_TCP: the instance whose settings are checked. */
	const struct instance *instance;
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
 * Runs a command that starts a server, once access to the server's ports is
 * restricted. The command runs as with run(), or in the background if detached
 * is not NULL. Returns false without running it if access is not restricted.
 */
bool server_start_closed(const struct server_ports *ports, struct run *command,
    const struct server_detached *detached, struct why *why);

/*
 * Starts a server without TCP ports and outside of replication. `log` names its
 * log file in the data directory. Fails if the server is not up after wait_s,
 * but leaves it running.
 */
bool server_start_alone(const struct instance *instance, const char *log,
    unsigned wait_s, struct why *why);

/*
 * Returns true if `rules`, nft's listing of SERVER_FILTER_TABLE, has a rule for
 * the server's ports.
 */
bool decide_server_is_filtered(
    const struct server_ports *ports, const char *rules);

/*
 * The ways to stop a server of server_start_alone().
 *
 * A thread that openGauss has just started misses a shutdown request, and the
 * postmaster then waits for it for ever. A second request of the same kind is
 * ignored. So each way of stopping has a deadline, and a harder one follows it.
 */
enum server_stop {
	/* Tries a fast shutdown first. pg_control shows whether that worked. */
	SERVER_STOP_CLEANLY,
	/*
	 * Uses an immediate shutdown. The next start, if there is one, replays
	 * the WAL.
	 */
	SERVER_STOP_AT_ONCE,
};

/* Returns true if a server runs in the directory, or is still ending. */
bool server_stop_is_needed(const struct instance *instance);

/* Returns true once no server runs in the directory. Fails only if a process
 * survives SIGKILL. */
bool server_stop_alone(
    const struct instance *instance, enum server_stop how, struct why *why);

#endif
