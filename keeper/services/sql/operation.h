/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * operation.h - the operations of a database worker, and their shared session.
 *
 * An operation returns true and fills the answer; on failure the answer has the
 * reason. It returns by the request's deadline. The table in db_worker_main.c
 * says which operations find the session open.
 */
#ifndef KEEPER_SERVICES_SQL_OPERATION_H
#define KEEPER_SERVICES_SQL_OPERATION_H

#include "gauss/sessions/login_watch.h"
#include "gauss/sessions/replay_readers.h"
#include "keeper/services/sql/db_worker_request.h"

struct operation {
	/* The present request, its deadline, its answer, and the reason in it.
	 */
	const struct db_worker_request *request;
	struct moment deadline;
	struct db_worker_answer *answer;
	struct why *why;
	enum session_failure failure; /* why operation_connect() has failed */

	/* What lasts from one request to the next. */
	struct instance *instance;
	const char *node;
	struct session *session; /* NULL: none is open */
	int64_t run;             /* start time of the connected server */
	/*
	 * The value of `run` when the standby was proven to have cut its stream
	 * and to follow no primary; 0: there is no such proof.
	 */
	int64_t refused_run;
	/*
	 * The value of `run` when synchronous_standby_names was set to `names`;
	 * 0: none.
	 */
	int64_t named_run;
	char names[DB_WORKER_NAMES_MAX];
	char ha_host[DB_WORKER_HOST_MAX];
	unsigned ha_port;
	struct lsn written; /* a primary's position at the last observation */
	struct login_watch logins;
	struct replay_watch readers;
	int64_t watched_run; /* the value of `run` to which `readers` belongs */
};

typedef bool operation_run(struct operation *op);

operation_run operation_find, operation_observe, operation_refuse,
    operation_follow, operation_release, operation_name, operation_repair,
    operation_renew, operation_raise_term, operation_read_only_begin,
    operation_read_only_end, operation_readdress, operation_archive,
    operation_limit_wal, operation_hold_wal, operation_drop_slot,
    operation_read_only_drain, operation_read_only_end_drain,
    operation_lift_cascade, operation_region_admit, operation_region_post,
    operation_region_read, operation_mark;

/* Opens a session if there is none, or if the last one is broken. */
bool operation_connect(struct operation *op, struct why *why);

/*
 * Reads the state of the server. If a primary reports no term, the term is read
 * from its term_file.
 */
bool operation_state(struct operation *op, struct server_state *ret_state);

/*
 * Returns the state that tracks which queries block the connected server's
 * replay. It is reset when the server has restarted.
 */
struct replay_watch *operation_readers(struct operation *op);

void operation_disconnect(struct operation *op);

/* Returns true for all kinds of standbys. */
bool operation_is_standby(enum role role);

#endif
