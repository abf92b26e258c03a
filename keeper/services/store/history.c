/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/history.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/replay_readers.h"
#include "lib/array.h"
#include "lib/text.h"

/* The number of entries with a lower term. */
static unsigned
index_of(const struct history *history, uint64_t term)
{
	unsigned at = 0;

	while (at < history->n && history->entries[at].term < term)
		at++;
	return at;
}

/* Each text begins with a semicolon, by which history_amend() accepts it. */
static const char *const endings[ENDING_KINDS] = {
	[ENDING_STOPPED] = "; its database had been stopped",
	[ENDING_DIED] = "; its database had died",
	[ENDING_HUNG] = "; its database hung",
	[ENDING_RESET] = "; it lost power or was reset",
	[ENDING_CUT_OFF] = "; its network was cut",
	[ENDING_NO_VIEW] = "; too few keepers answered it",
	[ENDING_STALLED] = "; it stalled",
	[ENDING_COROSYNC] = "; its Corosync ended or hung",
	[ENDING_KEEPER] = "; its keeper had ended",
	[ENDING_FENCED] = "; it was fenced",
};

bool
history_name_ending(struct promotion_entry *entry, enum ending_kind kind)
{
	return endings[kind] != NULL &&
	       TEXT_APPEND(entry->cause, "%s", endings[kind]);
}

/* Files and messages have this fact only in the wording of the cause. */
static bool
lacks_ending(const struct promotion_entry *entry)
{
	char absent[HISTORY_CAUSE_MAX];

	for (unsigned kind = 0; kind < ENDING_KINDS; kind++)
		if (endings[kind] != NULL &&
		    strstr(entry->cause, endings[kind]) != NULL)
			return false;
	TEXT_FORMAT(absent, HISTORY_ABSENT, entry->from);
	return strstr(entry->cause, absent) != NULL;
}

void
history_read_causes(struct history *history)
{
	EACH_OF (entry, history->entries, history->n)
		entry->lacks_ending = lacks_ending(entry);
}

bool
history_add(struct history *history, const struct promotion_entry *entry)
{
	struct promotion_entry *all = history->entries;
	unsigned at = index_of(history, entry->term);

	if (at < history->n && all[at].term == entry->term)
		return false;
	if (history->n < HISTORY_MAX) {
		memmove(
		    all + at + 1, all + at, (history->n - at) * sizeof(*all));
		history->n++;
	} else if (at > 0) {
		at--;
		memmove(all, all + 1, at * sizeof(*all));
	} else {
		return false;
	}
	all[at] = *entry;
	all[at].lacks_ending = lacks_ending(entry);
	return true;
}

static bool
names_loss(const struct promotion_entry *entry)
{
	return (entry->details.risks &
		   (HISTORY_HAS_LOST | HISTORY_WITHIN_LAG)) != 0;
}

bool
history_name_loss(
    struct promotion_entry *entry, const char *node, struct lsn to)
{
	char cause[2 * HISTORY_CAUSE_MAX], position[LSN_TEXT_MAX];

	if (names_loss(entry))
		return false;
	TEXT_FORMAT(cause, HISTORY_LOST " (%.24s had %s); %s", node,
	    lsn_text(to, position), entry->cause);
	TEXT_FORMAT(entry->cause, "%.*s", HISTORY_CAUSE_MAX - 1, cause);
	entry->details.risks |= HISTORY_HAS_LOST;
	return true;
}

static bool
append(struct promotion_entry *entry, const char *head, const char *text,
    const char *tail)
{
	size_t at = strlen(entry->cause), space = sizeof(entry->cause) - at;

	if ((size_t)snprintf(
		entry->cause + at, space, "%s%s%s", head, text, tail) < space)
		return true;
	entry->cause[at] = '\0';
	return false;
}

bool
history_name_readers(struct promotion_entry *entry, const char *node,
    const struct reader *reader, uint32_t n)
{
	char head[HISTORY_CAUSE_MAX], brief[32], full[HISTORY_CAUSE_MAX];
	char more[16] = "";

	TEXT_FORMAT(head, "; %.*s ended ", (int)strcspn(node, "."), node);
	if (strstr(entry->cause, head) != NULL)
		return false;
	if (n > 1)
		TEXT_FORMAT(more, " +%" PRIu32, n - 1);
	TEXT_FORMAT(brief, "session %" PRIu64, reader->id);
	TEXT_FORMAT(full, "%s (%.16s, %.16s)", brief, reader->user,
	    reader->application);
	return append(entry, head, full, more) ||
	       append(entry, head, brief, more) ||
	       append(entry, head, "sessions", "");
}

static bool
says_more(
    const struct promotion_entry *entry, const struct promotion_entry *known)
{
	size_t n = strlen(known->cause);

	return (names_loss(entry) && !names_loss(known)) ||
	       (strncmp(entry->cause, known->cause, n) == 0 &&
		   entry->cause[n] == ';');
}

bool
history_amend(struct history *history, const struct promotion_entry *entry)
{
	unsigned at = index_of(history, entry->term);
	struct promotion_entry *known = &history->entries[at];
	bool is_longer;

	if (at == history->n || known->term != entry->term ||
	    known->when_s != entry->when_s)
		return false;
	is_longer = entry->duration_ms > known->duration_ms;
	if (is_longer)
		known->duration_ms = entry->duration_ms;
	if (!says_more(entry, known))
		return is_longer;
	memcpy(known->cause, entry->cause, sizeof(known->cause));
	known->lacks_ending = lacks_ending(known);
	known->details.risks |= entry->details.risks;
	if (known->details.loss.unreported_ms == 0)
		known->details.loss = entry->details.loss;
	return true;
}

bool
history_export_to(struct history *history, const char *conninfo)
{
	if (strcmp(history->exported_to, conninfo) == 0)
		return false;
	TEXT_COPY(history->exported_to, conninfo);
	EACH_OF (entry, history->entries, history->n)
		entry->is_exported = false;
	return true;
}

bool
history_mark(struct history *history, uint64_t term, int64_t when_s)
{
	unsigned at = index_of(history, term);
	struct promotion_entry *entry = &history->entries[at];

	if (at == history->n || entry->term != term ||
	    entry->when_s != when_s || entry->is_exported)
		return false;
	entry->is_exported = true;
	return true;
}

void
history_get_marks(
    const struct history *history, struct history_marks *ret_marks)
{
	TEXT_COPY(ret_marks->exported_to, history->exported_to);
	ret_marks->n = 0;
	EACH_OF (entry, history->entries, history->n)
		if (entry->is_exported)
			ret_marks->marks[ret_marks->n++] =
			    (struct history_mark){ entry->term, entry->when_s };
}

void
history_set_marks(struct history *history, const struct history_marks *marks)
{
	(void)history_export_to(history, marks->exported_to);
	EACH_OF (mark, marks->marks, marks->n)
		(void)history_mark(history, mark->term, mark->when_s);
}

unsigned
history_count_unexported(const struct history *history)
{
	unsigned n = 0;

	EACH_OF (entry, history->entries, history->n)
		n += !entry->is_exported;
	return n;
}

bool
history_may_have_lost(const struct promotion_entry *entry)
{
	return entry->details.risks != 0;
}

#define BEGIN  HISTORY_LAG
#define MIDDLE " bytes of reported WAL, and at most "
#define END    " s of later commits"

void
history_write_loss(const struct loss *loss, char *ret_cause)
{
	int64_t tenths = (loss->unreported_ms + 99) / 100;

	snprintf(ret_cause, HISTORY_CAUSE_MAX,
	    BEGIN "%" PRIu64 MIDDLE "%" PRId64 ".%d" END, loss->bytes,
	    tenths / 10, (int)(tenths % 10));
}

bool
history_read_loss(const char *cause, struct loss *ret_loss)
{
	char again[HISTORY_CAUSE_MAX];
	unsigned seconds, tenths;
	struct loss loss;

	if (sscanf(cause, BEGIN "%10" SCNu64 MIDDLE "%7u.%1u", &loss.bytes,
		&seconds, &tenths) != 3)
		return false;
	loss.unreported_ms = (int64_t)seconds * 1000 + (int64_t)tenths * 100;
	/*
	 * sscanf() also accepts signs and blanks, and ignores the end of the
	 * text, so compare with the exact wording. A note about ended sessions
	 * may follow after a semicolon.
	 */
	history_write_loss(&loss, again);
	if (strcspn(cause, ";") != strlen(again) ||
	    strncmp(again, cause, strlen(again)) != 0)
		return false;
	*ret_loss = loss;
	return true;
}

/*
 * True if the cause is that of a forced promotion. A cause that names a gaussha
 * command counts as forced, unless that command is known to lose no commit.
 */
static bool
says_forced(const char *cause)
{
	if (text_starts(cause, "gaussha "))
		return !text_starts(cause, "gaussha switchover") &&
		       !text_starts(cause, "gaussha restart") &&
		       !text_starts(cause, "gaussha upgrade") &&
		       !text_starts(cause, "gaussha region switch");
	return text_starts(cause, "somebody forced it");
}

struct promotion_details
history_imply(const char *cause)
{
	struct promotion_details details = { 0 };
	const char *rest = strstr(cause, "; ");

	if (text_starts(cause, HISTORY_LOST)) {
		details.risks = HISTORY_HAS_LOST;
		cause = rest == NULL ? "" : rest + 2;
	}
	if (says_forced(cause))
		details.risks |= HISTORY_WAS_FORCED;
	if (text_starts(cause, HISTORY_BY_HAND))
		details.risks |= HISTORY_RAN_ALONE;
	if (text_starts(cause, HISTORY_LAG))
		details.risks |= HISTORY_WITHIN_LAG;
	(void)history_read_loss(cause, &details.loss);
	return details;
}

bool
history_needs_details(const struct promotion_entry *entry)
{
	const struct promotion_details *has = &entry->details;
	struct promotion_details implied = history_imply(entry->cause);

	return has->risks != implied.risks ||
	       has->loss.bytes != implied.loss.bytes ||
	       has->loss.unreported_ms != implied.loss.unreported_ms ||
	       has->passed_over.node[0] != '\0';
}
