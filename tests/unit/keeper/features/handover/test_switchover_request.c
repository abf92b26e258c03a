/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/switchover_request.h"

#include "tests/unit/check.h"
#include "tests/unit/keeper/features/known_database.h"

static const char *
name(uint32_t node)
{
	static const char *const names[] = { "nobody", "n1", "n2", "n3" };

	return names[node];
}

/* From n1, by "1 of n2,n3", to n2. */
static struct promotion_facts
to_n2(void)
{
	know_database();
	return (struct promotion_facts){ .record = record,
		.node = 2,
		.ncandidates = 2,
		.candidates = {
		    { .data = { 2, { 20 } },
			.refusing = true,
			.position = { 5, { 100 } } },
		    { .data = { 3, { 30 } },
			.refusing = true,
			.position = { 5, { 100 } } },
		} };
}

static bool
refused(const struct promotion_facts *world, const char *phrase)
{
	struct why why = { "" };
	bool may = decide_switchover(database, world, true, name, now, &why);

	if (strstr(why.text, phrase) == NULL)
		printf("it says: %s\n", why.text);
	return !may && strstr(why.text, phrase) != NULL;
}

static void
a_standby_that_follows_closely_may(void)
{
	struct promotion_facts world = to_n2();

	CHECK(decide_switchover(database, &world, true, name, now, NULL));
}

static void
each_obstacle_is_named(void)
{
	struct promotion_facts world = to_n2();

	report_of(1)->survey.archive =
	    (struct wal_archive){ { WAL_ARCHIVE_FILE_BYTES }, 10, 300 };
	report_of(2)->survey.wal_files = 1;
	report_of(2)->lsn.bytes = 9 * WAL_ARCHIVE_FILE_BYTES;
	CHECK(
	    refused(&world, "n2 lacks WAL that the primary has not archived"));
	report_of(2)->db_state = DB_STATE_CATCHUP;
	CHECK(refused(&world, "n2 is still catching up"));
	report_of(1)->lsn.bytes = 999 * WAL_ARCHIVE_FILE_BYTES;
	CHECK(refused(&world, "n2 is too far behind the primary"));
	report_of(2)->receiving = false;
	CHECK(refused(&world, "n2 does not stream from the primary"));
	set_has_primary(false);
	CHECK(refused(&world, "there is no primary"));
	report_of(2)->answered = false;
	CHECK(refused(&world, "n2 does not answer"));
	report_of(3)->has_grant = true;
	CHECK(refused(&world, "another promotion is under way"));
	report_of(2)->role = ROLE_PRIMARY;
	CHECK(refused(&world, "n2 is already the primary"));
	peer_of(2)->has_report = false;
	CHECK(refused(&world, "n2 has no database of this name"));
}

static void
what_the_promotion_would_be_refused_for_is_said_before(void)
{
	struct promotion_facts world = to_n2();

	record->paused = true;
	CHECK(refused(&world, "promotions are paused"));
	record->paused = false;
	world.candidates[1].position.lsn.bytes = 101;
	CHECK(refused(&world, "n3 has newer data"));
}

static void
force_asks_no_rule_but_a_view_and_a_sound_database(void)
{
	struct promotion_facts world = to_n2();

	world.is_forced = true;
	set_has_primary(false);
	report_of(2)->receiving = false;
	world.candidates[1].position.lsn.bytes = 101;
	CHECK(decide_switchover(database, &world, true, name, now, NULL));
	world.candidates[0].building = true;
	CHECK(refused(&world, "it is being rebuilt"));
	world = to_n2();
	world.is_forced = true;
	world.record = NULL;
	CHECK(refused(&world, "the keepers have no majority"));
}

static void
clients_are_not_moved_to_a_worse_node(void)
{
	struct promotion_facts world = to_n2();

	report_of(2)->defect = (struct defect){ DEFECT_TLS, "no key" };
	CHECK(refused(&world, "n2 could not serve clients with TLS: no key"));
	report_of(1)->defect.kind = DEFECT_TLS;
	CHECK(decide_switchover(database, &world, true, name, now, NULL));
	report_of(2)->defect.kind = DEFECT_START;
	CHECK(decide_switchover(database, &world, true, name, now, NULL));
}

CHECK_CASES(clients_are_not_moved_to_a_worse_node,
    a_standby_that_follows_closely_may, each_obstacle_is_named,
    what_the_promotion_would_be_refused_for_is_said_before,
    force_asks_no_rule_but_a_view_and_a_sound_database)
