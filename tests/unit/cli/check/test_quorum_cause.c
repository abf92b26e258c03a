/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/corosync_settings.h"

#include <string.h>

#include "tests/unit/check.h"

#define ENDS                                                                   \
	"Dec 18 18:00:28.566 error   [MAIN  ] Corosync Cluster Engine "        \
	"exiting "                                                             \
	"with status 8 at main.c:1445.\n"

static char words[128];

static bool
says(const char *output, const char *expected)
{
	return corosync_find_error(output, words, sizeof(words)) &&
	       IS_STR(words, expected);
}

static void
the_cause_is_told_and_not_the_end(void)
{
	CHECK(says("Dec 18 18:00:28.562 error   [MAIN  ] parse error in "
		   "config: crypto_cipher & crypto_hash are only valid for "
		   "the Knet transport.\n" ENDS,
	    "parse error in config: crypto_cipher & crypto_hash are only "
	    "valid for the Knet transport."));
}

static void
warnings_before_it_are_passed_over(void)
{
	CHECK(says("warning [MAIN  ] Please migrate config file to nodelist.\n"
		   "crit    [TOTEM ] no address\n" ENDS,
	    "no address"));
}

static void
what_is_no_line_of_its_log_counts_as_it_is(void)
{
	CHECK(says("parser error: /etc/corosync/corosync.conf:28: Line too "
		   "long\n" ENDS,
	    "parser error: /etc/corosync/corosync.conf:28: Line too long"));
}

static void
an_end_without_a_cause_is_none(void)
{
	CHECK(!corosync_find_error(ENDS, words, sizeof(words)));
	CHECK(!corosync_find_error("", words, sizeof(words)));
	CHECK(!corosync_find_error("\n\n", words, sizeof(words)));
}

CHECK_CASES(the_cause_is_told_and_not_the_end,
    warnings_before_it_are_passed_over,
    what_is_no_line_of_its_log_counts_as_it_is, an_end_without_a_cause_is_none)
