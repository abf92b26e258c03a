/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_target.h"

#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gauss/files/archived_wal.h"

#define ADDED " # by gaussha restore\n"

/* Parses "+08", "-03:30", "+0530" or a name of UTC. */
static bool
parse_offset(const char *text, long *ret_s)
{
	struct tm tm = { 0 };

	*ret_s = 0;
	if (strncasecmp(text, "UTC", 3) == 0 ||
	    strncasecmp(text, "GMT", 3) == 0)
		return true;
	if (strptime(text, "%z", &tm) == NULL)
		return false;
	*ret_s = tm.tm_gmtoff;
	return true;
}

time_t
restore_target_parse_time(const char *text)
{
	static const char *const clocks[] = { " %H:%M:%S", "T%H:%M:%S",
		" %H:%M", "T%H:%M", "" };
	struct tm tm = { .tm_isdst = -1 };
	const char *clock = strptime(text, " %Y-%m-%d", &tm), *rest = NULL;
	long offset_s;
	time_t time;

	for (size_t i = 0; clock != NULL && rest == NULL; i++)
		rest = strptime(clock, clocks[i], &tm);
	if (rest == NULL)
		return 0;
	rest += strspn(rest, ".0123456789");
	rest += strspn(rest, " ");
	time = parse_offset(rest, &offset_s) ? timegm(&tm) - offset_s
					     : mktime(&tm);
	return time < 0 ? 0 : time;
}

static void
remove_added(char *text)
{
	char *mark;

	while ((mark = strstr(text, ADDED)) != NULL) {
		const char *next = mark + strlen(ADDED);

		while (mark > text && mark[-1] != '\n')
			mark--;
		memmove(mark, next, strlen(next) + 1);
	}
}

void
restore_target_take(char *text, struct restore_target *ret_target)
{
	enum { TIME, LSN, XID, NAME, COMMAND, COUNT };
	struct conf_setting settings[COUNT] = {
		[TIME] = { .name = "recovery_target_time" },
		[LSN] = { .name = "recovery_target_lsn" },
		[XID] = { .name = "recovery_target_xid" },
		[NAME] = { .name = "recovery_target_name" },
		[COMMAND] = { .name = "restore_command" },
	};

	remove_added(text);
	conf_file_take(text, settings, COUNT);
	memset(ret_target, 0, sizeof(*ret_target));
	strcpy(ret_target->command, settings[COMMAND].value);
	ret_target->time = restore_target_parse_time(settings[TIME].value);
	for (unsigned i = TIME; i <= NAME && ret_target->text[0] == '\0'; i++)
		if (settings[i].found)
			snprintf(ret_target->text, sizeof(ret_target->text),
			    "%.32s '%.100s'", settings[i].name,
			    settings[i].value);
}

static bool
append(char *text, size_t size, const char *more)
{
	size_t n = strlen(text);

	return (size_t)snprintf(text + n, size - n, "%s", more) < size - n;
}

/* openGauss runs the command without a shell, so gaussha-archive gets the
 * administrator's command as its arguments. */
static bool
add_command(const struct restore_target *target, time_t restore_s, char *text,
    size_t size)
{
	char directory[PATH_MAX], command[PATH_MAX + 2 * CONF_VALUE_MAX];
	char helper[] = DB_WORKER_PROGRAM; /* gaussha-archive is beside it */
	bool fits;

	if (restore_s == 0 ||
	    !archived_wal_directory(target->command, directory))
		return true;
	snprintf(command, sizeof(command),
	    "%s/gaussha-archive --before %lld %s/%%f %%p %s", dirname(helper),
	    (long long)restore_s, directory, target->command);
	fits = append(text, size, "restore_command = '");
	for (const char *at = command; fits && *at != '\0'; at++) {
		const char twice[] = { *at, *at, '\0' };

		fits = append(
		    text, size, *at == '\'' || *at == '\\' ? twice : twice + 1);
	}
	return fits && append(text, size, "'" ADDED);
}

bool
restore_target_add(const struct restore_target *target, time_t restore_s,
    char *text, size_t size)
{
	size_t n = strlen(text);

	return (n == 0 || text[n - 1] == '\n' || append(text, size, "\n")) &&
	       append(text, size, "pause_at_recovery_target = false" ADDED) &&
	       add_command(target, restore_s, text, size);
}
