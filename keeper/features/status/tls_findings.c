/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/tls_findings.h"

#include "keeper/database.h"
#include "keeper/services/group/peers.h"
#include "keeper/services/group/report.h"
#include "lib/text.h"
#include "protocol/findings.h"

static void
find_tls_off(const struct database *database, struct moment now,
    struct findings *findings)
{
	char nodes[WHY_MAX / 2] = "";

	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->answered && report->survey.is_made &&
		    fingerprint_has(&report->survey.fingerprint, "ssl", "off"))
			TEXT_APPEND(nodes, "%s%s", nodes[0] != '\0' ? ", " : "",
			    report->name);
	if (nodes[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_TLS_OFF, "",
			"ssl is off on %s: statements, rows and WAL cross the network unencrypted",
			nodes),
		    "gaussha tls on --db %s --apply", database->name);
}

static void
find_risks(const char *database, const struct report *report,
    struct findings *findings)
{
	const struct tls_risks *risks = &report->tls;
	struct finding *expiry = NULL;

	if (risks->validity == TLS_EXPIRES)
		expiry = findings_raise_on(findings,
		    FINDING_CERTIFICATE_EXPIRES, report->name,
		    "the certificate of %s expires within %u day%s",
		    report->name, risks->days_left + 1,
		    risks->days_left == 0 ? "" : "s");
	else if (risks->validity == TLS_INVALID)
		expiry = findings_raise_on(findings,
		    FINDING_CERTIFICATE_INVALID, report->name,
		    "the certificate of %s has expired or is not valid yet: clients that verify it cannot log in",
		    report->name);
	findings_set_remedy(expiry,
	    "gaussha tls renew --db %s --apply   # for a certificate of your own: gaussha tls install",
	    database);
	if (risks->plain_line != 0)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_TLS_OPTIONAL,
			report->name,
			"line %u of pg_hba.conf on %s admits clients without TLS that a hostssl rule names",
			risks->plain_line, report->name),
		    "gaussha hba list --db %s   # then remove that rule, or replace it with hostssl",
		    database);
}

void
tls_findings_add(const struct database *database, struct moment now,
    struct findings *findings)
{
	find_tls_off(database, now, findings);
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->running)
			find_risks(database->name, report, findings);
}
