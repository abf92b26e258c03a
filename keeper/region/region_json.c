/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/region/region_json.h"

#include "keeper/database.h"
#include "keeper/region/region_state.h"
#include "lib/json.h"

#define LAG_WARNING_MS 60000
#define WAL_WARNING_MB 64

#define COPY_KEY                                                               \
	"scp -p " REGION_KEY_FILE                                              \
	" NODE:/etc/corosync/   # the same file on every node of both regions"

static void
print_finding(
    struct json *json, bool is_fault, const char *sentence, const char *remedy)
{
	json_open(json, NULL, '{');
	json_text(json, "sentence", sentence);
	json_text(json, "remedy", remedy);
	json_flag(json, "fault", is_fault);
	json_close(json, '}');
}

static void
print_warning(struct json *json, const char *sentence, const char *remedy)
{
	print_finding(json, false, sentence, remedy);
}

static bool
print_alarm(struct json *json, const struct region_alarm *alarm,
    const char *remedy, struct moment now)
{
	if (moment_left_ms(alarm->until, now) == 0)
		return false;
	print_finding(json, true, alarm->why.text, remedy);
	return true;
}

static void
print_key_flaw(
    struct json *json, const struct region_key *key, bool is_required)
{
	bool is_unfit = key->state == REGION_KEY_UNFIT;
	struct why why;

	if (key->state == REGION_KEY_GOOD) {
		why_set(&why,
		    "this node may accept unsigned notices of the other region after a restart: %.400s",
		    key->flaw.text);
		print_warning(json, why.text, "df /var/lib/gaussha");
		return;
	}
	why_set(&why, "%s: %.400s",
	    is_required ? "this node refuses all notices of the other region"
			: "notices between the regions are not signed",
	    key->flaw.text);
	print_finding(json, is_required || is_unfit, why.text,
	    is_required || is_unfit
		? COPY_KEY
		", root's with mode 0400; replace a key that others could read"
		: "corosync-keygen -k " REGION_KEY_FILE
		  "   # once; copy it with scp -p to every node of both regions");
}

static void
print_signing(struct json *json, const struct database *database,
    const struct region_facts *facts, struct moment now)
{
	const struct region_state *state = &database->region;
	bool is_required = region_trust_is_required(database, now);
	const struct region_key *key = &state->trust.key;

	if (key->flaw.text[0] != '\0')
		print_key_flaw(json, key, is_required);
	if (print_alarm(json, &state->refusal, COPY_KEY, now) ||
	    !facts->is_reporting || is_required)
		return;
	if (!state->other.has_format_2)
		print_warning(json,
		    "the other region runs a release before 0.6.0: its notices are not signed, and its packet filter is not known",
		    "upgrade GaussHA on every node of that region");
	else if (key->state == REGION_KEY_GOOD)
		print_warning(json,
		    "unsigned notices are accepted until every node of both regions runs its database and has the key",
		    COPY_KEY);
}

static void
print_filter(struct json *json, const struct database *database)
{
	struct region_filter_facts facts = region_trust_filters(database);
	const char *veto = decide_region_trust_admits(&facts);
	const struct region_state *state = &database->region;
	struct why why;

	if (facts.is_wanted && facts.is_reported &&
	    facts.other == ACCESS_PROOF_WEAK) {
		why_set(&why,
		    "the packet filter of the region %s is weaker than local_access=owner: its local users can be this database's superuser once their node is trusted",
		    state->other.name);
		print_finding(json, true, why.text,
		    "gaussha check   # in that region, which needs local_access=owner too");
	}
	if (state->withheld[0] == '\0' || veto == NULL)
		return;
	why_set(&why, "%s of the other region is not trusted yet: %s",
	    state->withheld, veto);
	print_warning(json, why.text, "gaussha check   # in both regions");
}

static void
print_silence(struct json *json, const struct database *database)
{
	const struct region_state *state = &database->region;
	struct why why;

	why_set(&why, "the other region does not answer%s: %.300s",
	    region_state_leads(database)
		? ", and WAL is kept for it up to wal_limit"
		: "",
	    state->trouble.text[0] != '\0' ? state->trouble.text
					   : "it was not asked yet");
	print_warning(json, why.text,
	    "gaussha check   # there; the replication port must be open between the regions");
}

/* A keeper that started while the other region was absent does not know its
 * position, and reports all of the primary's WAL. */
static void
print_retained_wal(struct json *json, const struct region_state *state,
    const struct report *primary)
{
	const struct wal_usage *wal = &primary->survey.wal;
	uint64_t has = state->lag.arrived.lsn.bytes, end = primary->lsn.bytes;
	uint64_t lacks_mb = has < end ? (end - has) >> 20 : 0;
	uint32_t mb = lacks_mb < wal->mb ? (uint32_t)lacks_mb : wal->mb;
	uint32_t limit_mb = wal->limit_kb / 1024 + 1;
	struct why why;

	if (mb < WAL_WARNING_MB)
		return;
	why_set(&why,
	    "%s keeps %s%u MB of WAL, because the region %s does not stream; its disk has %u MB free",
	    primary->name, has == 0 ? "up to " : "", mb,
	    state->regions.sides[1 - state->side].name, wal->free_mb);
	if (wal->limit_kb != 0 && limit_mb < (uint64_t)wal->mb + wal->free_mb)
		why_set(&why,
		    "%s, and beyond %u MB that region must be rebuilt",
		    why.text, limit_mb);
	print_warning(json, why.text,
	    "gaussha status   # in that region; if it is lost for good, separate the clusters");
}

static bool
is_other_absent(
    const struct region_state *state, const struct region_facts *facts)
{
	return state->side >= 0 &&
	       (!facts->is_reporting || (facts->other.stance != REGION_LEADS &&
					    !state->other.head_streams));
}

static void
print_contest(struct json *json, const struct region_facts *facts)
{
	if (decide_region_other_serves(facts) && !facts->has_primary)
		print_warning(json,
		    "both regions have led, each with its own data, and the other one serves",
		    "gaussha region follow");
	else if (facts->has_primary && !facts->has_head)
		print_warning(json,
		    "both regions have led, each with its own data, and this one serves",
		    "gaussha region follow   # in the other region; it is refused while this one is paused");
	else if (!facts->is_confirmed && facts->other_is_unconfirmed)
		print_warning(json,
		    "both regions have led, each with its own data, and neither writes",
		    "gaussha region takeover   # in the region whose data is to stay; gaussha history shows the last promotion of each");
	else
		print_warning(json, "both regions lead, each with its own data",
		    "gaussha status   # again, when one of them has stopped");
}

static void
print_warnings(struct json *json, const struct database *database,
    const struct region_facts *facts, struct moment now)
{
	const struct report *namesake = region_state_namesake(database, now);
	const struct report *head = region_state_head(database, now);
	const struct region_state *state = &database->region;
	bool leads = facts->own.stance == REGION_LEADS;
	struct why why;

	json_open(json, "warnings", '[');
	if (state->flaw.text[0] != '\0')
		print_warning(json, state->flaw.text, "pcs resource config");
	else if (!facts->is_reporting)
		print_silence(json, database);
	else if (decide_region_is_far_ahead(facts))
		print_warning(json, "the other region's state is not believed",
		    "gaussha status   # in that region");
	else if (decide_region_is_contested(facts))
		print_contest(json, facts);
	else if (leads && facts->other.stance == REGION_LEADS)
		print_warning(json, "both regions lead, each with its own data",
		    "gaussha region follow   # in the region whose data is to be replaced");
	else if (!leads && facts->other.stance != REGION_LEADS &&
		 !region_state_is_busy(database))
		print_warning(json, "neither region leads",
		    "gaussha region takeover   # in the region that had the last primary");
	else if (facts->own.stance == REGION_HELD)
		print_warning(json,
		    "this region was replaced by a takeover, and gets no commits",
		    "gaussha region follow");
	else if (facts->other.stance == REGION_HELD)
		print_warning(json,
		    "the other region was replaced by a takeover, and gets no commits",
		    "gaussha region follow   # in that region");
	else if (region_lag_ms(&state->lag, now) >= LAG_WARNING_MS)
		print_warning(json,
		    "the region that follows is more than a minute behind",
		    "gaussha status   # in that region");
	(void)print_alarm(json, &state->far_turn,
	    "gaussha status --json   # there; if it shows that turn, run gaussha region follow here, otherwise another machine answers at that address",
	    now);
	print_signing(json, database, facts, now);
	print_filter(json, database);
	if (leads && head != NULL && is_other_absent(state, facts))
		print_retained_wal(json, state, head);
	if (namesake != NULL) {
		why_set(&why,
		    "%s has the application_name %s, and so has a node of the other region",
		    namesake->name, namesake->application_name);
		/* The keeper reads the name when Pacemaker starts the server.
		 */
		print_warning(json, why.text,
		    "pcs node standby --wait && pcs node unstandby   # on that node, after gs_guc set -D DATADIR -c \"application_name='name'\"");
	}
	json_close(json, ']');
}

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
region_json_print(
    struct json *json, const struct database *database, struct moment now)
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
	print_warnings(json, database, &facts, now);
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
