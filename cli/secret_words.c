/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/secret_words.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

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
	/* Corosync; Pacemaker's hash of all parameters */
	"totem.key",
	"op-digest",
	/* openGauss, which also quotes parts of a statement in its errors */
	"repl_uuid",
	"identified",
	"gs_encrypt",
	"gs_decrypt",
	"at or near",
	"parameters: $",
};

/* These begin with one of the words above, and matter for an analysis. */
static const char *const harmless[] = {
	"password authentication failed",
	"password,login denied",
	"password_e",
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

const char *
secret_words_find(const char *text, size_t n)
{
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
		/* -W is the password of openGauss's tools. */
		if (is_login(text + at, n - at) ||
		    begins(text + at, n - at, " -W"))
			return text + at + 3;
	}
	return NULL;
}
