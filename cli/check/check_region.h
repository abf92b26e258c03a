/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_region.h - gaussha check's facts and rules about the link to the other
 * region.  They compare the settings in effect on this node's server with those
 * on the other region's servers.
 */
#ifndef CLI_CHECK_CHECK_REGION_H
#define CLI_CHECK_CHECK_REGION_H

#include <stdbool.h>

#include "gauss/files/outside_parts.h"
#include "gauss/settings/regions.h"
#include "lib/why.h"

struct findings;
struct instance;

enum check_region_setting {
	CHECK_REGION_AUTH_MODE, /* "" before openGauss 5.0 */
	CHECK_REGION_UUID,      /* only the hash of repl_uuid is stored */
	CHECK_REGION_SSL,
	CHECK_REGION_CERTIFICATE,
	CHECK_REGION_KEY,
	CHECK_REGION_STRATEGY,
	CHECK_REGION_NODE_NAME,
	/* The following settings depend on the host, but openGauss copies them
	 * between servers. */
	CHECK_REGION_COPIED,
	CHECK_REGION_SETTINGS = CHECK_REGION_COPIED + 7,
};

#define CHECK_REGION_NAMES                                                     \
	{                                                                      \
		"repl_auth_mode", "repl_uuid", "ssl", "ssl_cert_file",         \
		    "ssl_key_file", "sync_config_strategy",                    \
		    TABLESPACE_NAME_SETTING, "shared_buffers",                 \
		    "cstore_buffers", "max_process_memory", "max_connections", \
		    "thread_pool_attr", "unix_socket_directory",               \
		    "archive_mode"                                             \
	}

struct check_region_server {
	bool has_answered;
	struct why denial; /* why the server rejects this node's login, or "" */
	char values[CHECK_REGION_SETTINGS][128];
};

/*
 * Facts about both regions. All members are zero unless the resource's
 * parameter "regions" is set.
 */
struct check_region {
	struct regions_side other;
	/* How many of the other region's hosts are in replconninfo. */
	unsigned npeers;
	struct check_region_server own, servers[REGIONS_HOSTS_MAX];
	struct tablespace_name tablespaces; /* of this node's server */
};

/*
 * Queries the servers of both regions. The argument "regions" is the value of
 * the resource's parameter "regions".
 */
void check_observe_region(const struct instance *instance, const char *regions,
    struct check_region *ret_region);

/*
 * Adds the findings about the link between the regions. The argument "database"
 * is the name of the resource.
 */
void decide_check_region(const struct check_region *region,
    const char *database, const char *owner, const char *datadir,
    struct findings *findings);

#endif
