/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_copy.h"

#include <string.h>

#include "gauss/decide_room.h"

/*
 * Decides whether the source is fit to be copied. A node without data may copy
 * a source that has lost a file: it loses nothing by that, and commits may be
 * waiting for it.
 */
static enum copy_verdict
judge_source(const struct copy_facts *facts, bool has_data)
{
	const struct copy_source *source = &facts->source;
	const struct data_files *files = &source->files.data;

	if (source->defect.kind == DEFECT_DAMAGE ||
	    source->defect.kind == DEFECT_DIRECTORY)
		return COPY_SOURCE_INCOMPLETE;
	if (!facts->cannot_examine_source && files->mb == 0)
		return COPY_SOURCE_UNEXAMINED;
	if (files->unreadable.name[0] != '\0')
		return COPY_SOURCE_UNREADABLE;
	if (files->lost.name[0] == '\0' || !has_data)
		return COPY_PERMITTED;
	return files->is_loss_confirmed ? COPY_SOURCE_DAMAGED
					: COPY_SOURCE_IN_DOUBT;
}

static bool
fits_into(const struct copy_facts *facts, uint64_t room_mb)
{
	return room_mb >= decide_room_least_mb(facts->needed_mb);
}

enum copy_verdict
decide_copy(const struct copy_facts *facts, struct copy_intent intent)
{
	enum copy_verdict verdict = judge_source(facts, intent.has_data);

	if (verdict != COPY_PERMITTED)
		return verdict;
	if (facts->needed_mb == 0)
		return COPY_SIZE_UNKNOWN;
	if (facts->missing_place.text[0] != '\0')
		return COPY_NO_PLACE;
	if (!fits_into(facts, (uint64_t)facts->free_mb + facts->own_mb))
		return COPY_NO_ROOM;
	/*
	 * If damaged data has been kept before, rebuild only on an
	 * administrator's order. Otherwise recurring damage would fill the disk
	 * with kept copies.
	 */
	if (intent.keeps_damaged_data && facts->damaged_copy[0] != '\0' &&
	    !intent.is_ordered)
		return COPY_SECOND_DAMAGE;
	return COPY_PERMITTED;
}

bool
decide_copy_needs_administrator(enum copy_verdict verdict)
{
	return verdict >= COPY_SOURCE_INCOMPLETE;
}

bool
decide_copy_fits_free_room(const struct copy_facts *facts)
{
	return fits_into(facts, facts->free_mb);
}

bool
decide_copy_fits_beside(const struct copy_facts *facts)
{
	return facts->needed_mb != 0 && !facts->has_short_disk &&
	       facts->free_mb >= decide_room_beside_mb(facts->needed_mb);
}

void
decide_copy_why(const struct copy_facts *facts, enum copy_verdict verdict,
    struct why *ret_why)
{
	const struct data_files *files = &facts->source.files.data;
	const char *name =
	    facts->source.name[0] != '\0' ? facts->source.name : "its source";

	switch (verdict) {
	case COPY_PERMITTED:
		why_set(ret_why, "%s", "");
		break;
	case COPY_SOURCE_UNEXAMINED:
		why_set(ret_why,
		    "the standby is not rebuilt until %s has examined its files",
		    name);
		break;
	case COPY_SOURCE_IN_DOUBT:
		why_set(ret_why,
		    "the standby is not rebuilt until the catalog of %s shows that its missing file %s is unused",
		    name, files->lost.name);
		break;
	case COPY_SIZE_UNKNOWN:
		why_set(ret_why,
		    "the standby is not rebuilt until %s has reported its size: %s",
		    name, facts->size_error.text);
		break;
	case COPY_SOURCE_INCOMPLETE:
		why_set(ret_why,
		    "the standby is not rebuilt, because the data of %s is incomplete: %s",
		    name, facts->source.defect.cause);
		break;
	case COPY_SOURCE_UNREADABLE:
		why_set(ret_why,
		    "the standby is not rebuilt, because the database's user cannot read %s in the data directory of %s: %s",
		    files->unreadable.name, name,
		    strerror((int)files->unreadable.error));
		break;
	case COPY_SOURCE_DAMAGED:
		why_set(ret_why,
		    "the standby is not rebuilt, because %s has lost its file %s, which the standby may still have: see gaussha check",
		    name, files->lost.name);
		break;
	case COPY_NO_PLACE:
		*ret_why = facts->missing_place;
		break;
	case COPY_NO_ROOM:
		why_set(ret_why,
		    "the standby must be rebuilt, but its disk is too small: %u MB are free, the primary has %u MB",
		    facts->free_mb + facts->own_mb, facts->needed_mb);
		break;
	case COPY_SECOND_DAMAGE:
		why_set(ret_why,
		    "the standby's data is damaged again, and %s is kept from the last time: find the cause, then run gaussha rebuild",
		    facts->damaged_copy);
		break;
	}
}
