/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_quorum.c - gaussha quorum and its verbs, which manage the gateway as
 * a quorum device.
 */
#include <errno.h>
#include <glib.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/admin/command_declare.h"
#include "cli/admin/corosync_change.h"
#include "cli/arguments.h"
#include "cli/check/check_corosync.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/declaration.h"
#include "cli/cluster/inquiry.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "lib/privilege.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/why.h"
#include "links/config.h"
#include "protocol/keeper_calls.h"

/*
 * pcs expects a service corosync-qdevice, so it gets a placeholder.
 *
 * If corosync.conf has a quorum device, of any model, pcs starts, stops,
 * enables and disables corosync-qdevice together with the cluster, and fails if
 * the service does not exist.  The placeholder only starts gaussha-quorumd.  It
 * does not stop it: when the cluster stops, gaussha-quorumd must outlive
 * corosync, to announce that this node has given up.
 *
 * The package also installs a placeholder, for a node that "pcs cluster node
 * add" starts before gaussha quorum enable was run on it. corosync's own
 * service takes precedence over that one.
 */

#define UNIT_DIRECTORY "/etc/systemd/system"
/* Where the package installs its placeholder, unless corosync's own service
 * exists (packaging/systemd/gaussha.conf). */
#define PACKAGED  "/usr/lib/systemd/system"
#define UNIT_NAME "corosync-qdevice.service"
#define UNIT_MAX  4096

static const char signature[] = "# Made by gaussha";

static const char unit[] =
    "# Made by gaussha quorum enable, removed by gaussha quorum disable.\n"
    "# pcs starts and stops this with the cluster wherever there is a quorum\n"
    "# device.  The device is gaussha-quorumd.service, which outlives it.\n"
    "[Unit]\n"
    "Description=GaussHA quorum device, by the name that pcs knows\n"
    "Documentation=man:gaussha-quorumd(8)\n"
    "Wants=gaussha-quorumd.service\n"
    "\n"
    "[Service]\n"
    "Type=oneshot\n"
    "RemainAfterExit=yes\n"
    "ExecStart=/bin/true\n"
    "\n"
    "[Install]\n"
    "WantedBy=multi-user.target\n";

enum found_device { FOUND_NOTHING, FOUND_OURS, FOUND_FOREIGN };

static struct run tool;

static enum found_device
find_unit(const char *directory)
{
	char text[UNIT_MAX];
	ssize_t n = small_file_read(directory, UNIT_NAME, text, sizeof(text));

	if (n == -ENOENT)
		return FOUND_NOTHING;
	return n > 0 && g_str_has_prefix(text, signature) ? FOUND_OURS
							  : FOUND_FOREIGN;
}

/*
 * Installs the placeholder for the service corosync-qdevice. Fails if the
 * administrator or another package has installed a service of that name.
 */
static bool
quorum_unit_write(struct why *why)
{
	int error;

	if (find_unit(UNIT_DIRECTORY) == FOUND_FOREIGN)
		return why_fail(why,
		    "%s/%s was not made by gaussha: pcs would start it in addition to this quorum device",
		    UNIT_DIRECTORY, UNIT_NAME);
	error = small_file_write(UNIT_DIRECTORY, UNIT_NAME, unit, strlen(unit));
	if (error != 0 || chmod(UNIT_DIRECTORY "/" UNIT_NAME, 0644) != 0)
		return why_fail(why, "%s/%s cannot be written: %s",
		    UNIT_DIRECTORY, UNIT_NAME,
		    strerror(error != 0 ? -error : errno));
	return TOOL_RUN(why, "systemctl", "daemon-reload");
}

/*
 * Returns true if the service corosync-qdevice that pcs would start is
 * GaussHA's placeholder.
 */
static bool
quorum_unit_is_there(void)
{
	enum found_device found = find_unit(UNIT_DIRECTORY);

	return (found == FOUND_NOTHING ? find_unit(PACKAGED) : found) ==
	       FOUND_OURS;
}

/*
 * Removes GaussHA's placeholder for corosync-qdevice, but not a real service of
 * that name.
 */
static bool
quorum_unit_remove(struct why *why)
{
	int error;

	if (find_unit(UNIT_DIRECTORY) != FOUND_OURS)
		return true;
	error = small_file_remove(UNIT_DIRECTORY, UNIT_NAME);
	if (error != 0)
		return why_fail(why, "%s/%s cannot be removed: %s",
		    UNIT_DIRECTORY, UNIT_NAME, strerror(-error));
	return TOOL_RUN(why, "systemctl", "daemon-reload");
}

/*
 * The code of gaussha quorum confirm. With it an administrator confirms that a
 * missing node is off, so that this node continues without the quorum device's
 * vote.
 */

/*
 * How long to wait after the confirmation until the keepers have a majority
 * again: gaussha-quorumd polls the keeper a few times a second, and then the
 * keepers have to form a new group.
 */
#define ACTIVE_MS 15000
#define PAUSE_MS  200
/* How long the quorum device may need to decide about a node that has left. */
#define DECISION_MS 3000

static bool
request_off(const char *node, const struct qdevice_occasion *occasion,
    struct answer *ret_answer, struct why *why)
{
	char cause[REQUEST_TEXT_MAX] = "";
	struct request_off off = { .node = node, .cause = cause };

	if (occasion != NULL) {
		off.confirms = true;
		off.occasion = *occasion;
		inquiry_describe_caller("quorum confirm", cause, sizeof(cause));
	}
	return keeper_confirm_off(off, ret_answer, why);
}

struct confirmation {
	const char *node;
	struct answer answer; /* describes what is being confirmed */
	bool is_sent, is_active;
};

static bool
is_allowed(const struct confirmation *confirmation, struct why *why)
{
	return confirmation->answer.kind == ANSWER_DONE ||
	       why_fail(why, "%s cannot be confirmed as off: %s",
		   confirmation->node, confirmation->answer.why.text);
}

/*
 * Prints what the administrator must verify before confirming that the node is
 * off, and what happens if the confirmation is wrong.
 */
static bool
describe_confirmation(
    void *context, struct driver_question *question, struct why *why)
{
	const struct confirmation *confirmation = context;
	const char *node = confirmation->node;
	struct summary *summary = &question->summary;
	const char *last_seen = LOCAL_TIME(
	    time(NULL) - confirmation->answer.heard_ms / 1000, "%F %T");
	const char *alone = LOCAL_TIME(
	    time(NULL) - confirmation->answer.alone_ms / 1000, "%F %T");

	(void)why;
	output_line_format(stdout,
	    "%s was last heard at %s. Check the machine itself, not only the network. It must have been without power since before %s. If it ran longer, it may have served clients alone, and only it has their last commits: start it instead. If it still runs, both nodes may serve clients.",
	    node, last_seen, alone);
	snprintf(question->text, sizeof(question->text),
	    _("%s has been off since before %s? Type the name of the node:"),
	    node, alone);
	question->word = node;
	question->keeps_facts = true;
	summary_add(summary, "Action", "this node continues without %s", node);
	summary_add(summary, "Nodes", "%s must have been off since before %s",
	    node, alone);
	summary_add(summary, "Clients",
	    "may reach two primaries if %s still runs", node);
	summary_add(summary, "Data",
	    "if %s ran longer, its last commits are lost", node);
	summary_add(summary, "Undo", "none");
	return true;
}

/*
 * Returns true if, for every database, the connected keepers have agreed on
 * their membership (an active "view"), so that they can take decisions.
 */
static bool
is_active(struct why *why)
{
	SCOPED_STATUS status = { 0 };

	if (!inquiry_status("", &status, why))
		return false;
	EACH_ELEMENT (database, status.databases)
		if (!database->view.active)
			return false;
	return status.databases != NULL;
}

static bool
observe_confirmation(void *context, struct why *why)
{
	struct confirmation *confirmation = context;

	if (!confirmation->is_sent)
		return request_off(
		    confirmation->node, NULL, &confirmation->answer, why);
	confirmation->is_active = is_active(why);
	return true;
}

static struct driver_step
decide_confirmation(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct confirmation *confirmation = context;

	if (!is_allowed(confirmation, why))
		return DRIVER_STEP(confirmation->answer.kind == ANSWER_WAITING
				       ? DRIVER_WAIT
				       : DRIVER_REFUSE,
		    .timeout_ms = DECISION_MS);
	if (!confirmation->is_sent)
		return DRIVER_STEP(DRIVER_ACT);
	if (confirmation->is_active)
		return driver_done(
		    why, "This node continues without %s.", confirmation->node);
	if (attempt->has_waited)
		why_set(why,
		    "this node still waits after %d s: if several nodes remain, run this on each of them for each missing node; the log of gaussha-quorumd shows what is missing",
		    ACTIVE_MS / 1000);
	else
		why_set(why, "waiting for the quorum");
	return DRIVER_STEP(DRIVER_WAIT, .timeout_ms = ACTIVE_MS);
}

static bool
send_confirmation(
    void *context, const struct driver_step *step, struct why *why)
{
	struct confirmation *confirmation = context;

	(void)step;
	confirmation->is_sent =
	    request_off(confirmation->node, &confirmation->answer.occasion,
		&confirmation->answer, why) &&
	    is_allowed(confirmation, why);
	return confirmation->is_sent;
}

/* Runs "gaussha quorum confirm --off NODE" and returns its exit status. */
static int
quorum_confirm(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "quorum confirm",
		.lock = LOCK_EMERGENCY,
		.goes_on = true,
		.advice =
		    N_("the confirmation may be in effect: see gaussha status"),
		.poll_ms = PAUSE_MS,
		.observe = observe_confirmation,
		.decide = decide_confirmation,
		.describe = describe_confirmation,
		.act = send_confirmation };
	static struct confirmation confirmation;

	confirmation.node = arguments->off;
	return driver_run(&command, &confirmation, arguments, true);
}

#define SERVICE    "gaussha-quorumd"
#define TIMEOUT_MS 10000
#define SYNC_MS    2000
#define RETIRE_MS  10000

static const char *const quorumtool[] = { "corosync-quorumtool", "-s", NULL };
static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];

static bool
are_addresses(const char *text, struct why *why)
{
	g_auto(GStrv) words = g_strsplit_set(text, " \t,", -1);
	struct ip address;

	if (strlen(text) >= CONFIG_VALUE_MAX ||
	    strpbrk(text, "{}#\n\r") != NULL ||
	    text[strspn(text, " \t,")] == '\0')
		return why_fail(why, "the gateways' addresses are not valid");
	for (char **word = words; *word != NULL; word++)
		if (**word != '\0' && !ip_parse(*word, &address))
			return why_fail(
			    why, "%s is neither IPv4 nor IPv6", *word);
	return true;
}

static bool
can_enable(const struct arguments *arguments, struct why *why)
{
	if (proc_daemon_runs("corosync-qdevice", NULL))
		return why_fail(why,
		    "corosync-qdevice runs here, and a cluster has only one quorum device: run pcs quorum device remove");
	return are_addresses(arguments->gateway, why) &&
	       decide_sbd_allows(corosync_sbd_timeout_s(), SYNC_MS, why);
}

/* Makes corosync on every node read its corosync.conf again; unchanged files
 * have no effect. */
static bool
reload_corosync(struct why *why)
{
	return !proc_daemon_runs("corosync", NULL) ||
	       tool_run(corosync_change_reload, &tool, why);
}

static struct driver_step
look_for_device(void *context, struct why *why)
{
	(void)context, (void)why;
	(void)tool_run(quorumtool, &tool, NULL);
	return DRIVER_STEP(strstr(tool.output, "Qdevice \n") == NULL
			       ? DRIVER_DONE
			       : DRIVER_WAIT,
	    .timeout_ms = RETIRE_MS);
}

/* Waits until gaussha-quorumd has unregistered the quorum device.  It does so
 * when it reads the new configuration. */
static bool
wait_until_retired(struct why *why)
{
	return !proc_daemon_runs("corosync", NULL) ||
	       !proc_daemon_runs(SERVICE, PRIVILEGE_USER) ||
	       driver_await(_("waiting for Corosync to drop the quorum device"),
		   look_for_device, NULL, why) ||
	       why_fail(why, "corosync still has the quorum device after %d s",
		   RETIRE_MS / 1000);
}

static void
print_next_steps(const char *what)
{
	language_print(
	    stdout, "On every other node:\n\n    gaussha quorum %s\n\n", what);
	language_print(stdout, "The previous corosync.conf is saved as %s.\n",
	    COROSYNC_FILE_BACKUP);
}

/*
 * Adds the quorum device to the text of corosync.conf. Its timeouts follow from
 * the cluster's tolerance for stalls; if none is set, the device gets
 * Corosync's default timeout.
 */
static bool
add_device(
    const struct arguments *arguments, bool *ret_withdraws, struct why *why)
{
	static struct settings settings;
	unsigned tolerance_s = settings_of_file(before, &settings)
				   ? settings_tolerance_s(&settings)
				   : 0;
	const struct declaration old = declaration_of(&settings);
	const struct declaration new = decide_declaration_after_enable(
	    &old, arguments->gateway, arguments->relay);
	struct corosync_conf_device device = { arguments->gateway,
		new.is_relay_off ? "off" : "on", TIMEOUT_MS, SYNC_MS,
		new.is_single };

	*ret_withdraws = old.is_single && !new.is_single;
	if (tolerance_s != 0) {
		struct tolerance_timers timers = tolerance_timers(tolerance_s);

		device.timeout_ms = timers.device_timeout_ms;
		device.sync_timeout_ms = timers.sync_timeout_ms;
	}
	return corosync_conf_enable(before, &device, after, why);
}

static bool
replace_file(struct why *why)
{
	return strcmp(before, after) == 0 || corosync_file_replace(after, why);
}

static bool
start_service(struct why *why)
{
	return TOOL_RUN(why, "systemctl", "enable", SERVICE) &&
	       TOOL_RUN(why, "systemctl", "start", SERVICE);
}

static bool
stop_service(struct why *why)
{
	return TOOL_RUN(why, "systemctl", "disable", SERVICE) &&
	       TOOL_RUN(why, "systemctl", "stop", SERVICE) &&
	       (!quorum_unit_is_there() || TOOL_RUN(why, "systemctl", "disable",
					       "--now", "corosync-qdevice"));
}

typedef bool device_act(struct why *why);

/*
 * The steps of gaussha quorum enable and disable. Each step is safe to repeat,
 * and the lists end with NULL.
 */
static device_act *const enabling[] = { replace_file, quorum_unit_write,
	start_service, reload_corosync, NULL };
static device_act *const disabling[] = { replace_file, reload_corosync,
	wait_until_retired, stop_service, quorum_unit_remove, NULL };

struct device_change {
	const struct arguments *arguments;
	device_act *const *acts;
	bool withdraws; /* the declaration of a single gateway ends */
	bool holds;     /* this node is as requested already */
};

/*
 * Computes the new corosync.conf in the buffer "after". gaussha quorum disable
 * continues even if the device is already gone from the file, provided that the
 * placeholder service still exists. That service is removed last, so it shows
 * that an earlier attempt was interrupted.
 */
static bool
edit_text(void *context, struct why *why)
{
	struct device_change *change = context;
	char model[64];

	if (change->acts == enabling && !can_enable(change->arguments, why))
		return false;
	if (!corosync_file_lock(why) || !corosync_file_read(before, why))
		return false;
	if (change->acts == enabling) {
		if (!add_device(change->arguments, &change->withdraws, why))
			return false;
		change->holds = strcmp(before, after) == 0 &&
				quorum_unit_is_there() &&
				proc_daemon_runs(SERVICE, PRIVILEGE_USER);
		return true;
	}
	if (corosync_conf_disable(before, after, why))
		return true;
	strcpy(after, before);
	change->holds = find_unit(UNIT_DIRECTORY) != FOUND_OURS;
	return !corosync_conf_get(
	    before, "quorum.device.model", model, sizeof(model));
}

static struct driver_step
decide_device_act(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct device_change *change = context;

	(void)why;
	if (change->holds && change->acts == disabling)
		return DRIVER_STEP(DRIVER_DONE);
	/* An interrupted gaussha quorum enable may lack only the reload. */
	return DRIVER_STEP(DRIVER_ACT, .action = attempt->nacts,
	    .changes_nothing = change->holds,
	    .unfinished =
		attempt->nacts > 0 ? _("corosync.conf is changed, but") : NULL,
	    .keeps_facts = true,
	    .is_last = change->acts[attempt->nacts + 1] == NULL);
}

static bool
run_device_act(void *context, const struct driver_step *step, struct why *why)
{
	const struct device_change *change = context;

	return change->acts[step->action](why);
}

static const struct driver_command device_command = { .name = "quorum",
	.lock = LOCK_NODE,
	.advice = N_("corosync.conf may have changed; " INTERRUPT_REPEAT),
	.observe = edit_text,
	.decide = decide_device_act,
	.act = run_device_act };

static int
enable_device(const struct arguments *arguments)
{
	struct device_change change = { .arguments = arguments,
		.acts = enabling };
	int status = driver_run(&device_command, &change, arguments, true);
	char typed[600];
	unsigned nnodes;

	if (status != 0 || arguments->dry_run)
		return status;
	nnodes = corosync_conf_count_nodes(after);
	language_print(stdout, "The gateway %s is this node's quorum device.\n",
	    arguments->gateway);
	if (nnodes % 2 == 1)
		language_print(stdout,
		    "With %u nodes it has no vote, since a majority needs none. A primary that does not reach the gateway hands over to a standby that does.\n",
		    nnodes);
	if (change.withdraws)
		output_line_format(stdout,
		    "The declaration of a single gateway has ended, so writes wait if the standby of a pair is lost. To declare it again, after the other nodes: gaussha quorum declare single");
	snprintf(typed, sizeof(typed), "enable --gateway \"%s\"%s%s",
	    arguments->gateway, arguments->relay[0] != '\0' ? " --relay " : "",
	    arguments->relay);
	print_next_steps(typed);
	return 0;
}

static int
disable_device(const struct arguments *arguments)
{
	struct device_change change = { .arguments = arguments,
		.acts = disabling };
	int status = driver_run(&device_command, &change, arguments, true);

	if (status != 0 || arguments->dry_run)
		return status;
	language_print(stdout, "This node no longer has a quorum device.\n");
	if (change.holds)
		return 0;
	/* A stopped cluster gets no advice on two_node, because it is probably
	 * being removed. */
	if (corosync_conf_count_nodes(after) == 2)
		output_line_format(stdout, "%s",
		    proc_daemon_runs("corosync", NULL)
			? _("Without it, two nodes stop if one of them fails. Set two_node: 1 in the section quorum only if you have power fencing.")
			: _("If you start this cluster again, both nodes stop when one of them fails."));
	print_next_steps("disable");
	return 0;
}

static int
print_device_status(const struct arguments *arguments)
{
	const bool runs = proc_daemon_runs(SERVICE, PRIVILEGE_USER);
	char address[CONFIG_VALUE_MAX];
	SCOPED_STATUS status = { 0 };
	struct why why;

	(void)arguments;
	if (!corosync_file_read(before, &why))
		return output_failure(&why);
	if (!corosync_conf_get(before, "quorum.device.gateway.address", address,
		sizeof(address))) {
		language_print(stdout,
		    "corosync.conf has no quorum device with a gateway.\n");
		return 1;
	}
	json_text(result_data(), "gateway", address);
	json_flag(result_data(), "running", runs);
	language_print(stdout, "The gateway %s is the quorum device; %s\n",
	    address, runs ? _(SERVICE " runs.") : _(SERVICE " does not run."));
	if (!proc_daemon_runs("corosync", NULL)) {
		language_print(stdout, "Corosync does not run.\n");
		return 1;
	}
	/* corosync-quorumtool exits with 1 without quorum, but still prints the
	 * status. */
	(void)tool_run(quorumtool, &tool, &why);
	fputs(tool.output, stdout);
	/* The keeper warns if another host uses the address of a missing node.
	 */
	if (inquiry_status("", &status, &why) &&
	    status.foreign_answer[0] != '\0')
		output_line(stdout, status.foreign_answer);
	return runs ? 0 : 1;
}

static int
declare_gateway(const struct arguments *arguments)
{
	bool is_single = strcmp(arguments->second, "single") == 0;

	if (!is_single && strcmp(arguments->second, "none") != 0)
		return output_usage_error(
		    "quorum declare needs single or none");
	return command_declare(arguments, is_single);
}

/* The subcommands of gaussha quorum, with their permitted and required
 * options. */
static const struct quorum_verb {
	const char *name, *options, *needs;
	int (*run)(const struct arguments *arguments);
} verbs[] = {
	{ "enable", "--gateway --relay", "--gateway", enable_device },
	{ "disable", "", "", disable_device },
	{ "status", "", "", print_device_status },
	{ "confirm", "--off --yes", "--off", quorum_confirm },
	{ "declare", "--yes", "", declare_gateway },
};

static int
run_verb(const struct quorum_verb *verb, const struct arguments *arguments)
{
	const struct {
		const char *name, *value;
		bool is_given;
	} options[] = { { "--yes", "", arguments->yes },
		{ "--gateway", "ADDRESS", arguments->gateway[0] != '\0' },
		{ "--relay", "on|off", arguments->relay[0] != '\0' },
		{ "--off", "NODE", arguments->off[0] != '\0' } };

	if (arguments->second[0] != '\0' && verb->run != declare_gateway)
		return output_usage_error("unexpected argument of %s: \"%s\"",
		    "quorum", arguments->second);
	for (size_t i = 0; i < G_N_ELEMENTS(options); i++) {
		const char *name = options[i].name;

		if (options[i].is_given && !text_has_word(verb->options, name))
			return output_usage_error(
			    "quorum %s has no option %s", verb->name, name);
		if (!options[i].is_given && strcmp(verb->needs, name) == 0)
			return output_usage_error("quorum %s needs %s %s",
			    verb->name, name, options[i].value);
	}
	return verb->run(arguments);
}

int
command_quorum(const struct arguments *arguments)
{
	for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (strcmp(arguments->operand, verbs[i].name) == 0)
			return run_verb(&verbs[i], arguments);
	return output_usage_error(
	    "quorum needs enable, disable, status, confirm or declare");
}
