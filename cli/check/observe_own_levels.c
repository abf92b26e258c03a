/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>

#include "cli/check/observe_check.h"
#include "gauss/sessions/session.h"
#include "lib/why.h"

#define ANSWER_MS 5000

static bool
add_level(void *context, const char *const columns[])
{
	struct check_database *database = context;
	struct check_own_level *own =
	    &database->own_levels[database->nown_levels];

	if (columns[0] == NULL || columns[1] == NULL)
		return false;
	if (database->nown_levels ==
	    sizeof(database->own_levels) / sizeof(*own))
		return true;
	snprintf(own->whose, sizeof(own->whose), "%s", columns[0]);
	snprintf(own->level, sizeof(own->level), "%s", columns[1]);
	database->nown_levels++;
	return true;
}

/* The setting can belong to a user, a database, or a user in one database. */
void
observe_own_levels(
    const struct instance *instance, struct check_database *database)
{
	static const char sql[] =
	    "select case when setrole = 0 then 'database ' ||"
	    " quote_ident(datname) when setdatabase = 0 then 'user ' ||"
	    " quote_ident(rolname) else 'user ' || quote_ident(rolname) ||"
	    " ' in database ' || quote_ident(datname) end,"
	    " split_part(own, '=', 2)"
	    " from (select setrole, setdatabase, unnest(setconfig) as own"
	    " from pg_db_role_setting) as settings"
	    " left join pg_roles on pg_roles.oid = setrole"
	    " left join pg_database on pg_database.oid = setdatabase"
	    " where split_part(own, '=', 1) = 'synchronous_commit'"
	    " and (setrole != 0 or setdatabase != 0)"
	    " order by 1";
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	enum session_failure failure;
	struct why why;
	struct session *session =
	    session_open(instance, deadline, &failure, &why);

	if (session != NULL)
		(void)session_ask(
		    session, deadline, sql, 2, add_level, database, &why);
	session_close(session);
}
