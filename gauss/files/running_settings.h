/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * running_settings.h - reads a running server's settings for a survey
 * (survey.h), and detects those that differ from postgresql.conf until a
 * restart.
 */
#ifndef GAUSS_FILES_RUNNING_SETTINGS_H
#define GAUSS_FILES_RUNNING_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>

#include "gauss/files/setting_value.h"

#define RUNNING_SETTINGS_MAX     512
#define RUNNING_SETTINGS_COLUMNS 4

struct running_setting {
	char name[64], value[64], unit[8];
	bool needs_restart;
	/* The present value in postgresql.conf, or "". */
	char written[64];
	enum setting_change change;
};

struct running_settings {
	unsigned n;
	struct running_setting settings[RUNNING_SETTINGS_MAX];
};

const char *running_settings_sql(void);

/* Adds one row of the query's result; returns false for an invalid row. Skips a
 * setting that does not fit. */
bool running_settings_take(
    struct running_settings *settings, const char *const columns[]);

/* Returns NULL if there is no such setting. */
const struct running_setting *running_settings_find(
    const struct running_settings *settings, const char *name);

/* Records which of the settings that need a restart differ in text, which is
 * postgresql.conf. Modifies text. */
void running_settings_compare(struct running_settings *settings, char *text);

/* Lists the settings that need a restart, separated by commas; "" if there are
 * none. */
void running_settings_pending(
    const struct running_settings *settings, char *ret_names, size_t size);

#endif
