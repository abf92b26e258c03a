/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/change.h"

#include <ctype.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/settings/conf_change.h"
#include "gauss/wal/wal_files.h"
#include "lib/array.h"
#include "lib/text.h"
#include "lib/why.h"

/* openGauss's tools handle lines of at most 1024 bytes. */
#define LINE_BYTES_MAX 1000
/*
 * In an encoded setting, this value of the field POSITION means a reset to the
 * default.
 */
#define TO_DEFAULT   1
#define RULE_EXAMPLE "\"host all app 10.0.5.0/24 sha256\""

static const char *const verbs[] = {
	[CHANGE_SET] = "set",
	[CHANGE_ADD] = "add",
	[CHANGE_REMOVE] = "remove",
};

/* Removes single quotes around a value, as gs_guc does.  Blanks at the end
 * stay, as in a log_line_prefix, unless blanks or quotes surround the value. */
static bool
parse_value(const char *text, char *ret_value)
{
	const char *end = strchr(text, '\0');
	bool is_quoted, is_padded = *text == ' ' || *text == '\'';

	text += strspn(text, " ");
	while (is_padded && end > text && end[-1] == ' ')
		end--;
	is_quoted = *text == '\'';
	if (is_quoted && (++text == end || *--end != '\''))
		return false;
	/* Reject typographic quotes, which come from a word processor. */
	if (!is_quoted && (strncmp(text, "\u2018", 3) == 0 ||
			      strncmp(text, "\u201c", 3) == 0))
		return false;
	for (; text < end; text++) {
		if (is_quoted && *text == '\'' &&
		    (++text == end || *text != '\''))
			return false;
		*ret_value++ = *text;
	}
	*ret_value = '\0';
	return true;
}

static bool
parse_setting(const char *text, struct change_item *item, struct why *why)
{
	char line[CONF_TEXT_ASSIGNMENT_MAX];
	int n = 0;

	if (sscanf(text, " %63[A-Za-z0-9_.] =%n", item->name, &n) != 1 ||
	    n == 0 || !isalpha((unsigned char)item->name[0]))
		return why_fail(why,
		    "\"%.200s\" is not NAME=VALUE: write work_mem=64MB, and put a value with blanks in quotes",
		    text);
	for (char *at = item->name; *at != '\0'; at++)
		*at = (char)tolower((unsigned char)*at);
	if (!parse_value(text + n, item->value))
		return why_fail(why,
		    "the value of %s has unmatched or typographic quotes: write \"%s='VALUE'\"",
		    item->name, item->name);
	why_set(why,
	    "the value of %s is too long or has a tab: shorten it, and use blanks",
	    item->name);
	return conf_text_assignment(item->name, item->value, line) &&
	       strlen(line) <= LINE_BYTES_MAX;
}

static bool
is_option_valid(const char *type, const char *method, const char *option)
{
	static const struct {
		const char *prefix, *methods;
	} options[] = {
		{ "map=", "ident peer krb5 gss sspi cert" },
		{ "pamservice=", "pam" },
		{ "krb_realm=", "krb5 gss sspi" },
		{ "include_realm=", "krb5 gss sspi" },
		{ "krb_server_hostname=", "krb5" },
	};

	for (size_t i = 0; i < G_N_ELEMENTS(options); i++)
		if (g_str_has_prefix(option, options[i].prefix))
			return text_has_word(options[i].methods, method);
	return strcmp(type, "hostssl") == 0 &&
	       (strcmp(option, "clientcert=1") == 0 ||
		   (strcmp(option, "clientcert=0") == 0 &&
		       strcmp(method, "cert") != 0));
}

/*
 * Checks the parts of a pg_hba.conf rule that hba_method() does not check, but
 * the server would.
 */
static bool
is_addable(const char *rule, const char *from_method, struct why *why)
{
	char type[16] = "", copy[HBA_EDIT_RULE_MAX], *rest;
	const char *method = strtok_r(strcpy(copy, from_method), " ,", &rest),
		   *option;

	(void)sscanf(rule, "%15s", type);
	if (strstr(rule, " @") != NULL || strstr(rule, ",@") != NULL ||
	    strchr(method, '"') != NULL || strcmp(method, "ldap") == 0) {
		return why_fail(why,
		    "a rule with an @file, a quoted method or LDAP cannot be checked: add it with gs_guc on every node");
	}
	if (!text_has_word("host hostssl hostnossl", type) &&
	    (strcmp(type, "local") != 0 || text_has_word("gss krb5", method)))
		return why_fail(why,
		    "openGauss rejects the method %s for \"%s\": begin the rule with host",
		    method, type);
	while ((option = strtok_r(NULL, " ,", &rest)) != NULL)
		if (!is_option_valid(type, method, option))
			return why_fail(why,
			    "openGauss rejects \"%.100s\" after the method %s in a %s rule: leave it out",
			    option, method, type);
	return true;
}

static bool
parse_rule(
    const char *text, enum change_kind kind, char *ret_rule, struct why *why)
{
	char whole[HBA_EDIT_RULE_MAX + 8];
	const char *method;
	struct why error;

	(void)hba_edit_next(&text, ret_rule);
	method = hba_method(ret_rule, &error);
	snprintf(whole, sizeof(whole), "%s reject", ret_rule);
	if (kind == CHANGE_REMOVE && hba_covers(whole, whole))
		return true;
	if (method != NULL && kind == CHANGE_ADD)
		return is_addable(ret_rule, method, why);
	return why_fail(why,
	    "the rule \"%.200s\" is invalid, because %.100s: write it like " RULE_EXAMPLE,
	    ret_rule,
	    hba_method(whole, NULL) != NULL && !hba_covers(ret_rule, ret_rule)
		? _("a column is missing")
		: error.text);
}

static bool
is_one_line(const char *text)
{
	for (const char *at = text; *at != '\0'; at++)
		if (iscntrl((unsigned char)*at) && *at != '\t')
			return false;
	return strlen(text) <= LINE_BYTES_MAX;
}

bool
change_add(struct change *change, const char *operand, struct why *why)
{
	struct change_item item = { 0 };

	if (change->n == (change->kind == CHANGE_SET ? CHANGE_ITEMS_MAX : 1))
		return why_fail(why,
		    "the change is too large: split it into several commands");
	if (!is_one_line(operand))
		return why_fail(why,
		    "a setting or rule must be one line of at most %d bytes, without control characters",
		    LINE_BYTES_MAX);
	if (change->kind == CHANGE_SET
		? !parse_setting(operand, &item, why)
		: !parse_rule(operand, change->kind, item.value, why))
		return false;
	for (unsigned i = 0; i < change->n; i++)
		if (strcmp(change->items[i].name, item.name) == 0)
			return why_fail(why,
			    "%s is given twice: keep one of the values",
			    item.name);
	change->items[change->n++] = item;
	return true;
}

bool
change_can_add_rule(const char *rule)
{
	char parsed[CONF_VALUE_MAX];

	return is_one_line(rule) && parse_rule(rule, CHANGE_ADD, parsed, NULL);
}

bool
change_is_name(const char *operand)
{
	int n = 0;

	(void)sscanf(operand, "%*63[A-Za-z0-9_.]%n", &n);
	return isalpha((unsigned char)operand[0]) && operand[n] == '\0';
}

bool
change_add_default(struct change *change, const char *name, struct why *why)
{
	char operand[CONF_NAME_MAX + 1];

	if (!change_is_name(name))
		return why_fail(why,
		    "\"%.200s\" is not a name: write --default work_mem, without a value",
		    name);
	snprintf(operand, sizeof(operand), "%s=", name);
	if (!change_add(change, operand, why))
		return false;
	change->items[change->n - 1].is_default = true;
	return true;
}

char *
change_quote(const char *text)
{
	g_auto(GStrv) parts = g_strsplit(text, "'", -1);
	g_autofree char *doubled = g_strjoinv("''", parts);

	return g_strconcat("'", doubled, "'", NULL);
}

char *
change_operand(const char *name, const char *value)
{
	g_autofree char *parsed = g_strdup(value),
			*quoted = change_quote(value);
	const bool is_plain =
	    parse_value(value, parsed) && strcmp(parsed, value) == 0;

	if (name[0] == '\0')
		return g_strdup(value);
	return g_strconcat(name, "=", is_plain ? value : quoted, NULL);
}

bool
change_format(const struct change *change, char ret_text[CHANGE_TEXT_MAX])
{
	g_autoptr(GString) text = g_string_new("");

	EACH_OF (item, change->items, change->n) {
		g_autofree char *operand =
		    change_operand(item->name, item->value);
		g_autofree char *escaped = g_uri_escape_string(
		    operand, " !#$'()*+,/:=?@[]^`{|}", FALSE);

		g_string_append_printf(text, "%s %08x %08x %s;",
		    verbs[change->kind], item->previous,
		    item->is_default ? TO_DEFAULT : item->position, escaped);
	}
	return g_strlcpy(ret_text, text->str, CHANGE_TEXT_MAX) <
	       CHANGE_TEXT_MAX;
}

bool
change_parse(const char *text, struct change *ret_change, struct why *why)
{
	char verb[8];
	uint32_t previous, position;
	int n;

	ret_change->n = 0;
	ret_change->kind = text[0] == 'a'   ? CHANGE_ADD
			   : text[0] == 'r' ? CHANGE_REMOVE
					    : CHANGE_SET;
	while (*text != '\0') {
		struct change_item *item = &ret_change->items[ret_change->n];
		const char *end = strchr(text, ';');
		g_autofree char *operand = NULL;

		why_set(why,
		    "the change is damaged, or of a later release of GaussHA");
		if (end == NULL ||
		    sscanf(text, "%7s %8x %8x %n", verb, &previous, &position,
			&n) != 3 ||
		    strcmp(verb, verbs[ret_change->kind]) != 0)
			return false;
		operand = g_uri_unescape_segment(text + n, end, NULL);
		text = end + 1;
		if (operand == NULL || !change_add(ret_change, operand, why))
			return false;
		item->previous = previous;
		item->position = position;
		item->is_default =
		    ret_change->kind == CHANGE_SET && position == TO_DEFAULT;
	}
	return true;
}

/* Returns true if both items are for one setting, or for the same connections.
 */
static bool
has_same_subject(const struct change_item *a, const struct change_item *b)
{
	char found[HBA_EDIT_RULE_MAX];

	return strcmp(a->name, b->name) == 0 &&
	       (a->name[0] != '\0' || hba_edit_find(a->value, b->value, found));
}

bool
change_is_queued(const struct change *change, const char *queue)
{
	g_auto(GStrv) lines = g_strsplit(queue, "\n", -1);
	g_autofree struct change *queued = g_new(struct change, 1);

	EACH_OF (item, change->items, change->n) {
		bool is_last = false;

		for (char **line = lines; *line != NULL; line++) {
			if (!change_parse(*line, queued, NULL))
				continue;
			for (const struct change_item *other = queued->items;
			     other < queued->items + queued->n; other++)
				if (has_same_subject(item, other))
					is_last =
					    queued->kind == change->kind &&
					    other->is_default ==
						item->is_default &&
					    strcmp(other->value, item->value) ==
						0;
		}
		if (!is_last)
			return false;
	}
	return true;
}

const char *
change_file(const struct change *change)
{
	return change->kind == CHANGE_SET ? "postgresql.conf" : "pg_hba.conf";
}

/*
 * Returns false and sets *why if this server may not support the pg_hba.conf
 * rule. The check is needed because openGauss cannot test a rule in advance,
 * and ignores all of pg_hba.conf if it rejects one rule.
 */
static bool
is_supported(const char *rule, const struct change_facts *facts,
    const char *before, struct why *why)
{
	const char *rest = hba_method(rule, NULL);
	g_autofree char *method = g_strndup(rest, strcspn(rest, " ,"));

	if (strncmp(rule, "hostssl", 7) == 0 && !facts->has_tls)
		return why_fail(
		    why, "hostssl needs TLS: run gaussha tls on --apply first");
	if (strstr(rest, "clientcert=1") != NULL && !facts->has_authority)
		return why_fail(why,
		    "clientcert=1 needs a root certificate: run gaussha set ssl_ca_file=<FILE> and gaussha restart first");
	if (text_has_word("ident krb5 gss sspi pam", method) &&
	    !hba_edit_uses_method(before, method))
		return why_fail(why,
		    "not every build of openGauss has the method %s: add the first such rule with gs_guc on every node",
		    method);
	if (strcmp(method, "gss") == 0 && strstr(rule, "replication") != NULL)
		return why_fail(why,
		    "openGauss would demand Kerberos of all standbys, whatever the rule's address: choose another method");
	return true;
}

static bool
keeps_trust(const char *owner, const char *host, enum hba_locality locality,
    const char *before, const char *after, struct why *why)
{
	why_set(why,
	    "%s would no longer be trusted from the node %s, which a rebuild needs: name other users or addresses",
	    owner, host);
	return !decide_hba_trust(before, owner, host, locality) ||
	       decide_hba_trust(after, owner, host, locality);
}

bool
decide_change_rule(const struct change *change,
    const struct change_facts *facts, const char *before, const char *after,
    struct why *why)
{
	const char *owner = facts->owner;

	if (change->kind == CHANGE_ADD &&
	    !is_supported(change->items[0].value, facts, before, why))
		return false;
	for (unsigned i = 0; i < facts->nodes.n; i++) {
		const struct peer_address *peer = &facts->nodes.peers[i];

		if (!keeps_trust(owner, peer->host, facts->peer_locality[i],
			before, after, why) ||
		    !keeps_trust(owner, peer->local_host,
			facts->own_locality[i], before, after, why))
			return false;
	}
	why_set(why,
	    "GaussHA could no longer log in as %s at the unix socket: keep a rule such as \"local all %s trust\", and add it first",
	    owner, owner);
	return !hba_edit_admits_locally(before, owner) ||
	       hba_edit_admits_locally(after, owner);
}

bool
decide_change_is_in_effect(const struct change *change, const char *conf)
{
	EACH_OF (item, change->items, change->n) {
		struct conf_setting setting = { .name = item->name };

		conf_file_parse(conf, &setting, 1);
		if (setting.found ? strcmp(setting.value, item->value) != 0
				  : !item->is_default)
			return false;
	}
	return true;
}

/*
 * In an archive_command, only cp and gaussha-archive are recognised. Any other
 * command may create its directory, as the server does for archive_dest, or use
 * a directory on another host.
 */
bool
decide_change_archive(
    const struct change_item *item, char ret_directory[PATH_MAX])
{
	const char *value = item->value;

	return strcmp(item->name, "archive_command") == 0 &&
	       strpbrk(value, ";&|$`\\") == NULL &&
	       (strncmp(value, "cp ", 3) == 0 ||
		   strstr(value, "gaussha-archive %p ") != NULL) &&
	       wal_archived_directory(value, ret_directory);
}

void
decide_change_explain_unit(
    const char *cause, const char *name, const char *unit, struct why *remedy)
{
	char quoted[CONF_NAME_MAX + 16];

	snprintf(quoted, sizeof(quoted), "parameter \"%s\"", name);
	if (unit[0] == '\0' || strstr(cause, quoted) == NULL)
		return;
	if (strstr(cause, "outside the valid range") != NULL)
		why_set(remedy,
		    "choose a value in that range, which is in units of %s",
		    unit);
	else
		why_set(remedy,
		    "write a whole number with %s, in this letter case; a bare number is in units of %s",
		    strchr(unit, 'B') != NULL ? _("kB, MB or GB")
					      : _("ms, s, min, h or d"),
		    unit);
}
