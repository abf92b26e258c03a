/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/relaunch.h"

#include "agents/opengauss/halt.h"
#include "agents/opengauss/launch.h"
#include "agents/opengauss/observe.h"
#include "lib/log.h"

/* Percentage of the time reserved for the start after the stop. */
#define START_SHARE 40

bool
relaunch(struct observer *observer, enum launch_until until,
    struct moment deadline, struct why *why)
{
	struct moment stopped_by =
	    moment_share(deadline, moment_now(), 100 - START_SHARE);

	if (!halt(observer, HALT_SAVED, stopped_by, why))
		return false;
	/* Wrong directory permissions must not prevent a restart. */
	if (instance_close_directory(&observer->instance))
		log_warning("%s was open to others than %s: that was changed, "
			    "since the server would not start",
		    observer->instance.datadir, observer->instance.owner);
	return launch(observer, until, deadline, why);
}
