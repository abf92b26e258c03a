/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/backup/backup_make.h"

#include <stdio.h>
#include <string.h>

#include "cli/backup/backup_run.h"
#include "cli/backup/backup_tablespaces.h"
#include "cli/backup/probackup.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "gauss/programs/owner_process.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

#define OUTPUT_MAX (1024 * 1024)

static void
print_output(const char *output)
{
	struct text_line line;

	while (text_next_line(&output, &line))
		output_line_format(stderr, "%.*s", (int)line.length, line.at);
}

/* The first error is the cause; the later ones follow from it.  A full disk
 * needs no details. */
static void
explain(
    const struct backup_storage *storage, const char *output, struct why *why)
{
	const char *error = strstr(output, "ERROR: ");

	if (strstr(output, "No space left on device") != NULL ||
	    strstr(output, "Disk quota exceeded") != NULL) {
		why_set(why, "the disk of %s is full", storage->place.catalog);
		return;
	}
	print_output(output);
	if (error != NULL)
		why_set(why, "gs_probackup has failed: %.*s",
		    (int)strcspn(error + 7, "\r\n"), error + 7);
}

bool
backup_make(const struct backup_storage *storage,
    const struct backup_facts *facts, struct why *why)
{
	char program[OWNER_RUN_PROGRAM_MAX], port[16], note[64];
	char threads[PROBACKUP_OPTION_MAX],
	    externals[BACKUP_EXTERNAL_OPTION_MAX];
	const char *argv[] = { "gs_probackup", "backup", "-B",
		storage->place.catalog, "--instance", storage->place.instance,
		"-b", "FULL", "-D", storage->owner.datadir, "-h",
		storage->owner.socket_dir, "-p", port, "-d", "postgres", "-w",
		"--compress", probackup_threads_option(threads), externals,
		note, NULL };
	static char output[OUTPUT_MAX];
	static struct run tool;
	bool ok;

	if (!backup_tablespaces_option(&storage->owner, externals, why))
		return false;
	snprintf(port, sizeof(port), "%u", storage->owner.port);
	snprintf(note, sizeof(note), "--note=" BACKUP_NOTE_RELEASE "%u",
	    facts->release);
	if (upgrade_state_is_open(facts->upgrade))
		TEXT_COPY(note, "--note=" BACKUP_NOTE_UPGRADE);
	owner_run_prepare(&storage->owner, argv,
	    moment_after(moment_now(), BACKUP_RUN_MS), program, &tool);
	tool.buffer = output;
	tool.buffer_size = sizeof(output);
	progress_begin_logged("waiting for gs_probackup to make the backup");
	ok = run(&tool, why);
	progress_end();
	if (ok)
		return true;
	explain(storage, output, why);
	return false;
}
