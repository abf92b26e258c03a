/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_server_files.h"
#include "cli/check/findings.h"
#include "cli/check/server_settings.h"
#include "lib/why.h"

static void
check_defect(const struct defect *defect, const char *database,
    struct findings *findings)
{
	struct why why;

	if (defect->kind == DEFECT_NONE)
		return;
	decide_defect_why(defect, "this node", &why);
	findings_type(
	    findings_add(findings, SEVERITY_FAULT, database, "%s", why.text),
	    "%s", decide_defect_remedy(defect->kind));
}

void
decide_check_server_files(const struct check_server_files *files,
    const char *database, const char *owner, const char *datadir,
    struct findings *findings)
{
	check_defect(&files->start, database, findings);
	check_defect(&files->tls, database, findings);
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
	if (files->loose_program[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, database,
			"other users can change %s, and so run any program as %s",
			files->loose_program, owner),
		    "give it to root or %s with chown, and remove others' write permission with chmod o-w",
		    owner);
	if (files->has_single_log)
		findings_type_setting(
		    findings_add(findings, SEVERITY_NOTE, database,
			"logging_collector is off: the server's log is a single file that grows without limit"),
		    owner, datadir, "set", "logging_collector=on",
		    "from the next start on");
}
