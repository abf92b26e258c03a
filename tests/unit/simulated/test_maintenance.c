/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The record's pause follows the keepers' snapshots of Pacemaker. */
#include <string.h>

#include "keeper/core/record/pause.h"
#include "tests/unit/simulated/script.h"

#define ALL ((1u << 3) - 1)

static bool
is_paused(void)
{
	const struct record *record = script_record(cast.primary);

	return record != NULL && pause_is_ordered(record, PAUSE_BY_MAINTENANCE);
}

static void
set_maintenance(bool is_on, unsigned told)
{
	world.is_in_maintenance = is_on;
	pacemaker_announce_change(told);
}

/* The first node would withdraw a pause at once. */
static void
pause_unannounced_to_the_first_node(void)
{
	CHECK(STAYS(!is_paused(), 12000));
	set_maintenance(true, ALL & ~world.nodes[0].bit);
	CHECK(AWAIT(is_paused()));
	CHECK(STAYS(is_paused(), 15000));
	set_maintenance(false, ALL);
	CHECK(!STAYS(is_paused(), 1000));
}

static void
a_snapshot_from_before_the_pause_does_not_end_it(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, pause_unannounced_to_the_first_node);
}

static void
fail_the_tools_during_a_pause(void)
{
	struct node *first = &world.nodes[0];

	CHECK(STAYS(!is_paused(), 12000));
	first->resource.has_failing_tools = true;
	set_maintenance(true, ALL);
	CHECK(AWAIT(is_paused()));
	CHECK(STAYS(is_paused(), 15000));

	first->resource.has_failing_tools = false;
	CHECK(AWAIT(snapshot_latest_status(&first->keeper) != NULL));
	first->resource.has_failing_tools = true;
	set_maintenance(false, ALL);
	CHECK(AWAIT(!is_paused()));
	CHECK(STAYS(!is_paused(), 15000));
}

static void
a_node_that_cannot_read_pacemaker_neither_ends_nor_orders_a_pause(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, fail_the_tools_during_a_pause);
}

static void
change_continuously(void)
{
	CHECK(STAYS(!is_paused(), 12000));
	for (int ms = 0; ms < 1000; ms += STEP_MS) {
		set_maintenance(true, ALL);
		world_pass(STEP_MS);
	}
	CHECK(is_paused());
	set_maintenance(false, ALL);
	CHECK(AWAIT(!is_paused()));
}

static void
a_series_of_changes_does_not_delay_the_pause(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, change_continuously);
}

static bool
are_promotions_paused(void)
{
	return view_last_record(&cast.standbys[0]->keeper.databases.all[0].view)
	    ->paused;
}

/* The scheduler rests, so that only the keepers act. Returns the time from the
 * return of the primary's node until promotions are allowed. */
static int64_t
return_before_pacemaker(int64_t joins_in_ms)
{
	struct node *primary = cast.primary;
	int64_t returned_at;

	set_maintenance(true, ALL);
	CHECK(AWAIT(is_paused() && pause_frees_leases(script_record(primary))));
	world.unscheduled = ALL;
	primary->side = 1;
	CHECK(AWAIT(script_have_view(ALL & ~primary->bit)));
	set_maintenance(false, ALL);
	world_pass(3000);
	primary->side = 0;
	returned_at = world.now;
	primary->resource.joins_at = world.now + joins_in_ms;
	CHECK(AWAIT(!are_promotions_paused()));
	CHECK(script_primary_lives());
	world.unscheduled = 0;
	return world.now - returned_at;
}

static void
join_late(void)
{
	int64_t ms = return_before_pacemaker(10000);

	CHECK(ms >= 10000 && ms < 12000);
}

static void
join_too_late(void)
{
	int64_t ms = return_before_pacemaker(50000);

	CHECK(ms >= MAINTENANCE_JOIN_MS && ms < 40000);
}

static void
a_pause_ends_when_the_pacemaker_of_the_primary_is_back_or_overdue(void)
{
	struct sim_config config = script_unfenced_config();

	script_run(&config, join_late);
	script_run(&config, join_too_late);
}

static bool
has_property(const struct keeper *keeper, const char *value)
{
	const char *found = snapshot_property(keeper, "gaussha-a");

	return found != NULL && strcmp(found, value) == 0;
}

static void
change_a_property(void)
{
	const struct keeper *keeper = &cast.primary->keeper;

	CHECK(AWAIT(snapshot_current_cib(keeper, MOMENT_UNSET) != NULL));
	CHECK(has_property(keeper, ""));
	memcpy(world.properties, "gaussha-a\0one", 14);
	pacemaker_announce_change(ALL);
	CHECK(!STAYS(has_property(keeper, ""), 1000));
	CHECK(has_property(keeper, "one"));

	cast.primary->resource.has_failing_tools = true;
	pacemaker_announce_change(ALL);
	world_pass(STEP_MS);
	CHECK(STAYS(snapshot_current_cib(keeper, MOMENT_UNSET) == NULL &&
			has_property(keeper, "one"),
	    15000));
	cast.primary->resource.has_failing_tools = false;
	CHECK(AWAIT(snapshot_current_cib(keeper, MOMENT_UNSET) != NULL));
}

static void
after_a_change_the_old_cib_is_shown_but_proves_nothing(void)
{
	struct sim_config config = world_usual_config();

	script_run(&config, change_a_property);
}

CHECK_CASES(a_snapshot_from_before_the_pause_does_not_end_it,
    a_node_that_cannot_read_pacemaker_neither_ends_nor_orders_a_pause,
    a_series_of_changes_does_not_delay_the_pause,
    a_pause_ends_when_the_pacemaker_of_the_primary_is_back_or_overdue,
    after_a_change_the_old_cib_is_shown_but_proves_nothing)
