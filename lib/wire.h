/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire.h - encodes and decodes data for other nodes and for the disk.
 *
 * Numbers are little-endian. A text is its length and its bytes. Nothing is
 * ever read or written out of bounds: the first value that does not fit clears
 * ok, and after that reads return zeros and writes do nothing. So it is enough
 * to check ok once at the end.
 *
 * A packet is a header (magic, version, kind, length, checksum, name of the
 * database) and the data of its kind. The layout up to the version never
 * changes. The rest of a packet with another version is not read.
 *
 * A newer GaussHA version may append data to a kind of packet. Older versions
 * skip that data. Data that they must not ignore needs a new kind or version.
 * A cluster mixes only with 0.8.0, but the files of every release are read.
 */
#ifndef LIB_WIRE_H
#define LIB_WIRE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define WIRE_VERSION  1
#define WIRE_HEADER   80 /* bytes */
#define WIRE_NAME_MAX 64 /* size of a database's name, including its NUL */

struct wire_out {
	unsigned char *bytes;
	size_t size, n;
	bool ok;
};

struct wire_in {
	const unsigned char *bytes;
	size_t size, at;
	bool ok;
};

/*
 * These write and read a number of nbytes bytes: 1, 2, 4 or 8. A value that
 * does not fit into them clears out->ok.
 */
void wire_put(struct wire_out *out, uint64_t value, unsigned nbytes);
uint64_t wire_get(struct wire_in *in, unsigned nbytes);

/* Reads a number such as a count or an enumerator. A value above max clears
 * ok. */
unsigned wire_get_upto(struct wire_in *in, unsigned nbytes, unsigned max);

/*
 * These write and read a text, which has at most 65535 bytes and contains no
 * NUL. `size` is the size of ret_text.
 */
void wire_put_text(struct wire_out *out, const char *text);
void wire_get_text(struct wire_in *in, char *ret_text, size_t size);

/*
 * A block is a length followed by that much data. It may be missing from the
 * end of a packet, and a newer version may have appended data to it.
 */
size_t wire_begin_block(struct wire_out *out);
void wire_end_block(struct wire_out *out, size_t at);
bool wire_get_block(struct wire_in *in, struct wire_in *ret_block);

/*
 * Returns true if all reads were within bounds. Unread data is allowed, because
 * a newer GaussHA version may have appended it.
 */
bool wire_is_read(const struct wire_in *in);

/* Replaces the database's name in packets that are not about a database. */
#define WIRE_NO_DATABASE "-"

/* Begins a packet in buf. The caller then writes the data after the header. */
struct wire_out wire_begin(
    unsigned char *buf, size_t size, unsigned kind, const char *database);

/* Completes the header. Returns the size of the packet, or 0 if it did not
 * fit. */
size_t wire_end(struct wire_out *out);

enum wire_fault {
	WIRE_GOOD,
	WIRE_GARBAGE,       /* not a GaussHA packet, truncated or damaged */
	WIRE_OTHER_VERSION, /* a GaussHA packet with another WIRE_VERSION */
};

struct wire_packet {
	unsigned version; /* 0 if the packet is garbage */
	unsigned kind;
	char database[WIRE_NAME_MAX];
	struct wire_in in; /* points into the caller's bytes */
};

enum wire_fault wire_open(
    const void *bytes, size_t nbytes, struct wire_packet *ret_packet);

/* Returns true if the name can be used in packets, file names and logs. */
bool wire_is_name(const char *text);

#endif
