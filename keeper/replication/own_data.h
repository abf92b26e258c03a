/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_data.h - what the keeper knows about the commits in this node's data:
 * maintains the watermark, gives the agent the verdict of decide_content(), and
 * publishes a loss that it detects.
 */
#ifndef KEEPER_REPLICATION_OWN_DATA_H
#define KEEPER_REPLICATION_OWN_DATA_H

#include "keeper/replication/decide_content.h"
#include "lib/moment.h"

struct answer_surroundings;
struct database;
struct report;

struct own_data {
	struct watermark watermark;
	bool is_inherited;        /* see struct content_facts */
	bool is_new;              /* newer than the file */
	bool is_writing;          /* a write is pending */
	struct moment written_at; /* end of the last write */
	struct lsn acknowledged;  /* by this node as the primary */
	struct lsn granted_end;   /* of its WAL, when first seen as that */
	uint64_t primary_term;    /* of the recorded primary, */
	struct moment primary_at; /* and since when it runs with it */
	/* Why the agent does not rebuild the data; CONTENT_UNSEEN: it does not
	 * wait for an administrator. */
	enum content held;
	bool ran_alone; /* by the agent's note: gauss/files/lone_run.h */
	bool was_promoted_by_hand;
	int64_t standby_run;    /* the server's run, while it is a standby */
	int64_t replicated_run; /* of the server; see own_data_tell() */
};

/* found is the stored watermark, or NULL. Without one, is_inherited is true if
 * an earlier release has managed this database here. */
void own_data_load(struct database *database, const struct watermark *found,
    bool is_inherited);

void own_data_review(struct database *database, struct moment now);

void own_data_on_written(struct database *database, bool ok, struct moment now);

/* Returns the facts about this node's data: as observed if its server runs,
 * otherwise as stored. */
struct content_facts own_data_facts(
    const struct database *database, struct moment now);

/*
 * Sets content and sees_server. is_replicated: since the server's start, the
 * recorded primary has streamed to it; or it is that primary, and its standbys
 * have the WAL that it had at its grant. is_astray: this standby streams from
 * another primary, or was promoted by hand.
 */
void own_data_tell(const struct database *database, struct moment now,
    struct answer_surroundings *around);

void own_data_report(const struct database *database, struct report *report);

#endif
