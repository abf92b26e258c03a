/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_steps.h"

#include <stdlib.h>
#include <string.h>

#include "backup/backup_host.h"
#include "backup/restore/decide_tables.h"
#include "backup/restore/restore_observe.h"
#include "backup/restore/restore_proof.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_unpack.h"
#include "cli/arguments.h"
#include "cli/interrupt.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "cli/times.h"
#include "lib/shell_words.h"

/*
 * The queries that describe a table for decide_tables.h. They read only
 * catalogs, and evaluate none of the table's expressions.
 */

/* clang-format off */

/* A domain is replaced by its base type, which becomes t. */
#define CATALOG_COLUMNS                                                        \
	"from pg_attribute a join pg_type y on y.oid = a.atttypid "            \
	"join pg_type t on t.oid = case y.typtype when 'd' "                   \
	"then y.typbasetype else y.oid end "                                   \
	"where a.attnum > 0 and not a.attisdropped "

/*
 * Takes a schema and a name. Selects the OID, the owner, the
 * options, the size, the row security, the encoding, and an enum obstacle.
 */
#define CATALOG_TABLE                                                          \
	"select c.oid, pg_get_userbyid(relowner), "                            \
	"(select coalesce(string_agg(option_name || '=' || "                   \
	"quote_literal(option_value), ', '), 'orientation=row') "              \
	"from pg_options_to_table(reloptions) where option_name in "           \
	"('orientation', 'storage_type', 'compression', 'fillfactor')), "      \
	"pg_total_relation_size(c.oid), "                                      \
	"coalesce(reloptions::text ~ 'enable_rowsecurity=(t|on)', false)::int, " \
	"getdatabaseencoding(), "                                              \
	"case when relkind <> 'r' or relpersistence <> 'p' "                   \
	"or reloptions::text ~* 'enable_tde=(t|on|y|1)' then 1 "               \
	"when exists (select 1 " CATALOG_COLUMNS "and a.attrelid = c.oid "     \
	"and not " TABLES_TYPE_IS_SAFE ") then 2 "                             \
	"when exists (select 1 from pg_attrdef "                               \
	"where adrelid = c.oid and adgencol = 's') then 2 "                    \
	"when c.oid in (select relation from pg_locks "                        \
	"where pid is null and relation is not null) then 3 else 0 end "       \
	"from pg_class c join pg_namespace n on n.oid = relnamespace "         \
	"where nspname = %L and relname = %L and c.oid >= 16384"

enum table_obstacle {
	OBSTACLE_NONE,
	OBSTACLE_KIND,
	OBSTACLE_COLUMN,
	OBSTACLE_PREPARED,
};

/* In CATALOG_PARTS, the caller replaces this with the OID of the table. */
#define CATALOG_OID "$1"

/* The object x uses nothing but its table and what is built into the server. */
#define CATALOG_IS_BUILT_IN(catalog, x)                                        \
	"not exists (select 1 from pg_depend where objid = " x                 \
	" and classid = '" catalog "'::regclass and refclassid not in "        \
	"('pg_constraint'::regclass, 'pg_collation'::regclass) and not "       \
	"(refclassid = 'pg_class'::regclass and refobjid = " CATALOG_OID "))"

#define CATALOG_COLLATE(oid, usual)                                            \
	"coalesce((select ' collate ' || quote_ident(nspname) || '.' || "      \
	"quote_ident(collname) from pg_collation l join pg_namespace "         \
	"on pg_namespace.oid = collnamespace where l.oid = " oid               \
	" and l.oid <> " usual "), '')"

#define CATALOG_OF_COLUMNS                                                     \
	"select 1, a.attnum::int8, a.attname::text, format_type(t.oid, "       \
	"case y.typtype when 'd' then y.typtypmod else a.atttypmod end) || "   \
	CATALOG_COLLATE("a.attcollation and t.typcollation <> 0",              \
	    "t.typcollation")                                                  \
	" || case when a.attnotnull then ' not null' else ' null' end, "       \
	"null::text, null::text, null::text " CATALOG_COLUMNS                  \
	"and a.attrelid = " CATALOG_OID

/* A constant of an enum loses its cast, which would name the type again. */
#define CATALOG_OF_DEFAULTS                                                    \
	"select case when s.oid is null then case when is_enum or "            \
	CATALOG_IS_BUILT_IN("pg_attrdef", "d.id") " then 4 else 9 end "        \
	"when exists (select 1 from pg_depend where objid = s.oid "            \
	"and refobjid = adrelid and deptype = 'a') then 2 else 3 end k, "      \
	"adnum::int8, coalesce(s.relname, attname)::text, "                    \
	"case when s.oid is not null then s.relkind::text || ' start ' || "    \
	"(pg_sequence_parameters(s.oid)).start_value || ' minvalue ' || "      \
	"(pg_sequence_parameters(s.oid)).minimum_value || ' maxvalue ' || "    \
	"(pg_sequence_parameters(s.oid)).maximum_value || ' increment ' || "   \
	"(pg_sequence_parameters(s.oid)).increment || ' cache ' || "           \
	"(pg_sequence_last_value(s.oid)).cache_value || case when "            \
	"(pg_sequence_parameters(s.oid)).cycle_option then ' cycle' "          \
	"else ' no cycle' end when is_enum "                                   \
	"then substring(expression, '^''(?:[^'']|'''')*''') "                  \
	"when " CATALOG_IS_BUILT_IN("pg_attrdef", "d.id") " then expression "  \
	"else 'DEFAULT ' || expression end, nspname::text, attname::text, "    \
	"(pg_sequence_last_value(s.oid)).last_value::text "                    \
	"from (select f.oid id, adrelid, adnum, attname, "                     \
	"pg_get_expr(adbin, adrelid) expression, typtype = 'e' and "           \
	"pg_get_expr(adbin, adrelid) ~ '^''' and adbin::text ~ '^.CONST ' "    \
	"is_enum from pg_attrdef f join pg_attribute on attrelid = adrelid "   \
	"and attnum = adnum join pg_type t on t.oid = atttypid "               \
	"where adrelid = " CATALOG_OID " and length(adbin::text) > 0) d "      \
	"left join pg_class s on s.relkind in ('S', 'L') and expression = "    \
	"'nextval(''' || replace(s.oid::regclass::text, '''', '''''') || "     \
	"'''::regclass)' left join pg_namespace n on n.oid = s.relnamespace"

/* pg_get_indexdef() of the whole index would name the table's partitions. */
#define CATALOG_INDEX_COLUMNS                                                  \
	"(select string_agg(case when indkey[k] = 0 then '(' || "              \
	"pg_get_indexdef(indexrelid, k + 1, false) || ')' "                    \
	"else pg_get_indexdef(indexrelid, k + 1, false) end || "               \
	CATALOG_COLLATE("indcollation[k]", "100") " || "                       \
	"coalesce((select ' ' || quote_ident(opcname) from pg_opclass o "      \
	"where o.oid = indclass[k] and not opcdefault), '') || "               \
	"case indoption[k] & 3 when 1 then ' desc nulls last' "                \
	"when 2 then ' nulls first' when 3 then ' desc' else '' end, "         \
	"', ' order by k) from generate_series(0, "                            \
	"coalesce(indnkeyatts, indnatts) - 1) k)"

/*
 * CREATE INDEX evaluates constant calls as the superuser, and openGauss marks
 * even gs_space_shrink() as immutable. So only casts and these are admitted.
 */
#define CATALOG_HAS_PLAIN_CALLS                                                \
	"not exists (select 1 from (select (regexp_matches(concat(indexprs, "  \
	"indpred), ':funcid ([0-9]+)', 'g'))[1]::oid id) calls "               \
	"join pg_proc p on p.oid = id where id not in "                        \
	"(select castfunc from pg_cast) and proname not in ('abs', 'btrim', "  \
	"'date_part', 'date_trunc', 'left', 'length', 'lower', 'ltrim', "      \
	"'md5', 'replace', 'reverse', 'right', 'round', 'rtrim', 'substr', "   \
	"'substring', 'timezone', 'to_tsvector', 'trunc', 'upper'))"

#define CATALOG_OF_INDEXES                                                     \
	"select case when not is_safe then 9 when contype is not null then 5 " \
	"when indisunique then 7 else 6 end, indexrelid::int8, "               \
	"relname::text, case when not is_safe "                                \
	"then pg_get_indexdef(indexrelid) when contype is not null "           \
	"then pg_get_constraintdef(c.oid) else 'using ' || "                   \
	"quote_ident(amname) || ' (' || " CATALOG_INDEX_COLUMNS " || ')' || "  \
	"case when indpred is null then ' ' else ' where ' || "                \
	"pg_get_expr(indpred, indrelid) end end, null, null, null "            \
	"from (select *, indisvalid and not indisexclusion and "               \
	CATALOG_HAS_PLAIN_CALLS " and "                                        \
	CATALOG_IS_BUILT_IN("pg_class", "indexrelid") " is_safe "              \
	"from pg_index where indrelid = " CATALOG_OID ") i "                   \
	"join pg_class x on x.oid = indexrelid "                               \
	"join pg_am m on m.oid = relam left join pg_constraint c "             \
	"on conindid = indexrelid and contype in ('p', 'u')"

#define CATALOG_OF_CONSTRAINTS                                                 \
	"select case when is_safe then 8 else 9 end, id::int8, "               \
	"conname::text, case when is_safe then 'check (' || "                  \
	"pg_get_expr(conbin, conrelid) || ')' "                                \
	"else pg_get_constraintdef(id) end, null, null, null "                 \
	"from (select c.oid id, conname, conbin, conrelid, contype = 'c' and " \
	CATALOG_IS_BUILT_IN("pg_constraint", "c.oid") " is_safe "              \
	"from pg_constraint c where contype in ('c', 'f') "                    \
	"and conrelid = " CATALOG_OID ") k"

#define CATALOG_OF_OTHERS                                                      \
	"select 9, oid::int8, tgname::text, pg_get_triggerdef(oid), "          \
	"null, null, null from pg_trigger where not tgisinternal "             \
	"and tgrelid = " CATALOG_OID " union all "                             \
	"select 9, 0, a.attname::text, 'DOMAIN ' || y.oid::regtype::text, "    \
	"null, null, null " CATALOG_COLUMNS "and y.typtype = 'd' "             \
	"and a.attrelid = " CATALOG_OID " union all "                          \
	"select 9, oid::int8, polname::text, 'ROW LEVEL SECURITY POLICY', "    \
	"null, null, null from pg_rlspolicy where polrelid = " CATALOG_OID     \
	" union all select 9, 0, relname::text, 'PARTITION BY', "              \
	"null, null, null from pg_class where parttype <> 'n' "                \
	"and oid = " CATALOG_OID

/*
 * Each selects an enum part_kind, a number for the order, and then the texts of
 * a struct table_part.
 */
#define CATALOG_PARTS                                                          \
	CATALOG_OF_COLUMNS " order by 2", CATALOG_OF_DEFAULTS " order by 2",   \
	    CATALOG_OF_INDEXES " order by 2",                                  \
	    CATALOG_OF_CONSTRAINTS " order by 2", CATALOG_OF_OTHERS

/* clang-format on */

#define LOGIN_MS 300000

/*
 * The owner of a database chooses the defaults of its sessions. Both servers
 * must write and read values alike, and the mode replica fires no event
 * trigger.
 */
#define SETTINGS                                                               \
	"reset role; set search_path = pg_catalog; "                           \
	"set client_encoding = 'UTF8'; set standard_conforming_strings = on; " \
	"set statement_timeout = 0; set session_timeout = 0; "                 \
	"set datestyle = 'ISO, YMD'; set intervalstyle = postgres; "           \
	"set extra_float_digits = 3; set xmloption = content; "                \
	"set array_nulls = on; set default_tablespace = ''; "                  \
	"set default_with_oids = off; set synchronous_commit = on; "           \
	"set session_replication_role = replica"

struct recovered_table {
	struct table_facts facts;
	uint64_t bytes;
	unsigned long oid; /* 0 if the table was not found */
	enum table_obstacle obstacle;
};

struct table_job {
	unsigned n;
	struct table_move moves[OPERANDS_OTHER_MAX];
	struct recovered_table tables[OPERANDS_OTHER_MAX];
	GHashTable *taken; /* see decide_table_load() */
};

static struct moment
late(void)
{
	return moment_after(moment_now(), BACKUP_LONG_MS);
}

/* It is an ordinary session, so its commit is as safe as any client's. */
static BackupSession *
open_database(const struct instance *data, const char *name, struct why *why)
{
	struct instance server = *data;
	g_autoptr(BackupSession) session = NULL;

	why_set(why, "no server runs in %.300s", data->datadir);
	if (instance_follow_server(&server))
		session = session_open_plain(
		    &server, name, moment_after(moment_now(), LOGIN_MS), why);
	if (session == NULL || !session_execute(session, late(), SETTINGS, why))
		return NULL;
	/* Only a database in MySQL's mode has this setting. */
	(void)session_execute(
	    session, late(), "set dolphin.sql_mode = 'ansi_quotes'", NULL);
	return g_steal_pointer(&session);
}

static bool
note_taken(void *taken, const char *const columns[])
{
	g_hash_table_add(
	    taken, decide_table_sql("%I.%I", columns[0], columns[1]));
	return true;
}

/* Reads the names in the running database, and refuses a target that exists. */
static bool
find_names(struct table_facts *facts, GHashTable *taken,
    struct session *session, struct why *why)
{
	const struct table_name *to = &facts->move->to;
	g_autofree char *target =
	    decide_table_sql("%I.%I", to->schema, to->name);
	g_autofree char *sql = decide_table_sql(
	    "select nspname, relname from pg_class join pg_namespace n "
	    "on n.oid = relnamespace where nspname = %L "
	    "or relkind in ('S', 'L') union select nspname, typname "
	    "from pg_type join pg_namespace n on n.oid = typnamespace "
	    "where nspname = %L",
	    to->schema, to->schema);
	g_autofree char *exists = decide_table_sql(
	    "select 1 from pg_namespace where nspname = %L", to->schema);
	struct session_value row;

	if (!session_ask_value(session, late(), exists, &row, why) ||
	    !session_ask(session, late(), sql, 2, note_taken, taken, why))
		return false;
	facts->has_schema = row.text[0] != '\0';
	if (g_hash_table_contains(taken, target))
		return why_fail(why,
		    "%s exists: choose another schema or name with --into",
		    target);
	g_hash_table_add(taken, g_steal_pointer(&target));
	return true;
}

static BackupSession *
open_primary(
    struct table_job *job, const struct restore *restore, struct why *why)
{
	g_autoptr(BackupSession) session = NULL;

	if (restore->primary[0] == '\0')
		why_set(why, "there is no primary");
	else if (strcmp(restore->primary, restore->node) != 0)
		why_set(why,
		    "tables are restored on the primary's node: run the command on %s",
		    restore->primary);
	else
		session = open_database(
		    &restore->present, job->moves[0].database, why);
	g_hash_table_remove_all(job->taken);
	for (unsigned i = 0; session != NULL && i < job->n; i++)
		if (!find_names(
			&job->tables[i].facts, job->taken, session, why))
			return NULL;
	return g_steal_pointer(&session);
}

/* Returns a copy that lasts until the command ends. */
static const char *
keep(const char *text)
{
	return g_intern_string(text != NULL ? text : "");
}

static bool
note_table(void *context, const char *const columns[])
{
	struct recovered_table *table = context;

	table->oid = strtoul(columns[0], NULL, 10);
	table->facts.owner = keep(columns[1]);
	table->facts.options = keep(columns[2]);
	table->bytes = strtoull(keep(columns[3]), NULL, 10);
	table->facts.has_row_security = columns[4][0] == '1';
	table->facts.encoding = keep(columns[5]);
	table->obstacle = (enum table_obstacle)(columns[6][0] - '0');
	return true;
}

static bool
note_part(void *context, const char *const columns[])
{
	struct table_facts *facts = context;

	facts->parts =
	    g_renew(struct table_part, facts->parts, facts->nparts + 1);
	facts->parts[facts->nparts++] =
	    (struct table_part){ (enum part_kind)columns[0][0],
		    keep(columns[2]), keep(columns[3]), keep(columns[4]),
		    keep(columns[5]), keep(columns[6]) };
	return columns[3] != NULL;
}

static bool
describe_table(
    struct recovered_table *table, struct session *session, struct why *why)
{
	static const char *const queries[] = { CATALOG_PARTS };
	const struct table_name *from = &table->facts.move->from;
	g_autofree char *sql =
	    decide_table_sql(CATALOG_TABLE, from->schema, from->name);
	bool ok = true;

	if (!session_ask(session, late(), sql, 7, note_table, table, why))
		return false;
	if (table->oid == 0)
		return why_fail(why,
		    "there was no such table at that time; a name with capitals needs double quotes");
	if (table->obstacle == OBSTACLE_PREPARED)
		return why_fail(why,
		    "a prepared transaction had locked it: choose another time");
	if (table->obstacle == OBSTACLE_KIND)
		return why_fail(why,
		    "it is no ordinary table, or it is unlogged or encrypted");
	if (table->obstacle == OBSTACLE_COLUMN)
		return why_fail(why,
		    "a generated column, or the type of a column, could run a user's code: read it with restore --unpack");
	for (size_t i = 0; ok && i < G_N_ELEMENTS(queries); i++) {
		g_auto(GStrv) pieces = g_strsplit(queries[i], CATALOG_OID, -1);
		g_autofree char *oid = g_strdup_printf("%lu::oid", table->oid);
		g_autofree char *query = g_strjoinv(oid, pieces);

		ok = session_ask(
		    session, late(), query, 7, note_part, &table->facts, why);
	}
	return ok;
}

/* COPY of a whole table plans nothing, and so runs no function of a user. */
static bool
export_table(struct recovered_table *table, struct session *session,
    const char *directory, struct why *why)
{
	struct table_facts *facts = &table->facts;
	g_autofree char *name = decide_table_sql(
	    "%I.%I", facts->move->from.schema, facts->move->from.name);
	g_autofree char *sql = NULL;

	if (describe_table(table, session, why)) {
		facts->file =
		    keep(PATH_OF("%s/gaussha-rows-%lu", directory, table->oid));
		sql = decide_table_sql("copy %s to %L encoding '%s'", name,
		    facts->file, facts->encoding);
		if (session_execute(session, late(), sql, why))
			return true;
	}
	return why_fail_in(why, "%s cannot be read", name);
}

/* The load writes each table once more, and its WAL. */
static bool
load_tables(
    struct table_job *job, const struct restore *restore, struct why *why)
{
	g_autoptr(BackupSession) session = open_primary(job, restore, why);
	uint64_t bytes = 0;
	bool ok;

	for (unsigned i = 0; i < job->n; i++)
		bytes += 2 * job->tables[i].bytes;
	ok = session != NULL &&
	     restore_unpack_fits(
		 &restore->present, restore->present.datadir, bytes, why) &&
	     session_execute(session, late(), "begin", why);
	for (unsigned i = 0; ok && i < job->n; i++) {
		struct table_facts *facts = &job->tables[i].facts;
		g_autoptr(GPtrArray) sql =
		    g_ptr_array_new_with_free_func(g_free);
		g_autofree char *stage = g_strdup_printf(
		    "gaussha_%08x%08x", g_random_int(), g_random_int());

		facts->stage = keep(stage);
		decide_table_load(facts, job->taken, sql);
		for (unsigned j = 0; ok && j < sql->len; j++)
			ok = session_execute(
			    session, late(), sql->pdata[j], why);
		if (!ok)
			why_prefix(why, "%s.%s cannot be loaded",
			    facts->move->to.schema, facts->move->to.name);
	}
	if (!ok || session_execute(session, late(), "commit", why))
		return ok;
	return why_fail_in(
	    why, "it is unknown whether the tables were committed");
}

static bool
transfer(void *context, const struct restore *restore, struct why *why)
{
	struct table_job *job = context;
	g_autoptr(BackupSession) session =
	    open_database(&restore->restored, job->moves[0].database, why);
	bool ok = session != NULL;

	SCOPED_PROGRESS("copying the tables into the running database");
	for (unsigned i = 0; ok && i < job->n; i++)
		ok = export_table(
		    &job->tables[i], session, restore->restored.datadir, why);
	return ok && load_tables(job, restore, why);
}

static void
print_table(const struct table_facts *facts)
{
	const struct table_move *move = facts->move;

	output_line_format(stdout,
	    "%s.%s is restored as %s.%s, and belongs to %s.", move->from.schema,
	    move->from.name, move->to.schema, move->to.name, facts->owner);
	for (unsigned i = 0; i < facts->nparts; i++)
		if (facts->parts[i].kind == PART_LEFT_OUT)
			output_line_format(stdout, "Left out: %s: %s",
			    facts->parts[i].name, facts->parts[i].text);
}

int
restore_tables(
    const struct arguments *arguments, const struct restore_order *order)
{
	static struct restore restore;
	static struct table_job job;
	struct session *session = NULL;
	char time[TIMES_TEXT_MAX];
	struct why why;
	bool is_dry;

	job.n = arguments->ntables;
	job.taken =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
	if (!decide_table_moves(
		arguments->tables, job.n, arguments->into, job.moves, &why))
		return output_usage_error("%s", why.text);
	for (unsigned i = 0; i < job.n; i++)
		job.tables[i].facts.move = &job.moves[i];
	if (driver_require_root(_("unpacking a backup needs root"), &why) &&
	    restore_observe(order, &restore, &why))
		session = open_primary(&job, &restore, &why);
	if (session == NULL)
		return output_failure(&why);
	session_close(session);
	if (!restore_source_find(&restore, &restore.source, &why))
		return output_failure(&why);
	is_dry = driver_only_describes(arguments,
	    _("This would add these tables to the running database."));
	for (struct table_move *move = job.moves; move < job.moves + job.n;
	     move++)
		output_line_format(stdout,
		    "%s.%s.%s of %s, from the backup %s, becomes %s.%s.",
		    move->database, move->from.schema, move->from.name,
		    times_text(order->time, time), restore.source.backup.id,
		    move->to.schema, move->to.name);
	if (is_dry)
		return 0;
	if (!restore_proof_read(order, transfer, &job, &why))
		return output_failure(&why);
	result_set_changed(true);
	for (unsigned i = 0; i < job.n; i++)
		print_table(&job.tables[i].facts);
	return 0;
}

static bool
is_sound(const struct restore *restore, struct restore_result *result,
    struct why *why)
{
	if (!restore_result_observe(restore, result, why) ||
	    !decide_restore_reached(&result->facts, why))
		return false;
	*why = result->damage;
	return why->text[0] == '\0';
}

static bool
unpack(
    const struct restore_order *order, struct restore *restore, struct why *why)
{
	static struct restore_result result;
	bool ok = true;

	if (!restore_observe(order, restore, why))
		return false;
	/* The directory of an unfinished restore may have the only valid data.
	 */
	if (restore->facts.is_inside || unfinished_has("restore") ||
	    !owner_file_exists(&restore->present, restore->present.datadir))
		return why_fail(why,
		    "a restore is unfinished, or this node has no data directory: see gaussha status");
	if (!restore->facts.is_unpacked ||
	    restore_recovery_examine(&restore->restored, why) !=
		RECOVERY_DONE ||
	    !is_sound(restore, &result, why)) {
		ok = restore_source_find(restore, &restore->source, why) &&
		     (!restore->facts.exists ||
			 restore_unpack_discard(restore, why)) &&
		     restore_unpack(restore, why) &&
		     restore_observe(order, restore, why);
		result_set_changed(ok);
	}
	if (!ok || !restore_recovery_run(restore, why))
		return false;
	ok = is_sound(restore, &result, why);
	restore_result_print(&result);
	if (!ok)
		why_prefix(why, "%.200s may lack rows of that time",
		    restore->restored.datadir);
	return ok;
}

int
restore_for_reading(
    const struct arguments *arguments, const struct restore_order *order)
{
	static struct restore restore;
	char quoted[SHELL_WORDS_PATH_MAX];
	struct why why;

	if (driver_only_describes(arguments,
		_("This would unpack that time beside the database, for reading.")))
		return 0;
	if (!driver_require_root(_("unpacking a backup needs root"), &why) ||
	    !cluster_lock_take("restore --unpack", LOCK_NODE, &why))
		return output_failure(&why);
	interrupt_advise(
	    "the cluster is unchanged; type the same command again");
	if (!unpack(order, &restore, &why))
		return output_failure(&why);
	shell_words_path(restore.restored.datadir, quoted);
	output_line_format(stdout, "To read it: gaussha copy open %s", quoted);
	output_line_format(
	    stdout, "To delete it: gaussha copy delete %s", quoted);
	return 0;
}
