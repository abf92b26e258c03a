/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * maintenance.h - keeps the record's pause in line with Pacemaker's maintenance
 * mode.
 *
 * Also carries out the steps of all other pauses. The mode comes from
 * keeper/features/cib/snapshot.h.
 */
#ifndef KEEPER_FEATURES_CIB_MAINTENANCE_H
#define KEEPER_FEATURES_CIB_MAINTENANCE_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/core/record/pause.h"
#include "keeper/features/cib/snapshot_xml.h"
#include "keeper/services/database/database_list.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct keeper;
struct why;

/*
 * Promotions are paused while Pacemaker is in maintenance mode.
 *
 * In maintenance mode, an administrator may stop Pacemaker and Corosync on the
 * primary's node, and the database keeps running without a lease. This is safe
 * only if all other keepers have agreed to promote no node. They allow
 * promotions again when the primary has a lease, or when its node is gone.
 * record/pause.h describes the steps.
 */

/* A node is gone if there was no sign of it for this long. */
#define MAINTENANCE_GONE_MS 10000
/* After the primary's node has returned, the end of a pause waits this long for
 * its Pacemaker. Until that has joined, the DC would promote another node. */
#define MAINTENANCE_JOIN_MS 30000
/* The first member of the group acts at once, each further one after this
 * additional delay, in case Pacemaker is stopped on the first. */
#define MAINTENANCE_TURN_MS 2000

enum maintenance_primary {
	MAINTENANCE_PRIMARY_NONE,   /* the record names no primary */
	MAINTENANCE_PRIMARY_SAFE,   /* online with a lease, or stopped */
	MAINTENANCE_PRIMARY_UNSURE, /* online, but without a lease so far */
	/* It has just returned with a lease, but its Pacemaker has not. */
	MAINTENANCE_PRIMARY_JOINING,
	/* Running while the cluster is stopped on its node. */
	MAINTENANCE_PRIMARY_BESIDE,
	MAINTENANCE_PRIMARY_AWAY, /* no sign of it */
};

struct maintenance_facts {
	enum maintenance seen; /* Pacemaker's present mode */
	bool is_active;  /* the view is active, so the record can be changed */
	bool is_ordered; /* the record has a pause for maintenance */
	enum pause_next next;
	enum maintenance_primary primary;
	const char *node;   /* the recorded primary's name */
	int64_t away_ms;    /* since the last sign of the primary's node */
	int64_t differs_ms; /* duration of the mismatch with the record */
	unsigned nbefore;   /* members with a lower node id */
};

enum maintenance_verdict {
	MAINTENANCE_NOTHING,
	MAINTENANCE_ORDERS,    /* start the pause with pause_order() */
	MAINTENANCE_WITHDRAWS, /* end that pause */
	MAINTENANCE_ADVANCES,  /* continue with pause_advance() */
};

/* True if the record does not match Pacemaker's mode. */
bool decide_maintenance_differs(const struct maintenance_facts *facts);

enum maintenance_verdict decide_maintenance(
    const struct maintenance_facts *facts);

/* Sets ret_why to what an administrator should know before or after stopping
 * the cluster's services, or to "". */
void decide_maintenance_why(
    const struct maintenance_facts *facts, struct why *ret_why);

/* The state of maintenance.c. */
struct maintenance_watch {
	/* When the record last had no pause for maintenance. */
	struct moment unpaused_at[DATABASES_MAX];
	/* When Pacemaker and the record last agreed. */
	struct moment agreed[DATABASES_MAX];
	/* The last sign of the recorded primary's node. */
	struct moment alive_at[DATABASES_MAX];
	/* When that node was last outside of an active view. */
	struct moment outside_at[DATABASES_MAX];
};

void maintenance_init(struct keeper *keeper, struct moment now);

/* Must be called often. */
void maintenance_tick(struct keeper *keeper, struct moment now);

/* Sets ret_why to what an administrator should know, or to "". */
void maintenance_why(
    const struct database *database, struct moment now, struct why *ret_why);

#endif
