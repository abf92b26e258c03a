/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/cib.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/cluster/xml.h"
#include "cli/tool.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "lib/run.h"
#include "lib/socket_holder.h"
#include "lib/why.h"
#include "protocol/params.h"

/*
 * Converts *tm to seconds since 1970 in this time zone: "Z", "+08:00", or ""
 * for local time.
 */
static int64_t
add_zone(struct tm *tm, const char *zone)
{
	unsigned hours, minutes = 0;
	int64_t offset;
	char sign;

	zone += strspn(zone, " ");
	if (*zone == '\0') {
		tm->tm_isdst = -1;
		return mktime(tm);
	}
	if (*zone == 'Z')
		return timegm(tm);
	if (sscanf(zone, "%c%2u:%2u", &sign, &hours, &minutes) < 2 ||
	    (sign != '+' && sign != '-'))
		return 0;
	offset = (int64_t)hours * 3600 + (int64_t)minutes * 60;
	return timegm(tm) - (sign == '+' ? offset : -offset);
}

/* Parses a time as crm_resource writes it: "2026-12-22 21:36:56Z".  Returns 0
 * for other formats. */
static int64_t
read_time(const char *text)
{
	struct tm tm = { 0 };
	const char *rest = strptime(text, "%Y-%m-%d", &tm);

	if (rest != NULL)
		rest = strptime(rest + (*rest == 'T'), "%H:%M:%S", &tm);
	return rest == NULL ? 0 : add_zone(&tm, rest);
}

/*
 * Reads the node and the expiry from a constraint's rule, where Pacemaker
 * stores them if the constraint has a lifetime.
 */
static void
read_rule(const xmlNode *rule, struct cib_leftover *leftover)
{
	for (const xmlNode *one = rule->children; one != NULL;
	     one = one->next) {
		if (xml_is(one, "expression") &&
		    xml_has(one, "attribute", "#uname") &&
		    xml_has(one, "operation", "eq"))
			xml_copy(one, "value", leftover->node,
			    sizeof(leftover->node));
		else if (xml_is(one, "date_expression") &&
			 !xml_has(rule, "boolean-op", "or"))
			xml_copy(
			    one, "end", leftover->end, sizeof(leftover->end));
	}
	leftover->end_s = read_time(leftover->end);
}

/*
 * Parses an rsc_location that "move" or "ban" has left. Returns false for one
 * that an administrator has written.
 */
static bool
read_leftover(const xmlNode *location, struct cib_leftover *ret_leftover)
{
	struct cib_leftover leftover = { 0 };

	xml_copy(location, "id", leftover.id, sizeof(leftover.id));
	if (strncmp(leftover.id, "cli-ban-", 8) != 0 &&
	    strncmp(leftover.id, "cli-prefer-", 11) != 0)
		return false;
	xml_copy(location, "rsc", leftover.what, sizeof(leftover.what));
	xml_copy(location, "node", leftover.node, sizeof(leftover.node));
	for (const xmlNode *one = location->children; one != NULL;
	     one = one->next)
		if (xml_is(one, "rule"))
			read_rule(one, &leftover);
	*ret_leftover = leftover;
	return true;
}

void
cib_leftover_drop_expired(struct cib *cib, int64_t now)
{
	unsigned n = 0;

	for (unsigned i = 0; i < cib->nleftovers; i++)
		if (cib->leftovers[i].end_s == 0 ||
		    cib->leftovers[i].end_s > now)
			cib->leftovers[n++] = cib->leftovers[i];
	cib->nleftovers = n;
}

/* Counts one more entry, or sets is_too_large if the array is full. */
static bool
reserve_entry(unsigned *n, unsigned max, struct cib *cib)
{
	if (*n == max) {
		cib->is_too_large = true;
		return false;
	}
	(*n)++;
	return true;
}

/* Accepts both names of the role: Pacemaker 2.1 renamed Master to Promoted. */
static bool
is_promoted_role(const xmlNode *node, const char *name)
{
	return xml_has(node, name, "Promoted") || xml_has(node, name, "Master");
}

static void
add_properties(const xmlNode *section, struct cib *cib)
{
	static const char set[] = "cluster_property_set";

	/* Pacemaker 3.0.2 renamed stonith-enabled, and accepts both names. */
	cib->has_new_name = xml_find_pair(section, set, "fencing-enabled",
	    cib->stonith_enabled, sizeof(cib->stonith_enabled));
	if (!cib->has_new_name)
		(void)xml_find_pair(section, set, "stonith-enabled",
		    cib->stonith_enabled, sizeof(cib->stonith_enabled));
	(void)xml_find_pair(section, set, "maintenance-mode",
	    cib->maintenance_mode, sizeof(cib->maintenance_mode));
	(void)xml_find_pair(section, set, "no-quorum-policy",
	    cib->no_quorum_policy, sizeof(cib->no_quorum_policy));
	(void)xml_find_pair(section, set, "load-threshold", cib->load_threshold,
	    sizeof(cib->load_threshold));
	(void)xml_find_pair(section, set, "transition-delay",
	    cib->transition_delay, sizeof(cib->transition_delay));
}

static void
note_operations(const xmlNode *primitive, struct cib_database *database)
{
	for (const xmlNode *set = primitive->children; set != NULL;
	     set = set->next)
		for (const xmlNode *op =
			 xml_is(set, "operations") ? set->children : NULL;
		     op != NULL; op = op->next) {
			if (!xml_is(op, "op"))
				continue;
			database->demotes_on_failure |=
			    xml_has(op, "name", "promote") &&
			    xml_has(op, "on-fail", "demote");
			if (!xml_has(op, "name", "monitor"))
				continue;
			if (is_promoted_role(op, "role"))
				database->monitors_promoted = true;
			else
				database->monitors_unpromoted = true;
		}
}

/* The group and the clone that contain a resource; NULL if there is none. */
struct parents {
	const xmlNode *clone, *group;
};

static void
note_lease(
    const xmlNode *primitive, const char *set, struct cib_database *database)
{
	char upgrade[UPGRADE_STATE_MAX];
	char value[16] = "";

	database->is_soft =
	    xml_find_pair(primitive, set, "lease", value, sizeof(value)) &&
	    strcmp(value, "soft") == 0;
	database->may_stand_alone =
	    xml_find_pair(primitive, set, "sync_least", value, sizeof(value)) &&
	    strcmp(value, "0") == 0;
	database->wants_one_standby =
	    xml_find_pair(
		primitive, set, "sync_standbys", value, sizeof(value)) &&
	    strcmp(value, "1") == 0;
	database->is_lite =
	    xml_find_pair(primitive, set, "mode", value, sizeof(value)) &&
	    strcmp(value, "lite") == 0;
	database->is_released =
	    xml_find_pair(primitive, set, "release", value, sizeof(value)) &&
	    strcmp(value, "true") == 0;
	if (xml_find_pair(primitive, set, "restored", value, sizeof(value)))
		database->restored_s = (unsigned)strtoul(value, NULL, 10);
	if (xml_find_pair(primitive, set, "upgrade", upgrade, sizeof(upgrade)))
		database->upgrade = upgrade_state_parse(upgrade);
	(void)xml_find_pair(primitive, set, "local_access",
	    database->local_access, sizeof(database->local_access));
	(void)xml_find_pair(primitive, set, "replication_access",
	    database->replication_access, sizeof(database->replication_access));
	if (database->local_access[0] == '\0')
		strcpy(database->local_access, "owner");
	if (database->replication_access[0] == '\0')
		strcpy(database->replication_access, "nodes");
	(void)xml_find_pair(primitive, set, "regions", database->regions,
	    sizeof(database->regions));
	database->allows_loss = xml_find_pair(primitive, set, "max_lag_bytes",
				    value, sizeof(value)) &&
				strtoul(value, NULL, 10) != 0;
	(void)xml_find_pair(primitive, set, "uce_detection",
	    database->uce_detection, sizeof(database->uce_detection));
	if (!xml_find_pair(primitive, set, "watchdog_device",
		database->watchdog_device, sizeof(database->watchdog_device)))
		strcpy(database->watchdog_device, "/dev/watchdog");
}

static void
note_preferences(
    const xmlNode *primitive, const char *set, struct cib_database *database)
{
	(void)xml_find_pair(primitive, set, "cascades", database->cascades,
	    sizeof(database->cascades));
	(void)xml_find_pair(primitive, set, "never_sync", database->never_sync,
	    sizeof(database->never_sync));
	(void)xml_find_pair(primitive, set, "never_promoted",
	    database->never_promoted, sizeof(database->never_promoted));
	(void)xml_find_pair(primitive, set, "promoted_last",
	    database->promoted_last, sizeof(database->promoted_last));
}

static struct cib_count
read_count(const xmlNode *primitive, const char *set, const char *name)
{
	char value[16] = "";

	(void)xml_find_pair(primitive, set, name, value, sizeof(value));
	return (struct cib_count){ value[0] != '\0',
		(unsigned)strtoul(value, NULL, 10) };
}

static void
note_replication(
    const xmlNode *primitive, const char *set, struct cib_database *database)
{
	char value[16] = "";

	database->sync_standbys = read_count(primitive, set, "sync_standbys");
	database->sync_acks = read_count(primitive, set, "sync_acks");
	database->sync_least = read_count(primitive, set, "sync_least");
	database->disk_warning = read_count(primitive, set, "disk_warning");
	database->has_sync_zones =
	    xml_find_pair(primitive, set, "sync_zones", value, sizeof(value)) &&
	    value[0] != '\0';
	database->never_rebuilds =
	    xml_find_pair(primitive, set, "rebuild", value, sizeof(value)) &&
	    strcmp(value, "never") == 0;
}

static void
note_invalid(
    const xmlNode *primitive, const char *set, struct cib_database *database)
{
	static char values[OPENGAUSS_NPARAMS][PATH_MAX];
	const char *texts[OPENGAUSS_NPARAMS] = { 0 };

	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		if (xml_find_pair(primitive, set, opengauss_params[i].name,
			values[i], sizeof(values[i])))
			texts[i] = values[i];
	database->invalid = params_find_invalid(texts, &database->error);
}

static bool
is_disabled(const xmlNode *resource)
{
	char role[16];

	return resource != NULL &&
	       xml_find_pair(resource, "meta_attributes", "target-role", role,
		   sizeof(role)) &&
	       strcasecmp(role, "Stopped") == 0;
}

static void
add_database(const xmlNode *primitive, struct parents parents, struct cib *cib)
{
	struct cib_database *database = &cib->databases[cib->ndatabases];
	static const char set[] = "instance_attributes";
	char promotable[8] = "";

	if (!reserve_entry(&cib->ndatabases, CIB_THINGS_MAX, cib))
		return;
	memset(database, 0, sizeof(*database));
	xml_copy(primitive, "id", database->name, sizeof(database->name));
	(void)xml_find_pair(primitive, set, "datadir", database->datadir,
	    sizeof(database->datadir));
	if (!xml_find_pair(primitive, set, "gausshome", database->gausshome,
		sizeof(database->gausshome)))
		strcpy(database->gausshome, "/opt/openGauss");
	note_lease(primitive, set, database);
	note_preferences(primitive, set, database);
	note_replication(primitive, set, database);
	note_invalid(primitive, set, database);
	note_operations(primitive, database);
	database->is_disabled =
	    is_disabled(primitive) || is_disabled(parents.clone);
	if (parents.clone == NULL)
		return;
	xml_copy(parents.clone, "id", database->clone, sizeof(database->clone));
	(void)xml_find_pair(parents.clone, "meta_attributes", "promotable",
	    promotable, sizeof(promotable));
	(void)xml_find_pair(parents.clone, "meta_attributes", "clone-max",
	    database->clone_max, sizeof(database->clone_max));
	database->is_promotable =
	    strcmp(promotable, "true") == 0 || xml_is(parents.clone, "master");
}

static void
add_vip(const xmlNode *primitive, struct parents parents, struct cib *cib)
{
	struct cib_vip *vip = &cib->vips[cib->nvips];

	if (!reserve_entry(&cib->nvips, CIB_THINGS_MAX, cib))
		return;
	memset(vip, 0, sizeof(*vip));
	xml_copy(primitive, "id", vip->name, sizeof(vip->name));
	xml_copy(parents.group != NULL ? parents.group : primitive, "id",
	    vip->whole, sizeof(vip->whole));
	(void)xml_find_pair(
	    primitive, "instance_attributes", "ip", vip->ip, sizeof(vip->ip));
	vip->is_disabled = is_disabled(primitive);
}

static void
add_primitive(const xmlNode *primitive, struct parents parents, struct cib *cib)
{
	if (xml_has(primitive, "class", "stonith"))
		cib->nstonith++;
	else if (!xml_has(primitive, "provider", "gaussha"))
		return;
	else if (xml_has(primitive, "type", "opengauss"))
		add_database(primitive, parents, cib);
	else if (xml_has(primitive, "type", "vip"))
		add_vip(primitive, parents, cib);
}

/*
 * Adds the resources below this element. It recurses, because a clone can
 * contain a group, and both contain primitives.
 */
static void
add_resources(const xmlNode *of, struct parents parents, struct cib *cib)
{
	for (const xmlNode *one = of->children; one != NULL; one = one->next) {
		struct parents inner = parents;

		if (xml_is(one, "primitive")) {
			add_primitive(one, parents, cib);
			continue;
		}
		if (xml_is(one, "group"))
			inner.group = one;
		else if (xml_is(one, "clone") || xml_is(one, "master"))
			inner.clone = one;
		else
			continue;
		add_resources(one, inner, cib);
	}
}

static bool
is_infinite(const xmlNode *node, const char *name)
{
	return xml_has(node, name, "INFINITY") ||
	       xml_has(node, name, "+INFINITY");
}

static void
add_bond(const xmlNode *node, bool is_order, struct cib *cib)
{
	struct cib_bond *bond = &cib->bonds[cib->nbonds];

	if (!reserve_entry(&cib->nbonds, CIB_BONDS_MAX, cib))
		return;
	memset(bond, 0, sizeof(*bond));
	bond->is_order = is_order;
	xml_copy(
	    node, is_order ? "then" : "rsc", bond->what, sizeof(bond->what));
	xml_copy(node, is_order ? "first" : "with-rsc", bond->with,
	    sizeof(bond->with));
	bond->is_promoted = is_order ? xml_has(node, "first-action", "promote")
				     : is_promoted_role(node, "with-rsc-role");
	if (is_order)
		bond->is_mandatory =
		    xml_has(node, "kind", "Mandatory") ||
		    is_infinite(node, "score") ||
		    (xml_has(node, "kind", "") && xml_has(node, "score", ""));
	else
		bond->is_mandatory = is_infinite(node, "score");
}

static void
add_leftover(const xmlNode *node, struct cib *cib)
{
	struct cib_leftover leftover;

	if (read_leftover(node, &leftover) &&
	    reserve_entry(&cib->nleftovers, CIB_THINGS_MAX, cib))
		cib->leftovers[cib->nleftovers - 1] = leftover;
}

static void
add_constraints(const xmlNode *section, struct cib *cib)
{
	for (const xmlNode *one = section->children; one != NULL;
	     one = one->next) {
		if (xml_is(one, "rsc_colocation"))
			add_bond(one, false, cib);
		else if (xml_is(one, "rsc_order"))
			add_bond(one, true, cib);
		else if (xml_is(one, "rsc_location"))
			add_leftover(one, cib);
	}
}

static void
add_section(const xmlNode *section, struct cib *cib)
{
	if (xml_is(section, "crm_config"))
		add_properties(section, cib);
	else if (xml_is(section, "resources"))
		add_resources(section, (struct parents){ NULL }, cib);
	else if (xml_is(section, "constraints"))
		add_constraints(section, cib);
	else if (xml_is(section, "cib") || xml_is(section, "configuration"))
		for (const xmlNode *child = section->children; child != NULL;
		     child = child->next)
			add_section(child, cib);
}

bool
cib_add(const char *xml, size_t n, struct cib *cib, struct why *why)
{
	xmlDoc *document = xml_read(xml, n, why);

	if (document == NULL)
		return false;
	add_section(xmlDocGetRootElement(document), cib);
	xmlFreeDoc(document);
	return true;
}

bool
cib_has_open_upgrade(
    const struct cib *cib, const char *database, struct why *why)
{
	for (unsigned i = 0; i < cib->ndatabases; i++) {
		const struct cib_database *one = &cib->databases[i];

		if (!upgrade_state_is_open(one->upgrade) ||
		    (database[0] != '\0' && strcmp(database, one->name) != 0))
			continue;
		why_set(why,
		    "an upgrade of openGauss is open for %s: end it first, with gaussha upgrade --commit or --undo",
		    one->name);
		return true;
	}
	return false;
}

bool
cib_has_valid(
    const struct cib_database *resource, uint64_t params, struct why *why)
{
	if ((resource->invalid & params) == 0)
		return true;
	return why_fail(why,
	    "%s has an invalid parameter (%.300s): correct it first, with pcs resource update %s",
	    resource->name, resource->error.text, resource->name);
}

bool
cib_is_asynchronous(const struct cib_database *resource)
{
	return resource->sync_acks.is_set && resource->sync_acks.value == 0;
}

const struct cib_database *
cib_find_database(const struct cib *cib, const char *name, struct why *why)
{
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, name) == 0)
			return &cib->databases[i];
	why_set(why, "Pacemaker has no resource %.64s", name);
	return NULL;
}

#define SECTION_MAX (4 * 1024 * 1024)

/* Exit status of Pacemaker's tools if they reach no daemon: CRM_EX_DISCONNECT,
 * since 2.0. */
#define STATUS_DISCONNECT 102

bool
cib_query(const char *section, struct moment deadline,
    struct cib_answer *ret_answer, struct why *why)
{
	const char *const argv[] = { "cibadmin", "--query", "--scope", section,
		NULL };
	static char text[SECTION_MAX];
	static struct run tool;

	bool ok = tool_run_into(argv, deadline, &tool, text, sizeof(text), why);

	*ret_answer = (struct cib_answer){ text, tool.noutput, tool.timed_out };
	/* If Pacemaker's sockets are absent, the tool is not started and has no
	 * exit status; see lib/socket_holder.h. */
	if (!ok && (tool.exit_status == STATUS_DISCONNECT ||
		       strcmp(why->text, TOOL_SOCKETS_STOPPED) == 0))
		why_set(why, CIB_QUERY_STOPPED);
	return ok;
}

static bool
query_section(const char *section, struct cib *cib, struct why *why)
{
	struct cib_answer answer;

	return cib_query(section, moment_after(moment_now(), TOOL_MS), &answer,
		   why) &&
	       cib_add(answer.text, answer.size, cib, why);
}

bool
cib_query_resources(struct cib *cib, struct why *why)
{
	return query_section("resources", cib, why);
}

bool
cib_query_constraints(struct cib *cib, struct why *why)
{
	return query_section("constraints", cib, why);
}

static bool
vip_follows(const struct cib *cib, const struct cib_vip *vip,
    const struct cib_database *resource)
{
	for (unsigned i = 0; i < cib->nbonds; i++)
		if ((strcmp(cib->bonds[i].what, vip->whole) == 0 ||
			strcmp(cib->bonds[i].what, vip->name) == 0) &&
		    strcmp(cib->bonds[i].with, resource->clone) == 0)
			return true;
	return false;
}

bool
cib_vip_may_serve(const struct cib *cib, const struct cib_vip *vip,
    const struct cib_database *resource)
{
	if (vip_follows(cib, vip, resource))
		return true;
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (vip_follows(cib, vip, &cib->databases[i]))
			return false;
	return true;
}

const struct cib_database *
cib_query_database(const char *name, struct cib *cib, struct why *why)
{
	if (!cib_query_resources(cib, why))
		return NULL;
	return cib_find_database(cib, name, why);
}

bool
cib_open_instance(const struct cib_database *resource,
    struct instance *ret_instance, struct why *ret_problem)
{
	return instance_open_leniently(resource->datadir, resource->gausshome,
		   0, last_run_uid(resource->name, resource->datadir),
		   ret_instance, ret_problem) == OCF_SUCCESS;
}

bool
cib_database_has_run(const struct cib_database *resource)
{
	return last_run_uid(resource->name, resource->datadir) != 0;
}
