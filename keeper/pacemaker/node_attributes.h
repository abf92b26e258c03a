/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_attributes.h - keeps Pacemaker informed about this node's database:
 * promotion score, failures, and the attributes shown by crm_mon -A.
 *
 * Each changed attribute starts Pacemaker's scheduler, which may delay a
 * failover. So failures, and scores while there is no primary, are sent at
 * once. All other attributes are sent when they have been stable for a while.
 */
#ifndef KEEPER_PACEMAKER_NODE_ATTRIBUTES_H
#define KEEPER_PACEMAKER_NODE_ATTRIBUTES_H

#include <stdbool.h>

#include "keeper/pacemaker/attribute_values.h"
#include "keeper/pacemaker/decide_score.h"
#include "lib/moment.h"

struct database;
struct report;
struct pacemaker_worker_answer;
struct pacemaker_worker_message;

struct node_attributes {
	/* Present values; positions may be older. */
	struct attribute_values seen;
	/* The values that Pacemaker has, as far as known. */
	struct attribute_values told;
	struct attribute_values sent; /* the message being sent */
	bool is_sent[ATTR_COUNT];
	bool is_on_its_way;
	/* A standby failed and Pacemaker must restart it. */
	bool is_failure_due;
	bool is_failure_sent; /* being sent */
	bool is_all_due;      /* send all attributes, even unchanged ones */
	/* Pacemaker has lost all attributes: send them at once. */
	bool is_forgotten;
	bool is_forgotten_sent;
	bool after_join; /* wait until the controller has joined again */
	struct score_verdict score;
	bool is_judged;       /* score is valid */
	enum score_kept kept; /* should this node have the permanent score? */
	struct moment changed_at, positions_at, all_at, failed_at, died_at;
	struct moment primary_at; /* when a primary was last online; 0: never */
	struct moment grant_at; /* when this node last had a grant; 0: never */
};

void node_attributes_init(struct database *database);

/* The server has stopped. */
void node_attributes_on_death(struct database *database, struct moment now);

/* The database is primary again, so an earlier failure no longer matters. */
void node_attributes_on_primary(struct database *database);

/* The database was stopped, so an earlier failure does not matter for its next
 * start. */
void node_attributes_forget_failure(struct database *database);

/* An agent has registered the database for the first time or again, so earlier
 * scores are invalid. */
void node_attributes_begin(struct database *database);

/* Pacemaker was restarted and may have lost all attributes. */
void node_attributes_renew(struct database *database);

/* Pacemaker has lost all attributes just now. is_controller: its controller has
 * exited. The other nodes delete the attributes before it joins again. */
void node_attributes_forgotten(struct database *database, bool is_controller);

/* Computes the attributes. node_attributes_next() sends them. */
void node_attributes_review(
    struct database *database, const struct report *own, struct moment now);

/*
 * Returns the next message for Pacemaker, or false if there is none at present.
 */
bool node_attributes_next(struct database *database, struct moment now,
    struct pacemaker_worker_message *ret_message);

/* Handles the result of the last message. */
void node_attributes_on_answer(struct database *database,
    const struct pacemaker_worker_answer *answer, struct moment now);

/* True if Pacemaker does not have this primary's new score yet and could prefer
 * a standby. */
bool node_attributes_is_outbid(const struct database *database);

/* True if the server has failed within the last 30 s. */
bool node_attributes_has_died(
    const struct database *database, struct moment now);

/* Returns the number of the restart in place on another node for which this
 * node has removed its promotion score; 0: none. */
unsigned node_attributes_yields(
    const struct database *database, struct moment now);

/* True if a failure was reported a moment ago and Pacemaker is handling it. */
bool node_attributes_is_death_reported(
    const struct database *database, struct moment now);

/* True if Pacemaker knows that this node must not be promoted. */
bool node_attributes_has_no_score(const struct database *database);

#endif
