/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * field.h - a table that describes the members of a struct once: how each is
 * encoded in a packet, and its name in JSON.
 *
 * The order of a table is the order in the packet. So new members go to the end
 * of the last table of a packet (wire.h says what earlier releases ignore).
 */
#ifndef LIB_FIELD_H
#define LIB_FIELD_H

#include <stddef.h>
#include <stdint.h>

struct wire_in;
struct wire_out;

enum field_kind {
	FIELD_FLAG,     /* bool */
	FIELD_NUMBER,   /* an integer of any size */
	FIELD_PERCENT,  /* int, -1 for unknown */
	FIELD_ENUM,     /* an enumerator; JSON shows its name */
	FIELD_TEXT,     /* an array of char */
	FIELD_POSITION, /* struct lsn */
};

struct field {
	/* Key in JSON; NULL if this table does not print the member. */
	const char *json;
	enum field_kind kind;
	uint16_t offset, size; /* of the member in its struct */
	uint8_t nbytes;        /* size of a number in a packet */
	uint8_t max;           /* highest valid value; 0: any */
	/*
	 * The value that replaces a received enumerator above max, which a
	 * newer GaussHA version has added. The rest of the packet is then still
	 * accepted.
	 */
	uint8_t unknown;
	/*
	 * If set, the field is left out of a packet when it is 0 and no other
	 * field follows. Older GaussHA versions then get the packet that they
	 * know.
	 */
	uint8_t is_optional;
	const char *(*text)(unsigned value); /* names a FIELD_ENUM's values */
};

/* These macros set offset and size; FIELD_IS_* also sets the encoding. */
#define FIELD_AT(type, member)                                                 \
	.offset = offsetof(type, member), .size = sizeof(((type *)0)->member)
#define FIELD_IS_FLAG(type, member)                                            \
	.kind = FIELD_FLAG, .nbytes = 1, .max = 1, FIELD_AT(type, member)
#define FIELD_IS_NUMBER(type, member, n)                                       \
	.kind = FIELD_NUMBER, .nbytes = (n), FIELD_AT(type, member)
#define FIELD_IS_PERCENT(type, member)                                         \
	.kind = FIELD_PERCENT, .nbytes = 1, .max = 100, FIELD_AT(type, member)
#define FIELD_IS_ENUM(type, member, last, other, to_text)                      \
	.kind = FIELD_ENUM, .nbytes = 1, .max = (last), .unknown = (other),    \
	.text = (to_text), FIELD_AT(type, member)
#define FIELD_IS_TEXT(type, member) .kind = FIELD_TEXT, FIELD_AT(type, member)
#define FIELD_IS_POSITION(type, member)                                        \
	.kind = FIELD_POSITION, .nbytes = 8, FIELD_AT(type, member)

/*
 * These encode and decode the members that a table of n fields describes. `of`
 * points to the struct.
 */

void fields_put(
    struct wire_out *out, const struct field *table, size_t n, const void *of);
void fields_get(
    struct wire_in *in, const struct field *table, size_t n, void *of);

/* As fields_put() and fields_get(), for a table that is an array. */
#define FIELDS_PUT(out, table, of)                                             \
	fields_put(out, table, sizeof(table) / sizeof((table)[0]), of)
#define FIELDS_GET(in, table, of)                                              \
	fields_get(in, table, sizeof(table) / sizeof((table)[0]), of)

/*
 * field_text() returns the value of a FIELD_TEXT member, and field_number()
 * that of any other kind.
 */
const char *field_text(const struct field *field, const void *of);
uint64_t field_number(const struct field *field, const void *of);

#endif
