/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/field.h"

#include <string.h>

#include "lib/wire.h"

#define PERCENT_UNKNOWN UINT8_MAX /* encodes the percentage -1 in a packet */

const char *
field_text(const struct field *field, const void *of)
{
	return (const char *)of + field->offset;
}

uint64_t
field_number(const struct field *field, const void *of)
{
	const char *from = (const char *)of + field->offset;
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
		wire_put_text(out, field_text(field, of));
		return;
	}
	value = field_number(field, of);
	if (field->kind == FIELD_PERCENT && value > field->max)
		value = PERCENT_UNKNOWN;
	wire_put(out, value, field->nbytes);
}

void
fields_put(
    struct wire_out *out, const struct field *table, size_t n, const void *of)
{
	while (n > 0 && table[n - 1].is_optional &&
	       field_number(&table[n - 1], of) == 0)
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
	if (field->kind == FIELD_ENUM)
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
