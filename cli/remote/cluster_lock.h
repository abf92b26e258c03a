/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cluster_lock.h - lets one command at a time change the cluster.
 *
 * A command locks a file in /run on its own node, and then asks the other nodes
 * whether theirs is locked.  Of two concurrent commands, at least one therefore
 * sees the other.  The kernel releases the lock when its process exits, so it
 * is never stale.  An unreachable node counts as unlocked, so locking needs
 * neither a quorum nor a cluster.  A command's child processes share its lock.
 */
#ifndef CLI_REMOTE_CLUSTER_LOCK_H
#define CLI_REMOTE_CLUSTER_LOCK_H

#include <stdbool.h>

struct why;

enum cluster_lock_scope {
	LOCK_CLUSTER,
	/*
	 * Locks this node only. For a command that changes no other node, and
	 * may run on all nodes at once.
	 */
	LOCK_NODE,
	/* Like LOCK_NODE, but only warns if another command has the lock. */
	LOCK_EMERGENCY,
	LOCK_NOTHING,
};

/* Takes the lock until the process exits.  Returns false if another command has
 * it; *why then names that command, its node and its start time. LOCK_CLUSTER
 * also fails unless unfinished_permits_change(). */
bool cluster_lock_take(
    const char *command, enum cluster_lock_scope scope, struct why *why);

/* Releases the lock early, before a long last step that cannot disturb other
 * commands. */
void cluster_lock_release(void);

/* Returns true if a command other than the caller and its parents has the lock
 * on this node. */
bool cluster_lock_is_taken(void);

/* Returns true if another command has started this process.  Call it before
 * cluster_lock_take(). */
bool cluster_lock_is_inherited(void);

#endif
