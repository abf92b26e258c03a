/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha - the administrator's command.  It queries the local keeper and sends
 * it requests.
 */
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "cli/common/arguments.h"
#include "cli/common/interrupt.h"
#include "cli/common/subcommand.h"
#include "cli/common/tell.h"
#include "cli/help.h"
#include "ocf/clean_environment.h"
#include "ocf/why.h"

static const struct subcommand subcommands[] = {
	{ "status", "[DATABASE]",
	    ACCEPTS(OPTION_JSON) | ACCEPTS(OPTION_WATCH) |
		ACCEPTS(OPTION_COLOR),
	    0, "show every node, and what would happen if the primary died now",
	    command_status },
	{ "history", "[DATABASE]", ACCEPTS(OPTION_JSON), 0,
	    "show every promotion: when, from which node to which, why",
	    command_history },
	{ "switchover", "[DATABASE]",
	    ACCEPTS(OPTION_TO) | ACCEPTS(OPTION_TIMEOUT) |
		ACCEPTS(OPTION_DRY_RUN) | ACCEPTS(OPTION_WAIT),
	    0, "make another node the primary; nothing is lost",
	    command_switchover },
	{ "restart", "[DATABASE]",
	    ACCEPTS(OPTION_NODE) | ACCEPTS(OPTION_TO) |
		ACCEPTS(OPTION_TIMEOUT) | ACCEPTS(OPTION_DRY_RUN),
	    0, "restart openGauss, one node after another", command_restart },
	{ "rebuild", "NODE",
	    ACCEPTS(OPTION_FROM) | ACCEPTS(OPTION_TIMEOUT) |
		ACCEPTS(OPTION_DATABASE),
	    0, "copy a standby's data anew", command_rebuild },
	{ "replace", "OLD NEW",
	    ACCEPTS(OPTION_ADDR) | ACCEPTS(OPTION_APPLY) | ACCEPTS(OPTION_YES) |
		ACCEPTS(OPTION_DATABASE),
	    ACCEPTS(OPTION_ADDR), "replace a lost node with a new machine",
	    command_replace },
	{ "promote", "[DATABASE]",
	    ACCEPTS(OPTION_FORCE) | ACCEPTS(OPTION_YES) |
		ACCEPTS(OPTION_TIMEOUT),
	    ACCEPTS(OPTION_FORCE),
	    "promote a node by force: commits may be lost", command_promote },
	{ "survive", "[DATABASE]",
	    ACCEPTS(OPTION_YES) | ACCEPTS(OPTION_TIMEOUT), 0,
	    "continue with the remaining nodes when most are permanently lost",
	    command_survive },
	{ "restore", "DIRECTORY",
	    ACCEPTS(OPTION_YES) | ACCEPTS(OPTION_TIMEOUT) |
		ACCEPTS(OPTION_DATABASE),
	    0, "replace the data of all nodes with a restored backup",
	    command_restore },
	{ "copy", "open|close DIRECTORY", 0, 0,
	    "start or stop a server in a kept copy, to read its rows",
	    command_copy },
	{ "region", "follow|switch|takeover",
	    ACCEPTS(OPTION_YES) | ACCEPTS(OPTION_TIMEOUT) |
		ACCEPTS(OPTION_DATABASE),
	    0,
	    "let this region follow the other, hand over to it, or replace it",
	    command_region },
	{ "run", "-- COMMAND...",
	    ACCEPTS(OPTION_ON) | ACCEPTS(OPTION_TIMEOUT) |
		ACCEPTS(OPTION_DATABASE),
	    ACCEPTS(OPTION_ON),
	    "run a command, such as a backup, on one node of a role",
	    command_run },
	{ "check", NULL, ACCEPTS(OPTION_JSON), 0,
	    "find faults of this host and its cluster, with remedies",
	    command_check },
	{ "report", NULL,
	    ACCEPTS(OPTION_SINCE) | ACCEPTS(OPTION_BEGIN) |
		ACCEPTS(OPTION_END) | ACCEPTS(OPTION_LOCAL) |
		ACCEPTS(OPTION_OUTPUT),
	    0, "collect logs and configuration of all nodes into one file",
	    command_report },
	{ "prepare", NULL,
	    ACCEPTS(OPTION_PASSWORD_FILE) | ACCEPTS(OPTION_ARCHIVE) |
		ACCEPTS(OPTION_SHA256) | ACCEPTS(OPTION_PORT),
	    0, "make this server ready for a cluster", command_prepare },
	{ "create", "[NODE...]",
	    ACCEPTS(OPTION_VIP) | ACCEPTS(OPTION_DATABASE) |
		ACCEPTS(OPTION_GATEWAY) | ACCEPTS(OPTION_DATADIR) |
		ACCEPTS(OPTION_PORT) | ACCEPTS(OPTION_PASSWORD_FILE) |
		ACCEPTS(OPTION_APPLY) | ACCEPTS(OPTION_YES),
	    0, "make a cluster of these nodes, with its database",
	    command_create },
	{ "adopt", "[DATADIR]",
	    ACCEPTS(OPTION_VIP) | ACCEPTS(OPTION_APPLY) | ACCEPTS(OPTION_UNDO) |
		ACCEPTS(OPTION_YES) | ACCEPTS(OPTION_DATABASE) |
		ACCEPTS(OPTION_LOCAL_ACCESS),
	    0, "take over a running database", command_adopt },
	{ "import", "NODE.CONF",
	    ACCEPTS(OPTION_APPLY) | ACCEPTS(OPTION_YES) |
		ACCEPTS(OPTION_LOCAL_ACCESS),
	    0, "turn MogHA's configuration into commands", command_import },
	{ "metrics", "[DATABASE]", ACCEPTS(OPTION_OUTPUT), 0,
	    "print the status as OpenMetrics, for Prometheus",
	    command_metrics },
	{ "health", "[DATABASE]", 0, 0,
	    "answer one HTTP request of a load balancer", command_health },
	{ "quorum", "enable|disable|status|confirm",
	    ACCEPTS(OPTION_GATEWAY) | ACCEPTS(OPTION_RELAY) |
		ACCEPTS(OPTION_OFF) | ACCEPTS(OPTION_YES),
	    0, "make the gateway a third vote, in this node's corosync.conf",
	    command_quorum },
	{ "pause", "[DATABASE]", 0, 0,
	    "allow no promotion until gaussha resume", command_pause },
	{ "resume", "[DATABASE]", 0, 0, "allow promotions again",
	    command_resume },
	{ "rearm", "[DATABASE]", 0, 0, "mode=lite: allow the next failover",
	    command_rearm },
};

#define NSUBCOMMANDS (sizeof(subcommands) / sizeof(subcommands[0]))

static const struct subcommand *
find(const char *name)
{
	for (size_t i = 0; i < NSUBCOMMANDS; i++)
		if (strcmp(subcommands[i].name, name) == 0)
			return &subcommands[i];
	return NULL;
}

static bool
asks_for_help(const char *word)
{
	return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0;
}

static int
refuse_subcommand(const char *word)
{
	struct why why;

	why_set(&why, "there is no command \"%s\"", word);
	(void)tell_failure(&why);
	help_all(stderr, subcommands, NSUBCOMMANDS);
	return STATUS_USAGE;
}

/* Prints the help of one subcommand, or of all. */
static int
help(int argc, char **argv)
{
	const struct subcommand *subcommand = argc > 0 ? find(argv[0]) : NULL;

	if (argc > 0 && subcommand == NULL && strcmp(argv[0], "help") != 0 &&
	    !asks_for_help(argv[0]))
		return refuse_subcommand(argv[0]);
	if (subcommand != NULL)
		help_one(stdout, subcommand);
	else
		help_all(stdout, subcommands, NSUBCOMMANDS);
	return 0;
}

static int
dispatch(const struct subcommand *subcommand, int argc, char **argv)
{
	struct arguments arguments;
	struct why why;

	/* --help takes precedence over all other arguments. */
	for (int i = 0; i < argc && strcmp(argv[i], "--") != 0; i++)
		if (asks_for_help(argv[i])) {
			help_one(stdout, subcommand);
			return 0;
		}
	if (arguments_parse(subcommand, argc, argv, &arguments, &why))
		return subcommand->run(&arguments);
	(void)tell_failure(&why);
	help_usage(stderr, subcommand);
	return STATUS_USAGE;
}

static int
run_command(int argc, char **argv)
{
	const struct subcommand *subcommand;

	if (argc < 2) {
		help_all(stderr, subcommands, NSUBCOMMANDS);
		return STATUS_USAGE;
	}
	if (strcmp(argv[1], "help") == 0 || asks_for_help(argv[1]))
		return help(argc - 2, argv + 2);
	if (strcmp(argv[1], "--version") == 0 || strcmp(argv[1], "-V") == 0) {
		printf("gaussha %s\n", GAUSSHA_VERSION);
		return 0;
	}
	subcommand = find(argv[1]);
	if (subcommand != NULL)
		return dispatch(subcommand, argc - 2, argv + 2);
	return refuse_subcommand(argv[1]);
}

/* Fails if the output could not be written completely, for example because
 * the disk is full: another program may read the file to which it was
 * redirected. */
int
main(int argc, char **argv)
{
	struct why why;
	int status;

	clean_environment_restart(argv);
	interrupt_catch();
	status = run_command(argc, argv);
	if (fflush(stdout) == 0 && ferror(stdout) == 0)
		return status;
	why_set(&why, "the answer could not be written: %s", strerror(errno));
	(void)tell_failure(&why);
	return status == 0 ? 1 : status;
}
