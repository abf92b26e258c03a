/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status_lookup.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "gauss/lsn.h"
#include "lib/why.h"

static const struct json_value *
find_database(const struct json_value *first, const char *name)
{
	if (name[0] == '\0')
		return first == NULL || first->next != NULL ? NULL : first;
	while (
	    first != NULL && strcmp(json_read_text(first, "name"), name) != 0)
		first = first->next;
	return first;
}

const struct json_value *
status_lookup_database(
    const struct json_document *document, const char *name, struct why *why)
{
	const struct json_value *first =
	    json_read_first(document->root, "databases");
	const struct json_value *found = find_database(first, name);

	if (found != NULL)
		return found;
	if (first == NULL)
		why_set(why,
		    "the keeper knows no database yet: an agent registers it when it is started");
	else if (name[0] == '\0')
		why_set(why,
		    "there are several databases, for example %s and %s: name one",
		    json_read_text(first, "name"),
		    json_read_text(first->next, "name"));
	else
		why_set(why, "the keeper knows no database \"%s\"", name);
	return NULL;
}

const struct json_value *
status_lookup_node(const struct json_value *database, const char *name)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL && strcmp(json_read_text(node, "name"), name) != 0)
		node = node->next;
	return node;
}

const char *
status_lookup_name(const struct json_value *node, char buf[32])
{
	const char *name = json_read_text(node, "name");

	if (name[0] != '\0')
		return name;
	snprintf(buf, 32, "node %" PRId64, json_read_number(node, "id"));
	return buf;
}

const char *
status_lookup_presence(const struct json_value *node)
{
	if (status_lookup_is_heard(node))
		return "online";
	return strcmp(json_read_text(node, "presence"), "away") == 0
		   ? "offline"
		   : "not responding";
}

bool
status_lookup_is_heard(const struct json_value *node)
{
	return strcmp(json_read_text(node, "presence"), "heard") == 0;
}

bool
status_lookup_awaits_reports(const struct json_value *database)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL &&
	       strcmp(json_read_text(node, "presence"), "not heard yet") != 0)
		node = node->next;
	return node != NULL;
}

bool
status_lookup_is_primary(const struct json_value *node)
{
	const char *role = json_read_text(node, "role");

	return status_lookup_is_heard(node) &&
	       json_read_flag(node, "running") &&
	       (strcmp(role, "Primary") == 0 || strcmp(role, "Normal") == 0 ||
		   strcmp(role, "Pending") == 0);
}

const struct json_value *
status_lookup_primary(const struct json_value *database)
{
	int64_t recorded = json_read_number(
	    json_read_member(json_read_member(database, "record"), "primary"),
	    "id");
	const struct json_value *primary = NULL;

	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next)
		if (status_lookup_is_primary(node) &&
		    (primary == NULL ||
			json_read_number(node, "id") == recorded))
			primary = node;
	return primary;
}

const struct json_value *
status_lookup_standby(
    const struct json_value *primary, const struct json_value *node)
{
	const char *name = json_read_text(node, "application_name");
	const struct json_value *standby = json_read_first(primary, "standbys");

	while (standby != NULL &&
	       strcmp(json_read_text(standby, "name"), name) != 0)
		standby = standby->next;
	return name[0] == '\0' ? NULL : standby;
}

bool
status_lookup_is_synchronous(
    const struct json_value *primary, const struct json_value *node)
{
	const char *sync =
	    json_read_text(status_lookup_standby(primary, node), "sync");

	return strcmp(sync, "Sync") == 0 || strcmp(sync, "Quorum") == 0;
}

bool
status_lookup_answers(const struct json_value *node)
{
	return json_read_flag(node, "running") &&
	       json_read_flag(node, "answered") &&
	       !json_read_flag(node, "building");
}

int
status_lookup_percent(const struct json_value *node)
{
	int64_t percent = json_read_number(node, "percent");

	return json_read_flag(node, "building") && percent > 0 ? (int)percent
							       : 0;
}

bool
status_lookup_lsn(const struct json_value *node, struct lsn *ret_lsn)
{
	return node != NULL && status_lookup_is_heard(node) &&
	       lsn_parse(json_read_text(node, "lsn"), ret_lsn);
}

struct lsn
status_lookup_replayed(
    const struct json_value *primary, const struct json_value *node)
{
	struct lsn end = { 0 }, known = { 0 };

	(void)lsn_parse(
	    json_read_text(status_lookup_standby(primary, node), "replayed"),
	    &known);
	/* The node itself knows it sooner, if it has replayed everything. */
	if (json_read_flag(node, "replayed_all") &&
	    status_lookup_lsn(node, &end) && lsn_cmp(known, end) < 0)
		known = end;
	return known;
}

bool
status_lookup_lag(const struct json_value *primary,
    const struct json_value *node, int64_t *ret_bytes)
{
	struct lsn ours, theirs;

	if (node == primary || !status_lookup_lsn(node, &ours) ||
	    !status_lookup_lsn(primary, &theirs))
		return false;
	*ret_bytes =
	    theirs.bytes > ours.bytes && theirs.bytes - ours.bytes < INT64_MAX
		? (int64_t)(theirs.bytes - ours.bytes)
		: 0;
	return true;
}

bool
status_lookup_is_older(const struct json_value *node, const char *release)
{
	const char *version = json_read_text(node, "version");

	return status_lookup_is_heard(node) && version[0] != '\0' &&
	       strverscmp(version, release) < 0;
}

const char *
status_lookup_newest(const struct json_value *database)
{
	const char *newest = "";

	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next)
		if (status_lookup_is_heard(node) &&
		    strverscmp(json_read_text(node, "version"), newest) > 0)
			newest = json_read_text(node, "version");
	return newest;
}

bool
status_lookup_is_mixed(const struct json_value *database)
{
	const char *newest = status_lookup_newest(database);
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL && !status_lookup_is_older(node, newest))
		node = node->next;
	return node != NULL;
}

const char *
status_lookup_taken_out(const struct json_value *database)
{
	return json_read_text(json_read_member(database, "view"), "taken_out");
}

bool
status_lookup_follows_region(const struct json_value *database)
{
	const struct json_value *region = json_read_member(database, "region");

	return region != NULL && !json_read_flag(region, "leads");
}

const struct json_value *
status_lookup_defect(const struct json_value *node)
{
	return status_lookup_is_heard(node) ? json_read_member(node, "defect")
					    : NULL;
}

bool
status_lookup_would_start(const struct json_value *node, struct why *why)
{
	const struct json_value *defect = status_lookup_defect(node);

	if (!json_read_flag(node, "running") ||
	    !json_read_flag(defect, "prevents_start"))
		return true;
	return why_fail(why, "%s; %s", json_read_text(defect, "sentence"),
	    json_read_text(defect, "remedy"));
}
