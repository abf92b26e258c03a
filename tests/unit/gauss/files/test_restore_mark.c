/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/restore_files.h"

#include <string.h>

#include "tests/unit/check.h"

static struct restore_mark mark;

static void
a_mark_has_time_term_and_origin(void)
{
	CHECK(restore_mark_parse("1800000000 7 n2:/data/my db\n", &mark));
	CHECK(IS_EQ(mark.time_s, 1800000000) && IS_EQ(mark.term, 7));
	CHECK_STR(mark.origin, "n2:/data/my db");
}

static void
any_other_text_is_no_restore(void)
{
	static const char *const texts[] = { "", "5", "5 7\n", "5 7 n2:/a",
		"-5 7 n2:/a\n", "4294967296 7 n2:/a\n",
		"5 99999999999999999999 n2:/a\n", "5 7 n2:/a\nmore\n" };

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		mark.time_s = 1;
		CHECK(!restore_mark_parse(texts[i], &mark) &&
		      IS_EQ(mark.time_s, 0));
	}
}

CHECK_CASES(a_mark_has_time_term_and_origin, any_other_text_is_no_restore)
