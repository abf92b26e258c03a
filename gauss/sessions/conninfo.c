/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/conninfo.h"

#include <string.h>

#include "gauss/sessions/libpq.h"
#include "lib/why.h"

/* Returns the keyword of a secret that is set, or NULL. libpq marks secrets by
 * dispchar "*", which means: display as a password. */
static const char *
find_secret(const PQconninfoOption *options)
{
	for (; options->keyword != NULL; options++)
		if (options->dispchar[0] == '*' && options->val != NULL &&
		    options->val[0] != '\0')
			return options->keyword;
	return NULL;
}

bool
conninfo_is_fit(const char *text, struct why *why)
{
	char *message = NULL;
	PQconninfoOption *options;
	const char *secret;

	if (strlen(text) >= CONNINFO_MAX)
		return why_fail(
		    why, "it has more than %d bytes", CONNINFO_MAX - 1);
	options = libpq()->conninfoParse(text, &message);
	if (options == NULL) {
		/* libpq's message may repeat a password. */
		if (message != NULL)
			libpq()->freemem(message);
		return why_fail(why, "it is no connection string, such as "
				     "\"host=NAME dbname=NAME user=NAME\"");
	}
	secret = find_secret(options);
	if (secret != NULL)
		why_set(why,
		    "%s must not stand in it, where everybody reads it: name a "
		    "passfile or a service",
		    secret);
	libpq()->conninfoFree(options);
	return secret == NULL;
}
