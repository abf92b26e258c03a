/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_filter.h"

#include <stdio.h>
#include <string.h>

#include "gauss/programs/server_sockets.h"
#include "keeper/core/record/pause.h"
#include "keeper/features/access/access_persistence.h"
#include "keeper/features/access/access_rules.h"
#include "keeper/keeper.h"
#include "keeper/services/store/disk_queue.h"
#include "lib/account.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/text.h"
#include "links/cmap_config.h"
#include "links/ring_filter.h"

/*
 * A plan has the facts for the next rules of the packet filter.
 *
 * A database's parameters come from the first of these that has them: its agent
 * on this node, another keeper's order, Pacemaker's configuration, and the last
 * rules.
 */

/* For this long after a close_order has arrived, its parameters take precedence
 * over those in Pacemaker's configuration. */
#define ORDER_MS (4 * CLOSE_ORDER_AGAIN_MS)

/* Returns the index of the database, or facts->n. */
static unsigned
access_plan_find(const struct access_facts *facts, const char *name)
{
	unsigned i = 0;

	while (i < facts->n && strcmp(facts->databases[i].name, name) != 0)
		i++;
	return i;
}

bool
access_filter_is_wanted(unsigned local_access, const char *replication_access)
{
	return local_access != LOCAL_ACCESS_ALL ||
	       replication_access_is_closed(replication_access, false);
}

static void
apply_parameters(struct access_database *facts, const char *replication_access,
    const char *regions)
{
	uint32_t mark = facts->regions.mark;

	TEXT_COPY(facts->replication_access, replication_access);
	access_region_parse(regions, &facts->regions);
	if (facts->regions.mark != mark)
		access_nodes_forget_proofs(&facts->nodes);
	facts->awaits_resource = false;
}

static unsigned
find_other_port(const struct database *database, unsigned port)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++) {
		unsigned other = peers->peer[i].report.ha_port;

		if (other != 0 && other != port + 1)
			return other;
	}
	return 0;
}

static void
note_server(const struct database *database, struct access_server *server)
{
	const struct observer *observer = &database->observer;
	struct access_routes *routes = &server->routes;

	strcpy(server->regions, database->registration.regions);
	server->has_answered = observer->pid != 0 && observer->has_answered;
	server->has_routes = server->has_answered && observer->survey.is_made;
	if (!server->has_routes)
		return;
	TEXT_FORMAT(routes->hosts, "%s %s", observer->survey.own_host,
	    peer_entries_are_retained(database) ? "" : observer->survey.peers);
	routes->has_more_channels = observer->survey.has_more_channels;
	routes->local_port = observer->survey.other_local_port;
	routes->other_port =
	    find_other_port(database, observer->worker.instance.port);
}

/* The next three functions update the facts of one database. facts->port is 0
 * on entry if the database had no rules. They return false if it needs no rules
 * now. */

static bool
apply_registration(
    const struct database *database, struct access_database *facts)
{
	const struct request_registration *of = &database->registration;
	const struct instance *instance = &database->observer.worker.instance;

	if (!access_filter_is_wanted(of->local_access, of->replication_access))
		return false;
	facts->access = (enum local_access)of->local_access;
	apply_parameters(facts, of->replication_access, of->regions);
	if (!database->observer.has_worker)
		return facts->port != 0;
	if (facts->port != instance->port)
		facts->claim = ACCESS_CLAIM_NONE;
	facts->owner_name[0] = '\0';
	facts->owner = instance->uid;
	facts->port = instance->port;
	return true;
}

/* Takes the parameters from another keeper's close_order. If the owner that it
 * names has no account on this node, only root may connect. */
static bool
apply_order(const struct close_order *order, struct access_database *facts)
{
	if (facts->port != order->port) {
		facts->claim = ACCESS_CLAIM_NONE;
		facts->opening[0] = '\0';
		facts->local_port = 0;
	}
	facts->access = order->access;
	facts->port = order->port;
	TEXT_COPY(facts->owner_name, order->owner);
	if (order->has_parameters)
		apply_parameters(
		    facts, order->replication_access, order->regions);
	else if (order->node == 0)
		facts->replication_access[0] = '\0';
	facts->awaits_resource = order->node == 0;
	return true;
}

#define CIB_AGAIN_MS 60000

/*
 * Takes the parameters from the CIB, for a database that neither an agent nor
 * another keeper describes. Its rules stay as they are until the current CIB is
 * known.
 */
static bool
apply_configuration(struct keeper *keeper, const struct access_last_run *run,
    struct moment now, struct access_database *facts)
{
	const struct snapshot_access *cib;
	bool had_rules = facts->port != 0;

	if (!had_rules && run->port == 0)
		return false;
	snapshot_want(keeper, SNAPSHOT_CIB,
	    moment_later(run->described_at, moment_after(now, -CIB_AGAIN_MS)));
	cib = snapshot_access(
	    snapshot_current_cib(keeper, run->described_at), facts->name);
	if (cib->answer != SNAPSHOT_ACCESS_FOUND)
		return had_rules && (cib->answer == SNAPSHOT_ACCESS_UNKNOWN ||
					facts->awaits_resource);
	if (!had_rules) {
		facts->port = run->port;
		facts->owner = run->owner;
	}
	facts->access = cib->access;
	apply_parameters(facts, cib->replication_access, cib->regions);
	return access_filter_is_wanted(cib->access, cib->replication_access);
}

static bool
is_ordered(const struct database *database, struct moment now)
{
	return database != NULL &&
	       moment_is_recent(database->ordered_at, ORDER_MS, now);
}

static void
find_members(
    const struct database *database, struct access_neighbours *neighbours)
{
	const struct config *cluster = neighbours->cluster;

	if (!database->keeper->connection.is_there ||
	    pause_is_ordered(
		view_last_record(&database->view), PAUSE_BY_MAINTENANCE))
		return;
	EACH_OF (node, cluster->nodes, config_count(cluster))
		if (connection_is_in_ring(database->keeper, node->id))
			neighbours->members[neighbours->nmembers++] = node->id;
}

static void
judge_nodes(
    const struct database *database, struct access_plan *plan, unsigned index)
{
	const struct access_server *server = &plan->servers[index];
	struct access_neighbours neighbours = {
		.cluster = &plan->facts.cluster,
		.peers = &database->peers,
		.hosts = server->has_routes ? server->routes.hosts : NULL,
		.regions = server->regions,
		.is_full =
		    database->is_registered && database->registration.full,
	};

	find_members(database, &neighbours);
	access_nodes_judge(&neighbours, &plan->facts.databases[index]);
}

/*
 * Adds a database that the keeper knows to the plan for the packet filter.
 * "former" is the database's entry in the last plan, or NULL.
 */
static void
add_known(const struct database *database, struct access_last_run *run,
    const struct access_database *former, struct moment now,
    struct access_plan *plan)
{
	const struct observer *observer = &database->observer;
	struct access_database facts;
	bool is_wanted;

	memset(&facts, 0, sizeof(facts));
	if (former != NULL)
		memcpy(&facts, former, sizeof(facts));
	TEXT_COPY(facts.name, database->name);
	if (database->is_registered && observer->has_worker) {
		run->port = observer->worker.instance.port;
		run->owner = observer->worker.instance.uid;
	}
	if (database->is_registered || is_ordered(database, now))
		run->described_at = now;
	if (database->is_registered)
		is_wanted = apply_registration(database, &facts);
	else if (is_ordered(database, now))
		is_wanted = apply_order(&database->order, &facts);
	else
		is_wanted =
		    apply_configuration(database->keeper, run, now, &facts);
	if (!is_wanted)
		return;
	memcpy(&plan->facts.databases[plan->facts.n], &facts, sizeof(facts));
	if (database->is_registered)
		note_server(database, &plan->servers[plan->facts.n]);
	judge_nodes(database, plan, plan->facts.n++);
}

/*
 * Returns true if the entry "former" is left over from an abandoned gaussha
 * create, and another database uses its port now.
 */
static bool
is_superseded(struct keeper *keeper, const struct access_facts *last,
    const struct access_database *former, struct moment now)
{
	for (unsigned i = 0; former->awaits_resource && i < last->n; i++) {
		const struct access_database *other = &last->databases[i];

		if (other != former && other->port == former->port &&
		    (!other->awaits_resource ||
			is_ordered(databases_find(keeper, other->name), now)))
			return true;
	}
	return false;
}

/*
 * Collects the input for the next update of the packet filter. is_over says for
 * each database in *last whether an agent has requested the removal of its
 * rules.
 */
static void
access_plan_make(struct keeper *keeper, const struct access_facts *last,
    const bool is_over[DATABASES_MAX], struct moment now,
    struct access_plan *ret_plan)
{
	static const struct access_last_run never;
	struct access_facts *next = &ret_plan->facts;
	const struct database *database;
	bool remains[DATABASES_MAX + 1] = { false };

	memset(ret_plan, 0, sizeof(*ret_plan));
	memcpy(&next->cluster, &last->cluster, sizeof(next->cluster));
	for (unsigned i = 0; i < last->n; i++)
		remains[i] = !is_over[i] && !is_superseded(keeper, last,
						&last->databases[i], now);
	for (unsigned i = 0; (database = databases_at(keeper, i)) != NULL;
	     i++) {
		unsigned index = access_plan_find(last, database->name);

		add_known(database, &keeper->access_filter.last_runs[i],
		    remains[index] ? &last->databases[index] : NULL, now,
		    ret_plan);
		remains[index] = false;
	}
	for (unsigned i = 0; i < last->n && next->n < DATABASES_MAX; i++) {
		struct access_database facts;

		memcpy(&facts, &last->databases[i], sizeof(facts));
		if (remains[i] &&
		    apply_configuration(keeper, &never, now, &facts))
			memcpy(
			    &next->databases[next->n++], &facts, sizeof(facts));
	}
}

/*
 * The rest of this file sets the planned rules, and reports the result.
 */

#define AGAIN_MS  60000
#define FAILED_MS 10000 /* delay before a failed update is repeated */
#define LOST_MS   1000  /* least time between two updates of the rules */
#define NFT_MS    5000
/* Time that Corosync needs to reload its configuration. */
#define RELOAD_MS 3000

/*
 * Reported in place of the hash from access_proof_mark() while the parameter
 * "regions" is not known.
 */
#define MARK_UNKNOWN 1

/* The functions up to write_rules() run in a child process, because asking
 * Corosync and running nft may take long. None of them reads the
 * database's files, whose disk may hang: other databases need their rules. */

/* Reads the addresses of Corosync's nodes. Leaves *cluster unchanged if
 * Corosync does not run, or has no address for this node. */
static void
read_cluster(struct config *cluster)
{
	static struct config config;
	unsigned self = CONFIG_NODES_MAX;

	if (cmap_config_read_once(&config, NULL))
		self = config_index(&config, config.self);
	if (self < CONFIG_NODES_MAX && config.nodes[self].naddresses > 0) {
		memset(cluster, 0, sizeof(*cluster));
		cluster->self = config.self;
		cluster->nnodes = config.nnodes;
		memcpy(cluster->nodes, config.nodes, sizeof(config.nodes));
	}
}

static bool
set_rules(const struct access_facts *facts, struct why *why)
{
	static char text[ACCESS_RULES_TEXT_MAX];

	access_hold_set(facts);
	if (access_rules_write(facts, false, text))
		return ring_filter_set_within(text, NFT_MS, why);
	return why_fail(why, "too many rules");
}

static void
find_opening(const struct access_server *server, const struct config *nodes,
    struct access_database *database)
{
	static struct config cluster;

	cluster = *nodes;
	access_region_add(server->regions, &cluster);
	database->local_port = server->routes.local_port;
	access_opening_find(&server->routes, &cluster, database->opening,
	    sizeof(database->opening));
	access_opening_needs(&server->routes, &cluster, &database->needs);
}

static bool
write_rules(const void *subject)
{
	const struct keeper *keeper = subject;
	const struct access_filter *filter = &keeper->access_filter;
	struct access_facts *facts = &filter->outcome->facts;
	struct account owner;

	if (facts->n > 0)
		read_cluster(&facts->cluster);
	for (unsigned i = 0; i < facts->n; i++) {
		struct access_database *database = &facts->databases[i];

		if (database->owner_name[0] != '\0' &&
		    account_find_named(database->owner_name, &owner))
			database->owner = owner.uid;
		access_port_judge(facts, i,
		    sockets_have_other_listener(
			database->port, 2, database->owner));
		if (filter->plan.servers[i].has_routes)
			find_opening(&filter->plan.servers[i], &facts->cluster,
			    database);
	}
	if (!set_rules(facts, &filter->outcome->why))
		return false;
	if (facts->n == 0 || facts->cluster.nnodes > 0)
		return true;
	return why_fail(
	    &filter->outcome->why, "Corosync's addresses are not known");
}

/*
 * Writes the input of the packet filter rules to a file if it has changed, so
 * that the next keeper process can set the same rules.
 */
static void
store_facts(struct keeper *keeper)
{
	struct access_filter *filter = &keeper->access_filter;
	static unsigned char buf[STORE_BYTES_MAX];
	size_t n = FILES_PUT(
	    buf, sizeof(buf), NULL, STORED_ACCESS, &filter->plan.facts);

	if (n == 0 ||
	    (n == filter->nstored && memcmp(buf, filter->stored, n) == 0) ||
	    !disk_queue_write(
		keeper, ACCESS_FILTER_TAG, STATE_FILE_ACCESS, buf, n))
		return;
	memcpy(filter->stored, buf, n);
	filter->nstored = n;
}

void
access_filter_on_written(struct keeper *keeper, bool ok)
{
	if (!ok)
		keeper->access_filter.nstored = 0;
}

static void
on_rules_written(void *context)
{
	struct keeper *keeper = context;
	struct access_filter *filter = &keeper->access_filter;

	keeper->io->access_hold_on_set();
	/* A failure to remove all rules is ignored: it usually means that nft
	 * is not installed, and then no rules exist. */
	filter->has_failed =
	    !filter->writer.is_done && filter->plan.facts.n > 0;
	if (filter->has_failed) {
		if (filter->outcome->why.text[0] == '\0')
			why_set(&filter->outcome->why,
			    "the rules were not written");
		return;
	}
	memcpy(&filter->plan.facts, &filter->outcome->facts,
	    sizeof(filter->plan.facts));
	filter->is_clean = filter->plan.facts.n == 0;
	filter->is_missing = false;
	store_facts(keeper);
}

/*
 * Describes which packet filter rules protect the database after the last
 * attempt to write them.
 */
static void
describe_rules(const struct database *database, struct access_state *ret_state)
{
	struct keeper *keeper = database->keeper;
	struct access_filter *filter = &keeper->access_filter;
	unsigned index = access_plan_find(&filter->plan.facts, database->name);
	const struct access_database *facts =
	    &filter->plan.facts.databases[index];
	const struct request_registration *of = &database->registration;
	struct access_state state = { .rules = 1 + LOCAL_ACCESS_ALL };

	if (index == filter->plan.facts.n) {
		if (!database->is_registered)
			state.rules = 0;
		else if (access_filter_is_wanted(
			     of->local_access, of->replication_access))
			TEXT_FORMAT(state.problem,
			    "the keeper does not know the database's port yet");
	} else if (filter->has_failed) {
		/* The update has failed, so the former rules still apply,
		 * unless they were deleted. */
		if (!filter->is_missing ||
		    keeper->io->access_hold_is_in_force())
			state = database->access;
		TEXT_FORMAT(state.problem, "%.*s",
		    (int)sizeof(state.problem) - 1, filter->outcome->why.text);
	} else {
		if (facts->claim != ACCESS_CLAIM_NONE)
			state.rules = 1 + facts->access;
		state.regions = facts->regions.mark != 0 ? facts->regions.mark
							 : MARK_UNKNOWN;
		if (facts->claim <= ACCESS_CLAIM_SHARED)
			TEXT_FORMAT(state.problem,
			    "another user's process or database has the port %u or %u (ss -ltnp)",
			    facts->port, facts->port + 1);
		else if (facts->access != LOCAL_ACCESS_ALL ||
			 facts->local_port != 0)
			strcpy(state.problem, facts->opening);
	}
	*ret_state = state;
}

static void
publish_state(struct keeper *keeper)
{
	struct access_filter *filter = &keeper->access_filter;
	struct access_state state;

	DATABASES_EACH (database, keeper) {
		unsigned index =
		    access_plan_find(&filter->plan.facts, database->name);

		database->others_access =
		    index < filter->plan.facts.n
			? access_nodes_proof(
			      &filter->plan.facts.databases[index].nodes)
			: ACCESS_PROOF_UNKNOWN;
		describe_rules(database, &state);
		if (state.problem[0] != '\0' &&
		    strcmp(state.problem, database->access.problem) != 0)
			log_warning(
			    "%s: the packet filter has no full effect on this node: %s",
			    database->name, state.problem);
		database->access = state;
	}
}

static bool
is_due(const struct keeper *keeper, const struct access_plan *next,
    struct moment now)
{
	const struct access_filter *filter = &keeper->access_filter;
	int64_t ms = moment_between_ms(filter->tried_at, now);

	/* Do not remove rules that an earlier keeper process may have left,
	 * until an agent has registered a database. */
	if (next->facts.n == 0 && filter->plan.facts.n == 0 &&
	    (filter->is_clean || !databases_are_registered(keeper)))
		return false;
	if (!moment_is_set(filter->tried_at) ||
	    /* NOLINTNEXTLINE(bugprone-suspicious-memory-comparison) */
	    memcmp(next, &filter->plan, sizeof(*next)) != 0 ||
	    ms >= (filter->has_failed ? FAILED_MS : AGAIN_MS))
		return true;
	if (ms < LOST_MS)
		return false;
	/*
	 * Keep rewriting the rules for a moment after the list of nodes has
	 * changed, until Corosync has reloaded it. A new node's database trusts
	 * this node, so the rules must cover its address soon.
	 */
	if (moment_between_ms(filter->nodes_changed_at, filter->tried_at) <
	    RELOAD_MS)
		return true;
	if (!filter->is_lost)
		return false;
	log_info(
	    "another program has deleted the rules of local_access: they are set again");
	return true;
}

void
access_filter_tick(struct keeper *keeper, struct moment now)
{
	const struct keeper_io *io = keeper->io;
	struct access_filter *filter = &keeper->access_filter;
	static struct access_plan next;
	uint32_t nodes = connection_nodelist_hash(keeper);

	if (nodes != 0 && nodes != filter->nodes) {
		filter->nodes = nodes;
		filter->nodes_changed_at = now;
	}
	close_order_tick(keeper, now);
	if (background_task_is_under_way(&filter->writer))
		return;
	if (io->access_watch_has_lost())
		filter->is_lost = filter->is_missing = true;
	filter->is_lost |= io->access_hold_has_lost();
	access_plan_make(
	    keeper, &filter->plan.facts, filter->is_over, now, &next);
	if (!is_due(keeper, &next, now)) {
		publish_state(keeper);
		return;
	}
	if (!KEEPER_IO_SHARE(io, filter->outcome))
		return;
	filter->tried_at = now;
	filter->is_lost = false;
	memcpy(&filter->plan, &next, sizeof(next));
	memset(filter->is_over, 0, sizeof(filter->is_over));
	memset(filter->outcome, 0, sizeof(*filter->outcome));
	memcpy(&filter->outcome->facts, &next.facts, sizeof(next.facts));
	if (next.facts.n > 0)
		io->access_hold_start();
	io->background_task_begin(
	    &filter->writer, write_rules, keeper, on_rules_written, keeper);
}

void
access_filter_start(struct keeper *keeper, struct moment now)
{
	struct access_filter *filter = &keeper->access_filter;

	keeper->io->access_facts_load(
	    keeper->state_directory, &filter->plan.facts);
	filter->nstored = FILES_PUT(filter->stored, sizeof(filter->stored),
	    NULL, STORED_ACCESS, &filter->plan.facts);
	keeper->io->access_watch_start();
	access_filter_tick(keeper, now);
}

void
access_filter_remove(struct keeper *keeper, const char *database)
{
	struct access_filter *filter = &keeper->access_filter;
	unsigned i = access_plan_find(&filter->plan.facts, database);

	if (i < filter->plan.facts.n)
		filter->is_over[i] = true;
}
