/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * setting_value.h - interprets values of postgresql.conf, and checks whether a
 * running server uses them. Pure.
 */
#ifndef GAUSS_FILES_SETTING_VALUE_H
#define GAUSS_FILES_SETTING_VALUE_H

#include <stdbool.h>

/* Like the server, these accept any unambiguous prefix of a word. Both return
 * false for an invalid value, and for "". */
bool setting_value_is_on(const char *text);
bool setting_value_is_off(const char *text);

enum setting_change {
	SETTING_IS_SAME,
	SETTING_IS_LOWERED, /* the value in the file is lower */
	SETTING_IS_CHANGED,
};

/*
 * text is the value in the file, without quotes ("1GB", "yes"). setting and
 * unit are those of pg_settings ("131072", "8kB"); unit is "" if there is none.
 * -1 lets the server choose a value, so it counts as equal to any setting.
 */
enum setting_change setting_value_compare(
    const char *text, const char *setting, const char *unit);

#endif
