/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_plan.h - a list of commands, and how a node.conf becomes one.  Pure.
 */
#ifndef CLI_SETUP_IMPORT_PLAN_H
#define CLI_SETUP_IMPORT_PLAN_H

#include <stdbool.h>

#include "cli/setup/node_conf.h"
#include "lib/why.h"

struct import_here;

#define IMPORT_WORDS_MAX 80
#define IMPORT_WORD_MAX  512
#define IMPORT_STEPS_MAX 48
/* One for each setting, two for each host, and a few for the whole file. */
#define IMPORT_NOTES_MAX   (NODE_CONF_MAX + 32)
#define IMPORT_COMMAND_MAX 16384 /* a whole command, quoted */

/* What to wait for after a step, because the next step needs it. */
enum import_await {
	IMPORT_AWAIT_NOTHING,
	IMPORT_AWAIT_PRIMARY,  /* a primary that acknowledges commits */
	IMPORT_AWAIT_STANDBYS, /* a database in a normal state on every node */
	IMPORT_AWAIT_TAKEOVER, /* also, that a standby could be promoted */
};

struct import_step {
	const char *why;     /* a comment for the administrator, or NULL */
	const char *user;    /* runs the command; NULL for root */
	bool is_shell;       /* words[0] is a shell command */
	bool takes_password; /* that of hacluster, from stdin */
	/* The name of the file that it reads from stdin, or NULL, and its
	 * descriptor.  The name is only printed: the user may replace the file.
	 */
	const char *input;
	int input_fd;
	bool needs_rules; /* waits for all packet filters */
	/* Follows "waiting for" while the command runs; NULL for its name. */
	const char *awaited;
	enum import_await await;
	unsigned nwords;
	char words[IMPORT_WORDS_MAX][IMPORT_WORD_MAX];
};

struct import_plan {
	/* The administrator has read the commands: --apply prints only what
	 * they are for. */
	bool is_printed;
	/* The same command continues after a failure, so the remaining steps
	 * are not listed. */
	bool is_resumable;
	/* read by the steps that need a password; 0 for none */
	int password_fd;
	/* The first nfirst steps ask for a password or create a cluster, so the
	 * administrator runs them by hand. */
	unsigned nfirst;
	/* The number of all steps. --apply runs those after the first
	 * nfirst. */
	unsigned nsteps;
	struct import_step steps[IMPORT_STEPS_MAX];
	/* A word or step did not fit, so the plan must be neither printed nor
	 * run. */
	bool is_cut;
	char database[64]; /* the resource for which steps wait */
	struct {
		const char *owner;
		unsigned port, nnodes;
	} rules;           /* for the steps that need them */
	char quorum[1280]; /* the section for corosync.conf */
	char gateways[3 * NODE_CONF_VALUE_MAX +
		      1]; /* the quorum device's, or "" */
	bool has_metadatabase;
	unsigned tolerance_s;    /* of the cluster that the plan sets up */
	bool keeps_other_timers; /* those of an existing cluster */
	char cluster_comment[192];
	const char *local_access; /* local_access.h; NULL: not chosen */
	unsigned nnotes;
	struct why notes[IMPORT_NOTES_MAX]; /* see import_notes.h */
	struct why obstacle;                /* why --apply would fail, or "" */
};

/*
 * Nodes get the names that the cluster has for their addresses, or are named
 * after their sections if it has none.  Returns false and sets *why if the file
 * is invalid.
 */
bool import_plan_make(const struct node_conf *conf,
    const struct import_here *here, struct import_plan *ret_plan,
    struct why *why);

#endif
