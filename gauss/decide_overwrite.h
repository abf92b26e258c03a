/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_overwrite.h - decides whether data may be deleted or overwritten.
 *
 * Every path that destroys a data directory, a tablespace or a replication slot
 * calls decide_overwrite(); doc/developers/safety.md lists them. It allows that
 * only if it is proven that no acknowledged commit is lost, or if an
 * administrator has ordered it. With all facts zero it refuses.
 */
#ifndef GAUSS_DECIDE_OVERWRITE_H
#define GAUSS_DECIDE_OVERWRITE_H

#include <stdbool.h>

/*
 * What is known about the data that is to be overwritten. These values are sent
 * to other programs and nodes, so add new ones at the end.
 */
enum content {
	CONTENT_UNSEEN, /* not examined, or the examination failed */

	/*
	 * With the next three values, overwriting the data is proven to lose no
	 * acknowledged commit.
	 */
	CONTENT_NONE,      /* missing, empty, or left by an unfinished build */
	CONTENT_CONTAINED, /* the primary has all of this data */
	/*
	 * The data has more WAL than the primary, but no commit in that WAL was
	 * acknowledged to a client.
	 */
	CONTENT_UNACKNOWLEDGED,

	/*
	 * The data is a database, but whether the primary has all of its
	 * commits is unknown.
	 */
	CONTENT_UNPROVEN,
	CONTENT_OTHER_DATABASE, /* it has another system identifier */
	/* The data has never been replicated from a primary of this cluster. */
	CONTENT_STRANGER,
	/*
	 * The data was written under a primary that is not among this cluster's
	 * recorded primaries.
	 */
	CONTENT_OTHER_HISTORY,
	/*
	 * The data is from before a promotion that may have lost commits, so it
	 * may be their only copy.
	 */
	CONTENT_AFTER_LOSS,
	CONTENT_OUTSIDE, /* its server was started or changed by hand */
	/*
	 * The data is from before the cluster of the other region (site) took
	 * over the primary role.
	 */
	CONTENT_OTHER_REGION,
	/* The data is from before the database was restored from a backup. */
	CONTENT_SUPERSEDED,
	CONTENT_ACKNOWLEDGED, /* acknowledged commits that the primary lacks */
};

#define CONTENT_LAST CONTENT_ACKNOWLEDGED
/* A flag that may be added to an enum content when it is sent: the server may
 * have acknowledged commits without a standby (gauss/markers/lone_run.h). */
#define CONTENT_RAN_ALONE 0x100

struct overwrite_facts {
	enum content content;
	/* The data can be renamed instead of deleted, as far as is known. */
	bool can_keep;
	bool is_ordered; /* an administrator has agreed to lose this data */
};

enum overwrite {
	OVERWRITE_REFUSED, /* leave the data as it is */
	/*
	 * Keep the old data by renaming it. If the rename fails, call
	 * decide_overwrite() again with can_keep set to false.
	 */
	OVERWRITE_KEEP,
	OVERWRITE_ALLOWED,
};

enum overwrite decide_overwrite(const struct overwrite_facts *facts);

/* Returns true if no acknowledged commit can be lost with such data. */
bool decide_overwrite_is_proof(enum content content);

/*
 * Describes the content for a message to the user. The text continues a
 * sentence that begins with "its data".
 */
const char *decide_overwrite_text(enum content content);

#endif
