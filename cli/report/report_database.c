/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_database.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/cib.h"
#include "cli/report/report_logs.h"
#include "cli/report/report_part.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/last_run.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "lib/child.h"
#include "lib/run.h"
#include "lib/why.h"

#define DATABASE_MS 30000
#define LOOK_MS     20

enum { LOG_DIRECTORY, LOG_TIMEZONE, REPL_UUID, NSETTINGS };

static void
add_file(struct report_part *part, const struct instance *instance,
    const char *prefix, const char *file)
{
	static char text[CONF_FILE_HBA_MAX];
	ssize_t n = owner_file_read(instance, file, text, sizeof(text));
	char name[2 * CIB_NAME_MAX];

	snprintf(name, sizeof(name), "%s%s", prefix, file);
	if (n < 0)
		report_part_note(part, "%s: %s", name, strerror((int)-n));
	else
		report_part_add(part, name, REDACT_LINES, text, (size_t)n);
}

static void
add_control_data(struct report_part *part, const struct instance *instance,
    const char *prefix)
{
	static struct run tool;
	const char *argv[] = { "pg_controldata", instance->datadir, NULL };
	char program[OWNER_RUN_PROGRAM_MAX], name[2 * CIB_NAME_MAX];

	snprintf(name, sizeof(name), "%spg_controldata.txt", prefix);
	owner_run_prepare(instance, argv, part->deadline, program, &tool);
	(void)report_part_add_run(part, name, REDACT_LINES, &tool);
}

/* The server writes its log in log_timezone. TZ can name a file, so a path is
 * not accepted. */
static void
use_zone(const char *zone)
{
	if (zone[0] == '\0' || zone[0] == '/' || zone[0] == ':' ||
	    strchr(zone, '.') != NULL)
		return;
	(void)setenv("TZ", zone, 1);
	tzset();
}

static void
add_logs(struct report_part *part, const struct instance *instance,
    const char *prefix, const char *given)
{
	char directory[PATH_MAX + CONF_VALUE_MAX + 2];
	struct report_logs logs = { prefix, directory, { "*.log", "*.csv" },
		.owner = instance };

	if (given[0] == '/')
		snprintf(directory, sizeof(directory), "%s", given);
	else
		snprintf(directory, sizeof(directory), "%s/%s",
		    instance->datadir, given[0] != '\0' ? given : "pg_log");
	if (report_logs_add(part, &logs) == 0)
		report_part_note(part,
		    "%.512s: no log of openGauss that %s can read", directory,
		    instance->owner);
}

/* The logs of a database that cannot start matter most, so a damaged data
 * directory is read as the user that last ran it. */
static bool
open_damaged(const struct cib_database *database, struct instance *ret_instance)
{
	static struct last_run last;
	static struct account account;

	if (!last_run_read_owner(database->name, database->datadir, &last) ||
	    !account_find(last.uid, &account))
		return false;
	*ret_instance = (struct instance){ .uid = last.uid, .gid = last.gid };
	strcpy(ret_instance->datadir, last.directory);
	strcpy(ret_instance->owner, account.name);
	return true;
}

static void
add(struct report_part *part, const struct cib_database *database)
{
	static struct instance instance;
	static struct conf_setting settings[NSETTINGS] = {
		[LOG_DIRECTORY] = { .name = "log_directory" },
		[LOG_TIMEZONE] = { .name = "log_timezone" },
		[REPL_UUID] = { .name = "repl_uuid" },
	};
	char prefix[CIB_NAME_MAX + 1];
	struct why why;
	bool is_sound;

	is_sound =
	    instance_open_registered(database->datadir, database->gausshome, 0,
		last_run_uid(database->name, database->datadir), &instance,
		&why) == OCF_SUCCESS;
	if (!is_sound)
		report_part_note(part, "%s: %s", database->name, why.text);
	if (!is_sound && !open_damaged(database, &instance))
		return;
	snprintf(prefix, sizeof(prefix), "%s-", database->name);
	if (!conf_file_read(
		&instance, "postgresql.conf", settings, NSETTINGS, &why))
		memset(settings, 0, sizeof(settings));
	redact_learn(&part->known, settings[REPL_UUID].value);
	add_file(part, &instance, prefix, "postgresql.conf");
	add_file(part, &instance, prefix, "pg_hba.conf");
	use_zone(settings[LOG_TIMEZONE].value);
	add_logs(part, &instance, prefix, settings[LOG_DIRECTORY].value);
	if (is_sound)
		add_control_data(part, &instance, prefix);
}

struct task {
	struct report_part *part;
	const struct cib_database *database;
};

static bool
add_in_child(const void *context, int reply_fd)
{
	const struct task *task = context;

	(void)reply_fd;
	add(task->part, task->database);
	return true;
}

void
report_database_add(
    struct report_part *part, const struct cib_database *database)
{
	struct moment deadline = moment_after(moment_now(), DATABASE_MS);
	struct child child;

	if (!child_start(
		add_in_child, &(struct task){ part, database }, &child)) {
		report_part_note(
		    part, "%s: %s", database->name, strerror(errno));
		return;
	}
	while (!child_wait(&child, moment_after(moment_now(), LOOK_MS))) {
		if (report_part_is_over(part) ||
		    moment_left_ms(deadline, moment_now()) == 0) {
			child_end(&child);
			report_part_note(part,
			    "%s: its files were not read in time",
			    database->name);
			return;
		}
	}
	if (!child.has_succeeded)
		report_part_note(part,
		    "%s: the process that reads its files failed",
		    database->name);
}
