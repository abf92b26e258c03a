/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_notice.h - what a keeper tells the other region, and its text for
 * gauss/sessions/notice.h. Pure.
 *
 * Format 2 is a notice of format 1 with further tokens, which release 0.5.0
 * ignores. A signature may follow them (region_signature.h).
 */
#ifndef KEEPER_REGION_REGION_NOTICE_H
#define KEEPER_REGION_REGION_NOTICE_H

#include "gauss/files/regions.h"
#include "keeper/firewall/access_proof.h"
#include "keeper/record/region.h"
#include "keeper/replication/candidate.h"
#include "keeper/report.h"
#include "lib/why.h"

/* Each region has at least two nodes. */
#define REGION_ANSWERS_MAX (REGIONS_HOSTS_MAX - 2)

/* The questions of a notice's readers. */
struct region_answers {
	unsigned n;
	uint64_t numbers[REGION_ANSWERS_MAX];
};

struct region_notice {
	char name[REGIONS_NAME_MAX];
	struct region region; /* without its leader */
	bool is_leaving;      /* a planned switch has begun */
	bool is_taking_over; /* a takeover was typed, and is not recorded yet */
	bool is_unconfirmed; /* it leads, but waits; never set by 0.5.0 */
	bool is_paused;      /* it would not promote a node */
	bool is_ready; /* for that: its cascades stream from the primary */
	unsigned nnodes, nstreaming;
	/* The primary, or the leader of a region that does not lead; "" if it
	 * does not answer. */
	char head[REPORT_NAME_MAX], head_host[REPORT_NAME_MAX];
	bool head_streams;
	struct position position; /* of the head */
	/* region_notice_hash() of each node's application_name. */
	unsigned nnames;
	uint32_t names[REGIONS_HOSTS_MAX];

	bool has_format_2;        /* otherwise the fields below are zero */
	enum access_proof filter; /* of all its nodes */
	bool all_verify;          /* each node's key has proven a notice */
	struct region_answers answers;
	/* wal_limit_least_room_mb(); 0: not known. */
	uint32_t room_mb;
	uint64_t loss_term; /* decide_content_last_loss() */
	uint32_t loss_id;
};

void region_notice_put(
    const struct region_notice *notice, char ret_text[WHY_MAX]);

/* Ignores further tokens, which a later release may add. */
bool region_notice_get(const char *text, struct region_notice *ret_notice);

/* Reads up to max numbers that are separated by spaces. */
void region_notice_get_answers(
    const char *text, unsigned max, struct region_answers *ret_answers);

/* Returns true if a node of the notice's region has this application_name. */
bool region_notice_names(const struct region_notice *notice, const char *name);

/* Ignores case, as openGauss does. */
uint32_t region_notice_hash(const char *application_name);

#endif
