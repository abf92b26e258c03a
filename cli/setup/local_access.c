/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/local_access.h"

#include <string.h>

#include "cli/setup/plan.h"
#include "cli/terminal/language.h"

static const struct {
	const char *value, *meaning;
} choices[] = {
	{ "owner",
	    N_("they cannot connect by TCP, and their sessions end; choose it if no application runs on a node") },
	{ "vip",
	    N_("they connect by the virtual IP only, but there even as the superuser; their other TCP sessions end") },
	{ "all", N_("no filter: they can log in as the database's superuser") },
};

#define NCHOICES (sizeof(choices) / sizeof(choices[0]))

void
local_access_set(struct plan *plan, const char *value)
{
	char word[PLAN_ARG_MAX];

	plan->local_access = value != NULL ? value : "owner";
	snprintf(word, sizeof(word), "local_access=%s", plan->local_access);
	plan_step_insert(plan, "replication_access=nodes", word);
}

void
local_access_print(const struct plan *plan, FILE *out)
{
	const char *value =
	    plan->local_access != NULL ? plan->local_access : "owner";

	language_print(out,
	    "# local_access limits the nodes' users other than root and the database's owner.\n"
	    "# It is %s here; --local-access chooses another value:\n",
	    value);
	for (size_t i = 0; i < NCHOICES; i++)
		fprintf(out, "#     %-6s %s\n", choices[i].value,
		    _(choices[i].meaning));
}
