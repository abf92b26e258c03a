/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/sock_diag.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "lib/ip.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char text[IP_TEXT_MAX];
	struct tcp_connection found;

	if (sock_diag_parse(data, size, &found))
		(void)ip_text(&found.client, text);
	return 0;
}
