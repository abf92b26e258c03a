/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/data_loss.h"

#include "cli/cluster/status_lookup.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static const struct status_database *
database(const char *text)
{
	struct why why;

	return status_lookup_database(keeper_read(text), "", &why);
}

static bool
judges(const char *text, const char *node, enum data_loss loss,
    const char *sentence)
{
	struct why why = { "" };
	bool ok = data_loss_judge(database(text), node, &why) == loss &&
		  strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("%s\n", why.text);
	return ok;
}

/* n1 died with its node, n2 as well. */
static const char *
alone(void)
{
	return keeper_spoilt(
	    keeper_spoilt(keeper_says, "\"id\":1,\"presence\":\"heard\"",
		"\"id\":1,\"presence\":\"away\""),
	    "\"id\":2,\"presence\":\"heard\"",
	    "\"id\":2,\"presence\":\"away\"");
}

static void
whoever_may_be_promoted_needs_no_force(void)
{
	CHECK(judges(keeper_spoilt(keeper_says, "\"role\":\"Primary\"",
			 "\"role\":\"Standby\""),
	    "n2", DATA_LOSS_NONE, "n2 may be promoted, nothing would be lost"));
}

static void
what_stands_against_it_is_told(void)
{
	CHECK(judges(
	    alone(), "n3", DATA_LOSS_POSSIBLE, "n3 has older data than n2"));
}

static void
force_is_no_matter_for_who_cannot_be_promoted(void)
{
	CHECK(judges(keeper_says, "n9", DATA_LOSS_NOT_PROMOTABLE,
	    "the keepers know no node \"n9\""));
	CHECK(judges(alone(), "n2", DATA_LOSS_NOT_PROMOTABLE, "n2 is offline"));
	CHECK(judges(keeper_says, "n1", DATA_LOSS_NOT_PROMOTABLE,
	    "n1 is already the primary"));
	CHECK(judges(keeper_says, "n3", DATA_LOSS_NOT_PROMOTABLE,
	    "n1 is the primary and answers: use gaussha switchover, which "
	    "loses nothing"));

	CHECK(judges(
	    keeper_spoilt(alone(), "\"running\":true", "\"running\":false"),
	    "n3", DATA_LOSS_NOT_PROMOTABLE,
	    "the database of n3 does not answer"));
}

static void
whose_commits_may_be_missing_is_named_in_plain_words(void)
{
	struct why names;

	CHECK(data_loss_owners(database(alone()), &names));
	CHECK_STR(names.text, "n1");
	CHECK(!data_loss_owners(database(keeper_says), &names));
	CHECK_EQ(names.text[0], '\0');
}

static bool
prints(const char *text, const char *node, const char *expected)
{
	char shown[1024] = "";
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	data_loss_print(database(text), node, out);
	fclose(out);
	if (strcmp(shown, expected) != 0)
		printf("it prints:\n%s", shown);
	return strcmp(shown, expected) == 0;
}

static void
rules_and_longer_logs_are_listed(void)
{
	CHECK(prints(alone(), "n3",
	    "commits of n1 are on 1 of n2 (offline), n3\nthe last known WAL of n1 was 4096 bytes longer than that of n3\nthe last known WAL of n2 was 4096 bytes longer than that of n3\n"));
}

static void
a_later_term_counts_more_than_a_later_byte(void)
{
	CHECK(prints(keeper_spoilt(alone(), "\"term\":7,\"lsn\":\"0/4000\"",
			 "\"term\":6,\"lsn\":\"0/9000\""),
	    "n3",
	    "commits of n1 are on 1 of n2 (offline), n3\nthe last known WAL of n1 was of term 7, that of n3 is of term 6\nthe last known WAL of n2 was of term 7, that of n3 is of term 6\n"));
}

static void
a_primary_that_acknowledged_alone_is_named(void)
{
	CHECK(prints(keeper_spoilt(keeper_spoilt(keeper_spoilt(alone(),
						     "\"groups\":[{\"k\":1,",
						     "\"groups\":[],\"x\":[{"),
				       "\"0/5000\"", "\"\""),
			 "\"id\":1,\"presence\":\"away\"",
			 "\"id\":1,\"presence\":\"silent\""),
	    "n3", "commits may be only on n1 (not responding)\n"));
	(void)keeper_read(NULL);
}

CHECK_CASES(whose_commits_may_be_missing_is_named_in_plain_words,
    whoever_may_be_promoted_needs_no_force, what_stands_against_it_is_told,
    force_is_no_matter_for_who_cannot_be_promoted,
    rules_and_longer_logs_are_listed,
    a_later_term_counts_more_than_a_later_byte,
    a_primary_that_acknowledged_alone_is_named)
