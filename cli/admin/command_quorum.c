/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/admin/quorum_confirm.h"
#include "cli/admin/quorum_unit.h"
#include "cli/arguments.h"
#include "cli/check/decide_sbd.h"
#include "cli/check/sbd.h"
#include "cli/inquiry.h"
#include "cli/interrupt.h"
#include "cli/progress.h"
#include "cli/quorum_file.h"
#include "cli/subcommand.h"
#include "cli/table.h"
#include "cli/tell.h"
#include "cli/tolerance_settings.h"
#include "cli/tool.h"
#include "cpg/link/address.h"
#include "cpg/link/config.h"
#include "gauss/programs/named_process.h"
#include "lib/privilege.h"
#include "lib/run.h"
#include "lib/why.h"

#define SERVICE    "gaussha-quorumd"
#define TIMEOUT_MS 10000
#define SYNC_MS    2000
#define RETIRE_MS  10000

static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];
static struct run tool;

static bool
are_addresses(const char *text, struct why *why)
{
	char copy[CONFIG_VALUE_MAX], *rest = copy, *token;
	struct address address;
	unsigned n = 0;

	if (strlen(text) >= sizeof(copy) || strpbrk(text, "{}#\n\r") != NULL) {
		why_set(why, "the gateways' addresses are not valid");
		return false;
	}
	strcpy(copy, text);
	while ((token = strsep(&rest, " \t,")) != NULL) {
		if (token[0] == '\0')
			continue;
		if (!address_parse(token, &address)) {
			why_set(why, "%s is neither IPv4 nor IPv6", token);
			return false;
		}
		n++;
	}
	if (n == 0)
		why_set(why, "the gateways' addresses are not valid");
	return n > 0;
}

static bool
can_enable(const struct arguments *arguments, struct why *why)
{
	if (named_process_runs("corosync-qdevice", NULL)) {
		why_set(why,
		    "corosync-qdevice runs here, and a cluster has only one quorum device: run pcs quorum device remove");
		return false;
	}
	return are_addresses(arguments->gateway, why) &&
	       decide_sbd_allows(sbd_watchdog_s(), SYNC_MS, why);
}

static bool
run_tool(const char *const argv[], struct why *why)
{
	return tool_run(argv, &tool, why);
}

/* Makes corosync on every node read its corosync.conf again; unchanged files
 * have no effect. */
static bool
reload_corosync(struct why *why)
{
	static const char *const argv[] = { "corosync-cfgtool", "-R", NULL };

	return !named_process_runs("corosync", NULL) || run_tool(argv, why);
}

/* Waits until gaussha-quorumd has unregistered the quorum device.  It does so
 * when it reads the new configuration. */
static bool
wait_until_retired(struct why *why)
{
	static const char *const argv[] = { "corosync-quorumtool", "-s", NULL };
	struct moment until = moment_after(moment_now(), RETIRE_MS);
	const struct timespec pause = { 0, 100 * 1000000 };

	if (!named_process_runs("corosync", NULL) ||
	    !named_process_runs(SERVICE, PRIVILEGE_USER))
		return true;
	progress_begin("waiting for Corosync to drop the quorum device");
	while (moment_left_ms(until, moment_now()) > 0) {
		(void)run_tool(argv, NULL);
		if (strstr(tool.output, "Qdevice \n") == NULL) {
			progress_end();
			return true;
		}
		(void)nanosleep(&pause, NULL);
	}
	progress_end();
	why_set(why, "corosync still has the quorum device after %d s",
	    RETIRE_MS / 1000);
	return false;
}

static void
print_next_steps(const char *what)
{
	printf("On every other node:\n\n    gaussha quorum %s\n\n", what);
	printf(
	    "The previous corosync.conf is saved as %s.\n", QUORUM_FILE_BACKUP);
}

/* Without a tolerance the device has Corosync's default timeout. */
static bool
add_device(const char *gateway, const char *relay, struct why *why)
{
	struct corosync_conf_device device = { gateway, relay, TIMEOUT_MS,
		SYNC_MS };
	static struct settings settings;
	unsigned tolerance_s = settings_of_file(before, &settings)
				   ? tolerance_settings_seconds(&settings)
				   : 0;

	if (tolerance_s != 0) {
		struct tolerance_timers timers = tolerance_timers(tolerance_s);

		device.timeout_ms = timers.device_timeout_ms;
		device.sync_timeout_ms = timers.sync_timeout_ms;
	}
	return corosync_conf_enable(before, &device, after, why);
}

static int
enable_device(const struct arguments *arguments)
{
	static const char *const start[] = { "systemctl", "start", SERVICE,
		NULL };
	static const char *const at_boot[] = { "systemctl", "enable", SERVICE,
		NULL };
	const char *relay =
	    arguments->relay[0] != '\0' ? arguments->relay : "on";
	char typed[600];
	struct why why;
	unsigned nnodes;

	if (!can_enable(arguments, &why) || !quorum_file_lock(&why) ||
	    !quorum_file_read(before, &why) ||
	    !add_device(arguments->gateway, relay, &why))
		return tell_failure(&why);
	if (strcmp(before, after) != 0 && !quorum_file_replace(after, &why))
		return tell_failure(&why);
	if (!quorum_unit_write(&why) || !run_tool(at_boot, &why) ||
	    !run_tool(start, &why) || !reload_corosync(&why)) {
		why_prefix(&why, "corosync.conf is changed, but");
		return tell_failure(&why);
	}
	nnodes = corosync_conf_count_nodes(after);
	printf("The gateway %s is this node's quorum device.\n",
	    arguments->gateway);
	if (nnodes % 2 == 1)
		printf(
		    "With %u nodes it has no vote, since a majority needs none. A primary that does not reach the gateway hands over to a standby that does.\n",
		    nnodes);
	snprintf(typed, sizeof(typed), "enable --gateway \"%s\" --relay %s",
	    arguments->gateway, relay);
	print_next_steps(typed);
	return 0;
}

static int
disable_device(const struct arguments *arguments)
{
	static const char *const stop[] = { "systemctl", "stop", SERVICE,
		NULL };
	static const char *const not_at_boot[] = { "systemctl", "disable",
		SERVICE, NULL };
	static const char *const pcs_s[] = { "systemctl", "disable", "--now",
		"corosync-qdevice", NULL };
	struct why why;

	(void)arguments;
	if (!quorum_file_lock(&why) || !quorum_file_read(before, &why) ||
	    !corosync_conf_disable(before, after, &why) ||
	    !quorum_file_replace(after, &why))
		return tell_failure(&why);
	if (!reload_corosync(&why) || !wait_until_retired(&why) ||
	    !run_tool(not_at_boot, &why) || !run_tool(stop, &why) ||
	    (quorum_unit_is_there() && !run_tool(pcs_s, &why)) ||
	    !quorum_unit_remove(&why)) {
		why_prefix(&why, "corosync.conf is changed, but");
		return tell_failure(&why);
	}
	printf("This node no longer has a quorum device.\n");
	if (corosync_conf_count_nodes(after) == 2)
		printf(
		    "Without it, two nodes stop if one of them fails. Set two_node: 1 in the section quorum only if you have power fencing.\n");
	print_next_steps("disable");
	return 0;
}

/* Prints a warning if another host uses the address of a missing node.  Prints
 * nothing if no keeper runs, because the keeper has the warning. */
static void
print_foreign_answer(void)
{
	struct json_document document;
	const char *sentence;
	struct why why;

	if (!inquiry_document(REQUEST_STATUS, "", &document, &why))
		return;
	sentence = json_read_text(document.root, "foreign_answer");
	if (sentence[0] != '\0')
		table_say(stdout, sentence);
	json_read_close(&document);
}

static int
print_device_status(const struct arguments *arguments)
{
	static const char *const argv[] = { "corosync-quorumtool", "-s", NULL };
	char address[CONFIG_VALUE_MAX];
	struct why why;

	(void)arguments;
	if (!quorum_file_read(before, &why))
		return tell_failure(&why);
	if (!corosync_conf_get(before, "quorum.device.gateway.address", address,
		sizeof(address))) {
		printf("corosync.conf has no quorum device with a gateway.\n");
		return 1;
	}
	printf("The gateway %s is the quorum device; %s\n", address,
	    named_process_runs(SERVICE, PRIVILEGE_USER) ? SERVICE " runs."
							: SERVICE
		" does not run.");
	if (!named_process_runs("corosync", NULL)) {
		printf("Corosync does not run.\n");
		return 1;
	}
	/* corosync-quorumtool exits with 1 without quorum, but still prints the
	 * status. */
	(void)run_tool(argv, &why);
	fputs(tool.output, stdout);
	print_foreign_answer();
	return named_process_runs(SERVICE, PRIVILEGE_USER) ? 0 : 1;
}

__attribute__((format(printf, 1, 2))) static int
usage_error(const char *format, ...)
{
	struct why why;
	va_list args;

	va_start(args, format);
	vsnprintf(why.text, sizeof(why.text), format, args);
	va_end(args);
	(void)tell_failure(&why);
	return STATUS_USAGE;
}

/* The subcommands of gaussha quorum, with their permitted and required
 * options. */
static const struct verb {
	const char *name;
	uint64_t accepts, needs;
	int (*run)(const struct arguments *arguments);
} verbs[] = {
	{ "enable", ACCEPTS(OPTION_GATEWAY) | ACCEPTS(OPTION_RELAY),
	    ACCEPTS(OPTION_GATEWAY), enable_device },
	{ "disable", 0, 0, disable_device },
	{ "status", 0, 0, print_device_status },
	{ "confirm", ACCEPTS(OPTION_OFF) | ACCEPTS(OPTION_YES),
	    ACCEPTS(OPTION_OFF), quorum_confirm },
};

static uint64_t
given_options(const struct arguments *arguments)
{
	uint64_t options = 0;

	if (arguments->gateway[0] != '\0')
		options |= ACCEPTS(OPTION_GATEWAY);
	if (arguments->relay[0] != '\0')
		options |= ACCEPTS(OPTION_RELAY);
	if (arguments->off[0] != '\0')
		options |= ACCEPTS(OPTION_OFF);
	if (arguments->yes)
		options |= ACCEPTS(OPTION_YES);
	return options;
}

static int
run_verb(const struct verb *verb, const struct arguments *arguments)
{
	uint64_t options = given_options(arguments);

	for (unsigned i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_text *text =
		    arguments_option_text((enum option)i);

		if ((options & ~verb->accepts & ACCEPTS(i)) != 0)
			return usage_error("quorum %s has no option %s",
			    verb->name, text->name);
		if ((verb->needs & ~options & ACCEPTS(i)) != 0)
			return usage_error("quorum %s needs %s %s", verb->name,
			    text->name, text->value);
	}
	if (verb->run == enable_device || verb->run == disable_device)
		interrupt_advise(
		    "corosync.conf may have changed; " INTERRUPT_REPEAT);
	return verb->run(arguments);
}

int
command_quorum(const struct arguments *arguments)
{
	for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (strcmp(arguments->operand, verbs[i].name) == 0)
			return run_verb(&verbs[i], arguments);
	return usage_error("quorum needs enable, disable, status or confirm");
}
