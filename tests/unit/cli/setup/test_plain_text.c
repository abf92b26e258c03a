/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plain_text.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

#define BYTES(text) text, sizeof(text) - 1

static bool
becomes(const char *bytes, size_t n, const char *wanted)
{
	struct why why = { "" };
	char text[64];

	return plain_text_of(bytes, n, text, sizeof(text), &why) &&
	       IS_STR(text, wanted);
}

static void
every_way_to_save_it_gives_the_same(void)
{
	CHECK(becomes(BYTES("a=\xe4\xb8\xad\n"), "a=中\n"));
	CHECK(becomes(BYTES("\xef\xbb\xbf"
			    "a=\xe4\xb8\xad\n"),
	    "a=中\n"));
	CHECK(becomes(BYTES("\xff\xfe"
			    "a\0=\0\x2d\x4e\r\0\n\0"),
	    "a=中\n"));
	CHECK(becomes(BYTES("\xfe\xff\0a\0=\x4e\x2d\0\n"), "a=中\n"));
	CHECK(becomes(BYTES("a\0=\0\x3d\xd8\x27\xdd"), "a=🔧"));
	CHECK(becomes(BYTES("\0a\0=\0\xe9"), "a=é"));
}

static void
every_line_ends_with_a_newline(void)
{
	CHECK(becomes(BYTES("a\r\nb\rc\n\r\nd"), "a\nb\nc\n\nd"));
	CHECK(becomes(BYTES("\xe4\xb8\x8d\r\xe4\xb8\x8d\n"), "不\n不\n"));
}

static void
other_bytes_stay_or_are_no_text(void)
{
	CHECK(becomes(BYTES("# \xca\xfd\n"), "# \xca\xfd\n"));
	CHECK(!becomes(BYTES("abc\0d"), "abc"));
	CHECK(!becomes(BYTES("\xff\xfe\x3d\xd8"), ""));
	CHECK(!becomes(BYTES("\xff\xfe"
			     "a"),
	    ""));
}

static void
what_does_not_fit_is_refused(void)
{
	struct why why = { "" };
	char text[4];

	CHECK(plain_text_of("abc", 3, text, sizeof(text), &why));
	CHECK(!plain_text_of("abcd", 4, text, sizeof(text), &why));
	CHECK_STR(why.text, "it is too long");
}

CHECK_CASES(every_way_to_save_it_gives_the_same, every_line_ends_with_a_newline,
    other_bytes_stay_or_are_no_text, what_does_not_fit_is_refused)
