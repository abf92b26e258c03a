/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/findings_json.h"

#include <stdio.h>

#include "lib/json.h"

static bool
has_place(const struct finding *finding, unsigned places)
{
	return (finding_kind_named(finding->id)->places & places) != 0;
}

void
findings_json_print(struct json *json, const struct findings *findings)
{
	json_open(json, "findings", '[');
	for (unsigned i = 0; i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];

		json_open(json, NULL, '{');
		json_text(json, "id", finding->id);
		json_text(
		    json, "severity", findings_severity(finding->severity));
		json_text(json, "node", finding->node);
		json_text(json, "sentence", finding->what.text);
		json_text(json, "remedy", finding->remedy);
		json_flag(json, "accepted", finding->is_accepted);
		json_close(json, '}');
	}
	json_close(json, ']');
}

void
findings_json_print_remarks(struct json *json, const struct findings *findings)
{
	char text[WHY_MAX + REMEDY_MAX + 2];

	json_open(json, "remarks", '[');
	for (unsigned i = 0; i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];
		bool has_remedy = has_place(finding, IN_REMARKS) &&
				  finding->remedy[0] != '\0';

		if (!has_place(finding, IN_REMARKS | IN_BARE_REMARKS))
			continue;
		snprintf(text, sizeof(text), "%s%s%s", finding->what.text,
		    has_remedy ? "; " : "", has_remedy ? finding->remedy : "");
		json_text(json, NULL, text);
	}
	json_close(json, ']');
}

void
findings_json_print_warnings(struct json *json, const struct findings *findings,
    enum finding_place place)
{
	json_open(json, "warnings", '[');
	for (unsigned i = 0; i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];

		if (!has_place(finding, place))
			continue;
		json_open(json, NULL, '{');
		json_text(json, "sentence", finding->what.text);
		json_text(json, "remedy", finding->remedy);
		json_flag(json, "fault", finding->severity == SEVERITY_FAULT);
		json_text(json, "id", finding->id);
		json_text(json, "node", finding->node);
		json_close(json, '}');
	}
	json_close(json, ']');
}
