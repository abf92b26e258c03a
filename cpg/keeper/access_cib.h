/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_cib.h - determines from Pacemaker's configuration whether the rules of
 * access_rules.h for a database are obsolete. Used while no agent runs that
 * could report this.
 */
#ifndef KEEPER_ACCESS_CIB_H
#define KEEPER_ACCESS_CIB_H

#include <stdbool.h>

#include "cpg/wire.h"
#include "ocf/moment.h"

#define ACCESS_CIB_PATH_MAX (WIRE_NAME_MAX + 512)

/* Writes the XPath expression that finds something only if the configuration
 * is that of a partition with quorum, and has no resource of this name or does
 * not restrict local_access or replication_access for it. Pure. */
void access_cib_path(const char *database, char ret_path[ACCESS_CIB_PATH_MAX]);

/* Returns true only if Pacemaker answers and confirms that. */
bool access_cib_is_open(const char *database, struct moment deadline);

#endif
