/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/node_json.h"

#include <inttypes.h>
#include <stdio.h>

#include "keeper/database.h"
#include "keeper/promotion/decide_likeness.h"
#include "keeper/promotion/decide_outlook.h"
#include "keeper/replication/wal_forecast.h"
#include "keeper/report_code.h"
#include "keeper/status/defect_json.h"
#include "lib/json.h"

static void
print_unlike(struct json *json, const struct report *report,
    const struct report *primary)
{
	struct why why = { "" };

	if (primary != NULL && primary->node != report->node)
		(void)decide_likeness(
		    &report->survey.likeness, &primary->survey.likeness, &why);
	json_text(json, "unlike_primary", why.text);
	if (report->running && report->survey.conf_mark != 0)
		json_number(json, "configuration_hash",
		    (int64_t)report->survey.conf_mark << 32 |
			report->survey.likeness.hba);
}

static void
print_veto(struct json *json, const struct database *database,
    const struct outlook_facts *forecast, uint32_t node)
{
	struct why why;

	decide_outlook_objection(
	    forecast, node, peers_names(&database->peers), &why);
	json_text(json, "objection", why.text);
}

/* Adds how many gateways the node reaches, such as "1 of 2", or "" if no quorum
 * device pings gateways. */
static void
print_reach(struct json *json, const struct reach *reach)
{
	char text[32] = "";

	if (reach->ngateways != 0)
		snprintf(text, sizeof(text), "%u of %u", reach->nanswering,
		    reach->ngateways);
	json_text(json, "gateway", text);
}

void
node_json_print(struct json *json, const struct database *database,
    const struct outlook_facts *forecast, const struct peer *peer,
    struct moment now)
{
	struct report report = peer->report;
	char incarnation[20];

	/* The present state of this node is newer than its last report. */
	if (peer->node == database->self)
		report.leased = database->callbacks->is_leased(now);
	snprintf(incarnation, sizeof(incarnation), "%016" PRIx64,
	    report.incarnation.id);
	json_open(json, NULL, '{');
	json_number(json, "id", peer->node);
	json_text(
	    json, "presence", peers_presence_text(peers_presence(peer, now)));
	if (peer->has_report) {
		json_number(
		    json, "age_ms", moment_between_ms(peer->heard, now));
		print_reach(json, &report.reach);
		json_text(json, "data", incarnation);
		report_code_print(json, &report);
		defect_json_print(json, &report);
		json_number(json, "wal_kept_mb",
		    wal_forecast_kept_mb(&database->peers, peer, now));
		print_unlike(
		    json, &report, peers_primary(&database->peers, now));
	}
	print_veto(json, database, forecast, peer->node);
	json_close(json, '}');
}
