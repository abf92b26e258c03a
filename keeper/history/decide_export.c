/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/history/decide_export.h"

enum export_verdict
decide_export(const struct export_facts *facts)
{
	int64_t patience_ms =
	    facts->is_primary ? EXPORT_PRIMARY_MS : EXPORT_OTHER_MS;

	if (!facts->is_wanted)
		return EXPORT_NOT_WANTED;
	if (facts->is_under_way)
		return EXPORT_LATER;
	if (facts->has_failed && facts->since_end_ms < EXPORT_AGAIN_MS)
		return EXPORT_LATER;
	if (facts->nuntold > 0 && facts->since_news_ms >= patience_ms)
		return EXPORT_TELL;
	if (!facts->was_tried || facts->has_failed ||
	    facts->since_end_ms >= EXPORT_LOOK_MS)
		return EXPORT_LOOK;
	return EXPORT_LATER;
}
