/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * observe.h - collects facts about the database's user, process, files and
 * state. Changes nothing in the instance.
 */
#ifndef AGENTS_OPENGAUSS_OBSERVE_H
#define AGENTS_OPENGAUSS_OBSERVE_H

#include <stdbool.h>
#include <sys/types.h>

#include "agents/opengauss/facts.h"
#include "gauss/instance.h"
#include "gauss/log/server_log.h"
#include "lib/moment.h"
#include "ocf/status.h"

struct opengauss_params;
struct session;

/*
 * The database runs as the user that the resource parameter "user" names, or
 * else as the user of the last good run. The owner of the data directory is
 * used only if the database has never run here, because later that owner could
 * replace the directory by a link to another user's database.
 */

/* The observed instance. The action sets the first two members, and zeroes the
 * rest. The session is reused by later calls. */
struct agent_observer {
	const struct opengauss_params *params;
	const char *resource;
	struct instance instance;
	struct why start_defect; /* why its next start would fail, or "" */
	struct session *session; /* NULL until the database has replied */
	/*
	 * The action cannot succeed without the keeper, so it waits longer for
	 * a slow keeper.
	 */
	bool needs_keeper;
	struct start_failure failure; /* why the last launch() failed */
};

/* Returns an OCF error and sets *why if no server runs and the instance cannot
 * be started. A running server is accepted whatever the state of its files. */
enum ocf_status observe_open(struct agent_observer *observer, struct why *why);
void observe_close(struct agent_observer *observer);

#define SCOPED_OBSERVER                                                        \
	__attribute__((cleanup(observe_close))) struct agent_observer

/*
 * Opens the observer for an action that must continue although observe_open()
 * has failed. Sets only what is needed to find the instance's processes:
 * directory and owner of the last good run. Returns false if there is neither a
 * last run nor a directory of an ordinary user.
 */
bool observe_open_remains(struct agent_observer *observer);

/* Reads the saved state into facts->memory again. */
void observe_memory(
    const struct agent_observer *observer, struct agent_facts *facts);

/* Checks the process, the files and the saved state, but does not query the
 * database. */
void observe_process(
    struct agent_observer *observer, struct agent_facts *ret_facts);

/* As observe_process(), and queries the database. Waits until the deadline, but
 * at most for the time after which a server counts as slow. */
void observe_database(struct agent_observer *observer, struct moment deadline,
    struct agent_facts *ret_facts);

#endif
