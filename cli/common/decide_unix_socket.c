/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/findings.h"
#include "cli/common/unix_socket_access.h"
#include "ocf/shell_words.h"

struct finding *
decide_unix_socket(const char *subject, const char *owner, const char *datadir,
    struct findings *findings)
{
	const char *const words[] = { "gs_guc", "set", "-D", datadir, "-c",
		"unix_socket_permissions=0700", NULL };
	struct finding *finding = findings_add(findings, SEVERITY_FAULT,
	    subject,
	    "unix_socket_permissions admits other users than %s: they can be the database's superuser without a password, whatever pg_hba.conf says",
	    owner);
	char command[REMEDY_MAX - 64];

	if (shell_words_as(owner, words, command, sizeof(command)))
		findings_type(finding,
		    "%s   # on every node; from the next start on", command);
	return finding;
}
