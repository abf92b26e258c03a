/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/remarks.h"

#include "keeper/database.h"
#include "keeper/lease/maintenance.h"
#include "keeper/links.h"
#include "keeper/pacemaker/monitor_watch.h"
#include "keeper/promotion/decide_likeness.h"
#include "keeper/replication/syncrep.h"
#include "keeper/status/content_json.h"
#include "keeper/status/defect_json.h"
#include "keeper/status/loss_status.h"
#include "keeper/status/service_json.h"
#include "keeper/status/wal_json.h"
#include "lib/json.h"
#include "lib/why.h"

/* A busy archive_command can be late for a while. */
#define ARCHIVE_LATE_S 300

static bool
is_filling(const struct database *database, const struct survey *survey)
{
	unsigned at = database->registration.disk_warning;

	return survey->is_made && at != 0 && survey->used_percent >= at;
}

void
remarks_of_disk(const struct database *database, struct why *ret_why)
{
	const struct survey *survey = &database->observer.survey;
	const char *fullest = database->observer.fullest;

	why_set(ret_why, "%s", "");
	if (is_filling(database, survey))
		why_set(ret_why, "the disk of the database is %u %% full%s%s",
		    survey->used_percent, fullest[0] == '\0' ? "" : ": ",
		    fullest);
}

/* A primary that cannot archive keeps all its WAL until the disk is full. */
static void
print_archive(struct json *json, const struct report *report)
{
	const struct wal_archive *archive = &report->survey.archive;
	struct why why;

	if (archive->late_s < ARCHIVE_LATE_S)
		return;
	why_set(&why,
	    "%s does not archive its WAL: %u files wait, the first for %u min",
	    report->name, archive->nwaiting, archive->late_s / 60);
	json_text(json, NULL, why.text);
}

static void
print_of_node(struct json *json, const struct database *database,
    const struct report *report)
{
	const struct survey *survey = &report->survey;
	struct why why;

	if (report->access.trouble[0] != '\0') {
		why_set(&why, "the packet filter has no full effect on %s: %s",
		    report->name, report->access.trouble);
		json_text(json, NULL, why.text);
	}
	if (report->reach.ngateways != 0 && report->reach.nanswering == 0) {
		why_set(&why,
		    "no gateway answers %s: it gets no vote of the quorum device if half of the nodes are lost",
		    report->name);
		json_text(json, NULL, why.text);
	}
	defect_json_print_remark(json, report);
	if (!report->running)
		return;
	if (is_filling(database, survey)) {
		why_set(&why, "the disk of %s is %u %% full%s%s", report->name,
		    survey->used_percent,
		    report->fullest[0] == '\0' ? "" : ": ", report->fullest);
		json_text(json, NULL, why.text);
	}
	if (report->drain.is_on) {
		why_set(&why,
		    "%s takes no new writes: a switchover waits for running transactions (%u)",
		    report->name, report->drain.ntransactions);
		json_text(json, NULL, why.text);
	} else if (survey->is_read_only && report_is_primary(report)) {
		why_set(&why,
		    "%s takes no writes: default_transaction_read_only is on",
		    report->name);
		json_text(json, NULL, why.text);
	}
	print_archive(json, report);
	if (report->holdup.reader[0] != '\0') {
		why_set(&why,
		    "replay on %s is blocked by %s: a failover or switchover that needs %s ends it",
		    report->name, report->holdup.reader, report->name);
		json_text(json, NULL, why.text);
	}
	if (survey->pending[0] != '\0') {
		why_set(&why,
		    "settings of %s wait for a restart (gaussha restart): %s",
		    report->name, survey->pending);
		json_text(json, NULL, why.text);
	}
}

/* Warns if the next primary has other settings or less memory than the present
 * one, so that clients would notice the change. */
static void
print_unlike(
    struct json *json, const struct report *next, const struct report *primary)
{
	struct why differences, why;

	if (next == NULL || primary == NULL || next == primary ||
	    decide_likeness(&next->survey.likeness, &primary->survey.likeness,
		&differences))
		return;
	why_set(&why, "%s is not equal to %s: %.400s", next->name,
	    primary->name, differences.text);
	json_text(json, NULL, why.text);
}

/* A new node does not count before it has been in a view. So the other nodes of
 * a grown pair depend on a vote that the device should no longer have. */
static void
print_surplus_vote(struct json *json, const struct view *view)
{
	const struct partition_verdict *verdict = &view->verdict;

	if (!view_is_active(view) && verdict->has_device &&
	    verdict->is_gateway && verdict->nvoters > 1 &&
	    verdict->nvoters % 2 == 1 && view->group.nnodes == verdict->nvoters)
		json_text(json, NULL,
		    "the quorum device still has the vote for an even number of nodes: run gaussha quorum enable --gateway ADDRESS on every node");
}

void
remarks_print(struct json *json, const char *name,
    const struct database *database, const struct wal_warnings *wal,
    uint32_t next, struct moment now)
{
	const struct peers *peers = &database->peers;
	struct why why;

	json_open(json, name, '[');
	maintenance_why(database, now, &why);
	if (why.text[0] != '\0')
		json_text(json, NULL, why.text);
	content_json_print_remarks(json, peers, now);
	service_json_print_remarks(json, peers, now);
	PEERS_EACH_HEARD (report, peers, now)
		print_of_node(json, database, report);
	if (database->observer.pid != 0 &&
	    database->observer.denial.text[0] != '\0') {
		why_set(&why, "the keeper of %s cannot log in: %.400s",
		    peers_name(peers, database->self),
		    database->observer.denial.text);
		json_text(json, NULL, why.text);
	}
	print_unlike(
	    json, peers_find(peers, next, now), peers_primary(peers, now));
	wal_json_print_remarks(json, wal);
	loss_status_print_remarks(json, database, now);
	syncrep_delay(database, now, &why);
	if (why.text[0] != '\0')
		json_text(json, NULL, why.text);
	monitor_watch_why(database, now, &why);
	if (why.text[0] != '\0')
		json_text(json, NULL, why.text);
	if (links_trouble()[0] != '\0')
		json_text(json, NULL, links_trouble());
	print_surplus_vote(json, &database->view);
	json_close(json, ']');
}
