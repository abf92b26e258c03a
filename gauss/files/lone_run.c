/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/lone_run.h"

#include <string.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/opts_file.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/setting_value.h"
#include "gauss/files/sync_settings.h"
#include "gauss/instance.h"
#include "ocf/why.h"

#define FILE_NAME "gaussha.alone"

static bool
waits_for_standbys(const struct instance *instance)
{
	struct conf_setting settings[] = {
		{ .name = "synchronous_standby_names" },
		{ .name = "most_available_sync" },
	};

	return conf_file_read(instance, "postgresql.conf", settings, 2, NULL) &&
	       settings[0].value[0] != '\0' &&
	       !setting_value_is_on(settings[1].value) &&
	       sync_settings_is_file_level_enough(instance);
}

bool
lone_run_note(const struct instance *instance, struct why *why)
{
	enum role role = opts_file_role(instance);
	int error;

	if ((role != ROLE_NORMAL &&
		(role != ROLE_PRIMARY || waits_for_standbys(instance))) ||
	    lone_run_is_noted(instance))
		return true;
	error = owner_file_write(instance, FILE_NAME, "", 0);
	if (error != 0)
		why_set(why, "%s in %s cannot be written: %s", FILE_NAME,
		    instance->datadir, strerror(-error));
	return error == 0;
}

bool
lone_run_is_noted(const struct instance *instance)
{
	return owner_file_exists(instance, FILE_NAME);
}

void
lone_run_forget(const struct instance *instance)
{
	(void)owner_file_remove(instance, FILE_NAME);
}
