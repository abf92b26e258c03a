/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/keeper_findings.h"

#include <stdio.h>
#include <string.h>

#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "lib/text.h"
#include "protocol/findings.h"

/*
 * Converts the keeper's warnings to findings. Keepers before 0.8.0 send a
 * warning without an id and without a node.
 */
static void
add_warnings(const struct status_warning *warning, struct findings *findings)
{
	for (; warning != NULL; warning = warning->next) {
		struct finding *finding = findings_add(findings,
		    warning->fault ? SEVERITY_FAULT : SEVERITY_WARNING, "",
		    "%s", warning->sentence);

		if (finding == NULL)
			return;
		TEXT_COPY(finding->id, warning->id);
		TEXT_COPY(finding->node, warning->node);
		TEXT_COPY(finding->remedy, warning->remedy);
	}
}

static void
add_forecast(const struct status_database *database, struct findings *findings)
{
	const struct status_outlook *forecast = &database->outlook;
	struct finding *finding;

	if (!forecast->has.safe || forecast->safe ||
	    status_lookup_follows_region(database))
		return;
	if (status_lookup_primary(database) != NULL)
		finding = findings_raise_on(findings, FINDING_FAILOVER_UNSAFE,
		    "", "the next failure may stop the service: %s: %s",
		    database->name, forecast->sentence);
	else
		finding = findings_raise_on(findings, FINDING_NO_PRIMARY, "",
		    "there is no primary: %s: %s", database->name,
		    forecast->sentence);
	findings_set_remedy(finding,
	    "gaussha status; crm_mon -1 shows why a database does not run");
}

static void
add_defects(const struct status_node *node, struct findings *findings)
{
	for (; node != NULL; node = node->next) {
		const struct status_defect *defect = status_lookup_defect(node);

		if (defect != NULL)
			findings_set_remedy(
			    findings_raise_on(findings,
				node->running ? FINDING_DEFECT
					      : FINDING_DEFECT_WHILE_DOWN,
				node->name, "%s", defect->sentence),
			    "%s", defect->remedy);
	}
}

static void
add_late_archive(const struct status_text *remark, struct findings *findings)
{
	for (; remark != NULL; remark = remark->next)
		if (strstr(remark->text, " does not archive its WAL: ") != NULL)
			findings_raise_on(findings, FINDING_ARCHIVE_LATE, "",
			    "%s", remark->text);
}

/* Adds the warnings about the nodes' data.  Before 0.8.0 they have no id and
 * name their node only in the remedy, so both are derived here. */
static void
add_content(const struct status_database *database, struct findings *findings)
{
	unsigned first = findings->n;

	add_warnings(database->content.warnings, findings);
	for (unsigned i = first; i < findings->n; i++) {
		struct finding *finding = &findings->list[i];
		enum finding_id id = finding->severity == SEVERITY_FAULT
					 ? FINDING_COMMITS_LOST
					 : FINDING_COMMITS_LOST_ALLOWED;

		if (finding->id[0] != '\0')
			continue;
		if (strstr(finding->what.text, " is not rebuilt: ") != NULL)
			id = FINDING_REBUILD_HELD;
		TEXT_COPY(finding->id, finding_kind(id)->id);
		for (const struct status_node *node = database->nodes;
		     node != NULL; node = node->next)
			if (node->name[0] != '\0' &&
			    items_have(finding->remedy, node->name))
				TEXT_COPY(finding->node, node->name);
	}
}

static void
add_converted(const struct status_database *database, struct findings *findings)
{
	const struct status_lost_monitor *lost = &database->lost_monitor;
	const struct status_view *view = &database->view;

	add_forecast(database, findings);
	add_defects(database->nodes, findings);
	add_content(database, findings);
	add_warnings(database->service.warnings, findings);
	add_warnings(database->wal.warnings, findings);
	add_warnings(database->region.warnings, findings);
	add_late_archive(database->remarks, findings);
	if (database->has.lost_monitor)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_NOT_MONITORED,
			lost->node, "%s", lost->why),
		    "crm_resource --refresh --resource %s --node %s   # interrupts a primary's address for about a second",
		    database->name, lost->node);
	if (view->lost_packets[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_LONG_PACKETS_LOST, "",
			"%s", view->lost_packets),
		    "ip link set dev INTERFACE mtu BYTES   # on that node, and in its network settings; or raise the MTU of the switch port or tunnel");
	if (view->not_exclusive[0] != '\0')
		findings_raise_on(findings, FINDING_QUORUM_NOT_EXCLUSIVE, "",
		    "two parts of the cluster could be quorate at the same time: %s",
		    view->not_exclusive);
	if (database->metadatabase.trouble[0] != '\0')
		findings_raise_on(findings, FINDING_METADATABASE, "",
		    "the metadatabase gets no events from this node, %ld waiting: %s",
		    (long)database->metadatabase.backlog,
		    database->metadatabase.trouble);
}

/* Formats the keeper's sentence again, which makes its translation known. */
static void
reformat_unsafe(const char *database, const char *sentence, struct why *what)
{
	char start[WHY_MAX];
	const int n = snprintf(start, sizeof(start),
	    "%s: %s: ", "the next failure may stop the service", database);

	if (n < WHY_MAX && strncmp(sentence, start, (size_t)n) == 0)
		why_set(what, "the next failure may stop the service: %s: %s",
		    database, sentence + n);
}

static void
add_listed(const struct status_database *database, struct findings *findings)
{
	const struct status_finding *listed = database->findings;

	for (; listed != NULL; listed = listed->next) {
		struct finding *finding = findings_add(findings,
		    findings_parse_severity(listed->severity), "", "%s",
		    listed->sentence);

		if (finding == NULL)
			return;
		TEXT_COPY(finding->id, listed->id);
		TEXT_COPY(finding->node, listed->node);
		TEXT_COPY(finding->remedy, listed->remedy);
		reformat_unsafe(
		    database->name, listed->sentence, &finding->what);
	}
}

void
keeper_findings_add(
    const struct status_database *database, struct findings *findings)
{
	if (database->has.findings)
		add_listed(database, findings);
	else
		add_converted(database, findings);
}
