/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/renew.h"

#include "agents/opengauss/facts.h"
#include "agents/opengauss/first_settings.h"
#include "agents/opengauss/halt.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "agents/opengauss/release.h"
#include "gauss/files/new_directory.h"
#include "gauss/files/no_data.h"
#include "gauss/files/server_directories.h"
#include "gauss/programs/process.h"
#include "lib/log.h"
#include "lib/why.h"

void
renew_prepare(const struct observer *observer, const struct facts *facts)
{
	const char *datadir = observer->params->datadir;

	if (!facts->answers || facts->disk.trouble != DISK_SOUND)
		return;
	(void)last_run_learn_owner(
	    &observer->instance, observer->resource, datadir);
	if (facts->flaw.text[0] != '\0')
		return;
	last_run_learn(&observer->instance, observer->resource, datadir);
	server_directories_learn(&observer->instance, observer->resource);
}

/* Stops the old server, which still runs in the deleted directory and holds the
 * port. */
static bool
end_remains(struct observer *observer, const struct opengauss_params *params,
    const char *resource, struct moment deadline, struct why *why)
{
	pid_t pid;

	return !observe_open_remains(observer, params, resource) ||
	       process_find(&observer->instance, &pid) == PROCESS_ABSENT ||
	       halt(observer, HALT_ENDED, deadline, why);
}

enum ocf_status
renew(struct observer *observer, enum ocf_status status,
    const struct opengauss_params *params, const char *resource,
    struct moment deadline, struct why *why)
{
	static struct last_run last;
	struct why before = *why;
	enum no_data verdict =
	    no_data_look(resource, params->datadir, &last, why);
	bool may_come = false;

	if (verdict == NO_DATA_UNKNOWN &&
	    first_settings_take(params, resource, deadline, &may_come, why)) {
		*why = before;
		if (!params_are_lite(params))
			release_remember_defaults(resource);
		verdict = no_data_look(resource, params->datadir, &last, why);
	}
	/* After "not installed" Pacemaker would never try again. */
	if (may_come)
		status = OCF_ERR_GENERIC;
	if (verdict != NO_DATA_MAKE)
		return status;
	if (!end_remains(observer, params, resource, deadline, why))
		return OCF_ERR_GENERIC;
	/* Check again, because the old server may have created files until it
	 * exited. */
	if (no_data_look(resource, params->datadir, &last, why) !=
		NO_DATA_MAKE ||
	    !new_directory_make(resource, &last, why))
		return OCF_ERR_GENERIC;
	log_warning("There is no data in %s: a new directory is made, and the "
		    "standby will be built from the primary",
	    params->datadir);
	why_set(why, "%s", "");
	return observe_open(observer, params, resource, why);
}
