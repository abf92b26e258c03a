/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * set_record.h - the last value that gaussha set has given to each setting.
 *
 * Each is a cluster property in the format of cli/settings/change.h. The values
 * are only compared with postgresql.conf, and are never applied.
 */
#ifndef CLI_CONFIG_SET_RECORD_H
#define CLI_CONFIG_SET_RECORD_H

#include "cli/config/config.h"

struct change;
struct cib;
struct findings;

/* Adds the recorded values to the settings of *record. */
bool set_record_read(
    const char *database, struct config_file *record, struct why *why);

/* Records a change that was made, except for values that may be secret. */
bool set_record_store(
    const char *database, const struct change *change, struct why *why);

/* Reports the recorded values that this text of postgresql.conf lacks. */
void decide_set_record(const struct config_file *record, const char *conf,
    const char *database, struct findings *findings);

/* Calls decide_set_record() for the databases that run on this node. */
void set_record_check(const struct cib *cib, struct findings *findings);

#endif
