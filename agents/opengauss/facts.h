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
#include "lib/why.h"
#include "protocol/request.h"

/* Data that one action leaves for the next on the same node (saved_state.h). */
struct memory {
	/* Monitors in a row to which the server did not reply in time. */
	unsigned slow;
	enum role last_role; /* last role that the server reported */
	enum repair_step repair;
	/*
	 * When the present repair step began, or when its copy last made
	 * progress, in seconds since boot.
	 */
	unsigned repair_s;
	/* Progress of the copy at the time repair_s (agent_facts.copy.kb). */
	unsigned copied_kb;
	/*
	 * When a stop action found that the server had died during its start,
	 * in seconds since boot; 0: it did not.
	 */
	unsigned crashed_s;
	/* The repair began because the data is damaged. */
	bool is_damaged;
	/* A rebuild that an administrator ordered has begun. */
	bool is_ordered;
	/* Why the last check did not permit the rebuild, or "". */
	char repair_error[WHY_MAX];
	char copy_error[320]; /* why the last copy has failed, or "" */
	/* the instance is down because this agent rebuilds it */
	bool rebuilding;
	/*
	 * The start is postponed: the repairer starts the server once the
	 * process of the dead server has exited.
	 */
	bool start_deferred;
	/*
	 * The number of times that "gs_ctl build" has run since the standby
	 * last streamed.
	 */
	unsigned builds;
	/*
	 * The term (a number that grows with each promotion) of the primary
	 * from which the last build copied.
	 */
	unsigned built_term;
	/*
	 * Identifies the node of this region from which the last build copied:
	 * the value of agent_facts.leader_id when that build began.
	 */
	unsigned built_leader;
	unsigned built_s; /* end of the last build, in seconds since boot */
	/*
	 * If the rebuild waits for an administrator because it might destroy
	 * data, the classification of that data (enum content); otherwise 0.
	 */
	unsigned held;
	/*
	 * A hash that identifies the data under repair (data_origin.data_id).
	 */
	unsigned built_data;
	/*
	 * The agent has set the promotion score to -INFINITY because no keeper
	 * replied, and the keeper does not know that yet.
	 */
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
	/*
	 * With DISK_FULL: the space that temporary files of running queries
	 * take.
	 */
	unsigned temporary_mb;
	/*
	 * With DISK_HANGS: the write that hangs is this check's own, so those
	 * of all earlier checks have finished.
	 */
	bool is_new;
	char mount[160]; /* mount point of that file system */
	/*
	 * If there is no fault: a warning that the disk of the audit files or
	 * logs is filling up, or "".
	 */
	struct why warning;
};

/*
 * The facts for a rebuild that are too expensive to collect at every
 * observation. They are zero unless the repair is in the step REPAIR_CHECKING.
 */
struct repair_inspection {
	bool is_done;
	bool is_empty; /* no build has copied data into the directory yet */
	/*
	 * Data that this cluster did not put there has appeared in the
	 * directory: see no_data_has_guest().
	 */
	bool has_guest;
	/*
	 * The primary's term (its promotion number) and the administrator's
	 * pending request (enum request_task) when these facts were collected.
	 * The facts are outdated once either changes.
	 */
	uint64_t term;
	uint8_t task;
	struct copy_facts copy;
	/* The locations of the primary's tablespaces, separated by tabs. */
	char tablespaces[PATH_MAX];
	/* The old data could not be renamed (REPAIR_DO_KEEP). */
	bool is_immovable;
	/*
	 * The copy could not begin (REPAIR_DO_COPY), or this node is marked as
	 * fenced.
	 */
	bool has_failed;
	/*
	 * The reason for is_immovable or has_failed, or why a copy was ended.
	 */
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
		/* A "gs_ctl build" that this agent has begun is running. */
		bool is_own;
		pid_t pid; /* of the build's gs_ctl */
		/*
		 * The build waits for the disk, or its progress cannot be
		 * measured.
		 */
		bool is_busy;
		unsigned kb; /* kB that the build has read and written so far */
	} copy;

	/* State of the database. */
	bool answers;
	/*
	 * Whether this node should be a standby or a cascade standby, or
	 * ROLE_UNKNOWN.
	 */
	enum role wanted;
	enum session_failure failure; /* why the server did not reply */
	char refusal[256];            /* message of the server or of libpq */
	struct server_state server;   /* valid if the server has replied */

	struct disk_facts disk; /* valid after faults_probe_disk() */
	/* Message of the kernel or of a crash report about an uncorrected
	 * memory error, or "". */
	char memory_error[160];
	/*
	 * `fault` describes a fault of the node, or is "". is_sick says that
	 * another node should take over, because a restart would not help. Both
	 * are set by decide_sick(), or after a failed start.
	 */
	struct why fault;
	bool is_sick;

	/* Set if the file of the unix socket at which the server listens is
	 * missing; otherwise "". */
	struct why lost_socket;

	bool has_saved_rows; /* of unlogged tables: unlogged_rows.h */

	/* The reason why the next start of the running server would fail, or
	 * "". */
	struct why start_defect;
	/*
	 * start_defect does not prevent a rebuild, because a running standby
	 * that needs a rebuild is useless anyway.
	 */
	bool defect_allows_build;

	/*
	 * The monitor's result, which is sent to the keeper; zero unless a
	 * recurring monitor has filled it in.
	 */
	struct request_monitor monitor;

	/* The reply of this node's keeper, in actions that register the
	 * instance. */
	bool is_registered; /* the keeper has registered the instance */
	struct why
	    keeper_problem; /* a problem that the keeper reports, or "" */
	/*
	 * The keeper's information about the other nodes and this node's data;
	 * valid if is_registered.
	 */
	struct answer_surroundings around;
	/*
	 * The keeper has decided that a primary which does not reply must not
	 * be stopped (decide_stop.h).
	 */
	bool keeps_primary;
	/* The keeper waits for the check of an ordered rebuild:
	 * standby_task_awaits_check(). */
	bool awaits_check;
	/*
	 * If a build would copy from the region's leader, the node that streams
	 * from the other region, a hash that identifies that node; otherwise 0.
	 */
	unsigned leader_id;

	struct memory memory;
};

#endif
