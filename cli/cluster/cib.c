/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/cib.h"

#include <stdlib.h>
#include <string.h>

#include "cli/tool.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "lib/array.h"
#include "lib/run.h"
#include "lib/text.h"
#include "ocf/xpath.h"
#include "protocol/params.h"
#include "protocol/properties.h"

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
is_promoted_role(const struct xpath_element *node, const char *name)
{
	return xpath_has(node, name, "Promoted") ||
	       xpath_has(node, name, "Master");
}

/* Skips an empty property, which the keeper also treats as not set. */
static void
add_acceptances(const struct xpath_element *section, struct cib *cib)
{
	cib->naccepted = 0;
	XPATH_EACH (pair, section,
	    "cluster_property_set/nvpair[starts-with(@name,'" FINDING_ACCEPTED_PREFIX
	    "') and @value!='']") {
		struct cib_acceptance *one = &cib->accepted[cib->naccepted];

		if (cib->naccepted == CIB_ACCEPTED_MAX)
			continue;
		TEXT_COPY(one->id, xpath_attribute(pair, "name") +
				       strlen(FINDING_ACCEPTED_PREFIX));
		TEXT_COPY(one->origin, xpath_attribute(pair, "value"));
		cib->naccepted++;
	}
}

static void
add_properties(const struct xpath_element *section, struct cib *cib)
{
	static const char set[] = "cluster_property_set";
	/* Pacemaker 3.0.2 renamed stonith-enabled, and accepts both names. */
	const char *fencing = xpath_pair(section, set, "fencing-enabled", NULL);

	add_acceptances(section, cib);
	cib->has_new_name = fencing != NULL;
	TEXT_COPY(cib->stonith_enabled,
	    fencing != NULL ? fencing
			    : xpath_pair(section, set, "stonith-enabled", ""));
	TEXT_COPY(cib->maintenance_mode,
	    xpath_pair(section, set, "maintenance-mode", ""));
	TEXT_COPY(cib->no_quorum_policy,
	    xpath_pair(section, set, "no-quorum-policy", ""));
	TEXT_COPY(
	    cib->name, xpath_pair(section, set, PROPERTY_NAME_CLUSTER, ""));
	TEXT_COPY(cib->load_threshold,
	    xpath_pair(section, set, "load-threshold", ""));
	TEXT_COPY(cib->transition_delay,
	    xpath_pair(section, set, "transition-delay", ""));
}

static const char *
parameter(const struct xpath_element *primitive, const char *name,
    const char *fallback)
{
	return xpath_pair(primitive, "instance_attributes", name, fallback);
}

static bool
is_set_to(
    const struct xpath_element *primitive, const char *name, const char *value)
{
	return strcmp(parameter(primitive, name, ""), value) == 0;
}

static struct cib_count
read_count(const struct xpath_element *primitive, const char *name)
{
	const char *value = parameter(primitive, name, "");

	return (struct cib_count){ value[0] != '\0',
		(unsigned)strtoul(value, NULL, 10) };
}

/* Copies the parameter to the member of the same name. */
#define NOTE(name, fallback)                                                   \
	TEXT_COPY(database->name, parameter(primitive, #name, fallback))

static void
note_parameters(
    const struct xpath_element *primitive, struct cib_database *database)
{
	const char *upgrade = parameter(primitive, "upgrade", NULL);

	NOTE(datadir, "");
	NOTE(gausshome, "/opt/openGauss");
	NOTE(local_access, "");
	NOTE(replication_access, "");
	NOTE(regions, "");
	NOTE(uce_detection, "");
	NOTE(watchdog_device, "/dev/watchdog");
	NOTE(cascades, "");
	NOTE(never_sync, "");
	NOTE(never_promoted, "");
	NOTE(promoted_last, "");
	if (database->local_access[0] == '\0')
		strcpy(database->local_access, "owner");
	if (database->replication_access[0] == '\0')
		strcpy(database->replication_access, "nodes");
	if (upgrade != NULL)
		database->upgrade = upgrade_state_parse(upgrade);
	database->is_soft = is_set_to(primitive, "lease", "soft");
	database->may_stand_alone = is_set_to(primitive, "sync_least", "0");
	database->wants_one_standby =
	    is_set_to(primitive, "sync_standbys", "1");
	database->is_lite = is_set_to(primitive, "mode", "lite");
	database->is_released = is_set_to(primitive, "release", "true");
	database->has_sync_zones = !is_set_to(primitive, "sync_zones", "");
	database->never_rebuilds = is_set_to(primitive, "rebuild", "never");
	database->restored_s = read_count(primitive, "restored").value;
	database->allows_loss =
	    strtoul(parameter(primitive, "max_lag_bytes", ""), NULL, 10) != 0;
	database->sync_standbys = read_count(primitive, "sync_standbys");
	database->sync_acks = read_count(primitive, "sync_acks");
	database->sync_least = read_count(primitive, "sync_least");
	database->disk_warning = read_count(primitive, "disk_warning");
}

static bool
is_disabled(const struct xpath_element *resource)
{
	return strcasecmp(
		   xpath_pair(resource, "meta_attributes", "target-role", ""),
		   "Stopped") == 0;
}

/* Blames the last parameter whose default would remove the error. If there is
 * none, a required parameter is missing, and the first invalid one is named. */
void
cib_find_invalid(const char *texts[], struct cib_database *database)
{
	database->invalid = params_find_invalid(texts, &database->error);
	database->culprit = NULL;
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++) {
		const char *text = texts[i];
		struct why rest;

		if ((database->invalid >> i & 1) == 0)
			continue;
		texts[i] = NULL;
		(void)params_find_invalid(texts, &rest);
		texts[i] = text;
		if (database->culprit == NULL ||
		    strcmp(rest.text, database->error.text) != 0)
			database->culprit = opengauss_params[i].name;
	}
}

static void
add_database(const struct xpath_element *primitive, struct cib *cib)
{
	struct cib_database *database = &cib->databases[cib->ndatabases];
	const struct xpath_element *clone =
	    xpath_first(primitive, "ancestor::clone | ancestor::master");
	const char *texts[OPENGAUSS_NPARAMS];

	if (!reserve_entry(&cib->ndatabases, CIB_THINGS_MAX, cib))
		return;
	memset(database, 0, sizeof(*database));
	TEXT_COPY(database->name, xpath_attribute(primitive, "id"));
	note_parameters(primitive, database);
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		texts[i] = parameter(primitive, opengauss_params[i].name, NULL);
	cib_find_invalid(texts, database);
	database->demotes_on_failure = xpath_exists(
	    primitive, "operations/op[@name='promote' and @on-fail='demote']");
	XPATH_EACH (op, primitive, "operations/op[@name='monitor']") {
		database->monitors_promoted |= is_promoted_role(op, "role");
		database->monitors_unpromoted |= !is_promoted_role(op, "role");
	}
	database->is_disabled = is_disabled(primitive) || is_disabled(clone);
	TEXT_COPY(database->clone, xpath_attribute(clone, "id"));
	TEXT_COPY(database->clone_max,
	    xpath_pair(clone, "meta_attributes", "clone-max", ""));
	database->is_promotable =
	    xpath_exists(clone, "self::master") ||
	    strcmp(xpath_pair(clone, "meta_attributes", "promotable", ""),
		"true") == 0;
}

static void
add_vip(const struct xpath_element *primitive, struct cib *cib)
{
	struct cib_vip *vip = &cib->vips[cib->nvips];

	if (!reserve_entry(&cib->nvips, CIB_THINGS_MAX, cib))
		return;
	memset(vip, 0, sizeof(*vip));
	TEXT_COPY(vip->name, xpath_attribute(primitive, "id"));
	TEXT_COPY(vip->whole,
	    xpath_attribute(xpath_first(primitive, "parent::group | ."), "id"));
	TEXT_COPY(vip->ip, parameter(primitive, "ip", ""));
	TEXT_COPY(vip->netmask, parameter(primitive, "cidr_netmask", ""));
	vip->is_disabled = is_disabled(primitive);
}

static bool
is_infinite(const struct xpath_element *node, const char *name)
{
	return xpath_has(node, name, "INFINITY") ||
	       xpath_has(node, name, "+INFINITY");
}

static void
add_bond(const struct xpath_element *node, bool is_order, struct cib *cib)
{
	struct cib_bond *bond = &cib->bonds[cib->nbonds];

	if (!reserve_entry(&cib->nbonds, CIB_BONDS_MAX, cib))
		return;
	memset(bond, 0, sizeof(*bond));
	bond->is_order = is_order;
	TEXT_COPY(bond->what, xpath_attribute(node, is_order ? "then" : "rsc"));
	TEXT_COPY(
	    bond->with, xpath_attribute(node, is_order ? "first" : "with-rsc"));
	bond->is_promoted = is_order
				? xpath_has(node, "first-action", "promote")
				: is_promoted_role(node, "with-rsc-role");
	if (is_order)
		bond->is_mandatory = xpath_has(node, "kind", "Mandatory") ||
				     is_infinite(node, "score") ||
				     (xpath_has(node, "kind", "") &&
					 xpath_has(node, "score", ""));
	else
		bond->is_mandatory = is_infinite(node, "score");
}

/* The location constraints that "move" and "ban" leave. */
#define LEFTOVERS                                                              \
	"//constraints/rsc_location[starts-with(@id,'cli-ban-') or starts-with(@id,'cli-prefer-')]"

/* If the constraint has a lifetime, its node and its expiry are in a rule. */
static void
add_leftover(const struct xpath_element *location, struct cib *cib)
{
	struct cib_leftover *leftover = &cib->leftovers[cib->nleftovers];

	if (!reserve_entry(&cib->nleftovers, CIB_THINGS_MAX, cib))
		return;
	memset(leftover, 0, sizeof(*leftover));
	TEXT_COPY(leftover->id, xpath_attribute(location, "id"));
	TEXT_COPY(leftover->what, xpath_attribute(location, "rsc"));
	TEXT_COPY(leftover->node, xpath_attribute(location, "node"));
	XPATH_EACH (one, location,
	    "rule/expression[@attribute='#uname' and @operation='eq']")
		TEXT_COPY(leftover->node, xpath_attribute(one, "value"));
	XPATH_EACH (
	    one, location, "rule[not(@boolean-op='or')]/date_expression")
		TEXT_COPY(leftover->end, xpath_attribute(one, "end"));
	leftover->end_s = xpath_time_s(leftover->end, true);
}

#define OURS "[@provider='gaussha' and not(@class='stonith')]"

bool
cib_add(const char *xml, size_t n, struct cib *cib, struct why *why)
{
	const struct xpath_element *root = xpath_read(xml, n, why);

	XPATH_EACH (section, root, "//crm_config")
		add_properties(section, cib);
	cib->nstonith +=
	    xpath_find(root, CIB_PRIMITIVES "[@class='stonith']").n;
	XPATH_EACH (primitive, root, CIB_PRIMITIVES OURS "[@type='opengauss']")
		add_database(primitive, cib);
	XPATH_EACH (primitive, root, CIB_PRIMITIVES OURS "[@type='vip']")
		add_vip(primitive, cib);
	XPATH_EACH (bond, root,
	    "//constraints/rsc_colocation | //constraints/rsc_order")
		add_bond(bond, xpath_exists(bond, "self::rsc_order"), cib);
	XPATH_EACH (location, root, LEFTOVERS)
		add_leftover(location, cib);
	return xpath_close(root);
}

bool
cib_has_open_upgrade(
    const struct cib *cib, const char *database, struct why *why)
{
	EACH_OF (one, cib->databases, cib->ndatabases) {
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
cib_accepts(const struct cib *cib, const char *id)
{
	for (unsigned i = 0; i < cib->naccepted; i++)
		if (strcmp(cib->accepted[i].id, id) == 0)
			return true;
	return false;
}

bool
cib_is_asynchronous(const struct cib_database *resource)
{
	return resource->sync_acks.is_set && resource->sync_acks.value == 0;
}

const struct cib_database *
cib_find_database(const struct cib *cib, const char *name, struct why *why)
{
	EACH_OF (database, cib->databases, cib->ndatabases)
		if (strcmp(database->name, name) == 0)
			return database;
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
		       why_code(why) == WHY_STOPPED))
		return why_fail_as(why, WHY_STOPPED, "it does not run here");
	return ok;
}

static bool
query_section(const char *section, struct cib *cib, struct why *why)
{
	struct cib_answer answer;

	return cib_query(section, moment_in(TOOL_MS), &answer, why) &&
	       cib_add(answer.text, answer.size, cib, why);
}

bool
cib_query_properties(struct cib *cib, struct why *why)
{
	return query_section("crm_config", cib, why);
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

bool
cib_names_database(
    const struct cib *cib, const char *name, const char *database)
{
	const struct cib_database *of = cib_find_database(cib, database, NULL);

	return strcmp(name, database) == 0 ||
	       (of != NULL && strcmp(name, of->clone) == 0);
}

static bool
ties(const struct cib_bond *bond, const struct cib_vip *vip)
{
	return strcmp(bond->what, vip->whole) == 0 ||
	       strcmp(bond->what, vip->name) == 0;
}

bool
cib_vip_is_bound(const struct cib *cib, const struct cib_vip *vip,
    const char *database, bool by_order)
{
	for (const struct cib_bond *bond = cib->bonds;
	     bond < cib->bonds + cib->nbonds; bond++)
		if (bond->is_order == by_order && bond->is_promoted &&
		    bond->is_mandatory && ties(bond, vip) &&
		    cib_names_database(cib, bond->with, database))
			return true;
	return false;
}

static bool
vip_follows(const struct cib *cib, const struct cib_vip *vip,
    const struct cib_database *resource)
{
	EACH_OF (bond, cib->bonds, cib->nbonds)
		if (ties(bond, vip) && strcmp(bond->with, resource->clone) == 0)
			return true;
	return false;
}

bool
cib_vip_may_serve(const struct cib *cib, const struct cib_vip *vip,
    const struct cib_database *resource)
{
	if (vip_follows(cib, vip, resource))
		return true;
	EACH_OF (database, cib->databases, cib->ndatabases)
		if (vip_follows(cib, vip, database))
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
