/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * copy_facts.h - collects the facts for decide_copy.h.
 */
#ifndef AGENTS_OPENGAUSS_COPY_FACTS_H
#define AGENTS_OPENGAUSS_COPY_FACTS_H

#include "lib/moment.h"

struct agent_facts;
struct agent_observer;
struct instance;
struct why;

/*
 * Fills in facts->inspection.copy and facts->inspection.tablespaces. The caller
 * must have set facts->inspection.is_empty. Waits until the node to be copied
 * has examined its files.
 */
void copy_facts_observe(const struct agent_observer *observer,
    struct moment deadline, struct agent_facts *facts);

/*
 * Queries the server from which a rebuild would copy for its tablespaces. If
 * the size of its data is unknown, also queries the size, and looks for a file
 * that the server cannot read. This is a part of copy_facts_observe().
 */
void copy_facts_query_source(const struct agent_observer *observer,
    struct moment deadline, struct agent_facts *facts);

/*
 * Queries the pgxc_node_name of the build's source, which is "remotehost=...
 * remoteport=...", or "" for the primary. ret_name has TABLESPACE_NAME_MAX
 * bytes.
 */
bool copy_facts_query_name(const struct instance *instance, const char *source,
    struct moment deadline, char *ret_name);

/*
 * Sets *ret_why to the reason for a failed build: the error that the copied
 * node has logged, if any, and otherwise the last message of gs_ctl.
 */
void copy_facts_explain_failure(
    const struct agent_observer *observer, struct why *ret_why);

#endif
