/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/roster.h"

#include <stdlib.h>
#include <string.h>

#include "lib/wire.h"
#include "protocol/messages.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct wire_in in = { data, size, 0, true };
	struct roster read = { 0 }, own;
	const struct roster_view view = { .nmembers = 1, .members = { &read } };

	fields_get(&in, message_roster_fields, &read);
	if (!in.ok)
		return 0;
	own = read;
	(void)roster_update(&own, &view);
	return 0;
}
