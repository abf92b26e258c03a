/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/resource_steps.h"

#include <string.h>

#include "cli/setup/import_step.h"

void
resource_steps_database(struct import_plan *plan, const char *name,
    const char *datadir, const char *gausshome)
{
	import_step_begin(plan, "pcs resource create");
	import_step_word(plan, "%s", name);
	import_step_word(plan, "ocf:gaussha:opengauss");
	import_step_word(plan, "datadir=%s", datadir);
	import_step_word(plan, "gausshome=%s", gausshome);
	import_step_word(plan, "replication_access=nodes");
}

void
resource_steps_address(
    struct import_plan *plan, const char *name, const char *vip)
{
	size_t n = strcspn(vip, "/");

	import_step_begin(plan, "pcs resource create");
	import_step_word(plan, "%s", name);
	import_step_word(plan, "ocf:gaussha:vip");
	import_step_word(plan, "ip=%.*s", (int)n, vip);
	if (vip[n] == '/')
		import_step_word(plan, "cidr_netmask=%s", vip + n + 1);
	import_step_add(plan, "meta failure-timeout=60s --disabled");
}

void
resource_steps_colocate(struct import_plan *plan, const char *name,
    const char *clone, const char *option)
{
	import_step_begin(plan, "pcs constraint colocation add");
	import_step_word(plan, "%s", name);
	import_step_add(plan, "with Promoted");
	import_step_word(plan, "%s", clone);
	import_step_add(plan, option);
}

void
resource_steps_order(
    struct import_plan *plan, const char *name, const char *clone)
{
	import_step_begin(plan, "pcs constraint order promote");
	import_step_word(plan, "%s", clone);
	import_step_add(plan, "then start");
	import_step_word(plan, "%s", name);
}

void
resource_steps_bind(struct import_plan *plan, const char *name,
    const char *clone, const char *option)
{
	resource_steps_colocate(plan, name, clone, option);
	resource_steps_order(plan, name, clone);
}

void
resource_steps_enable(struct import_plan *plan, const char *name)
{
	import_step_begin(plan, "pcs resource enable");
	import_step_word(plan, "%s", name);
}
