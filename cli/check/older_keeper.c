/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/older_keeper.h"

#include <string.h>

#include "cli/status_lookup.h"
#include "keeper/api/findings.h"

/* These get no id, because the status does not say which kind they are. */
static void
add_warnings(const struct status_warning *warning, struct findings *findings)
{
	for (; warning != NULL; warning = warning->next)
		findings_set_remedy(
		    findings_add(findings,
			warning->fault ? SEVERITY_FAULT : SEVERITY_WARNING, "",
			"%s", warning->sentence),
		    "%s", warning->remedy);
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

void
older_keeper_add_findings(
    const struct status_database *database, struct findings *findings)
{
	const struct status_lost_monitor *lost = &database->lost_monitor;
	const struct status_view *view = &database->view;

	add_forecast(database, findings);
	add_defects(database->nodes, findings);
	add_warnings(database->content.warnings, findings);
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
