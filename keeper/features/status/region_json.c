/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/region_json.h"

#include "keeper/core/region/region_state.h"
#include "keeper/database.h"
#include "keeper/features/status/findings_json.h"
#include "lib/json.h"

static void
print_other(
    struct json *json, const struct region_state *state, bool is_reporting)
{
	static const char *const filters[] = { [ACCESS_PROOF_UNKNOWN] =
						   "unknown",
		[ACCESS_PROOF_WEAK] = "weak",
		[ACCESS_PROOF_FULL] = "owner" };
	const struct region_notice *other = &state->other;

	json_open(json, "other", '{');
	json_text(json, "name",
	    state->side < 0 ? "" : state->regions.sides[1 - state->side].name);
	if (is_reporting) {
		json_text(
		    json, "stance", region_stance_text(other->region.stance));
		json_number(json, "turn", (int64_t)other->region.turn);
		json_text(json, "head", other->head);
		json_flag(json, "paused", other->is_paused);
		json_text(json, "filter", filters[other->filter]);
		json_number(json, "nodes", other->nnodes);
		json_number(json, "streaming", other->nstreaming);
	}
	json_close(json, '}');
}

static void
print_lag(struct json *json, const struct region_lag *lag, struct moment now)
{
	if (region_lag_ms(lag, now) >= 0)
		json_number(json, "lag_ms", region_lag_ms(lag, now));
	if (region_lag_bytes(lag) < 0)
		return;
	json_number(json, "lag_bytes", region_lag_bytes(lag));
	json_number(
	    json, "primary_seen_ms", moment_between_ms(lag->seen_at, now));
}

void
region_json_print(struct json *json, const struct database *database,
    const struct findings *findings, struct moment now)
{
	const struct region_state *state = &database->region;
	const struct report *head;
	struct region_facts facts;

	if (!region_state_is_on(database))
		return;
	head = region_state_head(database, now);
	facts = region_state_facts(database, now);
	json_open(json, "region", '{');
	json_text(json, "name",
	    state->side < 0 ? "" : state->regions.sides[state->side].name);
	json_text(json, "stance", region_stance_text(facts.own.stance));
	json_number(json, "turn", (int64_t)facts.own.turn);
	json_flag(json, "leads", facts.own.stance == REGION_LEADS);
	json_flag(json, "confirmed", facts.is_confirmed);
	json_flag(json, "leaving", region_state_is_leaving(database, now));
	json_text(json, "head", head == NULL ? "" : head->name);
	json_number(json, "nodes",
	    state->side < 0 ? 0 : state->regions.sides[state->side].nhosts);
	json_number(
	    json, "streaming", region_state_count_streaming(database, now));
	json_flag(json, "signed", region_trust_is_required(database, now));
	json_flag(json, "other_answers", facts.is_reporting);
	print_other(json, state, facts.is_reporting);
	print_lag(json, &state->lag, now);
	findings_json_print_warnings(json, findings, IN_REGION);
	json_close(json, '}');
}

void
region_json_forecast(
    const struct database *database, struct moment now, struct why *why)
{
	const struct report *leader = region_state_head(database, now);
	struct region_facts facts = region_state_facts(database, now);

	if (!view_is_active(&database->view))
		return;
	if (decide_region_is_contested(&facts) && !facts.is_confirmed)
		why_set(why, "%s",
		    facts.has_head
			? "the other region serves: gaussha region follow keeps a copy of this one's data, and attaches it again"
			: "both regions have led: run gaussha region takeover in the one whose data is to stay");
	if (region_state_leads(database))
		return;
	if (!region_state_is_on(database))
		why_set(why,
		    "this cluster has followed another region: gaussha promote --force makes it independent");
	else if (region_state_own(database).stance == REGION_HELD)
		why_set(why,
		    "this region was replaced: gaussha region follow keeps a copy of its data, and attaches it again");
	else if (leader == NULL)
		why_set(why,
		    "this region has no leader that answers, so it cannot take over");
	else
		why_set(why,
		    "if the other region is lost, gaussha region takeover promotes %s",
		    leader->name);
}
