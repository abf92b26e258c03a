/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/keeper_findings.h"

#include <stdio.h>
#include <string.h>

#include "cli/cluster/keeper_status.h"
#include "lib/text.h"
#include "protocol/findings.h"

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

void
keeper_findings_add(
    const struct status_database *database, struct findings *findings)
{
	EACH_ELEMENT (listed, database->findings) {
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
