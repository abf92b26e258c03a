/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/decide_overwrite.h"

bool
decide_overwrite_is_proof(enum content content)
{
	return content == CONTENT_NONE || content == CONTENT_CONTAINED ||
	       content == CONTENT_UNACKNOWLEDGED;
}

/*
 * Data that was not examined is not even renamed, unless an administrator has
 * ordered the overwrite. The next examination may prove that the data is
 * dispensable, whereas renaming it always costs a full build.
 */
enum overwrite
decide_overwrite(const struct overwrite_facts *facts)
{
	if (decide_overwrite_is_proof(facts->content))
		return OVERWRITE_ALLOWED;
	if (facts->content == CONTENT_UNSEEN && !facts->is_ordered)
		return OVERWRITE_REFUSED;
	if (facts->can_keep)
		return OVERWRITE_KEEP;
	return facts->is_ordered ? OVERWRITE_ALLOWED : OVERWRITE_REFUSED;
}

const char *
decide_overwrite_text(enum content content)
{
	switch (content) {
	case CONTENT_UNSEEN:
		return "has not been examined yet";
	case CONTENT_NONE:
		return "is missing or half built";
	case CONTENT_CONTAINED:
		return "has nothing that the primary lacks";
	case CONTENT_UNACKNOWLEDGED:
		return "has no acknowledged commit that the primary lacks";
	case CONTENT_UNPROVEN:
		break;
	case CONTENT_OTHER_DATABASE:
		return "belongs to another database, with another system identifier";
	case CONTENT_STRANGER:
		return "has never followed a primary of this cluster";
	case CONTENT_OTHER_HISTORY:
		return "was written under a primary that is not in this cluster's history";
	case CONTENT_AFTER_LOSS:
		return "is from before a promotion that may have lost commits";
	case CONTENT_OUTSIDE:
		return "may have commits of a server that was started or changed by hand";
	case CONTENT_OTHER_REGION:
		return "may have rows that the other region lacks";
	case CONTENT_SUPERSEDED:
		return "is from before the last restore";
	case CONTENT_ACKNOWLEDGED:
		return "has acknowledged commits that the primary lacks";
	}
	return "may have commits that no other node has";
}
