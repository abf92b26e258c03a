/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database_manager.h - owns a database and its parts, and passes events to
 * them.
 *
 * Each function handles one event and returns without waiting. Actions are
 * carried out by the callbacks and by the database worker.
 */
#ifndef KEEPER_DATABASE_MANAGER_H
#define KEEPER_DATABASE_MANAGER_H

#include "keeper/database.h"
#include "keeper/electors_update.h"
#include "keeper/history/metadatabase_export.h"
#include "keeper/lease/leased_database.h"
#include "keeper/pacemaker/agent_reload.h"
#include "keeper/pacemaker/monitor_watch.h"
#include "keeper/pacemaker/node_attributes.h"
#include "keeper/pacemaker/probe_record.h"
#include "keeper/pacemaker/start_retry.h"
#include "keeper/promotion/checkpoint_run.h"
#include "keeper/promotion/commit_watch.h"
#include "keeper/promotion/double_primary.h"
#include "keeper/promotion/drain_run.h"
#include "keeper/promotion/incumbent.h"
#include "keeper/promotion/loss_limit.h"
#include "keeper/promotion/promotion_run.h"
#include "keeper/promotion/restart_in_place.h"
#include "keeper/promotion/switchover.h"
#include "keeper/region/region_state.h"
#include "keeper/replication/archive_handover.h"
#include "keeper/replication/hot_standby.h"
#include "keeper/replication/own_data.h"
#include "keeper/replication/port_watch.h"
#include "keeper/replication/read_only.h"
#include "keeper/replication/standby_task.h"
#include "keeper/replication/syncrep.h"
#include "keeper/replication/upstream.h"
#include "keeper/replication/wal_limit.h"
#include "lib/moment.h"

#define DATABASE_MANAGER_QUEUED_MAX 16

struct database_manager {
	struct database database;
	/* The daemon's callbacks, and three of the manager's. */
	struct database_callbacks callbacks;
	enum database_requester requester;
	/* Effects of the view that were not passed to the parts yet. */
	enum view_effect queued[DATABASE_MANAGER_QUEUED_MAX];
	unsigned nqueued;
	bool is_dispatching;
	struct attendance attendance;
	struct moment writing_since;
	unsigned nabandoned; /* writes of the record that took too long */
	struct moment reported_at;
	bool is_history_new;     /* newer than the file */
	bool is_history_written; /* a write is pending */
	bool is_orphaned;        /* a primary was lost recently */

	struct upstream upstream;
	struct blocking_readers blocking_readers;
	struct standby_task standby_task;
	struct own_data own_data;
	struct stalled stalled;
	struct consistency_state consistency;
	struct syncrep syncrep;
	struct read_only read_only;
	struct archive_handover archive_handover;
	struct wal_limit wal_limit;
	struct region_state region;
	struct promotion_run promotion_run;
	struct switchover switchover;
	struct drain_run drain_run;
	struct restart_in_place restart_in_place;
	struct double_primary double_primary;
	struct incumbent incumbent;
	struct loss_watch loss_watch;
	struct port_watch port_watch;
	struct commit_watch commit_watch;
	struct node_attributes node_attributes;
	struct agent_reload agent_reload;
	struct monitor_watch monitor_watch;
	struct probe_record probe_record;
	struct start_retry start_retry;
	struct metadatabase_export metadatabase_export;
	struct leased_database leased_database;
	struct checkpoint_run checkpoint_run;
};

/* found is the stored record, or NULL if there is none. */
void database_manager_init(struct database_manager *manager, const char *name,
    uint32_t tag, const struct database_callbacks *callbacks,
    const struct stored_state *found, const struct history *history);
void database_manager_done(struct database *database);

void database_manager_on_group(struct database *database, uint32_t self,
    const struct partition_group *group, struct moment now);
void database_manager_on_verdict(struct database *database,
    const struct partition_verdict *verdict, const char *not_exclusive,
    struct moment now);
/* Returns false if the packet is invalid. */
bool database_manager_on_packet(struct database *database, uint32_t sender,
    const struct wire_packet *packet, struct moment now);
void database_manager_on_written(
    struct database *database, uint32_t tag, bool ok, struct moment now);

/* Carries out everything that depends on time. Must be called often while
 * database_manager_is_busy(), and otherwise twice a second. */
void database_manager_tick(struct database *database, struct moment now);
bool database_manager_is_busy(const struct database *database);

/* This node's database is being promoted. */
bool database_manager_is_promoting(const struct database *database);

/* Updates the promotion score and the node attributes, and sends them to
 * Pacemaker when they are due. */
void database_manager_publish(struct database *database, struct moment now);

#endif
