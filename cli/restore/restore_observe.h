/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_observe.h - collects what gaussha restore needs to know about the
 * cluster, this node and the restored directory. Changes nothing.
 */
#ifndef CLI_RESTORE_RESTORE_OBSERVE_H
#define CLI_RESTORE_RESTORE_OBSERVE_H

#include <stdbool.h>

#include "cli/cib.h"
#include "cli/restore/decide_restore.h"
#include "gauss/files/restore_files.h"
#include "gauss/instance.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

struct restore {
	struct cib_database resource;
	char node[NODE_NAME_MAX];
	char origin[RESTORE_MARK_ORIGIN_MAX];
	/* The data directory, which may be missing: only paths and owner. */
	struct instance present;
	struct restore_mark mark; /* of the data directory */
	struct instance restored; /* only the path if it does not exist */
	uint64_t term;            /* of the last grant */
	bool has_primary;
	struct why obstacle;
	struct restore_facts facts; /* points into this struct */
};

/* database: "" for the only one. Returns false and sets *why if something
 * cannot be determined, or if the directory exists and has no database. */
bool restore_observe(const char *database, const char *directory,
    struct restore *ret_restore, struct why *why);

#endif
