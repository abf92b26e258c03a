/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_page.h - the layout of a page in a WAL file.
 */
#ifndef GAUSS_WAL_WAL_PAGE_H
#define GAUSS_WAL_WAL_PAGE_H

#include <stdint.h>

#define WAL_PAGE_MAGIC 0xD074
/* Rounds a record's length up to the alignment of the next record. */
#define WAL_ALIGNED(n) (((uint64_t)(n) + 7) / 8 * 8)

struct wal_page_header {
	uint16_t magic, info;
	uint32_t timeline;
	uint64_t address;
	/* Bytes left of a record that began on an earlier page. */
	uint32_t continued_bytes;
	uint32_t unused;
};

/* The first page of a file has a longer header. */
#define WAL_PAGE_HEADER_BYTES(header)                                          \
	(((header).info & 0x0002) != 0 ? 40 : sizeof(header))

#endif
