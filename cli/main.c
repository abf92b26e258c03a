/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha - the administrator's command.  It queries the local keeper and sends
 * it requests.
 */
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "cli/arguments.h"
#include "cli/interrupt.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/remote.h"
#include "cli/remote/unfinished.h"
#include "cli/subcommand.h"
#include "cli/terminal/finding_pages.h"
#include "cli/terminal/help.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "lib/clean_environment.h"
#include "lib/why.h"
#include "protocol/remote_command.h"

static const struct subcommand subcommands[] = {
	{ "prepare", NULL, "--password-file --archive --sha256 --port", NULL,
	    N_("make this server ready for a cluster"), command_prepare,
	    PURPOSE_SET_UP,
	    N_("Makes this server ready for a cluster: it starts pcsd and the time service,\n"
	       "opens the firewall, and sets up a watchdog and the password of hacluster.\n"
	       "Run it as root on every server. It changes only what is missing."),
	    "gaussha prepare --archive openGauss-Server.tar.bz2" },
	{ "create", "[NODE...]",
	    "--single-gateway --vip --db --gateway --datadir --port "
	    "--password-file --apply --yes --soft-lease --tolerate --name",
	    NULL, N_("make a cluster of these nodes, with its database"),
	    command_create, PURPOSE_SET_UP,
	    N_("Makes a cluster of these nodes, with a database and its virtual IP. Run it\n"
	       "as root on one node, after gaussha prepare on all of them. Without --apply\n"
	       "it only prints its plan. After a failure, repeat it to continue."),
	    "gaussha create n1 n2 n3 --vip 10.0.0.100/24 --apply" },
	{ "apply", "FILE", "--password-file --yes --dry-run", NULL,
	    N_("make or change the cluster as a file says"), command_apply,
	    PURPOSE_SET_UP,
	    N_("Makes the cluster as a file of gaussha export says, also from prepared hosts.\n"
	       "It prints its plan, asks, and removes no node. Run it as root on one node.\n"
	       "With --dry-run the exit status is 3 if something differs."),
	    "gaussha apply cluster.yml" },
	{ "adopt", "[DATADIR]",
	    "--single-gateway --vip --apply --undo --yes --db --local-access "
	    "--tolerate --soft-lease",
	    NULL, N_("take over a running database"), command_adopt,
	    PURPOSE_SET_UP,
	    N_("Brings a running primary and its standbys under the cluster without stopping\n"
	       "them. Run it as root on the primary's node. It prints its plan, and --apply\n"
	       "carries it out. --undo also releases a database that gaussha create has made."),
	    "gaussha adopt --vip 10.0.0.100/24 --apply" },
	{ "import", "NODE.CONF",
	    "--single-gateway --apply --yes --local-access --soft-lease", NULL,
	    N_("turn MogHA's configuration into commands"), command_import,
	    PURPOSE_SET_UP,
	    N_("Reads MogHA's node.conf, and prints what becomes of each setting and the\n"
	       "commands that make the cluster. Read its notes first. For a database that is\n"
	       "running, use gaussha adopt."),
	    "gaussha import node.conf" },
	{ "quorum", "enable|disable|status|confirm|declare [single|none]",
	    "--gateway --relay --off --yes", NULL,
	    N_("make the gateway a third vote, or declare it a single device"),
	    command_quorum, PURPOSE_SET_UP,
	    N_("Manages the quorum device, by which the gateway decides between two halves\n"
	       "of the cluster. Run enable as root on every node. With declare single, on one\n"
	       "node, a pair also continues without its standby. With confirm you state that\n"
	       "a lost node is off. If either statement is false, both nodes may serve."),
	    "gaussha quorum enable --gateway 10.0.0.1" },
	{ "status", "[DATABASE]", "--json --watch --color", NULL,
	    N_("show every node, and what would happen if the primary died now"),
	    command_status, PURPOSE_INSPECT,
	    N_("Shows the role, state and lag of every node. The sentence below the table\n"
	       "says what would happen if the primary failed now. The terms are explained in\n"
	       "/usr/share/doc/gaussha/plan.md."),
	    "gaussha status --watch" },
	{ "check", NULL, "--json --color --local --strict", NULL,
	    N_("find faults on all nodes of the cluster, with remedies"),
	    command_check, PURPOSE_INSPECT,
	    N_("Examines all nodes, the cluster and the database's settings, and prints\n"
	       "remedies. It changes nothing. Run it as root on any node. The exit status\n"
	       "is 1 if it finds a fault."),
	    "gaussha check" },
	{ "accept", "[ID...]", "--undo", NULL,
	    N_("silence a warning or note of gaussha check, or list those"),
	    command_accept, PURPOSE_INSPECT,
	    N_("Accepts warnings and notes by the ids that gaussha check prints. They no longer\n"
	       "appear on any node, nor count for --strict or the alerts. A fault cannot be\n"
	       "accepted. Without an id it lists the accepted ones. Run it as root on any node."),
	    "gaussha accept single_link" },
	{ "history", "[DATABASE]", "--json", NULL,
	    N_("show every promotion: when, from which node to which, why"),
	    command_history, PURPOSE_INSPECT,
	    N_("Shows the recent promotions with their cause and duration, and the recent\n"
	       "fencings."),
	    "gaussha history" },
	{ "export", "[DATABASE]", "", NULL,
	    N_("print the configuration as a file for gaussha apply"),
	    command_export, PURPOSE_INSPECT,
	    N_("Prints the nodes, addresses, parameters, settings, client rules and backups\n"
	       "as YAML, without secrets. Run it as root on any node."),
	    "gaussha export db" },
	{ "report", NULL, "--since --from --to --local --output", NULL,
	    N_("collect logs and configuration of all nodes into one file"),
	    command_report, PURPOSE_INSPECT,
	    N_("Collects the logs, status and configuration of all nodes into one archive.\n"
	       "Run it as root. SQL statements, values of rows and known kinds of passwords\n"
	       "are removed."),
	    "gaussha report --since 2h" },
	{ "metrics", "[DATABASE]", "--output", NULL,
	    N_("print the status as OpenMetrics, for Prometheus"),
	    command_metrics, PURPOSE_INSPECT,
	    N_("Prints the status as OpenMetrics, for Prometheus. Once enabled,\n"
	       "gaussha-metrics.timer writes it to a file every 15 seconds."),
	    "gaussha metrics --output gaussha.prom" },
	{ "health", "[DATABASE]", "", NULL,
	    N_("answer one HTTP request of a load balancer"), command_health,
	    PURPOSE_INSPECT,
	    N_("Answers a load balancer's HTTP request for this node's role. Enable\n"
	       "gaussha-health.socket to serve port 8008. Run by hand, it reads one request\n"
	       "from standard input."),
	    "printf 'GET /primary HTTP/1.0\\r\\n\\r\\n' | gaussha health" },
	{ "switchover", "[DATABASE]",
	    "--to --timeout --dry-run --wait --pooler --empty-unlogged", NULL,
	    N_("make another node the primary; nothing is lost"),
	    command_switchover, PURPOSE_OPERATE,
	    N_("Makes a standby the primary, and the old primary its standby. No commit is\n"
	       "lost, but clients must reconnect. Without --to, the best standby is chosen."),
	    "gaussha switchover --to n2" },
	{ "restart", "[DATABASE]",
	    "--node --all --to --timeout --dry-run --pooler --wait "
	    "--empty-unlogged",
	    NULL, N_("restart openGauss, one node after another"),
	    command_restart, PURPOSE_OPERATE,
	    N_("Restarts openGauss on the nodes whose settings wait for a restart: first the\n"
	       "standbys, one by one, then the primary by a switchover. It does not ask."),
	    "gaussha restart --node n3" },
	{ "stop", "[DATABASE]", "--yes --timeout", NULL,
	    N_("stop openGauss on all nodes"), command_stop, PURPOSE_OPERATE,
	    N_("Stops the database on all nodes, and waits for that. It stays stopped, also\n"
	       "after a reboot, until gaussha start. Run it as root on any node. It asks first."),
	    "gaussha stop" },
	{ "start", "[DATABASE]", "--timeout", NULL,
	    N_("start openGauss on all nodes"), command_start, PURPOSE_OPERATE,
	    N_("Starts a stopped database on all nodes, and waits until it accepts commits.\n"
	       "Run it as root on any node."),
	    "gaussha start" },
	{ "detach", "[NODE]",
	    "--to --timeout --dry-run --pooler --wait --empty-unlogged", NULL,
	    N_("take a node out, so that it can be rebooted"), command_detach,
	    PURPOSE_OPERATE,
	    N_("Moves the primary away from a node, by default this one, and stops the\n"
	       "databases and the cluster there. It refuses if the other nodes could then not\n"
	       "commit. The node stays out until gaussha attach. Run it as root on any node."),
	    "gaussha detach n3" },
	{ "attach", "[NODE]", "--timeout", NULL,
	    N_("bring a detached node back"), command_attach, PURPOSE_OPERATE,
	    N_("Starts the cluster and the databases on a node, by default this one, and waits\n"
	       "until it streams and counts again. Run it as root on any node."),
	    "gaussha attach n3" },
	{ "set", "NAME[=VALUE]...", "--apply --yes --default --db", NULL,
	    N_("show or change settings of openGauss on all nodes"),
	    command_set, PURPOSE_OPERATE,
	    N_("Shows each NAME on all nodes, or changes it in postgresql.conf, also on a node\n"
	       "that is off and returns, and says whether a restart is needed. Run it as root\n"
	       "on any node. Without --apply it only checks the values and prints its plan."),
	    "gaussha set work_mem=64MB max_connections=1000 --apply" },
	{ "hba", "list|add|remove [RULE...]", "--apply --yes --db", NULL,
	    N_("list, add or remove rules of pg_hba.conf on all nodes"),
	    command_hba, PURPOSE_OPERATE,
	    N_("Lists the rules of pg_hba.conf, or adds or removes one on all nodes, also on\n"
	       "one that is off and returns. A new rule goes before any that would hide it.\n"
	       "Run it as root on any node. Without --apply it only prints its plan."),
	    "gaussha hba add 'hostssl all app 10.0.5.0/24 sha256' --apply" },
	{ "tls", "on|renew|install [FILE...]",
	    "--apply --yes --db --vip --datadir", NULL,
	    N_("turn TLS on, or renew or install its certificate"), command_tls,
	    PURPOSE_OPERATE,
	    N_("With on, gives all nodes a certificate, restarts them if needed, and admits\n"
	       "clients only with TLS. Use renew for a new certificate, and install with two\n"
	       "files, a certificate and its key, for your own. Run it as root on any node.\n"
	       "Without --apply it only prints its plan. --vip and --datadir are for create."),
	    "gaussha tls install db.crt db.key --apply" },
	{ "rebuild", N_("NODE"), "--from --timeout --db", NULL,
	    N_("copy a standby's data anew"), command_rebuild, PURPOSE_OPERATE,
	    N_("Replaces a standby's data with a new copy. Data that may have commits which\n"
	       "the primary lacks is renamed first; if that is impossible, it is\n"
	       "overwritten."),
	    "gaussha rebuild n3 --from n2" },
	{ "add", N_("NODE"), "--addr --gateway --password-file --apply --yes",
	    NULL, N_("add a node to the cluster"), command_add, PURPOSE_OPERATE,
	    N_("Adds a server on which gaussha prepare has run, and waits until it can take\n"
	       "over. Run it as root on a node of the cluster. NODE is a name, or\n"
	       "NAME=ADDRESS. Without --apply it only prints its plan."),
	    "gaussha add n3=10.0.0.13 --apply" },
	{ "remove", N_("NODE"), "--gateway --apply --yes", NULL,
	    N_("remove a node from the cluster"), command_remove,
	    PURPOSE_OPERATE,
	    N_("Removes a standby's node, whether it runs or is off, and keeps its files.\n"
	       "Run it as root on a node that stays. Without --apply it only prints its plan."),
	    "gaussha remove n3 --apply" },
	{ "replace", "OLD NEW", "--addr --apply --yes --db --password-file",
	    "--addr", N_("replace a lost node with a new machine"),
	    command_replace, PURPOSE_OPERATE,
	    N_("Removes the lost node OLD, and adds the prepared server NEW. Run it as root on\n"
	       "a remaining node. Without --apply it only prints its plan. With --yes or\n"
	       "without a terminal, it adds NEW only if --password-file is given."),
	    "gaussha replace n3 n4 --addr 10.0.0.14 --apply" },
	{ "readdress", "OLD=NEW...", "--apply --yes --undo", NULL,
	    N_("change the addresses of nodes and gateways"), command_readdress,
	    PURPOSE_OPERATE,
	    N_("Replaces IP addresses in this node's files of Corosync, openGauss, pcs and\n"
	       "firewalld, and lists what is left for you. Stop the cluster, and run it as root\n"
	       "on every node with the same pairs. Without --apply it only prints its plan."),
	    "gaussha readdress 10.0.0.11=10.1.0.11 10.0.0.12=10.1.0.12 --apply" },
	{ "upgrade", "[DATABASE]",
	    "--archive --sha256 --apply --commit --undo --from --yes "
	    "--timeout --pooler --wait --empty-unlogged",
	    NULL, N_("take openGauss to a later release"), command_upgrade,
	    PURPOSE_OPERATE,
	    N_("Upgrades openGauss and its catalog, one node after another. As root, run it\n"
	       "with --archive on every node, then with --apply on one of them, and finally\n"
	       "with --commit or --undo. Without an option it checks and prints its plan."),
	    "gaussha upgrade --archive openGauss-All.tar.gz" },
	{ "backup", "setup|list|events|now|off|due [DIRECTORY]",
	    "--keep --at --proofs --full-every --archive-within --from --to "
	    "--end-archive --yes --dry-run --json --db",
	    NULL, N_("set up daily backups, list them, or make one now"),
	    command_backup, PURPOSE_OPERATE,
	    N_("With setup, tries a directory that all nodes share, archives the WAL there,\n"
	       "makes the first backup and schedules the others. Use list to see what can be\n"
	       "restored, events to find a mistake's time, now for a backup on this node, and\n"
	       "off to end the schedule. A timer runs due on every node. Run it as root."),
	    "gaussha backup setup /mnt/db --keep 7" },
	{ "run", "-- COMMAND...", "--on --timeout --db", "--on",
	    N_("run a command, such as a backup, on one node of a role"),
	    command_run, PURPOSE_OPERATE,
	    N_("Runs a command if this node is the one chosen for the role, and otherwise\n"
	       "exits with 0. So the same timer on all nodes makes one backup. The role any\n"
	       "means a standby, or the primary if no standby streams."),
	    "gaussha run --on standby -- /usr/local/bin/backup" },
	{ "tolerate", "[SECONDS]", "--apply --yes", NULL,
	    N_("show or set how long a node may stall without a failover"),
	    command_tolerate, PURPOSE_OPERATE,
	    N_("Shows or sets how long a node or the network may stall without a failover or\n"
	       "a reboot, from 2 to 120 seconds. A failover after a power cut waits as long.\n"
	       "Run it as root on any node. Without --apply it only prints its plan."),
	    "gaussha tolerate 30 --apply" },
	{ "pause", "[DATABASE]", "", NULL,
	    N_("allow no promotion until gaussha resume"), command_pause,
	    PURPOSE_OPERATE,
	    N_("Forbids all promotions, even if the primary fails, until you run gaussha\n"
	       "resume. Pacemaker still starts and stops databases."),
	    "gaussha pause" },
	{ "resume", "[DATABASE]", "", NULL, N_("allow promotions again"),
	    command_resume, PURPOSE_OPERATE,
	    N_("Allows promotions again after gaussha pause."),
	    "gaussha resume" },
	{ "rearm", "[DATABASE]", "", NULL,
	    N_("mode=lite: allow the next failover"), command_rearm,
	    PURPOSE_OPERATE,
	    N_("Allows the next failover of a database with mode=lite, which fails over only\n"
	       "once. Run it on the primary's node."),
	    "gaussha rearm" },
	{ "region", "follow|switch|takeover",
	    "--empty-unlogged --yes --timeout --db", NULL,
	    N_("let this region follow the other, hand over to it, or replace it"),
	    command_region, PURPOSE_OPERATE,
	    N_("Changes which of two regions leads. With follow, this region copies the\n"
	       "other one. With switch, it hands over to the other one and loses no commit.\n"
	       "With takeover, it replaces a lost region, and commits may be lost."),
	    "gaussha region switch" },
	{ "promote", "[DATABASE]", "--force --yes --timeout", "--force",
	    N_("promote a node by force: commits may be lost"), command_promote,
	    PURPOSE_EMERGENCY,
	    N_("Promotes a node although the nodes with the last commits are missing.\n"
	       "Acknowledged commits may be lost, so use it only if those nodes will never\n"
	       "return. It asks first."),
	    "gaussha promote --force n2" },
	{ "survive", "[DATABASE]", "--yes --timeout", NULL,
	    N_("continue with the remaining nodes when most are permanently lost"),
	    command_survive, PURPOSE_EMERGENCY,
	    N_("Removes the lost nodes from a cluster that has no majority, so that the\n"
	       "others serve again. Run it as root on a remaining node. It shows what may be\n"
	       "lost, and asks. This cannot be undone."),
	    "gaussha survive" },
	{ "restore", "[DIRECTORY]",
	    "--to --trial --unpack --table --into --abandon --backups --yes "
	    "--dry-run --timeout --db",
	    NULL, N_("take all nodes back to a point in time, or try a backup"),
	    command_restore, PURPOSE_EMERGENCY,
	    N_("Unpacks a backup and recovers it to a time. It shows the result and asks\n"
	       "before it replaces the data of all nodes, which lose all later commits. Run it\n"
	       "as root on any node. Without --to it uses the data that is in DIRECTORY.\n"
	       "With --table, on the primary's node, it replaces nothing and adds that table."),
	    "gaussha restore --to '2026-01-31 12:00:00+08'" },
	{ "copy", "list|open|close|delete [DIRECTORY]", "--yes", NULL,
	    N_("list the kept copies, or open one to read its rows"),
	    command_copy, PURPOSE_EMERGENCY,
	    N_("Lists the data directories that a restore or a rebuild has kept, or starts or\n"
	       "stops a private server in one, so that you can read its rows, or deletes one\n"
	       "on this node. Run it as root; open and close also work for the database's owner."),
	    "gaussha copy open /var/lib/opengauss/db.before-TIME" },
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
is_help_option(const char *argument)
{
	return strcmp(argument, "--help") == 0 || strcmp(argument, "-h") == 0;
}

/* Maps a subcommand of gs_om or gs_ctl to the matching one of gaussha.  Returns
 * any other word unchanged. */
static const char *
command_for_habit(const char *word)
{
	static const char *const habits[][2] = { { "query", "status" },
		{ "failover", "switchover" }, { "build", "rebuild" },
		{ "reload", "set" } };

	for (size_t i = 0; i < sizeof(habits) / sizeof(habits[0]); i++)
		if (strcmp(word, habits[i][0]) == 0)
			return habits[i][1];
	return word;
}

static int
refuse_subcommand(const char *argument, bool may_be_finding)
{
	struct why why;

	if (may_be_finding)
		why_set(
		    &why, "there is no command or finding \"%s\"", argument);
	else
		why_set(&why, "there is no command \"%s\"", argument);
	(void)output_failure(&why);
	if (!help_suggest(
		stderr, command_for_habit(argument), subcommands, NSUBCOMMANDS))
		language_print(
		    stderr, "To list the commands, run: gaussha help\n");
	return STATUS_USAGE;
}

/* Prints the help of one subcommand or of all, or explains a finding. */
static int
help(int argc, char **argv)
{
	const struct subcommand *subcommand = argc > 0 ? find(argv[0]) : NULL;

	if (argc > 0 && subcommand == NULL &&
	    finding_pages_print(argv[0], stdout))
		return 0;
	if (argc > 0 && subcommand == NULL && strcmp(argv[0], "help") != 0 &&
	    strcmp(argv[0], "--json") != 0 && !is_help_option(argv[0]))
		return refuse_subcommand(argv[0], true);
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
		if (is_help_option(argv[i])) {
			help_one(stdout, subcommand);
			return 0;
		}
	if (arguments_parse(subcommand, argc, argv, &arguments, &why)) {
		if (arguments.watch)
			result_cancel();
		return subcommand->run(&arguments);
	}
	(void)output_failure(&why);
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
	if (strcmp(argv[1], "help") == 0 || is_help_option(argv[1]))
		return help(argc - 2, argv + 2);
	if (strcmp(argv[1], "--version") == 0 || strcmp(argv[1], "-V") == 0) {
		printf("gaussha %s\n", GAUSSHA_VERSION);
		return 0;
	}
	if (strcmp(argv[1], REMOTE_COMMAND_SUBCOMMAND) == 0)
		return remote_server_run();
	subcommand = find(argv[1]);
	if (subcommand != NULL)
		return dispatch(subcommand, argc - 2, argv + 2);
	return refuse_subcommand(argv[1], false);
}

static bool
wants_json(int argc, char **argv)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++)
		if (strcmp(argv[i], "--json") == 0)
			return true;
	return false;
}

/*
 * Exits with an error if the output could not be written completely, for
 * example because the disk is full: another program may read the file to which
 * the output was redirected.
 */
int
main(int argc, char **argv)
{
	struct why why;
	int status;

	clean_environment_restart(argv);
	language_init(argc, argv);
	if (wants_json(argc, argv) && !result_begin()) {
		why_set(&why, "the answer could not be written: %s",
		    strerror(errno));
		return output_failure(&why);
	}
	progress_init();
	interrupt_catch();
	if (!cluster_lock_is_inherited() &&
	    (argc < 2 || strcmp(argv[1], REMOTE_COMMAND_SUBCOMMAND) != 0))
		unfinished_init(argc, argv);
	status = run_command(argc, argv);
	if (status != 0 && arguments_find_full_width(argc - 1, argv + 1, &why))
		(void)output_failure(&why);
	/* The output of gaussha run is that of another program. */
	result_print(status, argc > 1 && strcmp(argv[1], "run") != 0);
	if (fflush(stdout) == 0 && ferror(stdout) == 0)
		return status;
	why_set(&why, "the answer could not be written: %s", strerror(errno));
	(void)output_failure(&why);
	return status == 0 ? 1 : status;
}
