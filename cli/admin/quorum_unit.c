/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/quorum_unit.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "lib/run.h"
#include "lib/why.h"

#define UNIT_DIRECTORY "/etc/systemd/system"
/* Where the package installs its placeholder, unless corosync's own service
 * exists (packaging/systemd/gaussha.conf). */
#define PACKAGED  "/usr/lib/systemd/system"
#define UNIT_NAME "corosync-qdevice.service"
#define UNIT_MAX  4096

static const char signature[] = "# Made by gaussha";

static const char unit[] =
    "# Made by gaussha quorum enable, removed by gaussha quorum disable.\n"
    "# pcs starts and stops this with the cluster wherever there is a quorum\n"
    "# device.  The device is gaussha-quorumd.service, which outlives it.\n"
    "[Unit]\n"
    "Description=GaussHA quorum device, by the name that pcs knows\n"
    "Documentation=man:gaussha-quorumd(8)\n"
    "Wants=gaussha-quorumd.service\n"
    "\n"
    "[Service]\n"
    "Type=oneshot\n"
    "RemainAfterExit=yes\n"
    "ExecStart=/bin/true\n"
    "\n"
    "[Install]\n"
    "WantedBy=multi-user.target\n";

enum found { FOUND_NOTHING, FOUND_OURS, FOUND_FOREIGN };

static enum found
find_unit(const char *directory)
{
	char text[UNIT_MAX];
	ssize_t n = small_file_read(directory, UNIT_NAME, text, sizeof(text));

	if (n == -ENOENT)
		return FOUND_NOTHING;
	return n > 0 && strncmp(text, signature, strlen(signature)) == 0
		   ? FOUND_OURS
		   : FOUND_FOREIGN;
}

static bool
reload_systemd(struct why *why)
{
	static const char *const argv[] = { "systemctl", "daemon-reload",
		NULL };
	static struct run tool;

	return tool_run(argv, &tool, why);
}

bool
quorum_unit_write(struct why *why)
{
	int error;

	if (find_unit(UNIT_DIRECTORY) == FOUND_FOREIGN) {
		why_set(why,
		    "%s/%s was not made by gaussha: pcs would start it in addition to this quorum device",
		    UNIT_DIRECTORY, UNIT_NAME);
		return false;
	}
	error = small_file_write(UNIT_DIRECTORY, UNIT_NAME, unit, strlen(unit));
	if (error != 0 || chmod(UNIT_DIRECTORY "/" UNIT_NAME, 0644) != 0) {
		why_set(why, "%s/%s cannot be written: %s", UNIT_DIRECTORY,
		    UNIT_NAME, strerror(error != 0 ? -error : errno));
		return false;
	}
	return reload_systemd(why);
}

bool
quorum_unit_is_there(void)
{
	enum found found = find_unit(UNIT_DIRECTORY);

	return (found == FOUND_NOTHING ? find_unit(PACKAGED) : found) ==
	       FOUND_OURS;
}

bool
quorum_unit_remove(struct why *why)
{
	int error;

	if (find_unit(UNIT_DIRECTORY) != FOUND_OURS)
		return true;
	error = small_file_remove(UNIT_DIRECTORY, UNIT_NAME);
	if (error != 0) {
		why_set(why, "%s/%s cannot be removed: %s", UNIT_DIRECTORY,
		    UNIT_NAME, strerror(-error));
		return false;
	}
	return reload_systemd(why);
}
