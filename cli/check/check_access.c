/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_access.c - gaussha check's rules about who can reach a database without
 * a password.
 */
#include <string.h>

#include "cli/check/check_database.h"
#include "cli/check/findings.h"
#include "cli/items.h"
#include "gauss/settings/conf_file.h"
#include "lib/account.h"
#include "lib/translate.h"

static bool
trusts_a_node(const struct check_database *database)
{
	for (unsigned i = 0; i < database->nhosts; i++)
		if (database->peers[i].is_trusted)
			return true;
	return false;
}

/* Returns the addresses in the parameter "replication_access". */
static char *
list_admitted_hosts(const char *list)
{
	GString *hosts = g_string_new("");
	char item[NODE_CONF_NAME_MAX];

	while (items_next(&list, item))
		if (items_is_ip(item))
			g_string_append_printf(hosts, " %s", item);
	return g_string_free(hosts, FALSE);
}

void
decide_check_access(const struct examined_database *at)
{
	const struct check_database *database = at->database;
	const char *access = at->of->local_access, *owner = database->owner,
		   *name = at->of->name;
	const char *path = QUOTED_PATH(database->listening_copy);
	g_autofree char *hosts =
	    list_admitted_hosts(at->of->replication_access);
	bool admits_users =
	    trusts_a_node(database) && strcmp(access, "owner") != 0;
	const struct finding_rule rules[] = {
		{ admits_users && strcmp(access, "vip") == 0,
		    FINDING_LOCAL_LOGIN_BY_VIP,
		    RULE_TEXT(
			"a local user of a node can log in as %s by the virtual address",
			owner),
		    RULE_TEXT(
			"pcs resource update %s local_access=owner   # if no application runs on a node",
			name) },
		{ admits_users && strcmp(access, "vip") != 0,
		    FINDING_LOCAL_LOGIN,
		    RULE_TEXT(
			"every local user of a node can log in as %s: pg_hba.conf trusts the nodes' addresses",
			owner),
		    RULE_TEXT(
			"pcs resource update %s local_access=owner   # vip, if an application runs on a node",
			name) },
		/* openGauss ignores pg_hba.conf at the replication port. */
		{ strcmp(at->of->replication_access, "all") == 0,
		    FINDING_REPLICATION_PORT_OPEN,
		    _("only your firewall keeps other machines from the replication port, where openGauss does not always ask for a password"),
		    RULE_TEXT(
			"pcs resource update %s replication_access=nodes   # \"nodes ADDRESS...\" also admits subscribers",
			name) },
		{ hosts[0] != '\0', FINDING_REPLICATION_HOSTS,
		    RULE_TEXT(
			"replication_access admits %s to the replication port: any user there may become the superuser",
			hosts + strspn(hosts, " ")),
		    RULE_TEXT(
			"pcs resource update %s replication_access=nodes   # when no other host needs it",
			name) },
		{ database->open_port != 0, FINDING_LOCAL_PORT_OPEN,
		    RULE_TEXT(
			"replconninfo or cross_cluster_replconninfo has localport=%u: the packet filter leaves that port open, and openGauss does not always ask for a password there",
			database->open_port),
		    _("make localport the database's port plus 1, on all nodes, then run gaussha restart --all") },
		{ !conf_value_is_on(database->enable_thread_pool),
		    FINDING_THREAD_POOL_RISK, _(THREAD_POOL_RISK),
		    DATABASE_GS_GUC(at, "set", THREAD_POOL_ON,
			_("on every node, then gaussha restart")) },
		{ database->listening_copy[0] != '\0', FINDING_KEPT_COPY_OPEN,
		    RULE_TEXT(
			"a kept copy listens on a TCP port, where every local user can log in as %s",
			owner),
		    RULE_TEXT(
			"gaussha copy close %s   # gaussha copy open now starts it without a port",
			path) },
		{ database->lacks_status_group, FINDING_STATUS_GROUP,
		    RULE_TEXT(
			"%s may not run gaussha status, history and metrics",
			owner),
		    RULE_TEXT("gpasswd -a %s " ACCOUNT_STATUS_GROUP
			      "   # it takes effect at the next login",
			owner) },
	};

	RULES_APPLY(rules, name, at->findings);
}
