/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/adopt_managers.h"

#include <string.h>

#include "gauss/files/small_file.h"
#include "gauss/programs/named_process.h"

#define CRONTAB_MAX 65536

/*
 * Known tools, with the commands that stop each of them but keep the database
 * running.  cron restarts om_monitor, which restarts cm_agent, so the crontab
 * must be changed first.  Patroni stops the database when it exits, unless it
 * is paused.
 */
static const struct {
	const char *process;
	struct adopt_manager manager;
} known_managers[] = {
	{ "om_monitor",
	    { "openGauss CM (om_monitor)",
		"crontab -e   # as the database's owner: remove the line of om_monitor; then: pkill om_monitor; pkill cm_agent; pkill cm_server; on every node" } },
	{ "cm_agent",
	    { "openGauss CM (cm_agent)",
		"pkill cm_agent; pkill cm_server   # on every node" } },
	{ "patroni",
	    { "Patroni",
		"patronictl pause && systemctl disable --now patroni   # on every node" } },
	{ "mogha",
	    { "MogHA", "systemctl disable --now mogha   # on every node" } },
	{ "keepalived",
	    { "keepalived, which may hold the clients' address",
		"systemctl disable --now keepalived   # on every node" } },
	{ "repmgrd", { "repmgr", "systemctl disable --now repmgrd" } },
};

static const char *const starters[] = { "om_monitor", "gs_om", "gs_ctl",
	"gaussdb", "mogdb", "cm_ctl" };

static bool
starts_database(const char *line, size_t n)
{
	for (size_t i = 0; i < sizeof(starters) / sizeof(starters[0]); i++)
		if (memmem(line, n, starters[i], strlen(starters[i])) != NULL)
			return true;
	return false;
}

bool
adopt_managers_is_in_crontab(const char *text)
{
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");
		size_t blanks = strspn(text, " \t");

		if (text[blanks] != '#' && starts_database(text, n))
			return true;
		text += n + (text[n] == '\n');
	}
	return false;
}

/* Returns true if the owner's crontab starts the database or its manager.  The
 * RHEL family and Debian keep crontabs in different directories. */
static bool
has_crontab(const char *owner)
{
	static const char *const directories[] = { "/var/spool/cron",
		"/var/spool/cron/crontabs" };
	static char text[CRONTAB_MAX];

	for (size_t i = 0; i < sizeof(directories) / sizeof(directories[0]);
	     i++)
		if (small_file_read(directories[i], owner, text, sizeof(text)) >
			0 &&
		    adopt_managers_is_in_crontab(text))
			return true;
	return false;
}

unsigned
adopt_managers_find(
    const char *owner, struct adopt_manager ret_managers[ADOPT_MANAGERS_MAX])
{
	unsigned n = 0;

	for (size_t i = 0;
	     i < sizeof(known_managers) / sizeof(known_managers[0]); i++)
		if (named_process_runs(known_managers[i].process, owner))
			ret_managers[n++] = known_managers[i].manager;
	if (n == 0 && has_crontab(owner))
		ret_managers[n++] = (struct adopt_manager){
			"the owner's crontab, which starts it",
			"crontab -e   # as the owner: remove that line",
		};
	return n;
}
