/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database.h - the keeper's knowledge about one database: its record, the
 * reports of the other nodes, and, if it runs here, the database worker's
 * observations.
 *
 * The parts that act on it (replication, promotion, Pacemaker's attributes) are
 * only declared here, so that no folder includes a higher one.
 * database_manager.h owns them.
 */
#ifndef KEEPER_DATABASE_H
#define KEEPER_DATABASE_H

#include "keeper/api/request.h"
#include "keeper/database_callbacks.h"
#include "keeper/firewall/close_order.h"
#include "keeper/message_code.h"
#include "keeper/observer.h"
#include "keeper/own_defect.h"
#include "keeper/peers.h"
#include "keeper/record/history.h"
#include "keeper/record/view.h"
#include "lib/wire.h"

/* The progress of this node's promotion. */
enum database_grant {
	DATABASE_GRANT_NONE,
	DATABASE_GRANT_ASKED, /* waits for the other nodes */
	DATABASE_GRANT_HELD,  /* granted, being recorded, or being withdrawn */
};

struct primary_settings;

struct database {
	char name[WIRE_NAME_MAX]; /* "": place not in use */
	uint32_t tag;             /* a multiple of DATABASE_TAGS */
	uint32_t self;            /* node id; 0: not known yet */
	const struct database_callbacks *callbacks;
	const struct observer_callbacks *observer_callbacks;
	struct request_registration registration;
	bool is_registered;
	bool was_revoked;          /* since the keeper started: registry.h */
	struct moment attended_at; /* when an agent last registered it */
	/* The database's application_name. It is kept after an agent has
	 * unregistered the database, because a rule may still contain it. */
	char application_name[REPORT_NAME_MAX];

	struct view view;
	const char *not_exclusive;
	struct peers peers;
	struct report own;               /* as sent last */
	struct access_state access;      /* of this node: access_filter.h */
	enum access_proof others_access; /* of all other nodes */
	struct close_order order;        /* the last one for this node */
	struct moment ordered_at;        /* 0: there is none */
	struct own_defect own_defect;
	struct history history;
	struct observer observer;
	enum database_grant grant;
	bool has_primary;
	struct moment had_primary_at; /* when a primary last reported */
	struct moment active_at;      /* when a view was last active */
	/* When this primary began to reach fewer gateways than a standby; 0: it
	 * does not. */
	struct moment out_of_reach_since;

	struct database_manager *manager;
	struct upstream *upstream;
	struct blocking_readers *blocking_readers;
	struct standby_task *standby_task;
	struct own_data *own_data;
	struct stalled *stalled;
	struct consistency_state *consistency;
	struct syncrep *syncrep;
	struct read_only *read_only;
	struct archive_handover *archive_handover;
	struct wal_limit *wal_limit;
	struct region_state *region;
	struct promotion_run *promotion_run;
	struct switchover *switchover;
	struct drain_run *drain_run;
	struct restart_in_place *restart_in_place;
	struct double_primary *double_primary;
	struct incumbent *incumbent;
	struct loss_watch *loss_watch;
	struct port_watch *port_watch;
	struct commit_watch *commit_watch;
	struct node_attributes *node_attributes;
	struct agent_reload *agent_reload;
	struct monitor_watch *monitor_watch;
	struct probe_record *probe_record;
	struct start_retry *start_retry;
	struct metadatabase_export *metadatabase_export;
	struct leased_database *leased_database;
	struct checkpoint_run *checkpoint_run;
};

/* Requests an update of the record; the requester gets the result. */
void database_request(struct database *database,
    enum database_requester requester, const struct record *next);

/* Sends this node's report to the group if it has changed. */
void database_report(struct database *database, struct moment now);

/* Each sends a message to the group; false if that is impossible. */
bool database_send_call(struct database *database, enum message_code_kind kind,
    const struct message_call *call);
void database_send_promotion(
    struct database *database, const struct promotion_entry *entry);
bool database_send_switchover(
    struct database *database, const struct switchover_message *switchover);
bool database_send_task(
    struct database *database, const struct task_message *task);
bool database_send_peer(
    struct database *database, const struct new_peer_message *peer);
bool database_send_settings(
    struct database *database, const struct primary_settings *settings);
bool database_send_order(
    struct database *database, const struct close_order *order);

/* Sends the node a close_order with this node's parameters, of which
 * local_access must not be all. */
void database_order_rules(struct database *database, uint32_t node);

/* Returns true if this node's database may trust the other node's address.
 * Otherwise orders that node to set the rules of local_access. */
bool database_may_trust(struct database *database, uint32_t node);

/* Returns the reporting node's preferences, set by the administrator: enum
 * preference. */
unsigned database_preferences(
    const struct database *database, const struct report *report);

/* Returns this node's data; its incarnation is 0 while unknown. */
struct member database_data(const struct database *database);

#endif
