/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/fencings.h"

#include <string.h>

static bool
is_same(const struct fencing *a, const struct fencing *b)
{
	return a->when_s == b->when_s && strcmp(a->target, b->target) == 0 &&
	       strcmp(a->by, b->by) == 0;
}

/* Returns the index for a new entry. Entries of the same second stay in order
 * of arrival. */
static unsigned
insertion_index(const struct fencings *fencings, int64_t when_s)
{
	unsigned at = 0;

	while (at < fencings->n && fencings->entries[at].when_s <= when_s)
		at++;
	return at;
}

static void
drop_oldest(struct fencings *fencings)
{
	fencings->n--;
	memmove(fencings->entries, fencings->entries + 1,
	    fencings->n * sizeof(fencings->entries[0]));
}

bool
fencings_add(struct fencings *fencings, const struct fencing *entry)
{
	unsigned at = insertion_index(fencings, entry->when_s);

	for (unsigned i = 0; i < fencings->n; i++)
		if (is_same(&fencings->entries[i], entry))
			return false;
	if (fencings->n == FENCINGS_MAX) {
		if (at == 0)
			return false;
		drop_oldest(fencings);
		at--;
	}
	memmove(fencings->entries + at + 1, fencings->entries + at,
	    (fencings->n - at) * sizeof(fencings->entries[0]));
	fencings->entries[at] = *entry;
	fencings->n++;
	return true;
}

/* A fencing may be proven this long before Pacemaker reports its end. */
#define SAME_S 15

static bool
is_about(const struct fencing *entry, int64_t when_s)
{
	if (strcmp(entry->device, FENCINGS_PACEMAKER) == 0)
		return entry->when_s == when_s;
	return entry->when_s <= when_s + 1 && entry->when_s >= when_s - SAME_S;
}

bool
fencings_know(
    const struct fencings *fencings, const char *target, int64_t when_s)
{
	for (unsigned i = 0; i < fencings->n; i++)
		if (strcmp(fencings->entries[i].target, target) == 0 &&
		    is_about(&fencings->entries[i], when_s))
			return true;
	return false;
}

bool
fencings_lately(const struct fencings *fencings, const char *target,
    int64_t within_ms, int64_t now_ms)
{
	for (unsigned i = 0; i < fencings->n; i++) {
		const struct fencing *entry = &fencings->entries[i];
		int64_t at_ms = entry->when_s * 1000;

		if (strcmp(entry->target, target) == 0 &&
		    strcmp(entry->device, FENCINGS_PACEMAKER) == 0 &&
		    at_ms <= now_ms && at_ms + 999 > now_ms - within_ms)
			return true;
	}
	return false;
}
