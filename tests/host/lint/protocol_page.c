/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * protocol_page - prints doc/developers/protocol.md. Run it in the checkout.
 *
 * It copies protocol/reference.txt. A line "@NAME TEXT" becomes the row of that
 * message or macro. It fails unless each has exactly one such line.
 */
#include <err.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "protocol/files.h"
#include "protocol/messages.h"
#include "protocol/properties.h"
#include "protocol/requests.h"

#define SOURCE "protocol/reference.txt"

static struct entry {
	char name[64];
	char columns[256]; /* those that the catalog provides */
	unsigned nrows;
} entries[512];
static unsigned nentries;

static FILE *
open_source(const char *path)
{
	FILE *file = fopen(path, "r");

	if (file == NULL)
		err(EXIT_FAILURE, "%s", path);
	return file;
}

static struct entry *
add_entry(const char *name)
{
	if (nentries == sizeof(entries) / sizeof(entries[0]))
		errx(EXIT_FAILURE, "too many entries");
	snprintf(entries[nentries].name, sizeof(entries[0].name), "%s", name);
	return &entries[nentries++];
}

static void
add_macros(const char *path)
{
	FILE *file = open_source(path);
	char line[256], name[64], value[64];

	while (fgets(line, sizeof(line), file) != NULL) {
		bool is_attribute = strstr(line, " ATTRIBUTE_") != NULL;
		const char *before = strstr(line, " KEEPERS_PREFIX \"") != NULL
					 ? KEEPERS_PREFIX
					 : "";

		if (sscanf(line, "#define %63s%*[^\"]\"%63[^\"]", name,
			value) != 2 ||
		    strcmp(name, "KEEPERS_PREFIX") == 0)
			continue;
		if (strstr(name, "_SUFFIX_") != NULL)
			before = is_attribute ? "DB-" : "DB.";
		snprintf(add_entry(name)->columns, sizeof(entries[0].columns),
		    "`%s%s%s`", before, value,
		    value[strlen(value) - 1] == '-' ? "*" : "");
	}
	fclose(file);
}

static const char *
kinds_of(const struct field_format *format)
{
	static char text[64];
	unsigned first = format->kind, last = format->last_kind,
		 step = format->longer.step;

	if (first == 0)
		return "no header";
	if (last != 0 && step != 0)
		snprintf(text, sizeof(text), "%u to %u; with electors %u to %u",
		    first, last, first + step, last + step);
	else if (step != 0)
		snprintf(text, sizeof(text), "%u; with electors %u", first,
		    first + step);
	else if (last != 0)
		snprintf(text, sizeof(text), "%u to %u", first, last);
	else
		snprintf(text, sizeof(text), "%u", first);
	return text;
}

static void
add_messages(void)
{
	static const char *const routes[] = {
		[ROUTE_DATABASE] = "Corosync, for a database",
		[ROUTE_NODES] = "Corosync",
		[ROUTE_COMMAND] = "Corosync, among commands",
		[ROUTE_DIRECT] = "direct",
	};

	for (unsigned id = 0; id < PACKET_IDS; id++) {
		const struct message_row *row = &message_rows[id];

		snprintf(add_entry(row->name)->columns,
		    sizeof(entries[0].columns), "`%s` | %s | %s", row->name,
		    kinds_of(&row->format), routes[row->route]);
	}
}

static void print_fields(const struct field *table, bool is_trimmed);

static void
print_nested(
    const char *opening, const struct field *field, const char *closing)
{
	fputs(opening, stdout);
	print_fields(field->table, field->is_trimmed);
	fputs(closing, stdout);
}

static void
print_field(const struct field *field)
{
	if (field->name != NULL)
		printf("`%s` ", field->name);
	if (field->kind == FIELD_TEXT) {
		printf("text");
	} else if (field->kind == FIELD_BYTES) {
		printf("%u bytes", field->size);
	} else if (field->kind == FIELD_CONSTANT) {
		printf("%#x as u%u", field->max, field->nbytes);
	} else if (field->kind == FIELD_BITS) {
		printf("u%u with the bits", field->nbytes);
		for (const struct field *bit = field->table;
		     bit->kind != FIELD_NONE; bit++)
			printf(" `%s`", bit->name);
	} else if (field->kind == FIELD_LIST) {
		putchar('[');
		if (field->nbytes != 0)
			printf("u%u: ", field->nbytes);
		print_nested("", field, "]");
	} else if (field->kind == FIELD_BLOCK) {
		print_nested("block {", field, "}");
	} else if (field->kind == FIELD_CUSTOM) {
		printf("by its own code");
		if (field->table != NULL)
			print_nested(" {", field, "}");
	} else if (field->kind == FIELD_PART) {
		print_nested(field->name != NULL ? "{" : "", field,
		    field->name != NULL ? "}" : "");
	} else {
		printf("u%u", field->nbytes);
	}
}

static void
print_fields(const struct field *table, bool is_trimmed)
{
	for (const struct field *field = table; field->kind != FIELD_NONE;
	     field++) {
		if (field->kind == FIELD_CHECK)
			continue;
		fputs(field == table ? "" : ", ", stdout);
		print_field(field);
		fputs(field->is_optional || is_trimmed ? "?" : "", stdout);
		fputs(
		    field->applies != NULL ? " where it applies" : "", stdout);
	}
}

static void
print_format(const char *name, const struct field_format *format)
{
	printf("| `%s` | `%s` | %s | ", name, format->type, kinds_of(format));
	print_fields(format->fields, false);
	if (format->longer.step != 0) {
		printf("; with electors also ");
		print_fields(format->longer.fields, false);
	}
	puts(" |");
}

static void
print_formats(void)
{
	puts(
	    "| message or file | type | kind | fields |\n| --- | --- | --- | --- |");
	for (unsigned id = 0; id < PACKET_IDS; id++)
		print_format(message_rows[id].name, &message_rows[id].format);
	for (unsigned id = 0; id < STORED_IDS; id++)
		print_format(stored_files[id].name, &stored_files[id].format);
}

static void
print_requests(void)
{
	for (uint32_t kind = 1; kind <= UINT8_MAX; kind++) {
		const struct request_description *row = request_describe(kind);

		if (row == NULL)
			continue;
		printf("| `%s` | %u | %s |", row->name, kind,
		    row->permission == REQUEST_ROOT_ONLY ? "root"
							 : "root, haclient");
		for (const struct request_argument *argument = row->arguments;
		     argument->name != NULL; argument++)
			printf(" `%s`", argument->name);
		printf(" | %s | %s |\n", row->purpose,
		    row->answer != NULL ? row->answer : "");
	}
}

static void
print_row(char *line)
{
	const char *name = strsep(&line, " ");

	for (unsigned i = 0; i < nentries && line != NULL; i++)
		if (strcmp(entries[i].name, name) == 0) {
			printf("| %s | %s |\n", entries[i].columns, line);
			entries[i].nrows++;
			return;
		}
	errx(EXIT_FAILURE, SOURCE ": no catalog has %s", name);
}

int
main(void)
{
	FILE *file = open_source(SOURCE);
	char line[4096];

	add_messages();
	add_macros("protocol/files.h");
	add_macros("protocol/properties.h");
	while (fgets(line, sizeof(line), file) != NULL) {
		line[strcspn(line, "\n")] = '\0';
		if (strcmp(line, "@requests") == 0)
			print_requests();
		else if (strcmp(line, "@fields") == 0)
			print_formats();
		else if (line[0] == '@')
			print_row(line + 1);
		else
			puts(line);
	}
	fclose(file);
	for (unsigned i = 0; i < nentries; i++)
		if (entries[i].nrows != 1)
			errx(EXIT_FAILURE, SOURCE " must describe %s once",
			    entries[i].name);
	return EXIT_SUCCESS;
}
