/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/queued_changes.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "lib/json.h"
#include "lib/log.h"
#include "lib/run.h"
#include "lib/run_file.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/properties.h"
#include "protocol/remote_command.h"

/*
 * Only this much of the CIB's file is read: the nodes come before the
 * resources, which may be large.
 */
#define CIB_HEAD_MAX (1024 * 1024)
#define SHARE        30 /* percentage of the time left */

/* Writes the request in the format of cli/remote/envelope.h. */
static bool
write_request(int fd, const char *resource, const char *node)
{
	char text[1024];
	struct json json = json_begin(text, sizeof(text));

	json_open(&json, NULL, '{');
	json_text(&json, "command", "settings-change");
	json_open(&json, "arguments", '{');
	json_text(&json, "verb", "apply");
	json_text(&json, "database", resource);
	json_text(&json, "node", node);
	json_close(&json, '}');
	json_close(&json, '}');
	return json.ok && dprintf(fd, "%s", text) > 0;
}

/*
 * Prepares the call of the program gaussha that applies the queued changes.
 * Returns false if nothing is queued, or if an earlier call is still running:
 * its input file is also its lock. After true, the caller closes
 * ret_run->input_fd.
 */
static bool
prepare_run(const char *resource, struct moment deadline, struct run *ret_run)
{
	static const char *const argv[] = { "gaussha",
		REMOTE_COMMAND_SUBCOMMAND, NULL };
	static char cib[CIB_HEAD_MAX];
	char node[NODE_NAME_MAX], prefix[ATTRIBUTE_MAX];
	int fd;

	if (small_file_read_head(
		"/var/lib/pacemaker/cib", "cib.xml", cib, sizeof(cib)) < 0 ||
	    strstr(cib, "-" ATTRIBUTE_SUFFIX_CHANGE) == NULL ||
	    !pacemaker_node_name(node, deadline, NULL))
		return false;
	pacemaker_change_prefix(resource, node, prefix);
	if (strstr(cib, prefix) == NULL)
		return false;
	fd = run_file_lock(resource, "change-request", moment_now());
	if (fd < 0)
		return false;
	*ret_run = (struct run){ .argv = argv,
		.input_fd = fd,
		.deadline = moment_share(deadline, moment_now(), SHARE) };
	if (ftruncate(fd, 0) == 0 && write_request(fd, resource, node) &&
	    lseek(fd, 0, SEEK_SET) == 0)
		return true;
	close(fd);
	return false;
}

void
queued_changes_apply(const char *resource, struct moment deadline)
{
	struct run tool;
	struct why why;

	if (!prepare_run(resource, deadline, &tool))
		return;
	if (!run(&tool, &why))
		log_warning(
		    "The database starts without the queued changes of its settings: %s",
		    why.text);
	close(tool.input_fd);
}

void
queued_changes_start(const char *resource, struct moment deadline)
{
	struct run tool;
	struct why why;

	if (!prepare_run(resource, deadline, &tool))
		return;
	if (!run_detached(&tool, NULL, NULL, &why))
		log_warning(
		    "The queued changes of the settings are not applied: %s",
		    why.text);
	close(tool.input_fd);
}
