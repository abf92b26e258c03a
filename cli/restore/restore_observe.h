/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_observe.h - collects what gaussha restore needs to know about the
 * cluster, this node and the restored directory. Changes nothing.
 */
#ifndef CLI_RESTORE_RESTORE_OBSERVE_H
#define CLI_RESTORE_RESTORE_OBSERVE_H

#include <stdbool.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/json_table.h"
#include "cli/restore/decide_restore.h"
#include "cli/restore/restore_source.h"
#include "gauss/instance.h"
#include "gauss/markers/restore_files.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

/* The directories that the command chooses have these after the name of the
 * data directory. */
#define RESTORE_SUFFIX       ".gaussha-restore"
#define RESTORE_TRIAL_SUFFIX ".gaussha-trial"

#define RESTORE_POINT_MAX 48

/* What the administrator has typed. A text that is not given is "". */
struct restore_order {
	const char *database, *backups;
	const char *directory; /* of a trial: its parent */
	bool is_trial, has_time;
	bool is_inside; /* the command has chosen restore_datadir.h */
	struct timespec time;
	time_t now_s; /* when it was typed */
	unsigned timeout_s;
	/* For a proof: the backup, or NULL for the newest that leads to the
	 * time. */
	const char *backup_id;
	/* A restore point that is the target in place of the time, or "". */
	char point[RESTORE_POINT_MAX];
};

/* An order as it is sent to another node. */
struct restore_request {
	const char *database, *backups, *directory;
	bool has_time;
	int64_t time_s, time_ns, timeout_s;
	/* The administrator has answered the question, and it has said that
	 * this node's former data is deleted. */
	bool is_confirmed, may_delete;
};

extern const struct json_table restore_request_table;

/* The timeout of a part on another node that copies or recovers data. */
#define RESTORE_PART_S (7 * 24 * 3600)

struct restore {
	struct restore_order order;
	struct cib_database resource;
	char node[NODE_NAME_MAX];
	char origin[RESTORE_MARK_ORIGIN_MAX];
	/* The data directory, which may be missing: only paths and owner. */
	struct instance present;
	struct restore_mark mark; /* of the data directory */
	struct instance
	    restored;  /* only paths and owner until it is unpacked */
	uint64_t term; /* of the last grant */
	char primary[NODE_NAME_MAX];  /* "" if there is none */
	struct restore_source source; /* the caller finds it */
	struct why obstacle;
	struct restore_facts facts; /* points into this struct */
};

/* Returns false and sets *why if something
 * cannot be determined, or if the directory exists and has no database. */
bool restore_observe(const struct restore_order *order,
    struct restore *ret_restore, struct why *why);

/* The result points into *restore. */
struct restore_request restore_request_of(const struct restore *restore);

/* Returns false and sets *why if the request is invalid. */
bool restore_order_of_request(const struct restore_request *request,
    struct restore_order *ret_order, struct why *why);

#endif
