/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/field.h"

#include "lib/wire.h"
#include "tests/unit/check.h"

struct sample {
	unsigned n;
	uint32_t numbers[2];
	bool has_block, first, second;
	uint32_t id;
};

static const struct field flags[] = {
	{ FIELD_IS_FLAG(struct sample, first) },
	{ FIELD_IS_FLAG(struct sample, second) },
	{ FIELD_END },
};

static const struct field block[] = {
	{ FIELD_IS_NUMBER(struct sample, id, 1), .is_required = true },
	{ FIELD_IS_BITS(flags, 1), .max = 3, .is_optional = true },
	{ FIELD_END },
};

static const struct field fields[] = {
	{ FIELD_IS_CONSTANT(7, 1) },
	{ FIELD_IS_LIST(struct sample, n, 1, numbers, field_u32) },
	{ FIELD_IS_BLOCK(block), FIELD_COUNT(struct sample, has_block),
	    .is_optional = true },
	{ FIELD_END },
};

static const struct field_format format = { FIELD_FORMAT(
    0, struct sample, fields) };
static struct sample got;
static unsigned char buf[32];

#define DECODES(text)                                                          \
	fields_decode_bytes(&format, text, sizeof(text) - 1, NULL, &got)

static size_t
encode(struct sample sample)
{
	return fields_encode(&format, buf, sizeof(buf), NULL, &sample);
}

static void
empty_optional_fields_are_left_out(void)
{
	CHECK(IS_EQ(encode((struct sample){ .id = 9 }), 2) &&
	      IS_MEM(buf, "\7\0", 2));
	CHECK(IS_EQ(encode((struct sample){ .has_block = true, .id = 9 }), 5) &&
	      IS_MEM(buf, "\7\0\1\0\11", 5));
	CHECK(IS_EQ(encode((struct sample){ 1, { 5 }, true, false, true, 9 }),
		  10) &&
	      IS_MEM(buf, "\7\1\5\0\0\0\2\0\11\2", 10));
}

static void
what_a_later_release_appends_is_skipped(void)
{
	CHECK(DECODES("\7\0") && !got.has_block);
	CHECK(DECODES("\7\0\3\0\11\2xyz"));
	CHECK(got.has_block && IS_EQ(got.id, 9) && !got.first && got.second);
}

static void
an_invalid_value_leaves_only_zeros(void)
{
	CHECK(!DECODES("\6\0"));
	CHECK(!DECODES("\7\3\1\0\0\0\2\0\0\0\3\0\0\0"));
	CHECK(!DECODES("\7\0\1\0\0"));
	CHECK(!DECODES("\7\1\5\0\0\0\2\0\11\4"));
	CHECK(IS_EQ(got.n, 0) && IS_EQ(got.numbers[0], 0) && IS_EQ(got.id, 0));
}

static void
a_value_that_does_not_fit_is_not_encoded(void)
{
	CHECK_EQ(encode((struct sample){ .n = 3 }), 0);
	CHECK_EQ(encode((struct sample){ .has_block = true, .id = 256 }), 0);
}

CHECK_CASES(empty_optional_fields_are_left_out,
    what_a_later_release_appends_is_skipped, an_invalid_value_leaves_only_zeros,
    a_value_that_does_not_fit_is_not_encoded)
