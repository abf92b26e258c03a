/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/decide_left_out.h"

/*
 * Margins for comparing how long two clusters have had a primary. This node
 * stops if the other cluster leads by more than LONGER_S, and continues if its
 * own leads by more than SURELY_S. The margins differ because the two nodes'
 * measurements may differ by two seconds: in doubt both nodes stop instead of
 * neither.
 */
#define LONGER_S 10
#define SURELY_S 12

/* A clock that went back by less than this was corrected, not reset. */
#define CLOCK_RESET_S 3600
#define AGE_MAX_S     1000000000

unsigned
decide_left_out_claim(
    unsigned served_s, unsigned removed_s, unsigned other_removed_s)
{
	return other_removed_s == 0 && removed_s > served_s ? removed_s
							    : served_s;
}

unsigned
decide_left_out_age(int64_t removed_at_s, int64_t now_s)
{
	int64_t age_s = now_s - removed_at_s;

	if (age_s < -CLOCK_RESET_S || age_s > AGE_MAX_S)
		return AGE_MAX_S;
	return age_s < 1 ? 1 : (unsigned)age_s;
}

bool
decide_left_out_at_once(const struct left_out_facts *facts)
{
	return facts->is_fresh && (!facts->has_it || !facts->has_us) &&
	       facts->other_served_s > facts->served_s + LONGER_S;
}

bool
decide_left_out(const struct left_out_facts *facts)
{
	if (!facts->is_fresh || facts->is_other_left_out ||
	    (facts->has_it && facts->has_us))
		return false;
	if (decide_left_out_at_once(facts))
		return true;
	if (facts->served_s > facts->other_served_s + SURELY_S)
		return false;
	if (facts->has_it != facts->has_us)
		return facts->has_it;
	if (facts->has_other_no_removal && facts->other_served_s == 0)
		return false;
	if (facts->is_only_self_removed && facts->served_s == 0)
		return true;
	return facts->self > facts->other;
}

/*
 * After this long without a primary, the count of how long the cluster has had
 * one restarts at zero.
 */
#define BREAK_MS 60000

void
link_service_set_nodes(
    struct service_time *time, const struct config *config, struct moment now)
{
	unsigned nkept = 0, n = config_count(config);

	for (unsigned i = 0; i < time->nnodes; i++)
		nkept += config_index(config, time->nodes[i]) < n;
	if (nkept * 2 <= time->nnodes)
		time->since = now;
	time->nnodes = n;
	for (unsigned i = 0; i < n; i++)
		time->nodes[i] = config->nodes[i].id;
}

static bool
is_served(const struct service_time *time, struct moment now)
{
	return moment_is_set(time->last) &&
	       moment_between_ms(time->last, now) <= BREAK_MS;
}

void
link_service_note_primary(
    struct service_time *time, uint32_t node, struct moment now)
{
	if (!is_served(time, now))
		time->since = now;
	time->last = now;
	time->primary = node;
}

/*
 * Compares whole seconds. With fractions, the time for which the cluster has
 * had a primary would grow whenever two nodes exchange it.
 */
void
link_service_learn(
    struct service_time *time, unsigned seconds, struct moment now)
{
	if (seconds > link_service_seconds(time, now) && is_served(time, now))
		time->since = moment_after(now, -1000 * (int64_t)seconds);
}

unsigned
link_service_seconds(const struct service_time *time, struct moment now)
{
	return is_served(time, now)
		   ? (unsigned)(moment_between_ms(time->since, now) / 1000)
		   : 0;
}

unsigned
link_service_seconds_against(const struct service_time *time,
    const struct left_out_facts *facts, unsigned seconds)
{
	if ((time->primary == facts->other || facts->has_our_primary) &&
	    facts->has_it && !facts->has_us && seconds > facts->other_served_s)
		return facts->other_served_s;
	return seconds;
}
