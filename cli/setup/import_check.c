/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_check.h"

#include <stdio.h>
#include <string.h>

#include "cli/items.h"
#include "cli/setup/import_here.h"
#include "cli/setup/import_meta.h"

const char import_check_zones[IMPORT_ZONES_MAX][8] = { "zone1", "zone2",
	"zone3" };

static const char *
value(const struct plan_of *of, const char *section, const char *name)
{
	return node_conf_value(of->conf, section, name);
}

/* The setting must exist. */
static unsigned
line_of(const struct plan_of *of, const char *section, const char *name)
{
	return node_conf_find(of->conf, section, name)->line;
}

/* Finds the cluster node with one of the host's addresses, or with its
 * section's name.  Returns NULL if there is none. */
static const char *
node_of(const struct plan_of *of, const char *section)
{
	const char *list = value(of, section, "heartbeat_ips");
	const char *node = import_here_node(of->here, value(of, section, "ip"));
	char address[NODE_CONF_NAME_MAX];

	while (node == NULL && items_take(&list, address))
		node = import_here_node(of->here, address);
	for (unsigned i = 0; node == NULL && i < of->here->naddresses; i++)
		if (strcmp(of->here->addresses[i].node, section) == 0)
			node = section;
	return node;
}

static bool
has_own_ip(const struct plan_of *of, const char *section)
{
	const char *ip = value(of, section, "ip");

	for (unsigned i = 0; i < of->nhosts; i++)
		if (items_same(value(of, of->hosts[i], "ip"), ip)) {
			why_set(of->why,
			    "line %u: [%s] has the same ip as [%s]: %s",
			    line_of(of, section, "ip"), section, of->hosts[i],
			    ip);
			return false;
		}
	return true;
}

static bool
find_hosts(struct plan_of *of)
{
	for (unsigned i = 1; i <= IMPORT_HOSTS_MAX; i++) {
		char *section = of->hosts[of->nhosts];
		const char *node;

		snprintf(section, sizeof(of->hosts[0]), "host%u", i % 10);
		if (value(of, section, "ip")[0] == '\0')
			continue;
		if (!has_own_ip(of, section))
			return false;
		node = node_of(of, section);
		of->is_member[of->nhosts] = node != NULL;
		snprintf(of->names[of->nhosts++], sizeof(of->names[0]), "%s",
		    node == NULL ? section : node);
	}
	if (of->nhosts >= 2)
		return true;
	why_set(of->why,
	    "it has %u nodes with an ip in [host1] to [host9], but a cluster needs at least 2",
	    of->nhosts);
	return false;
}

static bool
has_host(const struct plan_of *of, const char *name)
{
	for (unsigned i = 0; i < of->nhosts; i++)
		if (items_same(of->hosts[i], name))
			return true;
	return false;
}

static bool
are_hosts(const struct plan_of *of, const char *zone, const char *name)
{
	const char *list = value(of, zone, name);
	char host[NODE_CONF_NAME_MAX];

	while (!items_are_over(list)) {
		bool has_item = items_take(&list, host);

		if (has_item && has_host(of, host))
			continue;
		why_set(of->why,
		    "line %u: %s of [%s]: there is no section [%s] with an ip",
		    line_of(of, zone, name), name, zone,
		    has_item ? host : list);
		return false;
	}
	return true;
}

/* A virtual address must not be a node's own address. */
static bool
is_free(const struct plan_of *of, const char *zone)
{
	const char *vip = value(of, zone, "vip");
	char address[NODE_CONF_NAME_MAX];

	snprintf(address, sizeof(address), "%.*s", (int)strcspn(vip, "/"), vip);
	for (unsigned i = 0; i < of->nhosts; i++)
		if (items_have(value(of, of->hosts[i], "ip"), address) ||
		    items_have(
			value(of, of->hosts[i], "heartbeat_ips"), address)) {
			why_set(of->why,
			    "line %u: vip of [%s] is an own address of [%s], but must be a free address: %s",
			    line_of(of, zone, "vip"), zone, of->hosts[i], vip);
			return false;
		}
	return true;
}

bool
import_check(struct plan_of *of)
{
	char conninfo[CONNINFO_MAX];

	if (of->conf->n == 0) {
		why_set(of->why, "it has no settings");
		return false;
	}
	if (value(of, "config", "db_datadir")[0] == '\0') {
		why_set(of->why, "[config] has no db_datadir");
		return false;
	}
	if (!import_meta_conninfo(of->conf, conninfo)) {
		why_set(of->why,
		    "host, port, db and user of [meta] make a connection string of more than %d bytes",
		    CONNINFO_MAX - 1);
		return false;
	}
	if (!import_mapping_check(of->conf, of->why) || !find_hosts(of))
		return false;
	for (unsigned z = 0; z < IMPORT_ZONES_MAX; z++) {
		const char *zone = import_check_zones[z];

		if (!are_hosts(of, zone, "hosts") ||
		    !are_hosts(of, zone, "cascades") || !is_free(of, zone))
			return false;
	}
	return true;
}
