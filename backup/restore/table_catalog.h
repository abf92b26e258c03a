/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * table_catalog.h - the queries that describe a table for decide_tables.h. They
 * read only catalogs, and evaluate none of the table's expressions.
 */
#ifndef BACKUP_RESTORE_TABLE_CATALOG_H
#define BACKUP_RESTORE_TABLE_CATALOG_H

#include "backup/restore/decide_tables.h"

/* clang-format off */

/* A domain is replaced by its base type, which becomes t. */
#define CATALOG_COLUMNS                                                        \
	"from pg_attribute a join pg_type y on y.oid = a.atttypid "            \
	"join pg_type t on t.oid = case y.typtype when 'd' "                   \
	"then y.typbasetype else y.oid end "                                   \
	"where a.attnum > 0 and not a.attisdropped "

/*
 * Takes the literals of a schema and a name. Selects the OID, the owner, the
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
	"where nspname = %s and relname = %s and c.oid >= 16384"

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

#endif
