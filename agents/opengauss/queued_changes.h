/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * queued_changes.h - applies the changes that gaussha set and gaussha hba have
 * queued for this node while it was off or being built.
 *
 * The program gaussha does the work (cli/settings/settings_part.c). The agent
 * only searches Pacemaker's file for such a change, which needs no process. A
 * failure never fails the action.
 */
#ifndef AGENTS_OPENGAUSS_QUEUED_CHANGES_H
#define AGENTS_OPENGAUSS_QUEUED_CHANGES_H

#include "lib/moment.h"

/*
 * Applies the changes that "gaussha set" and "gaussha hba" have queued for this
 * node, and waits for the result. Called before the server is started.
 */
void queued_changes_apply(const char *resource, struct moment deadline);

/*
 * Like queued_changes_apply(), but for a running server, and in the background.
 */
void queued_changes_start(const char *resource, struct moment deadline);

#endif
