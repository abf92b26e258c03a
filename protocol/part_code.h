/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * part_code.h - the packets by which gaussha report fetches each other node's
 * part of the report.
 */
#ifndef PROTOCOL_PART_CODE_H
#define PROTOCOL_PART_CODE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/why.h"

/*
 * The most bytes of a file in one packet. It is small, so that a transfer does
 * not delay the keepers' other packets.
 */
#define PART_CODE_PIECE_MAX 16000

enum part_code_kind {
	/* Asks all keepers to collect their node's part. */
	PART_CODE_COLLECT = 38,
	/* These are sent in the process group of one transfer
	 * (part_transfer.h). */
	PART_CODE_WANT,
	PART_CODE_PIECE,
	PART_CODE_FAILED,
};

struct part_message {
	enum part_code_kind kind;
	/*
	 * For PART_CODE_COLLECT: the id of this run of `gaussha report`, and
	 * the time span that it covers.
	 */
	uint32_t id, from_s, to_s;
	uint32_t offset; /* PART_CODE_WANT, _PIECE: the position in the file */
	uint32_t size, nbytes; /* PIECE: sizes of the file and this piece */
	unsigned char bytes[PART_CODE_PIECE_MAX];
	struct why why; /* for PART_CODE_FAILED */
};

#endif
