/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_filter.h"

#include <stdio.h>
#include <string.h>

#include "cpg/link/cmap_config.h"
#include "cpg/link/ring_filter.h"
#include "cpg/nodelist_hash.h"
#include "gauss/programs/port_user.h"
#include "keeper/database.h"
#include "keeper/databases.h"
#include "keeper/firewall/access_config.h"
#include "keeper/firewall/access_hold.h"
#include "keeper/firewall/access_nodes.h"
#include "keeper/firewall/access_orders.h"
#include "keeper/firewall/access_plan.h"
#include "keeper/firewall/access_port.h"
#include "keeper/firewall/access_region.h"
#include "keeper/firewall/access_rules.h"
#include "keeper/firewall/access_watch.h"
#include "keeper/record/store.h"
#include "lib/account.h"
#include "lib/background_task.h"
#include "lib/log.h"

#define AGAIN_MS  60000
#define FAILED_MS 10000 /* after an attempt that failed */
#define LOST_MS   1000  /* least time between attempts */
#define NFT_MS    5000
#define RELOAD_MS 3000 /* for Corosync to reload its configuration */

/* Stands for the mark of regions while that parameter is not known. */
#define MARK_UNKNOWN 1

struct outcome {
	struct why why;
	struct access_facts facts;
};

static struct {
	access_filter_write *write;
	struct background_task writer;
	struct access_plan plan;     /* the last one written, or attempted */
	bool is_over[DATABASES_MAX]; /* of each database in the plan */
	/* The packet filter has no rules of ours. Not known at the start,
	 * because an earlier keeper may have left some. */
	bool is_clean;
	bool is_lost;    /* another program has deleted rules */
	bool is_missing; /* and no attempt has succeeded since */
	bool has_failed;
	struct moment tried_at;
	uint32_t nodes; /* nodelist_hash() */
	struct moment nodes_changed_at;
	struct outcome *outcome;
	size_t nstored;
	unsigned char stored[STORE_BYTES_MAX]; /* the file's content */
} us;

/* The functions up to write_rules() run in a child process, because asking
 * Corosync and running nft may take long. None of them reads the
 * database's files, whose disk may hang: other databases need their rules. */

/* Reads the addresses of corosync's nodes. Keeps the known ones if corosync
 * does not run, or does not know its own. */
static void
read_cluster(struct config *cluster)
{
	static struct config config;
	unsigned self = CONFIG_NODES_MAX;

	if (cmap_config_read_once(&config, NULL))
		self = config_place(&config, config.self);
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
	if (access_rules_write(facts, text))
		return ring_filter_set_within(text, NFT_MS, why);
	why_set(why, "too many rules");
	return false;
}

static void
find_gap(const struct access_server *server, const struct config *nodes,
    struct access_database *database)
{
	static struct config cluster;

	cluster = *nodes;
	access_region_add(server->regions, &cluster);
	database->local_port = server->routes.local_port;
	access_gap_find(
	    &server->routes, &cluster, database->gap, sizeof(database->gap));
	access_gap_needs(&server->routes, &cluster, &database->needs);
}

static bool
write_rules(const void *subject)
{
	struct access_facts *facts = &us.outcome->facts;
	struct account owner;

	(void)subject;
	if (facts->n > 0)
		read_cluster(&facts->cluster);
	for (unsigned i = 0; i < facts->n; i++) {
		struct access_database *database = &facts->databases[i];

		if (database->owner_name[0] != '\0' &&
		    account_find_named(database->owner_name, &owner))
			database->owner = owner.uid;
		access_port_judge(facts, i,
		    port_user_is_other(database->port, 2, database->owner));
		if (us.plan.servers[i].has_routes)
			find_gap(
			    &us.plan.servers[i], &facts->cluster, database);
	}
	if (!set_rules(facts, &us.outcome->why))
		return false;
	if (facts->n == 0 || facts->cluster.nnodes > 0)
		return true;
	why_set(&us.outcome->why, "Corosync's addresses are not known");
	return false;
}

/* Stores the facts for the next keeper if they have changed. */
static void
store_facts(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	size_t n = access_facts_put(buf, sizeof(buf), &us.plan.facts);

	if (n == 0 || (n == us.nstored && memcmp(buf, us.stored, n) == 0) ||
	    !us.write(ACCESS_FILTER_TAG, ACCESS_FACTS_FILE, buf, n))
		return;
	memcpy(us.stored, buf, n);
	us.nstored = n;
}

void
access_filter_on_written(bool ok)
{
	if (!ok)
		us.nstored = 0;
}

static void
on_rules_written(void *context)
{
	(void)context;
	access_hold_on_set();
	/* If removing all rules fails, the usual cause is that nft is missing,
	 * and then there are none. */
	us.has_failed =
	    !us.writer.is_done && access_facts_need_rules(&us.plan.facts);
	if (us.has_failed) {
		if (us.outcome->why.text[0] == '\0')
			why_set(&us.outcome->why, "the rules were not written");
		return;
	}
	memcpy(&us.plan.facts, &us.outcome->facts, sizeof(us.plan.facts));
	us.is_clean = !access_facts_need_rules(&us.plan.facts);
	us.is_missing = false;
	store_facts();
}

bool
access_filter_is_wanted(const struct request_registration *registration)
{
	return access_plan_is_wanted(
	    registration->local_access, registration->replication_access);
}

/* Describes the rules after the last attempt to write them. */
static void
describe_rules(const struct database *database, struct access_state *ret_state)
{
	unsigned index = access_plan_find(&us.plan.facts, database->name);
	const struct access_database *facts = &us.plan.facts.databases[index];
	struct access_state state = { .rules = 1 + LOCAL_ACCESS_ALL };

	if (index == us.plan.facts.n) {
		if (!database->is_registered)
			state.rules = 0;
		else if (access_filter_is_wanted(&database->registration))
			snprintf(state.trouble, sizeof(state.trouble),
			    "the keeper does not know the database's port yet");
	} else if (us.has_failed) {
		if (!us.is_missing || access_hold_is_in_force())
			state = database->access; /* as before */
		snprintf(state.trouble, sizeof(state.trouble), "%.*s",
		    (int)sizeof(state.trouble) - 1, us.outcome->why.text);
	} else {
		if (facts->claim != ACCESS_CLAIM_NONE)
			state.rules = 1 + facts->access;
		state.regions = facts->regions.mark != 0 ? facts->regions.mark
							 : MARK_UNKNOWN;
		if (facts->claim <= ACCESS_CLAIM_SHARED)
			snprintf(state.trouble, sizeof(state.trouble),
			    "another user's process or database has the port %u or %u (ss -ltnp)",
			    facts->port, facts->port + 1);
		else if (facts->access != LOCAL_ACCESS_ALL ||
			 facts->local_port != 0)
			strcpy(state.trouble, facts->gap);
	}
	*ret_state = state;
}

static void
publish_state(void)
{
	struct database *database;
	struct access_state state;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		unsigned index =
		    access_plan_find(&us.plan.facts, database->name);

		database->others_access =
		    index < us.plan.facts.n
			? access_nodes_proof(
			      &us.plan.facts.databases[index].nodes)
			: ACCESS_PROOF_UNKNOWN;
		describe_rules(database, &state);
		if (state.trouble[0] != '\0' &&
		    strcmp(state.trouble, database->access.trouble) != 0)
			log_warning(
			    "%s: the packet filter has no full effect on this node: %s",
			    database->name, state.trouble);
		database->access = state;
	}
}

static bool
is_due(const struct access_plan *next, struct moment now)
{
	int64_t ms = moment_between_ms(us.tried_at, now);

	/* Rules of an earlier keeper remain until an agent has registered a
	 * database. */
	if (!access_facts_need_rules(&next->facts) &&
	    !access_facts_need_rules(&us.plan.facts) &&
	    (us.is_clean || !databases_are_registered()))
		return false;
	/* NOLINTNEXTLINE(bugprone-suspicious-memory-comparison) */
	if (us.tried_at.ms == 0 || memcmp(next, &us.plan, sizeof(*next)) != 0 ||
	    ms >= (us.has_failed ? FAILED_MS : AGAIN_MS))
		return true;
	if (ms < LOST_MS)
		return false;
	/* A new node's database trusts this node. */
	if (moment_between_ms(us.nodes_changed_at, us.tried_at) < RELOAD_MS)
		return true;
	if (!us.is_lost)
		return false;
	log_info(
	    "another program has deleted the rules of local_access: they are set again");
	return true;
}

void
access_filter_review(struct moment now)
{
	static struct access_plan next;
	uint32_t nodes = nodelist_hash();

	if (nodes != 0 && nodes != us.nodes) {
		us.nodes = nodes;
		us.nodes_changed_at = now;
	}
	access_orders_review(now);
	if (background_task_is_under_way(&us.writer))
		return;
	if (access_watch_has_lost())
		us.is_lost = us.is_missing = true;
	us.is_lost |= access_hold_has_lost();
	access_plan_make(&us.plan.facts, us.is_over, now, &next);
	access_config_review(now);
	if (!is_due(&next, now)) {
		publish_state();
		return;
	}
	us.outcome = background_task_share(us.outcome, sizeof(*us.outcome));
	if (us.outcome == NULL)
		return;
	us.tried_at = now;
	us.is_lost = false;
	memcpy(&us.plan, &next, sizeof(next));
	memset(us.is_over, 0, sizeof(us.is_over));
	memset(us.outcome, 0, sizeof(*us.outcome));
	memcpy(&us.outcome->facts, &next.facts, sizeof(next.facts));
	if (access_facts_need_rules(&next.facts))
		access_hold_start();
	us.writer.may_be_left = true;
	background_task_begin(
	    &us.writer, write_rules, NULL, on_rules_written, NULL);
}

void
access_filter_start(
    const char *directory, access_filter_write *write, struct moment now)
{
	us.write = write;
	access_facts_load(directory, &us.plan.facts);
	us.nstored =
	    access_facts_put(us.stored, sizeof(us.stored), &us.plan.facts);
	access_watch_start();
	access_filter_review(now);
}

void
access_filter_remove(const char *database)
{
	unsigned i = access_plan_find(&us.plan.facts, database);

	if (i < us.plan.facts.n)
		us.is_over[i] = true;
}
