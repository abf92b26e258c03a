/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lrm_history.h - amends Pacemaker's history of operations (lrm_rsc_op in the
 * CIB), so that a change of a parameter neither promotes nor restarts anything.
 * doc/developers/processes.md, "A change of a parameter", has the reasons.
 *
 * Each write has its condition in its XPath, which the CIB manager evaluates
 * atomically. So a write never hits a history that has changed since the query.
 */
#ifndef OCF_LRM_HISTORY_H
#define OCF_LRM_HISTORY_H

#include <stdbool.h>

#include "lib/moment.h"

struct why;

/* The XPaths are relative to a node_state. */
#define LRM_RESOURCES "lrm/lrm_resources/lrm_resource[@provider='gaussha']"
#define LRM_LAST      "lrm_rsc_op[@id=concat(../@id,'_last_0')]"

/*
 * The resources whose last operation is a reload-agent of the primary. It is
 * stored as a start, and followed by a monitor that expects "promoted" (8).
 */
#define LRM_RELOADED                                                           \
	LRM_RESOURCES                                                          \
	"[lrm_rsc_op[@interval>0 and (@rc-code='8' or @rc-code='191') and "    \
	"starts-with(substring-after(substring-after(@transition-key,':'),"    \
	"':'),'8:')]/@call-id>" LRM_LAST                                       \
	"[@operation='start' and @rc-code='0']/@call-id]"

/*
 * The entries to delete: the "last failure" that a probe leaves for a running
 * resource, and that of lrm_history_keep_promoted() once its start is replaced.
 */
#define LRM_OBSOLETE                                                           \
	LRM_RESOURCES                                                          \
	"[" LRM_LAST "]/lrm_rsc_op[(@id=concat(../@id,'_last_failure_0') and " \
	"@operation='monitor' and @interval='0' and (@rc-code='0' or "         \
	"@rc-code='8' or @rc-code='190' or @rc-code='191')) or "               \
	"(@id=concat(../@id,'_promoted_0') and "                               \
	"../" LRM_LAST "[@operation!='start' and @call-id>0])]"

/*
 * Adds an entry by which the resource is still promoted after the reload-agent
 * action that calls this. Any later operation overrides it.
 */
bool lrm_history_keep_promoted(const char *resource, const char *node,
    struct moment deadline, struct why *why);

/*
 * Turns the starts of LRM_RELOADED into promotes, and deletes LRM_OBSOLETE.
 * Writes nothing if neither exists. node is NULL for all nodes.
 */
bool lrm_history_correct(
    const char *node, struct moment deadline, struct why *why);

#endif
