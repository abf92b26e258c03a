/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/check/observe_check.h"
#include "cli/setup/plan_host.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "ocf/pacemaker.h"

#define ATTRIBUTE_MS 3000

/* Returns true if the address runs nowhere and its agent has recorded a
 * failure.  One condition is not enough: an address that belongs to one zone is
 * also stopped, without a failure, while the primary is in another zone. */
static bool
has_failed(const char *vip)
{
	const char *const argv[] = { "crm_resource", "--resource", vip,
		"--locate", NULL };
	static struct node_attribute values[NODES_MAX];
	static struct run tool;
	char attribute[ATTRIBUTE_MAX];
	unsigned nvalues;
	struct why why;

	pacemaker_failed_attribute(vip, attribute);
	return pacemaker_get_everywhere(attribute, values, &nvalues,
		   moment_after(moment_now(), ATTRIBUTE_MS)) &&
	       tool_run(argv, &tool, &why) &&
	       strstr(tool.output, "NOT running") != NULL;
}

void
observe_vips(struct check_cluster *cluster)
{
	static struct plan_host here;

	memset(&here, 0, sizeof(here));
	plan_host_read_cluster(&here);
	for (unsigned i = 0; i < cluster->cib.nvips; i++) {
		const struct cib_vip *vip = &cluster->cib.vips[i];
		const char *node = plan_host_find_node(&here, vip->ip);

		snprintf(cluster->vip_owners[i], sizeof(cluster->vip_owners[i]),
		    "%.63s", node == NULL ? "" : node);
		cluster->vip_has_failed[i] = has_failed(vip->name);
	}
}
