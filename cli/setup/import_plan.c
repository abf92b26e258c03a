/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_plan.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/check_timeouts.h"
#include "cli/cluster/cib.h"
#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/vip_address.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cpg/decide_device_votes.h"
#include "fencing/tolerance.h"
#include "lib/array.h"
#include "lib/text.h"

/* A section of node.conf that has an ip. */
struct host {
	char section[8]; /* "host1" */
	const char *ip, *heartbeat_ips;
	bool is_member;
	const char *name; /* of the cluster's node, or else of the section */
};

#define EACH_HOST(each, it) EACH_OF (each, (it)->hosts, (it)->nhosts)

/* A node.conf that is being converted into a plan. */
struct conversion {
	const struct node_conf *conf;
	const struct plan_host *local;
	struct plan *plan;
	struct why *why;
	struct import_values values;
	unsigned nhosts;
	struct host hosts[IMPORT_HOSTS_MAX];
};

static const char zones[IMPORT_ZONES_MAX][8] = { "zone1", "zone2", "zone3" };

static const char *
value(const struct conversion *it, const char *section, const char *name)
{
	return node_conf_value(it->conf, section, name);
}

static const char *
config(const struct conversion *it, const char *name)
{
	return value(it, "config", name);
}

/* Returns the line number of a setting, which must exist. */
static unsigned
line_of(const struct conversion *it, const char *section, const char *name)
{
	return node_conf_find(it->conf, section, name)->line;
}

const char *
import_plan_node(const struct node_conf *conf, const struct plan_host *local,
    const char *section)
{
	const char *ip = node_conf_value(conf, section, "ip");
	const char *node = plan_host_find_node(local, ip);

	if (ip[0] == '\0')
		return NULL;
	EACH_ITEM (address, node_conf_value(conf, section, "heartbeat_ips"))
		if (node == NULL)
			node = plan_host_find_node(local, address);
	for (unsigned i = 0; node == NULL && i < local->naddresses; i++)
		if (strcmp(local->addresses[i].node, section) == 0)
			node = local->addresses[i].node;
	return node;
}

static bool
find_hosts(struct conversion *it)
{
	for (unsigned i = 1; i <= IMPORT_HOSTS_MAX; i++) {
		struct host *host = &it->hosts[it->nhosts];
		char *section = host->section;

		snprintf(section, sizeof(host->section), "host%u", i % 10);
		host->ip = value(it, section, "ip");
		if (host->ip[0] == '\0')
			continue;
		EACH_HOST (other, it)
			if (items_same(other->ip, host->ip))
				return why_fail(it->why,
				    "line %u: [%s] has the same ip as [%s]: %s",
				    line_of(it, section, "ip"), section,
				    other->section, host->ip);
		host->heartbeat_ips = value(it, section, "heartbeat_ips");
		host->name = import_plan_node(it->conf, it->local, section);
		host->is_member = host->name != NULL;
		if (!host->is_member)
			host->name = section;
		it->nhosts++;
	}
	return it->nhosts >= 2 ||
	       why_fail(it->why,
		   "it has %u nodes with an ip in [host1] to [host9], but a cluster needs at least 2",
		   it->nhosts);
}

static bool
are_hosts(const struct conversion *it, const char *zone, const char *name)
{
	const char *list = value(it, zone, name);
	char item[NODE_CONF_NAME_MAX];

	while (!items_are_over(list)) {
		bool has_item = items_next(&list, item), is_host = false;

		EACH_HOST (host, it)
			is_host |= has_item && items_same(host->section, item);
		if (!is_host)
			return why_fail(it->why,
			    "line %u: %s of [%s]: there is no section [%s] with an ip",
			    line_of(it, zone, name), name, zone,
			    has_item ? item : list);
	}
	return true;
}

/* Checks that the zone's virtual IP is not a node's own address. */
static bool
is_free(const struct conversion *it, const char *zone)
{
	const char *vip = value(it, zone, "vip");
	const char *address = VIP_ADDRESS(vip);

	EACH_HOST (host, it)
		if (items_have(host->ip, address) ||
		    items_have(host->heartbeat_ips, address))
			return why_fail(it->why,
			    "line %u: vip of [%s] is an own address of [%s], but must be a free address: %s",
			    line_of(it, zone, "vip"), zone, host->section, vip);
	return true;
}

/* Fills in the values and hosts.  Returns false and sets *it->why if the
 * file is invalid. The functions that make the plan do not check the values
 * again. */
static bool
import_check(struct conversion *it)
{
	if (it->conf->n == 0)
		return why_fail(it->why, "it has no settings");
	if (config(it, "db_datadir")[0] == '\0')
		return why_fail(it->why, "[config] has no db_datadir");
	if (!import_mapping_read(it->conf, &it->values, it->why) ||
	    !find_hosts(it))
		return false;
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (!are_hosts(it, zones[z], "hosts") ||
		    !are_hosts(it, zones[z], "cascades") ||
		    !is_free(it, zones[z]))
			return false;
	return true;
}

/*
 * Adds a note to the plan about a reason why it cannot be applied. --apply
 * reports only the first such reason, because the others may follow from it.
 */
static void
note_obstacle(const struct conversion *it, const char *text)
{
	plan_note(it->plan, "%s", text);
	if (it->plan->obstacle.text[0] == '\0')
		why_set(&it->plan->obstacle, "%s", text);
}

static void
note_obstacles(const struct conversion *it)
{
	const struct plan_host *local = it->local;
	char nodes[256] = "";

	if (local->unsupported.text[0] != '\0')
		note_obstacle(it, local->unsupported.text);
	if (local->is_guess)
		note_obstacle(it,
		    RULE_TEXT(
			"gausshome=%s is a guess, since no openGauss was found on this host: run GAUSSHOME=DIRECTORY gaussha import FILE",
			local->gausshome));
	if (!local->has_cluster) {
		note_obstacle(it,
		    _("there is no cluster on this host yet: the first commands that gaussha import prints create it"));
		return;
	}
	EACH_OF (address, local->addresses, local->naddresses)
		if (!items_have(nodes, address->node))
			items_append(nodes, sizeof(nodes), address->node);
	EACH_HOST (host, it)
		if (!host->is_member)
			note_obstacle(it,
			    RULE_TEXT(
				"[%s], %s, is not a node of the cluster on this host, which has%s",
				host->section, host->ip, nodes));
}

static bool
zone_has(const struct conversion *it, unsigned zone, const char *name,
    const char *item)
{
	return items_have(value(it, zones[zone], name), item);
}

/*
 * Adds a note for each host that is in several zones. The plan sets the host's
 * attribute "zone" once for each of them, so the last zone wins.
 */
static void
note_zones(const struct conversion *it)
{
	EACH_HOST (host, it) {
		const char *first = NULL, *last = NULL;

		for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
			if (zone_has(it, z, "hosts", host->section)) {
				last = zones[z];
				first = first == NULL ? last : first;
			}
		if (first != last)
			plan_note(it->plan,
			    "line %u: %s of [%s] is already in [%s], but a node has only one zone: it gets %s, and may run the virtual addresses of both",
			    line_of(it, last, "hosts"), host->section, last,
			    first, last);
	}
}

static bool
is_listed_elsewhere(
    const struct conversion *it, const char *gateway, unsigned zone)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (z != zone && zone_has(it, z, "ping_list", gateway))
			return true;
	return false;
}

/* Warns if a zone's failure would leave too few gateways.  MogHA's nodes ping
 * the gateways of their own zone only.  With GaussHA every node pings all
 * gateways, and more than half of them must answer. */
static void
note_gateways(const struct conversion *it)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++) {
		unsigned n = 0, nleft = 0, ninside = 0;

		EACH_ITEM (gateway, it->plan->gateways) {
			n++;
			nleft += is_listed_elsewhere(it, gateway, z);
		}
		EACH_HOST (host, it)
			ninside += zone_has(it, z, "hosts", host->section);
		/* Only half of all nodes depends on the quorum device. */
		if (n == 0 || nleft * 2 > n || ninside * 2 != it->nhosts)
			continue;
		plan_note(it->plan,
		    "every node pings all gateways, and more than half must answer: if %s fails together with its gateways, %u of %u are left, and the other nodes stop too. Add a gateway that does not depend on any zone to ping_list of all zones",
		    zones[z], nleft, n);
		return;
	}
	if (it->plan->gateways[0] == '\0' && it->nhosts % 2 == 0)
		plan_note(it->plan,
		    "%u nodes and no ping_list: when half of them fail, the other half stops. Set a gateway on every node: gaussha quorum enable --gateway ADDRESS",
		    it->nhosts);
}

/*
 * Adds a note for a gateway that looks like a broadcast address. The network is
 * derived from the zone's virtual IP, the only address in node.conf that can
 * have a prefix length.
 */
static void
note_broadcast(const struct conversion *it, const char *zone)
{
	EACH_ITEM (gateway, value(it, zone, "ping_list"))
		if (vip_address_broadcasts(value(it, zone, "vip"), gateway))
			plan_note(it->plan,
			    "line %u: %s in ping_list of [%s] looks like a broadcast address, which counts as a gateway that never answers: write the router's address instead",
			    line_of(it, zone, "ping_list"), gateway, zone);
}

/*
 * Adds a note for each missing setting for which gaussha import assumes another
 * value than MogHA would. These assumptions are kept for compatibility with
 * earlier GaussHA versions.
 */
static void
note_defaults(const struct conversion *it)
{
	if (config(it, "lite_mode")[0] == '\0')
		plan_note(it->plan,
		    "lite_mode is not set, and False is assumed although MogHA's default is True: GaussHA will write synchronous_standby_names, and fail over more than once. For a pair that should not, write lite_mode=True in [config]");
	if (config(it, "primary_down_handle_method")[0] == '\0')
		plan_note(it->plan,
		    "primary_down_handle_method is not set, and failover is assumed although MogHA's template has restart: to restart a crashed primary on its node first, write primary_down_handle_method=restart in [config]");
}

static void
note_timeout(const struct conversion *it, const char *name, const char *reason)
{
	const char *typed = config(it, name);
	const char *tolerance = FORMATTED("%u", it->plan->tolerance_s);

	if (typed[0] != '\0' && strcmp(typed, tolerance) != 0)
		plan_note(it->plan, "line %u: %s becomes %s s, because %s",
		    line_of(it, "config", name), name, tolerance, reason);
}

static void
note_cluster(const struct conversion *it)
{
	const char *name = value(it, "meta", "ha_name");
	const char *cluster = it->values.cluster;

	if (name[0] != '\0' && strcmp(name, cluster) != 0)
		plan_note(it->plan,
		    "line %u: ha_name %s is too long for pcs or has characters that it refuses: the cluster and its events are named %s",
		    line_of(it, "meta", "ha_name"), name, cluster);
}

static void
note_settings(const struct conversion *it)
{
	EACH_OF (entry, it->conf->list, it->conf->n) {
		if (import_mapping_of(entry->section, entry->name) == NULL)
			plan_note(it->plan,
			    "line %u: %s of [%s] is unknown and not taken over",
			    entry->line, entry->name, entry->section);
		else if (!g_utf8_validate(entry->value, -1, NULL))
			plan_note(it->plan,
			    "line %u: %s of [%s] is not in UTF-8, and its bytes are not converted: save the file as UTF-8",
			    entry->line, entry->name, entry->section);
	}
}

/*
 * Adds what the administrator must know before following the plan: what was
 * guessed, was left out, or has another meaning than in MogHA.
 */
static void
add_notes(const struct conversion *it)
{
	note_obstacles(it);
	note_zones(it);
	note_gateways(it);
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		note_broadcast(it, zones[z]);
	note_cluster(it);
	note_settings(it);
	note_defaults(it);
	note_timeout(it, "primary_lost_timeout",
	    _("the tolerance is in " TOLERANCE_RANGE));
	note_timeout(it, "primary_lonely_timeout",
	    _("one tolerance replaces it and primary_lost_timeout"));
}

/*
 * How many Corosync links a node may have besides the first. With more, the pcs
 * command for nine nodes would not fit into a step.
 */
#define LINKS_MAX 2
/* The value that both MogHA and GaussHA use by default. */
#define DOUBLE_PRIMARY_S 10

/*
 * Fills in a node's name and addresses. The host's setting "ip" is the address
 * of the first link.
 */
static void
describe_node(const struct host *host, struct cluster_node *ret_node)
{
	TEXT_COPY(ret_node->name, host->name);
	g_strlcpy(
	    ret_node->addresses[0], host->ip, sizeof(ret_node->addresses[0]));
	ret_node->naddresses = 1;
	EACH_ITEM (link, host->heartbeat_ips)
		if (ret_node->naddresses <= LINKS_MAX &&
		    !items_same(link, host->ip))
			strcpy(
			    ret_node->addresses[ret_node->naddresses++], link);
}

/*
 * Plans the cluster's setup. Corosync requires the same number of links on all
 * nodes, so every node gets as many as the node with the fewest.
 */
static void
plan_cluster(const struct conversion *it)
{
	struct cluster_node nodes[IMPORT_HOSTS_MAX] = { 0 };
	unsigned least = LINKS_MAX + 1;

	for (unsigned i = 0; i < it->nhosts; i++) {
		describe_node(&it->hosts[i], &nodes[i]);
		least = MIN(least, nodes[i].naddresses);
	}
	EACH_OF (node, nodes, it->nhosts)
		node->naddresses = least;
	cluster_steps_authorise(nodes, it->nhosts, it->plan);
	cluster_steps_set_up(it->values.cluster, nodes, it->nhosts,
	    it->values.tolerance_s,
	    config(it, "primary_lost_timeout")[0] != '\0'
		? _("for primary_lost_timeout")
		: _("MogHA's default of primary_lost_timeout"),
	    it->plan);
	it->plan->nfirst = it->plan->nsteps;
}

/* Writes the gateways of all zones to the plan, each of them once. */
static void
plan_quorum(const struct conversion *it)
{
	struct tolerance_timers timers =
	    tolerance_timers(it->plan->tolerance_s);
	char *gateways = it->plan->gateways;

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		EACH_ITEM (item, value(it, zones[z], "ping_list"))
			if (!items_have(gateways, item))
				items_append(
				    gateways, sizeof(it->plan->gateways), item);
	if (gateways[0] != '\0')
		snprintf(it->plan->quorum, sizeof(it->plan->quorum),
		    "quorum {\n    provider: corosync_votequorum\n"
		    "    wait_for_all: 0\n    device {\n"
		    "        model: gateway\n        votes: %u\n"
		    "        timeout: %u\n"
		    "        sync_timeout: %u\n        gateway {\n"
		    "            address:%s\n        }\n    }\n}\n",
		    decide_device_votes(it->nhosts), timers.device_timeout_ms,
		    timers.sync_timeout_ms, gateways);
}

/*
 * Plans the node attribute "zone" of each node. The zones determine where the
 * first primary runs, but do not move it later, so they must be set before the
 * database's resource exists.
 */
static void
plan_zones(const struct conversion *it)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		EACH_HOST (host, it)
			if (zone_has(it, z, "hosts", host->section))
				plan_step_begin(it->plan,
				    "pcs node attribute %s zone=%s", host->name,
				    zones[z]);
}

/*
 * Adds the parameters for zones and cascaded standbys. "zones" is omitted for a
 * single zone, where it would have no effect.
 */
static void
add_zones(const struct conversion *it)
{
	g_autoptr(GString) names = g_string_new("");
	g_autoptr(GString) cascades = g_string_new("");

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (value(it, zones[z], "hosts")[0] != '\0')
			g_string_append_printf(names, ",%s", zones[z]);
	EACH_HOST (host, it)
		for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
			if (zone_has(it, z, "cascades", host->section)) {
				g_string_append_printf(
				    cascades, ",%s", host->name);
				break;
			}
	if (names->len > 0 && strchr(names->str + 1, ',') != NULL)
		plan_step_arg(it->plan, "zones=%s", names->str + 1);
	if (cascades->len > 0)
		plan_step_arg(it->plan, "cascades=%s", cascades->str + 1);
}

/*
 * Adds the parameters for handling failures, but only those whose values differ
 * from the resource agent's defaults.
 */
static void
add_failures(const struct conversion *it)
{
	const char *double_primary = config(it, "double_primary_timeout");

	if (items_same(config(it, "primary_down_handle_method"), "restart"))
		plan_step_add(it->plan,
		    "on_primary_failure=restart restart_limit=%u restart_window=%u",
		    it->values.restart_limit, it->values.restart_window_s);
	if (double_primary[0] != '\0' &&
	    atoi(double_primary) != DOUBLE_PRIMARY_S)
		plan_step_arg(it->plan, "double_primary_timeout=%d",
		    atoi(double_primary));
	if (it->values.ignores_memory_errors)
		plan_step_arg(it->plan, "uce_detection=false");
}

static void
plan_database(const struct conversion *it)
{
	struct plan *plan = it->plan;
	const char *port = config(it, "db_port");

	plan_step_begin(plan, "pcs property set load-threshold=0%%");
	plan_step_begin(plan, CIB_SET_TRANSITION_DELAY);
	cluster_steps_database(
	    plan, "db", config(it, "db_datadir"), it->local->gausshome);
	if (port[0] != '\0')
		plan_step_arg(plan, "port=%s", port);
	/* With two nodes, the primary must be able to continue alone, as with
	 * MogHA. */
	if (it->values.is_lite)
		plan_step_arg(plan, "mode=lite");
	else if (it->nhosts == 2)
		plan_step_add(plan, "sync_standbys=1 sync_least=0");
	add_zones(it);
	add_failures(it);
	plan->has_metadatabase = it->values.conninfo[0] != '\0';
	if (plan->has_metadatabase)
		plan_step_arg(plan, "metadatabase=%s", it->values.conninfo);
	plan_step_add(plan, PLAN_STEP_OPERATIONS " meta");
	plan_step_add(plan, "migration-threshold=%u failure-timeout=%us",
	    it->values.restart_limit, it->values.restart_window_s);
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
plan_vip(const struct conversion *it, unsigned number, const struct cib *cib)
{
	const char *zone = zones[number - 1],
		   *name = FORMATTED("vip%u", number);
	const char *inside = value(it, zone, "hosts");
	char outside[IMPORT_HOSTS_MAX * SETTINGS_VALUE_MAX + 1] = "";
	const struct cib_vip *existing =
	    cib != NULL ? decide_resources_find_vip(cib, name) : NULL;

	if (value(it, zone, "vip")[0] == '\0')
		return;
	if (existing != NULL &&
	    decide_resources_find_address(cib, value(it, zone, "vip")) == NULL)
		why_set(&it->plan->obstacle,
		    "%s has another address than %.64s: pcs resource update changes it",
		    name, value(it, zone, "vip"));
	if (existing != NULL && !existing->is_disabled)
		return;
	EACH_HOST (host, it)
		if (inside[0] != '\0' && !items_have(inside, host->section))
			items_append(outside, sizeof(outside), host->name);
	if (existing == NULL)
		cluster_steps_address(it->plan, name, value(it, zone, "vip"));
	(void)cluster_steps_bind(it->plan, name, "db-clone",
	    outside[0] != '\0' ? "influence=false" : "", cib, existing);
	if (outside[0] != '\0') {
		plan_step_begin(
		    it->plan, "pcs constraint location %s avoids", name);
		plan_step_add_list(it->plan, outside + 1);
	}
	plan_step_begin(it->plan, "pcs resource enable %s", name);
}

/*
 * Plans longer timeouts if the tolerance for stalls needs them. An existing
 * cluster keeps its tolerance, or its timers if it has no tolerance.
 */
static void
plan_timeouts(const struct conversion *it)
{
	struct plan *plan = it->plan;
	unsigned seconds =
	    it->local->has_cluster ? it->local->tolerance_s : plan->tolerance_s;

	strcpy(plan->database, "db");
	plan->keeps_other_timers = seconds != plan->tolerance_s;
	if (!decide_timeouts_defaults_suffice(seconds))
		cluster_steps_tolerate(seconds, plan);
}

bool
import_plan_make(const struct node_conf *conf, const struct plan_host *local,
    struct plan *ret_plan, struct why *why)
{
	struct conversion it = {
		.conf = conf, .local = local, .plan = ret_plan, .why = why
	};

	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!import_check(&it))
		return false;
	plan_cluster(&it);
	plan_quorum(&it);
	plan_zones(&it);
	plan_database(&it);
	for (unsigned number = 1; number <= IMPORT_ZONES_MAX; number++)
		plan_vip(&it, number, NULL);
	plan_timeouts(&it);
	add_notes(&it);
	return plan_check(ret_plan, why);
}

void
import_plan_rest(const struct node_conf *conf, const struct plan_host *local,
    const struct cib *cib, bool has_short_timeouts, struct plan *plan)
{
	struct why why;
	struct conversion it = {
		.conf = conf, .local = local, .plan = plan, .why = &why
	};

	if (!import_check(&it))
		return;
	plan->nsteps = plan->nfirst;
	for (unsigned number = 1; number <= IMPORT_ZONES_MAX; number++)
		plan_vip(&it, number, cib);
	if (plan->nsteps > plan->nfirst || has_short_timeouts)
		plan_timeouts(&it);
}

/* These steps are left to the administrator: gaussha cannot create the
 * metadatabase's tables or store its password. */
void
import_print_rest(const struct plan *plan, FILE *out)
{
	char gateways[sizeof(plan->gateways) + 2];

	plan_print_access(plan, out);
	if (plan->gateways[0] != '\0' &&
	    shell_words_quote(plan->gateways + 1, gateways, sizeof(gateways)))
		language_print(out,
		    "# The gateway as quorum device, on every node whose corosync.conf does not have it\n# yet:\n"
		    "#     gaussha quorum enable --gateway %s\n",
		    gateways);
	if (plan->keeps_other_timers)
		language_print(out,
		    "# The cluster keeps its timers. To wait as long as MogHA did, once the database serves:\n"
		    "#     gaussha tolerate %u --apply\n",
		    plan->tolerance_s);
	if (plan->has_metadatabase)
		language_print(out,
		    "# The metadatabase needs the tables gaussha_history and gaussha_fencings,\n# doc/monitoring/README.md, and its password in .pgpass of the data directory's owner,\n"
		    "# on every node.\n");
}

/* Prints each setting and what replaces it, without passwords. */
static void
print_settings(const struct node_conf *conf, FILE *out)
{
	EACH_OF (entry, conf->list, conf->n) {
		const char *action =
		    import_mapping_of(entry->section, entry->name);

		output_line_format(out, "# [%s] %s = %s: %s", entry->section,
		    entry->name,
		    strstr(entry->name, "password") != NULL ? "..."
							    : entry->value,
		    action != NULL ? action : _("unknown, not taken over"));
	}
}

void
import_print(const struct plan *plan, const struct node_conf *conf, FILE *out)
{
	const char *quorum = plan->quorum;

	language_print(out, "# What replaces each setting:\n");
	print_settings(conf, out);
	fputc('\n', out);
	plan_print_notes(plan, out);
	language_print(out, "# By hand, if there is no cluster yet:\n");
	plan_print_steps(plan, 0, plan->nfirst, out);
	if (quorum[0] != '\0')
		language_print(out,
		    "# In /etc/corosync/corosync.conf of every node, replace the section quorum with:\n");
	for (struct text_line line; text_next_line(&quorum, &line);)
		output_line_format(
		    out, "#     %.*s", (int)line.length, line.at);
	language_print(out,
	    "pcs cluster start --all\n"
	    "pcs stonith create fence fence_gaussha\n\n"
	    "# Then, with MogHA stopped and disabled on every node; gaussha import --apply does this:\n");
	plan_print_steps(plan, plan->nfirst, plan->nsteps, out);
	import_print_rest(plan, out);
	language_print(out, "\n# Finally, on one node:\ngaussha check\n");
}
