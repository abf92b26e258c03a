/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/password.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "lib/why.h"
#include "tests/unit/check.h"

#define BYTES(text) text, sizeof(text) - 1

/* Returns "" for a refusal.  The pipe stays open if the first line has ended.
 */
static const char *
password_of(const char *bytes, size_t n)
{
	static char password[PASSWORD_MAX];
	bool has_end = memchr(bytes, '\n', n) != NULL;
	char path[32];
	struct why why;
	int ends[2];

	CHECK(IS_EQ(pipe(ends), 0) &&
	      IS_EQ(write(ends[1], bytes, n), (ssize_t)n));
	if (!has_end)
		close(ends[1]);
	snprintf(path, sizeof(path), "/dev/fd/%d", ends[0]);
	if (!password_read_file(path, password, &why))
		password[0] = '\0';
	close(ends[0]);
	if (has_end)
		close(ends[1]);
	return password;
}

static bool
gives(const char *bytes, size_t n, const char *password)
{
	return IS_STR(password_of(bytes, n), password);
}

static void
the_first_line_is_the_password(void)
{
	CHECK(gives(BYTES(" a b \nc\n"), " a b "));
	CHECK(gives(BYTES("ab\r\n"), "ab"));
	CHECK(gives(BYTES("ab"), "ab"));
	CHECK(gives(BYTES("ab\n\0\1"), "ab"));
	CHECK(gives(BYTES("\xc3\xdc\n"), "\xc3\xdc"));
	CHECK(gives(BYTES("\nab\n"), ""));
	CHECK(gives(BYTES(""), ""));
}

static void
the_encoding_is_no_part_of_it(void)
{
	CHECK(gives(BYTES("\xef\xbb\xbfxy\r\n"), "xy"));
	CHECK(gives(BYTES("\xff\xfex\0\x0a\x4ey\0\r\0\n\0"), "x上y"));
	CHECK(gives(BYTES("\xfe\xff\0x\0y"), "xy"));
	CHECK(gives(BYTES("x\0y\0\n\0"), "xy"));
	CHECK(gives(BYTES("\xef\xbb\xbf\n"), ""));
}

static void
half_a_password_is_refused(void)
{
	CHECK(gives(BYTES("\xff\xfex\0y"), ""));
	CHECK(gives(BYTES("xy\0z\n"), ""));
}

CHECK_CASES(the_first_line_is_the_password, the_encoding_is_no_part_of_it,
    half_a_password_is_refused)
