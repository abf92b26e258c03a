/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/decide_likeness.h"

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "gauss/files/likeness.h"
#include "lib/why.h"

/* Smaller differences in memory or free disk space are normal between machines
 * of the same kind. */
#define MEMORY_ENOUGH 0.75
#define DISK_ENOUGH   0.5

struct list {
	struct why *why;
	size_t n;
};

static void
add_separator(struct list *list)
{
	if (list->n > 0 && list->n < sizeof(list->why->text))
		list->n += (size_t)snprintf(list->why->text + list->n,
		    sizeof(list->why->text) - list->n, "; ");
}

static void
add_difference(struct list *list, const char *text)
{
	add_separator(list);
	if (list->n < sizeof(list->why->text))
		list->n += (size_t)snprintf(list->why->text + list->n,
		    sizeof(list->why->text) - list->n, "%s", text);
}

static bool
differ(uint32_t a, uint32_t b)
{
	return a != 0 && b != 0 && a != b;
}

static void
add_less(struct list *list, const char *what, uint32_t next, uint32_t primary,
    double enough)
{
	char text[96];

	if (next == 0 || primary == 0 || next >= primary * enough)
		return;
	if (primary == UINT32_MAX)
		snprintf(
		    text, sizeof(text), "%s: %u, not unlimited", what, next);
	else
		snprintf(
		    text, sizeof(text), "%s: %u, not %u", what, next, primary);
	add_difference(list, text);
}

static void
add_settings(struct list *list, const struct likeness *next,
    const struct likeness *primary)
{
	char text[96];

	for (unsigned i = 0; i < LIKENESS_SETTINGS; i++) {
		if (!differ(next->settings[i], primary->settings[i]))
			continue;
		snprintf(text, sizeof(text), "another %s", likeness_setting(i));
		add_difference(list, text);
	}
}

bool
decide_likeness(const struct likeness *next, const struct likeness *primary,
    struct why *ret_why)
{
	struct list list = { ret_why, 0 };

	why_set(ret_why, "%s", "");
	if (differ(next->hba, primary->hba))
		add_difference(&list, "other rules in pg_hba.conf");
	add_settings(&list, next, primary);
	add_less(&list, "fewer open files", next->nofile, primary->nofile, 1);
	add_less(&list, "less memory, in MB", next->memory_mb,
	    primary->memory_mb, MEMORY_ENOUGH);
	add_less(&list, "less free disk, in MB", next->free_mb,
	    primary->free_mb, DISK_ENOUGH);
	return list.n == 0;
}
