/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "backup/backup_coordinator.h"
#include "backup/backup_events.h"
#include "backup/backup_gap.h"
#include "backup/backup_host.h"
#include "backup/backup_list.h"
#include "backup/backup_setup.h"
#include "backup/wal_ends.h"
#include "cli/arguments.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"

static struct backup_setup setup;

static int
set_up(const struct arguments *arguments)
{
	char *directory = setup.wanted.directory;

	TEXT_COPY(setup.wanted.directory, arguments->second);
	for (size_t n = strlen(directory); n > 1 && directory[n - 1] == '/';)
		directory[--n] = '\0';
	setup.wanted.keep = arguments->keep;
	setup.has_minute =
	    arguments->at != NULL &&
	    backup_minute_parse(arguments->at, &setup.wanted.minute);
	setup.has_proofs =
	    arguments->proofs != NULL &&
	    backup_proofs_parse(arguments->proofs, &setup.wanted.options);
	setup.wanted.options.full_days = arguments->full_days;
	setup.wanted.options.archive_s = arguments->archive_s;
	return driver_run(
	    &backup_setup_command, &setup, arguments, !arguments->dry_run);
}

static int
list(const struct arguments *arguments)
{
	struct backup_run *run = &setup.run;
	const struct instance *owner = &run->storage.owner;
	const char *directory = run->storage.place.archive;
	g_auto(ArchivedWal) archive = { 0 };
	struct wal_ends ends = { 0 };
	struct why why;
	bool ok;

	if (!backup_run_observe(run, &why))
		return output_failure(&why);
	why_set(&why, "%s cannot be read", directory);
	ok = wal_archived_read(owner, directory, &archive);
	backup_gap_verify(owner, directory, BACKUP_VERIFY_LONG_MB, &archive);
	ok = ok &&
	     wal_ends_read(owner,
		 &(struct wal_ends_request){ directory, &archive,
		     run->facts.restored_s,
		     !decide_backup_is_archiving(&run->facts) },
		 &ends) &&
	     backup_list_print(run->database, &run->facts, &archive, &ends,
		 arguments->json, stdout);
	wal_ends_done(&ends);
	return ok ? 0 : output_failure(&why);
}

static int
make_now(const struct arguments *arguments)
{
	struct why why;

	(void)arguments;
	interrupt_advise(
	    "no good backup is lost; type the same command again to make this one");
	return backup_run_now(&setup.run, BACKUP_ALWAYS, &why) > 0
		   ? 0
		   : output_failure(&why);
}

/* The timer runs this. */
static int
make_due(const struct arguments *arguments)
{
	return backup_coordinator_run(arguments->database);
}

static const struct backup_verb {
	const char *name;
	int (*run)(const struct arguments *arguments);
	/*
	 * The text for --dry-run; NULL if the subcommand needs none or handles
	 * that option itself.
	 */
	const char *plan;
} verbs[] = {
	{ "setup", set_up, NULL },
	{ "list", list, NULL },
	{ "events", backup_events_list, NULL },
	{ "now", make_now, N_("This would make a backup on this node.") },
	{ "off", backup_setup_turn_off,
	    N_("This would end the scheduled backups.") },
	{ "due", make_due,
	    N_("This would make or prove a backup if that is due.") },
};

static bool
check_usage(const struct backup_verb *verb, const struct arguments *arguments,
    struct why *why)
{
	bool is_setup = verb != NULL && verb->run == set_up;

	if (verb == NULL)
		return why_fail(why,
		    "backup takes setup, list, events, now, off or due, not \"%.200s\"",
		    arguments->operand);
	if (is_setup && arguments->second[0] == '\0')
		return why_fail(why,
		    "backup setup needs a directory, as in: gaussha backup setup /mnt/db --keep 7");
	if (!is_setup && arguments->second[0] != '\0')
		return why_fail(why,
		    "unexpected argument of backup %s: \"%.200s\"", verb->name,
		    arguments->second);
	if (!is_setup && (arguments->keep != 0 || arguments->at != NULL))
		return why_fail(why, "only backup setup takes --keep and --at");
	if (!is_setup &&
	    (arguments->proofs != NULL || arguments->full_days != 0 ||
		arguments->archive_s != 0))
		return why_fail(why,
		    "only backup setup takes --proofs, --full-every and --archive-within");
	if (verb->run != backup_events_list &&
	    (arguments->begin != NULL || arguments->end != NULL))
		return why_fail(
		    why, "only backup events takes --from and --to");
	if (verb->run != backup_setup_turn_off && arguments->end_archive)
		return why_fail(why, "only backup off takes --end-archive");
	if (is_setup && !backup_directory_is_valid(arguments->second, why))
		return false;
	return strlen(arguments->database) < BACKUP_NAME_MAX ||
	       why_fail(why, "the name of the database is too long");
}

int
command_backup(const struct arguments *arguments)
{
	const struct backup_verb *verb = NULL;
	char needs_root[32];
	struct why why;
	int status;

	for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (strcmp(verbs[i].name, arguments->operand) == 0)
			verb = &verbs[i];
	if (!check_usage(verb, arguments, &why))
		return output_usage_error("%s", why.text);
	snprintf(needs_root, sizeof(needs_root), _("backup %s needs root"),
	    verb->name);
	if (verb->run != set_up && !driver_require_root(needs_root, &why))
		return output_failure(&why);
	if (verb->plan != NULL &&
	    driver_only_describes(arguments,
		arguments->end_archive
		    ? _("This would end the scheduled backups and the WAL archive.")
		    : verb->plan))
		return 0;
	result_set_changed(verb->run == make_now);
	TEXT_COPY(setup.run.database, arguments->database);
	status = verb->run(arguments);
	backup_catalog_done(&setup.run.facts.catalog);
	return status;
}
