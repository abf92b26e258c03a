/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/repeats.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Returns a free row, or one whose statement was sent only once; otherwise
 * statements that contain a time would fill the table. */
static struct repeat *
slot_for_new(struct repeats *repeats)
{
	struct repeat *slot = NULL;

	for (size_t i = 0; i < REPEATS_MAX; i++) {
		struct repeat *row = &repeats->rows[i];

		if (row->sql == NULL)
			return row;
		if (!row->is_ready && !row->is_refused)
			slot = row;
	}
	return slot;
}

struct repeat *
repeats_find(struct repeats *repeats, const char *sql)
{
	struct repeat *slot;

	/* The server cannot prepare "show". */
	if (strncmp(sql, "select ", 7) != 0)
		return NULL;
	for (size_t i = 0; i < REPEATS_MAX; i++)
		if (repeats->rows[i].sql != NULL &&
		    strcmp(repeats->rows[i].sql, sql) == 0)
			return &repeats->rows[i];
	slot = slot_for_new(repeats);
	if (slot != NULL) {
		free(slot->sql);
		slot->sql = strdup(sql);
	}
	return NULL;
}

void
repeats_name(const struct repeats *repeats, const struct repeat *repeat,
    char *ret_name, size_t size)
{
	snprintf(ret_name, size, "gaussha_%d", (int)(repeat - repeats->rows));
}

void
repeats_free(struct repeats *repeats)
{
	for (size_t i = 0; i < REPEATS_MAX; i++)
		free(repeats->rows[i].sql);
}
