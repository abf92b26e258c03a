/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/peer_entries.h"

#include <string.h>

#include "gauss/settings/readdress.h"
#include "keeper/core/promotion/activity.h"
#include "keeper/keeper.h"
#include "keeper/services/store/disk_queue.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/text.h"
#include "lib/why.h"
#include "links/cmap_config.h"
#include "protocol/files.h"

/* Corosync's configuration is read only after its list of nodes has been
 * unchanged for this long, because the nodes reload it one after the other. */
#define SETTLED_MS 3000
#define FRESH_MS   5000
#define AGAIN_MS   3000 /* least time between two changes of one database */
/* A rebuild waits for a missing entry of replconninfo at most until this long
 * after the list of nodes has changed. */
#define AWAITED_MS 30000
#define CHANGE_MS  5000
#define REMOVE_MS  15000 /* delay before a failed removal is repeated */
/* Delay before an address is added again, if adding it had no effect. */
#define RETRY_MS 60000
/*
 * A list of replconninfo's hosts (survey.peers) of this length or more may have
 * been truncated.
 */
#define PEERS_FULL (SURVEY_PEERS_MAX - PEER_HOST_MAX)

/* This file lists addresses, separated by blanks: this node's first address,
 * then those of all nodes, then those of removed nodes that may still be in a
 * database's configuration. */
#define HOSTS_MAX                                                              \
	(1 + CONFIG_NODES_MAX * CONFIG_ADDRESSES_MAX + REMOVED_HOSTS_MAX)

_Static_assert(STORE_BYTES_MAX > HOSTS_MAX * PEER_HOST_MAX, "all hosts fit");

static bool
read_cluster(const void *subject)
{
	const struct keeper *keeper = subject;

	return cmap_config_read_once(keeper->peer_entries.page, NULL);
}

static void
note_removed(struct peer_entries *state, const struct ip *address)
{
	struct removed_host *entry;
	char host[PEER_HOST_MAX];

	if (peer_host_is_member(state->page, ip_text(address, host)))
		return;
	if (state->nremoved == REMOVED_HOSTS_MAX)
		memmove(&state->removed[0], &state->removed[1],
		    --state->nremoved * sizeof(state->removed[0]));
	entry = &state->removed[state->nremoved++];
	memset(entry, 0, sizeof(*entry));
	memcpy(entry->host, host, sizeof(host));
}

/* Returns false if a node's name is not resolved. */
static bool
has_all_addresses(const struct config *cluster)
{
	EACH_OF (node, cluster->nodes, cluster->nnodes)
		if (node->naddresses == 0)
			return false;
	return true;
}

/*
 * Finds the nodes that were removed while no keeper ran here, by comparing the
 * stored addresses with Corosync's. Does nothing if this node's own address has
 * changed: Corosync was then moved to another network, and the databases may
 * still use the old one.
 */
static void
note_stored(struct peer_entries *state)
{
	struct ip former[REMOVED_HOSTS_MAX];
	char own[PEER_HOST_MAX];
	unsigned n;

	TEXT_FORMAT(
	    own, "%.*s", (int)strcspn(state->stored, " "), state->stored);
	if (!peer_host_is_member(state->page, own) ||
	    !has_all_addresses(state->page))
		return;
	n = peer_host_strangers(
	    state->page, state->stored, former, REMOVED_HOSTS_MAX);
	for (unsigned i = 0; i < n; i++)
		note_removed(state, &former[i]);
}

static void
on_cluster_read(void *context)
{
	struct keeper *keeper = context;
	struct peer_entries *state = &keeper->peer_entries;
	unsigned n = 0;

	state->read_at = keeper_now(keeper);
	if (!state->reader.is_done || state->page->nnodes > CONFIG_NODES_MAX)
		return;
	/* Forget the removed addresses that belong to a node again. */
	for (unsigned i = 0; i < state->nremoved; i++)
		if (!peer_host_is_member(state->page, state->removed[i].host))
			state->removed[n++] = state->removed[i];
	state->nremoved = n;
	if (state->cluster.nnodes == 0)
		note_stored(state);
	EACH_OF (node, state->cluster.nodes, state->cluster.nnodes)
		for (unsigned j = 0; j < node->naddresses; j++)
			note_removed(state, &node->addresses[j]);
	state->cluster = *state->page;
	state->is_current = true;
}

/*
 * Returns true if the database's replconninfo and pg_hba.conf may be changed
 * now.
 */
static bool
is_ready(const struct database *database)
{
	return database->is_registered && database->registration.full &&
	       database->has_primary && view_is_active(&database->view) &&
	       observer_sees(database) && database->observer.survey.is_made &&
	       strlen(database->observer.survey.peers) < PEERS_FULL &&
	       !activity_is_busy(database);
}

/*
 * Asks the database worker to add, change or remove a node's address in the
 * server's configuration (readdress.h). Returns the request's id, or 0.
 */
static uint32_t
request_readdress(struct database *database, struct entry_change *last,
    const char *from, const char *to, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_READDRESS };
	uint32_t id;

	TEXT_FORMAT(request.names, "%s %s", from, to);
	if (from[0] == '\0' && strcmp(request.names, last->names) == 0 &&
	    moment_between_ms(last->at, now) < RETRY_MS)
		return 0;
	id = observer_ask(database, &request, CHANGE_MS, now);
	if (id == 0)
		return 0;
	last->at = now;
	TEXT_FORMAT(last->names, "%s %s", from, to);
	database->observer.surveyed_at = MOMENT_UNSET;
	return id;
}

/* Returns true if the node has this database or is about to get it, and this
 * node's replconninfo may lack the node. A node that has data is looked up by
 * the address in its report. */
static bool
may_be_missing(
    const struct database *database, const struct peer *peer, struct moment now)
{
	const struct report *report = &peer->report;

	if (peer->node == database->self || !peer->is_member)
		return false;
	if (settings_exchange_is_asked(database, peer->node, now))
		return true;
	return peer->is_current && report->has_database && report->answered &&
	       !report->cascaded && !database->own.cascaded &&
	       report->ha_host[0] != '\0' &&
	       !peer_host_is_listed(
		   database->observer.survey.peers, report->ha_host);
}

/* Returns true if replconninfo has as many hosts as there are other nodes. In
 * that case, a node with data whose address is not listed must be listed under
 * another name or address. */
static bool
is_complete(const struct database *database)
{
	const struct region_state *region = &database->region;
	unsigned nremote = region->side < 0
			       ? 0
			       : region->regions.sides[1 - region->side].nhosts;

	return peer_host_count(database->observer.survey.peers) + 1 >=
	       database->keeper->peer_entries.cluster.nnodes + nremote;
}

/* Finds the address of the node that must be added to the configuration. With
 * local_access, also returns the address of a replacement machine that
 * replconninfo already lists, because the machine still needs its line in
 * pg_hba.conf. */
static bool
find_host(const struct database *database, uint32_t node, struct moment now,
    char ret_host[PEER_HOST_MAX])
{
	const struct peer_entries *state = &database->keeper->peer_entries;
	const char *own_host = database->observer.seen.ha_host;
	const char *peers = database->observer.survey.peers;

	return peer_host_find(
		   &state->cluster, node, own_host, peers, ret_host) ||
	       (database->registration.local_access != LOCAL_ACCESS_ALL &&
		   settings_exchange_is_asked(database, node, now) &&
		   peer_host_find(
		       &state->cluster, node, own_host, "", ret_host) &&
		   peer_host_is_listed(peers, ret_host));
}

/* Adds missing nodes to replconninfo and pg_hba.conf. Returns true if
 * Corosync's configuration must be read again before that can be done. */
static bool
add_missing(
    struct database *database, struct entry_change *last, struct moment now)
{
	struct peer_entries *state = &database->keeper->peer_entries;
	const struct peers *peers = &database->peers;
	bool is_fresh = state->is_current &&
			moment_between_ms(state->read_at, now) < FRESH_MS;
	char host[PEER_HOST_MAX];

	EACH_OF (peer, peers->peer, peers->npeers) {
		if (!may_be_missing(database, peer, now) ||
		    (state->is_current && is_complete(database) &&
			!settings_exchange_is_asked(database, peer->node, now)))
			continue;
		if (!is_fresh)
			return true;
		if (!find_host(database, peer->node, now, host) ||
		    !close_order_may_trust(database, peer->node) ||
		    request_readdress(database, last, "", host, now) == 0)
			continue;
		log_info(
		    "%s: %s is new: %s is added to replconninfo and pg_hba.conf",
		    database->name, peers_name(peers, peer->node), host);
	}
	return false;
}

static void
confirm_removals(const struct database *database, unsigned db_index)
{
	struct peer_entries *state = &database->keeper->peer_entries;

	for (unsigned i = 0; i < state->nremoved; i++) {
		struct entry_removal *removal =
		    &state->removed[i].entries[db_index];

		if (removal->request == 0 ||
		    removal->request != database->observer.readdressed)
			continue;
		removal->state = removal->outcome;
		removal->request = 0;
	}
}

/* Removes the addresses of former nodes from the configuration, one for each
 * call. The observer keeps only the result of the last request, and the next
 * step depends on the entries that are left. */
static void
remove_former(struct database *database, unsigned db_index, struct moment now)
{
	struct peer_entries *state = &database->keeper->peer_entries;
	const char *peers = database->observer.survey.peers;
	bool is_single = peer_host_count(peers) == 1;
	/*
	 * A removed node's entry stays while it is the only one in
	 * replconninfo. If a new node was added in this tick, remove such an
	 * entry right away. Otherwise the new node would copy it, and keep it
	 * because it never knew the removed node.
	 */
	bool is_adding = state->last[db_index].at.ms == now.ms;

	for (unsigned i = 0; i < state->nremoved; i++) {
		const char *host = state->removed[i].host;
		struct entry_removal *removal =
		    &state->removed[i].entries[db_index];
		bool is_listed = peer_host_is_listed(peers, host);

		if (removal->state == ENTRY_REMOVED ||
		    (removal->state == ENTRY_RETAINED && is_listed &&
			is_single && !is_adding) ||
		    (removal->request != 0 &&
			moment_between_ms(removal->at, now) < REMOVE_MS))
			continue;
		removal->request = request_readdress(
		    database, &state->last[db_index], host, "", now);
		removal->at = now;
		removal->outcome =
		    is_listed && is_single ? ENTRY_RETAINED : ENTRY_REMOVED;
		if (removal->request != 0 && is_listed)
			log_info(
			    "%s: %s has left the cluster: it is removed from pg_hba.conf%s",
			    database->name, host,
			    is_single && !is_adding ? "" : " and replconninfo");
		return;
	}
}

bool
peer_entries_are_retained(const struct database *database)
{
	const struct keeper *keeper = database->keeper;
	const struct peer_entries *state = &keeper->peer_entries;
	const char *peers = database->observer.survey.peers;
	size_t db_index = (size_t)(database - keeper->databases.all);

	for (unsigned i = 0; i < state->nremoved; i++)
		if (state->removed[i].entries[db_index].state ==
			ENTRY_RETAINED &&
		    peer_host_is_listed(peers, state->removed[i].host))
			return peer_host_count(peers) == 1;
	return false;
}

/* Returns true if a database of this node may still trust the address. */
static bool
is_pending(struct keeper *keeper, const struct removed_host *removed)
{
	const struct database *database;

	for (unsigned i = 0; (database = databases_at(keeper, i)) != NULL; i++)
		if (database->is_registered && database->registration.full &&
		    removed->entries[i].state != ENTRY_REMOVED)
			return true;
	return !databases_are_registered(keeper);
}

static void
append_addresses(
    char text[STORE_BYTES_MAX], const struct ip *addresses, unsigned n)
{
	char host[PEER_HOST_MAX];

	EACH_OF (address, addresses, n)
		text_append(
		    text, STORE_BYTES_MAX, "%s ", ip_text(address, host));
}

static void
store_hosts(struct keeper *keeper)
{
	struct peer_entries *state = &keeper->peer_entries;
	static char text[STORE_BYTES_MAX];
	const struct config *cluster = &state->cluster;
	unsigned self = config_index(cluster, cluster->self);

	if (self >= CONFIG_NODES_MAX || !has_all_addresses(cluster))
		return;
	text[0] = '\0';
	append_addresses(text, cluster->nodes[self].addresses, 1);
	EACH_OF (node, cluster->nodes, cluster->nnodes)
		append_addresses(text, node->addresses, node->naddresses);
	for (unsigned i = 0; i < state->nremoved; i++)
		if (is_pending(keeper, &state->removed[i]))
			TEXT_APPEND(text, "%s ", state->removed[i].host);
	if (strcmp(text, state->stored) != 0 &&
	    disk_queue_write(
		keeper, PEER_ENTRIES_TAG, STATE_FILE_HOSTS, text, strlen(text)))
		strcpy(state->stored, text);
}

/* True if the primary's replconninfo lacks this node. The primary adds it only
 * while this node's server answers. */
static bool
is_missing_there(const struct database *database, const struct report *primary)
{
	const struct peer_entries *state = &database->keeper->peer_entries;
	const char *host = database->observer.seen.ha_host;

	return primary->survey.is_made && host[0] != '\0' &&
	       !database->own.cascaded &&
	       !peer_host_is_listed(primary->survey.peers, host) &&
	       (!state->is_current ||
		   peer_host_count(primary->survey.peers) + 1 <
		       state->cluster.nnodes);
}

bool
peer_entries_awaits(
    const struct database *database, uint32_t primary, struct moment now)
{
	const struct peer_entries *state = &database->keeper->peer_entries;
	const struct peer *peer = peers_get(&database->peers, primary);

	if (peer == NULL || !database->registration.full ||
	    !observer_sees(database) ||
	    moment_between_ms(state->changed_at, now) >= AWAITED_MS)
		return false;
	return !database->observer.survey.is_made ||
	       is_missing_there(database, &peer->report) ||
	       (may_be_missing(database, peer, now) &&
		   !(state->is_current && is_complete(database)));
}

void
peer_entries_start(struct keeper *keeper)
{
	struct peer_entries *state = &keeper->peer_entries;
	struct why why;
	size_t n = 0;

	if (keeper->io->store_read(keeper->state_directory, STATE_FILE_HOSTS,
		(unsigned char *)state->stored, &n, &why) != STORE_FOUND)
		n = 0;
	state->stored[n] = '\0';
}

void
peer_entries_tick(struct keeper *keeper, struct moment now)
{
	struct peer_entries *state = &keeper->peer_entries;
	uint32_t nodes = connection_nodelist_hash(keeper);
	struct database *database;
	bool must_read = false;

	if (nodes == 0 || background_task_is_under_way(&state->reader))
		return;
	if (nodes != state->nodes) {
		state->nodes = nodes;
		state->changed_at = now;
		state->is_current = false;
	}
	for (unsigned i = 0; (database = databases_at(keeper, i)) != NULL;
	     i++) {
		struct entry_change *last = &state->last[i];

		confirm_removals(database, i);
		if (!is_ready(database) ||
		    moment_between_ms(last->at, now) < AGAIN_MS)
			continue;
		must_read |= add_missing(database, last, now);
		remove_former(database, i, now);
	}
	if (state->is_current)
		store_hosts(keeper);
	if ((must_read || !state->is_current) &&
	    moment_between_ms(state->changed_at, now) >= SETTLED_MS &&
	    moment_between_ms(state->read_at, now) >= AGAIN_MS &&
	    KEEPER_IO_SHARE(keeper->io, state->page))
		keeper->io->background_task_begin(&state->reader, read_cluster,
		    keeper, on_cluster_read, keeper);
}

bool
peer_readdress_request(
    struct database *database, const struct request *request, struct why *why)
{
	struct new_peer_message message;

	if (!readdress_is_host(request->new_peer.from) ||
	    !readdress_is_host(request->new_peer.to))
		return why_fail(why, "\"%s\" and \"%s\" must be two addresses",
		    request->new_peer.from, request->new_peer.to);
	TEXT_COPY(message.from, request->new_peer.from);
	TEXT_COPY(message.to, request->new_peer.to);
	if (DATABASE_SEND(database, PACKET_NEW_PEER, &message))
		return true;
	return why_fail(
	    why, "cannot notify the other keepers: corosync is not running");
}

void
peer_readdress_on_message(struct database *database,
    const struct new_peer_message *message, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_READDRESS };

	if (!readdress_is_host(message->from) ||
	    !readdress_is_host(message->to))
		return;
	TEXT_FORMAT(request.names, "%s %s", message->from, message->to);
	if (observer_ask(database, &request, CHANGE_MS, now) == 0) {
		log_warning(
		    "%s: the database does not run here, so its configuration still has %s instead of %s",
		    database->name, message->from, message->to);
		return;
	}
	log_info("%s: %s replaces %s in the database's configuration",
	    database->name, message->to, message->from);
	database->observer.surveyed_at = MOMENT_UNSET;
}
