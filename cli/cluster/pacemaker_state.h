/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_state.h - reads what Pacemaker is doing: its transitions, failed
 * actions, and nodes in standby.
 */
#ifndef CLI_CLUSTER_PACEMAKER_STATE_H
#define CLI_CLUSTER_PACEMAKER_STATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct why;

/*
 * Waits until Pacemaker's failed actions on this node have expired, or those on
 * all nodes if node is "".
 */
bool pacemaker_await_no_failure(const char *node, struct why *why);

/* Waits until Pacemaker has no actions left to run. */
bool pacemaker_await_idle(int64_t timeout_ms, struct why *why);

/*
 * Must precede a change of a parameter and a switchover, because the keepers
 * need some seconds for the same correction: ocf/lrm_history.h.
 */
bool pacemaker_correct_history(struct why *why);

/* Returns the XML of crm_mon, valid until the next call, or NULL. */
const char *pacemaker_read_status(struct why *why);

/* Finds the first failed action on the node in the XML of crm_mon.
 * *ret_failure is "" if there is none.  Pure. */
bool pacemaker_parse_failure(const char *xml, const char *node,
    struct why *ret_failure, struct why *why);

/* Finds out why a resource has failed on a node. Returns false, and leaves
 * *ret_reason unchanged, if Pacemaker has stored no reason. */
bool pacemaker_find_exit_reason(
    const char *resource, const char *node, struct why *ret_reason);

/* Like pacemaker_find_exit_reason(), but parses text, which is the status
 * section of the CIB.  Pure. */
bool pacemaker_parse_exit_reason(const char *text, size_t n,
    const char *resource, const char *node, struct why *ret_reason);

#define PACEMAKER_STORED "/var/lib/pacemaker/cib/cib.xml"

/* Returns the CIB that Pacemaker has stored, for g_free(), or NULL. */
char *pacemaker_read_stored(void);

#define STANDBY_NODES_MAX 2048

/* Finds the nodes that "pcs node standby" keeps free of resources, in the CIB
 * that a stopped Pacemaker has stored. Separates the names by blanks. */
void pacemaker_find_stored_standby_nodes(char ret_names[STANDBY_NODES_MAX]);

/* The same from the text of the CIB, or of a section with the nodes. */
void pacemaker_parse_standby_nodes(
    const char *xml, size_t n, char ret_names[STANDBY_NODES_MAX]);

#endif
