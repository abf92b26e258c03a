/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * snapshot.h - the keeper's reader of Pacemaker's configuration and status.
 *
 * One child process reads them after each change of the configuration, and the
 * modules use its snapshot. Changes of the status are not announced, so a
 * module that depends on one specifies how new the snapshot must be.
 *
 * Only a current snapshot proves that something is absent. A snapshot is
 * current since a moment if its read began then or later and succeeded, and the
 * configuration has not changed since the read began.
 */
#ifndef KEEPER_FEATURES_CIB_SNAPSHOT_H
#define KEEPER_FEATURES_CIB_SNAPSHOT_H

#include <stdbool.h>

#include "keeper/features/cib/snapshot_xml.h"
#include "lib/background_task.h"
#include "lib/moment.h"

struct keeper;

/*
 * The parts of a snapshot, the keeper's copy of Pacemaker's state. Reading one
 * means running crm_mon or cibadmin, so each is read only when it is due.
 */
enum snapshot_part { SNAPSHOT_STATUS, SNAPSHOT_CIB, SNAPSHOT_PARTS };

struct snapshot {
	bool has[SNAPSHOT_PARTS];
	struct snapshot_status status;
	struct snapshot_cib cib;
};

/* One read of Pacemaker's status or of the CIB. */
struct snapshot_read {
	struct moment begun_at; /* 0: the part was not read yet */
	unsigned changes;       /* cib_watch.count at that time */
	bool has_failed;
};

/* The watch of the file in which Pacemaker stores its configuration. */
struct cib_watch {
	bool is_open;
	int fd;
	unsigned count; /* changes with the configuration */
};

/* Returns a descriptor that is readable after a change, or -1. */
int cib_watch_open(void);

/* Returns true if the file has changed. ret_lost is set if the directory was
 * replaced. */
bool cib_watch_read(int fd, bool *ret_lost);

void cib_watch_stop(struct keeper *keeper);

/* The state of snapshot.c. */
struct snapshot_reader {
	struct cib_watch watch;
	struct snapshot last;  /* each part as it was last read with success */
	struct snapshot *page; /* the child's result */
	struct background_task task;
	struct snapshot_read running;
	/* When cib_watch_start() was last tried. */
	struct moment watched_at;
	struct {
		bool is_wanted, is_running;
		struct moment wanted_since;
		struct snapshot_read ended;
	} parts[SNAPSHOT_PARTS];
};

/*
 * Requests a read of Pacemaker's status or of the CIB, unless the last read of
 * that part succeeded, began at `since` or later, and the configuration has not
 * changed since. From then on the part is also read after each change of the
 * configuration, and again after a failed read.
 */
void snapshot_want(
    struct keeper *keeper, enum snapshot_part part, struct moment since);

/*
 * Returns true until a read of the part has ended, with or without success,
 * that began at `since` or later and after the last change of the
 * configuration.
 */
bool snapshot_is_pending(
    const struct keeper *keeper, enum snapshot_part part, struct moment since);

/* These return NULL unless the last read of the part succeeded, began at
 * `since` or later, and the configuration has not changed since it began.
 * MOMENT_UNSET accepts any age. */
const struct snapshot_cib *snapshot_current_cib(
    const struct keeper *keeper, struct moment since);
const struct snapshot_status *snapshot_current_status(
    const struct keeper *keeper, struct moment since);

/* Returns the result of the last read, even if a change has followed. NULL if
 * that read has failed. */
const struct snapshot_status *snapshot_latest_status(
    const struct keeper *keeper);

/* For display: returns the last CIB that was read, however old, or NULL. */
const struct snapshot_cib *snapshot_known_cib(const struct keeper *keeper);

/* For display: returns the last known value of a cluster property whose name
 * begins with "gaussha-". "" if it is not set, NULL if that is unknown. */
const char *snapshot_property(const struct keeper *keeper, const char *name);

/* Must be called often, after the modules that call snapshot_want(). Does not
 * block. */
void snapshot_tick(struct keeper *keeper, struct moment now);

#endif
