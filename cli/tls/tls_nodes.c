/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/tls/tls_nodes.h"

#include <string.h>

#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/tls/tls_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/text.h"

/* Adds a name, or an address without its prefix length. */
static void
add_name(struct tls_nodes *nodes, const char *text)
{
	char name[AUTHORITY_NAME_MAX];

	if (text == NULL)
		return;
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(text, "/"), text);
	if (!text_has_word(nodes->names, name))
		items_append(nodes->names, sizeof(nodes->names), name);
}

static void
add_nodes(struct tls_nodes *nodes, const struct settings *corosync)
{
	char link[32];

	for (unsigned i = 0; i < settings_nodes(corosync); i++) {
		add_name(nodes, settings_of_node(corosync, i, "name"));
		for (unsigned k = 0; k < SETTINGS_LINKS_MAX; k++) {
			snprintf(link, sizeof(link), "ring%u_addr", k);
			add_name(nodes, settings_of_node(corosync, i, link));
		}
	}
}

static bool
open_resource(const char *database, struct tls_nodes *nodes,
    char ret_primary[CIB_NAME_MAX], struct why *why)
{
	const struct cib_database *resource;
	static struct instance instance;
	struct selection selection;
	static struct cib cib;

	if (!selection_open(database, &selection, why))
		return false;
	snprintf(nodes->database, CIB_NAME_MAX, "%.63s", selection.name);
	snprintf(ret_primary, CIB_NAME_MAX, "%s",
	    status_lookup_primary_name(selection.database));
	selection_close(&selection);
	memset(&cib, 0, sizeof(cib));
	resource = cib_query_database(nodes->database, &cib, why);
	if (resource == NULL || !cib_query_constraints(&cib, why) ||
	    !cib_open_instance(resource, &instance, why))
		return false;
	TEXT_COPY(nodes->owner, instance.owner);
	for (unsigned i = 0; i < cib.nvips; i++)
		if (cib_vip_may_serve(&cib, &cib.vips[i], resource))
			add_name(nodes, cib.vips[i].ip);
	return true;
}

static bool
open_directory(const char *database, const char *datadir,
    struct tls_nodes *nodes, struct why *why)
{
	static struct instance instance;
	static struct account owner;

	if (!owner_find(datadir, &instance) ||
	    !account_find(instance.uid, &owner))
		return why_fail(why, "%.300s is no data directory", datadir);
	TEXT_COPY(nodes->database, database);
	TEXT_COPY(nodes->owner, owner.name);
	return true;
}

/* Lists the primary first, because clients verify its certificate. */
static void
list_nodes(struct tls_nodes *nodes, const struct settings *corosync,
    const char *primary_name)
{
	struct remote_nodes *cluster = &nodes->cluster;
	struct remote_node *primary;

	remote_list(corosync, cluster);
	primary = remote_find(cluster, primary_name);
	nodes->n = 0;
	if (primary != NULL)
		nodes->all[nodes->n++] = primary;
	if (primary != &cluster->self)
		nodes->all[nodes->n++] = &cluster->self;
	for (unsigned i = 0; i < cluster->n; i++)
		if (primary != &cluster->others[i])
			nodes->all[nodes->n++] = &cluster->others[i];
}

/* A node that is off is no failure: it is added to nodes->silent. */
static bool
ask_nodes(struct tls_nodes *nodes, const struct envelope_command *command,
    const struct tls_files *request, struct why *why)
{
	bool ok = true;

	nodes->silent[0] = '\0';
	for (unsigned i = 0; i < nodes->n; i++)
		remote_send(nodes->all[i], command, request);
	for (unsigned i = 0; i < nodes->n; i++) {
		struct remote_node *node = nodes->all[i];

		if (remote_receive(node))
			continue;
		if (node->state == REMOTE_OFFLINE ||
		    node->state == REMOTE_NO_KEEPER)
			items_join(
			    nodes->silent, sizeof(nodes->silent), node->name);
		else if (node->state == REMOTE_TOO_OLD)
			ok = why_fail(why,
			    "%s runs a GaussHA before 0.9.0: upgrade it first",
			    node->name);
		else
			ok = why_fail(
			    why, "on %s, %s", node->name, node->why.text);
	}
	return ok;
}

static void
choose_identities(struct tls_nodes *nodes)
{
	nodes->server[0] = nodes->authority[0] = nodes->voters[0] = '\0';
	nodes->differ = false;
	for (unsigned i = 0; i < nodes->n; i++) {
		const struct tls_files *files = nodes->all[i]->data;

		if (files != NULL && nodes->server[0] == '\0')
			TEXT_COPY(nodes->server, files->server);
	}
	for (unsigned i = 0; i < nodes->n; i++) {
		const struct tls_files *files = nodes->all[i]->data;

		if (files != NULL && nodes->authority[0] == '\0' &&
		    (nodes->server[0] == '\0' ||
			authority_has_signed(files->authority, nodes->server)))
			TEXT_COPY(nodes->authority, files->authority);
	}
	for (unsigned i = 0; i < nodes->n; i++) {
		const struct tls_files *files = nodes->all[i]->data;

		if (files == NULL)
			continue;
		if (files->owner[0] == '\0')
			items_join(nodes->voters, sizeof(nodes->voters),
			    nodes->all[i]->name);
		else if (strcmp(files->server, nodes->server) != 0 ||
			 strcmp(files->authority, nodes->authority) != 0)
			nodes->differ = true;
	}
}

bool
tls_nodes_observe(const char *database, const char *datadir, const char *vips,
    struct tls_nodes *nodes, struct why *why)
{
	char primary[CIB_NAME_MAX] = "", vip[NODE_CONF_NAME_MAX];
	static struct settings corosync;

	nodes->names[0] = '\0';
	if (datadir[0] != '\0' ? !open_directory(database, datadir, nodes, why)
			       : !open_resource(database, nodes, primary, why))
		return false;
	if (!settings_read(&corosync))
		return why_fail(why, COROSYNC_FILE " cannot be read");
	if (!settings_are_encrypted(&corosync))
		return why_fail(why,
		    "Corosync would send the keys unencrypted: run pcs cluster config update crypto cipher=aes256 hash=sha256");
	while (items_next(&vips, vip))
		add_name(nodes, vip);
	add_nodes(nodes, &corosync);
	list_nodes(nodes, &corosync, primary);
	if (!ask_nodes(nodes, &tls_files_read_command,
		&(struct tls_files){
		    .database = nodes->database, .owner = nodes->owner },
		why))
		return false;
	choose_identities(nodes);
	return true;
}

bool
tls_nodes_have_site_certificate(const struct tls_nodes *nodes)
{
	return nodes->server[0] != '\0' && nodes->authority[0] == '\0';
}

bool
tls_nodes_spread(struct tls_nodes *nodes, struct why *why)
{
	const struct tls_files files = { nodes->database, nodes->owner,
		nodes->server, nodes->authority };

	if (!tls_nodes_have_site_certificate(nodes) &&
	    ((nodes->authority[0] == '\0' &&
		 !authority_make(nodes->database, nodes->authority, why)) ||
		!authority_issue(
		    nodes->authority, nodes->names, nodes->server, why)))
		return false;
	return ask_nodes(nodes, &tls_files_write_command, &files, why);
}
