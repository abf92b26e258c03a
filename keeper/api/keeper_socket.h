/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_socket.h - the names of the keeper's socket.
 *
 * Any local user can bind the usual name while no keeper runs, so clients check
 * which user's process listens (socket_holder.h). If that name is taken, the
 * keeper listens under a second one, random, which it writes to a file in a
 * directory of root.
 */
#ifndef KEEPER_API_KEEPER_SOCKET_H
#define KEEPER_API_KEEPER_SOCKET_H

#include <stdbool.h>

#define KEEPER_SOCKET_USUAL    "gaussha"
#define KEEPER_SOCKET_NAME_MAX 48

/* Returns false if there is no second name. */
bool keeper_socket_read_second(char name[KEEPER_SOCKET_NAME_MAX]);

/* Choose a random second name, and write it to the file. Both return 0 or
 * -errno. */
int keeper_socket_choose_second(char name[KEEPER_SOCKET_NAME_MAX]);
int keeper_socket_write_second(const char *name);

void keeper_socket_remove_second(void);

#endif
