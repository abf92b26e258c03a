/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/local_database.h"

#include "cli/cib_query.h"
#include "cli/tool.h"
#include "gauss/files/last_run.h"
#include "gauss/instance.h"

const struct cib_database *
local_database_find(const char *name, struct cib *cib, struct why *why)
{
	struct cib_answer answer;

	if (!cib_query("resources", moment_after(moment_now(), TOOL_MS),
		&answer, why) ||
	    !cib_add(answer.text, answer.size, cib, why))
		return NULL;
	return cib_find_database(cib, name, why);
}

bool
local_database_open(const struct cib_database *resource,
    struct instance *ret_instance, struct why *ret_flaw)
{
	return instance_open_leniently(resource->datadir, resource->gausshome,
		   0, last_run_uid(resource->name, resource->datadir),
		   ret_instance, ret_flaw) == OCF_SUCCESS;
}

bool
local_database_has_run(const struct cib_database *resource)
{
	return last_run_uid(resource->name, resource->datadir) != 0;
}
