/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <unistd.h>

#include "cli/check/decide_check.h"
#include "cli/check/findings_text.h"
#include "cli/common/arguments.h"
#include "cli/common/disks.h"
#include "cli/common/subcommand.h"
#include "cli/common/tell.h"
#include "cli/observe/observe_check.h"
#include "ocf/json.h"

#define JSON_MAX (FINDINGS_MAX * 2 * sizeof(struct finding))

static void
observe(struct check_facts *facts)
{
	observe_host(&facts->host);
	observe_corosync(&facts->corosync);
	observe_gateway(&facts->gateway);
	observe_cluster(&facts->cluster);
	observe_vips(&facts->cluster);
	observe_keeper(&facts->keeper);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		observe_database(&facts->cluster.cib.databases[i],
		    &facts->corosync, &facts->databases[i]);
	observe_watchdogs(facts);
}

static void
print(const struct findings *findings)
{
	unsigned nfaults = findings_count(findings, SEVERITY_FAULT);
	unsigned nwarnings = findings_count(findings, SEVERITY_WARNING);

	findings_text_print(findings, stdout);
	printf("%u fault%s, %u warning%s\n", nfaults, nfaults == 1 ? "" : "s",
	    nwarnings, nwarnings == 1 ? "" : "s");
}

static void
print_json(const struct findings *findings)
{
	static char text[JSON_MAX];
	struct json json = json_begin(text, sizeof(text));

	json_open(&json, NULL, '{');
	json_number(&json, "faults", findings_count(findings, SEVERITY_FAULT));
	json_number(
	    &json, "warnings", findings_count(findings, SEVERITY_WARNING));
	json_open(&json, "findings", '[');
	for (unsigned i = 0; i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];

		json_open(&json, NULL, '{');
		json_text(
		    &json, "severity", findings_severity(finding->severity));
		json_text(&json, "subject", finding->subject);
		json_text(&json, "sentence", finding->what.text);
		json_text(&json, "remedy", finding->remedy);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_close(&json, '}');
	puts(text);
}

int
command_check(const struct arguments *arguments)
{
	static struct check_facts facts;
	static struct findings findings;
	struct why why;

	if (geteuid() != 0) {
		why_set(&why,
		    "check reads the database's files and queries the keeper: run it as root");
		return tell_failure(&why);
	}
	observe(&facts);
	decide_check(&facts, &findings);
	disks_check(&findings);
	(arguments->json ? print_json : print)(&findings);
	return findings_count(&findings, SEVERITY_FAULT) == 0 ? 0 : 1;
}
