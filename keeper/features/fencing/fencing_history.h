/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fencing_history.h - keeps the list of fencings: stores it, and sends it to
 * the other nodes and to nodes that join.
 */
#ifndef KEEPER_FEATURES_FENCING_FENCING_HISTORY_H
#define KEEPER_FEATURES_FENCING_FENCING_HISTORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "cpg/partition.h"
#include "keeper/services/store/fencings.h"
#include "lib/background_task.h"
#include "lib/moment.h"
#include "ocf/fence_events.h"

struct keeper;
struct qdevice;
struct wire_packet;

/* Identifies the results of writes of this list. Above the tags of all
 * databases. */
#define FENCING_HISTORY_TAG 1000

/* The state of fencing_history.c. */
struct fencing_history {
	struct partition_group group;
	struct fencings fencings;
	unsigned nknown;
	struct moment event_at;
	struct moment retry_at; /* after a failed write */
	bool is_new;            /* newer than the file */
	bool is_written;        /* a write is pending */
};

/* Reads the file, and logs if it is damaged. */
void fencing_history_init(struct keeper *keeper);

/* Adds a fencing and sends it to the other nodes. proof is a sentence. */
void fencing_history_add(struct keeper *keeper, const char *target,
    const char *by, const char *device, const char *proof);

void fencing_history_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now);
/* Returns false for other kinds of packets. */
bool fencing_history_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now);
void fencing_history_on_written(struct keeper *keeper, bool ok);

/* Repeats a write that has failed. Must be called often. */
void fencing_history_tick(struct keeper *keeper, struct moment now);

/* Reports to the quorum device which of the missing nodes were fenced. */
void fencing_history_mark_fenced(
    const struct keeper *keeper, struct qdevice *status);

const struct fencings *fencing_history_fencings(const struct keeper *keeper);

/* Number of fencings that this keeper has learned about, including those in its
 * file, and the time of the newest one; 0: before the keeper started. */
unsigned fencing_history_nknown(const struct keeper *keeper);
struct moment fencing_history_event_at(const struct keeper *keeper);

/*
 * The keeper reads Pacemaker's fencing history, to add fencings by other
 * devices than fence_gaussha to the list.
 *
 * Pacemaker loses its history when the whole cluster stops. The first member of
 * the group reads it and sends new entries to the others. A node that promotes
 * a database after a loss also reads it, because the next step, the start of
 * the clients' address, needs the same proof. So this read is no part of
 * keeper/features/cib/snapshot.h, where it could wait for a slow CIB.
 */

/* The state of these reads. */
struct fencing_poll {
	struct fence_events *page, last;
	struct background_task reader;
	bool is_first;
	unsigned nmembers;
	unsigned npromoting; /* reads during a promotion since the loss */
	struct moment lost, read;
	int64_t lost_s; /* when the node was lost, by the wall clock */
};

void fencing_poll_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now);

/* Must be called often. */
void fencing_poll_tick(struct keeper *keeper, struct moment now);

/* Returns the wall clock time of the node's last known fencing, or 0. */
int64_t fencing_poll_newest_s(const struct keeper *keeper, const char *node);

/* Pure. Reads often after the loss of a member, otherwise rarely. */
struct fencing_poll_facts {
	bool is_first; /* first member of the group */
	/* This partition waits for a fencing before it can continue. */
	bool is_awaited;
	bool is_promoting;   /* this node is promoting a database */
	bool is_known;       /* a fencing after the loss was found */
	unsigned npromoting; /* reads during a promotion since the loss */
	int64_t lost_ms;     /* since a member was lost */
	int64_t read_ms;     /* since the last read */
};
bool fencing_poll_is_due(const struct fencing_poll_facts *facts);

#endif
