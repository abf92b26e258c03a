/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fencing_history.h - keeps the list of fencings: stores it, and sends it to
 * the other nodes and to nodes that join.
 */
#ifndef KEEPER_HISTORY_FENCING_HISTORY_H
#define KEEPER_HISTORY_FENCING_HISTORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct fencings;
struct partition_group;
struct wire_packet;

/* Identifies the results of writes of this list. Above the tags of all
 * databases. */
#define FENCING_HISTORY_TAG 1000

struct fencing_history_callbacks {
	bool (*send)(const void *bytes, size_t nbytes);
	bool (*write)(
	    uint32_t tag, const char *file, const void *bytes, size_t nbytes);
};

/* Reads the file in directory, and logs if it is damaged. */
void fencing_history_init(
    const struct fencing_history_callbacks *callbacks, const char *directory);

/* Adds a fencing and sends it to the other nodes. proof is a sentence. */
void fencing_history_tell(
    const char *target, const char *by, const char *device, const char *proof);

/*
 * Adds a fencing by any device that Pacemaker has reported, unless it is known.
 */
struct fence_event;
void fencing_history_add_event(const struct fence_event *event);

void fencing_history_on_group(
    uint32_t self, const struct partition_group *group);
/* Returns false for other kinds of packets. */
bool fencing_history_on_packet(const struct wire_packet *packet);
void fencing_history_on_written(bool ok);

struct qdevice;

/* Reports to the quorum device which of the missing nodes were fenced. */
void fencing_history_tell_device(struct qdevice *status);

const struct fencings *fencing_history_fencings(void);

/* Number of fencings that this keeper has learned about, including those in its
 * file, and the time of the newest one; 0: before the keeper started. */
unsigned fencing_history_nknown(void);
struct moment fencing_history_news_at(void);

#endif
