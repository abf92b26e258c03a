/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plan_host.h"

#include <arpa/inet.h>
#include <glib.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include "cli/check/check_host.h"
#include "cli/check/findings.h"
#include "cli/items.h"
#include "gauss/files/mot_files.h"
#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/text.h"

static bool
has_server(const char *gausshome)
{
	return access(FORMATTED("%s/bin/gaussdb", gausshome), X_OK) == 0;
}

static void
find_gausshome(const struct instance *owner, struct plan_host *local)
{
	const char *from_env = getenv("GAUSSHOME");

	if (from_env != NULL && from_env[0] == '/' &&
	    strlen(from_env) < sizeof(local->gausshome)) {
		strcpy(local->gausshome, from_env);
		return;
	}
	if (server_opts_gausshome(
		owner, local->gausshome, sizeof(local->gausshome)) &&
	    has_server(local->gausshome))
		return;
	strcpy(local->gausshome, USUAL_GAUSSHOME);
	local->is_guess = !has_server(USUAL_GAUSSHOME);
}

bool
host_is_loopback(const char *address)
{
	return g_str_has_prefix(address, "127.") || strcmp(address, "::1") == 0;
}

char **
host_resolve(const char *name, int *ret_error)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_DGRAM };
	GPtrArray *addresses = g_ptr_array_new();
	struct addrinfo *found = NULL;
	char text[64];

	*ret_error = getaddrinfo(name, NULL, &hints, &found);
	for (const struct addrinfo *at = found; at != NULL; at = at->ai_next)
		if (getnameinfo(at->ai_addr, at->ai_addrlen, text, sizeof(text),
			NULL, 0, NI_NUMERICHOST) == 0 &&
		    !host_is_loopback(text))
			g_ptr_array_add(addresses, g_strdup(text));
	if (found != NULL)
		freeaddrinfo(found);
	g_ptr_array_add(addresses, NULL);
	return (char **)g_ptr_array_free(addresses, FALSE);
}

static void
add_address(struct plan_host *local, const char *node, const char *address)
{
	struct plan_host_address *added = &local->addresses[local->naddresses];

	/* Skips loopback addresses: a host's own name may resolve to one, and
	 * Debian's default corosync.conf contains one. */
	if (local->naddresses == PLAN_ADDRESSES_MAX ||
	    host_is_loopback(address))
		return;
	TEXT_COPY(added->node, node);
	snprintf(added->address, sizeof(added->address), "%.63s", address);
	local->naddresses++;
}

/*
 * Adds a node's link address as corosync.conf writes it, and the IP addresses
 * to which it resolves.
 */
static void
add_link(struct plan_host *local, const char *node, const char *link)
{
	int error;
	g_auto(GStrv) found = host_resolve(link, &error);

	add_address(local, node, link);
	for (char **at = found; *at != NULL && !items_is_ip(link); at++)
		add_address(local, node, *at);
}

void
plan_host_add_nodes(const struct settings *corosync, struct plan_host *local)
{
	for (unsigned node = 0; node < SETTINGS_NODES_MAX; node++) {
		/*
		 * If corosync.conf gives a node no name, Pacemaker uses its
		 * ring0_addr, unless that is an IP address.
		 */
		const char *name = settings_node_name(corosync, node);

		if (name == NULL || items_is_ip(name))
			continue;
		for (unsigned link = 0; link < SETTINGS_LINKS_MAX; link++) {
			const char *address = settings_of_node(
			    corosync, node, FORMATTED("ring%u_addr", link));

			if (address != NULL)
				add_link(local, name, address);
		}
	}
	local->has_cluster = local->naddresses > 0;
	local->tolerance_s = settings_tolerance_s(corosync);
	local->device = declaration_of(corosync);
}

void
plan_host_read_cluster(struct plan_host *local)
{
	static struct settings corosync;

	memset(local, 0, sizeof(*local));
	if (settings_read(&corosync))
		plan_host_add_nodes(&corosync, local);
}

void
plan_host_observe(const char *datadir, struct plan_host *ret_local)
{
	static struct instance owner;

	plan_host_read_cluster(ret_local);
	/* Ignore a failure: datadir need not exist on this host. */
	(void)owner_find(datadir, &owner);
	find_gausshome(&owner, ret_local);
	if (instance_storage_is_supported(&owner, &ret_local->unsupported))
		(void)mot_files_are_supported(&owner, &ret_local->unsupported);
}

const char *
plan_host_find_node(const struct plan_host *local, const char *address)
{
	for (unsigned i = 0; i < local->naddresses; i++)
		if (items_same(local->addresses[i].address, address))
			return local->addresses[i].node;
	return NULL;
}

void
host_name_user(uid_t uid, char ret_name[ACCOUNT_NAME_MAX])
{
	struct account account;

	if (account_find(uid, &account))
		memcpy(ret_name, account.name, ACCOUNT_NAME_MAX);
	else
		snprintf(ret_name, ACCOUNT_NAME_MAX, "%u", (unsigned)uid);
}

void
host_usual_owner(const char *gausshome, char ret_owner[ACCOUNT_NAME_MAX])
{
	struct account account;
	struct stat st;

	strcpy(ret_owner, USUAL_OWNER);
	if (stat(gausshome, &st) != 0)
		return;
	if (st.st_uid == 0 && (!has_server(gausshome) ||
				  account_find_named(USUAL_OWNER, &account) ||
				  stat(USUAL_DIRECTORY, &st) != 0))
		return;
	if (st.st_uid != 0 && account_find(st.st_uid, &account))
		memcpy(ret_owner, account.name, sizeof(account.name));
}

void
host_find_usual_owner(const char *datadir, char ret_owner[ACCOUNT_NAME_MAX])
{
	static struct plan_host local;

	plan_host_observe(datadir, &local);
	host_usual_owner(local.gausshome, ret_owner);
}

bool
host_has_programs(const char *owner)
{
	return HOST_SUCCEEDS("su", "-", owner, "-c", "command -v gs_initdb");
}

bool
host_is_debian_example(const char *text)
{
	static struct settings corosync;
	const char *address;

	if (!settings_of_file(text, &corosync) ||
	    settings_find(&corosync, "nodelist.node.1.ring0_addr") != NULL)
		return false;
	address = settings_find(&corosync, "nodelist.node.0.ring0_addr");
	return address != NULL && strcmp(address, "127.0.0.1") == 0;
}

bool
host_has_debian_example(void)
{
	return host_is_debian_example(
	    host_read_file("/etc/corosync", "corosync.conf"));
}

bool
host_parse_default_route(const char *text, char ret_gateway[64])
{
	g_autofree char *hex =
	    host_match("^\\S+\\s+0{8}\\s+(?!0{8})([0-9A-F]{8})", text);
	/* The kernel prints the address in network byte order. */
	struct in_addr address = {
		hex != NULL ? (in_addr_t)strtoul(hex, NULL, 16) : 0
	};

	return hex != NULL &&
	       inet_ntop(AF_INET, &address, ret_gateway, 64) != NULL;
}

bool
host_find_default_route(char ret_gateway[64])
{
	return host_parse_default_route(
	    host_read_file("/proc/net", "route"), ret_gateway);
}

#define MODULES "/var/lib/selinux/targeted/active/modules"

bool
host_selinux_confines_daemons(const char *root)
{
	return host_read_file(root, "sys/fs/selinux/enforce")[0] == '1' &&
	       HOST_HAS("%s" MODULES "/100", root) &&
	       (!HOST_HAS("%s" MODULES "/100/unconfined", root) ||
		   HOST_HAS("%s" MODULES "/disabled/unconfined", root));
}
