/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * setting_table_observe.h - collects the facts by which setting_table.h judges
 * a node's settings.
 */
#ifndef GAUSS_SETTINGS_SETTING_TABLE_OBSERVE_H
#define GAUSS_SETTINGS_SETTING_TABLE_OBSERVE_H

struct setting_facts;
struct instance;

/*
 * Collects the settings in `file` of the data directory and in the files that
 * it includes, the number of replication slots, and the host's processors and
 * memory. The caller adds the number of standbys and the running values, if it
 * knows them.
 */
void setting_table_observe(const struct instance *instance, const char *file,
    struct setting_facts *ret_facts);

#endif
