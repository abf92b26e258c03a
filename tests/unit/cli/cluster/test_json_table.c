/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/json_table.h"

#include <string.h>

#include "lib/json.h"
#include "lib/why.h"
#include "tests/unit/check.h"

struct item {
	const struct item *next;
	int64_t value;
};

struct inner {
	const char *text;
};

struct sample {
	int64_t number;
	struct {
		bool number;
	} has;
	const char *text;
	bool flag;
	struct inner inner;
	const struct item *list;
};

static const struct json_row item_rows[] = { JSON_ELEMENT_ROW(item, value) };
static const struct json_table item_table = JSON_TABLE(item, item_rows);
static const struct json_row inner_rows[] = { JSON_VALUE_ROW(inner, text) };
static const struct json_table inner_table = JSON_TABLE(inner, inner_rows);
static const struct json_row sample_rows[] = {
	JSON_HAS_ROW(sample, number),
	JSON_VALUE_ROW(sample, number),
	JSON_VALUE_ROW(sample, text),
	JSON_VALUE_ROW(sample, flag),
	JSON_OBJECT_ROW(sample, inner, inner),
	JSON_LIST_ROW(sample, list, item),
};
static const struct json_table sample_table = JSON_TABLE(sample, sample_rows);

static struct json_storage *storage;
static struct sample sample;
static struct why why;

static bool
reads(const char *text)
{
	json_table_free(storage);
	storage = json_table_parse(text, &sample_table, &sample, &why);
	return storage != NULL;
}

static void
every_kind_is_found_by_its_key(void)
{
	CHECK(
	    reads(" { \"number\" : 9223372036854775807, \"text\":\"x\","
		  " \"flag\":true, \"later\":[{}], \"inner\":{\"text\":\"y\"},"
		  " \"list\":[-1,2] }\n"));
	CHECK(sample.has.number && sample.flag);
	CHECK_EQ(sample.number, INT64_MAX);
	CHECK_STR(sample.text, "x");
	CHECK_STR(sample.inner.text, "y");
	CHECK(IS_EQ(sample.list->value, -1) &&
	      IS_EQ(sample.list->next->value, 2));
	CHECK(sample.list->next->next == NULL);
}

static void
a_missing_key_is_not_filled_from_the_parent(void)
{
	CHECK(reads("{\"text\":\"x\"}"));
	CHECK(!sample.has.number && !sample.flag && sample.list == NULL);
	CHECK_STR(sample.inner.text, "");
	CHECK(reads("[1,2]"));
	CHECK(sample.list == NULL);
}

static void
a_value_of_another_type_is_not_converted(void)
{
	CHECK(reads("{\"number\":\"12\",\"text\":12,\"flag\":\"false\","
		    "\"inner\":\"y\",\"list\":{\"a\":1}}"));
	CHECK(sample.has.number && !sample.flag && sample.list == NULL);
	CHECK_EQ(sample.number, 0);
	CHECK_STR(sample.text, "");
	CHECK_STR(sample.inner.text, "");
	CHECK(reads("{\"number\":null,\"list\":[null]}"));
	CHECK(sample.has.number && IS_EQ(sample.list->value, 0));
}

static void
a_text_that_is_cut_or_continued_is_refused(void)
{
	static const char *const texts[] = { "", "{", "{\"text\":\"a",
		"{\"number\":1", "{\"a\"}", "{\"a\":1,}", "[1,]", "[1 2]",
		"[1}", "{} {}", "{}\nwarning", "{}}", "/* a */{}", "nul",
		"\"\\x\"", "[\"\xc3\xa9\",]", "{}\xc3\xa9", "[\xc3\xa9]" };

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		CHECK(!reads(texts[i]));
		CHECK_HAS(why.text, "not JSON: ");
	}
	CHECK(!reads("{} x"));
	CHECK_HAS(why.text, " at byte 3");
	CHECK(!reads("null"));
	CHECK_STR(why.text, "the JSON text has no value");
}

static bool
reads_nested(size_t depth)
{
	char text[2 * JSON_TABLE_DEPTH_MAX + 3] = "";

	memset(text, '[', depth);
	memset(text + depth, ']', depth);
	return reads(text);
}

static void
depth_is_bounded(void)
{
	CHECK(reads_nested(JSON_TABLE_DEPTH_MAX));
	CHECK(!reads_nested(JSON_TABLE_DEPTH_MAX + 1));
	CHECK_HAS(why.text, "too deep");
}

static void
the_output_of_our_writer_is_read(void)
{
	char text[128];
	struct json json = json_begin(text, sizeof(text));

	json_open(&json, NULL, '{');
	json_text(&json, "text", "\"b\\\n\x01\xc3\xa9");
	json_close(&json, '}');
	CHECK(reads(text));
	CHECK_STR(sample.text, "\"b\\\n\x01\xc3\xa9");
}

/* A message of a server with another encoding may be part of a text. */
static void
bytes_that_are_not_utf8_are_kept(void)
{
	CHECK(reads("{\"text\":\"\xd6\xf7\xbb\xfa\"}"));
	CHECK_STR(sample.text, "\xd6\xf7\xbb\xfa");
}

CHECK_CASES(every_kind_is_found_by_its_key,
    a_missing_key_is_not_filled_from_the_parent,
    a_value_of_another_type_is_not_converted,
    a_text_that_is_cut_or_continued_is_refused, depth_is_bounded,
    the_output_of_our_writer_is_read, bytes_that_are_not_utf8_are_kept)
