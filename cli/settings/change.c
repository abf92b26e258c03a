/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/change.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/settings/hba_edit.h"
#include "gauss/files/conf_text.h"
#include "gauss/files/hba.h"
#include "lib/why.h"
#include "lib/word_list.h"

/* openGauss's tools handle lines of at most 1024 bytes. */
#define LINE_BYTES_MAX 1000
#define RULE_EXAMPLE   "\"host all app 10.0.5.0/24 sha256\""

static const char *const verbs[] = {
	[CHANGE_SET] = "set",
	[CHANGE_ADD] = "add",
	[CHANGE_REMOVE] = "remove",
};

/* Removes single quotes around a value, as gs_guc does.  Blanks at the end
 * stay, as in a log_line_prefix, unless blanks or quotes surround the value. */
static bool
parse_value(const char *text, char ret_value[CONF_VALUE_MAX])
{
	const char *end = strchr(text, '\0');
	bool is_quoted, is_padded = *text == ' ' || *text == '\'';

	text += strspn(text, " ");
	while (is_padded && end > text && end[-1] == ' ')
		end--;
	is_quoted = *text == '\'';
	if (is_quoted && (++text == end || *--end != '\''))
		return false;
	/* Typographic quotes come from a word processor. */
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
	    n == 0 || !isalpha((unsigned char)item->name[0])) {
		why_set(why,
		    "\"%.200s\" is not NAME=VALUE: write work_mem=64MB, and put a value with blanks in quotes",
		    text);
		return false;
	}
	for (char *at = item->name; *at != '\0'; at++)
		*at = (char)tolower((unsigned char)*at);
	if (!parse_value(text + n, item->value)) {
		why_set(why,
		    "the value of %s has unmatched or typographic quotes: write \"%s='VALUE'\"",
		    item->name, item->name);
		return false;
	}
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

	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++)
		if (strncmp(option, options[i].prefix,
			strlen(options[i].prefix)) == 0)
			return word_list_has(options[i].methods, method);
	return strcmp(type, "hostssl") == 0 &&
	       (strcmp(option, "clientcert=1") == 0 ||
		   (strcmp(option, "clientcert=0") == 0 &&
		       strcmp(method, "cert") != 0));
}

/* Checks what hba_method() leaves to the server. */
static bool
is_addable(const char *rule, const char *from_method, struct why *why)
{
	char type[16] = "", copy[HBA_EDIT_RULE_MAX], *rest;
	const char *method = strtok_r(strcpy(copy, from_method), " ,", &rest),
		   *option;

	(void)sscanf(rule, "%15s", type);
	if (strstr(rule, " @") != NULL || strstr(rule, ",@") != NULL ||
	    strchr(method, '"') != NULL || strcmp(method, "ldap") == 0) {
		why_set(why,
		    "a rule with an @file, a quoted method or LDAP cannot be checked: add it with gs_guc on every node");
		return false;
	}
	if (!word_list_has("host hostssl hostnossl", type) &&
	    (strcmp(type, "local") != 0 || word_list_has("gss krb5", method))) {
		why_set(why,
		    "openGauss rejects the method %s for \"%s\": begin the rule with host",
		    method, type);
		return false;
	}
	while ((option = strtok_r(NULL, " ,", &rest)) != NULL)
		if (!is_option_valid(type, method, option)) {
			why_set(why,
			    "openGauss rejects \"%.100s\" after the method %s in a %s rule: leave it out",
			    option, method, type);
			return false;
		}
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
	why_set(why,
	    "the rule \"%.200s\" is invalid, because %.100s: write it like " RULE_EXAMPLE,
	    ret_rule,
	    hba_method(whole, NULL) != NULL && !hba_covers(ret_rule, ret_rule)
		? "a column is missing"
		: error.text);
	return false;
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

	if (change->n == (change->kind == CHANGE_SET ? CHANGE_ITEMS_MAX : 1)) {
		why_set(why,
		    "the change is too large: split it into several commands");
		return false;
	}
	if (!is_one_line(operand)) {
		why_set(why,
		    "a setting or rule must be one line of at most %d bytes, without control characters",
		    LINE_BYTES_MAX);
		return false;
	}
	if (change->kind == CHANGE_SET
		? !parse_setting(operand, &item, why)
		: !parse_rule(operand, change->kind, item.value, why))
		return false;
	for (unsigned i = 0; i < change->n; i++)
		if (strcmp(change->items[i].name, item.name) == 0) {
			why_set(why,
			    "%s is given twice: keep one of the values",
			    item.name);
			return false;
		}
	change->items[change->n++] = item;
	return true;
}

void
change_operand(
    const struct change_item *item, char ret_operand[CHANGE_OPERAND_MAX])
{
	char *out = ret_operand, parsed[CONF_VALUE_MAX];

	if (item->name[0] != '\0')
		out = stpcpy(stpcpy(out, item->name), "=");
	strcpy(out, item->value);
	if (item->name[0] == '\0' || (parse_value(item->value, parsed) &&
					 strcmp(parsed, item->value) == 0))
		return;
	*out++ = '\'';
	for (const char *at = item->value; *at != '\0'; at++) {
		if (*at == '\'')
			*out++ = *at;
		*out++ = *at;
	}
	strcpy(out, "'");
}

bool
change_format(const struct change *change, char ret_text[CHANGE_TEXT_MAX])
{
	char operand[CHANGE_OPERAND_MAX], *out = ret_text;

	*out = '\0';
	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];

		change_operand(item, operand);
		if ((size_t)(out - ret_text) + 3 * strlen(operand) + 32 >
		    CHANGE_TEXT_MAX)
			return false;
		out += sprintf(out, "%s %08x %08x ", verbs[change->kind],
		    item->previous, item->position);
		for (const unsigned char *at = (unsigned char *)operand;
		     *at != '\0'; at++)
			if (*at < ' ' || *at > '~' ||
			    strchr("%;\"<>&\\", *at) != NULL)
				out += sprintf(out, "%%%02X", *at);
			else
				*out++ = (char)*at;
		out = stpcpy(out, ";");
	}
	return true;
}

/* Returns the text after the operand's semicolon, or NULL. */
static const char *
decode_operand(const char *text, char ret_operand[CHANGE_OPERAND_MAX])
{
	for (size_t n = 0; *text != '\0' && n < CHANGE_OPERAND_MAX; n++) {
		ret_operand[n] = *text++;
		if (ret_operand[n] == ';') {
			ret_operand[n] = '\0';
			return text;
		}
		if (ret_operand[n] != '%')
			continue;
		if (strspn(text, "0123456789ABCDEF") < 2)
			break;
		ret_operand[n] =
		    (char)strtoul((char[]){ text[0], text[1], '\0' }, NULL, 16);
		text += 2;
	}
	return NULL;
}

bool
change_parse(const char *text, struct change *ret_change, struct why *why)
{
	char verb[8], operand[CHANGE_OPERAND_MAX];
	uint32_t previous, position;
	int n;

	ret_change->n = 0;
	ret_change->kind = text[0] == 'a'   ? CHANGE_ADD
			   : text[0] == 'r' ? CHANGE_REMOVE
					    : CHANGE_SET;
	while (*text != '\0') {
		why_set(why,
		    "the change is damaged, or of a later release of GaussHA");
		if (sscanf(text, "%7s %8x %8x %n", verb, &previous, &position,
			&n) != 3 ||
		    strcmp(verb, verbs[ret_change->kind]) != 0)
			return false;
		text = decode_operand(text + n, operand);
		if (text == NULL || !change_add(ret_change, operand, why))
			return false;
		ret_change->items[ret_change->n - 1].previous = previous;
		ret_change->items[ret_change->n - 1].position = position;
	}
	return true;
}

const char *
change_file(const struct change *change)
{
	return change->kind == CHANGE_SET ? "postgresql.conf" : "pg_hba.conf";
}
