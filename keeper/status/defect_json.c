/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/defect_json.h"

#include <stdio.h>

#include "keeper/report.h"
#include "lib/json.h"
#include "lib/why.h"

void
defect_json_print(struct json *json, const struct report *report)
{
	enum defect_kind kind = report->defect.kind;
	struct why why;

	json_flag(json, "could_serve",
	    report->running && !report->sick &&
		!decide_defect_harms_clients(kind));
	if (kind == DEFECT_NONE)
		return;
	decide_defect_why(&report->defect, report->name, &why);
	json_open(json, "defect", '{');
	json_text(json, "kind", decide_defect_text(kind));
	json_text(json, "cause", report->defect.cause);
	json_text(json, "sentence", why.text);
	json_text(json, "remedy", decide_defect_remedy(kind));
	json_flag(json, "prevents_start", decide_defect_prevents_start(kind));
	json_close(json, '}');
}

void
defect_json_print_remark(struct json *json, const struct report *report)
{
	char text[2 * WHY_MAX];
	struct why why;

	if (report->defect.kind == DEFECT_NONE)
		return;
	decide_defect_why(&report->defect, report->name, &why);
	snprintf(text, sizeof(text), "%s; %s", why.text,
	    decide_defect_remedy(report->defect.kind));
	json_text(json, NULL, text);
}
