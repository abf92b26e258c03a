/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Follows findings from the nodes' reports through a real keeper's status to
 * gaussha check.
 */
#include "cli/check/check_facts.h"

#include <stdlib.h>
#include <string.h>

#include "cli/status/metrics_text.h"
#include "cli/status/status_table.h"
#include "keeper/dispatch/all_databases.h"
#include "keeper/features/status/status_json.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"
#include "tests/unit/lone_keeper.h"

static const struct moment now = { 1000000 };
static struct keeper keeper;
static struct database *database;
static struct report primary;
static struct findings findings;
static char text[ANSWER_TEXT_MAX];

static void
set_up(void)
{
	static const uint32_t ids[] = { 1, 2 };

	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_keeper_lease(&keeper);
	databases_init(&keeper);
	database = databases_add(&keeper, "db", now);
	peers_regroup(&database->peers, ids, 2);
	primary = (struct report){ .node = 1,
		.name = "n1",
		.has_database = true,
		.running = true,
		.answered = true,
		.role = ROLE_PRIMARY,
		.has_more = true,
		.survey.is_made = true };
}

static void
tear_down(void)
{
	(void)keeper_read(NULL);
}

/* size: of the keeper's answer.  Returns the size of the status. */
static size_t
run_check(size_t size)
{
	static struct check_facts facts = { .keeper.answers = true,
		.corosync.is_known = true };
	size_t n;

	CHECK(peers_post(&database->peers, &primary, now));
	n = status_json_print(&keeper, "", now, text, size);
	facts.keeper.databases = keeper_read(text)->databases;
	findings.n = 0;
	decide_check_keeper(&facts, &findings);
	return n;
}

static bool
finds(enum finding_id id, enum severity severity, const char *sentence)
{
	const struct finding *found = findings_find(&findings, id);

	return found != NULL && IS_EQ(found->severity, severity) &&
	       HAS_STR(found->what.text, sentence);
}

static void
a_failing_archive_is_a_fault(void)
{
	primary.survey.archive =
	    (struct wal_archive){ .nwaiting = 2, .late_s = 299 };
	run_check(sizeof(text));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 0);
	primary.survey.archive.late_s = 300;
	run_check(sizeof(text));
	CHECK(finds(FINDING_ARCHIVE_LATE, SEVERITY_FAULT,
	    "n1 does not archive its WAL: 2 files wait"));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
}

static void
a_status_that_overflows_keeps_the_faults(void)
{
	static struct findings listed;
	size_t n;

	primary.survey.archive =
	    (struct wal_archive){ .nwaiting = 2, .late_s = 300 };
	primary.held = CONTENT_UNSEEN + 1;
	primary.service =
	    (struct service_state){ .client_port = 5432, .cause = WAIT_REPLAY };
	primary.defect = (struct defect){ DEFECT_HOST, "no space" };
	database->monitor_watch.is_lost = true;
	database->not_exclusive = "two_node";
	why_set(&keeper.links.status.narrow, "long packets are lost");
	n = run_check(sizeof(text));
	listed = findings;
	CHECK_EQ(findings_count(&listed, SEVERITY_FAULT), 6);
	CHECK_EQ(findings_count(&listed, SEVERITY_WARNING), 2);
	run_check(n - 1);
	CHECK_HAS(text, "\"findings\"");
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 6);
	CHECK(findings_count(&findings, SEVERITY_WARNING) < 2);
}

static void
a_pair_on_one_node_says_that_commits_are_on_one_disk(void)
{
	struct record *record =
	    (struct record *)view_last_record(&database->view);

	database->view.verdict.nvoters = 2;
	record->nrules = 1;
	record->rules[0].ngroups = 1;
	run_check(sizeof(text));
	CHECK(findings_find(&findings, FINDING_SINGLE_COPY) == NULL);
	record->rules[0].ngroups = 0;
	run_check(sizeof(text));
	CHECK(finds(FINDING_SINGLE_COPY, SEVERITY_NOTE,
	    "new commits are only on the disk of n1"));
	primary.nsenders = 1;
	run_check(sizeof(text));
	CHECK(findings_find(&findings, FINDING_SINGLE_COPY) == NULL);
}

static bool
has_link_remedy(const char *command)
{
	const struct finding *found;

	run_check(sizeof(text));
	found = findings_find(&findings, FINDING_LINK_TROUBLE);
	return found != NULL && HAS_STR(found->remedy, command);
}

static void
the_remedy_for_a_link_depends_on_the_cause(void)
{
	why_set(&keeper.links.status.why, "n2 is not heard");
	CHECK(has_link_remedy("corosync-cfgtool -n"));
	keeper.links.status.has_stale_rules = true;
	CHECK(has_link_remedy("nft delete table inet gaussha_ring"));
}

static const char *
print_view(bool is_metrics)
{
	static char shown[32768];
	const struct status_options options = { .in_standby = "" };
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	run_check(sizeof(text));
	if (is_metrics) {
		char *metrics = metrics_text(keeper_read(text));

		fputs(metrics, out);
		free(metrics);
	} else {
		status_table_print(keeper_read(text), &options, out);
	}
	fclose(out);
	return shown;
}

/* Scripts still find it among the remarks. */
static void
an_accepted_warning_leaves_the_table_and_the_alert(void)
{
	primary.survey.is_read_only = true;
	primary.held = CONTENT_UNSEEN + 1;
	CHECK_HAS(print_view(false), "n1 takes no writes");
	CHECK_HAS(print_view(true), "id=\"read_only\",severity=\"warning\"} 1");
	keeper.snapshot_reader.last = (struct snapshot){
		.has[SNAPSHOT_CIB] = true,
		.cib.properties =
		    "gaussha-accepted-read_only\0x\0gaussha-accepted-rebuild_held\0x"
	};
	CHECK_LACKS(print_view(false), "n1 takes no writes");
	CHECK_HAS(print_view(true), "id=\"read_only\",severity=\"warning\"} 0");
	CHECK_HAS(
	    print_view(true), "id=\"rebuild_held\",severity=\"fault\"} 1");
	CHECK_HAS(strstr(text, "\"remarks\""), "n1 takes no writes");
}

static void
run_with_ssl(const char *value)
{
	for (unsigned i = 0; i < FINGERPRINT_SETTINGS; i++)
		if (strcmp(fingerprint_setting(i), "ssl") == 0)
			primary.survey.fingerprint.settings[i] =
			    fingerprint_hash(value);
	run_check(sizeof(text));
}

static void
weak_tls_reaches_check_and_the_alerts(void)
{
	run_with_ssl("off");
	CHECK(finds(FINDING_TLS_OFF, SEVERITY_WARNING, "ssl is off on n1"));
	CHECK_HAS(print_view(true), "id=\"tls_off\",severity=\"warning\"} 1");
	run_with_ssl("on");
	CHECK_LACKS(text, "tls_");
	CHECK_LACKS(text, "certificate_");
	primary.tls = (struct tls_risks){ TLS_EXPIRES, 4, 7 };
	run_check(sizeof(text));
	CHECK(finds(FINDING_CERTIFICATE_EXPIRES, SEVERITY_WARNING,
	    "expires within 5 days"));
	CHECK(finds(FINDING_TLS_OPTIONAL, SEVERITY_WARNING, "line 7 of"));
	primary.tls.validity = TLS_INVALID;
	run_check(sizeof(text));
	CHECK(
	    finds(FINDING_CERTIFICATE_INVALID, SEVERITY_FAULT, "has expired"));
}

static void
other_client_rules_reach_check_and_the_alerts(void)
{
	struct report standby = primary;

	standby.node = 2;
	standby.role = ROLE_STANDBY;
	strcpy(standby.name, "n2");
	standby.survey.fingerprint.hba = primary.survey.fingerprint.hba = 7;
	CHECK(peers_post(&database->peers, &standby, now));
	run_check(sizeof(text));
	CHECK_LACKS(text, "rules_differ");
	primary.survey.fingerprint.hba = 8;
	run_check(sizeof(text));
	CHECK(finds(FINDING_RULES_DIFFER, SEVERITY_WARNING, "n2 has other"));
	CHECK_HAS(
	    print_view(true), "id=\"rules_differ\",severity=\"warning\"} 1");
}

CHECK_CASES_WITH(set_up, tear_down,
    other_client_rules_reach_check_and_the_alerts,
    weak_tls_reaches_check_and_the_alerts,
    an_accepted_warning_leaves_the_table_and_the_alert,
    a_failing_archive_is_a_fault, the_remedy_for_a_link_depends_on_the_cause,
    a_status_that_overflows_keeps_the_faults,
    a_pair_on_one_node_says_that_commits_are_on_one_disk)
