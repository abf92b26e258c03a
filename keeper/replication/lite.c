/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/lite.h"

#include <arpa/inet.h>
#include <string.h>
#include <time.h>

#include "keeper/database.h"
#include "keeper/replication/decide_lite_rule.h"
#include "keeper/replication/decide_rearm.h"
#include "keeper/replication/decide_sync_names.h"
#include "keeper/replication/syncrep.h"
#include "keeper/replication/syncrep_facts.h"
#include "lib/log.h"

#define AGAIN_MS 500
/* After this time all walsenders and sessions use a setting that was changed
 * outside of the keeper. They read it when they wake up, at least every 5 s. */
#define SETTLED_MS 15000

#define ADDRESS_MAX INET6_ADDRSTRLEN

bool
lite_is_on(const struct database *database)
{
	return database->is_registered && !database->registration.full;
}

bool
lite_holds(const struct database *database)
{
	return !database->is_registered || !database->registration.full;
}

bool
lite_spends(const struct database *database, const struct record *record,
    bool is_wanted)
{
	return lite_is_on(database) && !is_wanted &&
	       record->primary.node != 0 &&
	       record->primary.node != database->self;
}

/* Normalizes an address. Returns "" if it is not numeric. */
static const char *
numeric_address(const char *address, char buf[ADDRESS_MAX])
{
	unsigned char bytes[sizeof(struct in6_addr)];
	int family = strchr(address, ':') == NULL ? AF_INET : AF_INET6;

	if (inet_pton(family, address, bytes) != 1 ||
	    inet_ntop(family, bytes, buf, ADDRESS_MAX) == NULL)
		return "";
	return buf;
}

static void
add_standbys(const struct database *database, struct lite_facts *facts)
{
	static char addresses[RULE_MEMBERS_MAX][ADDRESS_MAX];
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];

		if (peer->node == database->self || !peer->has_report ||
		    facts->nstandbys == RULE_MEMBERS_MAX)
			continue;
		facts->standbys[facts->nstandbys] = (struct lite_standby){
			peer->report.application_name,
			report_data(&peer->report),
			numeric_address(
			    peer->report.ha_host, addresses[facts->nstandbys]),
		};
		facts->nstandbys++;
	}
}

static void
add_senders(const struct database *database, struct lite_facts *facts)
{
	static char addresses[LITE_SENDERS_MAX][ADDRESS_MAX];
	const struct db_worker_observation *seen = &database->observer.seen;

	for (unsigned i = 0; i < seen->nsenders && i < LITE_SENDERS_MAX; i++)
		facts->senders[facts->nsenders++] = (struct lite_sender){
			seen->senders[i].name,
			numeric_address(seen->senders[i].address, addresses[i]),
		};
}

struct rule
lite_rule(const struct database *database, struct why *ret_why)
{
	struct lite_facts facts = {
		.primary = database_data(database),
		.names = database->observer.seen.sync_settings.names,
		.has_gap = database->observer.seen.sync_settings.gaps != 0,
		.own_name = database->application_name,
	};

	add_standbys(database, &facts);
	add_senders(database, &facts);
	return decide_lite_rule(&facts, ret_why);
}

static bool
may_try(struct database *database, struct moment now)
{
	if (moment_between_ms(database->syncrep->sent_at, now) < AGAIN_MS)
		return false;
	database->syncrep->sent_at = now;
	return true;
}

void
lite_unsettle(struct database *database)
{
	database->syncrep->lite = (struct lite){ 0 };
}

static int64_t
server_clock_us(void)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_REALTIME, &t);
	return (int64_t)t.tv_sec * 1000000 + t.tv_nsec / 1000;
}

/* Measures for how long the present setting has been unchanged, starting with
 * its first observation. */
static void
watch_names(struct database *database, bool is_asked, struct moment now)
{
	struct lite *lite = &database->syncrep->lite;
	const struct sync_settings *settings =
	    &database->observer.seen.sync_settings;

	if (lite->since.ms == 0 || lite->sync_settings.gaps != settings->gaps ||
	    strcmp(lite->sync_settings.names, settings->names) != 0) {
		lite_unsettle(database);
		lite->sync_settings = *settings;
		lite->since = now;
	}
	if (!is_asked)
		lite->settled_at = 0;
	else if (lite->settled_at == 0 &&
		 moment_between_ms(lite->since, now) >= SETTLED_MS) {
		lite->settled_at = server_clock_us();
		lite->nlooks = database->observer.nseen;
	}
}

/*
 * Seconds until all sessions certainly use the present
 * synchronous_standby_names, rounded up. 0: it is, and the server was observed
 * since.
 */
static unsigned
unsettled_s(const struct database *database, struct moment now)
{
	const struct lite *lite = &database->syncrep->lite;
	int64_t left =
	    lite->since.ms == 0
		? SETTLED_MS
		: moment_left_ms(moment_after(lite->since, SETTLED_MS), now);

	if (left > 0)
		return (unsigned)((left + 999) / 1000);
	/* Only the second observation counts, because the first may have been
	 * in progress already. */
	return lite->settled_at == 0 ||
	       database->observer.nseen - lite->nlooks < 2;
}

static void
add_rearm_standbys(const struct database *database, struct moment now,
    struct rearm_facts *facts)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		const struct report *report = &peer->report;

		if (peer->node == database->self || !peer->has_report ||
		    !report->has_database ||
		    facts->nstandbys == RULE_MEMBERS_MAX)
			continue;
		facts->standbys[facts->nstandbys++] = (struct rearm_standby){
			.node = peers_name(peers, peer->node),
			.name = report->application_name,
			.data = report_data(report),
			.is_heard = peers_presence(peer, now) == PEERS_HEARD,
			.runs = report->running,
			.building = report->building,
			.receives = report->receiving,
			.detail = report->detail,
		};
	}
}

static void
gather_rearm_facts(const struct database *database, const struct rule *meaning,
    const struct why *weakness, struct moment now, struct rearm_facts *facts)
{
	memset(facts, 0, sizeof(*facts));
	facts->record = view_record(&database->view);
	facts->primary = database->registration.node;
	facts->datadir = database->registration.datadir;
	facts->names = database->observer.seen.sync_settings.names;
	facts->meaning = meaning;
	facts->objection = weakness->text;
	facts->unsettled_s = unsettled_s(database, now);
	facts->is_statement_old = database->observer.seen.is_statement_old;
	add_rearm_standbys(database, now, facts);
}

/* Adds the rule for the present synchronous_standby_names to the record. */

static void
add_rule(
    struct database *database, const struct rule *rule, const struct why *why)
{
	static struct record next;

	next = *view_record(&database->view);
	if (!record_add_rule(&next, rule)) {
		log_warning(
		    "%s: synchronous_standby_names changed too often: only this node may be promoted until the setting has been stable for a while",
		    database->name);
		record_rest_on_owner_alone(&next);
		(void)record_add_rule(&next, rule);
	}
	log_info("%s: the record follows synchronous_standby_names '%s'%s%s",
	    database->name, database->observer.seen.sync_settings.names,
	    why->text[0] != '\0' ? ": " : "", why->text);
	database_request(database, DATABASE_SYNCREP, &next);
}

static void
drop_old_rules(struct database *database, struct moment now)
{
	static struct record next;
	struct syncrep *syncrep = database->syncrep;
	const struct record *record = view_record(&database->view);
	struct force_facts facts;

	if (syncrep->barrier.bytes == 0) {
		syncrep->barrier = database->observer.seen.state.lsn;
		return;
	}
	syncrep_facts_of_force(database, now, &facts);
	if (!decide_sync_names_barrier(record_last_rule(record),
		syncrep->barrier, facts.senders, facts.nsenders) ||
	    !may_try(database, now))
		return;
	next = *record;
	record_keep_last_rule(&next);
	database_request(database, DATABASE_SYNCREP, &next);
}

/* An empty rule has no barrier, so older rules stay. */
static bool
may_drop(const struct database *database, const struct rule *rule,
    const struct why *weakness, struct moment now)
{
	static struct rearm_facts facts;
	const struct record *record = view_record(&database->view);
	struct why why;

	if (record->nrules < 2 || record_last_rule(record)->ngroups == 0)
		return false;
	gather_rearm_facts(database, rule, weakness, now, &facts);
	return decide_rearm_settled(&facts, &why);
}

void
lite_review(struct database *database, struct moment now)
{
	const struct record *record = view_record(&database->view);
	struct rule rule;
	struct why why;

	if (record == NULL ||
	    syncrep_facts_verdict(database) != SYNC_NAMES_RULE ||
	    database->grant == DATABASE_GRANT_HELD) {
		lite_unsettle(database);
		return;
	}
	watch_names(database, record->nrules > 1, now);
	rule = lite_rule(database, &why);
	if (rule_equal(record_last_rule(record), &rule)) {
		if (may_drop(database, &rule, &why, now))
			drop_old_rules(database, now);
		else
			database->syncrep->barrier = (struct lsn){ 0 };
		return;
	}
	database->syncrep->barrier = (struct lsn){ 0 };
	if (may_try(database, now))
		add_rule(database, &rule, &why);
}

/* `gaussha rearm` must run on the primary's node, because only its keeper sees
 * all facts. */
static bool
may_rearm_here(
    const struct database *database, struct moment now, struct why *why)
{
	const struct report *primary = peers_primary(&database->peers, now);

	if (database->is_registered && !lite_is_on(database))
		why_set(why, "mode=full is always armed");
	else if (view_record(&database->view) == NULL)
		why_set(why, "%s", view_why_no_record(&database->view));
	else if (primary == NULL)
		why_set(why, "no primary runs: pcs status says why");
	else if (primary->node != database->self)
		why_set(why, "run gaussha rearm on %s, where the primary is",
		    primary->name);
	else if (syncrep_facts_verdict(database) != SYNC_NAMES_RULE ||
		 database->grant == DATABASE_GRANT_HELD)
		why_set(why,
		    "the keepers have not confirmed the primary of %s yet: retry",
		    primary->name);
	else
		return true;
	return false;
}

bool
lite_rearm(struct database *database, struct moment now, struct why *ret_why)
{
	static struct rearm_facts facts; /* points to the next two */
	static struct rule meaning;
	static struct why weakness;
	static struct record next;

	if (!may_rearm_here(database, now, ret_why))
		return false;
	meaning = lite_rule(database, &weakness);
	gather_rearm_facts(database, &meaning, &weakness, now, &facts);
	if (!decide_rearm(&facts, ret_why))
		return false;
	if (!facts.record->spent)
		return true;
	next = *facts.record;
	next.spent = false;
	database_request(database, DATABASE_PEOPLE, &next);
	return true;
}

void
lite_complaint(const struct database *database, struct why *ret_why)
{
	struct rule rule;

	if (!lite_is_on(database) || !observer_sees_standby(database))
		return;
	rule = lite_rule(database, ret_why);
	if (rule.ngroups > 0) {
		why_set(ret_why, "%s", "");
		return;
	}
	why_prefix(ret_why,
	    "if this standby becomes the primary, no node can take over from it");
}
