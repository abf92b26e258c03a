/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_cib.h - reads the parameters of a database's packet filter from
 * Pacemaker's configuration. Used while no agent runs that could report them.
 */
#ifndef KEEPER_FIREWALL_ACCESS_CIB_H
#define KEEPER_FIREWALL_ACCESS_CIB_H

#include <stdbool.h>

#include "gauss/files/regions.h"
#include "gauss/files/replication_access.h"
#include "keeper/api/request.h"
#include "keeper/databases.h"
#include "lib/background_task.h"
#include "lib/moment.h"
#include "lib/wire.h"

struct keeper;

#define ACCESS_CIB_PATH_MAX (WIRE_NAME_MAX + 768)

struct access_cib {
	enum {
		ACCESS_CIB_UNKNOWN,
		ACCESS_CIB_OPEN,  /* as access_cib_path() */
		ACCESS_CIB_FOUND, /* the fields below are valid */
	} answer;
	enum local_access access;
	char replication_access[REPLICATION_ACCESS_MAX];
	char regions[REGIONS_TEXT_MAX];
};

/* Writes the XPath expression that finds something only if the configuration
 * is that of a partition with quorum, and has no resource of this name or does
 * not restrict local_access or replication_access for it. Pure. */
void access_cib_path(const char *database, char ret_path[ACCESS_CIB_PATH_MAX]);

/* Writes the expression that finds the resource's parameters in such a
 * configuration, unless they may differ between nodes or are set elsewhere.
 * Pure. */
void access_cib_values_path(
    const char *database, char ret_path[ACCESS_CIB_PATH_MAX]);

/* Parses the nvpair elements that cibadmin prints for it. Pure. */
void access_cib_parse(const char *text, struct access_cib *ret_cib);

/*
 * The answers are cached for the databases that no agent and no other keeper
 * describes.
 */

/* One database whose configuration is wanted. */
struct access_cib_entry {
	char name[WIRE_NAME_MAX]; /* "": free */
	bool is_wanted;           /* since the last tick */
	bool is_asked;            /* the last reader has asked for it */
	struct access_cib cib;
};

/* The state of access_cib.c. */
struct access_cib_poll {
	struct access_cib_entry entries[DATABASES_MAX];
	struct background_task reader;
	struct access_cib *page; /* one for each entry */
	struct moment asked_at;
	unsigned changes; /* cib_watch_count() at that time */
};

/* Returns the last answer. It is forgotten unless this is called between any
 * two ticks, so it is newer than the database's last registration. */
const struct access_cib *access_cib_get(
    struct keeper *keeper, const char *database);

/* Must be called often; does not block. Asks Pacemaker when its configuration
 * has changed, and once a minute. */
void access_cib_tick(struct keeper *keeper, struct moment now);

#endif
