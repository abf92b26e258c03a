/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>
#include <time.h>

#include "cli/check/cib_leftover.h"
#include "cli/check/observe_check.h"
#include "cli/cib_query.h"
#include "cli/tool.h"

static bool
add_section(
    const char *name, struct moment deadline, struct check_cluster *cluster)
{
	struct cib_answer answer;
	bool ok =
	    cib_query(name, deadline, &answer, &cluster->why) &&
	    cib_add(answer.text, answer.size, &cluster->cib, &cluster->why);

	cluster->is_late = answer.is_late;
	return ok;
}

/* Reads Pacemaker's configuration, without the section "status", which is large
 * and not needed. */
void
observe_cluster_by(struct moment deadline, struct check_cluster *ret_cluster)
{
	static const char *const sections[] = { "crm_config", "resources",
		"constraints" };

	memset(ret_cluster, 0, sizeof(*ret_cluster));
	for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++)
		if (!add_section(sections[i], deadline, ret_cluster))
			return;
	cib_leftover_drop_expired(&ret_cluster->cib, time(NULL));
	ret_cluster->is_there = true;
}

void
observe_cluster(struct check_cluster *ret_cluster)
{
	observe_cluster_by(moment_after(moment_now(), TOOL_MS), ret_cluster);
}
