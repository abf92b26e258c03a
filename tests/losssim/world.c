/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/losssim/world.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/promotion/decide_promotion.h"
#include "keeper/promotion/loss_limit.h"
#include "keeper/report.h"

/* Times are in steps. Each step has one commit of the primary at most. */
#define STEP_MS  500
#define STEPS    120
#define LEASE    8
#define WAIT     (LEASE + 2)
#define DELIVERY 2 /* the longest way of a report */
#define LIMIT    1000

enum { PRIMARY = 1, STANDBY = 2 };
enum majority { BOTH, NOBODY, PRIMARY_ALONE, STANDBY_ALONE };

struct world {
	unsigned seed;
	enum left_out left_out;
	uint32_t limit;
	int now;
	enum majority majority;
	bool lends; /* the quorum device votes for either node at any time */
	struct record record; /* the standby's */

	bool runs, answers, keeper_hangs, has_watchdog;
	bool is_free; /* a pause has freed it from lease and watchdog */
	int renewed;  /* its lease */
	int echoed;   /* the last renewal that the standby knows of */
	uint64_t term, end;
	uint64_t commits[STEPS]; /* end of that step's commit; 0: none */
	struct report observed, sent;
	int observed_at, due_at; /* due_at 0: no report is on its way */

	struct report standby;
	uint64_t shared; /* its WAL equals the primary's up to here */
	bool is_foreign;
	struct loss_watch watch;
};

static unsigned
pick(struct world *world, unsigned n)
{
	return (unsigned)rand_r(&world->seed) / 256 % n;
}

static bool
one_in(struct world *world, unsigned n)
{
	return pick(world, n) == 0;
}

static struct moment
moment_of(int step)
{
	return (struct moment){ (int64_t)step * STEP_MS };
}

static void
change_majority(struct world *world)
{
	world->majority = (enum majority)pick(world, 4);
	world->due_at = 0;
	if (world->majority != BOTH && world->majority != STANDBY_ALONE)
		return;
	/* Otherwise a third node remembers the lease, or an administrator has
	 * confirmed that the primary is off. */
	if (!world->lends && world->majority == STANDBY_ALONE) {
		if (one_in(world, 4))
			world->runs = false;
		else
			world->echoed = world->renewed;
	}
	world->record.view++;
	world->record.members[0] = STANDBY;
	world->record.members[1] = PRIMARY;
	world->record.nmembers = world->majority == BOTH ? 2 : 1;
}

/* The primary is restarted in place, and has lost WAL that only the standby
 * got. Those commits were not acknowledged. */
static void
diverge(struct world *world)
{
	world->shared = world->end;
	world->standby.term = world->term++;
	world->standby.lsn.bytes = world->end + 5000;
	world->is_foreign = true;
}

static void
replace_data(struct world *world)
{
	world->standby.incarnation.id++;
	world->standby.term = world->term;
	world->is_foreign = one_in(world, 2);
	world->shared = world->is_foreign ? 0 : 1 + world->end / 2;
	world->standby.lsn.bytes =
	    world->is_foreign ? world->end : world->shared;
}

static void
break_something(struct world *world)
{
	bool is_active =
	    world->majority == BOTH || world->majority == STANDBY_ALONE;

	if (one_in(world, world->majority == STANDBY_ALONE ? 40 : 8))
		change_majority(world);
	if (one_in(world, 20))
		world->answers = !world->answers || one_in(world, 2);
	if (one_in(world, 100))
		world->keeper_hangs = true;
	if (one_in(world, 200))
		world->runs = false;
	if (one_in(world, 100))
		memset(&world->watch, 0, sizeof(world->watch));
	if (one_in(world, 100))
		replace_data(world);
	if (one_in(world, 100) && world->standby.receiving &&
	    world->majority == BOTH && world->runs && !world->is_foreign)
		diverge(world);
	/* A pause ends without the primary if its node is gone. */
	if (is_active && one_in(world, world->record.paused ? 3 : 40))
		world->record.paused = !world->record.paused;
	if (world->majority == BOTH && !world->keeper_hangs)
		world->is_free = world->record.paused;
}

static void
keep_lease(struct world *world)
{
	if (!world->keeper_hangs &&
	    (world->majority == BOTH || world->majority == PRIMARY_ALONE))
		world->renewed = world->now;
	if (!world->keeper_hangs && world->majority == BOTH)
		world->echoed = world->now;
	if (world->now - world->renewed > LEASE && !world->is_free &&
	    (!world->keeper_hangs || world->has_watchdog))
		world->runs = false;
}

static void
commit_and_stream(struct world *world)
{
	struct report *standby = &world->standby;

	if (world->runs && !one_in(world, 4)) {
		world->end += one_in(world, 20) ? 3 * LIMIT : 100;
		world->commits[world->now] = world->end;
	}
	standby->receiving = world->runs && world->majority == BOTH &&
			     !world->is_foreign && !one_in(world, 3);
	if (!standby->receiving)
		return;
	world->shared += (world->end - world->shared) / (1 + pick(world, 3));
	standby->lsn.bytes = world->shared;
	standby->term = world->term;
}

static void
send_report(struct world *world)
{
	struct report *report = &world->sent;

	if (world->keeper_hangs)
		return;
	if (!world->runs || !world->answers || one_in(world, 3)) {
		world->observed.running = world->runs;
		world->observed.answered = world->runs && world->answers;
		world->observed.term = world->term;
		world->observed.lsn.bytes = world->end;
		world->observed_at = world->now;
	}
	if (world->majority != BOTH || world->due_at != 0)
		return;
	*report = world->observed;
	report->leased = true;
	report->watchdog = !world->has_watchdog ? WATCHDOG_SOFT
			   : world->is_free     ? WATCHDOG_RESTS
						: WATCHDOG_ARMED;
	if (world->limit != 0)
		report->lsn_age_ms =
		    1 + (uint32_t)(world->now - world->observed_at) * STEP_MS;
	if (world->left_out == THE_AGE)
		report->lsn_age_ms = 1;
	world->due_at = world->now + (int)pick(world, DELIVERY + 1);
}

static void
run_keeper(struct world *world)
{
	struct moment now = moment_of(world->now);
	struct record record = world->record;
	enum loss_view view = LOSS_VIEW_NONE;

	if (world->due_at == world->now) {
		loss_watch_on_report(&world->watch, &world->sent, now);
		world->due_at = 0;
	}
	loss_watch_on_report(&world->watch, &world->standby, now);
	if (world->left_out == THE_PAUSE)
		record.paused = false;
	if (world->majority == BOTH || world->majority == STANDBY_ALONE)
		view = world->lends && world->left_out != THE_VIEW
			   ? LOSS_VIEW_LENT
			   : LOSS_VIEW_ACTIVE;
	loss_watch_on_view(&world->watch, &record, view, now);
}

/* Changes the facts so that one condition always holds. */
static void
leave_out(const struct world *world, struct promotion_facts *facts)
{
	struct loss_facts *loss = &facts->loss;

	if (world->left_out == THE_LIMIT)
		facts->candidates[0].max_lag_bytes = UINT32_MAX;
	if (world->left_out == THE_LEASE)
		loss->is_ended = world->watch.view != 0;
	if (world->left_out == THE_WATCHDOG)
		loss->last.is_guarded = true;
	if (world->left_out == THE_TIME_LIMIT)
		loss->most_ms = INT64_MAX;
	if (world->left_out == THE_TERM)
		loss->last.position.term = world->standby.term;
	if (world->left_out == THE_TERM || world->left_out == THE_FOLLOWERS) {
		bool has_streamed = world->shared != 0;

		loss->last.nfollowers =
		    world->left_out == THE_FOLLOWERS || has_streamed;
		loss->last.followers[0] = report_data(&world->standby);
	}
}

static struct promotion_verdict
ask(const struct world *world)
{
	static struct promotion_facts facts;

	facts.record =
	    world->majority == BOTH || world->majority == STANDBY_ALONE
		? &world->record
		: NULL;
	facts.node = STANDBY;
	facts.ncandidates = 1;
	facts.candidates[0] = (struct candidate){
		.data = report_data(&world->standby),
		.refusing = true,
		.max_lag_bytes = world->limit,
		.position = { world->standby.term, world->standby.lsn },
	};
	loss_watch_facts(&world->watch, WAIT * STEP_MS,
	    moment_of(world->echoed + WAIT), moment_of(world->now),
	    &facts.loss);
	leave_out(world, &facts);
	return decide_promotion(&facts);
}

/* The commits that are lost beyond the stated bytes must lie within the stated
 * time, and both within the limits that the status names. */
static enum ending
judge(const struct world *world, const struct promotion_verdict *verdict)
{
	const struct loss *loss = &verdict->loss;
	int first = 0, last = 0;

	if (world->runs)
		return TWO_WRITERS;
	for (int i = 1; i <= world->now; i++) {
		if (world->commits[i] <= world->shared + loss->bytes)
			continue;
		if (first == 0)
			first = i;
		last = i;
	}
	if (verdict->limit != LOSS_ALLOWED || loss->bytes > world->limit ||
	    loss->unreported_ms > loss_watch_most_ms(WAIT * STEP_MS) ||
	    (last - first) * STEP_MS > loss->unreported_ms)
		return BEYOND_BOUND;
	return WITHIN_BOUND;
}

static void
begin(struct world *world)
{
	struct rule alone = { .owner = { PRIMARY, { 10 } } };

	(void)record_grant(&world->record, &alone, 0);
	world->record.view = 1;
	world->record.nmembers = 2;
	world->record.members[0] = STANDBY;
	world->record.members[1] = PRIMARY;
	world->runs = world->answers = true;
	world->has_watchdog = !one_in(world, 4);
	world->lends = one_in(world, 2);
	world->term = world->end = world->shared = 1;
	world->observed = (struct report){ .node = PRIMARY,
		.incarnation = alone.owner.incarnation,
		.running = true,
		.role = ROLE_PRIMARY };
	world->standby = (struct report){ .node = STANDBY,
		.incarnation = { 20 },
		.running = true,
		.answered = true,
		.role = ROLE_STANDBY,
		.term = 1,
		.lsn = { 1 } };
}

enum ending
world_walk(unsigned seed, bool has_limit, enum left_out left_out)
{
	static struct world world;

	world = (struct world){ .seed = seed * 2654435761u,
		.left_out = left_out,
		.limit = has_limit ? LIMIT : 0 };
	begin(&world);
	for (world.now = 1; world.now < STEPS; world.now++) {
		struct promotion_verdict verdict;

		break_something(&world);
		keep_lease(&world);
		commit_and_stream(&world);
		send_report(&world);
		run_keeper(&world);
		verdict = ask(&world);
		if (verdict.veto == PROMOTION_SAFE)
			return judge(&world, &verdict);
	}
	return NO_TAKEOVER;
}
