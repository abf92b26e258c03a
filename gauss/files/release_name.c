/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/release_name.h"

#include <string.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"

#define FILE_NAME "version.cfg"
#define PRODUCT   "openGauss-Server-"
#define CHARACTERS                                                             \
	"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._"

bool
release_name_read(const char *gausshome, uid_t uid, gid_t gid,
    char ret_name[RELEASE_NAME_MAX])
{
	static struct instance owner;
	struct owner_euid guise;
	char head[RELEASE_NAME_MAX + 1];
	ssize_t n;
	size_t length;

	owner.uid = uid;
	owner.gid = gid;
	if (gausshome[0] == '\0' || !owner_euid_take(&owner, &guise))
		return false;
	n = small_file_read_head(gausshome, FILE_NAME, head, sizeof(head));
	owner_euid_drop(&guise);
	if (n <= 0)
		return false;
	length = strspn(head, CHARACTERS);
	if (length == 0 || length >= RELEASE_NAME_MAX ||
	    (head[length] != '\n' && head[length] != '\r'))
		return false;
	head[length] = '\0';
	strcpy(ret_name, head + (strncmp(head, PRODUCT, strlen(PRODUCT)) == 0
					? strlen(PRODUCT)
					: 0));
	return true;
}
