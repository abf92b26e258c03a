/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * field.h - a table that describes the members of a struct once: how each is
 * encoded, which values are valid, and its name in JSON.
 *
 * A table ends with { FIELD_END }, and its order is the order of the bytes. New
 * members go to the end of a packet or of a block, where other releases skip
 * them (wire.h).
 */
#ifndef LIB_FIELD_H
#define LIB_FIELD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct wire_in;
struct wire_out;
struct wire_packet;

enum field_kind {
	FIELD_NONE,     /* the end of a table */
	FIELD_FLAG,     /* bool */
	FIELD_NUMBER,   /* an integer of any size */
	FIELD_PERCENT,  /* int, -1 for unknown */
	FIELD_ENUM,     /* an enumerator; JSON shows its name */
	FIELD_TEXT,     /* an array of char */
	FIELD_POSITION, /* struct lsn */
	FIELD_BYTES,    /* a whole array of bytes */
	FIELD_CONSTANT, /* the number `max`, which has no member */
	FIELD_BITS,     /* the flags of `table` as one number, from bit 0 */
	FIELD_PART,     /* the fields of `table` */
	FIELD_BLOCK,    /* the same, after their length */
	FIELD_LIST,     /* a count, and `table` for that many elements */
	FIELD_CUSTOM,   /* what put() writes and get() reads */
	FIELD_CHECK,    /* no bytes: check() judges the fields before it */
};

struct field {
	/* Key in JSON; NULL if this table does not print the member. */
	const char *json;
	const char *name; /* of the member, for the reference page */
	enum field_kind kind;
	uint32_t offset, size; /* of the member; a list's size is per element */
	/*
	 * A list's count. A block with such a member is sent only if that is
	 * not 0, and sets it to 1 when it is received.
	 */
	uint32_t count_offset, count_size;
	/* Size of a number or count in a packet; 0: the count came earlier. */
	uint8_t nbytes;
	uint32_t max; /* highest valid value or count; 0: any */
	/* Replaces an enumerator above max, which a newer release has added. */
	uint8_t unknown;
	bool is_required; /* 0 or "" is invalid */
	/* The field is left out if it is all zeros and no other one follows. */
	bool is_optional;
	/* Of a block: from a missing or invalid field on, all read as zeros. */
	bool is_lenient;
	/* Of a part in a lenient block: all its fields are optional. */
	bool is_trimmed;
	const struct field *table;
	const char *(*text)(unsigned value); /* names a FIELD_ENUM's values */
	void (*put)(struct wire_out *out, const void *member);
	void (*get)(struct wire_in *in, void *member);
	bool (*check)(const void *of);
	/* If set, the field exists only if this is true of its struct. */
	bool (*applies)(const void *of);
};

#define FIELD_SIZE(type, member) sizeof(((type *)0)->member)
#define FIELD_AT(type, member)                                                 \
	.name = #member, .offset = offsetof(type, member),                     \
	.size = FIELD_SIZE(type, member)
#define FIELD_COUNT(type, member)                                              \
	.count_offset = offsetof(type, member),                                \
	.count_size = FIELD_SIZE(type, member)

/* A row is one of these in braces, after its JSON key and before options. */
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
#define FIELD_IS_BYTES(type, member) .kind = FIELD_BYTES, FIELD_AT(type, member)
#define FIELD_IS_CONSTANT(value, n)                                            \
	.kind = FIELD_CONSTANT, .nbytes = (n), .max = (value)
#define FIELD_IS_BITS(rows, n) .kind = FIELD_BITS, .nbytes = (n), .table = rows
#define FIELD_IS_PART(type, member, rows)                                      \
	.kind = FIELD_PART, .table = (rows), FIELD_AT(type, member)
#define FIELD_IS_LIST(type, count, n, array, rows)                             \
	.kind = FIELD_LIST, .nbytes = (n), .table = (rows), .name = #array,    \
	.offset = offsetof(type, array), .size = FIELD_SIZE(type, array[0]),   \
	.max = FIELD_SIZE(type, array) / FIELD_SIZE(type, array[0]),           \
	FIELD_COUNT(type, count)
#define FIELD_IS_CHECK(function) .kind = FIELD_CHECK, .check = (function)
#define FIELD_END                .kind = FIELD_NONE
/* These describe the table's own struct, unless FIELD_AT() follows. */
#define FIELD_IS_GROUP(rows) .kind = FIELD_PART, .table = (rows)
#define FIELD_IS_BLOCK(rows) .kind = FIELD_BLOCK, .table = (rows)
#define FIELD_IS_CUSTOM(writer, reader)                                        \
	.kind = FIELD_CUSTOM, .put = (writer), .get = (reader)

/* Tables for a plain uint8_t and uint32_t, such as the elements of a list. */
extern const struct field field_u8[], field_u32[];

/*
 * These encode and decode the struct `of`. Invalid data clears in->ok. Members
 * that the data lacks are not changed.
 */
void fields_put(
    struct wire_out *out, const struct field *table, const void *of);
void fields_get(struct wire_in *in, const struct field *table, void *of);

/* A whole packet or file. */
struct field_format {
	const char *type; /* of its struct, for the reference page */
	size_t size;
	unsigned kind; /* in the header (wire.h); 0: there is no header */
	/* If set, the kind is the struct's first member, from `kind` to this.
	 */
	unsigned last_kind;
	const struct field *fields;
	/* Fields that follow if they apply; `step` is then added to the kind.
	 */
	struct {
		unsigned step;
		bool (*applies)(const void *of);
		const struct field *fields;
	} longer;
};

/* The arguments after the type are the table and any options. */
#define FIELD_FORMAT(number, of, ...)                                          \
	.type = #of, .size = sizeof(of), .kind = (number), .fields = __VA_ARGS__

/* Returns the format, and aborts unless its struct has this size. */
const struct field_format *fields_expect(
    const struct field_format *format, size_t size);

bool fields_have_kind(const struct field_format *format, unsigned kind);

/*
 * Returns the number of bytes, or 0 if they do not fit. `database` is NULL if
 * they concern none.
 */
size_t fields_encode(const struct field_format *format, unsigned char *buf,
    size_t size, const char *database, const void *of);

/*
 * These return false and zero the struct if the data is invalid or of another
 * kind. The second also refuses a header that names another database.
 */
bool fields_decode(const struct field_format *format,
    const struct wire_packet *packet, void *ret_of);
bool fields_decode_bytes(const struct field_format *format, const void *bytes,
    size_t nbytes, const char *database, void *ret_of);

/*
 * field_text() returns the value of a FIELD_TEXT member, and field_number()
 * that of a numeric one.
 */
const char *field_text(const struct field *field, const void *of);
uint64_t field_number(const struct field *field, const void *of);

#endif
