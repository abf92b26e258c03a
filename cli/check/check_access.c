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
#include "lib/shell_words.h"
#include "lib/text.h"
#include "lib/translate.h"

static bool
trusts_a_node(const struct check_database *database)
{
	for (unsigned i = 0; i < database->nhosts; i++)
		if (database->peers[i].is_trusted)
			return true;
	return false;
}

/*
 * Warns if any local user of a node can log in as the database's owner. That is
 * so if pg_hba.conf trusts the nodes' addresses and the resource parameter
 * "local_access" does not exclude other users.
 */
static void
check_local_users(const struct examined_database *at)
{
	const char *access = at->of->local_access;
	const char *owner = at->database->owner;
	const char *name = at->of->name;

	if (!trusts_a_node(at->database) || strcmp(access, "owner") == 0)
		return;
	if (strcmp(access, "vip") == 0)
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_LOCAL_LOGIN_BY_VIP,
			name,
			"a local user of a node can log in as %s by the virtual address",
			owner),
		    "pcs resource update %s local_access=owner   # if no application runs on a node",
		    name);
	else
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_LOCAL_LOGIN, name,
			"every local user of a node can log in as %s: pg_hba.conf trusts the nodes' addresses",
			owner),
		    "pcs resource update %s local_access=owner   # vip, if an application runs on a node",
		    name);
}

bool
decide_check_database_has_filter(const char *local_access)
{
	return text_has_word("owner vip", local_access);
}

/* Reports a replication port that the packet filter leaves open.  pg_hba.conf
 * does not matter, because openGauss ignores it at that port. */
static void
check_replication_port(const struct examined_database *at)
{
	if (strcmp(at->of->replication_access, "all") == 0)
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_REPLICATION_PORT_OPEN,
			at->of->name,
			"only your firewall keeps other machines from the replication port, where openGauss does not always ask for a password"),
		    "pcs resource update %s replication_access=nodes   # \"nodes ADDRESS...\" also admits subscribers",
		    at->of->name);
}

static void
check_admitted_hosts(const struct examined_database *at)
{
	const char *list = at->of->replication_access;
	char item[NODE_CONF_NAME_MAX],
	    hosts[sizeof(at->of->replication_access) + 1] = "";

	while (items_next(&list, item))
		if (items_is_ip(item))
			items_append(hosts, sizeof(hosts), item);
	if (hosts[0] != '\0')
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_REPLICATION_HOSTS,
			at->of->name,
			"replication_access admits %s to the replication port: any user there may become the superuser",
			hosts + strspn(hosts, " ")),
		    "pcs resource update %s replication_access=nodes   # when no other host needs it",
		    at->of->name);
}

static void
check_open_port(const struct examined_database *at)
{
	if (at->database->open_port != 0)
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_LOCAL_PORT_OPEN,
			at->of->name,
			"replconninfo or cross_cluster_replconninfo has localport=%u: the packet filter leaves that port open, and openGauss does not always ask for a password there",
			at->database->open_port),
		    "make localport the database's port plus 1, on all nodes, then run gaussha restart --all");
}

static void
check_replication_clients(const struct examined_database *at)
{
	if (!conf_value_is_on(at->database->enable_thread_pool))
		findings_set_guc_remedy(
		    findings_raise(at->findings, FINDING_THREAD_POOL_RISK,
			at->of->name, THREAD_POOL_RISK),
		    at->database->owner, at->of->datadir, "set", THREAD_POOL_ON,
		    _("on every node, then gaussha restart"));
}

static void
check_kept_copy(const struct examined_database *at)
{
	char path[SHELL_WORDS_PATH_MAX];

	if (at->database->listening_copy[0] == '\0')
		return;
	shell_words_path(at->database->listening_copy, path);
	findings_set_remedy(
	    findings_raise(at->findings, FINDING_KEPT_COPY_OPEN, at->of->name,
		"a kept copy listens on a TCP port, where every local user can log in as %s",
		at->database->owner),
	    "gaussha copy close %s   # gaussha copy open now starts it without a port",
	    path);
}

static void
check_status_group(const struct examined_database *at)
{
	if (at->database->lacks_status_group)
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_STATUS_GROUP,
			at->of->name,
			"%s may not run gaussha status, history and metrics",
			at->database->owner),
		    "gpasswd -a %s " ACCOUNT_STATUS_GROUP
		    "   # it takes effect at the next login",
		    at->database->owner);
}

void
decide_check_access(const struct examined_database *at)
{
	check_local_users(at);
	check_replication_port(at);
	check_admitted_hosts(at);
	check_open_port(at);
	check_replication_clients(at);
	check_kept_copy(at);
	check_status_group(at);
}
