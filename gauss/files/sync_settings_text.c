/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/sync_settings.h"

#include <stdio.h>

static const struct {
	enum sync_settings_gap gap;
	const char *text;
} texts[] = {
	{ SYNC_SETTINGS_MOST_AVAILABLE, "most_available_sync is on" },
	{ SYNC_SETTINGS_COMMIT_LEVEL, "synchronous_commit is below on" },
	{ SYNC_SETTINGS_NO_STREAM, "enable_stream_replication is off" },
	{ SYNC_SETTINGS_NO_SENDERS, "max_wal_senders is 0" },
	{ SYNC_SETTINGS_NORMAL_MODE, "it runs as Normal, without replication" },
};

const char *
sync_settings_text(unsigned gaps, char *buf, size_t size)
{
	size_t used = 0;

	buf[0] = '\0';
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]) && used < size;
	     i++)
		if ((gaps & (unsigned)texts[i].gap) != 0)
			used += (size_t)snprintf(buf + used, size - used,
			    "%s%s", used > 0 ? " and " : "", texts[i].text);
	return buf;
}
