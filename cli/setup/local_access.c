/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/local_access.h"

#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/setup/plan.h"
#include "cli/terminal/language.h"

static const struct {
	const char *value, *meaning;
} choices[] = {
	{ "owner",
	    "they cannot connect by TCP, and their sessions end; choose it if no application runs on a node" },
	{ "vip",
	    "they connect by the virtual IP only, but there even as the superuser; their other TCP sessions end" },
	{ "all", "no filter: they can log in as the database's superuser" },
};

#define NCHOICES (sizeof(choices) / sizeof(choices[0]))

/*
 * Prints the meaning of this value of the parameter "local_access", or of all
 * its values if "value" is NULL.
 */
static void
print_choices(const char *value, FILE *out)
{
	for (size_t i = 0; i < NCHOICES; i++)
		if (value == NULL || strcmp(value, choices[i].value) == 0)
			fprintf(out, "#     %-6s %s\n", choices[i].value,
			    language_translate(out, choices[i].meaning));
}

/* Prompts until the answer is valid, because there is no default.  Returns NULL
 * at the end of the input. */
static const char *
prompt_for_value(void)
{
	char line[128], word[sizeof(line)];

	(void)fflush(stdout);
	language_print(stderr,
	    "\n# pg_hba.conf trusts the nodes. local_access limits their users other than root\n# and the database's owner:\n");
	print_choices(NULL, stderr);
	for (;;) {
		language_print(
		    stderr, "Choose local_access. Type owner, vip or all: ");
		if (fgets(line, sizeof(line), stdin) == NULL) {
			fputc('\n', stderr);
			return NULL;
		}
		if (sscanf(line, "%127s", word) != 1)
			continue;
		for (size_t i = 0; i < NCHOICES; i++)
			if (strcasecmp(word, choices[i].value) == 0)
				return choices[i].value;
	}
}

bool
local_access_choose(const struct arguments *arguments, bool will_run,
    struct plan *plan, struct why *why)
{
	const char *value = arguments->local_access;

	if (value == NULL && will_run && !arguments->yes &&
	    isatty(STDIN_FILENO) && (value = prompt_for_value()) == NULL)
		return why_fail(
		    why, "local_access was not chosen: nothing was done");
	if (value != NULL) {
		local_access_set(plan, value);
	} else {
		/* The warning is a shell comment, because a script may pipe
		 * stderr into a shell. */
		(void)fflush(stdout);
		language_print(stderr,
		    "# Warning: without --local-access, every local user of a node can log in as the database's superuser.\n");
	}
	return plan_check(plan, why);
}

void
local_access_set(struct plan *plan, const char *value)
{
	char word[PLAN_ARG_MAX];

	plan->local_access = value;
	snprintf(word, sizeof(word), "local_access=%s", value);
	plan_step_insert(plan, "replication_access=nodes", word);
}

void
local_access_print(const struct plan *plan, const char *database, FILE *out)
{
	if (plan->local_access != NULL) {
		language_print(out,
		    "# local_access limits the nodes' users other than root and the database's owner:\n");
		print_choices(plan->local_access, out);
		return;
	}
	language_print(out,
	    "# Every local user of a node can log in as the database's superuser, because\n"
	    "# pg_hba.conf trusts the nodes. Limit these users with --local-access VALUE:\n");
	print_choices(NULL, out);
	language_print(out,
	    "# The default is all. To change it later:\n"
	    "#     pcs resource update %s local_access=owner\n",
	    database);
}
