/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/strangers.h"

#include "lib/why.h"
#include "tests/unit/check.h"

/* Node 2 was replaced twice. Its first server had a release without rosters. */
static const struct roster roster = { .cluster = 7,
	.nseats = 1,
	.seats = { { 2, 22, false } },
	.nretired = 2,
	.retired = { { 2, 0, 100, true }, { 2, 21, 200, true } } };

static void
a_sender_is_known_by_its_installation_and_address(void)
{
	static const struct {
		/* Its flags: listed, at the address, same list, rival. */
		struct sender_facts facts;
		enum sender_kind sender;
		int64_t when_s;
	} rows[] = {
		{ { 2, 7, 22, 1, 1, 1, 0 }, SENDER_NODE, 0 },
		{ { 2, 7, 22, 1, 1, 0, 1 }, SENDER_NODE, 0 },
		{ { 2, 0, 23, 1, 1, 1, 0 }, SENDER_NODE, 0 }, /* reinstalled */
		{ { 2, 0, 0, 1, 1, 1, 0 }, SENDER_NODE, 0 },  /* downgraded */
		{ { 2, 7, 22, 1, 0, 1, 0 }, SENDER_COPY, 0 },
		{ { 2, 7, 23, 1, 0, 1, 0 }, SENDER_COPY, 0 },
		{ { 2, 7, 21, 1, 0, 1, 0 }, SENDER_REMOVED, 200 },
		{ { 2, 7, 21, 1, 1, 0, 0 }, SENDER_REMOVED, 200 },
		{ { 2, 7, 21, 1, 1, 1, 1 }, SENDER_REMOVED, 200 },
		{ { 2, 0, 0, 1, 0, 1, 0 }, SENDER_REMOVED, 100 },
		{ { 2, 7, 21, 1, 1, 1, 0 }, SENDER_NEWCOMER, 0 },
		{ { 2, 8, 80, 1, 1, 1, 0 }, SENDER_NEWCOMER, 0 },
		{ { 2, 8, 80, 1, 0, 1, 0 }, SENDER_FOREIGN, 0 },
		{ { 2, 8, 80, 1, 1, 0, 0 }, SENDER_FOREIGN, 0 },
		{ { 2, 8, 80, 1, 1, 1, 1 }, SENDER_FOREIGN, 0 },
		{ { 4, 8, 80, 0, 0, 0, 0 }, SENDER_FOREIGN, 0 },
		{ { 2, 8, 21, 1, 0, 0, 0 }, SENDER_REMOVED, 200 },
		{ { 4, 7, 40, 0, 0, 0, 0 }, SENDER_UNLISTED, 0 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		int64_t when_s = 0;

		CHECK_EQ(decide_sender(&roster, &rows[i].facts, &when_s),
		    rows[i].sender);
		CHECK_EQ(when_s, rows[i].when_s);
	}
}

static void
a_stranger_is_named_while_it_keeps_sending(void)
{
	static const struct config config = { .nnodes = 1,
		.nodes = { { .id = 2, .name = "n2" } } };
	static struct strangers strangers;
	const struct moment begun = { 1000000 };
	struct moment now = begun;
	struct ip address;
	struct why why;

	CHECK(ip_parse("10.0.0.9", &address));
	for (unsigned i = 0; i < 8; i++) {
		strangers_text(&strangers, &config, now, &why);
		CHECK_STR(why.text, "");
		now = moment_after(now, 1000);
		CHECK_EQ(
		    strangers_note(&strangers, &address, 2, SENDER_COPY, now),
		    i == 0);
	}
	strangers_text(&strangers, &config, now, &why);
	CHECK_STR(why.text,
	    "the server at 10.0.0.9 runs as n2, which has another address");
	CHECK(strangers_overlap(&strangers, &address, now, now));
	CHECK(!strangers_overlap(&strangers, &address, begun, now));
	strangers_text(&strangers, &config, moment_after(now, 4000), &why);
	CHECK_STR(why.text, "");
}

CHECK_CASES(a_sender_is_known_by_its_installation_and_address,
    a_stranger_is_named_while_it_keeps_sending)
