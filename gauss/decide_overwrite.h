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

/* What is known about the data. The numbers are sent to other programs and
 * nodes: add new ones at the end. */
enum content {
	CONTENT_UNSEEN, /* not examined, or the examination failed */

	/* The next three prove that no acknowledged commit is lost. */
	CONTENT_NONE,      /* missing, empty, or left by an unfinished build */
	CONTENT_CONTAINED, /* the primary's history has all of it */
	CONTENT_UNACKNOWLEDGED, /* its extra WAL was never acknowledged */

	CONTENT_UNPROVEN,       /* a database, and no more is known */
	CONTENT_OTHER_DATABASE, /* it has another system identifier */
	CONTENT_STRANGER,       /* it has never followed a primary here */
	CONTENT_OTHER_HISTORY,  /* written under another line of primaries */
	CONTENT_AFTER_LOSS, /* a later promotion was allowed to lose commits */
	CONTENT_OUTSIDE,    /* its server was started or changed by hand */
	CONTENT_OTHER_REGION, /* from before the other region took over */
	CONTENT_SUPERSEDED,   /* from before a restore */
	CONTENT_ACKNOWLEDGED, /* acknowledged commits that the primary lacks */
};

#define CONTENT_LAST CONTENT_ACKNOWLEDGED
/* A flag that may be added to an enum content when it is sent: the server may
 * have acknowledged commits without a standby (gauss/markers/lone_run.h). */
#define CONTENT_RAN_ALONE 0x100

struct overwrite_facts {
	enum content content;
	bool can_keep;   /* it can be renamed, as far as is known */
	bool is_ordered; /* an administrator has agreed to lose this data */
};

enum overwrite {
	OVERWRITE_REFUSED, /* leave it as it is */
	/* Rename the data first. If that fails, decide again without
	 * can_keep. */
	OVERWRITE_KEEP,
	OVERWRITE_ALLOWED,
};

enum overwrite decide_overwrite(const struct overwrite_facts *facts);

/* Returns true if no acknowledged commit can be lost with such data. */
bool decide_overwrite_is_proof(enum content content);

/* Returns the end of a sentence that begins with "its data". */
const char *decide_overwrite_text(enum content content);

#endif
