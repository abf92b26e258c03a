/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_ipc.h"

/* Up to this uid, users are system users, and systemd keeps their IPC objects.
 */
#define SYSTEM_UID_MAX 999

struct finding *
decide_ipc(enum known removes, unsigned owner_uid, struct findings *findings)
{
	struct finding *finding;

	if (removes == KNOWN_NO || owner_uid <= SYSTEM_UID_MAX)
		return NULL;
	finding = findings_add(findings,
	    removes == KNOWN_YES ? SEVERITY_FAULT : SEVERITY_WARNING, "host",
	    "RemoveIPC is %s: when the database's owner logs out, systemd may remove the semaphores of the running database, which then crashes",
	    removes == KNOWN_YES ? "yes" : "not set");
	findings_type(finding,
	    "mkdir -p /etc/systemd/logind.conf.d && printf '[Login]\\nRemoveIPC=no\\n' >/etc/systemd/logind.conf.d/gaussha.conf && systemctl restart systemd-logind");
	return finding;
}
