/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/check_timeouts.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/import_mapping.h"
#include "cli/setup/plain_text.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/plan_print.h"
#include "cli/setup/vip_address.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cpg/decide_device_votes.h"
#include "fencing/tolerance.h"
#include "lib/text.h"

const char import_check_zones[IMPORT_ZONES_MAX][8] = { "zone1", "zone2",
	"zone3" };

static const char *
value(const struct import_conversion *conversion, const char *section,
    const char *name)
{
	return node_conf_value(conversion->conf, section, name);
}

/* Returns the line number of a setting, which must exist. */
static unsigned
line_of(const struct import_conversion *conversion, const char *section,
    const char *name)
{
	return node_conf_find(conversion->conf, section, name)->line;
}

/* Finds the cluster node with one of the host's addresses, or with its
 * section's name.  Returns NULL if there is none. */
static const char *
node_of(const struct import_conversion *conversion, const char *section)
{
	const char *list = value(conversion, section, "heartbeat_ips");
	const char *node = plan_host_find_node(
	    conversion->local, value(conversion, section, "ip"));
	char address[NODE_CONF_NAME_MAX];

	while (node == NULL && items_next(&list, address))
		node = plan_host_find_node(conversion->local, address);
	for (unsigned i = 0; node == NULL && i < conversion->local->naddresses;
	     i++)
		if (strcmp(conversion->local->addresses[i].node, section) == 0)
			node = section;
	return node;
}

const char *
import_plan_node(const struct node_conf *conf, const struct plan_host *local,
    unsigned number)
{
	const struct import_conversion conversion = { .conf = conf,
		.local = local };
	char section[16];

	snprintf(section, sizeof(section), "host%u", number);
	return value(&conversion, section, "ip")[0] != '\0'
		   ? node_of(&conversion, section)
		   : NULL;
}

static bool
has_own_ip(const struct import_conversion *conversion, const char *section)
{
	const char *ip = value(conversion, section, "ip");

	for (unsigned i = 0; i < conversion->nhosts; i++)
		if (items_same(
			value(conversion, conversion->hosts[i], "ip"), ip))
			return why_fail(conversion->why,
			    "line %u: [%s] has the same ip as [%s]: %s",
			    line_of(conversion, section, "ip"), section,
			    conversion->hosts[i], ip);
	return true;
}

static bool
find_hosts(struct import_conversion *conversion)
{
	for (unsigned i = 1; i <= IMPORT_HOSTS_MAX; i++) {
		char *section = conversion->hosts[conversion->nhosts];
		const char *node;

		snprintf(
		    section, sizeof(conversion->hosts[0]), "host%u", i % 10);
		if (value(conversion, section, "ip")[0] == '\0')
			continue;
		if (!has_own_ip(conversion, section))
			return false;
		node = node_of(conversion, section);
		conversion->is_member[conversion->nhosts] = node != NULL;
		snprintf(conversion->names[conversion->nhosts++],
		    sizeof(conversion->names[0]), "%s",
		    node == NULL ? section : node);
	}
	if (conversion->nhosts >= 2)
		return true;
	return why_fail(conversion->why,
	    "it has %u nodes with an ip in [host1] to [host9], but a cluster needs at least 2",
	    conversion->nhosts);
}

static bool
has_host(const struct import_conversion *conversion, const char *name)
{
	for (unsigned i = 0; i < conversion->nhosts; i++)
		if (items_same(conversion->hosts[i], name))
			return true;
	return false;
}

static bool
are_hosts(const struct import_conversion *conversion, const char *zone,
    const char *name)
{
	const char *list = value(conversion, zone, name);
	char host[NODE_CONF_NAME_MAX];

	while (!items_are_over(list)) {
		bool has_item = items_next(&list, host);

		if (has_item && has_host(conversion, host))
			continue;
		return why_fail(conversion->why,
		    "line %u: %s of [%s]: there is no section [%s] with an ip",
		    line_of(conversion, zone, name), name, zone,
		    has_item ? host : list);
	}
	return true;
}

/* Checks that the zone's virtual IP is not a node's own address. */
static bool
is_free(const struct import_conversion *conversion, const char *zone)
{
	const char *vip = value(conversion, zone, "vip");
	char address[NODE_CONF_NAME_MAX];

	snprintf(address, sizeof(address), "%.*s", (int)strcspn(vip, "/"), vip);
	for (unsigned i = 0; i < conversion->nhosts; i++)
		if (items_have(value(conversion, conversion->hosts[i], "ip"),
			address) ||
		    items_have(value(conversion, conversion->hosts[i],
				   "heartbeat_ips"),
			address))
			return why_fail(conversion->why,
			    "line %u: vip of [%s] is an own address of [%s], but must be a free address: %s",
			    line_of(conversion, zone, "vip"), zone,
			    conversion->hosts[i], vip);
	return true;
}

/* Fills in the hosts.  Returns false and sets *conversion->why if the file is
 * invalid. The functions that make the plan do not check the values again. */
static bool
import_check(struct import_conversion *conversion)
{
	char conninfo[CONNINFO_MAX];

	if (conversion->conf->n == 0)
		return why_fail(conversion->why, "it has no settings");
	if (value(conversion, "config", "db_datadir")[0] == '\0')
		return why_fail(conversion->why, "[config] has no db_datadir");
	if (!import_meta_conninfo(conversion->conf, conninfo))
		return why_fail(conversion->why,
		    "host, port, db and user of [meta] make a connection string of more than %d bytes",
		    CONNINFO_MAX - 1);
	if (!import_mapping_check(conversion->conf, conversion->why) ||
	    !find_hosts(conversion))
		return false;
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++) {
		const char *zone = import_check_zones[z];

		if (!are_hosts(conversion, zone, "hosts") ||
		    !are_hosts(conversion, zone, "cascades") ||
		    !is_free(conversion, zone))
			return false;
	}
	return true;
}

/*
 * Adds a note to the plan about a reason why it cannot be applied. --apply
 * reports only the first such reason, because the others may follow from it.
 */
static void
note_obstacle(const struct import_conversion *conversion, const struct why *why)
{
	plan_note(conversion->plan, "%s", why->text);
	if (conversion->plan->obstacle.text[0] == '\0')
		conversion->plan->obstacle = *why;
}

static void
note_installation(const struct import_conversion *conversion)
{
	struct why why;

	if (conversion->local->unsupported.text[0] != '\0')
		note_obstacle(conversion, &conversion->local->unsupported);
	if (!conversion->local->is_guess)
		return;
	why_set(&why,
	    "gausshome=%s is a guess, since no openGauss was found on this host: run GAUSSHOME=DIRECTORY gaussha import FILE",
	    conversion->local->gausshome);
	note_obstacle(conversion, &why);
}

static void
note_members(const struct import_conversion *conversion)
{
	const struct plan_host *local = conversion->local;
	char nodes[256] = "";
	struct why why;

	if (!local->has_cluster) {
		why_set(&why,
		    "there is no cluster on this host yet: the first commands that gaussha import prints create it");
		note_obstacle(conversion, &why);
		return;
	}
	for (unsigned i = 0; i < local->naddresses; i++)
		if (!items_have(nodes, local->addresses[i].node))
			items_append(
			    nodes, sizeof(nodes), local->addresses[i].node);
	for (unsigned h = 0; h < conversion->nhosts; h++) {
		if (conversion->is_member[h])
			continue;
		why_set(&why,
		    "[%s], %s, is not a node of the cluster on this host, which has%s",
		    conversion->hosts[h],
		    node_conf_value(
			conversion->conf, conversion->hosts[h], "ip"),
		    nodes);
		note_obstacle(conversion, &why);
	}
}

static bool
zone_has(const struct import_conversion *conversion, unsigned zone,
    const char *name, const char *item)
{
	return items_have(
	    node_conf_value(conversion->conf, import_check_zones[zone], name),
	    item);
}

/*
 * Adds a note for each host that is in several zones. The plan sets the host's
 * attribute "zone" once for each of them, so the last zone wins.
 */
static void
note_zones(const struct import_conversion *conversion)
{
	for (unsigned h = 0; h < conversion->nhosts; h++) {
		const char *first = NULL, *last = NULL;

		for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
			if (zone_has(
				conversion, z, "hosts", conversion->hosts[h])) {
				last = import_check_zones[z];
				first = first == NULL ? last : first;
			}
		if (first != last)
			plan_note(conversion->plan,
			    "line %u: %s of [%s] is already in [%s], but a node has only one zone: it gets %s, and may run the virtual addresses of both",
			    node_conf_find(conversion->conf, last, "hosts")
				->line,
			    conversion->hosts[h], last, first, last);
	}
}

/* Returns true if half of all nodes are in this zone, so that the other half
 * depends on the quorum device. */
static bool
is_half(const struct import_conversion *conversion, unsigned zone)
{
	unsigned n = 0;

	for (unsigned h = 0; h < conversion->nhosts; h++)
		n += zone_has(conversion, zone, "hosts", conversion->hosts[h]);
	return n * 2 == conversion->nhosts;
}

/* Returns true if another zone lists this gateway. */
static bool
outlives(const struct import_conversion *conversion, const char *gateway,
    unsigned zone)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (z != zone && zone_has(conversion, z, "ping_list", gateway))
			return true;
	return false;
}

/* Warns if a zone's failure would leave too few gateways.  MogHA's nodes ping
 * the gateways of their own zone only.  With GaussHA every node pings all
 * gateways, and more than half of them must answer. */
static void
note_gateways(const struct import_conversion *conversion)
{
	char gateway[NODE_CONF_NAME_MAX];

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++) {
		const char *list = conversion->plan->gateways;
		unsigned n = 0, nleft = 0;

		for (; items_next(&list, gateway); n++)
			nleft += outlives(conversion, gateway, z);
		if (n == 0 || nleft * 2 > n || !is_half(conversion, z))
			continue;
		plan_note(conversion->plan,
		    "every node pings all gateways, and more than half must answer: if %s fails together with its gateways, %u of %u are left, and the other nodes stop too. Add a gateway that does not depend on any zone to ping_list of all zones",
		    import_check_zones[z], nleft, n);
		return;
	}
	if (conversion->plan->gateways[0] == '\0' &&
	    conversion->nhosts % 2 == 0)
		plan_note(conversion->plan,
		    "%u nodes and no ping_list: when half of them fail, the other half stops. Set a gateway on every node: gaussha quorum enable --gateway ADDRESS",
		    conversion->nhosts);
}

/*
 * Adds a note for a gateway that looks like a broadcast address. The network is
 * derived from the zone's virtual IP, the only address in node.conf that can
 * have a prefix length.
 */
static void
note_broadcast(const struct import_conversion *conversion, const char *zone)
{
	const char *list = node_conf_value(conversion->conf, zone, "ping_list");
	const char *vip = node_conf_value(conversion->conf, zone, "vip");
	char gateway[NODE_CONF_NAME_MAX];

	while (items_next(&list, gateway))
		if (vip_address_broadcasts(vip, gateway))
			plan_note(conversion->plan,
			    "line %u: %s in ping_list of [%s] looks like a broadcast address, which counts as a gateway that never answers: write the router's address instead",
			    node_conf_find(conversion->conf, zone, "ping_list")
				->line,
			    gateway, zone);
}

/*
 * Adds a note for each missing setting for which gaussha import assumes another
 * value than MogHA would. These assumptions are kept for compatibility with
 * earlier GaussHA versions.
 */
static void
note_defaults(const struct import_conversion *conversion)
{
	if (node_conf_value(conversion->conf, "config", "lite_mode")[0] == '\0')
		plan_note(conversion->plan,
		    "lite_mode is not set, and False is assumed although MogHA's default is True: GaussHA will write synchronous_standby_names, and fail over more than once. For a pair that should not, write lite_mode=True in [config]");
	if (node_conf_value(conversion->conf, "config",
		"primary_down_handle_method")[0] == '\0')
		plan_note(conversion->plan,
		    "primary_down_handle_method is not set, and failover is assumed although MogHA's template has restart: to restart a crashed primary on its node first, write primary_down_handle_method=restart in [config]");
}

static void
note_timeout(const struct import_conversion *conversion, const char *name,
    const char *reason)
{
	const struct node_conf_entry *entry =
	    node_conf_find(conversion->conf, "config", name);
	char tolerance[16];

	snprintf(
	    tolerance, sizeof(tolerance), "%u", conversion->plan->tolerance_s);
	if (entry != NULL && entry->value[0] != '\0' &&
	    strcmp(entry->value, tolerance) != 0)
		plan_note(conversion->plan,
		    "line %u: %s becomes %s s, because %s", entry->line, name,
		    tolerance, reason);
}

static void
note_cluster(const struct import_conversion *conversion)
{
	const struct node_conf_entry *name =
	    node_conf_find(conversion->conf, "meta", "ha_name");
	char cluster[IMPORT_CLUSTER_MAX];

	if (name == NULL || name->value[0] == '\0')
		return;
	import_meta_cluster(conversion->conf, cluster);
	if (strcmp(name->value, cluster) != 0)
		plan_note(conversion->plan,
		    "line %u: ha_name %s is too long for pcs or has characters that it refuses: the cluster and its events are named %s",
		    name->line, name->value, cluster);
}

static void
note_settings(const struct import_conversion *conversion)
{
	for (unsigned i = 0; i < conversion->conf->n; i++) {
		const struct node_conf_entry *entry =
		    &conversion->conf->list[i];

		if (!import_mapping_is_known(entry->section, entry->name))
			plan_note(conversion->plan,
			    "line %u: %s of [%s] is unknown and not taken over",
			    entry->line, entry->name, entry->section);
		else if (!plain_text_is_utf8(entry->value))
			plan_note(conversion->plan,
			    "line %u: %s of [%s] is not in UTF-8, and its bytes are not converted: save the file as UTF-8",
			    entry->line, entry->name, entry->section);
	}
}

void
import_notes(const struct import_conversion *conversion)
{
	note_installation(conversion);
	note_members(conversion);
	note_zones(conversion);
	note_gateways(conversion);
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		note_broadcast(conversion, import_check_zones[z]);
	note_cluster(conversion);
	note_settings(conversion);
	note_defaults(conversion);
	note_timeout(conversion, "primary_lost_timeout",
	    _("the tolerance is in " TOLERANCE_RANGE));
	note_timeout(conversion, "primary_lonely_timeout",
	    _("one tolerance replaces it and primary_lost_timeout"));
}

/*
 * How many Corosync links a node may have besides the first. With more, the pcs
 * command for nine nodes would not fit into a step.
 */
#define LINKS_MAX 2
/* Values that both MogHA and GaussHA use by default. */
#define DOUBLE_PRIMARY_S 10
#define RESTARTS_TEXT    "10/3"

static const char (*const zones)[8] = import_check_zones;

static const char *
config(const struct import_conversion *conversion, const char *name)
{
	return value(conversion, "config", name);
}

/*
 * Reads the next address that differs from the host's setting "ip". Returns
 * false at the end of the list.
 */
static bool
next_link(const char **list, const char *ip, char ret_link[NODE_CONF_NAME_MAX])
{
	while (items_next(list, ret_link))
		if (!items_same(ret_link, ip))
			return true;
	return false;
}

/*
 * Fills in a node's name and addresses. The host's setting "ip" is the address
 * of the first link.
 */
static void
describe_node(const struct import_conversion *conversion, unsigned i,
    struct cluster_node *ret_node)
{
	const char *more =
	    value(conversion, conversion->hosts[i], "heartbeat_ips");
	const char *ip = value(conversion, conversion->hosts[i], "ip");
	char link[NODE_CONF_NAME_MAX];

	TEXT_COPY(ret_node->name, conversion->names[i]);
	snprintf(ret_node->addresses[0], sizeof(ret_node->addresses[0]),
	    "%.63s", ip);
	ret_node->naddresses = 1;
	while (ret_node->naddresses <= LINKS_MAX && next_link(&more, ip, link))
		strcpy(ret_node->addresses[ret_node->naddresses++], link);
}

/*
 * Plans the cluster's setup. Corosync requires the same number of links on all
 * nodes, so every node gets as many as the node with the fewest.
 */
static void
plan_cluster(const struct import_conversion *conversion)
{
	struct cluster_node nodes[IMPORT_HOSTS_MAX] = { 0 };
	unsigned least = LINKS_MAX + 1;
	char name[IMPORT_CLUSTER_MAX];

	for (unsigned i = 0; i < conversion->nhosts; i++) {
		describe_node(conversion, i, &nodes[i]);
		if (nodes[i].naddresses < least)
			least = nodes[i].naddresses;
	}
	for (unsigned i = 0; i < conversion->nhosts; i++)
		nodes[i].naddresses = least;
	import_meta_cluster(conversion->conf, name);
	cluster_steps_authorise(nodes, conversion->nhosts, conversion->plan);
	cluster_steps_set_up(name, nodes, conversion->nhosts,
	    import_mapping_tolerance_s(conversion->conf),
	    config(conversion, "primary_lost_timeout")[0] != '\0'
		? _("for primary_lost_timeout")
		: _("MogHA's default of primary_lost_timeout"),
	    conversion->plan);
	conversion->plan->nfirst = conversion->plan->nsteps;
}

/* Writes the gateways of all zones to the plan, each of them once. */
static void
plan_quorum(const struct import_conversion *conversion)
{
	struct tolerance_timers timers =
	    tolerance_timers(conversion->plan->tolerance_s);
	char *gateways = conversion->plan->gateways, item[NODE_CONF_NAME_MAX];

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		for (const char *list =
			 value(conversion, zones[z], "ping_list");
		     items_next(&list, item);)
			if (!items_have(gateways, item))
				items_append(gateways,
				    sizeof(conversion->plan->gateways), item);
	if (gateways[0] != '\0')
		snprintf(conversion->plan->quorum,
		    sizeof(conversion->plan->quorum),
		    "quorum {\n    provider: corosync_votequorum\n"
		    "    wait_for_all: 0\n    device {\n"
		    "        model: gateway\n        votes: %u\n"
		    "        timeout: %u\n"
		    "        sync_timeout: %u\n        gateway {\n"
		    "            address:%s\n        }\n    }\n}\n",
		    decide_device_votes(conversion->nhosts),
		    timers.device_timeout_ms, timers.sync_timeout_ms, gateways);
}

/*
 * Plans the node attribute "zone" of each node. The zones determine where the
 * first primary runs, but do not move it later, so they must be set before the
 * database's resource exists.
 */
static void
plan_zones(const struct import_conversion *conversion)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		for (unsigned h = 0; h < conversion->nhosts; h++) {
			if (!items_have(value(conversion, zones[z], "hosts"),
				conversion->hosts[h]))
				continue;
			plan_step_begin(conversion->plan,
			    "pcs node attribute %s zone=%s",
			    conversion->names[h], zones[z]);
		}
}

/* Adds a parameter with a comma-separated list, unless the list has fewer than
 * "least" items. */
static void
add_list(const struct import_conversion *conversion, const char *name,
    char *list, unsigned least)
{
	unsigned n = 0;

	for (char *c = list; *c != '\0'; c++)
		if (*c == ' ' && n++ > 0)
			*c = ',';
	if (n >= least)
		plan_step_arg(conversion->plan, "%s=%s", name, list + 1);
}

/*
 * Adds the parameters for zones and cascaded standbys. "zones" is omitted for a
 * single zone, where it would have no effect.
 */
static void
add_zones(const struct import_conversion *conversion)
{
	char names[32] = "",
	     cascades[IMPORT_HOSTS_MAX * SETTINGS_VALUE_MAX + 1] = "";

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (value(conversion, zones[z], "hosts")[0] != '\0')
			items_append(names, sizeof(names), zones[z]);
	for (unsigned h = 0; h < conversion->nhosts; h++)
		for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
			if (items_have(value(conversion, zones[z], "cascades"),
				conversion->hosts[h])) {
				items_append(cascades, sizeof(cascades),
				    conversion->names[h]);
				break;
			}
	add_list(conversion, "zones", names, 2);
	add_list(conversion, "cascades", cascades, 1);
}

static void
read_restarts(const struct import_conversion *conversion, unsigned *ret_times,
    unsigned *ret_seconds)
{
	const char *text = config(conversion, "restart_strategy");

	(void)import_mapping_restarts(
	    text[0] == '\0' ? RESTARTS_TEXT : text, ret_times, ret_seconds);
}

/*
 * Adds the parameters for handling failures, but only those whose values differ
 * from the resource agent's defaults.
 */
static void
add_failures(const struct import_conversion *conversion)
{
	const char *double_primary =
	    config(conversion, "double_primary_timeout");
	unsigned times, seconds;

	read_restarts(conversion, &times, &seconds);
	if (items_same(
		config(conversion, "primary_down_handle_method"), "restart")) {
		plan_step_add(conversion->plan,
		    "on_primary_failure=restart restart_limit=%u restart_window=%u",
		    times, seconds);
	}
	if (double_primary[0] != '\0' &&
	    atoi(double_primary) != DOUBLE_PRIMARY_S)
		plan_step_arg(conversion->plan, "double_primary_timeout=%d",
		    atoi(double_primary));
	if (import_mapping_is_off(config(conversion, "uce_error_detection")))
		plan_step_arg(conversion->plan, "uce_detection=false");
}

static void
add_metadatabase(const struct import_conversion *conversion)
{
	char conninfo[CONNINFO_MAX];

	if (!import_meta_conninfo(conversion->conf, conninfo) ||
	    conninfo[0] == '\0')
		return;
	conversion->plan->has_metadatabase = true;
	plan_step_arg(conversion->plan, "metadatabase=%s", conninfo);
}

static void
plan_database(const struct import_conversion *conversion)
{
	struct plan *plan = conversion->plan;
	const char *port = config(conversion, "db_port");
	unsigned times, seconds;

	plan_step_begin(plan, "pcs property set load-threshold=0%%");
	plan_step_begin(plan, CIB_SET_TRANSITION_DELAY);
	cluster_steps_database(plan, "db", config(conversion, "db_datadir"),
	    conversion->local->gausshome);
	if (port[0] != '\0')
		plan_step_arg(plan, "port=%s", port);
	/* With two nodes, the primary must be able to continue alone, as with
	 * MogHA. */
	if (import_mapping_is_on(config(conversion, "lite_mode")))
		plan_step_arg(plan, "mode=lite");
	else if (conversion->nhosts == 2)
		plan_step_add(plan, "sync_standbys=1 sync_least=0");
	add_zones(conversion);
	add_failures(conversion);
	add_metadatabase(conversion);
	read_restarts(conversion, &times, &seconds);
	plan_step_add(plan, PLAN_STEP_OPERATIONS " meta");
	plan_step_add(
	    plan, "migration-threshold=%u failure-timeout=%us", times, seconds);
	/* This argument must be last: future versions of pcs apply options
	 * after it to the clone. */
	plan_step_arg(plan, "promotable");
}

/*
 * Plans the virtual IP of a zone, which may run only in that zone. A zone
 * without configured hosts contains all hosts. The colocation needs
 * influence=false, or the virtual IP's constraints would also affect which node
 * Pacemaker promotes. The virtual IP is enabled last. cib is NULL for a new
 * plan.
 */
static void
plan_vip(const struct import_conversion *conversion, unsigned number,
    const struct cib *cib)
{
	const char *zone = zones[number - 1];
	const char *inside = value(conversion, zone, "hosts");
	char name[16], outside[IMPORT_HOSTS_MAX * SETTINGS_VALUE_MAX + 1] = "";
	const struct cib_vip *existing;

	snprintf(name, sizeof(name), "vip%u", number);
	existing = cib != NULL ? decide_resources_find_vip(cib, name) : NULL;
	if (value(conversion, zone, "vip")[0] == '\0' ||
	    (existing != NULL && !existing->is_disabled))
		return;
	for (unsigned h = 0; inside[0] != '\0' && h < conversion->nhosts; h++)
		if (!items_have(inside, conversion->hosts[h]))
			items_append(
			    outside, sizeof(outside), conversion->names[h]);
	if (existing == NULL)
		cluster_steps_address(
		    conversion->plan, name, value(conversion, zone, "vip"));
	if (existing == NULL ||
	    !decide_resources_has_bond(cib, existing, false))
		cluster_steps_colocate(conversion->plan, name, "db-clone",
		    outside[0] != '\0' ? "influence=false" : "");
	if (existing == NULL || !decide_resources_has_bond(cib, existing, true))
		cluster_steps_order(conversion->plan, name, "db-clone");
	if (outside[0] != '\0') {
		plan_step_begin(conversion->plan,
		    "pcs constraint location %s avoids", name);
		plan_step_add_list(conversion->plan, outside + 1);
	}
	cluster_steps_enable(conversion->plan, name);
}

/*
 * Plans longer timeouts if the tolerance for stalls needs them. An existing
 * cluster keeps its tolerance, or its timers if it has no tolerance.
 */
static void
plan_timeouts(const struct import_conversion *conversion)
{
	struct plan *plan = conversion->plan;
	unsigned seconds = conversion->local->has_cluster
			       ? conversion->local->tolerance_s
			       : plan->tolerance_s;

	strcpy(plan->database, "db");
	plan->keeps_other_timers = seconds != plan->tolerance_s;
	if (!decide_timeouts_defaults_suffice(seconds))
		cluster_steps_tolerate(seconds, plan);
}

bool
import_plan_make(const struct node_conf *conf, const struct plan_host *local,
    struct plan *ret_plan, struct why *why)
{
	struct import_conversion conversion = {
		.conf = conf, .local = local, .plan = ret_plan, .why = why
	};

	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!import_check(&conversion))
		return false;
	plan_cluster(&conversion);
	plan_quorum(&conversion);
	plan_zones(&conversion);
	plan_database(&conversion);
	for (unsigned number = 1; number <= IMPORT_ZONES_MAX; number++)
		plan_vip(&conversion, number, NULL);
	plan_timeouts(&conversion);
	import_notes(&conversion);
	return plan_check(ret_plan, why);
}

void
import_plan_rest(const struct node_conf *conf, const struct plan_host *local,
    const struct cib *cib, bool has_short_timeouts, struct plan *plan)
{
	struct why why;
	struct import_conversion conversion = {
		.conf = conf, .local = local, .plan = plan, .why = &why
	};

	if (!import_check(&conversion))
		return;
	plan->nsteps = plan->nfirst;
	for (unsigned number = 1; number <= IMPORT_ZONES_MAX; number++)
		plan_vip(&conversion, number, cib);
	if (plan->nsteps > plan->nfirst || has_short_timeouts)
		plan_timeouts(&conversion);
}

/* These steps are left to the administrator: gaussha cannot create the
 * metadatabase's tables or store its password. */
void
import_print_rest(const struct plan *plan, FILE *out)
{
	plan_print_access(plan, out);
	if (plan->gateways[0] != '\0') {
		language_print(out,
		    "# The gateway as quorum device, on every node whose corosync.conf does not have it\n# yet:\n"
		    "#     gaussha quorum enable --gateway ");
		plan_print_arg(
		    plan->gateways + strspn(plan->gateways, " "), out);
		fputc('\n', out);
	}
	if (plan->keeps_other_timers)
		language_print(out,
		    "# The cluster keeps its timers. To wait as long as MogHA did, once the database serves:\n"
		    "#     gaussha tolerate %u --apply\n",
		    plan->tolerance_s);
	if (plan->has_metadatabase)
		language_print(out,
		    "# The metadatabase needs the tables gaussha_history and gaussha_fencings,\n# doc/metadatabase.md, and its password in .pgpass of the data directory's owner,\n"
		    "# on every node.\n");
}

/* Prints each setting and what replaces it, without passwords. */
static void
print_settings(const struct node_conf *conf, FILE *out)
{
	for (unsigned i = 0; i < conf->n; i++) {
		const struct node_conf_entry *entry = &conf->list[i];

		output_line_format(out, "# [%s] %s = %s: %s", entry->section,
		    entry->name,
		    strstr(entry->name, "password") != NULL ? "..."
							    : entry->value,
		    import_mapping_of(entry->section, entry->name));
	}
}

static void
print_quorum(const char *text, FILE *out)
{
	language_print(out,
	    "# In /etc/corosync/corosync.conf of every node, replace the section quorum with:\n");
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		output_line_format(out, "#     %.*s", (int)n, text);
		text += n + (text[n] == '\n');
	}
}

void
import_print(const struct plan *plan, const struct node_conf *conf, FILE *out)
{
	language_print(out, "# What replaces each setting:\n");
	print_settings(conf, out);
	fputc('\n', out);
	plan_print_notes(plan, out);
	language_print(out, "# By hand, if there is no cluster yet:\n");
	plan_print_steps(plan, 0, plan->nfirst, out);
	if (plan->quorum[0] != '\0')
		print_quorum(plan->quorum, out);
	language_print(out,
	    "pcs cluster start --all\n"
	    "pcs stonith create fence fence_gaussha\n\n"
	    "# Then, with MogHA stopped and disabled on every node; gaussha import --apply does this:\n");
	plan_print_steps(plan, plan->nfirst, plan->nsteps, out);
	import_print_rest(plan, out);
	language_print(out, "\n# Finally, on one node:\ngaussha check\n");
}
