/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * privilege.h - gives up root's rights. Processes that read packets from the
 * network run as the user gaussha, which the packages create.
 */
#ifndef LIB_PRIVILEGE_H
#define LIB_PRIVILEGE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#define PRIVILEGE_USER "gaussha"

struct why;

struct privilege_user {
	uid_t uid; /* 0: the user does not exist */
	gid_t gid;
};

/* Logs a warning if the user does not exist. May query a directory service, so
 * call it when the daemon starts. */
void privilege_find_user(struct privilege_user *ret_user);

/*
 * Becomes the user, and permanently limits this process and its children to
 * these capabilities (bits). If user is NULL or does not exist, the process
 * stays root, but without root's other capabilities. After that, neither a core
 * dump nor a debugger can reveal the keys in its memory.
 */
bool privilege_drop(
    const struct privilege_user *user, uint32_t capabilities, struct why *why);

#endif
