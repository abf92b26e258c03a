/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pause.h - pauses promotions or allows them again, for gaussha pause and
 * gaussha resume.
 */
#ifndef CLI_ADMIN_PAUSE_H
#define CLI_ADMIN_PAUSE_H

#include <stdbool.h>

/* Returns the exit status once every keeper has stored the change. */
int pause_set(const char *database, bool held);

#endif
