/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_meta.h - converts MogHA's section [meta]: the metadatabase and the
 * name of the cluster.  Pure.
 */
#ifndef CLI_SETUP_IMPORT_META_H
#define CLI_SETUP_IMPORT_META_H

#include <stdbool.h>

#include "cli/setup/node_conf.h"
#include "gauss/sessions/conninfo.h"

#define IMPORT_CLUSTER_MAX 33 /* including the NUL */

/* Writes a libpq connection string without the password, or "" if there is no
 * metadatabase.  Returns false if it does not fit. */
bool import_meta_conninfo(
    const struct node_conf *conf, char ret_conninfo[CONNINFO_MAX]);

/*
 * Makes the cluster's name from ha_name.  Characters that pcs refuses become
 * '_'. A name that is too long or not ASCII is shortened, and a hash keeps it
 * unique.
 */
void import_meta_cluster(
    const struct node_conf *conf, char ret_cluster[IMPORT_CLUSTER_MAX]);

#endif
