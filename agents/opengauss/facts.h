/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * facts.h - all facts on which an action's decisions are based.
 *
 * observe.c, faults.c and keeper.c fill them in, and the pure decide_*()
 * functions use them. Plain data without pointers, so that a test can write
 * them as an initializer.
 */
#ifndef OPENGAUSS_FACTS_H
#define OPENGAUSS_FACTS_H

#include <limits.h>
#include <stdbool.h>

#include "agents/opengauss/decide_copy.h"
#include "agents/opengauss/origin.h"
#include "agents/opengauss/repair_rules.h"
#include "gauss/db_state.h"
#include "gauss/decide_overwrite.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/sessions/session.h"
#include "keeper/api/request.h"
#include "lib/why.h"

/* Data that one action leaves for the next on the same node (saved_state.h). */
struct memory {
	unsigned slow;       /* consecutive monitors without a reply in time */
	enum role last_role; /* last role that the server reported */
	enum repair_step repair;
	/*
	 * When that step began, or when its copy last made progress, in seconds
	 * since boot.
	 */
	unsigned repair_s;
	unsigned copied_kb; /* agent_facts.copy.kb at that time */
	unsigned crashed_s; /* when a stop found a starting server dead, or 0 */
	/* The repair began because the data is damaged. */
	bool is_damaged;
	bool is_ordered;            /* a rebuild that was ordered has begun */
	char repair_error[WHY_MAX]; /* why the last check refused, or "" */
	char copy_error[320];       /* why the last copy has failed, or "" */
	/* the instance is down because this agent rebuilds it */
	bool rebuilding;
	/* The repairer starts the server when the dead one has exited. */
	bool start_deferred;
	unsigned builds; /* builds since it last streamed */
	/* The term of the primary from which the last build copied. */
	unsigned built_term;
	unsigned built_leader; /* agent_facts.leader_id at that time */
	unsigned built_s; /* end of the last build, in seconds since boot */
	/* Why the rebuild waits for an administrator: an enum content, or 0 if
	 * it does not wait. */
	unsigned held;
	unsigned built_data; /* data_origin.data_id of the data in repair */
	/* The agent set the score to -INFINITY because no keeper replied. The
	 * keeper does not know that. */
	bool score_withdrawn;
	bool keeper_late; /* the last request to the keeper timed out */
	/* Consecutive monitors that found a full disk or an unfinished write.
	 */
	unsigned hangs;
	/* Consecutive monitors that found a standby that must become a cascade
	 * standby, or the other way round. */
	unsigned misplaced;
	/* Hash of the reason that the last monitor reported for a degraded
	 * instance, from decide_monitor_refresh_reason(); 0 if there was none.
	 */
	unsigned reason_hash;
	/* Number of restarts of a dead primary on this node, and time of the
	 * first, in seconds since boot. */
	unsigned restarts, restarts_begun_s;
	/* Start times of the present server and of the previous one, in seconds
	 * since boot. */
	unsigned launched_s, launched_before_s;
	/* The node attribute "zone", and when it was read. */
	char zone[REQUEST_NAME_MAX];
	unsigned zone_read_s;
};

enum disk_fault {
	DISK_SOUND,
	DISK_FULL,
	DISK_READ_ONLY,
	DISK_FAILS, /* a write failed: see disk_facts.error */
	DISK_HANGS, /* a write did not finish in time */
};

/* The first fault of a file system that has data, audit files or logs. */
struct disk_facts {
	struct moment probed_at; /* unset: the disks were not tested */
	enum disk_fault fault;
	int error;
	unsigned free_mb;
	unsigned temporary_mb; /* DISK_FULL: held by running queries */
	/* The hanging write began just now, so all earlier ones have
	 * finished. */
	bool is_new;
	char mount[160]; /* mount point of that file system */
	/*
	 * If there is no fault: a warning that the disk of the audit files or
	 * logs is filling up, or "".
	 */
	struct why warning;
};

/* Facts that cost too much for every observation. They are zero outside of
 * REPAIR_CHECKING. */
struct repair_inspection {
	bool is_done;
	bool is_empty;  /* no build has copied data into the directory yet */
	bool has_guest; /* see no_data_has_guest() */
	/*
	 * The inspection is valid only for this term of the primary and this
	 * task from the keeper.
	 */
	uint64_t term;
	uint8_t task;
	struct copy_facts copy;
	char tablespaces[PATH_MAX]; /* the primary's, separated by tabs */
	bool is_immovable;          /* REPAIR_DO_KEEP has failed */
	bool has_failed; /* REPAIR_DO_COPY has failed, or the node is fenced */
	/* The reason for either failure, or for the end of a copy. */
	struct why error;
};

struct agent_facts {
	unsigned now_s; /* seconds since boot */
	enum rebuild_policy policy;

	/* State of the process. */
	enum process_presence presence;
	pid_t pid;
	bool stuck;  /* stopped or in uninterruptible sleep */
	bool starts; /* a gs_ctl of this agent is still starting the server */

	/* State of the data and of its repair. */
	struct data_origin origin;
	struct repair_inspection inspection;
	enum build_progress build;
	struct {
		bool is_own; /* a build runs that this agent has begun */
		pid_t pid;   /* of its gs_ctl */
		/* It waits for the disk, or its progress cannot be measured. */
		bool is_busy;
		unsigned kb; /* read and written so far */
	} copy;

	/* State of the database. */
	bool answers;
	enum role wanted; /* the role in which it is started, or ROLE_UNKNOWN */
	enum session_failure failure; /* if it does not reply */
	char refusal[256];            /* message of the server or of libpq */
	struct server_state server;   /* if it replies */

	struct disk_facts disk; /* if it was checked */
	/* Message of the kernel or of a crash report about an uncorrected
	 * memory error, or "". */
	char memory_error[160];
	/* A fault of the node, or "". is_sick: another node should take over,
	 * because a restart would not help. Set by decide_sick(), or after a
	 * failed start. */
	struct why fault;
	bool is_sick;

	/* Set if the file of the unix socket at which the server listens is
	 * missing; otherwise "". */
	struct why lost_socket;

	/* The reason why the next start of the running server would fail, or
	 * "". */
	struct why start_defect;
	/*
	 * start_defect does not prevent a rebuild, because a running standby
	 * that needs one is useless anyway.
	 */
	bool defect_allows_build;

	/* For the keeper; zero unless a recurring monitor has filled it in. */
	struct request_monitor monitor;

	/* The reply of this node's keeper, in actions that register the
	 * instance. */
	bool is_registered; /* the keeper has registered the instance */
	struct why
	    keeper_problem; /* a problem that the keeper reports, or "" */
	struct answer_surroundings around; /* valid if is_registered */
	/* The keeper does not want a silent primary stopped (decide_stop.h). */
	bool keeps_primary;
	/* Identifies the region's leader if that is the source of a copy;
	 * otherwise 0. */
	unsigned leader_id;

	struct memory memory;
};

#endif
