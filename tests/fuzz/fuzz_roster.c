/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/roster.h"

#include <stdlib.h>
#include <string.h>

#include "lib/wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static unsigned char again[4096];
	struct wire_in in = { data, size, 0, true };
	struct wire_out out = { again, sizeof(again), 0, true };
	struct roster read, own;
	const struct roster_view view = { .nmembers = 1, .members = { &read } };

	if (!roster_get(&in, &read))
		return 0;
	roster_put(&out, &read);
	if (out.n != in.at || memcmp(data, again, out.n) != 0)
		abort();
	own = read;
	(void)roster_update(&own, &view);
	return 0;
}
