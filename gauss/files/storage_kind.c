/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/storage_kind.h"

#include <stddef.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/setting_value.h"
#include "gauss/instance.h"
#include "lib/why.h"

static const struct {
	const char *setting;
	const char *kind;
} others[] = {
	{ "enable_dcf", "Paxos (DCF)" },
	{ "ss_enable_dms", "shared storage (DMS)" },
	{ "ss_enable_dss", "shared storage (DSS)" },
};

#define NOTHERS (sizeof(others) / sizeof(others[0]))

bool
storage_kind_is_supported(const struct instance *instance, struct why *why)
{
	struct conf_setting settings[NOTHERS];

	for (size_t i = 0; i < NOTHERS; i++)
		settings[i].name = others[i].setting;
	if (!conf_file_read(
		instance, "postgresql.conf", settings, NOTHERS, NULL))
		return true;
	for (size_t i = 0; i < NOTHERS; i++) {
		if (!setting_value_is_on(settings[i].value))
			continue;
		why_set(why,
		    "%s = %.16s in %s/postgresql.conf: a database on %s is not "
		    "supported, only one that replicates to standbys",
		    others[i].setting, settings[i].value, instance->datadir,
		    others[i].kind);
		return false;
	}
	return true;
}
