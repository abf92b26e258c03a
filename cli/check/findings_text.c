/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/findings_text.h"

#include "cli/check/decide_check.h"
#include "cli/common/table.h"

void
findings_text_print(const struct findings *findings, FILE *out)
{
	for (unsigned i = 0; i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];

		fprintf(out, "%-8s %-10s ",
		    findings_severity(finding->severity), finding->subject);
		table_say(out, finding->what.text);
		if (finding->remedy[0] != '\0') {
			fputs("         type: ", out);
			table_say(out, finding->remedy);
		}
	}
}
