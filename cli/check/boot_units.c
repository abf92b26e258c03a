/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/boot_units.h"

#include <string.h>

#include "cli/tool.h"
#include "lib/run.h"

static const char *const queries[UNITS_COUNT][4] = {
	[UNIT_COROSYNC] = { "systemctl", "is-enabled", "corosync.service" },
	[UNIT_PACEMAKER] = { "systemctl", "is-enabled", "pacemaker.service" },
	[UNIT_KEEPER] = { "systemctl", "is-enabled", "gausshad.service" },
	[UNIT_QUORUMD] = { "systemctl", "is-enabled",
	    "gaussha-quorumd.service" },
	[UNIT_QDEVICE] = { "systemctl", "is-enabled",
	    "corosync-qdevice.service" },
};

/* The exit status does not suffice: it is 0 for a unit that is enabled only
 * until the next boot, and 1 for every error. */
static enum known
read_state(const char *output)
{
	if (strcmp(output, "enabled\n") == 0)
		return KNOWN_YES;
	if (strcmp(output, "disabled\n") == 0 ||
	    strcmp(output, "masked\n") == 0 ||
	    strcmp(output, "enabled-runtime\n") == 0)
		return KNOWN_NO;
	return KNOWN_NOT;
}

void
boot_units_look(enum known ret_enabled[UNITS_COUNT])
{
	static struct run tools[UNITS_COUNT];

	for (unsigned i = 0; i < UNITS_COUNT; i++)
		tools[i] = (struct run){ .argv = queries[i],
			.deadline = moment_after(moment_now(), TOOL_MS) };
	(void)run_all(tools, UNITS_COUNT, NULL);
	for (unsigned i = 0; i < UNITS_COUNT; i++)
		ret_enabled[i] = read_state(tools[i].output);
}
