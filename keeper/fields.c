/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/fields.h"

#include <string.h>

#include "gauss/lsn.h"
#include "lib/json.h"
#include "lib/wire.h"

#define PERCENT_UNKNOWN UINT8_MAX /* in a packet */

static const char *
member_of(const struct field *field, const void *of)
{
	return (const char *)of + field->offset;
}

static uint64_t
read_number(const struct field *field, const void *of)
{
	const char *from = member_of(field, of);
	uint64_t wide;
	uint32_t number;
	uint16_t narrow;

	if (field->size == sizeof(wide)) {
		memcpy(&wide, from, sizeof(wide));
		return wide;
	}
	if (field->size == sizeof(number)) {
		memcpy(&number, from, sizeof(number));
		return number;
	}
	if (field->size == sizeof(narrow)) {
		memcpy(&narrow, from, sizeof(narrow));
		return narrow;
	}
	return (unsigned char)*from;
}

static void
write_number(const struct field *field, void *of, uint64_t value)
{
	char *to = (char *)of + field->offset;
	uint32_t number = (uint32_t)value;
	uint16_t narrow = (uint16_t)value;

	if (field->size == sizeof(value))
		memcpy(to, &value, sizeof(value));
	else if (field->size == sizeof(number))
		memcpy(to, &number, sizeof(number));
	else if (field->size == sizeof(narrow))
		memcpy(to, &narrow, sizeof(narrow));
	else
		*to = (char)value;
}

static void
put_field(struct wire_out *out, const struct field *field, const void *of)
{
	uint64_t value;

	if (field->kind == FIELD_TEXT) {
		wire_put_text(out, member_of(field, of));
		return;
	}
	value = read_number(field, of);
	if (field->kind == FIELD_PERCENT && value > field->max)
		value = PERCENT_UNKNOWN;
	wire_put(out, value, field->nbytes);
}

void
fields_put(
    struct wire_out *out, const struct field *table, size_t n, const void *of)
{
	while (n > 0 && table[n - 1].is_optional &&
	       read_number(&table[n - 1], of) == 0)
		n--;
	for (size_t i = 0; i < n; i++)
		put_field(out, &table[i], of);
}

static uint64_t
get_number(struct wire_in *in, const struct field *field)
{
	uint64_t value = wire_get(in, field->nbytes);

	if (field->max == 0 || value <= field->max)
		return value;
	if (field->kind == FIELD_WORD)
		return field->unknown;
	if (field->kind == FIELD_PERCENT)
		return UINT64_MAX;
	in->ok = false;
	return 0;
}

void
fields_get(struct wire_in *in, const struct field *table, size_t n, void *of)
{
	for (size_t i = 0; i < n; i++)
		if (table[i].kind == FIELD_TEXT)
			wire_get_text(
			    in, (char *)of + table[i].offset, table[i].size);
		else
			write_number(&table[i], of, get_number(in, &table[i]));
}

void
fields_json_position(struct json *json, const char *name, struct lsn lsn)
{
	char text[LSN_TEXT_MAX];

	json_text(json, name, lsn.bytes == 0 ? "" : lsn_text(lsn, text));
}

static void
print_field(struct json *json, const struct field *field, const void *of)
{
	uint64_t value = field->kind == FIELD_TEXT ? 0 : read_number(field, of);

	switch (field->kind) {
	case FIELD_FLAG:
		json_flag(json, field->json, value != 0);
		break;
	case FIELD_NUMBER:
		json_number(json, field->json, (int64_t)value);
		break;
	case FIELD_PERCENT:
		json_number(json, field->json, (int32_t)value);
		break;
	case FIELD_WORD:
		json_text(json, field->json, field->text((unsigned)value));
		break;
	case FIELD_TEXT:
		json_text(json, field->json, member_of(field, of));
		break;
	case FIELD_POSITION:
		fields_json_position(json, field->json, (struct lsn){ value });
		break;
	}
}

void
fields_print(
    struct json *json, const struct field *table, size_t n, const void *of)
{
	for (size_t i = 0; i < n; i++)
		if (table[i].json != NULL)
			print_field(json, &table[i], of);
}
