/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/simulators/regionsim/world.h"

#include <string.h>

#include "keeper/core/promotion/decide_promotion.h"

#define STEPS    400
#define ROWS_MAX 62

/* WAL: a set of rows, each of which is a bit, and the term of the last one. */
struct wal {
	uint64_t rows, term;
};

struct notice {
	bool is_valid, has_head, is_taking_over, is_unconfirmed;
	unsigned nboots; /* of its sender */
	struct region region;
	struct position head;
};

struct site {
	bool is_up, is_confirmed, writes, is_leaving, is_forced;
	bool is_declared_lost; /* in the turn in which it leads */
	bool was_replaced_when_down;
	bool is_doomed;    /* the other region began a takeover before this one
			      booted */
	bool is_cut;       /* from the other one */
	bool is_stalled;   /* it has long had no primary */
	bool is_overtaken; /* and has heard that the other region serves */
	uint64_t offered_turn;
	unsigned nboots;
	unsigned began; /* counts the takeovers and switches of both regions */
	struct record record;
	struct wal wal, cascade, absent;
	struct notice on_its_way, heard;
};

static struct {
	enum left_out left_out;
	uint64_t random;
	struct site sites[2];
	unsigned calm; /* one of so many faults happens */
	bool has_false_turns;
	unsigned nrows, nbegun;
	uint64_t kept; /* rows in copies */
	enum ending ending;
	struct tally *tally;
} world;

static const struct rule rule = { .owner = { 1, { 1 } } };

static unsigned
draw(unsigned n)
{
	world.random =
	    world.random * 6364136223846793005u + 1442695040888963407u;
	return (unsigned)(world.random >> 33) % n;
}

static void
find(enum ending ending)
{
	if (world.ending == SOUND)
		world.ending = ending;
}

static struct site *
other_of(const struct site *site)
{
	return &world.sites[site == world.sites];
}

static struct region
region(const struct site *site)
{
	return region_of(&site->record);
}

static struct position
end_of(const struct wal *wal)
{
	return (struct position){ wal->term,
		{ 1 + (uint64_t)__builtin_popcountll(wal->rows) } };
}

static bool
is_prefix(const struct wal *a, const struct wal *b)
{
	return (a->rows & ~b->rows) == 0 && a->term <= b->term;
}

static struct region_facts
facts_of(const struct site *site)
{
	return (struct region_facts){
		.side = site != world.sites,
		.own = region(site),
		.is_confirmed = site->is_confirmed,
		.has_primary = site->writes,
		.is_stalled = site->is_stalled,
		.is_reporting = site->heard.is_valid,
		.is_since_return = true,
		.other = site->heard.region,
		.other_is_taking_over = site->heard.is_taking_over,
		.other_is_unconfirmed = site->heard.is_unconfirmed,
		.has_head = site->heard.has_head,
		.head = site->heard.head,
	};
}

static void
end_takeover(struct site *site)
{
	site->is_forced = other_of(site)->is_doomed = false;
}

static void
follow(struct site *site, const struct region *next)
{
	if (next->stance != region(site).stance)
		end_takeover(site);
	region_follow(&site->record, next);
	site->writes &=
	    world.left_out == THE_STOP && next->offer_lsn.bytes != 0;
	site->is_confirmed = site->is_leaving = site->is_overtaken = false;
	site->was_replaced_when_down = false;
	/* It has learned of the takeover. */
	if (next->turn >= region(other_of(site)).turn)
		site->is_declared_lost = false;
}

/* Events of machines and of the link. */

static void
lose_power(struct site *site)
{
	site->is_up = site->is_confirmed = site->writes = false;
	site->is_leaving = site->is_stalled = site->is_overtaken = false;
	site->offered_turn = 0;
	end_takeover(site);
	site->on_its_way.is_valid = site->heard.is_valid = false;
}

/* By the order of events, which the turns do not show if two takeovers have not
 * heard of each other. */
static bool
is_replaced(const struct site *site)
{
	const struct site *other = other_of(site);

	return region(other).stance == REGION_LEADS
		   ? other->began > site->began
		   : region(other).turn > region(site).turn;
}

static void
boot(struct site *site)
{
	if (site->is_up)
		return;
	site->is_up = true;
	site->nboots++;
	site->was_replaced_when_down = is_replaced(site);
	site->is_doomed = other_of(site)->is_forced;
}

static void
cut(struct site *site)
{
	site->is_cut = true;
}

static void
heal(struct site *site)
{
	site->is_cut = false;
}

static void
forget(struct site *site)
{
	site->heard.is_valid = false;
}

static void
lose_leader(struct site *site)
{
	/* A region that has led has its commits on several nodes. */
	if (region(site).stance == REGION_FOLLOWS &&
	    region(site).offer_lsn.bytes == 0 && !site->writes &&
	    is_prefix(&site->wal, &other_of(site)->wal))
		site->wal = site->cascade;
}

static void
feed_cascade(struct site *site)
{
	site->cascade = site->wal;
}

static void
stall(struct site *site)
{
	site->is_stalled = !site->writes;
}

/* The absent node comes back, gets the region's WAL, and leaves again. */
static void
visit(struct site *site)
{
	struct region own = region(site);
	const struct site *source = site->writes ? site : other_of(site);
	uint64_t term = site->absent.term;
	bool is_kept = world.left_out == THE_HANDOVER
			   ? term / REGION_TERMS + 3 <= own.turn
			   : !decide_region_has_inherited(
				 term, own.turn, site->offered_turn);

	if (!site->writes && (own.stance != REGION_FOLLOWS || !source->writes ||
				 own.turn != region(source).turn ||
				 site->wal.term != source->wal.term))
		return;
	if ((site->absent.rows & ~source->wal.rows) != 0 && !is_kept)
		find(ROW_DESTROYED);
	site->absent = site->wal;
}

static void
commit(struct site *site)
{
	if (!site->writes || world.nrows == ROWS_MAX)
		return;
	site->wal.rows |= UINT64_C(1) << world.nrows++;
	feed_cascade(site);
}

/* Events of the keepers. */

static void
read_notice(struct site *site)
{
	const struct site *other = other_of(site);
	bool leads = region(other).stance == REGION_LEADS;

	if (site->is_cut || !other->is_up)
		return;
	site->on_its_way = (struct notice){ true,
		leads ? other->writes : is_prefix(&other->wal, &site->wal),
		other->is_forced, leads && !other->is_confirmed, other->nboots,
		region(other), end_of(&other->wal) };
	if (world.has_false_turns && draw(8) == 0)
		site->on_its_way.region.turn = REGION_TURN_MAX;
}

static void
confirm(struct site *site, struct region_facts facts)
{
	site->is_overtaken |= site->is_stalled &&
			      decide_region_is_contested(&facts) &&
			      facts.has_head;
	site->is_confirmed |= decide_region_confirms(&facts);
	site->is_confirmed &= !decide_region_doubts(&facts);
}

static void
receive_notice(struct site *site)
{
	struct region_facts facts;
	struct region next;

	if (site->on_its_way.is_valid)
		site->heard = site->on_its_way;
	site->on_its_way.is_valid = false;
	facts = facts_of(site);
	confirm(site, facts);
	if (decide_region_offered_turn(&facts) != 0)
		site->offered_turn = decide_region_offered_turn(&facts);
	next = decide_region_next(&facts);
	if (next.stance == REGION_LEADS)
		return;
	if (site->writes && facts.other.stance == REGION_LEADS &&
	    !facts.has_head)
		find(SERVICE_TAKEN);
	follow(site, &next);
	/* Both regions were running, and this one has given way. */
	if (facts.own.stance == REGION_LEADS &&
	    site->heard.nboots != other_of(site)->nboots)
		other_of(site)->was_replaced_when_down = false;
}

static void
stream(struct site *site)
{
	const struct site *other = other_of(site);
	struct region own = region(site);

	if (own.stance == REGION_LEADS || own.stance == REGION_HELD ||
	    site->is_cut || !other->writes)
		return;
	if (!is_prefix(&site->wal, &other->wal)) {
		/* A rebuild. */
		if (!site->heard.is_valid || !site->heard.has_head ||
		    site->heard.region.stance != REGION_LEADS ||
		    site->heard.region.turn < own.turn ||
		    site->heard.region.turn != region(other).turn)
			return;
		if (own.stance == REGION_RETURNS) {
			world.kept |= site->wal.rows;
			world.tally->ncopies++;
		}
		site->cascade = other->wal;
	}
	site->wal = other->wal;
	if (own.stance == REGION_RETURNS) {
		own.stance = REGION_FOLLOWS;
		follow(site, &own);
	}
}

static void
offer(struct site *site)
{
	struct region_facts facts = facts_of(site);
	struct position end = end_of(&site->wal);
	struct region next;

	if (!site->is_leaving)
		return;
	site->writes &= world.left_out == THE_STOP;
	if (world.left_out == THE_SAME_TURN)
		facts.other.turn = facts.own.turn;
	next = decide_region_offer(&facts, &end);
	if (next.stance != REGION_LEADS)
		follow(site, &next);
	else if (draw(8) == 0)
		site->is_leaving = false;
}

static uint64_t
forced_turn(const struct site *site)
{
	struct region_facts facts = facts_of(site);

	return decide_region_forced_turn(&facts, site->wal.term) -
	       (world.left_out == THE_SKIP ? 2 : 0);
}

static void
declare_lost(struct site *site, const struct member *data)
{
	region_lead(&site->record, forced_turn(site), data);
	site->began = ++world.nbegun;
	site->is_confirmed = true;
	site->is_stalled = site->is_overtaken = false;
	site->was_replaced_when_down = site->is_doomed = false;
	other_of(site)->is_declared_lost = true;
	world.tally->ntakeovers++;
}

static struct promotion_facts
candidacy(const struct site *site, const struct member *data)
{
	struct region_facts facts = facts_of(site);
	struct promotion_facts promotion = {
		.record = &site->record,
		.node = data->node,
		.ncandidates = 1,
		.candidates = { { .data = *data,
		    .refusing = true,
		    .position = end_of(&site->wal) } },
		.ndatabases = 1,
		.is_forced = site->is_forced,
		.offer = { facts.other.offer_term, facts.other.offer_lsn },
	};

	promotion.gate = decide_region_gate(&facts);
	if (world.left_out == THE_LATER_WAL &&
	    site->wal.term > promotion.offer.term)
		promotion.offer.term = site->wal.term;
	return promotion;
}

static void
grant(struct site *site)
{
	(void)record_grant(&site->record, &rule, site->wal.term);
	record_keep_last_rule(&site->record);
	site->wal.term = site->record.term;
	feed_cascade(site);
	site->writes = true;
	site->is_stalled = site->is_overtaken = false;
}

static void
promote(struct site *site)
{
	struct promotion_facts facts = candidacy(site, &rule.owner);
	struct site *other = other_of(site);

	if (site->writes || site->is_leaving ||
	    decide_promotion(&facts).veto != PROMOTION_SAFE)
		return;
	if (region(site).stance == REGION_LEADS) {
		if (site->was_replaced_when_down || site->is_doomed)
			find(BLIND_RETURN);
		if (site->is_overtaken && other->writes &&
		    region(other).turn < region(site).turn)
			find(SERVICE_TAKEN);
	} else if (site->is_forced) {
		declare_lost(site, &rule.owner);
		other->was_replaced_when_down |= other->is_doomed;
	} else {
		region_lead(
		    &site->record, site->heard.region.turn, &rule.owner);
		site->began = ++world.nbegun;
		site->is_confirmed = true;
		site->was_replaced_when_down = site->is_doomed = false;
		world.tally->nswitches++;
		if (!site->is_declared_lost &&
		    region(other).offer_lsn.bytes != 0 &&
		    !is_prefix(&other->wal, &site->wal))
			find(SWITCH_LOSES);
	}
	grant(site);
	end_takeover(site);
}

static void
renew(struct site *site)
{
	struct region_facts facts = facts_of(site);

	if (!decide_region_renews(&facts))
		return;
	declare_lost(site, NULL);
	grant(site);
}

static void
crash_primary(struct site *site)
{
	site->writes = false;
}

/* Commands. */

static void
type_switch(struct site *site)
{
	struct region_facts facts = facts_of(site);

	if (world.left_out == THE_SAME_TURN)
		facts.other.turn = facts.own.turn;
	site->is_leaving |= decide_region_switch(&facts) == NULL;
}

static void
type_takeover(struct site *site)
{
	struct region_facts facts = facts_of(site);

	if (decide_region_takeover(&facts) != NULL)
		return;
	if (facts.own.stance == REGION_LEADS)
		declare_lost(site, NULL);
	else
		site->is_forced = true;
}

static void
type_follow(struct site *site)
{
	struct region_facts facts = facts_of(site);
	struct region next = { .stance = REGION_RETURNS,
		.turn = facts.other.turn };

	if (decide_region_follow(&facts) == NULL)
		follow(site, &next);
}

static const struct {
	void (*happen)(struct site *site);
	unsigned weight;
	bool is_fault;
} events[] = {
	{ lose_power, 1, true },
	{ boot, 6, false },
	{ cut, 2, true },
	{ heal, 3, false },
	{ forget, 2, false },
	{ lose_leader, 3, false },
	{ feed_cascade, 2, false },
	{ visit, 1, false },
	{ stall, 1, false },
	{ renew, 4, false },
	{ commit, 5, false },
	{ read_notice, 14, false },
	{ receive_notice, 14, false },
	{ stream, 12, false },
	{ offer, 8, false },
	{ promote, 8, false },
	{ crash_primary, 1, true },
	{ type_switch, 5, false },
	{ type_takeover, 1, true },
	{ type_follow, 3, false },
};

static void
judge(void)
{
	const struct site *a = &world.sites[0], *b = &world.sites[1];
	uint64_t all = (UINT64_C(1) << world.nrows) - 1;

	if (a->writes && b->writes && !a->is_declared_lost &&
	    !b->is_declared_lost)
		find(TWO_WRITERS);
	if ((a->wal.rows | b->wal.rows | world.kept) != all)
		find(ROW_DESTROYED);
}

static void
step(void)
{
	struct site *site = &world.sites[draw(2)];
	unsigned total = 0, i = 0, lot;

	for (size_t k = 0; k < sizeof(events) / sizeof(events[0]); k++)
		total += events[k].weight;
	for (lot = draw(total); lot >= events[i].weight; i++)
		lot -= events[i].weight;
	/* Without calm walks, few switches would come to their end. */
	if (events[i].is_fault && draw(world.calm) != 0)
		return;
	if (site->is_up || events[i].happen == boot)
		events[i].happen(site);
	judge();
}

/* All faults end, and no command is typed. */
static void
settle(void)
{
	for (unsigned i = 0; i < 12; i++) {
		struct site *site = &world.sites[i % 2];

		boot(site);
		heal(site);
		site->is_leaving = false;
		read_notice(site);
		receive_notice(site);
		promote(site);
		renew(site);
		stream(site);
		judge();
	}
}

/* The administrators do what the status tells them. */
static void
recover(void)
{
	struct site *a = &world.sites[0], *b = &world.sites[1], *follower;

	settle();
	if (a->writes && b->writes)
		find(LASTING_SPLIT);
	if (!a->writes && !b->writes)
		type_takeover(a);
	settle();
	follower = a->writes ? b : a;
	type_follow(follower);
	settle();
	if (a->writes == b->writes || a->wal.rows != b->wal.rows ||
	    region(follower).stance != REGION_FOLLOWS)
		find(NO_SERVICE);
}

enum ending
world_walk(unsigned seed, enum left_out left_out, struct tally *tally)
{
	const struct region follower = { .stance = REGION_FOLLOWS };

	memset(&world, 0, sizeof(world));
	world.left_out = left_out;
	world.random = seed;
	world.tally = tally;
	world.has_false_turns = seed % 8 == 0;
	world.calm = 1 + draw(4);
	region_follow(&world.sites[draw(2)].record, &follower);
	for (unsigned n = draw(STEPS); n > 0 && world.ending == SOUND; n--)
		step();
	world.has_false_turns = false;
	recover();
	return world.ending;
}
