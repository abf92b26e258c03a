/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * plan.h - a list of commands that gaussha prints, and runs with --apply
 * (plan_apply.h).  Pure.
 */
#ifndef CLI_SETUP_PLAN_H
#define CLI_SETUP_PLAN_H

#include <stdbool.h>
#include <stddef.h>

#include "cli/setup/node_conf.h"
#include "lib/why.h"

#define PLAN_ARGS_MAX  80
#define PLAN_ARG_MAX   512
#define PLAN_STEPS_MAX 48
/* Room for one note for each setting of node.conf, two for each host, and a few
 * for the whole file. */
#define PLAN_NOTES_MAX   (NODE_CONF_MAX + 32)
#define PLAN_COMMAND_MAX 16384 /* a whole command, quoted */

/* What to wait for after a step, because the next step needs it. */
enum plan_await {
	PLAN_AWAIT_NOTHING,
	PLAN_AWAIT_PRIMARY,  /* a primary that acknowledges commits */
	PLAN_AWAIT_STANDBYS, /* a database in a normal state on every node */
	/* As PLAN_AWAIT_STANDBYS, and a standby could be promoted. */
	PLAN_AWAIT_TAKEOVER,
};

struct plan_step {
	const char *why;     /* a comment for the administrator, or NULL */
	const char *user;    /* the user that runs the command; NULL for root */
	bool is_shell;       /* args[0] is a shell command */
	bool takes_password; /* reads hacluster's password from stdin */
	/*
	 * The name and the descriptor of the file that the command reads from
	 * stdin; the name is NULL if there is none. The name is only for
	 * printing, because the file may have been replaced since it was
	 * checked.
	 */
	const char *input;
	int input_fd;
	/*
	 * The step first waits until all nodes have installed their packet
	 * filter rules.
	 */
	bool needs_rules;
	/* The step starts the server, through server_start_closed(). */
	bool starts_server;
	/* The command has its own time limits, and its output is shown. */
	bool is_long;
	bool is_background; /* runs until the next step that has a user */
	/* The text after "waiting for" while the command runs; NULL for the
	 * command's name. */
	const char *awaited;
	enum plan_await await;
	unsigned nargs;
	char args[PLAN_ARGS_MAX][PLAN_ARG_MAX];
};

struct plan {
	/* The commands have already been printed, so --apply prints only the
	 * purpose of each. */
	bool is_printed;
	/* The descriptor from which steps read the password; 0 for none. */
	int password_fd;
	/* The first nfirst steps ask for a password or create a cluster, so the
	 * administrator runs them by hand. */
	unsigned nfirst;
	/* The number of all steps. --apply runs those after the first
	 * nfirst. */
	unsigned nsteps;
	struct plan_step steps[PLAN_STEPS_MAX];
	/* An argument or step did not fit, so the plan must be neither printed
	 * nor run. */
	bool is_cut;
	char database[64]; /* the resource that the steps' waits refer to */
	struct {
		const char *owner;
		unsigned port, nnodes;
	} rules;           /* the packet filter that needs_rules awaits */
	char quorum[1280]; /* the section "quorum" for corosync.conf */
	/* The gateways for the quorum device, or "". */
	char gateways[3 * NODE_CONF_VALUE_MAX + 1];
	bool has_metadatabase;
	/* The tolerance for stalls of the cluster that the plan sets up. */
	unsigned tolerance_s;
	bool keeps_other_timers; /* an existing cluster keeps its timers */
	char cluster_comment[192];
	/*
	 * The value of the resource parameter "local_access" (see
	 * plan_apply.h); NULL means its default.
	 */
	const char *local_access;
	unsigned nnotes;
	/*
	 * Remarks that the administrator must read before following the plan.
	 */
	struct why notes[PLAN_NOTES_MAX];
	struct why obstacle; /* why --apply would fail, or "" */
};

/*
 * The functions below add commands and notes to a plan. If something does not
 * fit, they set is_cut, and plan_check() then refuses the plan.
 */

/* Operations of the database resource, the same in every plan. */
#define PLAN_STEP_PROMOTE "op promote timeout=60s on-fail=demote"
#define PLAN_STEP_OPERATIONS                                                   \
	"op monitor interval=3s role=Promoted "                                \
	"op monitor interval=4s role=Unpromoted " PLAN_STEP_PROMOTE

/* Starts a new step.  Only the blanks of the format separate arguments: a value
 * remains within its argument, even if it has blanks or is empty. */
struct plan_step *plan_step_begin(struct plan *plan, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Starts a step that is a shell command.  user is NULL for root. */
struct plan_step *plan_step_shell(struct plan *plan, const char *user,
    const char *format, ...) __attribute__((format(printf, 3, 4)));

/* Makes the next step wait for a primary, unless the last one waits already. */
void plan_await_primary(struct plan *plan);

/* Adds arguments to the last step, as plan_step_begin() does. */
void plan_step_add(struct plan *plan, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Adds each item of a list that is separated by blanks. */
void plan_step_add_list(struct plan *plan, const char *list);

/* Adds one argument, even if the format has blanks. */
void plan_step_arg(struct plan *plan, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/*
 * In every step that has an argument equal to "after", inserts "word" as the
 * next argument.
 */
void plan_step_insert(struct plan *plan, const char *after, const char *word);

/* A text, quoted for a step that is a shell command.  The value lasts until the
 * end of the block. */
#define PLAN_QUOTED(plan, text)                                                \
	plan_step_quote(plan, text, (char[PLAN_ARG_MAX / 2]){ "" })

const char *plan_step_quote(
    struct plan *plan, const char *text, char *ret_word);

/*
 * Adds a note about something that the administrator must know before following
 * the plan.
 */
void plan_note(struct plan *plan, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/*
 * The line that plan_step_initdb() adds to postgresql.conf, by which a repeated
 * gaussha create recognises its own database.
 */
#define PLAN_STEP_MADE "# made by gaussha create"

/*
 * Starts a step that creates a database with a random password. The password
 * does not appear in an argument and is not stored, because the superuser needs
 * none on the local node.
 */
void plan_step_initdb(
    struct plan *plan, const char *datadir, const char *owner);

struct plan_step *plan_step_last(struct plan *plan);

/*
 * Returns false and sets *why if something did not fit into the plan, or if the
 * plan would create the database's resource with an invalid parameter.
 */
bool plan_check(const struct plan *plan, struct why *why);

#endif
