/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/decide_change.h"

#include <stdio.h>
#include <string.h>

#include "cli/check/server_settings.h"
#include "gauss/files/hba.h"
#include "gauss/files/likeness.h"
#include "gauss/files/setting_value.h"
#include "lib/why.h"
#include "lib/word_list.h"

/* An entry of the lock table needs at least this much shared memory. */
#define LOCK_BYTES 270

static bool
is_zero(const char *value)
{
	value += strspn(value, "+-");
	return value[0] == '0' && value[strcspn(value, "123456789")] == '\0';
}

static bool
is_weak_commit(const char *value)
{
	return !setting_value_is_on(value) &&
	       !word_list_has_any_case("remote_apply", value);
}

static const struct {
	const char *names;
	bool (*is_refused)(const char *value); /* NULL: every value */
	const char *reason;
} refusals[] = {
	{ "synchronous_standby_names most_available_sync enable_stream_replication",
	    NULL,
	    "is managed by GaussHA: change sync_standbys or sync_least with pcs resource update (with mode=lite, use gs_guc on each node)" },
	{ "synchronous_commit", is_weak_commit,
	    "must be on or remote_apply, or a failover could lose commits: lower it only for a session, with SET" },
	{ "max_size_for_xlog_prune", NULL,
	    "is managed by GaussHA: change wal_limit with pcs resource update" },
	{ "upgrade_mode", NULL, "is managed by GaussHA: use gaussha upgrade" },
	{ "enable_dcf", setting_value_is_on,
	    "would replace the replication that GaussHA manages: leave it off" },
	{ "track_activities", setting_value_is_off,
	    "shows GaussHA the standbys and the commits that wait: leave it on" },
	{ "enable_thread_pool", setting_value_is_off,
	    "keeps clients from copying the database without a password: leave it on" },
	{ "wal_receiver_status_interval max_wal_senders max_replication_slots",
	    is_zero, "is needed for replication: choose a value above 0" },
};

bool
decide_change_setting(const struct change_item *item, struct why *why)
{
	for (size_t i = 0; i < sizeof(refusals) / sizeof(refusals[0]); i++)
		if (word_list_has(refusals[i].names, item->name) &&
		    (refusals[i].is_refused == NULL ||
			refusals[i].is_refused(item->value))) {
			why_set(why, "%s %s", item->name, refusals[i].reason);
			return false;
		}
	why_set(why,
	    "%s belongs to a single node: change it there with gs_guc, as the database's owner",
	    item->name);
	return !likeness_is_per_node(item->name);
}

static bool
sets_any(const struct change *change, const char *names)
{
	for (unsigned i = 0; i < change->n; i++)
		if (word_list_has(names, change->items[i].name))
			return true;
	return false;
}

bool
decide_change_limits(const struct change *change,
    const struct change_facts *facts, struct why *why)
{
	double table_bytes =
	    (double)facts->locks * (double)facts->sessions * LOCK_BYTES;
	unsigned senders = WAL_SENDERS_NEEDED(facts->nodes.n);

	if (sets_any(change, "max_wal_senders") && facts->senders < senders)
		why_set(why,
		    "the standbys and a rebuild need more WAL senders: set max_wal_senders to %u or more",
		    senders);
	else if (sets_any(change, "max_locks_per_transaction") &&
		 facts->locks < facts->primary_locks)
		why_set(why,
		    "no standby would start with a max_locks_per_transaction below the running primary's %lld: lower it by hand, as in doc/settings.md",
		    facts->primary_locks);
	else if (
	    sets_any(change,
		"max_locks_per_transaction max_connections max_prepared_transactions") &&
	    facts->memory_bytes > 0 && table_bytes > facts->memory_bytes)
		why_set(why,
		    "the server would not start, because %lld locks for each of %lld sessions exceed the memory: choose a lower value",
		    facts->locks, facts->sessions);
	else
		return true;
	return false;
}

/* The server has no way to try a rule, and ignores the whole file if it rejects
 * one. */
static bool
is_supported(const char *rule, const struct change_facts *facts,
    const char *before, struct why *why)
{
	const char *rest = hba_method(rule, NULL);
	char method[16];

	snprintf(
	    method, sizeof(method), "%.*s", (int)strcspn(rest, " ,"), rest);
	if (strncmp(rule, "hostssl", 7) == 0 && !facts->has_tls)
		why_set(why,
		    "hostssl needs TLS: run gaussha set ssl=on and gaussha restart first");
	else if (strstr(rest, "clientcert=1") != NULL && !facts->has_authority)
		why_set(why,
		    "clientcert=1 needs a root certificate: run gaussha set ssl_ca_file=FILE and gaussha restart first");
	else if (word_list_has("ident krb5 gss sspi pam", method) &&
		 !hba_edit_uses_method(before, method))
		why_set(why,
		    "not every build of openGauss has the method %s: add the first such rule with gs_guc on every node",
		    method);
	else if (strcmp(method, "gss") == 0 &&
		 strstr(rule, "replication") != NULL)
		why_set(why,
		    "openGauss would demand Kerberos of all standbys, whatever the rule's address: choose another method");
	else
		return true;
	return false;
}

static bool
keeps_trust(const char *owner, const char *host, const char *before,
    const char *after, struct why *why)
{
	why_set(why,
	    "%s would no longer be trusted from the node %s, which a rebuild needs: name other users or addresses",
	    owner, host);
	return !hba_trusts(before, owner, host) ||
	       hba_trusts(after, owner, host);
}

bool
decide_change_rule(const struct change *change,
    const struct change_facts *facts, const char *before, const char *after,
    struct why *why)
{
	const char *owner = facts->owner;

	if (change->kind == CHANGE_ADD &&
	    !is_supported(change->items[0].value, facts, before, why))
		return false;
	for (unsigned i = 0; i < facts->nodes.n; i++) {
		const struct peer_address *peer = &facts->nodes.peers[i];

		if (!keeps_trust(owner, peer->host, before, after, why) ||
		    !keeps_trust(owner, peer->local_host, before, after, why))
			return false;
	}
	why_set(why,
	    "GaussHA could no longer log in as %s at the unix socket: keep a rule such as \"local all %s trust\", and add it first",
	    owner, owner);
	return !hba_edit_admits_locally(before, owner) ||
	       hba_edit_admits_locally(after, owner);
}

void
decide_change_explain_unit(
    const char *cause, const char *name, const char *unit, struct why *remedy)
{
	char quoted[CONF_NAME_MAX + 16];

	snprintf(quoted, sizeof(quoted), "parameter \"%s\"", name);
	if (unit[0] == '\0' || strstr(cause, quoted) == NULL)
		return;
	if (strstr(cause, "outside the valid range") != NULL)
		why_set(remedy,
		    "choose a value in that range, which is in units of %s",
		    unit);
	else
		why_set(remedy,
		    "write a whole number with %s, in this letter case; a bare number is in units of %s",
		    strchr(unit, 'B') != NULL ? "kB, MB or GB"
					      : "ms, s, min, h or d",
		    unit);
}
