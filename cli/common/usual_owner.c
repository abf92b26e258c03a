/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/common/usual_owner.h"

#include <string.h>
#include <sys/stat.h>

void
usual_owner(const char *gausshome, char ret_owner[ACCOUNT_NAME_MAX])
{
	struct account account;
	struct stat st;

	strcpy(ret_owner, USUAL_OWNER);
	if (stat(gausshome, &st) == 0 && st.st_uid != 0 &&
	    account_find(st.st_uid, &account))
		memcpy(ret_owner, account.name, sizeof(account.name));
}
