/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_owner.h - whether this node, or a server on it, may change an archive
 * and the backups beside it.  keeper/api/storage_claim.h has the rules.
 */
#ifndef CLI_BACKUP_BACKUP_OWNER_H
#define CLI_BACKUP_BACKUP_OWNER_H

#include <stdbool.h>

struct instance;
struct why;

/*
 * Returns true if this node may write notes and delete in the storage with this
 * archive.  An archive that no cluster has claimed belongs to the nodes that
 * archive into it.  Reading needs no permission.
 *
 * instance: the node's own database, not a restored copy.
 */
bool backup_owner_is_here(
    const struct instance *instance, const char *archive, struct why *why);

/* The same, but every archive without a claim is accepted. */
bool backup_owner_is_not_other(
    const struct instance *instance, const char *archive, struct why *why);

/* On the primary, claims the archive without waiting for the keeper to do so.
 * Does nothing on another node. */
bool backup_owner_claim(
    const struct instance *instance, const char *archive, struct why *why);

#endif
