/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/field.h"

#include <stdlib.h>
#include <string.h>

#include "lib/wire.h"

#define PERCENT_UNKNOWN UINT8_MAX /* encodes the percentage -1 in a packet */

const struct field field_u8[] = {
	{ .kind = FIELD_NUMBER, .nbytes = 1, .size = 1 },
	{ FIELD_END },
};

const struct field field_u32[] = {
	{ .kind = FIELD_NUMBER, .nbytes = 4, .size = 4 },
	{ FIELD_END },
};

static uint64_t
load(const char *from, size_t size)
{
	uint64_t wide;
	uint32_t number;
	uint16_t narrow;

	if (size == sizeof(wide)) {
		memcpy(&wide, from, sizeof(wide));
		return wide;
	}
	if (size == sizeof(number)) {
		memcpy(&number, from, sizeof(number));
		return number;
	}
	if (size == sizeof(narrow)) {
		memcpy(&narrow, from, sizeof(narrow));
		return narrow;
	}
	return (unsigned char)*from;
}

static void
store(char *to, size_t size, uint64_t value)
{
	uint32_t number = (uint32_t)value;
	uint16_t narrow = (uint16_t)value;

	if (size == sizeof(value))
		memcpy(to, &value, sizeof(value));
	else if (size == sizeof(number))
		memcpy(to, &number, sizeof(number));
	else if (size == sizeof(narrow))
		memcpy(to, &narrow, sizeof(narrow));
	else
		*to = (char)value;
}

const char *
field_text(const struct field *field, const void *of)
{
	return (const char *)of + field->offset;
}

uint64_t
field_number(const struct field *field, const void *of)
{
	return load((const char *)of + field->offset, field->size);
}

static uint64_t
count_of(const struct field *field, const char *of)
{
	return load(of + field->count_offset, field->count_size);
}

static bool
is_empty(const struct field *field, const char *of)
{
	if (field->count_size != 0)
		return count_of(field, of) == 0;
	if (field->kind == FIELD_TEXT)
		return of[field->offset] == '\0';
	if (field->table == NULL)
		return field->size == 0 || field_number(field, of) == 0;
	for (const struct field *row = field->table; row->kind != FIELD_NONE;
	     row++)
		if (!is_empty(row, of + field->offset))
			return false;
	return true;
}

/* Returns the number that stands for the field in a packet. */
static uint64_t
number_to_put(const struct field *field, const char *of)
{
	uint64_t value = 0;

	if (field->kind == FIELD_CONSTANT)
		return field->max;
	if (field->kind == FIELD_BITS) {
		for (unsigned i = 0; field->table[i].kind != FIELD_NONE; i++)
			value |= (uint64_t)!is_empty(&field->table[i], of) << i;
		return value;
	}
	value = field_number(field, of);
	return field->kind == FIELD_PERCENT && value > field->max
		   ? PERCENT_UNKNOWN
		   : value;
}

static void
put_list(struct wire_out *out, const struct field *field, const char *of)
{
	uint64_t n = count_of(field, of);

	if (n > field->max)
		out->ok = false;
	if (field->nbytes != 0)
		wire_put(out, n, field->nbytes);
	for (size_t i = 0; i < n && out->ok; i++)
		fields_put(
		    out, field->table, of + field->offset + i * field->size);
}

static void put_table(struct wire_out *out, const struct field *table,
    bool is_trimmed, const void *of);

static void
put_field(struct wire_out *out, const struct field *field, const char *of)
{
	const char *member = of + field->offset;

	if (field->kind == FIELD_TEXT) {
		wire_put_text(out, member);
	} else if (field->kind == FIELD_BYTES) {
		for (size_t i = 0; i < field->size; i++)
			wire_put(out, (unsigned char)member[i], 1);
	} else if (field->kind == FIELD_PART) {
		put_table(out, field->table, field->is_trimmed, member);
	} else if (field->kind == FIELD_BLOCK) {
		size_t at = wire_begin_block(out);

		fields_put(out, field->table, member);
		wire_end_block(out, at);
	} else if (field->kind == FIELD_LIST) {
		put_list(out, field, of);
	} else if (field->kind == FIELD_CUSTOM) {
		field->put(out, member);
	} else if (field->kind != FIELD_CHECK) {
		wire_put(out, number_to_put(field, of), field->nbytes);
	}
}

static void
put_table(struct wire_out *out, const struct field *table, bool is_trimmed,
    const void *of)
{
	size_t n = 0;

	while (table[n].kind != FIELD_NONE)
		n++;
	while (n > 0 && (is_trimmed || table[n - 1].is_optional) &&
	       is_empty(&table[n - 1], of))
		n--;
	for (size_t i = 0; i < n; i++)
		if (table[i].applies == NULL || table[i].applies(of))
			put_field(out, &table[i], of);
}

void
fields_put(struct wire_out *out, const struct field *table, const void *of)
{
	put_table(out, table, false, of);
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

static void
get_block(struct wire_in *in, const struct field *field, char *of)
{
	struct wire_in block;

	if (!wire_get_block(in, &block)) {
		in->ok &= field->is_optional;
		return;
	}
	if (field->count_size != 0)
		store(of + field->count_offset, field->count_size, 1);
	fields_get(&block, field->table, of + field->offset);
	in->ok &= block.ok || field->is_lenient;
}

static void
get_list(struct wire_in *in, const struct field *field, char *of)
{
	uint64_t n = field->nbytes != 0 ? wire_get(in, field->nbytes)
					: count_of(field, of);

	if (n > field->max) {
		in->ok = false;
		n = 0;
	}
	store(of + field->count_offset, field->count_size, n);
	for (size_t i = 0; i < n; i++)
		fields_get(
		    in, field->table, of + field->offset + i * field->size);
}

static void
get_field(struct wire_in *in, const struct field *field, char *of)
{
	char *member = of + field->offset;

	if (field->kind == FIELD_TEXT) {
		wire_get_text(in, member, field->size);
	} else if (field->kind == FIELD_BYTES) {
		for (size_t i = 0; i < field->size; i++)
			member[i] = (char)wire_get(in, 1);
	} else if (field->kind == FIELD_CONSTANT) {
		if (wire_get(in, field->nbytes) != field->max)
			in->ok = false;
	} else if (field->kind == FIELD_BITS) {
		uint64_t bits = get_number(in, field);

		for (const struct field *row = field->table;
		     row->kind != FIELD_NONE; row++, bits >>= 1)
			store(of + row->offset, row->size, bits & 1);
	} else if (field->kind == FIELD_PART) {
		fields_get(in, field->table, member);
	} else if (field->kind == FIELD_BLOCK) {
		get_block(in, field, of);
	} else if (field->kind == FIELD_LIST) {
		get_list(in, field, of);
	} else if (field->kind == FIELD_CUSTOM) {
		field->get(in, member);
	} else if (field->kind == FIELD_CHECK) {
		in->ok = field->check(of);
	} else {
		store(member, field->size, get_number(in, field));
	}
}

void
fields_get(struct wire_in *in, const struct field *table, void *of)
{
	for (const struct field *field = table;
	     field->kind != FIELD_NONE && in->ok; field++) {
		if (field->is_optional && in->at == in->size)
			return;
		if (field->applies != NULL && !field->applies(of))
			continue;
		get_field(in, field, of);
		if (field->is_required && is_empty(field, of))
			in->ok = false;
	}
}

const struct field_format *
fields_expect(const struct field_format *format, size_t size)
{
	if (size != format->size)
		abort();
	return format;
}

static bool
is_plain_kind(const struct field_format *format, unsigned kind)
{
	return kind == format->kind ||
	       (kind > format->kind && kind <= format->last_kind);
}

bool
fields_have_kind(const struct field_format *format, unsigned kind)
{
	return is_plain_kind(format, kind) ||
	       is_plain_kind(format, kind - format->longer.step);
}

size_t
fields_encode(const struct field_format *format, unsigned char *buf,
    size_t size, const char *database, const void *of)
{
	bool is_longer = format->longer.step != 0 && format->longer.applies(of);
	unsigned kind = format->last_kind != 0
			    ? (unsigned)load(of, sizeof(kind))
			    : format->kind;
	struct wire_out out = { .bytes = buf, .size = size, .ok = true };

	if (format->kind != 0)
		out = wire_begin(buf, size,
		    kind + (is_longer ? format->longer.step : 0),
		    database != NULL ? database : WIRE_NO_DATABASE);
	fields_put(&out, format->fields, of);
	if (is_longer)
		fields_put(&out, format->longer.fields, of);
	if (format->kind != 0)
		return wire_end(&out);
	return out.ok ? out.n : 0;
}

bool
fields_decode(const struct field_format *format,
    const struct wire_packet *packet, void *ret_of)
{
	bool is_longer = !is_plain_kind(format, packet->kind);
	struct wire_in in = packet->in;

	memset(ret_of, 0, format->size);
	if (!fields_have_kind(format, packet->kind))
		return false;
	if (format->last_kind != 0)
		store(ret_of, sizeof(packet->kind),
		    packet->kind - (is_longer ? format->longer.step : 0));
	fields_get(&in, format->fields, ret_of);
	if (is_longer)
		fields_get(&in, format->longer.fields, ret_of);
	if (!in.ok)
		memset(ret_of, 0, format->size);
	return in.ok;
}

bool
fields_decode_bytes(const struct field_format *format, const void *bytes,
    size_t nbytes, const char *database, void *ret_of)
{
	struct wire_packet packet = { .in = { bytes, nbytes, 0, true } };

	if (format->kind != 0 &&
	    (wire_open(bytes, nbytes, &packet) != WIRE_GOOD ||
		strcmp(packet.database,
		    database != NULL ? database : WIRE_NO_DATABASE) != 0))
		packet.in.ok = false;
	return fields_decode(format, &packet, ret_of);
}
