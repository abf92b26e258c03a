/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/snapshot_xml.h"

#include <arpa/inet.h>
#include <string.h>

#include "lib/text.h"
#include "ocf/lrm_history.h"
#include "ocf/xpath.h"
#include "protocol/properties.h"

/* Lists an attribute of the elements that the path finds. Returns false if the
 * list is incomplete. */
static bool
list_nodes(const struct xpath_element *document, const char *path,
    const char *attribute, struct nodes *ret_nodes)
{
	struct xpath_list found = xpath_find(document, path);

	for (unsigned i = 0; i < found.n; i++)
		if (i == NODES_MAX ||
		    !xpath_copy(found.elements[i], attribute,
			ret_nodes->name[ret_nodes->n++], NODE_NAME_MAX))
			return false;
	return true;
}

static bool
has_node(const struct nodes *nodes, const char *name)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (strcmp(nodes->name[i], name) == 0)
			return true;
	return false;
}

/* Matches the CIB of a node that has joined a partition with quorum. Pacemaker
 * deletes dc-uuid when it starts, and sets it when the node has joined the
 * others. */
#define JOINED "/cib[@dc-uuid and (@have-quorum='1' or @have-quorum='true')]"
#define DATABASES                                                              \
	"/cib/configuration/resources//primitive[@type='opengauss' or "        \
	"@template=/cib/configuration/resources/template[@type='opengauss']/@id]"
#define PROPERTIES                                                             \
	"/cib/configuration/crm_config/cluster_property_set"                   \
	"/nvpair[starts-with(@name,'" KEEPERS_PREFIX "')]"
/* The fence devices, except those whose success leaves the node running. */
#define SWITCHES                                                               \
	"/cib/configuration/resources//primitive[@class='stonith' and "        \
	"not(contains(' fence_gaussha fence_scsi fence_mpath fence_watchdog "  \
	"fence_heuristics_ping ', concat(' ', @type, ' ')))]"
#define GATED                                                                  \
	"/cib/configuration/fencing-topology"                                  \
	"/fencing-level[@target and @index=1 and contains(@devices,',')]"

/* These paths begin at a database's primitive. */
#define FILTER_PAIR                                                            \
	"nvpair[@name='local_access' or @name='replication_access' or "        \
	"@name='regions' or @name='release']"
/* Matches if the primitive uses a template or an id-ref, so that any parameter
 * may be defined elsewhere. */
#define INDIRECT                                                               \
	"self::*[@template] | "                                                \
	"ancestor-or-self::*/instance_attributes[@id-ref or nvpair[@id-ref]]"
/* Matches a parameter of the packet filter that is inherited from the clone, or
 * that has a rule and so may apply to some nodes only. */
#define CONDITIONAL                                                            \
	"ancestor::*/instance_attributes/" FILTER_PAIR                         \
	" | instance_attributes[rule]/" FILTER_PAIR
/* Pacemaker ignores the case of a role. */
#define DISABLED                                                                         \
	"ancestor-or-self::*/meta_attributes[not(rule)]/nvpair[@name='target-role' and " \
	"translate(@value,'STOPED','stoped')='stopped']"

/* Copies the value of a parameter, or "" if it is not set. Returns false if it
 * is set twice, or is too long. */
static bool
copy_parameter(const struct xpath_element *primitive, const char *name,
    char *ret_value, size_t size)
{
	struct xpath_list pairs;
	char path[96];

	TEXT_FORMAT(path, "instance_attributes/nvpair[@name='%s']", name);
	pairs = xpath_find(primitive, path);
	ret_value[0] = '\0';
	return pairs.n == 0 || (pairs.n == 1 && xpath_copy(pairs.elements[0],
						    "value", ret_value, size));
}

/*
 * Reads the parameters of the packet filter. Leaves the member "answer" at
 * unknown if their values are defined elsewhere, or may differ between nodes. A
 * missing or invalid local_access means owner, as it does for the agent.
 */
static void
parse_access(
    const struct xpath_element *primitive, struct snapshot_access *ret_access)
{
	struct snapshot_access found = { .answer = SNAPSHOT_ACCESS_FOUND };
	char access[64], release[64];

	if (xpath_exists(primitive, INDIRECT) ||
	    xpath_exists(primitive, CONDITIONAL) ||
	    !xpath_exists(
		primitive, "instance_attributes/nvpair[@name='datadir']") ||
	    !copy_parameter(
		primitive, "local_access", access, sizeof(access)) ||
	    !copy_parameter(primitive, "release", release, sizeof(release)) ||
	    !copy_parameter(
		primitive, "regions", found.regions, sizeof(found.regions)) ||
	    !copy_parameter(primitive, "replication_access",
		found.replication_access, sizeof(found.replication_access)))
		return;
	if (found.replication_access[0] == '\0')
		strcpy(found.replication_access, "nodes");
	if (text_has_word_any_case("true yes on 1", release))
		found =
		    (struct snapshot_access){ .answer = SNAPSHOT_ACCESS_FOUND };
	else if (strcmp(access, "vip") == 0)
		found.access = LOCAL_ACCESS_VIP;
	else if (strcmp(access, "all") != 0)
		found.access = LOCAL_ACCESS_OWNER;
	*ret_access = found;
}

/* Collects the database's virtual IPs. Skips values that are not IP addresses,
 * because gaussha status shows the list to users who may not read the CIB. */
static void
parse_ips(
    const struct xpath_element *document, struct snapshot_database *database)
{
	char path[PACEMAKER_VIPS_PATH_MAX];
	struct xpath_list pairs;
	struct in6_addr bytes;

	pacemaker_vips_path(database->name, path);
	pairs = xpath_find(document, path);
	for (unsigned i = 0; i < pairs.n && database->nips < SNAPSHOT_IPS_MAX;
	     i++) {
		const char *value = xpath_attribute(pairs.elements[i], "value");
		char *ip = database->ips[database->nips];

		if (text_copy_part(
			ip, INET6_ADDRSTRLEN, value, strcspn(value, "/")) &&
		    (inet_pton(AF_INET, ip, &bytes) == 1 ||
			inet_pton(AF_INET6, ip, &bytes) == 1))
			database->nips++;
	}
}

/*
 * Skips a database whose name is too long for a keeper, or has a quote, which
 * is invalid in an id.
 */
static void
parse_databases(const struct xpath_element *document, struct snapshot_cib *cib)
{
	struct xpath_list found = xpath_find(document, DATABASES);

	cib->lacks_databases = found.n > SNAPSHOT_DATABASES_MAX;
	for (unsigned i = 0; i < found.n && i < SNAPSHOT_DATABASES_MAX; i++) {
		struct snapshot_database *database =
		    &cib->databases[cib->ndatabases];

		if (!xpath_copy(found.elements[i], "id", database->name,
			sizeof(database->name)) ||
		    strchr(database->name, '\'') != NULL)
			continue;
		parse_access(found.elements[i], &database->access);
		database->is_disabled =
		    xpath_exists(found.elements[i], DISABLED);
		parse_ips(document, database);
		cib->ndatabases++;
	}
}

static void
parse_properties(const struct xpath_element *document, struct snapshot_cib *cib)
{
	struct xpath_list found = xpath_find(document, PROPERTIES);
	char *at = cib->properties, *end = at + sizeof(cib->properties);

	for (unsigned i = 0; i < found.n; i++) {
		const char *name = xpath_attribute(found.elements[i], "name");
		const char *value = xpath_attribute(found.elements[i], "value");

		if (strlen(name) + strlen(value) + 2 >= (size_t)(end - at)) {
			cib->lacks_properties = true;
			continue;
		}
		at = stpcpy(at, name) + 1;
		at = stpcpy(at, value) + 1;
	}
}

bool
snapshot_parse_cib(
    const struct xpath_element *document, struct snapshot_cib *ret_cib)
{
	bool is_cib = xpath_exists(document, "/cib/configuration/resources");

	memset(ret_cib, 0, sizeof(*ret_cib));
	ret_cib->has_joined = xpath_exists(document, JOINED);
	parse_databases(document, ret_cib);
	parse_properties(document, ret_cib);
	ret_cib->has_recipients = xpath_exists(document, SNAPSHOT_RECIPIENTS);
	ret_cib->has_switch = xpath_exists(document, SWITCHES);
	if (!list_nodes(document, GATED, "target", &ret_cib->gated))
		ret_cib->gated.n = 0;
	is_cib &= list_nodes(document,
	    "/cib/status/node_state[" LRM_RELOADED "|" LRM_OBSOLETE "]",
	    "uname", &ret_cib->wrong_histories);
	is_cib &= list_nodes(document, "/cib/status/" SNAPSHOT_FALSELY_PENDING,
	    "id", &ret_cib->falsely_pending);
	return xpath_close(document) && is_cib;
}

const struct snapshot_database *
snapshot_database(const struct snapshot_cib *cib, const char *database)
{
	for (unsigned i = 0; cib != NULL && i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, database) == 0)
			return &cib->databases[i];
	return NULL;
}

const struct snapshot_access *
snapshot_access(const struct snapshot_cib *cib, const char *database)
{
	static const struct snapshot_access unknown,
	    absent = { .answer = SNAPSHOT_ACCESS_OPEN };
	const struct snapshot_database *found =
	    snapshot_database(cib, database);

	if (cib == NULL || !cib->has_joined)
		return &unknown;
	if (found != NULL)
		return &found->access;
	return cib->lacks_databases ? &unknown : &absent;
}

bool
snapshot_has_wrong_history(const struct snapshot_cib *cib, const char *node)
{
	return cib != NULL && has_node(&cib->wrong_histories, node);
}

bool
snapshot_is_gated(const struct snapshot_cib *cib, const char *node)
{
	return cib != NULL && cib->has_switch && has_node(&cib->gated, node);
}

const char *
snapshot_find_property(const struct snapshot_cib *cib, const char *name)
{
	if (cib == NULL)
		return NULL;
	for (const char *at = cib->properties; *at != '\0';) {
		const char *value = at + strlen(at) + 1;

		if (strcmp(at, name) == 0)
			return value;
		at = value + strlen(value) + 1;
	}
	return cib->lacks_properties || !cib->has_joined ? NULL : "";
}

#define WITH_DC "/pacemaker-result[summary/current_dc/@present='true']"
#define NODES   WITH_DC "/nodes/node[@type='member']"
#define INSTANCES                                                              \
	WITH_DC "/resources//resource[contains(@resource_agent,':opengauss')]"

/* Returns ndatabases if the status has no such database. */
static unsigned
find_resource(const struct snapshot_status *status, const char *name)
{
	unsigned i = 0;

	while (i < status->ndatabases &&
	       strcmp(status->databases[i].name, name) != 0)
		i++;
	return i;
}

/* Adds a resource instance of crm_mon's output to the status. Its id is "db",
 * or "db:0" in a clone with numbered instances. A database for which there is
 * no room is skipped. */
static void
add_instance(
    struct snapshot_status *status, const struct xpath_element *instance)
{
	const char *id = xpath_attribute(instance, "id");
	char name[WIRE_NAME_MAX];
	unsigned i;

	if (!text_copy_part(name, sizeof(name), id, strcspn(id, ":")))
		return;
	i = find_resource(status, name);
	if (i == SNAPSHOT_DATABASES_MAX)
		return;
	if (i == status->ndatabases)
		status->ndatabases++;
	TEXT_COPY(status->databases[i].name, name);
	status->databases[i].is_managed |=
	    strcmp(xpath_attribute(instance, "managed"), "false") != 0;
}

bool
snapshot_parse_status(
    const struct xpath_element *document, struct snapshot_status *ret_status)
{
	struct xpath_list instances = xpath_find(document, INSTANCES);
	bool is_whole;

	memset(ret_status, 0, sizeof(*ret_status));
	for (unsigned i = 0; i < instances.n; i++)
		add_instance(ret_status, instances.elements[i]);
	is_whole =
	    xpath_exists(document, "/pacemaker-result") &&
	    list_nodes(document,
		NODES
		"[@online='true' and not(@pending='true' or @unclean='true')]",
		"name", &ret_status->online) &&
	    list_nodes(document, NODES "[@maintenance='true']", "name",
		&ret_status->in_maintenance);
	return xpath_close(document) && is_whole;
}

enum maintenance
snapshot_maintenance(const struct snapshot_status *status, const char *database,
    const char *primary)
{
	unsigned i;

	if (status == NULL)
		return MAINTENANCE_UNKNOWN;
	i = find_resource(status, database);
	if (i == status->ndatabases)
		return MAINTENANCE_UNKNOWN;
	return !status->databases[i].is_managed ||
		       has_node(&status->in_maintenance, primary)
		   ? MAINTENANCE_ON
		   : MAINTENANCE_OFF;
}

bool
snapshot_is_online(const struct snapshot_status *status, const char *node)
{
	return status != NULL && has_node(&status->online, node);
}
