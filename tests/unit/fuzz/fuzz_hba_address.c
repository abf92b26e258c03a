/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pg_hba.conf in which another node is let in, and its mark: read from a file
 * that people edit. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/settings/fingerprint.h"
#include "gauss/settings/hba.h"

static const struct peer_address peers[] = { { .host = "10.0.0.1",
    .local_host = "10.0.0.2" } };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static char text[4096], changed[16384], again[32768];
	ssize_t n;

	if (size >= sizeof(text))
		return 0;
	memcpy(text, data, size);
	text[size] = '\0';
	n = hba_address_add(
	    text, "10.0.0.1", "10.0.0.3", changed, sizeof(changed));
	if (n > 0 &&
	    ((size_t)n != strlen(changed) || strlen(changed) <= strlen(text) ||
		hba_address_add(changed, "10.0.0.1", "10.0.0.3", again,
		    sizeof(again)) != 0))
		abort();
	if (fingerprint_hash_hba(text, peers, 1) == 0)
		abort();
	return 0;
}
