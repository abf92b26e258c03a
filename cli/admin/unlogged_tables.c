/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/unlogged_tables.h"

#include <stdio.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/follow.h"
#include "cli/items.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/terminal/output.h"
#include "gauss/files/unlogged_files.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "lib/text.h"
#include "lib/why.h"

#define SEARCH_MS 30000
#define NAMED_MAX 10

/*
 * Lists the unlogged tables that have rows. The query tests a table's size,
 * because reading a user's table could run that user's functions as the
 * superuser. The size of an exclusively locked table cannot be read, so it is
 * assumed to have rows. A column store never has size 0, so its two auxiliary
 * tables are measured instead.
 */
static const char tables_query[] =
    "select concat(quote_ident(current_database()), '.', quote_ident(nspname),"
    " '.', quote_ident(relname))"
    " from pg_class c join pg_namespace n on n.oid = relnamespace"
    " where nspname <> 'cstore' and case when relpersistence <> 'u'"
    " or relkind not in ('r', 'm') or c.oid < 16384 then false"
    " when c.oid in (select relation from pg_locks"
    " where mode = 'AccessExclusiveLock') then true"
    " else coalesce((select sum(pg_relation_size(a.oid)) from pg_class a"
    " where a.relname in (concat('pg_cudesc_', c.oid)::name,"
    " concat('pg_delta_', c.oid)::name) having count(*) = 2),"
    " pg_relation_size(c.oid)) > 0 end order by 1";

/* Clients cannot use template1, and a login would try to install dolphin there.
 */
static const char databases_query[] =
    "select datname from pg_database"
    " where datallowconn and datname <> 'template1' order by 1";

struct table_search {
	struct instance instance;
	struct moment deadline;
	unsigned ntables;
	char names[4096];
	struct why failure; /* the first error, or "" */
};

static bool
add_table(void *context, const char *const columns[])
{
	struct table_search *search = context;

	if (columns[0] != NULL && ++search->ntables <= NAMED_MAX)
		items_join(search->names, sizeof(search->names), columns[0]);
	return true;
}

/*
 * Searches one database for unlogged tables. After a failure the search
 * continues with the next database.
 */
static bool
search_database(void *context, const char *const columns[])
{
	struct table_search *search = context;
	SCOPED_SESSION *session = NULL;
	struct why why;

	if (columns[0] == NULL)
		return false;
	session = session_open_database(
	    &search->instance, columns[0], search->deadline, &why);
	if ((session == NULL ||
		!session_ask(session, search->deadline, tables_query, 1,
		    add_table, search, &why)) &&
	    search->failure.text[0] == '\0')
		why_set(&search->failure, "in the database %.64s: %.300s",
		    columns[0], why.text);
	return true;
}

static bool
search_server(const char *name, struct table_search *search, struct why *why)
{
	static struct cib cib;
	const struct cib_database *resource;
	SCOPED_SESSION *session = NULL;

	resource = cib_query_database(name, &cib, why);
	if (resource == NULL ||
	    !cib_open_instance(resource, &search->instance, why))
		return false;
	/* Needs no session, so that a primary which admits none can be moved.
	 */
	if (!unlogged_files_exist(&search->instance))
		return true;
	session = session_open(&search->instance, search->deadline, NULL, why);
	return session != NULL &&
	       session_ask(session, search->deadline, databases_query, 1,
		   search_database, search, why);
}

static bool
serve_search(const void *arguments, struct json *data, struct why *why)
{
	const struct unlogged_request *request = arguments;
	static struct table_search search;

	search.deadline = moment_after(moment_now(), SEARCH_MS);
	if (!search_server(request->database, &search, why))
		search.failure = *why;
	if (search.ntables > NAMED_MAX)
		(void)TEXT_APPEND(search.names, _(" and %u more"),
		    search.ntables - NAMED_MAX);
	json_text(data, "tables", search.names);
	*why = search.failure;
	return why->text[0] == '\0';
}

const struct envelope_command unlogged_tables_command = {
	.name = "unlogged-tables",
	.timeout_s = SEARCH_MS / 1000 + 2,
	.arguments = &unlogged_request_table,
	.data = &unlogged_reply_table,
	.serve = serve_search,
};

/* Returns true if the node's keeper has just found all unlogged tables empty.
 */
static bool
is_reported_empty(const char *resource, const char *name)
{
	const struct status_node *node;
	struct why why;

	follow_surveys(resource);
	node = status_lookup_node(selection_peek(resource, &why), name);
	return status_lookup_is_online(node) && status_lookup_answers(node) &&
	       node->no_unlogged_rows;
}

/* Returns false if the search is incomplete. It may have found tables anyway.
 * Sets *ret_is_old if the node's GaussHA cannot search. */
static bool
search_node(const char *resource, const char *name, const char **ret_tables,
    bool *ret_is_old, struct why *why)
{
	static struct remote_nodes nodes;
	struct remote_node *node;
	bool ok;

	*ret_tables = "";
	if (geteuid() != 0)
		return is_reported_empty(resource, name) ||
		       why_fail(why, "only root may; run this as root");
	(void)remote_read(&nodes);
	node = remote_find(&nodes, name);
	if (node == NULL)
		return why_fail(why, "corosync.conf has no node of this name");
	ok = remote_ask(node, &unlogged_tables_command,
	    &(struct unlogged_request){ resource });
	if (node->data != NULL)
		*ret_tables =
		    ((const struct unlogged_reply *)node->data)->tables;
	*ret_is_old = node->state == REMOTE_TOO_OLD;
	*why = node->why;
	return ok;
}

bool
unlogged_tables_check(const char *resource, const char *primary,
    bool is_accepted, bool *ret_has_rows, struct why *why)
{
	const char *tables;
	struct why failure;
	bool is_old = false;
	bool is_complete =
	    search_node(resource, primary, &tables, &is_old, &failure);

	if (ret_has_rows != NULL)
		*ret_has_rows = tables[0] != '\0';
	if (!is_accepted && tables[0] != '\0')
		return why_fail(why,
		    "copy the rows of unlogged tables into ordinary ones, or give them up with --empty-unlogged: a switchover empties %.380s",
		    tables);
	if (!is_accepted && !is_complete && !is_old)
		return why_fail(why,
		    "a switchover empties unlogged tables, and %.64s could not be searched for them (%.300s): accept that with --empty-unlogged",
		    primary, failure.text);
	(void)fflush(stdout);
	if (!is_complete)
		output_line_format(stderr,
		    "note: a switchover empties unlogged tables, and %s could not be searched for them: %s",
		    primary, failure.text);
	if (tables[0] != '\0')
		output_line_format(stderr,
		    "warning: the switchover empties these unlogged tables: %s",
		    tables);
	return true;
}
