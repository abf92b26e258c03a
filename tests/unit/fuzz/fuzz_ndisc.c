/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/arp_ndisc.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct link own = { .nmac = 6,
		.mac = { 2, 0, 0, 0, 0, 1 } };
	struct packet_frame frame = { .nmac = 6, .from = { 2, 0, 0, 0, 0, 2 } };
	struct ndisc ndisc;

	if (!ndisc_parse(data, size, &ndisc))
		return 0;
	if (size < 64)
		abort(); /* shorter than a message can be */
	frame.size = size < sizeof(frame.bytes) ? size : sizeof(frame.bytes);
	memcpy(frame.bytes, data, frame.size);
	(void)arp_ndisc_read_claim(&frame, &own, &ndisc.target);
	return 0;
}
