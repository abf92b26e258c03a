/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/peer_entries.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "cpg/link/cmap_config.h"
#include "gauss/files/readdress.h"
#include "keeper/connection.h"
#include "keeper/database.h"
#include "keeper/database_manager.h"
#include "keeper/databases.h"
#include "keeper/record/store.h"
#include "keeper/region/region_state.h"
#include "keeper/replication/peer_host.h"
#include "keeper/replication/settings_exchange.h"
#include "lib/background_task.h"
#include "lib/log.h"
#include "lib/why.h"

/* Corosync reloads its configuration node by node: read it when it has been
 * unchanged for this long. */
#define SETTLED_MS 3000
#define FRESH_MS   5000
#define AGAIN_MS   3000 /* between changes of the same database */
/* A build waits for an entry until this long after the nodes have changed. */
#define AWAITED_MS 30000
#define CHANGE_MS  5000
#define REMOVE_MS  15000 /* before a removal that failed is repeated */
#define RETRY_MS   60000 /* before a change that had no effect is repeated */
/* survey.peers is cut off when it is full. */
#define PEERS_FULL (SURVEY_PEERS_MAX - PEER_HOST_MAX)

#define REMOVED_MAX (2 * CONFIG_NODES_MAX)

/* This node's first address, then those of all nodes, and those of removed
 * nodes that may still have entries. Separated by blanks. */
#define HOSTS_FILE "node-addresses"
#define HOSTS_MAX  (1 + CONFIG_NODES_MAX * CONFIG_ADDRESSES_MAX + REMOVED_MAX)

_Static_assert(STORE_BYTES_MAX > HOSTS_MAX * PEER_HOST_MAX, "all hosts fit");

enum entry {
	ENTRY_UNKNOWN,
	ENTRY_RETAINED, /* it is the last one, and goes when there is another */
	ENTRY_REMOVED,
};

/* The removal of an address from the files of one database. */
struct removal {
	enum entry state;
	uint32_t request;   /* to the worker, not yet confirmed; 0: none */
	enum entry outcome; /* the state if that request succeeds */
	struct moment at;   /* of that request */
};

/* An address of a node that has left the cluster. Its entries are removed once,
 * because it may return as a standby outside of the cluster. */
struct removed {
	char host[PEER_HOST_MAX];
	struct removal entries[DATABASES_MAX];
};

/* The last change of a database. */
struct change {
	struct moment at;
	char names[2 * PEER_HOST_MAX]; /* as in the worker's request */
};

static struct {
	struct background_task reader;
	struct config *page; /* shared with the reader */
	struct config cluster;
	struct moment read_at; /* 0: never */
	uint32_t nodes;        /* connection_nodelist_hash() */
	struct moment changed_at;
	bool is_current; /* cluster has these nodes */
	struct removed removed[REMOVED_MAX];
	unsigned nremoved;
	struct change last[DATABASES_MAX];
	access_filter_write *write;
	char stored[STORE_BYTES_MAX + 1]; /* the file's content */
} us;

static bool
read_cluster(const void *subject)
{
	(void)subject;
	return cmap_config_read_once(us.page, NULL);
}

static void
note_removed(const struct address *address)
{
	struct removed *entry;
	char host[PEER_HOST_MAX];

	if (inet_ntop(address->family, address->bytes, host, sizeof(host)) ==
		NULL ||
	    peer_host_is_member(us.page, host))
		return;
	if (us.nremoved == REMOVED_MAX)
		memmove(&us.removed[0], &us.removed[1],
		    --us.nremoved * sizeof(us.removed[0]));
	entry = &us.removed[us.nremoved++];
	memset(entry, 0, sizeof(*entry));
	memcpy(entry->host, host, sizeof(host));
}

/* A removed node may be added again. */
static void
drop_returned(void)
{
	unsigned n = 0;

	for (unsigned i = 0; i < us.nremoved; i++)
		if (!peer_host_is_member(us.page, us.removed[i].host))
			us.removed[n++] = us.removed[i];
	us.nremoved = n;
}

/* Returns false if a node's name is not resolved. */
static bool
has_all_addresses(const struct config *cluster)
{
	for (unsigned i = 0; i < cluster->nnodes; i++)
		if (cluster->nodes[i].naddresses == 0)
			return false;
	return true;
}

/* Ignores the file if this node's own address has changed: Corosync was then
 * moved to another network, and the databases may still use the old one. */
static void
note_stored(void)
{
	struct address former[REMOVED_MAX];
	char own[PEER_HOST_MAX];
	unsigned n;

	snprintf(
	    own, sizeof(own), "%.*s", (int)strcspn(us.stored, " "), us.stored);
	if (!peer_host_is_member(us.page, own) || !has_all_addresses(us.page))
		return;
	n = peer_host_strangers(us.page, us.stored, former, REMOVED_MAX);
	for (unsigned i = 0; i < n; i++)
		note_removed(&former[i]);
}

static void
on_cluster_read(void *context)
{
	(void)context;
	us.read_at = moment_now();
	if (!us.reader.is_done || us.page->nnodes > CONFIG_NODES_MAX)
		return;
	drop_returned();
	if (us.cluster.nnodes == 0)
		note_stored();
	for (unsigned i = 0; i < us.cluster.nnodes; i++)
		for (unsigned j = 0; j < us.cluster.nodes[i].naddresses; j++)
			note_removed(&us.cluster.nodes[i].addresses[j]);
	us.cluster = *us.page;
	us.is_current = true;
}

static void
begin_reading(void)
{
	us.page = background_task_share(us.page, sizeof(*us.page));
	if (us.page == NULL)
		return;
	us.reader.may_be_left = true;
	background_task_begin(
	    &us.reader, read_cluster, NULL, on_cluster_read, NULL);
}

/* Returns true if the database's files may be changed now. */
static bool
is_ready(const struct database *database)
{
	return database->is_registered && database->registration.full &&
	       database->has_primary && view_is_active(&database->view) &&
	       observer_sees(database) && database->observer.survey.is_made &&
	       strlen(database->observer.survey.peers) < PEERS_FULL &&
	       !database_manager_is_busy(database);
}

/* Sends the worker a request of readdress.h. Returns its id, or 0. */
static uint32_t
request_readdress(struct database *database, struct change *last,
    const char *from, const char *to, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_READDRESS };
	uint32_t id;

	snprintf(request.names, sizeof(request.names), "%s %s", from, to);
	if (from[0] == '\0' && strcmp(request.names, last->names) == 0 &&
	    moment_between_ms(last->at, now) < RETRY_MS)
		return 0;
	id = observer_ask(database, &request, CHANGE_MS, now);
	if (id == 0)
		return 0;
	last->at = now;
	snprintf(last->names, sizeof(last->names), "%s %s", from, to);
	database->observer.surveyed_at = (struct moment){ 0 };
	return id;
}

/* Returns true if the node has this database, or is to get it, and replconninfo
 * may lack it. A node that has data reports its address. */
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

/* Returns true if replconninfo has as many hosts as there are other nodes. Then
 * a node with data that seems to be missing is listed by another name. */
static bool
is_complete(const struct database *database)
{
	const struct region_state *region = &database->region;
	unsigned nremote = region->side < 0
			       ? 0
			       : region->regions.sides[1 - region->side].nhosts;

	return peer_host_count(database->observer.survey.peers) + 1 >=
	       us.cluster.nnodes + nremote;
}

/* Finds the address to add. With local_access, a new machine needs its rule in
 * pg_hba.conf also if replconninfo has kept the address from its predecessor.
 */
static bool
find_host(const struct database *database, uint32_t node, struct moment now,
    char ret_host[PEER_HOST_MAX])
{
	const char *own_host = database->observer.seen.ha_host;
	const char *peers = database->observer.survey.peers;

	return peer_host_find(&us.cluster, node, own_host, peers, ret_host) ||
	       (database->registration.local_access != LOCAL_ACCESS_ALL &&
		   settings_exchange_is_asked(database, node, now) &&
		   peer_host_find(&us.cluster, node, own_host, "", ret_host) &&
		   peer_host_is_listed(peers, ret_host));
}

/* Returns true if the cluster's configuration must be read first. */
static bool
add_missing(struct database *database, struct change *last, struct moment now)
{
	const struct peers *peers = &database->peers;
	bool is_fresh =
	    us.is_current && moment_between_ms(us.read_at, now) < FRESH_MS;
	char host[PEER_HOST_MAX];

	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];

		if (!may_be_missing(database, peer, now) ||
		    (us.is_current && is_complete(database) &&
			!settings_exchange_is_asked(database, peer->node, now)))
			continue;
		if (!is_fresh)
			return true;
		if (!find_host(database, peer->node, now, host) ||
		    !database_may_trust(database, peer->node) ||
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
	for (unsigned i = 0; i < us.nremoved; i++) {
		struct removal *removal = &us.removed[i].entries[db_index];

		if (removal->request == 0 ||
		    removal->request != database->observer.readdressed)
			continue;
		removal->state = removal->outcome;
		removal->request = 0;
	}
}

/* Removes one address at a time, because the observer keeps only the last
 * result, and because the next step depends on the entries that are left. */
static void
remove_former(struct database *database, unsigned db_index, struct moment now)
{
	const char *peers = database->observer.survey.peers;
	bool is_single = peer_host_count(peers) == 1;

	for (unsigned i = 0; i < us.nremoved; i++) {
		const char *host = us.removed[i].host;
		struct removal *removal = &us.removed[i].entries[db_index];
		bool is_listed = peer_host_is_listed(peers, host);

		if (removal->state == ENTRY_REMOVED ||
		    (removal->state == ENTRY_RETAINED && is_listed &&
			is_single) ||
		    (removal->request != 0 &&
			moment_between_ms(removal->at, now) < REMOVE_MS))
			continue;
		removal->request = request_readdress(
		    database, &us.last[db_index], host, "", now);
		removal->at = now;
		removal->outcome =
		    is_listed && is_single ? ENTRY_RETAINED : ENTRY_REMOVED;
		if (removal->request != 0 && is_listed)
			log_info(
			    "%s: %s has left the cluster: it is removed from pg_hba.conf%s",
			    database->name, host,
			    is_single ? "" : " and replconninfo");
		return;
	}
}

/* Returns true if a database of this node may still trust the address. */
static bool
is_pending(const struct removed *removed)
{
	const struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (database->is_registered && database->registration.full &&
		    removed->entries[i].state != ENTRY_REMOVED)
			return true;
	return !databases_are_registered();
}

static size_t
put_addresses(char *to, const struct address *addresses, unsigned n)
{
	char host[PEER_HOST_MAX];
	size_t length = 0;

	for (unsigned i = 0; i < n; i++)
		if (inet_ntop(addresses[i].family, addresses[i].bytes, host,
			sizeof(host)) != NULL)
			length += (size_t)snprintf(
			    to + length, PEER_HOST_MAX + 1, "%s ", host);
	return length;
}

static void
store_hosts(void)
{
	static char text[STORE_BYTES_MAX];
	unsigned self = config_index(&us.cluster, us.cluster.self);
	size_t n;

	if (self >= CONFIG_NODES_MAX || !has_all_addresses(&us.cluster))
		return;
	n = put_addresses(text, us.cluster.nodes[self].addresses, 1);
	for (unsigned i = 0; i < us.cluster.nnodes; i++)
		n += put_addresses(text + n, us.cluster.nodes[i].addresses,
		    us.cluster.nodes[i].naddresses);
	for (unsigned i = 0; i < us.nremoved; i++)
		if (is_pending(&us.removed[i]))
			n += (size_t)snprintf(text + n, sizeof(text) - n, "%s ",
			    us.removed[i].host);
	if (strcmp(text, us.stored) != 0 &&
	    us.write(PEER_ENTRIES_TAG, HOSTS_FILE, text, n))
		strcpy(us.stored, text);
}

/* True if the primary's replconninfo lacks this node. The primary adds it only
 * while this node's server answers. */
static bool
is_missing_there(const struct database *database, const struct report *primary)
{
	const char *host = database->observer.seen.ha_host;

	return primary->survey.is_made && host[0] != '\0' &&
	       !database->own.cascaded &&
	       !peer_host_is_listed(primary->survey.peers, host) &&
	       (!us.is_current || peer_host_count(primary->survey.peers) + 1 <
				      us.cluster.nnodes);
}

bool
peer_entries_awaits(
    const struct database *database, uint32_t primary, struct moment now)
{
	const struct peer *peer = peers_get(&database->peers, primary);

	if (peer == NULL || !database->registration.full ||
	    !observer_sees(database) ||
	    moment_between_ms(us.changed_at, now) >= AWAITED_MS)
		return false;
	return !database->observer.survey.is_made ||
	       is_missing_there(database, &peer->report) ||
	       (may_be_missing(database, peer, now) &&
		   !(us.is_current && is_complete(database)));
}

void
peer_entries_start(const char *directory, access_filter_write *write)
{
	struct why why;
	size_t n = 0;

	us.write = write;
	if (store_read(directory, HOSTS_FILE, (unsigned char *)us.stored, &n,
		&why) != STORE_FOUND)
		n = 0;
	us.stored[n] = '\0';
}

void
peer_entries_tick(struct moment now)
{
	uint32_t nodes = connection_nodelist_hash();
	struct database *database;
	bool must_read = false;

	if (nodes == 0 || background_task_is_under_way(&us.reader))
		return;
	if (nodes != us.nodes) {
		us.nodes = nodes;
		us.changed_at = now;
		us.is_current = false;
	}
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		struct change *last = &us.last[i];

		confirm_removals(database, i);
		if (!is_ready(database) ||
		    moment_between_ms(last->at, now) < AGAIN_MS)
			continue;
		must_read |= add_missing(database, last, now);
		remove_former(database, i, now);
	}
	if (us.is_current)
		store_hosts();
	if ((must_read || !us.is_current) &&
	    moment_between_ms(us.changed_at, now) >= SETTLED_MS &&
	    moment_between_ms(us.read_at, now) >= AGAIN_MS)
		begin_reading();
}

#define READDRESS_MS 5000

/* Returns a node with a keeper that is too old to change the configuration, or
 * NULL. Its database would keep the old address. */
static const char *
find_older_keeper(const struct database *database)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++)
		if (peers->peer[i].is_member && peers->peer[i].has_report &&
		    !peers->peer[i].report.has_more)
			return peers_name(peers, peers->peer[i].node);
	return NULL;
}

bool
peer_readdress_request(
    struct database *database, const struct request *request, struct why *why)
{
	const char *old = find_older_keeper(database);
	struct new_peer_message message;

	if (!readdress_is_host(request->node) ||
	    !readdress_is_host(request->address))
		return why_fail(why, "\"%s\" and \"%s\" must be two addresses",
		    request->node, request->address);
	if (old != NULL)
		return why_fail(why,
		    "%s has an older GaussHA, which cannot do this: upgrade it first",
		    old);
	memcpy(message.from, request->node, sizeof(message.from));
	memcpy(message.to, request->address, sizeof(message.to));
	if (database_send_peer(database, &message))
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
	snprintf(request.names, sizeof(request.names), "%s %s", message->from,
	    message->to);
	if (observer_ask(database, &request, READDRESS_MS, now) == 0) {
		log_warning(
		    "%s: the database does not run here, so its configuration still has %s instead of %s",
		    database->name, message->from, message->to);
		return;
	}
	log_info("%s: %s replaces %s in the database's configuration",
	    database->name, message->to, message->from);
	database->observer.surveyed_at = (struct moment){ 0 };
}
