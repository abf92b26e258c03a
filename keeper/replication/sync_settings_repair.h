/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sync_settings_repair.h - corrects settings that let the primary acknowledge
 * commits without a standby, in spite of synchronous_standby_names: see
 * gauss/files/sync_settings.h.
 */
#ifndef KEEPER_REPLICATION_SYNC_SETTINGS_REPAIR_H
#define KEEPER_REPLICATION_SYNC_SETTINGS_REPAIR_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;

bool sync_settings_repair_is_open(const struct database *database);

/* Starts the correction, at most every 10 s. The next observation shows the
 * result. */
void sync_settings_repair_close(struct database *database, struct moment now);

#endif
