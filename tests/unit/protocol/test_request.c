/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/request.h"

#include <string.h>

#include "tests/unit/check.h"

#define TAG_LIMIT ((enum request_tag)1001)
#define TAG_NAME  ((enum request_tag)1002)

static struct request request;

static void
a_request_without_tags_is_that_of_earlier_releases(void)
{
	uint32_t limit = 1;

	CHECK_EQ(
	    request_used_size(&request), offsetof(struct request, extension));
	CHECK(!request_read_extension(
	    &request, TAG_LIMIT, &limit, sizeof(limit)));
	CHECK_EQ(limit, 0);
}

static void
a_value_is_found_behind_an_unknown_one(void)
{
	static struct request received;
	uint32_t limit = 77;
	char name[8] = "1234567";

	CHECK(request_extend(&request, TAG_NAME, "n1", 2));
	CHECK(request_extend(&request, TAG_LIMIT, &limit, sizeof(limit)));
	memcpy(&received, &request, request_used_size(&request));
	limit = 0;
	CHECK(request_read_extension(
	    &received, TAG_LIMIT, &limit, sizeof(limit)));
	CHECK_EQ(limit, 77);
	CHECK(request_read_extension(
	    &received, TAG_NAME, name, sizeof(name) - 1));
	CHECK_STR(name, "n1");
}

static void
no_value_reaches_beyond_the_extension(void)
{
	static char large[REQUEST_EXTENSION_MAX];
	const uint16_t oversized[] = { TAG_NAME, REQUEST_EXTENSION_MAX - 3 };

	CHECK(!request_extend(&request, TAG_NAME, large, sizeof(large) - 3));
	CHECK(request_extend(&request, TAG_NAME, large, sizeof(large) - 4));
	CHECK(!request_extend(&request, TAG_LIMIT, "", 0));
	CHECK_EQ(request_used_size(&request), sizeof(request));
	memcpy(request.extension, oversized, sizeof(oversized));
	CHECK(
	    !request_read_extension(&request, TAG_NAME, large, sizeof(large)));
}

/* Programs of two releases exchange these bytes during a package's upgrade. */
static void
a_value_follows_its_tag_and_its_size_without_padding(void)
{
	const struct __attribute__((packed)) {
		uint16_t tag, size;
		char name[3];
		uint16_t next_tag, next_size;
		uint32_t limit;
	} sent = { TAG_NAME, 3, { 'n', '1', '0' }, TAG_LIMIT, 4, 77 };
	const uint32_t limit = 77;

	CHECK(request_extend(&request, TAG_NAME, "n10", 3));
	CHECK(request_extend(&request, TAG_LIMIT, &limit, sizeof(limit)));
	CHECK_EQ(request_used_size(&request),
	    offsetof(struct request, extension) + sizeof(sent));
	CHECK(IS_MEM(request.extension, &sent, sizeof(sent)));
}

CHECK_CASES(a_request_without_tags_is_that_of_earlier_releases,
    a_value_follows_its_tag_and_its_size_without_padding,
    a_value_is_found_behind_an_unknown_one,
    no_value_reaches_beyond_the_extension)
