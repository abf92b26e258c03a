/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/findings.h"
#include "cli/common/unix_socket_access.h"
#include "cli/observe/check_server_files.h"
#include "ocf/shell_words.h"

/* Suggests logging_collector=on, which takes effect when the server starts. */
static void
type_collector(struct finding *finding, const char *owner, const char *datadir)
{
	const char *const words[] = { "gs_guc", "set", "-D", datadir, "-c",
		"logging_collector=on", NULL };
	char command[REMEDY_MAX];

	if (shell_words_as(owner, words, command, sizeof(command)))
		findings_type(
		    finding, "%s   # from the next start on", command);
}

void
decide_check_server_files(const struct check_server_files *files,
    const char *database, const char *owner, const char *datadir,
    struct findings *findings)
{
	if (files->lost_socket[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, database,
			"%s is missing while the server listens there: local clients cannot connect",
			files->lost_socket),
		    "gaussha restart --node $(crm_node -n)   # first exclude the sockets from any cleanup of their directory");
	for (unsigned i = 0; i < files->nmissing; i++)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, database,
			"%s, which %s names, does not exist",
			files->missing[i].path, files->missing[i].setting),
		    "if no other program uses it, create it for %s with mode 0700; if a boot removes it, add it to a file in /etc/tmpfiles.d (man tmpfiles.d)",
		    owner);
	if (files->has_wide_socket)
		decide_unix_socket(database, owner, datadir, findings);
	if (files->has_single_log)
		type_collector(
		    findings_add(findings, SEVERITY_NOTE, database,
			"logging_collector is off: the server's log is a single file that grows without limit"),
		    owner, datadir);
}
