/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/decide_setting.h"

#include "gauss/setting_value.h"

bool
decide_setting_is_on(const char *value)
{
	return setting_value_is_on(value);
}
