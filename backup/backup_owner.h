/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_owner.h - whether this node, or a server on it, may change an archive
 * and the backups beside it.  protocol/storage_claim.h has the rules.
 */
#ifndef BACKUP_OWNER_H
#define BACKUP_OWNER_H

#include <stdbool.h>

struct instance;
struct why;

/*
 * Returns true if this node may write and delete files in the storage that has
 * this archive; reading needs no permission. An archive that no cluster has
 * claimed belongs to the nodes that archive into it.
 *
 * instance is the node's own database, not a restored copy.
 */
bool backup_owner_is_here(
    const struct instance *instance, const char *archive, struct why *why);

/*
 * Like backup_owner_is_here(), but accepts every archive that no cluster has
 * claimed.
 */
bool backup_owner_is_not_other(
    const struct instance *instance, const char *archive, struct why *why);

/*
 * On the primary, claims the archive for this cluster without waiting for the
 * keeper to do so. Does nothing on another node.
 */
bool backup_owner_claim(
    const struct instance *instance, const char *archive, struct why *why);

#endif
