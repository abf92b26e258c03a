/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/attribute_values.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "keeper/pacemaker/decide_score.h"
#include "keeper/report.h"

static void
set_text(struct attribute_values *values, enum attribute_kind which,
    const char *value)
{
	snprintf(values->value[which], ATTRIBUTE_MAX, "%.*s", ATTRIBUTE_MAX - 1,
	    value);
}

static void
set_number(
    struct attribute_values *values, enum attribute_kind which, uint64_t number)
{
	snprintf(values->value[which], ATTRIBUTE_MAX, "%" PRIu64, number);
}

static void
format_build(const struct report *own, struct attribute_values *values)
{
	char text[32] = "building";

	if (own->percent >= 0)
		snprintf(text, sizeof(text), "building %d%%", own->percent);
	set_text(values, ATTR_STATE, text);
}

/*
 * For example "Standby Need repair (Disconnected)". A standby without a primary
 * alternates between connecting and disconnected. Both are shown as the same
 * state, because each change of an attribute starts Pacemaker's scheduler.
 */
static void
format_role(const struct report *own, struct attribute_values *values)
{
	char text[ATTRIBUTE_MAX];
	enum detail detail = own->detail == DETAIL_CONNECTING
				 ? DETAIL_DISCONNECTED
				 : own->detail;
	bool bare = detail == DETAIL_NORMAL || detail == DETAIL_UNKNOWN;

	snprintf(text, sizeof(text), "%s %s%s%s%s", role_text(own->role),
	    db_state_text(own->db_state), bare ? "" : " (",
	    bare ? "" : detail_text(detail), bare ? "" : ")");
	set_text(values, ATTR_STATE, text);
}

static void
format_state(const struct report *own, struct attribute_values *values)
{
	if (own->building)
		format_build(own, values);
	else if (own->running && own->answered)
		format_role(own, values);
	else if (own->running)
		set_text(values, ATTR_STATE, "does not answer");
}

static void
format_score(const struct score_verdict *score, struct attribute_values *values)
{
	if (score->score != SCORE_NONE) {
		set_number(values, ATTR_SCORE,
		    (uint64_t)score->score - score->distance);
		return;
	}
	set_text(values, ATTR_SCORE, ATTRIBUTE_NEVER);
	set_text(values, ATTR_PROMOTION, score->why.text);
}

/* For example "n2=Quorum n3=Async". */
static void
format_sync(const struct report *own, struct attribute_values *values)
{
	char *text = values->value[ATTR_SYNC];
	size_t n = 0;

	for (unsigned i = 0; i < own->nsenders && n < ATTRIBUTE_MAX; i++)
		n += (size_t)snprintf(text + n, ATTRIBUTE_MAX - n, "%s%s=%s",
		    n > 0 ? " " : "", own->senders[i].name,
		    own->senders[i].sync_state);
}

/* The primary reports whether this standby is synchronous. */
static void
format_is_sync(
    const struct attribute_source *source, struct attribute_values *values)
{
	const struct report *primary = source->primary;

	/* Constraints for a read-only address use this attribute, so it must
	 * not be set while reads may be incomplete. */
	if (source->own->is_inconsistent)
		return;
	for (unsigned i = 0; primary != NULL && i < primary->nsenders; i++) {
		const struct report_sender *sender = &primary->senders[i];

		if (strcasecmp(sender->name, source->own->application_name) ==
			0 &&
		    (strcasecmp(sender->sync_state, "Sync") == 0 ||
			strcasecmp(sender->sync_state, "Quorum") == 0))
			set_text(values, ATTR_SYNC, ATTRIBUTE_IS_SYNC);
	}
}

static void
format_positions(
    const struct attribute_source *source, struct attribute_values *values)
{
	const struct report *own = source->own, *primary = source->primary;
	char text[LSN_TEXT_MAX];

	if (own->lsn.bytes == 0)
		return;
	set_text(values, ATTR_LSN, lsn_text(own->lsn, text));
	if (primary == NULL || primary->node == own->node ||
	    primary->lsn.bytes == 0)
		return;
	set_number(values, ATTR_LAG,
	    primary->lsn.bytes > own->lsn.bytes
		? primary->lsn.bytes - own->lsn.bytes
		: 0);
}

/* For example "held (soft)". */
static void
format_lease(const struct report *own, struct attribute_values *values)
{
	char text[ATTRIBUTE_MAX];

	snprintf(text, sizeof(text), "held (%s)",
	    report_watchdog_text(own->watchdog));
	set_text(values, ATTR_LEASE, text);
}

void
attribute_values_fill(
    const struct attribute_source *source, struct attribute_values *ret_values)
{
	const struct report *own = source->own;

	memset(ret_values, 0, sizeof(*ret_values));
	if (!source->is_registered)
		return;
	format_score(source->score, ret_values);
	if (source->is_kept)
		set_number(ret_values, ATTR_KEPT, SCORE_KEPT);
	format_state(own, ret_values);
	if (own->leased)
		format_lease(own, ret_values);
	if (!own->running || !own->answered)
		return;
	if (own->term != 0)
		set_number(ret_values, ATTR_TERM, own->term);
	if (own->role == ROLE_PRIMARY) {
		set_text(ret_values, ATTR_RECORD, source->record);
		format_sync(own, ret_values);
	} else {
		format_is_sync(source, ret_values);
	}
	format_positions(source, ret_values);
}

void
attribute_values_name(const char *database, enum attribute_kind which,
    char ret_name[ATTRIBUTE_MAX])
{
	static const char *const suffixes[] = {
		[ATTR_STATE] = "state",
		[ATTR_PROMOTION] = "promotion",
		[ATTR_TERM] = "term",
		[ATTR_RECORD] = "record",
		[ATTR_LEASE] = "lease",
		[ATTR_SYNC] = "sync",
		[ATTR_LSN] = "lsn",
		[ATTR_LAG] = "lag",
	};

	if (which == ATTR_SCORE || which == ATTR_KEPT)
		pacemaker_score_attribute(database, ret_name);
	else
		snprintf(ret_name, ATTRIBUTE_MAX, "%s-%s", database,
		    suffixes[which]);
}

bool
attribute_values_is_position(enum attribute_kind which)
{
	return which == ATTR_LSN || which == ATTR_LAG;
}
