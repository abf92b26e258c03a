/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database.h - the keeper's knowledge about one database: its record, the
 * reports of the other nodes, and, if it runs here, the database worker's
 * observations.
 *
 * It contains the state of each part that acts on the database. A part is
 * named after its module, and database_events.c passes events to all of them.
 */
#ifndef KEEPER_DATABASE_H
#define KEEPER_DATABASE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "keeper/core/lease/leased_database.h"
#include "keeper/core/promotion/loss_limit.h"
#include "keeper/core/promotion/promotion_run.h"
#include "keeper/core/promotion/switchover.h"
#include "keeper/core/promotion/upstream.h"
#include "keeper/core/record/electors_update.h"
#include "keeper/core/record/view.h"
#include "keeper/core/region/region_state.h"
#include "keeper/core/sync/syncrep.h"
#include "keeper/core/view_run.h"
#include "keeper/features/access/close_order.h"
#include "keeper/features/cib/lrm_watch.h"
#include "keeper/features/cib/monitor_watch.h"
#include "keeper/features/handover/commit_watch.h"
#include "keeper/features/handover/double_primary.h"
#include "keeper/features/handover/drain_run.h"
#include "keeper/features/handover/incumbent.h"
#include "keeper/features/handover/restart_in_place.h"
#include "keeper/features/handover/standstill.h"
#include "keeper/features/handover/stop_watch.h"
#include "keeper/features/handover/switchover_request.h"
#include "keeper/features/handover/wal_test.h"
#include "keeper/features/history/cause_watch.h"
#include "keeper/features/history/metadatabase_export.h"
#include "keeper/features/pacemaker/node_attributes.h"
#include "keeper/features/pacemaker/start_retry.h"
#include "keeper/features/region/region_knowledge.h"
#include "keeper/features/replication/archive_backlog.h"
#include "keeper/features/replication/archive_permit.h"
#include "keeper/features/replication/hot_standby.h"
#include "keeper/features/replication/own_data.h"
#include "keeper/features/replication/port_watch.h"
#include "keeper/features/replication/read_only.h"
#include "keeper/features/replication/standby_task.h"
#include "keeper/features/replication/wal_limit.h"
#include "keeper/features/status/alerts.h"
#include "keeper/features/symptoms/file_watch.h"
#include "keeper/features/symptoms/own_defect.h"
#include "keeper/features/symptoms/result_watch.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/database/history_run.h"
#include "keeper/services/database/observer.h"
#include "keeper/services/group/peers.h"
#include "keeper/services/group/report.h"
#include "keeper/services/store/history.h"
#include "lib/moment.h"
#include "lib/wire.h"
#include "protocol/request.h"

struct database;
struct keeper;

/* Marks a member that only keeper/core/ may write. tests/host/lint/structure.py
 * compiles all other files with such members as constants. */
#ifndef CORE_STATE
#define CORE_STATE
#endif

/* A tag identifies a queued write to the disk. Its low bits say which of the
 * database's files is written. */
#define DATABASE_TAGS          8u
#define DATABASE_TAG_STATE     0u
#define DATABASE_TAG_HISTORY   1u
#define DATABASE_TAG_EXPORTED  2u
#define DATABASE_TAG_WATERMARK 3u
#define DATABASE_TAG_ENDING    4u

/*
 * How far this node is in obtaining a grant, the keepers' permission to promote
 * it.
 */
enum database_grant {
	DATABASE_GRANT_NONE,
	DATABASE_GRANT_ASKED, /* this node has requested the grant */
	/* The grant was given, or is being recorded or withdrawn. */
	DATABASE_GRANT_HELD,
};

struct database {
	char name[WIRE_NAME_MAX]; /* "": unused slot */
	/*
	 * The base of this database's tags in the disk queue; a multiple of
	 * DATABASE_TAGS.
	 */
	uint32_t tag;
	uint32_t self; /* node id; 0: not known yet */
	struct keeper *keeper;
	struct request_registration registration;
	bool is_registered;
	/* An agent has unregistered the database since the keeper started, by a
	 * request or by leaving a file (registry.h). */
	bool was_unregistered;
	/* When an agent last registered the database. */
	struct moment attended_at;
	/* The database's application_name. It is kept after an agent has
	 * unregistered the database, because the rule of synchronous standbys
	 * may still contain the name. */
	char application_name[REPORT_NAME_MAX];

	/* The state that keeper/core/ uses to decide on promotions. */
	CORE_STATE struct view view;
	/* The last record that all members are known to have stored. */
	CORE_STATE struct record agreed;
	CORE_STATE enum database_grant grant;
	CORE_STATE struct view_run view_run;
	CORE_STATE struct attendance attendance; /* electors_update.h */
	CORE_STATE struct upstream upstream;
	CORE_STATE struct syncrep syncrep;
	CORE_STATE struct promotion_run promotion_run;
	CORE_STATE struct switchover switchover;
	CORE_STATE struct loss_watch loss_watch;
	CORE_STATE struct leased_database leased_database;

	/* What is known about this node and the others. */
	const char *not_exclusive;
	struct peers peers;
	struct report own; /* the report that this node sent last */
	struct moment reported_at;
	/* Fills in this node's next report; see database_report.h. */
	void (*make_report)(
	    const struct database *database, struct report *ret_report);
	/* The packet filter rules in force on this node: access_filter.h. */
	struct access_state access;
	/* The weakest of the other nodes' packet filters. */
	enum access_proof others_access;
	/*
	 * The last message that ordered this node to set the packet filter
	 * rules of the parameter "local_access".
	 */
	struct close_order order;
	struct moment ordered_at; /* when that order arrived; 0: no order */
	bool has_saved_rows;      /* as in struct report */
	struct own_defect own_defect;
	struct history history;
	struct observer observer;
	bool has_primary;
	bool is_orphaned;             /* a primary was lost recently */
	struct moment had_primary_at; /* when a primary last reported */
	/*
	 * When this keeper was last in an active view, that is, in contact with
	 * a majority of the keepers.
	 */
	struct moment active_at;
	/* When this primary began to reach fewer gateways than a standby; 0: it
	 * does not. */
	struct moment out_of_reach_since;

	/* The other modules. */
	struct history_run history_run;
	struct blocking_readers blocking_readers;
	struct standby_task standby_task;
	struct own_data own_data;
	struct stalled stalled;
	struct consistency_state consistency;
	struct read_only read_only;
	struct archive_handover archive_handover;
	struct archive_hold archive_hold;
	struct archive_permit archive_permit;
	struct wal_limit wal_limit;
	struct region_state region;
	struct drain_run drain_run;
	struct restart_in_place restart_in_place;
	struct double_primary double_primary;
	struct incumbent incumbent;
	struct port_watch port_watch;
	struct commit_watch commit_watch;
	struct standstill_watch standstill;
	struct stop_watch stop_watch;
	struct wal_test wal_test;
	struct switchover_choice switchover_choice;
	struct node_attributes node_attributes;
	struct monitor_watch monitor_watch;
	struct lrm_watch lrm_watch;
	struct start_retry start_retry;
	struct cause_watch cause_watch;
	struct result_watch result_watch;
	struct file_watch file_watch;
	struct rebuild_error rebuild_error; /* standby_task.h */
	struct metadatabase_export metadatabase_export;
	struct alerts alerts;
	struct checkpoint_run checkpoint_run;
};

#endif
