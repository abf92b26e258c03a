/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_timer.h"

#include "backup/backup_catalog.h"
#include "cli/cluster/cib.h"
#include "cli/tool.h"
#include "lib/run.h"

static bool
control(const char *verb, struct why *why)
{
	const char *const argv[] = { "systemctl", verb, BACKUP_TIMER, NULL };
	static struct run tool;

	return tool_run(argv, &tool, why);
}

bool
backup_timer_start(struct why *why)
{
	return control("start", why);
}

static bool
is_unused(const struct cib *cib)
{
	struct backup_config config;
	struct why why;

	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (backup_config_query(
			cib->databases[i].name, &config, &why) != 0)
			return false;
	return true;
}

/*
 * The CIB is read again after the timer is stopped, because gaussha backup
 * setup may have started the timer meanwhile.
 */
bool
backup_timer_stop_if_unused(const struct cib *cib, struct why *why)
{
	return !is_unused(cib) ||
	       (control("stop", why) &&
		   (is_unused(cib) || control("start", why)));
}
