/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/listening.h"

#include <string.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/items.h"
#include "cli/settings/change.h"
#include "gauss/files/small_file.h"
#include "lib/array.h"
#include "lib/text.h"

bool
listening_is_allowed(void)
{
	char text[16];

	return access(LISTENING_FILE, F_OK) == 0 &&
	       small_file_read("/proc/sys/net/ipv4", "ip_nonlocal_bind", text,
		   sizeof(text)) > 0 &&
	       text[0] == '1';
}

/* items_have() also matches different notations of an address. */
bool
decide_listening_covers(const char *addresses, const char *ip)
{
	const char *every = strchr(ip, ':') != NULL ? "::" : "0.0.0.0";

	return items_have(addresses, "*") || items_have(addresses, every) ||
	       items_have(addresses, ip);
}

static bool
is_peer(const struct hba_nodes *nodes, const char *address)
{
	EACH_OF (peer, nodes->peers, nodes->n)
		if (items_same(peer->host, address))
			return true;
	return false;
}

/* openGauss does not start if the list has an address twice. */
static void
append(char list[CONF_VALUE_MAX], const char *address)
{
	if (!decide_listening_covers(list, address))
		text_append(list, CONF_VALUE_MAX, "%s%s",
		    list[0] != '\0' ? "," : "", address);
}

void
decide_listening_for_node(
    const struct hba_nodes *nodes, char addresses[CONF_VALUE_MAX])
{
	char typed[CONF_VALUE_MAX], *rest;

	TEXT_COPY(typed, addresses);
	addresses[0] = '\0';
	for (const char *address = strtok_r(typed, ", ", &rest);
	     address != NULL; address = strtok_r(NULL, ", ", &rest))
		if (!is_peer(nodes, address))
			append(addresses, address);
	EACH_OF (peer, nodes->peers, nodes->n)
		append(addresses, peer->local_host);
}

bool
decide_listening_keeps_vips(const char *before, const char *after,
    const struct cib *cib, const struct cib_database *resource, struct why *why)
{
	EACH_OF (vip, cib->vips, cib->nvips)
		if (cib_vip_may_serve(cib, vip, resource) &&
		    decide_listening_covers(before, vip->ip) &&
		    !decide_listening_covers(after, vip->ip))
			return why_fail(why,
			    "clients could no longer connect to %s: keep it in listen_addresses",
			    vip->ip);
	return true;
}

void
decide_listening_localize(const struct hba_nodes *nodes, struct change *change)
{
	EACH_OF (item, change->items, change->n) {
		if (strcmp(item->name, LISTENING_SETTING) != 0)
			continue;
		item->is_default = false;
		decide_listening_for_node(nodes, item->value);
	}
}

bool
listening_keeps_vips(const char *database, const char *before,
    const char *after, struct why *why)
{
	struct conf_setting old = { .name = LISTENING_SETTING }, new = old;
	const struct cib_database *resource;
	static struct cib cib;

	conf_file_parse(before, &old, 1);
	conf_file_parse(after, &new, 1);
	if (strcmp(old.value, new.value) == 0)
		return true;
	resource = cib_query_database(database, &cib, why);
	return resource != NULL && cib_query_constraints(&cib, why) &&
	       decide_listening_keeps_vips(
		   old.value, new.value, &cib, resource, why);
}
