/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A directory service, "away" in nsswitch.conf: it has no groups, and each
 * query for a user's groups hangs while AWAY exists, and then fails.
 */
#include <errno.h>
#include <grp.h>
#include <nss.h>
#include <string.h>
#include <unistd.h>

#define AWAY "/run/away"

enum nss_status _nss_away_initgroups_dyn(const char *user, gid_t group,
    long *start, long *size, gid_t **groups, long limit, int *ret_errno);

enum nss_status
_nss_away_initgroups_dyn(const char *user, gid_t group, long *start, long *size,
    gid_t **groups, long limit, int *ret_errno)
{
	(void)user, (void)group, (void)start, (void)size;
	(void)groups, (void)limit;
	*ret_errno = ENOENT;
	/* The commands of the test itself must not hang. */
	if (access(AWAY, F_OK) != 0 ||
	    strcmp(program_invocation_short_name, "lab-enter") == 0)
		return NSS_STATUS_NOTFOUND;
	while (access(AWAY, F_OK) == 0)
		(void)sleep(1);
	return NSS_STATUS_UNAVAIL;
}
