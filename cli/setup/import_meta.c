/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_meta.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "lib/fnv1a.h"

#define CLUSTER "gaussha"

static bool
append_text(char *to, const char *text)
{
	if (strlen(to) + strlen(text) >= CONNINFO_MAX)
		return false;
	strcat(to, text);
	return true;
}

/* Quotes values that libpq could misinterpret. */
static bool
append_value(char *to, const char *value)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyz"
				    "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
				    "-_.:/,";
	bool ok;

	if (strspn(value, plain) == strlen(value))
		return append_text(to, value);
	ok = append_text(to, "'");
	for (; ok && *value != '\0'; value++) {
		const char one[] = { *value, '\0' };

		if (*value == '\'' || *value == '\\')
			ok = append_text(to, "\\");
		ok = ok && append_text(to, one);
	}
	return ok && append_text(to, "'");
}

bool
import_meta_conninfo(
    const struct node_conf *conf, char ret_conninfo[CONNINFO_MAX])
{
	static const struct {
		const char *name, *key;
	} rows[] = {
		{ "host", "host=" },
		{ "port", " port=" },
		{ "db", " dbname=" },
		{ "user", " user=" },
	};

	ret_conninfo[0] = '\0';
	if (node_conf_value(conf, "meta", "host")[0] == '\0')
		return true;
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		const char *value = node_conf_value(conf, "meta", rows[i].name);

		if (value[0] != '\0' &&
		    (!append_text(ret_conninfo, rows[i].key) ||
			!append_value(ret_conninfo, value)))
			return false;
	}
	return true;
}

static bool
is_plain(char c)
{
	return c != '\0' && strchr("abcdefghijklmnopqrstuvwxyz"
				   "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_",
				c) != NULL;
}

/* Writes the plain characters of a name and a hash of all of it. */
static void
shorten_name(const char *name, char ret_cluster[IMPORT_CLUSTER_MAX])
{
	char stem[IMPORT_CLUSTER_MAX - 9];
	size_t n = 0;

	for (const char *c = name; *c != '\0' && n + 1 < sizeof(stem); c++)
		if (is_plain(*c) && (n > 0 || *c != '-'))
			stem[n++] = *c;
	stem[n] = '\0';
	snprintf(ret_cluster, IMPORT_CLUSTER_MAX, "%s-%08x",
	    n == 0 ? CLUSTER : stem, fnv1a(name));
}

void
import_meta_cluster(
    const struct node_conf *conf, char ret_cluster[IMPORT_CLUSTER_MAX])
{
	const char *name = node_conf_value(conf, "meta", "ha_name");
	bool is_lost = strlen(name) >= IMPORT_CLUSTER_MAX || name[0] == '-';

	for (const char *c = name; *c != '\0'; c++)
		is_lost |= (unsigned char)*c >= 0x80;
	if (is_lost) {
		shorten_name(name, ret_cluster);
		return;
	}
	strcpy(ret_cluster, name[0] == '\0' ? CLUSTER : name);
	for (char *c = ret_cluster; *c != '\0'; c++)
		if (!is_plain(*c))
			*c = '_';
}
