/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/status_lookup.h"

#include <inttypes.h>
#include <stdio.h>

#include "gauss/lsn.h"
#include "lib/why.h"

const struct status_database *
status_lookup_database(
    const struct keeper_status *status, const char *name, struct why *why)
{
	const struct status_database *first = status->databases;

	EACH_ELEMENT (database, first)
		if (name[0] == '\0' ? first->next == NULL
				    : strcmp(database->name, name) == 0)
			return database;
	if (first == NULL)
		why_set(why,
		    "the keeper knows no database yet: an agent registers it when it is started");
	else if (name[0] == '\0')
		why_set(why,
		    "there are several databases, for example %s and %s: name one",
		    first->name, first->next->name);
	else
		why_set(why, "the keeper knows no database \"%s\"", name);
	return NULL;
}

const struct status_node *
status_lookup_node(const struct status_database *database, const char *name)
{
	/* A node that has not reported yet has an empty name. A search for ""
	 * must not find it. */
	if (database == NULL || name[0] == '\0')
		return NULL;
	EACH_ELEMENT (node, database->nodes)
		if (strcmp(node->name, name) == 0)
			return node;
	return NULL;
}

const struct status_node *
status_lookup_node_by_id(const struct status_database *database, int64_t id)
{
	EACH_ELEMENT (node, database->nodes)
		if (node->id == id)
			return node;
	return NULL;
}

static const char *
name_or_id(const char *name, int64_t id, char buf[32])
{
	if (name[0] != '\0')
		return name;
	snprintf(buf, 32, _("node %" PRId64), id);
	return buf;
}

const char *
status_lookup_name(const struct status_node *node, char buf[32])
{
	return name_or_id(node->name, node->id, buf);
}

const char *
status_lookup_member_name(const struct status_member *member, char buf[32])
{
	return name_or_id(member->name, member->id, buf);
}

const char *
status_lookup_presence(const struct status_node *node)
{
	if (status_lookup_is_online(node))
		return "online";
	return strcmp(node->presence, "away") == 0 ? "offline"
						   : _("not responding");
}

bool
status_lookup_runs(const struct status_node *node)
{
	return status_lookup_is_online(node) && node->running;
}

bool
status_lookup_awaits_reports(const struct status_database *database)
{
	EACH_ELEMENT (node, database->nodes)
		if (strcmp(node->presence, "not heard yet") == 0)
			return true;
	return false;
}

bool
status_lookup_is_primary(const struct status_node *node)
{
	return status_lookup_runs(node) &&
	       (strcmp(node->role, "Primary") == 0 ||
		   strcmp(node->role, "Normal") == 0 ||
		   strcmp(node->role, "Pending") == 0);
}

const struct status_node *
status_lookup_primary(const struct status_database *database)
{
	const struct status_node *primary = NULL;

	if (database == NULL)
		return NULL;
	EACH_ELEMENT (node, database->nodes)
		if (status_lookup_is_primary(node) &&
		    (primary == NULL ||
			node->id == database->record.primary.id))
			primary = node;
	return primary;
}

const char *
status_lookup_primary_name(const struct status_database *database)
{
	const struct status_node *primary = status_lookup_primary(database);

	return primary == NULL ? "" : primary->name;
}

const struct status_standby *
status_lookup_standby(
    const struct status_node *primary, const struct status_node *node)
{
	if (primary == NULL || node == NULL ||
	    node->application_name[0] == '\0')
		return NULL;
	EACH_ELEMENT (standby, primary->standbys)
		if (strcmp(standby->name, node->application_name) == 0)
			return standby;
	return NULL;
}

bool
status_lookup_is_synchronous(
    const struct status_node *primary, const struct status_node *node)
{
	const struct status_standby *standby =
	    status_lookup_standby(primary, node);

	return standby != NULL && (strcmp(standby->sync, "Sync") == 0 ||
				      strcmp(standby->sync, "Quorum") == 0);
}

bool
status_lookup_answers(const struct status_node *node)
{
	return node != NULL && node->running && node->answered &&
	       !node->building;
}

int
status_lookup_percent(const struct status_node *node)
{
	return node != NULL && node->building && node->percent > 0
		   ? (int)node->percent
		   : 0;
}

bool
status_lookup_lsn(const struct status_node *node, struct lsn *ret_lsn)
{
	return status_lookup_is_online(node) && lsn_parse(node->lsn, ret_lsn);
}

struct lsn
status_lookup_replayed(
    const struct status_node *primary, const struct status_node *node)
{
	const struct status_standby *standby =
	    status_lookup_standby(primary, node);
	struct lsn end = { 0 }, known = { 0 };

	if (standby != NULL)
		(void)lsn_parse(standby->replayed, &known);
	/*
	 * If the standby has replayed all its WAL, the position that the
	 * standby reports may be newer than the one that the primary reports
	 * for it.
	 */
	if (status_lookup_lsn(node, &end) && node->replayed_all &&
	    lsn_cmp(known, end) < 0)
		known = end;
	return known;
}

bool
status_lookup_lag(const struct status_node *primary,
    const struct status_node *node, int64_t *ret_bytes)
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
status_lookup_is_older(const struct status_node *node, const char *release)
{
	return status_lookup_is_online(node) && node->version[0] != '\0' &&
	       strverscmp(node->version, release) < 0;
}

const char *
status_lookup_newest(const struct status_database *database)
{
	const char *newest = "";

	EACH_ELEMENT (node, database->nodes)
		if (status_lookup_is_online(node) &&
		    strverscmp(node->version, newest) > 0)
			newest = node->version;
	return newest;
}

bool
status_lookup_is_mixed(const struct status_database *database)
{
	EACH_ELEMENT (node, database->nodes)
		if (status_lookup_is_older(
			node, status_lookup_newest(database)))
			return true;
	return false;
}

bool
status_lookup_follows_region(const struct status_database *database)
{
	return database->has.region && !database->region.leads;
}

const struct status_defect *
status_lookup_defect(const struct status_node *node)
{
	return status_lookup_is_online(node) && node->has.defect ? &node->defect
								 : NULL;
}

bool
status_lookup_would_start(const struct status_node *node, struct why *why)
{
	const struct status_defect *defect = status_lookup_defect(node);

	if (defect == NULL || !node->running || !defect->prevents_start)
		return true;
	return why_fail(why, "%s; %s", defect->sentence, defect->remedy);
}

bool
status_lookup_rule_has(const struct status_rule *rule, const char *node)
{
	EACH_ELEMENT (group, rule->groups)
		EACH_ELEMENT (at, group->of)
			if (strcmp(at->name, node) == 0)
				return true;
	return false;
}

bool
status_lookup_has_finding(const struct status_database *database,
    enum finding_id id, const char *node)
{
	EACH_ELEMENT (finding, database->findings)
		if (strcmp(finding->id, finding_kind(id)->id) == 0 &&
		    (node == NULL || strcmp(finding->node, node) == 0))
			return true;
	return false;
}
