/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/tcp_list.h"

#include <stdlib.h>

#include "keeper/features/tcp/tcp_transfer.h"
#include "protocol/part_code.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static unsigned char packet[TCP_LIST_BYTES_MAX];

/* Adds a header, because the fuzzer cannot guess a checksum. */
static size_t
seal(unsigned kind, const uint8_t *data, size_t size)
{
	struct wire_out out =
	    wire_begin(packet, sizeof(packet), kind, WIRE_NO_DATABASE);

	for (size_t i = 0; i < size; i++)
		wire_put(&out, data[i], 1);
	return wire_end(&out);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct tcp_list list, again, merged;
	static struct tcp_transfer transfer;

	transfer.size = 0;
	(void)tcp_transfer_get(
	    &transfer, packet, seal(PART_CODE_PIECE, data, size / 2));
	(void)tcp_transfer_get(&transfer, packet,
	    seal(PART_CODE_PIECE, data + size / 2, size / 2));
	if (!tcp_list_get(packet, seal(TCP_LIST_KIND, data, size), &list))
		return 0;
	if (!tcp_list_get(
		packet, tcp_list_put(packet, sizeof(packet), &list), &again) ||
	    again.n != list.n || tcp_list_merge(&list, &again, &merged))
		abort();
	return 0;
}
