/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/findings.h"
#include "cli/check/server_settings.h"

struct finding *
decide_unix_socket(const char *subject, const char *owner, const char *datadir,
    struct findings *findings)
{
	struct finding *finding = findings_add(findings, SEVERITY_FAULT,
	    subject,
	    "unix_socket_permissions admits other users than %s: they can be the database's superuser without a password, whatever pg_hba.conf says",
	    owner);

	findings_type_setting(finding, owner, datadir, "set",
	    "unix_socket_permissions=0700",
	    "on every node; from the next start on");
	return finding;
}
