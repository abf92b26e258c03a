/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/redact.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/report/time_span.h"

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

#define COMMAND "_command"

static const char *const keywords[] = {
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
begins_keyword(const char *text, size_t n, const char *word)
{
	return strlen(word) <= n && memcmp(text, word, strlen(word)) == 0;
}

/* Returns true for "://user:password@host". */
static bool
is_login(const char *text, size_t n)
{
	bool has_colon = false;

	if (!begins_keyword(text, n, "://"))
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

/* Returns the end of the first word that announces a secret, or NULL. */
static const char *
find_secret_keyword(const char *text, size_t n)
{
	bool is_initdb =
	    memmem(text, n, "gs_initdb", strlen("gs_initdb")) != NULL;
	size_t at = 0;

	while (at < n && isblank((unsigned char)text[at]))
		at++;
	/* Corosync's key in corosync.conf. */
	if (begins_keyword(text + at, n - at, "key:") ||
	    begins_keyword(text + at, n - at, "key "))
		return text + at + strlen("key:");
	for (at = 0; at < n; at++) {
		size_t length =
		    match(keywords, COUNT(keywords), text + at, n - at);

		if (length > 0 &&
		    match(harmless, COUNT(harmless), text + at, n - at) == 0)
			return text + at + length;
		if (is_command(text + at, n - at))
			return text + at + strlen(COMMAND);
		/* -W is the password of openGauss's tools, -w of gs_initdb. */
		if (is_login(text + at, n - at) ||
		    begins_keyword(text + at, n - at, " -W") ||
		    (is_initdb && begins_keyword(text + at, n - at, " -w")))
			return text + at + 3;
	}
	return NULL;
}

#define SECRET_MIN  4
#define SECRET_LONG 8 /* is not part of a word by chance */
#define MASK        "********"

struct text {
	const char *at;
	size_t n;
};

void
redact_learn(struct redact_known *known, const char *secret)
{
	for (unsigned i = 0; i < known->n; i++)
		if (strcmp(known->secrets[i], secret) == 0)
			return;
	if (strlen(secret) >= SECRET_MIN && known->n < REDACT_KNOWN_MAX)
		snprintf(known->secrets[known->n++], REDACT_SECRET_MAX, "%s",
		    secret);
}

static void
put(FILE *out, const char *begin, const char *end)
{
	(void)fwrite(begin, 1, (size_t)(end - begin), out);
}

/* Returns true if something was removed. Pacemaker logs XML, in which the value
 * can precede the name. */
static bool
put_cut(FILE *out, const char *begin, const char *end)
{
	const char *cut = find_secret_keyword(begin, (size_t)(end - begin));
	const char *value;

	if (cut == NULL) {
		put(out, begin, end);
		return false;
	}
	value =
	    memmem(begin, (size_t)(cut - begin), "value=", strlen("value="));
	put(out, begin, value != NULL ? value : cut);
	fputs(" " REDACT_MARK, out);
	return true;
}

static const char *
find_or_end(const char *at, const char *end, char wanted)
{
	const char *found = memchr(at, wanted, (size_t)(end - at));

	return found != NULL ? found : end;
}

/* In a log, a line continues an entry if it is indented, or if only the entry
 * has a time. */
static void
put_lines(FILE *out, const char *at, const char *end, bool is_log)
{
	bool is_cut = false, had_time = false;

	while (at < end) {
		const char *stop = find_or_end(at, end, '\n');
		bool has_time =
		    is_log && time_span_line_has_time(at, (size_t)(stop - at));
		bool continues = is_log && !has_time &&
				 (had_time || isspace((unsigned char)*at));

		if (!continues) {
			is_cut = false;
			had_time = has_time;
		}
		if (!is_cut) {
			is_cut = put_cut(out, at, stop);
			fputc('\n', out);
		}
		at = stop < end ? stop + 1 : end;
	}
}

static void
put_json(FILE *out, const char *at, const char *end)
{
	while (at < end) {
		const char *stop = at;

		while (stop < end && *stop != '"')
			stop += *stop == '\\' && stop + 1 < end ? 2 : 1;
		(void)put_cut(out, at, stop);
		if (stop < end)
			fputc(*stop++, out);
		at = stop;
	}
}

/* Finds the next attribute of a tag. Returns false at the tag's end. */
static bool
next_attribute(const char *at, const char *end, struct text *ret_name,
    struct text *ret_value)
{
	const char *quote = at, *name;

	while (quote < end && *quote != '"' && *quote != '\'' && *quote != '>')
		quote++;
	if (quote == end || *quote == '>')
		return false;
	*ret_value = (struct text){ quote + 1,
		(size_t)(find_or_end(quote + 1, end, *quote) - quote - 1) };
	while (quote > at &&
	       (quote[-1] == '=' || isspace((unsigned char)quote[-1])))
		quote--;
	for (name = quote; name > at && !isspace((unsigned char)name[-1]);)
		name--;
	*ret_name = (struct text){ name, (size_t)(quote - name) };
	return true;
}

static const char *
after(struct text value, const char *end)
{
	return value.at + value.n < end ? value.at + value.n + 1 : end;
}

static bool
is(struct text text, const char *word)
{
	return text.n == strlen(word) && memcmp(text.at, word, text.n) == 0;
}

static bool
has_secret(struct text text)
{
	return find_secret_keyword(text.at, text.n) != NULL;
}

/* Learns the value as programs get it, without XML's entities. */
static void
learn_value(struct redact_known *known, struct text value)
{
	static const char *const entities[] = { "&&amp;", "<&lt;", ">&gt;",
		"\"&quot;", "'&apos;" };
	char secret[REDACT_SECRET_MAX];
	size_t n = 0;

	for (size_t i = 0; i < value.n && n < sizeof(secret) - 1; i++, n++) {
		secret[n] = value.at[i];
		for (size_t k = 0; k < sizeof(entities) / sizeof(entities[0]);
		     k++) {
			size_t length = strlen(entities[k] + 1);

			if (length <= value.n - i &&
			    memcmp(value.at + i, entities[k] + 1, length) ==
				0) {
				secret[n] = entities[k][0];
				i += length - 1;
				break;
			}
		}
	}
	secret[n] = '\0';
	redact_learn(known, secret);
}

/* Returns true if the attributes "value" and "op-digest" of this tag are
 * secret. The address of a webhook is its password. */
static bool
is_secret_tag(const char *at, const char *end)
{
	bool is_recipient = end - at > 10 && memcmp(at, "<recipient", 10) == 0;
	struct text name, value;

	for (; next_attribute(at, end, &name, &value); at = after(value, end))
		if ((is(name, "name") &&
			(has_secret(value) || is(value, "token"))) ||
		    is(name, "op-secure-params") ||
		    (is_recipient &&
			memmem(value.at, value.n, "://", 3) != NULL))
			return true;
	return false;
}

static bool
holds_names(struct text name)
{
	return is(name, "id") || is(name, "id-ref") || is(name, "name") ||
	       is(name, "op-secure-params") || is(name, "op-force-restart");
}

static bool
begins(const char *at, const char *end, const char *word)
{
	return (size_t)(end - at) >= strlen(word) &&
	       memcmp(at, word, strlen(word)) == 0;
}

/* Returns an empty text if the tag has no such attribute. */
static struct text
attribute(const char *at, const char *end, const char *wanted)
{
	struct text name, value;

	for (; next_attribute(at, end, &name, &value); at = after(value, end))
		if (is(name, wanted))
			return value;
	return (struct text){ "", 0 };
}

/* Returns true if the text after this tag belongs to another project's fence
 * agent or alert, whose secret parameters are not known. */
static bool
is_foreign_after(const char *at, const char *end, bool was_foreign)
{
	struct text path;

	if (begins(at, end, "<primitive") || begins(at, end, "<template"))
		return attribute(at, end, "template").n > 0 ||
		       (is(attribute(at, end, "class"), "stonith") &&
			   !is(attribute(at, end, "type"), "fence_gaussha"));
	if (begins(at, end, "<alert ")) {
		path = attribute(at, end, "path");
		return memmem(path.at, path.n, "/gaussha-alert",
			   strlen("/gaussha-alert")) == NULL;
	}
	return was_foreign && !begins(at, end, "</primitive") &&
	       !begins(at, end, "</template") && !begins(at, end, "</alert") &&
	       !begins(at, end, "</resources");
}

static bool
is_harmless(struct text name)
{
	static const char *const names[] = { "ip", "ipaddr", "ipport", "port",
		"plug", "lanplus", "delay", "devices", "method", "target-role",
		"is-managed", "provides", "timeout" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (is(name, names[i]))
			return true;
	return begins(name.at, name.at + name.n, "pcmk_");
}

/* Returns true for a value that also occurs as a literal of JSON, where masking
 * it would break the file. */
static bool
is_common(struct text value)
{
	size_t n = 0;

	while (n < value.n && isdigit((unsigned char)value.at[n]))
		n++;
	return (n == value.n && n < SECRET_LONG) || is(value, "true") ||
	       is(value, "false") || is(value, "null");
}

/* Returns the position after the tag's last attribute. Other hidden values
 * fill at most half of the list of known secrets, so that those with a secret's
 * name always find a place. */
static const char *
put_attributes(FILE *out, struct redact_known *known, const char *at,
    const char *end, bool is_foreign)
{
	bool is_secret = is_secret_tag(at, end);
	bool is_hidden =
	    is_secret ||
	    (is_foreign && !is_harmless(attribute(at, end, "name")));
	struct text name, value;

	for (; next_attribute(at, end, &name, &value); at = after(value, end)) {
		put(out, at, value.at);
		if (is(name, "value") &&
		    (is_secret || (is_hidden && !is_common(value) &&
				      known->n < REDACT_KNOWN_MAX / 2)))
			learn_value(known, value);
		if ((is_hidden &&
			(is(name, "value") || is(name, "op-digest"))) ||
		    (!holds_names(name) && has_secret(value)))
			fputs(REDACT_MARK, out);
		else
			put(out, value.at, value.at + value.n);
		put(out, value.at + value.n, after(value, end));
	}
	return at;
}

static void
put_xml(FILE *out, struct redact_known *known, const char *at, const char *end)
{
	bool is_foreign = false;

	while (at < end) {
		const char *stop;

		if (end - at >= 4 && memcmp(at, "<!--", 4) == 0) {
			stop = memmem(at, (size_t)(end - at), "-->", 3);
			at = stop != NULL ? stop + 3 : end;
			continue;
		}
		if (*at == '<') {
			is_foreign = is_foreign_after(at, end, is_foreign);
			at = put_attributes(out, known, at, end, is_foreign);
		}
		if (at == end)
			break;
		stop = find_or_end(at + 1, end, '<');
		(void)put_cut(out, at, stop);
		at = stop;
	}
}

/* Frees the text and returns a masked copy, or NULL. A short secret stays where
 * it begins a longer word, because the rest of the word would betray it. */
static char *
mask(char *text, size_t *n, const char *secret)
{
	const char *at = text, *end = text + *n, *found;
	size_t length = strlen(secret);
	char *copy = NULL;
	FILE *out;

	if (memmem(text, *n, secret, length) == NULL)
		return text;
	out = open_memstream(&copy, n);
	if (out == NULL) {
		free(text);
		return NULL;
	}
	while (
	    (found = memmem(at, (size_t)(end - at), secret, length)) != NULL) {
		put(out, at, found);
		at = found + length;
		fputs(length < SECRET_LONG && at < end &&
			      isalpha((unsigned char)*at)
			  ? secret
			  : MASK,
		    out);
	}
	put(out, at, end);
	free(text);
	if (fclose(out) == 0)
		return copy;
	free(copy);
	return NULL;
}

/* Known secrets come last, because one of them may be the word "password". */
char *
redact_text(struct redact_known *known, enum redact_format format,
    const char *text, size_t n, size_t *ret_n)
{
	char *copy = NULL;
	FILE *out = open_memstream(&copy, ret_n);

	if (out == NULL)
		return NULL;
	if (format == REDACT_XML)
		put_xml(out, known, text, text + n);
	else if (format == REDACT_JSON)
		put_json(out, text, text + n);
	else
		put_lines(out, text, text + n, format == REDACT_LOG);
	if (fclose(out) != 0) {
		free(copy);
		return NULL;
	}
	for (unsigned i = 0; i < known->n && copy != NULL; i++)
		copy = mask(copy, ret_n, known->secrets[i]);
	return copy;
}
