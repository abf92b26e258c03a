/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * first_settings.h - for a node on which the database has never run: stores the
 * primary's settings as if they were from an earlier run here, so that renew()
 * can create a data directory.
 */
#ifndef OPENGAUSS_FIRST_SETTINGS_H
#define OPENGAUSS_FIRST_SETTINGS_H

#include <stdbool.h>

#include "lib/moment.h"

struct opengauss_params;
struct why;

/*
 * Returns false if no settings are available. *why then has what the
 * administrator must do, or is unchanged. *ret_may_come is set if a later start
 * may find a primary.
 */
bool first_settings_take(const struct opengauss_params *params,
    const char *resource, struct moment deadline, bool *ret_may_come,
    struct why *why);

#endif
