/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_setting.h - parses booleans of postgresql.conf. openGauss accepts
 * several words for on and off, and abbreviations of them.
 */
#ifndef CLI_DECIDE_SETTING_H
#define CLI_DECIDE_SETTING_H

#include <stdbool.h>

/* Returns false for an invalid value, and for "", which means the
 * default. */
bool decide_setting_is_on(const char *value);

#endif
