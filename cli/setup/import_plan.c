/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/decide_timeouts.h"
#include "cli/cib.h"
#include "cli/items.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/import_check.h"
#include "cli/setup/import_here.h"
#include "cli/setup/import_mapping.h"
#include "cli/setup/import_meta.h"
#include "cli/setup/import_notes.h"
#include "cli/setup/import_step.h"
#include "cli/setup/resource_steps.h"
#include "cpg/decide_device_votes.h"
#include "fencing/tolerance.h"

/* The most links of a node in addition to the first.  With more, the command
 * for nine nodes would not fit. */
#define LINKS_MAX 2
/* Values that both MogHA and GaussHA use by default. */
#define DOUBLE_PRIMARY_S 10
#define RESTARTS_TEXT    "10/3"

static const char (*const zones)[8] = import_check_zones;

static const char *
value(const struct plan_of *of, const char *section, const char *name)
{
	return node_conf_value(of->conf, section, name);
}

static const char *
config(const struct plan_of *of, const char *name)
{
	return value(of, "config", name);
}

/* Takes the next address that differs from the host's ip.  Returns false at the
 * end of the list. */
static bool
next_link(const char **list, const char *ip, char ret_link[NODE_CONF_NAME_MAX])
{
	while (items_take(list, ret_link))
		if (!items_same(ret_link, ip))
			return true;
	return false;
}

/* The host's ip is the address of the first link. */
static void
describe_node(
    const struct plan_of *of, unsigned i, struct cluster_node *ret_node)
{
	const char *more = value(of, of->hosts[i], "heartbeat_ips");
	const char *ip = value(of, of->hosts[i], "ip");
	char link[NODE_CONF_NAME_MAX];

	snprintf(ret_node->name, sizeof(ret_node->name), "%s", of->names[i]);
	snprintf(ret_node->addresses[0], sizeof(ret_node->addresses[0]),
	    "%.63s", ip);
	ret_node->naddresses = 1;
	while (ret_node->naddresses <= LINKS_MAX && next_link(&more, ip, link))
		strcpy(ret_node->addresses[ret_node->naddresses++], link);
}

/* Corosync requires the same number of links on all nodes, so use the
 * lowest. */
static void
plan_cluster(const struct plan_of *of)
{
	struct cluster_node nodes[IMPORT_HOSTS_MAX] = { 0 };
	unsigned least = LINKS_MAX + 1;
	char name[IMPORT_CLUSTER_MAX];

	for (unsigned i = 0; i < of->nhosts; i++) {
		describe_node(of, i, &nodes[i]);
		if (nodes[i].naddresses < least)
			least = nodes[i].naddresses;
	}
	for (unsigned i = 0; i < of->nhosts; i++)
		nodes[i].naddresses = least;
	import_meta_cluster(of->conf, name);
	cluster_steps_authorise(nodes, of->nhosts, of->plan);
	cluster_steps_set_up(name, nodes, of->nhosts,
	    import_mapping_tolerance_s(of->conf),
	    config(of, "primary_lost_timeout")[0] != '\0'
		? "for primary_lost_timeout"
		: "MogHA's default of primary_lost_timeout",
	    of->plan);
	of->plan->nfirst = of->plan->nsteps;
}

/* Writes the gateways of all zones to the plan, each of them once. */
static void
plan_quorum(const struct plan_of *of)
{
	struct tolerance_timers timers =
	    tolerance_timers(of->plan->tolerance_s);
	char *gateways = of->plan->gateways, item[NODE_CONF_NAME_MAX];

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		for (const char *list = value(of, zones[z], "ping_list");
		     items_take(&list, item);)
			if (!items_have(gateways, item))
				items_append(
				    gateways, sizeof(of->plan->gateways), item);
	if (gateways[0] != '\0')
		snprintf(of->plan->quorum, sizeof(of->plan->quorum),
		    "quorum {\n    provider: corosync_votequorum\n"
		    "    wait_for_all: 0\n    device {\n"
		    "        model: gateway\n        votes: %u\n"
		    "        timeout: %u\n"
		    "        sync_timeout: %u\n        gateway {\n"
		    "            address:%s\n        }\n    }\n}\n",
		    decide_device_votes(of->nhosts), timers.device_timeout_ms,
		    timers.sync_timeout_ms, gateways);
}

/* Plans the node attributes with the zones.  They determine where the first
 * primary runs, and do not move it later, so they must be set before the
 * database resource exists. */
static void
plan_zones(const struct plan_of *of)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		for (unsigned h = 0; h < of->nhosts; h++) {
			if (!items_have(
				value(of, zones[z], "hosts"), of->hosts[h]))
				continue;
			import_step_begin(of->plan, "pcs node attribute");
			import_step_word(of->plan, "%s", of->names[h]);
			import_step_word(of->plan, "zone=%s", zones[z]);
		}
}

/* Adds a parameter with a list, unless it has fewer items than that. */
static void
add_list(const struct plan_of *of, const char *name, char *list, unsigned least)
{
	unsigned n = 0;

	for (char *c = list; *c != '\0'; c++)
		if (*c == ' ' && n++ > 0)
			*c = ',';
	if (n >= least)
		import_step_word(of->plan, "%s=%s", name, list + 1);
}

/* With a single zone the parameter "zones" would have no effect. */
static void
add_zones(const struct plan_of *of)
{
	char names[32] = "",
	     cascades[IMPORT_HOSTS_MAX * SETTINGS_VALUE_MAX + 1] = "";

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (value(of, zones[z], "hosts")[0] != '\0')
			items_append(names, sizeof(names), zones[z]);
	for (unsigned h = 0; h < of->nhosts; h++)
		for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
			if (items_have(value(of, zones[z], "cascades"),
				of->hosts[h])) {
				items_append(
				    cascades, sizeof(cascades), of->names[h]);
				break;
			}
	add_list(of, "zones", names, 2);
	add_list(of, "cascades", cascades, 1);
}

static void
read_restarts(
    const struct plan_of *of, unsigned *ret_times, unsigned *ret_seconds)
{
	const char *text = config(of, "restart_strategy");

	(void)import_mapping_restarts(
	    text[0] == '\0' ? RESTARTS_TEXT : text, ret_times, ret_seconds);
}

/* Adds only values that differ from the resource agent's defaults. */
static void
add_failures(const struct plan_of *of)
{
	const char *double_primary = config(of, "double_primary_timeout");
	unsigned times, seconds;

	read_restarts(of, &times, &seconds);
	if (items_same(config(of, "primary_down_handle_method"), "restart")) {
		import_step_word(of->plan, "on_primary_failure=restart");
		import_step_word(of->plan, "restart_limit=%u", times);
		import_step_word(of->plan, "restart_window=%u", seconds);
	}
	if (double_primary[0] != '\0' &&
	    atoi(double_primary) != DOUBLE_PRIMARY_S)
		import_step_word(of->plan, "double_primary_timeout=%d",
		    atoi(double_primary));
	if (import_mapping_is_off(config(of, "uce_error_detection")))
		import_step_word(of->plan, "uce_detection=false");
}

static void
add_metadatabase(const struct plan_of *of)
{
	char conninfo[CONNINFO_MAX];

	if (!import_meta_conninfo(of->conf, conninfo) || conninfo[0] == '\0')
		return;
	of->plan->has_metadatabase = true;
	import_step_word(of->plan, "metadatabase=%s", conninfo);
}

static void
plan_database(const struct plan_of *of)
{
	struct import_plan *plan = of->plan;
	const char *port = config(of, "db_port");
	unsigned times, seconds;

	import_step_begin(plan, "pcs property set load-threshold=0%");
	import_step_begin(plan, CIB_SET_TRANSITION_DELAY);
	resource_steps_database(
	    plan, "db", config(of, "db_datadir"), of->here->gausshome);
	if (port[0] != '\0')
		import_step_word(plan, "port=%s", port);
	/* With two nodes, the primary must be able to continue alone, as with
	 * MogHA. */
	if (import_mapping_is_on(config(of, "lite_mode")))
		import_step_word(plan, "mode=lite");
	else if (of->nhosts == 2)
		import_step_add(plan, "sync_standbys=1 sync_least=0");
	add_zones(of);
	add_failures(of);
	add_metadatabase(of);
	read_restarts(of, &times, &seconds);
	import_step_add(plan, IMPORT_STEP_OPERATIONS " meta");
	import_step_word(plan, "migration-threshold=%u", times);
	import_step_word(plan, "failure-timeout=%us", seconds);
	/* This word must be last: future versions of pcs apply options after it
	 * to the clone. */
	import_step_word(plan, "promotable");
}

/* Plans the address of a zone, which stays in it.  A zone for which no hosts
 * are configured contains all of them.  Without influence=false the constraints
 * of the address would also influence which node Pacemaker promotes. */
static void
plan_vip(const struct plan_of *of, unsigned number)
{
	const char *zone = zones[number - 1];
	const char *inside = value(of, zone, "hosts");
	char name[16], outside[IMPORT_HOSTS_MAX * SETTINGS_VALUE_MAX + 1] = "";

	if (value(of, zone, "vip")[0] == '\0')
		return;
	for (unsigned h = 0; inside[0] != '\0' && h < of->nhosts; h++)
		if (!items_have(inside, of->hosts[h]))
			items_append(outside, sizeof(outside), of->names[h]);
	snprintf(name, sizeof(name), "vip%u", number);
	resource_steps_address(of->plan, name, value(of, zone, "vip"));
	resource_steps_bind(of->plan, name, "db-clone",
	    outside[0] != '\0' ? "influence=false" : "");
	if (outside[0] != '\0') {
		import_step_begin(of->plan, "pcs constraint location");
		import_step_word(of->plan, "%s", name);
		import_step_word(of->plan, "avoids");
		import_step_add(of->plan, outside + 1);
	}
	resource_steps_enable(of->plan, name);
}

/* An existing cluster keeps its tolerance, or its timers if it has none. */
static void
plan_timeouts(const struct plan_of *of)
{
	struct import_plan *plan = of->plan;
	unsigned seconds =
	    of->here->has_cluster ? of->here->tolerance_s : plan->tolerance_s;

	strcpy(plan->database, "db");
	plan->keeps_other_timers = seconds != plan->tolerance_s;
	if (!decide_timeouts_defaults_suffice(seconds))
		cluster_steps_tolerate(seconds, plan);
}

bool
import_plan_make(const struct node_conf *conf, const struct import_here *here,
    struct import_plan *ret_plan, struct why *why)
{
	struct plan_of of = {
		.conf = conf, .here = here, .plan = ret_plan, .why = why
	};

	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!import_check(&of))
		return false;
	plan_cluster(&of);
	plan_quorum(&of);
	plan_zones(&of);
	plan_database(&of);
	for (unsigned number = 1; number <= IMPORT_ZONES_MAX; number++)
		plan_vip(&of, number);
	plan_timeouts(&of);
	import_notes(&of);
	return import_step_check(ret_plan, why);
}
