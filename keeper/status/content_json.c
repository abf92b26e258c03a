/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/content_json.h"

#include "gauss/decide_overwrite.h"
#include "keeper/peers.h"
#include "keeper/status/warning_json.h"
#include "lib/json.h"
#include "lib/why.h"

static void
describe_loss(const struct report *report, struct warning *ret_warning)
{
	const struct lost_wal *lost = &report->lost;
	char from[LSN_TEXT_MAX] = "", to[LSN_TEXT_MAX];

	if (lost->from.bytes != 0)
		(void)lsn_text(lost->from, from);
	why_set(&ret_warning->sentence,
	    "acknowledged commits are lost: the primary is missing the WAL that %s had %s%s%sup to %s",
	    report->name, from[0] == '\0' ? "" : "from ", from,
	    from[0] == '\0' ? "" : " ", lsn_text(lost->to, to));
	why_set(&ret_warning->remedy,
	    "save the rows from the copy DATADIR.before-TIME on %s, then delete or move all such copies",
	    report->name);
	if (report->held != CONTENT_UNSEEN)
		why_set(&ret_warning->remedy,
		    "save the rows from the data directory of %s",
		    report->name);
	ret_warning->is_fault = !lost->was_allowed;
}

static void
describe_held_rebuild(const struct report *report, struct warning *ret_warning)
{
	why_set(&ret_warning->sentence, "%s is not rebuilt: its data %s",
	    report->name, decide_overwrite_text((enum content)report->held));
	why_set(&ret_warning->remedy,
	    "copy its data with cp -aL if you need it, then run gaussha rebuild %s",
	    report->name);
	ret_warning->is_fault = true;
}

static void
print_content_warnings(struct json *json, const struct peers *peers,
    struct moment now,
    void (*print)(struct json *json, const struct warning *warning))
{
	struct warning warning;

	PEERS_EACH_HEARD (report, peers, now) {
		if (report->lost.to.bytes != 0) {
			describe_loss(report, &warning);
			print(json, &warning);
		}
		if (report->held != CONTENT_UNSEEN) {
			describe_held_rebuild(report, &warning);
			print(json, &warning);
		}
	}
}

static void
print_remark_with_remedy(struct json *json, const struct warning *warning)
{
	struct why why;

	why_set(&why, "%.250s; %.250s", warning->sentence.text,
	    warning->remedy.text);
	json_text(json, NULL, why.text);
}

void
content_json_print(
    struct json *json, const struct peers *peers, struct moment now)
{
	json_open(json, "content", '{');
	json_open(json, "warnings", '[');
	print_content_warnings(json, peers, now, warning_json_print);
	json_close(json, ']');
	json_close(json, '}');
}

void
content_json_print_remarks(
    struct json *json, const struct peers *peers, struct moment now)
{
	struct why why;

	print_content_warnings(json, peers, now, print_remark_with_remedy);
	PEERS_EACH_HEARD (report, peers, now) {
		if (!report->running || !report->survey.has_kept_copy ||
		    report->lost.to.bytes != 0)
			continue;
		why_set(&why,
		    "%s has former data beside its data directory, with \".before-\" and a time in the name: gaussha copy open reads it; delete it when you no longer need it",
		    report->name);
		json_text(json, NULL, why.text);
	}
}
