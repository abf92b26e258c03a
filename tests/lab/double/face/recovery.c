/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

#include "recovery.h"

#include <unistd.h>

#include "access/xlog.h"
#include "access/xlog_internal.h"
#include "miscadmin.h"
#include "utils/builtins.h"
#include "utils/guc.h"

#include "board.h"
#include "settings.h"

#define CONF "recovery.conf"
/* PostgreSQL does not start beside a recovery.conf. */
#define TAKEN ".double/recovery.conf"

static emit_log_hook_type next_hook;

static void
take(const ConfigVariable *item)
{
	bool pauses;

	if (strcmp(item->name, "pause_at_recovery_target") != 0)
		SetConfigOption(
		    item->name, item->value, PGC_POSTMASTER, PGC_S_OVERRIDE);
	else if (parse_bool(item->value, &pauses))
		SetConfigOption("recovery_target_action",
		    pauses ? "pause" : "promote", PGC_POSTMASTER,
		    PGC_S_OVERRIDE);
}

/*
 * When replay has ended, the startup process is made to believe that it ends a
 * crash recovery.  So it stays in its timeline, and does not mind a target that
 * it has not reached, as openGauss.
 */
static void
on_log(ErrorData *error)
{
	if (MyBackendType == B_STARTUP && error->message_id != NULL &&
	    strncmp(error->message_id, "redo done at", 12) == 0 &&
	    rename(TAKEN, "recovery.done") == 0) {
		ArchiveRecoveryRequested = false;
		InArchiveRecovery = false;
		unlink("recovery.signal");
	}
	if (next_hook != NULL)
		next_hook(error);
}

void
recovery_init(void)
{
	ConfigVariable *head = NULL, *tail = NULL;
	FILE *file;

	if (settings_role() != FACE_PRIMARY && settings_role() != FACE_NORMAL)
		return;
	rename(CONF, TAKEN);
	file = fopen(TAKEN, "r");
	if (file == NULL)
		return;
	ParseConfigFp(file, CONF, 0, FATAL, &head, &tail);
	fclose(file);
	for (const ConfigVariable *item = head; item != NULL; item = item->next)
		take(item);
	file = fopen("recovery.signal", "w");
	if (file != NULL)
		fclose(file);
	next_hook = emit_log_hook;
	emit_log_hook = on_log;
}
