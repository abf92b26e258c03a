/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_node.h"

#include <stdio.h>
#include <string.h>

#include "cli/arguments.h"
#include "cli/choice.h"
#include "cli/follow.h"
#include "cli/local_database.h"
#include "cli/lock_file.h"
#include "cli/progress.h"
#include "cli/table.h"
#include "cli/upgrade/upgrade_catalog.h"
#include "cli/upgrade/upgrade_programs.h"
#include "gauss/files/conf_change.h"
#include "gauss/files/upgrade_store.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "lib/json.h"

#define ANSWER_MS 5000
#define RELOAD_MS 30000

static struct cib cib;

/* version() begins with "(openGauss 6.0.2 build". */
static bool
read_server(void *context, const char *const columns[])
{
	struct upgrade_report *report = context;

	if (columns[0] == NULL || columns[1] == NULL || columns[2] == NULL)
		return false;
	report->working = upgrade_state_parse_number(columns[0]);
	snprintf(report->mode, sizeof(report->mode), "%s", columns[1]);
	if (report->release[0] == '\0')
		(void)sscanf(
		    columns[2], "%*s %31[0-9A-Za-z.-]", report->release);
	return true;
}

/* Reads the files first. The agent exchanges them only while no server runs, so
 * a server that answers afterwards is not older than they are. */
static void
observe_instance(
    const struct instance *instance, struct upgrade_report *ret_report)
{
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	enum session_failure failure;
	struct session *session;
	struct why why;

	*ret_report =
	    (struct upgrade_report){ .installed =
					 upgrade_store_number(instance, ".") };
	(void)upgrade_programs_read_release(instance, ".", ret_report->release);
	upgrade_programs_read_staged(instance, UPGRADE_STORE, ret_report);
	ret_report->had_new_formats = upgrade_store_has_new_formats(instance);
	session = session_open(instance, deadline, &failure, &why);
	if (session != NULL)
		(void)session_ask(session, deadline,
		    "select working_version_num(), current_setting('upgrade_mode'), version()",
		    3, read_server, ret_report, &why);
	session_close(session);
}

static void
print_report(const struct cib_database *resource)
{
	static struct instance instance;
	struct upgrade_report report = { 0 };
	char text[1024];
	struct json json = json_begin(text, sizeof(text));
	struct why why;

	if (local_database_open(resource, &instance, &why))
		observe_instance(&instance, &report);
	json_open(&json, NULL, '{');
	json_flag(&json, "has_run", local_database_has_run(resource));
	json_flag(&json, "busy", lock_file_are_nodes_locked());
	json_number(&json, "installed", report.installed);
	json_number(&json, "staged", report.staged);
	json_number(&json, "working", report.working);
	json_flag(&json, "had_new_formats", report.had_new_formats);
	json_text(&json, "mode", report.mode);
	json_text(&json, "release", report.release);
	json_text(&json, "staged_release", report.staged_release);
	json_close(&json, '}');
	puts(text);
}

static bool
verify_node(
    const struct instance *instance, struct upgrade_state next, struct why *why)
{
	if (next.phase == UPGRADE_PREPARING &&
	    !upgrade_programs_prepare(instance, true, why))
		return false;
	if (next.phase == UPGRADE_PREPARING || next.phase == UPGRADE_REPAIRING)
		return upgrade_catalog_verify(instance, next, why);
	if (next.phase == UPGRADE_UNDOING || next.phase == UPGRADE_REVERTING)
		return upgrade_store_number(instance, ".") != next.to ||
		       upgrade_programs_prepare(instance, false, why);
	return true;
}

/* Repeats the change, because the server may skip a reload, and the primary may
 * overwrite the file. */
static bool
set_mode(const struct instance *instance, struct upgrade_state state,
    struct why *why)
{
	const char *mode = upgrade_state_mode(state);
	struct moment deadline = moment_after(moment_now(), RELOAD_MS);
	struct upgrade_report report;

	while (upgrade_store_set_mode(instance, state, deadline, why) &&
	       conf_change_tell(instance, why)) {
		why_set(why,
		    "the server does not apply upgrade_mode=%s: see gaussha check",
		    mode);
		if (!follow_wait(deadline))
			break;
		observe_instance(instance, &report);
		if (strcmp(report.mode, mode) == 0)
			return true;
	}
	return false;
}

static bool
run_task(const char *task, const struct cib_database *resource,
    struct upgrade_state state, struct why *why)
{
	static struct instance instance;

	if (!local_database_open(resource, &instance, why))
		return false;
	if (strcmp(task, UPGRADE_TASK_VERIFY) == 0)
		return verify_node(&instance, state, why);
	/* The task of an interrupted command may have waited for the lock. */
	if (memcmp(&state, &resource->upgrade, sizeof(state)) != 0) {
		why_set(why, "the upgrade is in another phase now");
		return false;
	}
	if (strcmp(task, UPGRADE_TASK_MODE) == 0)
		return set_mode(&instance, state, why);
	if (strcmp(task, UPGRADE_TASK_SCRIPTS) == 0)
		return upgrade_catalog_run(&instance, state, why);
	why_set(why, "its GaussHA has no task \"%s\"", task);
	return strcmp(task, UPGRADE_TASK_FINISH) == 0 &&
	       upgrade_programs_finish(&instance, state, why);
}

static bool
serve_request(struct why *why)
{
	char task[16] = "", name[CIB_NAME_MAX], text[UPGRADE_STATE_MAX] = "";
	int n = scanf("%15s %63s %31s", task, name, text);
	struct upgrade_state state = upgrade_state_parse(text);
	bool is_report = strcmp(task, UPGRADE_TASK_REPORT) == 0;
	const struct cib_database *resource;

	why_set(why, "the request is invalid");
	if (n != (is_report ? 2 : 3) || state.phase == UPGRADE_INVALID ||
	    (!is_report && !lock_file_wait("upgrade-task.lock", why)))
		return false;
	resource = local_database_find(name, &cib, why);
	if (resource == NULL)
		return false;
	if (!is_report)
		return run_task(task, resource, state, why);
	print_report(resource);
	return true;
}

int
upgrade_node_serve(void)
{
	struct why why;

	if (serve_request(&why))
		return 0;
	table_say(stdout, why.text);
	return 1;
}

bool
upgrade_node_stage(const struct arguments *arguments, struct why *why)
{
	static struct instance instance;
	const struct cib_database *resource;
	struct upgrade_report report;
	struct choice choice;
	bool ok;

	if (!choice_make(arguments->operand, &choice, why))
		return false;
	resource = local_database_find(choice.name, &cib, why);
	choice_drop(&choice);
	if (resource == NULL || !local_database_open(resource, &instance, why))
		return false;
	observe_instance(&instance, &report);
	table_say_format(
	    stdout, "Checking and unpacking %s", arguments->archive);
	(void)fflush(stdout);
	progress_begin_logged("unpacking the archive");
	ok = upgrade_programs_stage(
	    &instance, arguments, resource->upgrade, &report, why);
	progress_end();
	if (!ok)
		return false;
	if (report.staged == decide_upgrade_programs(&report))
		table_say_format(stdout,
		    "openGauss %s is installed already, so only its scripts were unpacked, for gaussha upgrade --from.",
		    report.staged_release);
	else
		table_say_format(stdout,
		    "openGauss %s is ready on this node. When all nodes have it, run gaussha upgrade --apply.",
		    report.staged_release);
	return true;
}
