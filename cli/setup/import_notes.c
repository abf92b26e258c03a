/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_notes.h"

#include <stdio.h>
#include <string.h>

#include "cli/items.h"
#include "cli/setup/import_check.h"
#include "cli/setup/import_here.h"
#include "cli/setup/import_meta.h"
#include "cli/setup/import_step.h"
#include "cli/setup/plain_text.h"
#include "cli/setup/vip_address.h"
#include "cli/tolerance_settings.h"

/* --apply fails with the first obstacle, since others may follow from it. */
static void
note_obstacle(const struct plan_of *of, const struct why *why)
{
	import_step_note(of->plan, "%s", why->text);
	if (of->plan->obstacle.text[0] == '\0')
		of->plan->obstacle = *why;
}

static void
note_installation(const struct plan_of *of)
{
	struct why why;

	if (of->here->unsupported.text[0] != '\0')
		note_obstacle(of, &of->here->unsupported);
	if (!of->here->is_guess)
		return;
	why_set(&why,
	    "gausshome=%s is a guess, since no openGauss was found on this host: run GAUSSHOME=DIRECTORY gaussha import FILE",
	    of->here->gausshome);
	note_obstacle(of, &why);
}

static void
note_members(const struct plan_of *of)
{
	const struct import_here *here = of->here;
	char nodes[256] = "";
	struct why why;

	if (!here->has_cluster) {
		why_set(&why,
		    "there is no cluster on this host yet: the first commands that gaussha import prints create it");
		note_obstacle(of, &why);
		return;
	}
	for (unsigned i = 0; i < here->naddresses; i++)
		if (!items_have(nodes, here->addresses[i].node))
			items_append(
			    nodes, sizeof(nodes), here->addresses[i].node);
	for (unsigned h = 0; h < of->nhosts; h++) {
		if (of->is_member[h])
			continue;
		why_set(&why,
		    "[%s], %s, is not a node of the cluster on this host, which has%s",
		    of->hosts[h], node_conf_value(of->conf, of->hosts[h], "ip"),
		    nodes);
		note_obstacle(of, &why);
	}
}

static bool
zone_has(
    const struct plan_of *of, unsigned zone, const char *name, const char *item)
{
	return items_have(
	    node_conf_value(of->conf, import_check_zones[zone], name), item);
}

/* The plan sets a node's attribute once for each zone, so the last one wins. */
static void
note_zones(const struct plan_of *of)
{
	for (unsigned h = 0; h < of->nhosts; h++) {
		const char *first = NULL, *last = NULL;

		for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
			if (zone_has(of, z, "hosts", of->hosts[h])) {
				last = import_check_zones[z];
				first = first == NULL ? last : first;
			}
		if (first != last)
			import_step_note(of->plan,
			    "line %u: %s of [%s] is already in [%s], but a node has only one zone: it gets %s, and may run the virtual addresses of both",
			    node_conf_find(of->conf, last, "hosts")->line,
			    of->hosts[h], last, first, last);
	}
}

/* Returns true if half of all nodes are in this zone, so that the other half
 * depends on the quorum device. */
static bool
is_half(const struct plan_of *of, unsigned zone)
{
	unsigned n = 0;

	for (unsigned h = 0; h < of->nhosts; h++)
		n += zone_has(of, zone, "hosts", of->hosts[h]);
	return n * 2 == of->nhosts;
}

/* Returns true if another zone lists this gateway. */
static bool
outlives(const struct plan_of *of, const char *gateway, unsigned zone)
{
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		if (z != zone && zone_has(of, z, "ping_list", gateway))
			return true;
	return false;
}

/* Warns if a zone's failure would leave too few gateways.  MogHA's nodes ping
 * the gateways of their own zone only.  With GaussHA every node pings all
 * gateways, and more than half of them must answer. */
static void
note_gateways(const struct plan_of *of)
{
	char gateway[NODE_CONF_NAME_MAX];

	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++) {
		const char *list = of->plan->gateways;
		unsigned n = 0, nleft = 0;

		for (; items_take(&list, gateway); n++)
			nleft += outlives(of, gateway, z);
		if (n == 0 || nleft * 2 > n || !is_half(of, z))
			continue;
		import_step_note(of->plan,
		    "every node pings all gateways, and more than half must answer: if %s fails together with its gateways, %u of %u are left, and the other nodes stop too. Add a gateway that does not depend on any zone to ping_list of all zones",
		    import_check_zones[z], nleft, n);
		return;
	}
	if (of->plan->gateways[0] == '\0' && of->nhosts % 2 == 0)
		import_step_note(of->plan,
		    "%u nodes and no ping_list: when half of them fail, the other half stops. Set a gateway on every node: gaussha quorum enable --gateway ADDRESS",
		    of->nhosts);
}

/* Only a virtual address can have a prefix length in this file. */
static void
note_broadcast(const struct plan_of *of, const char *zone)
{
	const char *list = node_conf_value(of->conf, zone, "ping_list");
	const char *vip = node_conf_value(of->conf, zone, "vip");
	char gateway[NODE_CONF_NAME_MAX];

	while (items_take(&list, gateway))
		if (vip_address_broadcasts(vip, gateway))
			import_step_note(of->plan,
			    "line %u: %s in ping_list of [%s] looks like a broadcast address, which counts as a gateway that never answers: write the router's address instead",
			    node_conf_find(of->conf, zone, "ping_list")->line,
			    gateway, zone);
}

/* A missing key keeps the meaning that earlier releases gave it, although
 * MogHA's differs. */
static void
note_defaults(const struct plan_of *of)
{
	if (node_conf_value(of->conf, "config", "lite_mode")[0] == '\0')
		import_step_note(of->plan,
		    "lite_mode is not set, and False is assumed although MogHA's default is True: GaussHA will write synchronous_standby_names, and fail over more than once. For a pair that should not, write lite_mode=True in [config]");
	if (node_conf_value(
		of->conf, "config", "primary_down_handle_method")[0] == '\0')
		import_step_note(of->plan,
		    "primary_down_handle_method is not set, and failover is assumed although MogHA's template has restart: to restart a crashed primary on its node first, write primary_down_handle_method=restart in [config]");
}

static void
note_timeout(const struct plan_of *of, const char *name, const char *reason)
{
	const struct node_conf_entry *entry =
	    node_conf_find(of->conf, "config", name);
	char tolerance[16];

	snprintf(tolerance, sizeof(tolerance), "%u", of->plan->tolerance_s);
	if (entry != NULL && entry->value[0] != '\0' &&
	    strcmp(entry->value, tolerance) != 0)
		import_step_note(of->plan,
		    "line %u: %s becomes %s s, because %s", entry->line, name,
		    tolerance, reason);
}

static void
note_cluster(const struct plan_of *of)
{
	const struct node_conf_entry *name =
	    node_conf_find(of->conf, "meta", "ha_name");
	char cluster[IMPORT_CLUSTER_MAX];

	if (name == NULL || name->value[0] == '\0')
		return;
	import_meta_cluster(of->conf, cluster);
	if (strcmp(name->value, cluster) != 0)
		import_step_note(of->plan,
		    "line %u: ha_name %s is too long for pcs or has characters that it refuses: the cluster and its events are named %s",
		    name->line, name->value, cluster);
}

static void
note_settings(const struct plan_of *of)
{
	for (unsigned i = 0; i < of->conf->n; i++) {
		const struct node_conf_entry *entry = &of->conf->list[i];

		if (!import_mapping_is_known(entry->section, entry->name))
			import_step_note(of->plan,
			    "line %u: %s of [%s] is unknown and not taken over",
			    entry->line, entry->name, entry->section);
		else if (!plain_text_is_utf8(entry->value))
			import_step_note(of->plan,
			    "line %u: %s of [%s] is not in UTF-8, and its bytes are not converted: save the file as UTF-8",
			    entry->line, entry->name, entry->section);
	}
}

void
import_notes(const struct plan_of *of)
{
	note_installation(of);
	note_members(of);
	note_zones(of);
	note_gateways(of);
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++)
		note_broadcast(of, import_check_zones[z]);
	note_cluster(of);
	note_settings(of);
	note_defaults(of);
	note_timeout(
	    of, "primary_lost_timeout", "the tolerance is in " TOLERANCE_RANGE);
	note_timeout(of, "primary_lonely_timeout",
	    "one tolerance replaces it and primary_lost_timeout");
}
