/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/files.h"

#include <stdio.h>
#include <sys/socket.h>

#include "cpg/roster.h"
#include "gauss/markers/untried.h"
#include "gauss/monitor_note.h"
#include "keeper/core/record/region.h"
#include "keeper/features/access/access_facts.h"
#include "keeper/services/database/decide_cause.h"
#include "keeper/services/store/fencings.h"
#include "keeper/services/store/watermark.h"
#include "protocol/messages.h"

static const struct field state_fields[] = {
	{ FIELD_IS_NUMBER(struct stored_state, promise, 8) },
	{ FIELD_IS_FLAG(struct stored_state, counts) },
	{ FIELD_IS_PART(struct stored_state, record, message_record_fields) },
	{ FIELD_END },
};

static bool
lists_electors(const void *stored)
{
	return ((const struct stored_state *)stored)->record.electors.n > 0;
}

static const struct field state_electors_fields[] = {
	{ FIELD_IS_PART(
	    struct stored_state, record.electors, message_electors_fields) },
	{ FIELD_END },
};

/* The details of all entries follow the list, if any entry needs them. */
static void
put_details(struct wire_out *out, const void *of)
{
	const struct history *history = of;
	bool is_needed = false;

	for (unsigned i = 0; i < history->n; i++)
		is_needed |= history_needs_details(&history->entries[i]);
	for (unsigned i = 0; is_needed && i < history->n; i++)
		fields_put(out, message_details_fields, &history->entries[i]);
}

static void
get_details(struct wire_in *in, void *of)
{
	struct history *history = of;

	for (unsigned i = 0; i < history->n; i++)
		fields_get(in, message_details_fields, &history->entries[i]);
}

static bool
is_sorted_by_term(const void *of)
{
	const struct history *history = of;

	for (unsigned i = 1; i < history->n; i++)
		if (history->entries[i].term <= history->entries[i - 1].term)
			return false;
	return true;
}

static const struct field history_fields[] = {
	{ FIELD_IS_LIST(
	    struct history, n, 2, entries, message_promotion_fields) },
	{ FIELD_IS_CUSTOM(put_details, get_details), .name = "details" },
	{ FIELD_IS_CHECK(is_sorted_by_term) },
	{ FIELD_END },
};

static const struct field mark_fields[] = {
	{ FIELD_IS_NUMBER(struct history_mark, term, 8) },
	{ FIELD_IS_NUMBER(struct history_mark, when_s, 8) },
	{ FIELD_END },
};

static const struct field exported_fields[] = {
	{ FIELD_IS_TEXT(struct history_marks, exported_to) },
	{ FIELD_IS_LIST(struct history_marks, n, 2, marks, mark_fields) },
	{ FIELD_END },
};

static const struct field watermark_block[] = {
	{ FIELD_IS_NUMBER(struct watermark, cluster, 4) },
	{ FIELD_END },
};

static const struct field watermark_fields[] = {
	{ FIELD_IS_NUMBER(struct watermark, incarnation, 8) },
	{ FIELD_IS_NUMBER(struct watermark, term, 8) },
	{ FIELD_IS_TEXT(struct watermark, primary) },
	{ FIELD_IS_POSITION(struct watermark, lsn) },
	{ FIELD_IS_FLAG(struct watermark, wrote_alone) },
	{ FIELD_IS_POSITION(struct watermark, lost.from) },
	{ FIELD_IS_POSITION(struct watermark, lost.to) },
	{ FIELD_IS_FLAG(struct watermark, lost.was_allowed) },
	{ FIELD_IS_NUMBER(struct watermark, other_loss_id, 4) },
	{ FIELD_IS_BLOCK(watermark_block), .is_optional = true,
	    .is_lenient = true },
	{ FIELD_END },
};

static const struct field ending_fields[] = {
	{ FIELD_IS_NUMBER(struct ending, kind, 1), .max = ENDING_KINDS - 1 },
	{ FIELD_IS_NUMBER(struct ending, term, 8) },
	{ FIELD_END },
};

static const struct field fallback_fields[] = {
	{ FIELD_IS_TEXT(struct fallback, lacking) },
	{ FIELD_IS_NUMBER(struct fallback, last_s, 8) },
	{ FIELD_IS_TEXT(struct fallback, last) },
	{ FIELD_IS_FLAG(struct fallback, is_on_trial) },
	{ FIELD_END },
};

static const struct field change_fields[] = {
	{ FIELD_IS_TEXT(struct untried_change, name) },
	{ FIELD_IS_TEXT(struct untried_change, value) },
	{ FIELD_IS_TEXT(struct untried_change, before) },
	{ FIELD_IS_FLAG(struct untried_change, had_line) },
	{ FIELD_IS_FLAG(struct untried_change, is_reloadable) },
	{ FIELD_IS_FLAG(struct untried_change, is_undone) },
	{ FIELD_IS_FLAG(struct untried_change, has_failed) },
	{ FIELD_IS_FLAG(struct untried_change, is_awaited) },
	{ FIELD_IS_NUMBER(struct untried_change, replaced, 4) },
	{ FIELD_IS_NUMBER(struct untried_change, server, 8) },
	{ FIELD_END },
};

static const struct field untried_fields[] = {
	{ FIELD_IS_PART(struct untried, notice, fallback_fields) },
	{ FIELD_IS_NUMBER(struct untried, nfailures, 4) },
	{ FIELD_IS_LIST(struct untried, n, 2, changes, change_fields) },
	{ FIELD_END },
};

static const struct field note_fields[] = {
	{ FIELD_IS_TEXT(struct monitor_note, obstacle) },
	{ FIELD_IS_NUMBER(struct monitor_note, copied_kb, 4) },
	{ FIELD_IS_NUMBER(struct monitor_note, tries, 1) },
	{ FIELD_END },
};

static const struct field fencings_fields[] = {
	{ FIELD_IS_LIST(
	    struct fencings, n, 2, entries, message_fencing_fields) },
	{ FIELD_END },
};

/* The facts of the packet filter. */

static void
put_family(struct wire_out *out, const void *address)
{
	wire_put(out, ((const struct ip *)address)->family == AF_INET6, 1);
}

static void
get_family(struct wire_in *in, void *address)
{
	((struct ip *)address)->family =
	    wire_get_upto(in, 1, 1) != 0 ? AF_INET6 : AF_INET;
}

static const struct field address_fields[] = {
	{ FIELD_IS_CUSTOM(put_family, get_family), .name = "family" },
	{ FIELD_IS_BYTES(struct ip, bytes) },
	{ FIELD_END },
};

static bool
has_own_address(const void *database)
{
	return ((const struct access_database *)database)->needs.own.family !=
	       0;
}

static const struct field own_address_flags[] = {
	{ FIELD_IS_FLAG(struct access_database, needs.own.family) },
	{ FIELD_END },
};

static const struct field access_node_fields[] = {
	{ FIELD_IS_NUMBER(struct access_node, id, 4) },
	{ FIELD_IS_FLAG(struct access_node, is_refused) },
	{ FIELD_IS_NUMBER(struct access_node, proof, 1),
	    .max = ACCESS_PROOF_FULL },
	{ FIELD_END },
};

static const struct field database_more_block[] = {
	{ FIELD_IS_TEXT(struct access_database, owner_name) },
	{ FIELD_IS_FLAG(struct access_database, awaits_resource) },
	{ FIELD_IS_NUMBER(struct access_database, regions.mark, 4) },
	{ FIELD_IS_LIST(struct access_database, regions.n, 1, regions.addresses,
	    address_fields) },
	{ FIELD_IS_FLAG(struct access_database, nodes.refuses_others) },
	{ FIELD_IS_LIST(struct access_database, nodes.n, 1, nodes.nodes,
	    access_node_fields) },
	{ FIELD_END },
};

static bool
has_valid_name(const void *database)
{
	return wire_is_name(((const struct access_database *)database)->name);
}

static const struct field database_block[] = {
	{ FIELD_IS_TEXT(struct access_database, name) },
	{ FIELD_IS_CHECK(has_valid_name) },
	{ FIELD_IS_NUMBER(struct access_database, access, 1),
	    .max = LOCAL_ACCESS_OWNER },
	{ FIELD_IS_NUMBER(struct access_database, owner, 4) },
	{ FIELD_IS_NUMBER(struct access_database, port, 4), .max = UINT16_MAX },
	{ FIELD_IS_NUMBER(struct access_database, claim, 1),
	    .max = ACCESS_CLAIM_OWN },
	{ FIELD_IS_TEXT(struct access_database, opening) },
	{ FIELD_IS_BITS(own_address_flags, 1), .max = 1 },
	{ FIELD_IS_PART(struct access_database, needs.own, address_fields),
	    .applies = has_own_address },
	{ FIELD_IS_LIST(struct access_database, needs.npeers, 1, needs.peers,
	    address_fields) },
	{ FIELD_IS_TEXT(struct access_database, replication_access) },
	{ FIELD_IS_NUMBER(struct access_database, local_port, 4),
	    .max = UINT16_MAX },
	{ FIELD_IS_BLOCK(database_more_block), .is_optional = true },
	{ FIELD_END },
};

static const struct field database_fields[] = {
	{ FIELD_IS_BLOCK(database_block) },
	{ FIELD_END },
};

static const struct field node_fields[] = {
	{ FIELD_IS_NUMBER(struct config_node, id, 4) },
	{ FIELD_IS_TEXT(struct config_node, name) },
	{ FIELD_IS_LIST(
	    struct config_node, naddresses, 1, addresses, address_fields) },
	{ FIELD_END },
};

static void
add_addresses(struct access_regions *regions, const struct config_node *node)
{
	for (unsigned i = 0;
	     i < node->naddresses && regions->n < ACCESS_REGIONS_MAX; i++)
		regions->addresses[regions->n++] = node->addresses[i];
}

/* Converts a file of GaussHA 0.5.0, which stored the other region as the last
 * node of the cluster. That version admitted the other region at all of this
 * node's Corosync addresses, so they are added too. */
static void
move_regions(struct access_facts *facts)
{
	struct config *cluster = &facts->cluster;
	unsigned self = config_index(cluster, cluster->self);

	while (cluster->nnodes > 0 && cluster->nnodes <= CONFIG_NODES_MAX &&
	       cluster->nodes[cluster->nnodes - 1].id == REGION_NODE) {
		const struct config_node *other =
		    &cluster->nodes[--cluster->nnodes];

		for (unsigned i = 0; i < facts->n; i++) {
			struct access_regions *regions =
			    &facts->databases[i].regions;

			if (regions->n == 0 && self < CONFIG_NODES_MAX)
				add_addresses(regions, &cluster->nodes[self]);
			add_addresses(regions, other);
		}
	}
}

/* A cluster may have more nodes than are stored. */
static void
put_nodes(struct wire_out *out, const void *of)
{
	const struct access_facts *facts = of;

	for (unsigned i = 0; i < config_count(&facts->cluster); i++)
		fields_put(out, node_fields, &facts->cluster.nodes[i]);
}

static void
get_nodes(struct wire_in *in, void *of)
{
	struct access_facts *facts = of;

	for (unsigned i = 0; i < config_count(&facts->cluster); i++)
		fields_get(in, node_fields, &facts->cluster.nodes[i]);
	if (in->ok)
		move_regions(facts);
}

static const struct field access_fields[] = {
	{ FIELD_IS_LIST(
	    struct access_facts, n, 1, databases, database_fields) },
	{ FIELD_IS_NUMBER(struct access_facts, cluster.self, 4) },
	{ FIELD_IS_NUMBER(struct access_facts, cluster.nnodes, 1) },
	{ FIELD_IS_CUSTOM(put_nodes, get_nodes), .name = "cluster.nodes",
	    .table = node_fields },
	{ FIELD_END },
};

#define ROW(id, name, ...) [id] = { name, { FIELD_FORMAT(__VA_ARGS__) } }

/* clang-format off */
const struct stored_file stored_files[STORED_IDS] = {
	ROW(STORED_RECORD, STATE_SUFFIX_RECORD, 64, struct stored_state,
	    state_fields, .longer = { 4, lists_electors, state_electors_fields }),
	ROW(STORED_HISTORY, STATE_SUFFIX_HISTORY, 65, struct history,
	    history_fields),
	ROW(STORED_EXPORTED, STATE_SUFFIX_EXPORTED, 66, struct history_marks,
	    exported_fields),
	ROW(STORED_WATERMARK, STATE_SUFFIX_WATERMARK, 69, struct watermark,
	    watermark_fields),
	ROW(STORED_ENDING, STATE_SUFFIX_ENDING, 0, struct ending, ending_fields),
	ROW(STORED_UNTRIED, STATE_SUFFIX_UNTRIED, 0, struct untried,
	    untried_fields),
	ROW(STORED_FALLBACK, RUN_SUFFIX_FALLBACK, 0, struct fallback,
	    fallback_fields),
	ROW(STORED_NOTE, RUN_SUFFIX_NOTE, 0, struct monitor_note, note_fields),
	ROW(STORED_FENCINGS, STATE_FILE_FENCINGS, 67, struct fencings,
	    fencings_fields),
	ROW(STORED_ROSTER, STATE_FILE_ROSTER, 70, struct roster,
	    message_roster_fields),
	ROW(STORED_ACCESS, STATE_FILE_ACCESS, 80, struct access_facts,
	    access_fields),
};
/* clang-format on */

const char *
files_name(
    enum stored_id id, const char *database, char ret_name[FILES_NAME_MAX])
{
	snprintf(ret_name, FILES_NAME_MAX, "%.100s%s%s",
	    database != NULL ? database : "", database != NULL ? "." : "",
	    stored_files[id].name);
	return ret_name;
}
