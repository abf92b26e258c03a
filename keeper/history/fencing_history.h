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
struct qdevice;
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
void fencing_history_add(
    const char *target, const char *by, const char *device, const char *proof);

void fencing_history_on_group(
    uint32_t self, const struct partition_group *group);
/* Returns false for other kinds of packets. */
bool fencing_history_on_packet(const struct wire_packet *packet);
void fencing_history_on_written(bool ok);

/* Reports to the quorum device which of the missing nodes were fenced. */
void fencing_history_mark_fenced(struct qdevice *status);

const struct fencings *fencing_history_fencings(void);

/* Number of fencings that this keeper has learned about, including those in its
 * file, and the time of the newest one; 0: before the keeper started. */
unsigned fencing_history_nknown(void);
struct moment fencing_history_event_at(void);

/*
 * The keeper reads Pacemaker's fencing history, to add fencings by other
 * devices than fence_gaussha to the list.
 *
 * Pacemaker loses its history when the whole cluster stops. The first member of
 * the group reads it and sends new entries to the others. A node that promotes
 * a database after a loss also reads it, because the next step, the start of
 * the clients' address, needs the same proof.
 */

void fencing_poll_on_group(
    uint32_t self, const struct partition_group *group, struct moment now);

/*
 * Must be called often. is_awaited: this partition can continue as soon as a
 * fencing has succeeded. is_promoting: a database is being promoted on this
 * node.
 */
void fencing_poll_tick(bool is_awaited, bool is_promoting, struct moment now);

/* Returns the wall clock time of the node's last known fencing, or 0. */
int64_t fencing_poll_newest_s(const char *node);

/* Pure. Reads often after the loss of a member, otherwise rarely. */
struct fencing_poll_facts {
	bool is_first; /* first member of the group */
	bool is_awaited, is_promoting;
	bool is_known;       /* a fencing after the loss was found */
	unsigned npromoting; /* reads during a promotion since the loss */
	int64_t lost_ms;     /* since a member was lost */
	int64_t read_ms;     /* since the last read */
};
bool fencing_poll_is_due(const struct fencing_poll_facts *facts);

#endif
