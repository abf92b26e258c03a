/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_plan.h"

#include <stdio.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/firewall/access_config.h"
#include "keeper/firewall/access_nodes.h"
#include "keeper/firewall/access_orders.h"
#include "keeper/firewall/access_region.h"

/* How long an order takes precedence over Pacemaker's configuration. */
#define ORDER_MS (4 * ACCESS_ORDERS_AGAIN_MS)

/* Of the databases that have run here, as in databases_at(). The filter may be
 * turned on while they are stopped. */
static struct last_run {
	unsigned port;
	uid_t owner;
} last_runs[DATABASES_MAX];

unsigned
access_plan_find(const struct access_facts *facts, const char *name)
{
	unsigned i = 0;

	while (i < facts->n && strcmp(facts->databases[i].name, name) != 0)
		i++;
	return i;
}

bool
access_plan_is_wanted(unsigned local_access, const char *replication_access)
{
	return local_access != LOCAL_ACCESS_ALL ||
	       replication_access_is_closed(replication_access, false);
}

static void
apply_parameters(struct access_database *facts, const char *replication_access,
    const char *regions)
{
	uint32_t mark = facts->regions.mark;

	snprintf(facts->replication_access, sizeof(facts->replication_access),
	    "%s", replication_access);
	access_region_take(regions, &facts->regions);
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
	snprintf(routes->hosts, sizeof(routes->hosts), "%s %s",
	    observer->survey.own_host, observer->survey.peers);
	routes->has_more_channels = observer->survey.has_more_channels;
	routes->local_port = observer->survey.other_local_port;
	routes->other_port =
	    find_other_port(database, observer->worker.instance.port);
}

/* The next three functions update the facts of one database, whose port is 0 if
 * it had no rules. They return false if it needs none. */

static bool
apply_registration(
    const struct database *database, struct access_database *facts)
{
	const struct request_registration *of = &database->registration;
	const struct instance *instance = &database->observer.worker.instance;

	if (!access_plan_is_wanted(of->local_access, of->replication_access))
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

/* Only root may connect if the owner has no account here. */
static bool
apply_order(const struct close_order *order, struct access_database *facts)
{
	if (facts->port != order->port) {
		facts->claim = ACCESS_CLAIM_NONE;
		facts->gap[0] = '\0';
		facts->local_port = 0;
	}
	facts->access = order->access;
	facts->port = order->port;
	snprintf(
	    facts->owner_name, sizeof(facts->owner_name), "%s", order->owner);
	if (order->has_parameters)
		apply_parameters(
		    facts, order->replication_access, order->regions);
	else if (order->node == 0)
		facts->replication_access[0] = '\0';
	facts->awaits_resource = order->node == 0;
	return true;
}

static bool
apply_configuration(const struct last_run *run, struct access_database *facts)
{
	const struct access_cib *cib;
	bool had_rules = facts->port != 0;

	if (!had_rules && run->port == 0)
		return false;
	cib = access_config_get(facts->name);
	if (cib->answer != ACCESS_CIB_FOUND)
		return had_rules && (cib->answer == ACCESS_CIB_UNKNOWN ||
					facts->awaits_resource);
	if (!had_rules) {
		facts->port = run->port;
		facts->owner = run->owner;
	}
	facts->access = cib->access;
	apply_parameters(facts, cib->replication_access, cib->regions);
	return access_plan_is_wanted(cib->access, cib->replication_access);
}

static bool
is_ordered(const struct database *database, struct moment now)
{
	return database != NULL && database->ordered_at.ms != 0 &&
	       moment_between_ms(database->ordered_at, now) < ORDER_MS;
}

static void
judge_nodes(
    const struct database *database, struct access_plan *plan, unsigned index)
{
	const struct access_server *server = &plan->servers[index];
	const struct access_neighbours neighbours = {
		.cluster = &plan->facts.cluster,
		.peers = &database->peers,
		.hosts = server->has_routes ? server->routes.hosts : NULL,
		.regions = server->regions,
		.is_full =
		    database->is_registered && database->registration.full,
	};

	access_nodes_judge(&neighbours, &plan->facts.databases[index]);
}

/* Adds a database that the keeper knows. former: its last facts, or NULL. */
static void
add_known(const struct database *database, struct last_run *run,
    const struct access_database *former, struct moment now,
    struct access_plan *plan)
{
	const struct observer *observer = &database->observer;
	struct access_database facts;
	bool is_wanted;

	memset(&facts, 0, sizeof(facts));
	if (former != NULL)
		memcpy(&facts, former, sizeof(facts));
	snprintf(facts.name, sizeof(facts.name), "%s", database->name);
	if (database->is_registered && observer->has_worker)
		*run = (struct last_run){ observer->worker.instance.port,
			observer->worker.instance.uid };
	if (database->is_registered)
		is_wanted = apply_registration(database, &facts);
	else if (is_ordered(database, now))
		is_wanted = apply_order(&database->order, &facts);
	else
		is_wanted = apply_configuration(run, &facts);
	if (!is_wanted)
		return;
	memcpy(&plan->facts.databases[plan->facts.n], &facts, sizeof(facts));
	if (database->is_registered)
		note_server(database, &plan->servers[plan->facts.n]);
	judge_nodes(database, plan, plan->facts.n++);
}

/* Returns true for the rules of a gaussha create that was given up, and whose
 * port another database has now. */
static bool
is_superseded(const struct access_facts *last,
    const struct access_database *former, struct moment now)
{
	for (unsigned i = 0; former->awaits_resource && i < last->n; i++) {
		const struct access_database *other = &last->databases[i];

		if (other != former && other->port == former->port &&
		    (!other->awaits_resource ||
			is_ordered(databases_find(other->name), now)))
			return true;
	}
	return false;
}

void
access_plan_make(const struct access_facts *last,
    const bool is_over[DATABASES_MAX], struct moment now,
    struct access_plan *ret_plan)
{
	static const struct last_run never;
	struct access_facts *next = &ret_plan->facts;
	const struct database *database;
	bool remains[DATABASES_MAX + 1] = { false };

	memset(ret_plan, 0, sizeof(*ret_plan));
	memcpy(&next->cluster, &last->cluster, sizeof(next->cluster));
	next->recovery = recovery_note_read();
	for (unsigned i = 0; i < last->n; i++)
		remains[i] = !is_over[i] &&
			     !is_superseded(last, &last->databases[i], now);
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		unsigned index = access_plan_find(last, database->name);

		add_known(database, &last_runs[i],
		    remains[index] ? &last->databases[index] : NULL, now,
		    ret_plan);
		remains[index] = false;
	}
	for (unsigned i = 0; i < last->n && next->n < DATABASES_MAX; i++) {
		struct access_database facts;

		memcpy(&facts, &last->databases[i], sizeof(facts));
		if (remains[i] && apply_configuration(&never, &facts))
			memcpy(
			    &next->databases[next->n++], &facts, sizeof(facts));
	}
}
