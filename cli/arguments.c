/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/arguments.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "cli/cluster/corosync_settings.h"
#include "cli/subcommand.h"
#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/backup_state.h"

#define TIMEOUT_S     60
#define PORT          15400
#define TIMEOUT_MAX_S 3600

static bool
parse_tolerance(struct arguments *arguments, const char *value)
{
	return settings_parse_tolerance(value, &arguments->tolerance_s);
}

/* Release 0.8.0 documents the value "required", which now means "on". */
static bool
parse_relay(struct arguments *arguments, const char *value)
{
	arguments->relay = strcmp(value, "required") == 0 ? "on" : value;
	return strcmp(arguments->relay, "on") == 0 || strcmp(value, "off") == 0;
}

/*
 * Appends a value of --vip to the list. Only its characters are checked here;
 * the resource agent validates the address and its prefix length.
 */
static bool
parse_vip(struct arguments *arguments, const char *value)
{
	size_t n = strlen(arguments->vip);

	if (value[0] == '\0' || n + strlen(value) + 2 > ARGUMENTS_VIP_MAX ||
	    strspn(value, "0123456789abcdefABCDEF.:/") != strlen(value))
		return false;
	snprintf(arguments->vip + n, ARGUMENTS_VIP_MAX - n, "%s%s",
	    n > 0 ? " " : "", value);
	return true;
}

static bool
parse_port(struct arguments *arguments, const char *value)
{
	arguments->has_port = true;
	return conf_file_port(value, &arguments->port);
}

/*
 * Stores a value of --pooler without validating it, because the error message
 * here would quote the value, which may contain a password. pooler_check()
 * validates it later.
 */
static bool
parse_pooler(struct arguments *arguments, const char *value)
{
	if (value[0] == '\0' || arguments->npoolers == POOLERS_MAX)
		return false;
	arguments->poolers[arguments->npoolers++] = value;
	return true;
}

static bool
parse_table(struct arguments *arguments, const char *value)
{
	if (value[0] == '\0' || arguments->ntables == OPERANDS_OTHER_MAX)
		return false;
	arguments->tables[arguments->ntables++] = value;
	return true;
}

static bool
parse_at(struct arguments *arguments, const char *value)
{
	unsigned minute;

	arguments->at = value;
	return backup_minute_parse(value, &minute);
}

static bool
parse_proofs(struct arguments *arguments, const char *value)
{
	struct backup_options options;

	arguments->proofs = value;
	return backup_proofs_parse(value, &options);
}

#define FIELD(field) .offset = offsetof(struct arguments, field)

/* The help lists the options in this order. */
static const struct argument_row rows[] = {
	{ "--json", NULL, N_("Prints JSON, for programs."), NULL, FIELD(json) },
	{ "--watch", NULL, N_("Refreshes the output every second."), NULL,
	    FIELD(watch) },
	{ "--color", "auto|always|never",
	    N_("Uses colours; by default only on a terminal."),
	    N_("auto, always or never"), FIELD(color),
	    .pattern = "auto|always|never" },
	{ "--to", N_("NODE"), N_("Makes this node the new primary."),
	    N_("the name of a node"), FIELD(to),
	    .commands = "switchover restart detach" },
	{ "--force", N_("NODE"),
	    N_("Promotes this node even if commits are lost."),
	    N_("the name of a node"), FIELD(force) },
	{ "--yes", NULL, N_("Skips the confirmation."), NULL, FIELD(yes) },
	{ "--timeout", "SECONDS",
	    N_("Waits at most this long; the default is 60."),
	    N_("a number from 1 to 3600"), FIELD(timeout_s),
	    .most = TIMEOUT_MAX_S },
	{ "--apply", NULL,
	    N_("Runs the commands instead of only printing them."), NULL,
	    FIELD(apply) },
	{ "--gateway", N_("ADDRESS"),
	    N_("Names the gateway that votes, or several in quotes."),
	    N_("an address, or several"), FIELD(gateway) },
	{ "--relay", "on|off",
	    N_("Sets whether the gateway relays between nodes."),
	    N_("on or off"), .parse = parse_relay },
	{ "--single-gateway", NULL,
	    N_("Declares that the gateway is a single device."), NULL,
	    FIELD(single_gateway) },
	{ "--output", "FILE",
	    N_("Writes to this file, and replaces it atomically."),
	    N_("the path of a file"), FIELD(output) },
	{ "--off", N_("NODE"), N_("Names the node that you know to be off."),
	    N_("the name of a node"), FIELD(off) },
	{ "--vip", N_("ADDRESS"),
	    N_("Gives the primary this virtual IP. It may be repeated."),
	    N_("an address"), .parse = parse_vip },
	{ "--undo", NULL,
	    N_("Stops managing the database, and keeps it running."), NULL,
	    FIELD(undo), .commands = "adopt" },
	{ "--dry-run", NULL,
	    N_("Prints what would happen, and changes nothing."), NULL,
	    FIELD(dry_run) },
	{ "--default", NULL,
	    N_("Takes the named settings back to their defaults."), NULL,
	    FIELD(to_default) },
	{ "--node", N_("NODE"), N_("Restarts only this node."),
	    N_("the name of a node"), FIELD(node) },
	{ "--all", NULL, N_("Also restarts the nodes that do not need it."),
	    NULL, FIELD(all) },
	{ "--from", N_("NODE"),
	    N_("Copies from this standby instead of the primary."),
	    N_("the name of a node"), FIELD(from), .commands = "rebuild" },
	{ "--db", "DATABASE",
	    N_("Names the database's resource, if there are several."),
	    N_("the name of a database"), FIELD(database) },
	{ "--addr", N_("ADDRESS"),
	    N_("Lists the new node's addresses, the database's first."),
	    N_("an address, or several"), FIELD(addr) },
	{ "--password-file", "FILE",
	    N_("Reads the password of hacluster from this file."),
	    N_("the path of a file"), FIELD(password_file) },
	{ "--datadir", "DIR",
	    N_("Names the data directory, the same on every node."),
	    N_("a path"), FIELD(datadir) },
	{ "--port", "PORT",
	    N_("Names the database's port; the default is 15400."),
	    N_("a number from 1 to 65535"), .parse = parse_port },
	{ "--archive", "FILE",
	    N_("Installs openGauss from this published archive."),
	    N_("the path of a file"), FIELD(archive) },
	{ "--sha256", "SUM",
	    N_("Refuses the archive unless it has this checksum."),
	    N_("64 hexadecimal digits"), FIELD(sha256),
	    .pattern = "[0-9a-fA-F]{64}" },
	{ "--commit", NULL, N_("Makes the upgrade final."), NULL,
	    FIELD(commit) },
	{ "--undo", NULL, N_("Goes back to the old release, until the commit."),
	    NULL, FIELD(undo), .commands = "upgrade" },
	{ "--from", "NUMBER",
	    N_("Upgrades only the catalog, from this release."),
	    N_("the number of a release"), FIELD(from), .commands = "upgrade" },
	{ "--on", "primary|standby|any", N_("Chooses a node of this role."),
	    N_("primary, standby or any"), FIELD(on),
	    .pattern = "primary|standby|any" },
	{ "--wait", "SECONDS",
	    N_("First gives running transactions this long to end."),
	    N_("a number from 1 to 3600"), FIELD(wait_s), .most = TIMEOUT_MAX_S,
	    .commands = "switchover" },
	{ "--since", "DURATION",
	    N_("Takes logs of the last 30m, 2h or 7d; the default is 1d."),
	    N_("a duration"), FIELD(since) },
	{ "--from", "TIME",
	    N_("Takes logs from a time such as \"2026-12-25 18:30\"."),
	    N_("a time"), FIELD(begin), .commands = "report" },
	{ "--to", "TIME", N_("Takes logs up to this time."), N_("a time"),
	    FIELD(end), .commands = "report" },
	{ "--local", NULL, N_("Covers this node only."), NULL, FIELD(local) },
	{ "--strict", NULL,
	    N_("Exits with 1 on a warning too, for monitoring."), NULL,
	    FIELD(strict) },
	{ "--undo", NULL, N_("Shows these findings again."), NULL, FIELD(undo),
	    .commands = "accept" },
	{ "--undo", NULL, N_("Reverses the last change, given the same pairs."),
	    NULL, FIELD(undo), .commands = "readdress" },
	{ "--local-access", "owner|vip|all",
	    N_("Limits which users of the nodes can connect."),
	    N_("owner, vip or all"), FIELD(local_access),
	    .pattern = "owner|vip|all" },
	{ "--name", "NAME",
	    N_("Names or renames the cluster, for metrics and alerts."),
	    N_("up to 63 letters, digits, - and _, beginning with a letter or digit"),
	    FIELD(cluster_name), .pattern = "[A-Za-z0-9][A-Za-z0-9_-]{0,62}" },
	{ "--tolerate", "SECONDS",
	    N_("Tolerates stalls this long; by default 2, in a VM 5."),
	    N_(TOLERANCE_RANGE), .parse = parse_tolerance },
	{ "--soft-lease", NULL,
	    N_("Uses no watchdog: nothing stops a hung primary."), NULL,
	    FIELD(soft_lease) },
	{ "--to", "TIME",
	    N_("Restores to a time such as \"2026-01-31 12:00+08\"."),
	    N_("a time"), FIELD(end), .commands = "restore" },
	{ "--trial", NULL, N_("Only proves the backup, and replaces nothing."),
	    NULL, FIELD(trial) },
	{ "--unpack", NULL, N_("Only unpacks that time, for reading."), NULL,
	    FIELD(unpack) },
	{ "--table", "DB.SCHEMA.TABLE",
	    N_("Only adds this table. It may be repeated."),
	    N_("the name of a table, at most 64 times"), .parse = parse_table },
	{ "--into", "SCHEMA[.TABLE]",
	    N_("Gives the tables another schema or name."),
	    N_("the name of a schema or a table"), FIELD(into) },
	{ "--abandon", NULL,
	    N_("Gives up a restore that has not replaced the data."), NULL,
	    FIELD(undo) },
	{ "--backups", "DIR", N_("Takes the backups from this directory."),
	    N_("a path"), FIELD(backups) },
	{ "--pooler", "CONNINFO",
	    N_("Pauses this PgBouncer during the switchover."),
	    N_("a connection string, at most 8 times"), .parse = parse_pooler },
	{ "--wait", "SECONDS",
	    N_("Gives the pooler's transactions this long to end."),
	    N_("a number from 1 to 3600"), FIELD(wait_s), .most = TIMEOUT_MAX_S,
	    .commands = "restart detach upgrade" },
	{ "--empty-unlogged", NULL,
	    N_("Accepts that unlogged tables lose their rows."), NULL,
	    FIELD(empty_unlogged) },
	{ "--from", "TIME", N_("Lists events from then; by default for a day."),
	    N_("a time"), FIELD(begin), .commands = "backup" },
	{ "--to", "TIME", N_("Lists events up to this time."), N_("a time"),
	    FIELD(end), .commands = "backup" },
	{ "--keep", "NUMBER", N_("Keeps this many good backups."),
	    N_("a number from 1 to 999"), FIELD(keep),
	    .most = BACKUP_KEEP_MAX },
	{ "--at", "HH:MM",
	    N_("Makes the daily backup then; the default is 02:00."),
	    N_("a time of day such as 02:30"), .parse = parse_at },
	{ "--proofs", "on|off|DIR",
	    N_("Restores each backup as a proof, also in DIR."),
	    N_("on, off or an absolute path of letters, digits and /_.,+@:-"),
	    .parse = parse_proofs },
	{ "--full-every", "DAYS",
	    N_("Makes increments in between; the default is 1."),
	    N_("a number from 1 to 31"), FIELD(full_days),
	    .most = BACKUP_FULL_DAYS_MAX },
	{ "--archive-within", "SECONDS",
	    N_("Archives each commit this soon; the default is 300."),
	    N_("a number from 1 to 3600"), FIELD(archive_s),
	    .most = BACKUP_ARCHIVE_MAX_S },
	{ "--end-archive", NULL, N_("With off, also stops archiving the WAL."),
	    NULL, FIELD(end_archive) },
};

const struct argument_row *
arguments_next_option(
    const char *command, const char *names, const struct argument_row *last)
{
	for (const struct argument_row *row = last == NULL ? rows : last + 1;
	     row < rows + G_N_ELEMENTS(rows); row++)
		if (text_has_word(names, row->name) &&
		    (row->commands == NULL ||
			text_has_word(row->commands, command)))
			return row;
	return NULL;
}

/*
 * Finds an option of the subcommand, given as "--to" or "--to=n2", or returns
 * NULL. Every command accepts --json, and one that changes something accepts
 * --apply, --yes and --dry-run, even if its row does not list them.
 */
static const struct argument_row *
find_option(const struct subcommand *subcommand, const char *argument)
{
	g_autofree char *name = g_strndup(argument, strcspn(argument, "="));
	const char *listed = subcommand->options;
	const bool changes = subcommand->purpose == PURPOSE_INSPECT
				 ? text_has_word(listed, "--undo")
				 : !text_has_word(listed, "--on");
	const char *implied =
	    changes ? "--json --apply --yes --dry-run" : "--json";

	if (!text_has_word(listed, name) && !text_has_word(implied, name))
		return NULL;
	return arguments_next_option(subcommand->name, name, NULL);
}

static bool
matches(const char *pattern, const char *value)
{
	g_autofree char *whole = g_strdup_printf("^(?:%s)\\z", pattern);

	return g_regex_match_simple(whole, value, G_REGEX_RAW, 0);
}

/* Stores the value of an option.  Its length is checked where the value is
 * used. */
static bool
store_value(const struct argument_row *row, const char *value,
    struct arguments *arguments)
{
	void *field = (char *)arguments + row->offset;
	guint64 number;

	if (row->parse != NULL)
		return row->parse(arguments, value);
	if (row->value == NULL) {
		*(bool *)field = true;
		return true;
	}
	if (row->most == 0) {
		*(const char **)field = value;
		return row->pattern != NULL ? matches(row->pattern, value)
					    : value[0] != '\0';
	}
	if (!g_ascii_string_to_unsigned(value, 10, 1, row->most, &number, NULL))
		return false;
	*(unsigned *)field = (unsigned)number;
	return true;
}

/* Returns the number of arguments consumed, or 0 with *why set. */
static int
parse_option(const struct argument_row *row, char *const argv[], int left,
    struct arguments *arguments, struct why *why)
{
	const char *equals = strchr(argv[0], '=');
	const bool takes_next =
	    equals == NULL && row->value != NULL && left > 1;
	const char *value = takes_next       ? argv[1]
			    : equals != NULL ? equals + 1
					     : NULL;

	if ((value == NULL) != (row->value == NULL))
		why_set(why, "%s takes %s", row->name,
		    row->value == NULL ? _("no value") : row->value);
	else if (!store_value(row, value, arguments))
		why_set(why, "%s takes %s, not \"%s\"", row->name,
		    _(row->wanted), value);
	else
		return takes_next ? 2 : 1;
	return 0;
}

/* Returns true if the subcommand's usage is "-- COMMAND...". */
static bool
accepts_command(const struct subcommand *subcommand)
{
	return subcommand->operand != NULL &&
	       strncmp(subcommand->operand, "--", 2) == 0;
}

/* Returns true if the subcommand takes two operands, such as "OLD NEW". */
static bool
has_two_operands(const struct subcommand *subcommand)
{
	return subcommand->operand != NULL && !accepts_command(subcommand) &&
	       strchr(subcommand->operand, ' ') != NULL;
}

/*
 * Returns true if the subcommand takes a list of operands, such as "NODE...".
 */
static bool
accepts_many_operands(const struct subcommand *subcommand)
{
	return subcommand->operand != NULL && !accepts_command(subcommand) &&
	       strstr(subcommand->operand, "...") != NULL;
}

static bool
parse_operand(const struct subcommand *subcommand, const char *argument,
    struct arguments *arguments, struct why *why)
{
	if (accepts_many_operands(subcommand) &&
	    arguments->noperands < (strstr(subcommand->operand, "NODE") != NULL
					   ? OPERANDS_MAX
					   : OPERANDS_OTHER_MAX)) {
		arguments->operands[arguments->noperands++] = argument;
		arguments->operand = arguments->operands[0];
		if (arguments->noperands == 2)
			arguments->second = argument;
		return true;
	}
	if (has_two_operands(subcommand) && arguments->operand[0] != '\0' &&
	    arguments->second[0] == '\0') {
		arguments->second = argument;
		return true;
	}
	if (subcommand->operand == NULL || accepts_command(subcommand) ||
	    arguments->operand[0] != '\0')
		return why_fail(why, "unexpected argument of %s: \"%s\"",
		    subcommand->name, argument);
	arguments->operand = argument;
	return true;
}

/* Checks that the required option and operands are present.  An operand in
 * brackets is optional. */
static bool
is_complete(const struct subcommand *subcommand,
    const struct argument_row *missing, const struct arguments *arguments,
    struct why *why)
{
	if (missing != NULL)
		return why_fail(why, "%s needs %s%s%s", subcommand->name,
		    missing->name, missing->value == NULL ? "" : " ",
		    missing->value == NULL ? "" : missing->value);
	if (arguments->apply && arguments->dry_run)
		return why_fail(
		    why, "--apply and --dry-run exclude each other");
	if (arguments->wait_s > 0 && arguments->npoolers == 0 &&
	    strcmp(subcommand->name, "switchover") != 0)
		return why_fail(why, "%s takes --wait only with --pooler",
		    subcommand->name);
	if (subcommand->operand != NULL && subcommand->operand[0] != '[' &&
	    (arguments->operand[0] == '\0' ||
		(has_two_operands(subcommand) && arguments->second[0] == '\0' &&
		    strchr(subcommand->operand, '[') == NULL)))
		return why_fail(
		    why, "%s needs %s", subcommand->name, subcommand->operand);
	return true;
}

bool
arguments_parse(const struct subcommand *subcommand, int argc,
    char *const argv[], struct arguments *ret_arguments, struct why *why)
{
	struct arguments arguments = {
		.operand = "",
		.second = "",
		.to = "",
		.force = "",
		.timeout_s = TIMEOUT_S,
		.port = PORT,
		.color = "auto",
		.gateway = "",
		.relay = "",
		.output = "",
		.off = "",
		.vip = "",
		.node = "",
		.from = "",
		.database = "",
		.addr = "",
		.password_file = "",
		.datadir = "",
		.archive = "",
		.sha256 = "",
	};
	const struct argument_row *missing =
	    subcommand->needs == NULL
		? NULL
		: find_option(subcommand, subcommand->needs);
	bool options_ended = false;

	for (int i = 0; i < argc;) {
		int nparsed = 1;

		if (!options_ended && strcmp(argv[i], "--") == 0) {
			options_ended = true;
			if (accepts_command(subcommand) && i + 1 < argc) {
				arguments.command = argv + i + 1;
				arguments.operand = argv[i + 1];
				break;
			}
		} else if (!options_ended && argv[i][0] == '-') {
			const struct argument_row *row =
			    find_option(subcommand, argv[i]);

			if (row == NULL)
				return why_fail(why, "%s has no option %s",
				    subcommand->name, argv[i]);
			nparsed = parse_option(
			    row, argv + i, argc - i, &arguments, why);
			if (nparsed == 0)
				return false;
			if (row == missing)
				missing = NULL;
		} else if (!parse_operand(subcommand, argv[i], &arguments, why))
			return false;
		i += nparsed;
	}
	if (!is_complete(subcommand, missing, &arguments, why))
		return false;
	*ret_arguments = arguments;
	return true;
}

/* Returns the ASCII equivalent of a full-width character, or 0 for another. */
static char
narrow_form(gunichar code)
{
	if (code >= 0xff01 && code <= 0xff5e)
		return (char)(code - 0xff01 + '!');
	if (code == 0x2018 || code == 0x2019)
		return '\'';
	if (code == 0x201c || code == 0x201d)
		return '"';
	if (code == 0x2013 || code == 0x2014)
		return '-';
	if (code >= 0x3000 && code <= 0x3002)
		return " ,."[code - 0x3000];
	return 0;
}

const char *
arguments_first_full_width(const char *text, char *ret_narrow)
{
	for (const char *at = text; *at != '\0'; at++) {
		*ret_narrow = narrow_form(g_utf8_get_char_validated(at, -1));
		if (*ret_narrow != 0)
			return at;
	}
	return NULL;
}

static const char *understood;

void
arguments_mark_understood(const char *value)
{
	understood = value;
}

bool
arguments_find_full_width(int argc, char *const argv[], struct why *ret_why)
{
	for (int i = 0; i < argc; i++) {
		const char *equals = strchr(argv[i], '=');
		char narrow;
		const char *at = arguments_first_full_width(argv[i], &narrow);

		if (at == NULL || argv[i] == understood ||
		    (equals != NULL && equals + 1 == understood))
			continue;
		why_set(ret_why,
		    "argument %d has the full-width character [%.3s]: switch the input method off, and type [%c]",
		    i + 1, at, narrow);
		return true;
	}
	return false;
}
