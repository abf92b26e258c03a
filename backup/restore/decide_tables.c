/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/decide_tables.h"

#include <string.h>

#include "lib/why.h"

#define ADD(statements, ...)                                                   \
	g_ptr_array_add(statements, g_strdup_printf(__VA_ARGS__))

/*
 * The types are found by name, and their owners may have replaced them since.
 * The superuser's default privileges must not open the table to others.
 */
#define GUARD                                                                   \
	"declare name text; begin "                                             \
	"for name in select attname from pg_attribute join pg_type t "          \
	"on t.oid = atttypid where attrelid = %s::regclass and attnum > 0 "     \
	"and not " TABLES_TYPE_IS_SAFE " loop "                                 \
	"raise exception 'the type of the column %% has been replaced', name; " \
	"end loop; "                                                            \
	"for name in select distinct case when grantee = 0 then 'public' "      \
	"else quote_ident(pg_get_userbyid(grantee)) end from "                  \
	"(select (aclexplode(relacl)).grantee, relowner from pg_class "         \
	"where oid = %s::regclass) acl where grantee <> relowner loop "         \
	"execute 'revoke all on ' || %s || ' from ' || name; end loop; end"

/* Returns the position after the name, or NULL if it is invalid. */
static const char *
parse_name(const char *at, char ret_name[SQL_NAME_MAX])
{
	const bool is_quoted = *at == '"';
	size_t n = 0;

	for (at += is_quoted; *at != '\0'; at++) {
		if (is_quoted ? *at == '"' && at[1] != '"' : *at == '.')
			break;
		if (n == SQL_NAME_MAX - 1 || (!is_quoted && *at == '"'))
			return NULL;
		at += *at == '"';
		ret_name[n++] = is_quoted ? *at : g_ascii_tolower(*at);
	}
	ret_name[n] = '\0';
	return n == 0 || (is_quoted && *at != '"') ? NULL : at + is_quoted;
}

/* Returns the number of names between the dots, or 0 for an invalid text. */
static unsigned
parse_names(const char *at, char *const ret_names[], unsigned most)
{
	if (!g_utf8_validate(at, -1, NULL))
		return 0;
	for (unsigned n = 0; n < most; at++) {
		at = parse_name(at, ret_names[n++]);
		if (at == NULL || *at != '.')
			return at != NULL && *at == '\0' ? n : 0;
	}
	return 0;
}

bool
decide_table_moves(const char *const tables[], unsigned n, const char *into,
    struct table_move ret_moves[], struct why *why)
{
	for (unsigned i = 0; i < n; i++) {
		struct table_move *move = &ret_moves[i];
		char *const from[] = { move->database, move->from.schema,
			move->from.name };
		char *const to[] = { move->to.schema, move->to.name };

		if (parse_names(tables[i], from, 3) != 3)
			return why_fail(why,
			    "--table takes DATABASE.SCHEMA.TABLE, not \"%.200s\"",
			    tables[i]);
		move->to = move->from;
		if (into != NULL && parse_names(into, to, 2) == 0)
			return why_fail(why,
			    "--into takes SCHEMA or SCHEMA.TABLE, not \"%.200s\"",
			    into);
		if (strcmp(move->database, ret_moves[0].database) != 0)
			return why_fail(
			    why, "all tables must be in the same database");
		for (const struct table_move *other = ret_moves; other < move;
		     other++)
			if (strcmp(other->to.schema, move->to.schema) == 0 &&
			    strcmp(other->to.name, move->to.name) == 0)
				return why_fail(why,
				    "two tables would get the name %s.%s",
				    move->to.schema, move->to.name);
	}
	return true;
}

static void
append_quoted(GString *sql, const char *text, char quote, const char *doubled)
{
	g_string_append_c(sql, quote);
	for (; *text != '\0'; text++) {
		if (strchr(doubled, *text) != NULL)
			g_string_append_c(sql, *text);
		g_string_append_c(sql, *text);
	}
	g_string_append_c(sql, quote);
}

char *
decide_table_quoted(const char *schema, const char *name)
{
	GString *sql = g_string_new("");

	if (schema != NULL) {
		append_quoted(sql, schema, '"', "\"");
		g_string_append_c(sql, '.');
	}
	append_quoted(sql, name, '"', "\"");
	return g_string_free(sql, false);
}

char *
decide_table_literal(const char *text)
{
	GString *sql = g_string_new("E");

	append_quoted(sql, text, '\'', "'\\");
	return g_string_free(sql, false);
}

static bool
is_taken(const GPtrArray *taken, const char *schema, const char *name)
{
	g_autofree char *quoted = decide_table_quoted(schema, name);

	for (unsigned i = 0; i < taken->len; i++)
		if (strcmp(taken->pdata[i], quoted) == 0)
			return true;
	return false;
}

/* Names an index or a sequence after the new table, with a number if needed. */
static char *
choose_name(const struct table_move *move, const char *former, GPtrArray *taken)
{
	/* NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker) */
	const size_t n = strlen(move->from.name);
	g_autofree char *wanted =
	    strncmp(former, move->from.name, n) == 0
		? g_strconcat(move->to.name, former + n, NULL)
		: g_strdup(former);
	char *name = g_strdup(wanted);

	for (unsigned i = 1; strlen(name) >= SQL_NAME_MAX ||
			     is_taken(taken, move->to.schema, name);
	     i++) {
		while (strlen(wanted) > SQL_NAME_MAX - 8)
			*g_utf8_prev_char(strchr(wanted, '\0')) = '\0';
		g_free(name);
		name = g_strdup_printf("%s%u", wanted, i);
	}
	g_ptr_array_add(taken, decide_table_quoted(move->to.schema, name));
	return name;
}

/* A sequence that other tables may use stays in use, if it still exists. */
static void
add_sequence(const struct table_facts *facts, const struct table_part *part,
    const char *table, GPtrArray *taken, GPtrArray *statements)
{
	const bool stays = part->kind == PART_SHARED_SEQUENCE &&
			   is_taken(taken, part->schema, part->name);
	g_autofree char *name =
	    stays ? g_strdup(part->name)
		  : choose_name(facts->move, part->name, taken);
	g_autofree char *sequence = decide_table_quoted(
	    stays ? part->schema : facts->move->to.schema, name);
	g_autofree char *literal = decide_table_literal(sequence);
	g_autofree char *column = decide_table_quoted(NULL, part->column);
	g_autofree char *owner = decide_table_quoted(NULL, facts->owner);
	const char *kind = part->text[0] == 'L' ? "large sequence" : "sequence";

	if (!stays) {
		ADD(statements, "create %s %s%s", kind, sequence,
		    part->text + 1);
		ADD(statements, "alter %s %s owner to %s", kind, sequence,
		    owner);
		ADD(statements, "alter %s %s owned by %s.%s", kind, sequence,
		    table, column);
		ADD(statements, "select setval(%s, %s)", literal, part->value);
	}
	ADD(statements,
	    "alter table %s alter %s set default nextval(%s::regclass)", table,
	    column, literal);
}

/* A check may call any function, so the rows are not checked again. */
static void
add_part(const struct table_facts *facts, const struct table_part *part,
    const char *table, GPtrArray *taken, GPtrArray *statements)
{
	g_autofree char *chosen =
	    part->kind >= PART_KEY && part->kind <= PART_UNIQUE_INDEX
		? choose_name(facts->move, part->name, taken)
		: g_strdup(part->name);
	g_autofree char *name = decide_table_quoted(NULL, chosen);

	if (part->kind == PART_OWN_SEQUENCE ||
	    part->kind == PART_SHARED_SEQUENCE)
		add_sequence(facts, part, table, taken, statements);
	else if (part->kind == PART_DEFAULT)
		ADD(statements, "alter table %s alter %s set default %s", table,
		    name, part->text);
	else if (part->kind == PART_KEY || part->kind == PART_CHECK)
		ADD(statements, "alter table %s add constraint %s %s%s", table,
		    name, part->text,
		    part->kind == PART_CHECK ? " not valid" : "");
	else
		ADD(statements, "create %sindex %s on %s %s",
		    part->kind == PART_UNIQUE_INDEX ? "unique " : "", name,
		    table, part->text);
}

static void
add_rows(
    const struct table_facts *facts, const char *table, GPtrArray *statements)
{
	g_autoptr(GString) columns = g_string_new("");
	g_autofree char *literal = decide_table_literal(table);
	g_autofree char *guard =
	    g_strdup_printf(GUARD, literal, literal, literal);
	g_autofree char *block = decide_table_literal(guard);
	g_autofree char *file = decide_table_literal(facts->file);

	for (unsigned i = 0; i < facts->parts->len; i++) {
		const struct table_part *part =
		    &g_array_index(facts->parts, struct table_part, i);

		if (part->kind != PART_COLUMN)
			break;
		g_string_append(columns, i > 0 ? ", " : "");
		append_quoted(columns, part->name, '"', "\"");
		g_string_append_printf(columns, " %s", part->text);
	}
	ADD(statements, "create table %s (%s) with (%s)", table, columns->str,
	    facts->options);
	ADD(statements, "do %s", block);
	ADD(statements, "copy %s from %s encoding '%s'", table, file,
	    facts->encoding);
}

static void
add_parts(const struct table_facts *facts, enum part_kind first,
    enum part_kind last, const char *table, GPtrArray *taken,
    GPtrArray *statements)
{
	for (unsigned i = 0; i < facts->parts->len; i++) {
		const struct table_part *part =
		    &g_array_index(facts->parts, struct table_part, i);

		if (part->kind >= first && part->kind <= last)
			add_part(facts, part, table, taken, statements);
	}
}

void
decide_table_load(
    const struct table_facts *facts, GPtrArray *taken, GPtrArray *statements)
{
	const struct table_name *to = &facts->move->to;
	g_autofree char *table = decide_table_quoted(facts->stage, to->name);
	g_autofree char *moved = decide_table_quoted(to->schema, to->name);
	g_autofree char *schema = decide_table_quoted(NULL, to->schema);
	g_autofree char *owner = decide_table_quoted(NULL, facts->owner);

	ADD(statements, "create schema %s", facts->stage);
	add_rows(facts, table, statements);
	/* An index is filled with the rights of its table's owner. */
	ADD(statements, "alter table %s owner to %s", table, owner);
	add_parts(facts, PART_DEFAULT, PART_CHECK, table, taken, statements);
	if (facts->has_row_security)
		ADD(statements, "alter table %s enable row level security",
		    table);
	if (!facts->has_schema && !is_taken(taken, NULL, to->schema)) {
		ADD(statements, "create schema %s authorization %s", schema,
		    owner);
		g_ptr_array_add(taken, g_strdup(schema));
	} else if (!facts->has_schema) {
		ADD(statements, "grant usage on schema %s to %s", schema,
		    owner);
	}
	ADD(statements, "alter table %s set schema %s", table, schema);
	ADD(statements, "drop schema %s", facts->stage);
	/* openGauss cannot move a sequence. These steps evaluate nothing. */
	add_parts(facts, PART_OWN_SEQUENCE, PART_SHARED_SEQUENCE, moved, taken,
	    statements);
}
