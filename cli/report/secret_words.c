/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/secret_words.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

#define COMMAND "_command"

static const char *const words[] = {
	/* connection strings, fence agents, pg_hba.conf, webhooks */
	"password",
	"passwd",
	"passphrase",
	"pwd=",
	"secret",
	"community",
	"apikey",
	"api_key",
	"api-key",
	"accesskey",
	"access_key",
	"_token",
	"token=",
	"?key=",
	"&key=",
	"authorization:",
	"sshpass",
	"access-key",
	"hexadecimal_kg",
	"trap_options",
	"://hooks.",
	/* the server's echo of archive_command and the like */
	"command was",
	"archive command \"",
	"restore command \"",
	/* Corosync; Pacemaker's hash of all parameters */
	"totem.key",
	"op-digest",
	/* openGauss, which also quotes parts of a statement in its errors */
	"repl_uuid",
	"identified",
	"gs_encrypt",
	"gs_decrypt",
	"aes_encrypt",
	"aes_decrypt",
	"at or near",
	"parameters: $",
};

/* These begin with one of the words above, and matter for an analysis. */
static const char *const harmless[] = {
	"password authentication failed",
	"password,login denied",
	"password_effect_time",
	"password_encryption_type",
	"password_lock",
	"password_m",
	"password_notify",
	"password_policy",
	"password_reuse",
};

/* Returns the length of the entry with which the text begins, or 0. The entries
 * are in lower case. */
static size_t
match(const char *const table[], size_t count, const char *text, size_t n)
{
	int first = tolower((unsigned char)text[0]);

	for (size_t i = 0; i < count; i++)
		if (table[i][0] == first && strlen(table[i]) <= n &&
		    strncasecmp(text, table[i], strlen(table[i])) == 0)
			return strlen(table[i]);
	return 0;
}

static bool
begins(const char *text, size_t n, const char *word)
{
	return strlen(word) <= n && memcmp(text, word, strlen(word)) == 0;
}

/* Returns true for "://user:password@host". */
static bool
is_login(const char *text, size_t n)
{
	bool has_colon = false;

	if (!begins(text, n, "://"))
		return false;
	for (size_t i = 3; i < n && i < 1024 && text[i] != ' '; i++) {
		if (text[i] == '@' && has_colon)
			return true;
		has_colon |= text[i] == ':';
	}
	return false;
}

/* Returns true for the end of a name such as archive_command, if its value may
 * follow. A shell command can have a secret in any form. */
static bool
is_command(const char *text, size_t n)
{
	size_t at = strlen(COMMAND);

	if (n < at || text[0] != '_' || strncasecmp(text, COMMAND, at) != 0)
		return false;
	while (at < n && isblank((unsigned char)text[at]))
		at++;
	return at == n || strchr("='\"\\", text[at]) != NULL ||
	       (n - at >= 3 && strncasecmp(text + at, "to ", 3) == 0);
}

const char *
secret_words_find(const char *text, size_t n)
{
	bool is_initdb =
	    memmem(text, n, "gs_initdb", strlen("gs_initdb")) != NULL;
	size_t at = 0;

	while (at < n && isblank((unsigned char)text[at]))
		at++;
	/* Corosync's key in corosync.conf. */
	if (begins(text + at, n - at, "key:") ||
	    begins(text + at, n - at, "key "))
		return text + at + strlen("key:");
	for (at = 0; at < n; at++) {
		size_t length = match(words, COUNT(words), text + at, n - at);

		if (length > 0 &&
		    match(harmless, COUNT(harmless), text + at, n - at) == 0)
			return text + at + length;
		if (is_command(text + at, n - at))
			return text + at + strlen(COMMAND);
		/* -W is the password of openGauss's tools, -w of gs_initdb. */
		if (is_login(text + at, n - at) ||
		    begins(text + at, n - at, " -W") ||
		    (is_initdb && begins(text + at, n - at, " -w")))
			return text + at + 3;
	}
	return NULL;
}
