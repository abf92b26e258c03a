/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * again.h - what was read of a packet can be written, and is the same again,
 * but for what a later release may have put behind it.
 */
#ifndef FUZZ_AGAIN_H
#define FUZZ_AGAIN_H

#include <stdlib.h>
#include <string.h>

#include "lib/wire.h"

static inline void
again_must_be(const unsigned char *read, size_t nread,
    const unsigned char *written, size_t nwritten)
{
	/* Length and checksum, in the header, are of the whole. */
	size_t from = nwritten == nread ? 0 : WIRE_HEADER;

	if (nwritten < from || nwritten > nread ||
	    memcmp(read + from, written + from, nwritten - from) != 0)
		abort();
}

#endif
