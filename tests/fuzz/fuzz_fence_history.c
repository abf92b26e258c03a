/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/pacemaker_xml.h"

#include <stddef.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static char text[4096];

	if (size >= sizeof(text))
		return 0;
	memcpy(text, data, size);
	text[size] = '\0';
	(void)pacemaker_xml_fenced_at(text, "n1");
	return 0;
}
