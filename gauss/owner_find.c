/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner_find.h"

#include <string.h>

#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"

bool
owner_find(const char *datadir, struct instance *ret_instance)
{
	struct stat st;

	memset(ret_instance, 0, sizeof(*ret_instance));
	if (!trusted_path_find(datadir, ret_instance->datadir, &st) ||
	    st.st_uid == 0)
		return false;
	ret_instance->uid = st.st_uid;
	ret_instance->gid = st.st_gid;
	return true;
}
