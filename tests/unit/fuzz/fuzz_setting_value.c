/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A setting's text, unit and running value. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/settings/conf_file.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char text[256];
	const char *setting, *unit;

	if (size >= sizeof(text) - 2)
		return 0;
	memcpy(text, data, size);
	memset(text + size, '\0', sizeof(text) - size);
	setting = text + strlen(text) + 1;
	setting = setting < text + size ? setting : text + size;
	unit = setting + strlen(setting) + 1;
	unit = unit < text + size ? unit : text + size;
	(void)conf_value_compare(text, setting, unit);
	if (conf_value_compare(text, text, unit) != SETTING_IS_SAME)
		abort();
	return 0;
}
