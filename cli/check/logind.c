/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/logind.h"

#include <stdio.h>
#include <string.h>

#include "lib/byte_order_mark.h"
#include "lib/proc_table.h"
#include "lib/text.h"

void
logind_parse(const char *text, enum known *removes)
{
	g_auto(GStrv) lines = g_strsplit(
	    byte_order_mark_begins(text) ? text + BYTE_ORDER_MARK_BYTES : text,
	    "\n", -1);
	bool is_ours = false;
	char word[8];

	for (char **line = lines; *line != NULL; line++) {
		if (g_strstrip(*line)[0] == '[')
			is_ours = g_str_has_prefix(*line, "[Login]");
		if (!is_ours || sscanf(*line, "RemoveIPC = %7s", word) != 1)
			continue;
		/* Like systemd, ignore an invalid value. */
		if (text_has_word_any_case("1 yes y true t on", word))
			*removes = KNOWN_YES;
		else if (text_has_word_any_case("0 no n false f off", word))
			*removes = KNOWN_NO;
	}
}

enum known
logind_property(const char *output)
{
	if (strncmp(output, "b true", 6) == 0)
		return KNOWN_YES;
	return strncmp(output, "b false", 7) == 0 ? KNOWN_NO : KNOWN_NOT;
}

enum known
logind_decide(enum known in_force, bool runs, enum known configured)
{
	if (in_force != KNOWN_NOT)
		return in_force;
	return runs ? configured : KNOWN_NO;
}

enum known
logind_removes_ipc(void)
{
	const char *output = HOST_OUTPUT("busctl", "get-property",
	    "org.freedesktop.login1", "/org/freedesktop/login1",
	    "org.freedesktop.login1.Manager", "RemoveIPC");
	enum known in_force =
	    output != NULL ? logind_property(output) : KNOWN_NOT;
	enum known configured = KNOWN_NOT;

	output =
	    HOST_OUTPUT("systemd-analyze", "cat-config", "systemd/logind.conf");
	if (output != NULL)
		logind_parse(output, &configured);
	return logind_decide(
	    in_force, proc_daemon_runs("systemd-logind", NULL), configured);
}

/* Up to this uid, users are system users, and systemd keeps their IPC objects.
 */
#define SYSTEM_UID_MAX 999

void
decide_ipc(enum known removes, unsigned owner_uid, struct findings *findings)
{
	struct finding *finding;

	if (removes == KNOWN_NO || owner_uid <= SYSTEM_UID_MAX)
		return;
	finding = findings_raise(findings,
	    removes == KNOWN_YES ? FINDING_REMOVE_IPC
				 : FINDING_REMOVE_IPC_UNSET,
	    "host",
	    "RemoveIPC is %s: when the database's owner logs out, systemd may remove the semaphores of the running database, which then crashes",
	    removes == KNOWN_YES ? "yes" : _("not set"));
	findings_set_remedy(finding, LOGIND_KEEP_IPC);
}
