/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/cluster/chaos/client/load.h"

#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

static bool
begins(const char *text, const char *with)
{
	return IS_STRN(text, with, strlen(with));
}

static void
every_row_has_its_number_in_the_statement(void)
{
	struct load load;
	struct load_op op;

	load_init(&load, LOAD_ROWS, 7);
	for (unsigned i = 1; i <= 200; i++) {
		char number[32];

		load_next(&load, &op);
		snprintf(number, sizeof(number), "(7, %u", i);
		CHECK_EQ(load.seq, i);
		CHECK_HAS(op.statement, number);
		CHECK(begins(op.words, "append") ||
		      begins(op.words, "transfer "));
	}
}

static void
a_transfer_has_two_ends(void)
{
	struct load load;
	struct load_op op;
	unsigned from, to, amount;

	load_init(&load, LOAD_ROWS, 3);
	for (unsigned i = 0; i < 2000; i++) {
		load_next(&load, &op);
		if (sscanf(op.words, "transfer %u %u %u", &from, &to,
			&amount) != 3)
			continue;
		CHECK(IS_NE(from, to) && IS_GE(from, 1) && IS_GE(to, 1));
		CHECK(IS_LE(from, LOAD_ACCOUNTS) && IS_LE(to, LOAD_ACCOUNTS));
	}
}

/* Draws operations until one of that kind comes. */
static struct load_op
next_of(struct load *load, const char *kind)
{
	struct load_op op;

	do
		load_next(load, &op);
	while (!begins(op.words, kind));
	return op;
}

static void
a_swap_takes_the_value_that_was_last_seen(void)
{
	struct load_op op;
	struct load load;

	load_init(&load, LOAD_REGISTERS, 2);
	for (unsigned i = 0; i < LOAD_KEYS * 20; i++) {
		op = next_of(&load, "read");
		load_learn(&load, &op, "seen");
	}
	op = next_of(&load, "cas");
	CHECK_HAS(op.words, " seen 2.");
	CHECK_HAS(op.statement, "value = 'seen'");
}

static void
a_refused_swap_teaches_nothing_and_a_done_one_its_value(void)
{
	struct load_op op;
	struct load load;

	load_init(&load, LOAD_REGISTERS, 2);
	op = next_of(&load, "cas");
	load_learn(&load, &op, "0");
	CHECK_STR(load.known[load.key], "0");
	op = next_of(&load, "cas");
	load_learn(&load, &op, "1");
	CHECK(begins(load.known[load.key], "2."));
	op = next_of(&load, "write");
	load_learn(&load, &op, "-");
	CHECK_STR(load.known[load.key], strrchr(op.words, ' ') + 1);
}

static void
a_final_scan_says_that_it_is_final(void)
{
	struct load_op op;
	struct load load;

	load_init(&load, LOAD_SCAN, 1);
	load_next(&load, &op);
	CHECK_STR(op.words, "scan");
	load.is_final = true;
	load_next(&load, &op);
	CHECK_STR(op.words, "scan final");
}

static void
only_its_kinds_are_known(void)
{
	enum load_kind kind;

	CHECK(load_kind_parse("watch", &kind) && IS_EQ(kind, LOAD_WATCH));
	CHECK(load_kind_parse("rows", &kind) && IS_EQ(kind, LOAD_ROWS));
	CHECK(!load_kind_parse("final", &kind));
	CHECK(!load_kind_parse("", &kind));
}

CHECK_CASES(every_row_has_its_number_in_the_statement, a_transfer_has_two_ends,
    a_swap_takes_the_value_that_was_last_seen,
    a_refused_swap_teaches_nothing_and_a_done_one_its_value,
    a_final_scan_says_that_it_is_final, only_its_kinds_are_known)
