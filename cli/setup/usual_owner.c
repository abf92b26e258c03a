/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/usual_owner.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

void
usual_owner(const char *gausshome, char ret_owner[ACCOUNT_NAME_MAX])
{
	char server[PATH_MAX];
	struct account account;
	struct stat st;

	strcpy(ret_owner, USUAL_OWNER);
	if (stat(gausshome, &st) != 0)
		return;
	snprintf(server, sizeof(server), "%s/bin/gaussdb", gausshome);
	if (st.st_uid == 0 && (access(server, F_OK) != 0 ||
				  account_find_named(USUAL_OWNER, &account) ||
				  stat(USUAL_DIRECTORY, &st) != 0))
		return;
	if (st.st_uid != 0 && account_find(st.st_uid, &account))
		memcpy(ret_owner, account.name, sizeof(account.name));
}
