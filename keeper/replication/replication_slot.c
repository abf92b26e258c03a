/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/replication_slot.h"

#include <stddef.h>
#include <string.h>

#include "cpg/partition.h"
#include "keeper/peers.h"
#include "lib/text.h"
#include "lib/why.h"

static void
add_name(struct slot_names *names, const char *name, uint32_t node)
{
	unsigned at = 0;

	while (at < names->n && strcmp(names->list[at].name, name) != 0)
		at++;
	if (at == SLOT_OWNERS_MAX)
		memmove(&names->list[0], &names->list[1],
		    --at * sizeof(names->list[0]));
	else if (at == names->n)
		names->n++;
	TEXT_COPY(names->list[at].name, name);
	names->list[at].node = node;
}

/* A node without data reports no name, and may get its former one again. */
static bool
has_another_name(const struct peer *peer, const char *name)
{
	return peer != NULL && peer->report.application_name[0] != '\0' &&
	       strcmp(peer->report.application_name, name) != 0;
}

void
slot_names_update(struct slot_names *names, const struct peers *peers,
    const struct partition_verdict *cluster)
{
	for (unsigned i = 0; i < names->n; i++) {
		struct slot_owner *one = &names->list[i];

		if (!partition_is_configured(cluster, one->node) ||
		    has_another_name(peers_get(peers, one->node), one->name))
			one->node = 0;
	}
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];

		if (peer->has_report &&
		    peer->report.application_name[0] != '\0' &&
		    partition_is_configured(cluster, peer->node))
			add_name(
			    names, peer->report.application_name, peer->node);
	}
}

bool
slot_names_has_left(const struct slot_names *names, const char *name)
{
	for (unsigned i = 0; i < names->n; i++)
		if (strcmp(names->list[i].name, name) == 0)
			return names->list[i].node == 0;
	return false;
}

/* "dn_6002" */
static bool
is_installers_name(const char *name)
{
	return strncmp(name, "dn_", 3) == 0 && name[3] != '\0' &&
	       name[3 + strspn(name + 3, "0123456789")] == '\0';
}

enum content
slot_names_content(const struct slot_names *names, const struct slot *slot)
{
	bool is_of_node = is_installers_name(slot->name);

	for (unsigned i = 0; i < names->n; i++)
		is_of_node |= strcmp(names->list[i].name, slot->name) == 0;
	return is_of_node && !slot->is_logical ? CONTENT_CONTAINED
					       : CONTENT_UNPROVEN;
}

const char *
slot_names_find_orphan(
    const struct slot_names *names, const struct slots *slots)
{
	for (unsigned i = 0; i < names->n; i++)
		if (names->list[i].node == 0 &&
		    slots_is_unused(slots, names->list[i].name))
			return names->list[i].name;
	return NULL;
}

void
slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy)
{
	const struct report *primary = peers_primary(peers, now);

	ret_warning->text[0] = ret_remedy->text[0] = '\0';
	if (primary == NULL || primary->survey.slots.nlogical == 0)
		return;
	PEERS_EACH_REPORTING (report, peers, now) {
		if (!report->answered || !report->survey.slots.is_known)
			continue;
		if (!report->survey.slots.are_logged) {
			why_set(ret_warning,
			    "enable_slot_log is off on %s: a failover can lose the logical replication slots, and subscribers then miss rows",
			    report->name);
			why_set(ret_remedy,
			    "gs_guc reload -D DATADIR -c enable_slot_log=on   # on every node, as the database's user");
			return;
		}
		if (report->receiving && report->survey.slots.nlogical <
					     primary->survey.slots.nlogical) {
			why_set(ret_warning,
			    "%s lacks a logical replication slot of %s: after a failover to it the subscriber misses rows",
			    report->name, primary->name);
			why_set(ret_remedy, "gaussha rebuild %s", report->name);
		}
	}
}
