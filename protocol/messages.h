/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * messages.h - every message between nodes. messages.c has the kind, the
 * transport and the fields of each; doc/developers/protocol.md shows them.
 *
 * A packet for Corosync does not contain its sender: Corosync provides the
 * sender's node id, so that id cannot be forged.
 */
#ifndef PROTOCOL_MESSAGES_H
#define PROTOCOL_MESSAGES_H

#include "lib/field.h"
#include "lib/sha256.h"
#include "lib/wire.h"

#define MESSAGE_BYTES_MAX 16384 /* the size of the largest packet */

enum packet_id {
	PACKET_VIEW,
	PACKET_REPORT,
	PACKET_REFUSE,
	PACKET_OVER,
	PACKET_PROMOTION,
	PACKET_SWITCHOVER,
	PACKET_TASK,
	PACKET_NEW_PEER,
	PACKET_SETTINGS,
	PACKET_CLOSE,
	PACKET_MUTE,
	PACKET_HERE,
	PACKET_INTRODUCTION,
	PACKET_COMMAND,
	PACKET_BEAT,
	PACKET_FENCE,
	PACKET_FENCING,
	PACKET_ADDRESS,
	PACKET_PART,
	PACKET_POOLERS,
	PACKET_LINK,
	PACKET_PROBE,
	PACKET_VOTE,
	PACKET_IDS,
};

enum message_route {
	ROUTE_DATABASE, /* to all keepers, about one database */
	ROUTE_NODES,    /* to all keepers, about the nodes */
	ROUTE_COMMAND,  /* in a process group of one command */
	ROUTE_DIRECT,   /* beside Corosync, with an HMAC instead of a header */
};

extern const struct message_row {
	const char *name;
	enum message_route route;
	struct field_format format;
} message_rows[PACKET_IDS];

/* These parts of messages are stored too. */
extern const struct field message_record_fields[], message_electors_fields[],
    message_promotion_fields[], message_details_fields[],
    message_fencing_fields[], message_roster_fields[];

/*
 * Returns the first message between keepers that has the packet's kind, or
 * PACKET_IDS if there is none.
 */
enum packet_id message_identify(const struct wire_packet *packet);

/*
 * Encoding returns the packet's size, or 0 if it does not fit. Decoding returns
 * false and zeroes the value if the packet is invalid or another message.
 */
#define MESSAGE_PUT(buf, size, database, id, value)                            \
	fields_encode(MESSAGE_FORMAT(id, value), buf, size, database, value)
#define MESSAGE_GET(packet, id, ret_value)                                     \
	fields_decode(MESSAGE_FORMAT(id, ret_value), packet, ret_value)
#define MESSAGE_FORMAT(id, value)                                              \
	fields_expect(&message_rows[id].format, sizeof(*(value)))

/* The same for ROUTE_DIRECT, whose messages end with an HMAC-SHA256. */
#define MESSAGE_SIGN(buf, size, key, id, value)                                \
	message_sign(MESSAGE_FORMAT(id, value), buf, size, key, value)
#define MESSAGE_VERIFY(bytes, n, key, id, ret_value)                           \
	message_verify(MESSAGE_FORMAT(id, ret_value), bytes, n, key, ret_value)
size_t message_sign(const struct field_format *format, unsigned char *buf,
    size_t size, const uint8_t key[SHA256_BYTES], const void *value);
bool message_verify(const struct field_format *format, const void *bytes,
    size_t nbytes, const uint8_t key[SHA256_BYTES], void *ret_value);

#endif
