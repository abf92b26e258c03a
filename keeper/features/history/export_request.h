/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * export_request.h - the messages between a keeper and its export worker, which
 * writes history to the metadatabase.
 *
 * Plain values of fixed size, between two programs on one node. Each worker
 * gets one request. It answers for each promotion that is in the metadatabase,
 * and at last once for everything, fencings included.
 */
#ifndef KEEPER_FEATURES_HISTORY_EXPORT_REQUEST_H
#define KEEPER_FEATURES_HISTORY_EXPORT_REQUEST_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "gauss/sessions/session.h"
#include "keeper/services/sql/worker_exec.h"
#include "keeper/services/store/fencings.h"
#include "keeper/services/store/history.h"
#include "lib/why.h"
#include "lib/wire.h"

#define EXPORT_REQUEST_MS          15000 /* the export worker's time limit */
#define EXPORT_REQUEST_CLUSTER_MAX 128
#define EXPORT_REQUEST_NODE_MAX    64

/* A promotion_entry in the layout that the workers of all releases read. */
struct export_promotion {
	uint64_t term;
	int64_t when_s;
	char from[HISTORY_NAME_MAX], to[HISTORY_NAME_MAX];
	char cause[HISTORY_CAUSE_MAX];
	struct lsn lsn;
	unsigned duration_ms;
};

struct export_request {
	struct worker_exec_instance instance; /* the worker runs as its owner */
	pid_t parent;
	char conninfo[CONNINFO_MAX];
	char cluster[EXPORT_REQUEST_CLUSTER_MAX];
	char database[WIRE_NAME_MAX];
	char node[EXPORT_REQUEST_NODE_MAX];
	/* Without any events the worker only checks that it could write. */
	unsigned n;
	struct export_promotion entries[HISTORY_MAX];
	struct fencings fencings;
};

enum export_answer_kind {
	EXPORT_REQUEST_WRITTEN, /* this event is written */
	EXPORT_REQUEST_DONE,    /* everything is written; the last answer */
	EXPORT_REQUEST_FAILED,
};

struct export_request_answer {
	enum export_answer_kind kind;
	uint64_t term; /* of the event that was written */
	int64_t when_s;
	struct why why; /* FAILED: the reason */
};

#endif
