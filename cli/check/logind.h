/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * logind.h - does systemd remove a user's semaphores at logout?  Queries
 * systemd-logind and, if it does not answer, has systemd list logind.conf and
 * its drop-ins.
 */
#ifndef CLI_CHECK_LOGIND_H
#define CLI_CHECK_LOGIND_H

#include "cli/check/check_host.h"
#include "cli/check/findings.h"

#define LOGIND_KEEP_IPC                                                        \
	"mkdir -p /etc/systemd/logind.conf.d && printf '[Login]\\nRemoveIPC=no\\n' >/etc/systemd/logind.conf.d/gaussha.conf && systemctl restart systemd-logind"

/* Sets *removes if the text contains a valid RemoveIPC, and otherwise leaves it
 * unchanged. */
void logind_parse(const char *text, enum known *removes);

/* Parses the output of busctl get-property: "b true". */
enum known logind_property(const char *output);

/*
 * Returns whether logind removes semaphores at logout. in_force is the
 * RemoveIPC that logind reports, and "configured" is the value in its files. If
 * logind does not run, nothing removes semaphores.
 */
enum known logind_decide(enum known in_force, bool runs, enum known configured);

/*
 * Returns whether logind removes semaphores at logout: KNOWN_NOT if logind
 * runs, but RemoveIPC can be read neither from logind nor from its files.
 */
enum known logind_removes_ipc(void);

/* Reports that systemd could remove the semaphores of a running database.
 * removes: the value of RemoveIPC in logind.conf, which does not affect system
 * users.   */
void decide_ipc(
    enum known removes, unsigned owner_uid, struct findings *findings);

#endif
