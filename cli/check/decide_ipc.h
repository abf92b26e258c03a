/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_ipc.h - could systemd remove the semaphores of a running database?
 * Pure.
 */
#ifndef CLI_CHECK_DECIDE_IPC_H
#define CLI_CHECK_DECIDE_IPC_H

#include "cli/check/check_facts.h"
#include "cli/check/findings.h"

/* removes: the value of RemoveIPC in logind.conf, which does not affect system
 * users.  Returns NULL if the database is safe. */
struct finding *decide_ipc(
    enum known removes, unsigned owner_uid, struct findings *findings);

#endif
