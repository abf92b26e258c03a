/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/pcs_cause.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cli/items.h"

#define PROMPT    "Password: "
#define MARK      "Error: "
#define NAMES_MAX 512

/*
 * Errors for which pcs names no remedy, or one that destroys a cluster.  The
 * nodes that have the same error are named together.
 */
static const struct {
	const char *error;
	bool is_behind_node; /* "n2: error", otherwise "error n2" */
	const char *begin, *end;
} known_errors[] = {
	{ "Unable to communicate with ", false, "pcsd does not answer on ",
	    ": run gaussha prepare there" },
	{ ": Username and/or password is incorrect", true,
	    "hacluster has another password on ",
	    ": type that one, or change it there with passwd hacluster" },
	/* See debian_example.h. */
	{ " not known to pcs", true, "",
	    " not known to pcs: run gaussha prepare on every node, then repeat this command" },
	{ ": The host seems to be in a cluster already", true,
	    "a cluster exists already on ",
	    ": to add a node to it, see doc/replace-node.md; gaussha prepare there removes Debian's example cluster; only if no database needs it, type pcs cluster destroy there" },
};

/* Lines that only summarise the others. */
static const char *const summaries[] = { "Errors have occurred",
	"Some nodes are already in a cluster", "None of hosts is known" };

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Finds the next error and advances *output.  Returns false at the end. */
static bool
next_error(const char **output, char ret_error[NAMES_MAX])
{
	while (**output != '\0') {
		const char *line = *output;
		size_t n = strcspn(line, "\r\n");

		*output += n + (line[n] != '\0');
		/* The prompt ends without a new line. */
		if (strncmp(line, PROMPT, strlen(PROMPT)) == 0) {
			line += strlen(PROMPT);
			n -= strlen(PROMPT);
		}
		if (strncmp(line, MARK, strlen(MARK)) != 0)
			continue;
		snprintf(ret_error, NAMES_MAX, "%.*s", (int)(n - strlen(MARK)),
		    line + strlen(MARK));
		return true;
	}
	return false;
}

__attribute__((format(printf, 3, 4))) static void
append_cause(char *causes, size_t size, const char *format, ...)
{
	size_t used = strlen(causes);
	va_list args;

	if (used > 0)
		used += (size_t)snprintf(causes + used, size - used, "; ");
	if (used >= size)
		return;
	va_start(args, format);
	vsnprintf(causes + used, size - used, format, args);
	va_end(args);
}

/* Returns true if the error is known[k], and adds its node to the names. */
static bool
is_known(const char *error, size_t k, char names[NAMES_MAX])
{
	const char *at = strstr(error, known_errors[k].error);
	char name[NAMES_MAX];
	size_t used = strlen(names);

	if (at == NULL)
		return false;
	if (known_errors[k].is_behind_node)
		snprintf(name, sizeof(name), "%.*s", (int)(at - error), error);
	else
		snprintf(name, sizeof(name), "%s",
		    at + strlen(known_errors[k].error));
	if (!items_have(names, name))
		snprintf(names + used, NAMES_MAX - used, "%s%s",
		    used > 0 ? ", " : "", name);
	return true;
}

static bool
is_summary(const char *error)
{
	for (size_t i = 0; i < COUNT(summaries); i++)
		if (strncmp(error, summaries[i], strlen(summaries[i])) == 0)
			return true;
	return false;
}

bool
pcs_cause_find(const char *output, char *ret_causes, size_t size)
{
	char error[NAMES_MAX], names[COUNT(known_errors)][NAMES_MAX] = { "" };
	char others[NAMES_MAX] = "";

	while (next_error(&output, error)) {
		size_t k = 0;

		while (k < COUNT(known_errors) && !is_known(error, k, names[k]))
			k++;
		if (k == COUNT(known_errors) && !is_summary(error))
			append_cause(others, sizeof(others), "%s", error);
	}
	ret_causes[0] = '\0';
	for (size_t k = 0; k < COUNT(known_errors); k++)
		if (names[k][0] != '\0')
			append_cause(ret_causes, size, "%s%s%s",
			    known_errors[k].begin, names[k],
			    known_errors[k].end);
	if (others[0] != '\0')
		append_cause(ret_causes, size, "%s", others);
	return ret_causes[0] != '\0';
}
