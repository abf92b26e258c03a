/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "fencing/watchdog_survey.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Whatever the text is, a last option that disarms softdog is found. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char last[] = " soft_noboot=1";
	char *text = malloc(size + sizeof(last));

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = '\0';
	(void)watchdog_survey_disarms_softdog(text);
	memcpy(text + strlen(text), last, sizeof(last));
	if (!watchdog_survey_disarms_softdog(text))
		abort();
	free(text);
	return 0;
}
