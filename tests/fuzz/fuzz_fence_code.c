/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdlib.h>
#include <string.h>

#include "keeper/features/fencing/address_conflict.h"
#include "keeper/features/fencing/fence.h"
#include "keeper/services/store/fencings.h"
#include "lib/wire.h"
#include "tests/fuzz/again.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const uint16_t kinds[] = { FENCE_CODE_KIND, FENCINGS_KIND,
	ADDRESS_CONFLICT_CODE_KIND };
static unsigned char buf[4096], again[4096];

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct wire_packet packet;
	struct fence_message message;
	struct address_conflict_message claims;
	struct fencing fencing;
	struct wire_out out;
	size_t n, nagain = 0;

	if (size < 1 || size > 2048)
		return 0;
	out = wire_begin(buf, sizeof(buf), kinds[data[0] % 3], "-");
	for (size_t i = 1; i < size; i++)
		wire_put(&out, data[i], 1);
	n = wire_end(&out);
	if (wire_open(buf, n, &packet) != WIRE_GOOD)
		abort();
	if (fence_code_get(&packet, &message))
		nagain = fence_code_put(again, sizeof(again), &message);
	else if (fencings_get_packet(&packet, &fencing))
		nagain = fencings_put_packet(again, sizeof(again), &fencing);
	else if (address_conflict_code_get(&packet, &claims))
		nagain =
		    address_conflict_code_put(again, sizeof(again), &claims);
	if (nagain != 0)
		again_must_be(buf, n, again, nagain);
	return 0;
}
