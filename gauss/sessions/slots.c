/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/slots.h"

#include <string.h>
#include <sys/param.h>

#include "gauss/sessions/session.h"
#include "lib/text.h"
#include "lib/why.h"

/* The characters that openGauss allows in a slot's name. */
#define NAME_CHARACTERS TEXT_ALNUM "_?<!-."

enum slot_column { COLUMN_NAME, COLUMN_TYPE, COLUMN_ACTIVE, COLUMN_POSITION };

struct reading {
	struct slots *slots;
	struct lsn end;
};

bool
slots_is_name(const char *text)
{
	return text != NULL && strlen(text) < SLOTS_NAME_MAX &&
	       text_has_only(text, NAME_CHARACTERS);
}

static bool
column_is(const char *column, const char *value)
{
	return column != NULL && strcmp(column, value) == 0;
}

static uint32_t
retained_mb(const char *position, struct lsn end)
{
	const struct lsn from = lsn_of(position);

	if (from.bytes == 0 || from.bytes > end.bytes)
		return 0;
	return (uint32_t)MIN((end.bytes - from.bytes) >> 20, UINT32_MAX);
}

void
slots_add(struct slots *slots, struct lsn end,
    const char *const columns[SLOTS_COLUMNS])
{
	const char *name = columns[COLUMN_NAME];
	struct slot slot = { .mb = retained_mb(columns[COLUMN_POSITION], end),
		.is_logical = column_is(columns[COLUMN_TYPE], "logical") };
	size_t n = strlen(slots->unused);

	if (!slots_is_name(name) ||
	    (!slot.is_logical && !column_is(columns[COLUMN_ACTIVE], "f")))
		return;
	TEXT_COPY(slot.name, name);
	if (slot.mb > slots->oldest.mb)
		slots->oldest = slot;
	if (slot.is_logical && slots->nlogical < UINT8_MAX)
		slots->nlogical++;
	if (!slot.is_logical && n + strlen(name) + 2 <= sizeof(slots->unused))
		TEXT_APPEND(slots->unused, "%s%s", n == 0 ? "" : " ", name);
}

static bool
parse_slot_row(void *context, const char *const columns[])
{
	const struct reading *reading = context;

	slots_add(reading->slots, reading->end, columns);
	return true;
}

/* The query selects a text, because a boolean is printed as "f" or "0",
 * depending on the database's compatibility mode. */
void
slots_observe(struct session *session, struct lsn end, struct moment deadline,
    struct slots *ret_slots)
{
	struct reading reading = { ret_slots, end };

	memset(ret_slots, 0, sizeof(*ret_slots));
	ret_slots->is_known = session_ask(session, deadline,
	    "select slot_name, slot_type,"
	    " case when active then 't' else 'f' end, restart_lsn"
	    " from pg_get_replication_slots()",
	    SLOTS_COLUMNS, parse_slot_row, &reading, NULL);
}

bool
slots_is_unused(const struct slots *slots, const char *name)
{
	return text_has_word(slots->unused, name);
}

bool
slots_drop_unused(struct session *session, const char *name,
    struct moment deadline, struct why *why)
{
	char literal[2 * SLOTS_NAME_MAX + 4], sql[384];

	if (!slots_is_name(name) ||
	    !session_quote(session, name, literal, sizeof(literal)))
		return why_fail(
		    why, "invalid name of a replication slot: %.64s", name);
	TEXT_FORMAT(sql,
	    "select pg_drop_replication_slot(slot_name::name)"
	    " from pg_get_replication_slots() where slot_name = %s"
	    " and slot_type = 'physical' and not active",
	    literal);
	return session_execute(session, deadline, sql, why);
}
