/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/api/keeper_socket.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>

#include "gauss/files/small_file.h"
#include "lib/own_directory.h"

#define FILE_NAME "keeper.socket"

bool
keeper_socket_read_second(char name[KEEPER_SOCKET_NAME_MAX])
{
	return small_file_read(OWN_DIRECTORY_RUN, FILE_NAME, name,
		   KEEPER_SOCKET_NAME_MAX) > 0;
}

int
keeper_socket_choose_second(char name[KEEPER_SOCKET_NAME_MAX])
{
	uint64_t number;

	if (getrandom(&number, sizeof(number), 0) != sizeof(number))
		return -errno;
	snprintf(name, KEEPER_SOCKET_NAME_MAX,
	    KEEPER_SOCKET_USUAL "-%016" PRIx64, number);
	return 0;
}

int
keeper_socket_write_second(const char *name)
{
	/* The file is readable by all users, because clients may run without
	 * root's rights. */
	const struct stat like = { .st_mode = S_IFREG | 0644 };
	int error = own_directory_make(OWN_DIRECTORY_RUN);

	return error != 0 ? error
			  : small_file_write_like(OWN_DIRECTORY_RUN, FILE_NAME,
				name, strlen(name), &like);
}

void
keeper_socket_remove_second(void)
{
	(void)small_file_remove(OWN_DIRECTORY_RUN, FILE_NAME);
}
