/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/loss_status.h"

#include "keeper/core/promotion/loss_limit.h"
#include "keeper/database.h"
#include "keeper/features/handover/decide_forecast.h"
#include "lib/json.h"
#include "protocol/findings.h"

/* Returns the facts for predicting a failover that may lose up to
 * max_lag_bytes, valid until the next call. A running primary is assumed to be
 * lost now. */
static const struct forecast_facts *
with_loss(const struct database *database, const struct forecast_facts *without,
    struct moment now)
{
	static struct forecast_facts facts;
	struct promotion_facts *world = &facts.world;

	facts = *without;
	loss_limit_facts(database, now, &world->loss);
	if (facts.primary != 0) {
		world->loss.is_ended = true;
		world->loss.unreported_ms = world->loss.most_ms;
	}
	for (unsigned i = 0; i < world->ncandidates; i++) {
		struct candidate *candidate = &world->candidates[i];
		const struct report *report =
		    &peers_get(&database->peers, candidate->data.node)->report;

		candidate->max_lag_bytes = report->max_lag_bytes;
		/*
		 * Use the exact position: the ordinary forecast ignores a small
		 * lag, but here those bytes would be lost.
		 */
		if (report_has_position(report))
			candidate->position =
			    (struct position){ report->term, report->lsn };
	}
	return &facts;
}

void
loss_status_forecast(const struct database *database,
    const struct forecast_facts *facts, struct moment now, struct why *why)
{
	struct forecast_verdict verdict;

	if (loss_limit_bytes(database, now) == 0 ||
	    decide_forecast(facts).promotion.veto != PROMOTION_OWNER_ONLY)
		return;
	facts = with_loss(database, facts, now);
	verdict = decide_forecast(facts);
	/* Keep the ordinary sentence if no standby could take over after the
	 * loss of the primary's node, because max_lag_bytes applies only to
	 * that case. */
	if (verdict.forecast != FORECAST_DATABASE_ONLY)
		decide_forecast_why(
		    facts, &verdict, peers_names(&database->peers), why);
}

static void
print_loss(struct json *json, const struct loss *loss)
{
	json_number(json, "bytes", (int64_t)loss->bytes);
	json_number(json, "unreported_ms", loss->unreported_ms);
}

static void
print_limit(struct json *json, const struct database *database,
    const struct forecast_facts *facts, struct moment now)
{
	struct forecast_verdict verdict =
	    decide_forecast(with_loss(database, facts, now));

	json_open(json, "loss_limit", '{');
	json_number(json, "max_lag_bytes", loss_limit_bytes(database, now));
	json_number(json, "max_unreported_ms", loss_limit_most_ms(database));
	json_flag(json, "would_lose",
	    (verdict.forecast == FORECAST_TAKES_OVER ||
		verdict.forecast == FORECAST_WITH_DEVICE) &&
		verdict.promotion.limit == LOSS_ALLOWED);
	json_close(json, '}');
}

static bool
is_within_lag(const struct promotion_entry *entry)
{
	return (entry->details.risks & HISTORY_WITHIN_LAG) != 0;
}

/* Returns the newest takeover with a loss, or NULL. */
static const struct promotion_entry *
find_last(const struct history *history)
{
	for (unsigned i = history->n; i-- > 0;)
		if (is_within_lag(&history->entries[i]))
			return &history->entries[i];
	return NULL;
}

void
loss_status_print(struct json *json, const struct database *database,
    const struct forecast_facts *facts, struct moment now)
{
	const struct promotion_entry *last = find_last(&database->history);

	if (loss_limit_bytes(database, now) != 0)
		print_limit(json, database, facts, now);
	if (last == NULL)
		return;
	json_open(json, "last_loss", '{');
	json_number(json, "term", (int64_t)last->term);
	json_number(json, "when", last->when_s);
	print_loss(json, &last->details.loss);
	json_close(json, '}');
}

void
loss_status_add_findings(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct report *primary = peers_primary(&database->peers, now);
	uint32_t bytes = loss_limit_bytes(database, now);
	const struct promotion_entry *last = find_last(&database->history);

	if (bytes != 0 && primary != NULL && primary->watchdog == WATCHDOG_SOFT)
		findings_raise_on(findings, FINDING_MAX_LAG_USELESS, "",
		    "max_lag_bytes has no effect with lease=soft");
	else if (bytes != 0)
		findings_raise_on(findings, FINDING_MAX_LAG_SET, "",
		    "max_lag_bytes is set: while commits wait for no standby, a failover may lose %u bytes of WAL and %.1f s of later commits",
		    bytes, (double)loss_limit_most_ms(database) / 1000);
	if (last != NULL &&
	    last->term == view_last_record(&database->view)->term)
		findings_raise_on(findings, FINDING_MAX_LAG_USED, last->to,
		    "%s took over from %s by %s", last->to, last->from,
		    last->cause);
}

void
loss_status_print_entry(struct json *json, const struct promotion_entry *entry)
{
	if (!is_within_lag(entry))
		return;
	json_open(json, "loss", '{');
	print_loss(json, &entry->details.loss);
	json_close(json, '}');
}
