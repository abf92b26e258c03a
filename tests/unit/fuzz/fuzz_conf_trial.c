/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/conf_trial.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/defect.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct defect defect;
	char *text = malloc(size + 1);

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	(void)conf_trial_parse(text, &defect);
	if (strlen(defect.cause) >= sizeof(defect.cause) ||
	    strpbrk(defect.cause, "\r\n") != NULL)
		abort();
	free(text);
	return 0;
}
