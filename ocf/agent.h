/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * agent.h - describes a resource agent by a table of parameters and actions.
 *
 * agent_main() does what all agents have in common: it finds the action, prints
 * the meta-data, reads the parameters, computes the deadline, and reports exit
 * code and reason.
 */
#ifndef OCF_AGENT_H
#define OCF_AGENT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"
#include "lib/why.h"
#include "ocf/status.h"

struct param;

/*
 * The agent removes the record of a degraded monitor when the resource is
 * healthy again.
 *
 * Pacemaker lists a degraded result among the failed actions but does not count
 * it as a failure. failure-timeout removes only counted failures, so the record
 * would stay until the next start. The agent therefore adds a failure that has
 * already expired: Pacemaker then removes that failure and the record, without
 * any other effect. `crm_resource --cleanup` is not used, because it would
 * restart the virtual address of a running primary.
 */

/*
 * What a monitor stores for the next one about a degraded result. The times are
 * in seconds since 1970.
 */
struct degradation {
	int64_t begun_s; /* first degraded result; 0 if there is none */
	/*
	 * When Pacemaker's record of that result can be removed; 0 if unknown.
	 */
	int64_t due_s;
};

enum degradation_step {
	DEGRADATION_WAIT,
	/* Store the changed struct degradation for the next monitor. */
	DEGRADATION_REMEMBER,
	/*
	 * The resource is healthy again: find out when Pacemaker's record of
	 * the degraded result can be removed.
	 */
	DEGRADATION_LOOK_UP,
	DEGRADATION_CLEAR,
};

/* Decides what to do after a monitor, and updates *degradation for the next
 * one. Pure. */
enum degradation_step decide_degradation(
    struct degradation *degradation, bool is_degraded, int64_t now_s);

/* Arguments of an action in addition to its parameters. */
struct call {
	const char *action; /* for example "monitor" */
	const char
	    *instance; /* OCF_RESOURCE_INSTANCE without ":0"; never NULL */
	unsigned check_level; /* OCF_CHECK_LEVEL, or 0 */
	bool probe;           /* a monitor without an interval */
	struct moment begun;
	struct moment deadline; /* shortly before Pacemaker's own timeout */
};

struct agent_action {
	const char *name;
	unsigned timeout_s;  /* suggested timeout for the meta-data */
	unsigned interval_s; /* interval of a recurring monitor, otherwise 0 */
	unsigned depth;      /* OCF_CHECK_LEVEL of a monitor */
	const char *role;    /* "Promoted", "Unpromoted" or NULL */
	/* params points to the agent's own struct. If run is NULL, the action
	 * succeeds if the parameters are valid. */
	enum ocf_status (*run)(
	    const void *params, const struct call *call, struct why *why);
};

struct agent {
	const char *name;    /* for example "opengauss" */
	const char *version; /* version of the agent */
	const char *brief;   /* short description, one line */
	/* long description, with empty lines between paragraphs */
	const char *advice;
	const struct param *params;
	size_t nparams;
	size_t params_size; /* size of the struct that the parameters fill */
	/*
	 * An optional hook that runs before an action reads the parameters, and
	 * replaces invalid values by the last valid ones. It sets *ret_error if
	 * it could replace all invalid values.
	 */
	void (*recall_params)(const struct call *call, struct why *ret_error);
	/* One row for each <action> in the meta-data: two monitors have two
	 * rows. */
	const struct agent_action *actions;
	size_t nactions;
};

/*
 * Runs the action that argv names and returns the exit code. Except for
 * success, running-promoted, and not-running for a probe, reports *why as the
 * exit reason, or a general text if that is empty.
 *
 * Parameters that are still invalid after recall_params() result in
 * OCF_ERR_CONFIGURED, with these exceptions: Actions on a running resource use
 * the default in place of an invalid value; a start refuses such a value with
 * OCF_ERR_ARGS, which affects only its node. If a required parameter is missing
 * or invalid, a stop succeeds and a probe reports "not running".
 *
 * metadata_text is the output of metadata_print(), generated when the program
 * was built, so that the agent does not need to load libxml2.
 */
int agent_main(const struct agent *agent, const char *metadata_text, int argc,
    char **argv);

#endif
