/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/access_cib.h"

#include <stdio.h>

#include "ocf/run.h"

/* Pacemaker deletes dc-uuid when it starts, and sets it when the node has
 * joined the others: until then the configuration may be an old one. A value
 * may also be in a template or be referred to by id, so these count as a
 * restriction. */
void
access_cib_path(const char *database, char ret_path[ACCESS_CIB_PATH_MAX])
{
	snprintf(ret_path, ACCESS_CIB_PATH_MAX,
	    "/cib[@dc-uuid and (@have-quorum='1' or @have-quorum='true') and "
	    "not(configuration/resources//primitive[@id='%s' and (@template or "
	    "ancestor-or-self::*/instance_attributes[@id-ref or nvpair[@id-ref "
	    "or (@name='local_access' and "
	    "(@value='vip' or @value='owner')) or "
	    "(@name='replication_access' and @value!='all' and @value!='')]])])]",
	    database);
}

bool
access_cib_is_open(const char *database, struct moment deadline)
{
	char path[ACCESS_CIB_PATH_MAX];
	const char *const argv[] = { "cibadmin", "--query", "--node-path",
		"--xpath", path, NULL };
	struct run query = { .argv = argv, .deadline = deadline };

	access_cib_path(database, path);
	return run(&query, NULL);
}
