/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * subcommand.h - an entry in the table of subcommands: its name, arguments,
 * description and function.
 */
#ifndef CLI_SUBCOMMAND_H
#define CLI_SUBCOMMAND_H

struct arguments;

#define STATUS_USAGE 2 /* exit status for a usage error */

/* The headings under which gaussha help lists the subcommands. */
enum purpose {
	PURPOSE_SET_UP,
	PURPOSE_INSPECT,
	PURPOSE_OPERATE,
	PURPOSE_EMERGENCY,
	PURPOSES_COUNT,
};

struct subcommand {
	const char *name;
	const char *operand; /* "DATABASE", in brackets if it is optional */
	const char *options; /* their names, separated by blanks */
	const char *needs;   /* the option that is required, or NULL */
	const char *brief;
	/* Returns the exit status: 0, 1 after printing an error, or
	 * STATUS_USAGE. */
	int (*run)(const struct arguments *arguments);
	enum purpose purpose;
	const char *description; /* help text, already wrapped for a terminal */
	const char *example;
};

/* The subcommands' functions, which are defined in the files command_*.c. */
int command_status(const struct arguments *arguments);
int command_history(const struct arguments *arguments);
int command_switchover(const struct arguments *arguments);
int command_tolerate(const struct arguments *arguments);
int command_promote(const struct arguments *arguments);
int command_survive(const struct arguments *arguments);
int command_backup(const struct arguments *arguments);
int command_restore(const struct arguments *arguments);
int command_copy(const struct arguments *arguments);
int command_region(const struct arguments *arguments);
int command_set(const struct arguments *arguments);
int command_hba(const struct arguments *arguments);
int command_tls(const struct arguments *arguments);
int command_restart(const struct arguments *arguments);
int command_stop(const struct arguments *arguments);
int command_start(const struct arguments *arguments);
int command_detach(const struct arguments *arguments);
int command_attach(const struct arguments *arguments);
int command_rebuild(const struct arguments *arguments);
int command_add(const struct arguments *arguments);
int command_remove(const struct arguments *arguments);
int command_replace(const struct arguments *arguments);
int command_readdress(const struct arguments *arguments);
int command_upgrade(const struct arguments *arguments);
int command_pause(const struct arguments *arguments);
int command_resume(const struct arguments *arguments);
int command_rearm(const struct arguments *arguments);
int command_run(const struct arguments *arguments);
int command_check(const struct arguments *arguments);
int command_accept(const struct arguments *arguments);
int command_report(const struct arguments *arguments);
int command_prepare(const struct arguments *arguments);
int command_create(const struct arguments *arguments);
int command_export(const struct arguments *arguments);
int command_apply(const struct arguments *arguments);
int command_import(const struct arguments *arguments);
int command_adopt(const struct arguments *arguments);
int command_metrics(const struct arguments *arguments);
int command_health(const struct arguments *arguments);
int command_quorum(const struct arguments *arguments);

#endif
