/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * samples_nodes.h - samples of what keepers exchange and store about their
 * nodes: filter rules, settings, the parts of a report, silent keepers,
 * commands for other nodes, watermarks, and identities.
 */
#ifndef TESTS_SAMPLES_NODES_H
#define TESTS_SAMPLES_NODES_H

#include <sys/socket.h>

#include "cpg/silent_keeper.h"
#include "gauss/settings/primary_settings.h"
#include "keeper/features/access/access_facts.h"
#include "keeper/features/access/close_order.h"
#include "keeper/features/access/settings_exchange.h"
#include "keeper/features/nodes/identity.h"
#include "keeper/services/store/store.h"
#include "links/link_message.h"
#include "protocol/files.h"
#include "protocol/messages.h"
#include "protocol/part_code.h"
#include "protocol/remote_command.h"
#include "quorumd/peer_message.h"

static size_t
write_close(unsigned char *buf)
{
	const struct close_order order = { .node = 3,
		.access = LOCAL_ACCESS_OWNER,
		.port = 15400,
		.owner = "omm" };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_CLOSE, &order);
}

static size_t
write_access(unsigned char *buf)
{
	static const struct access_facts facts = { .n = 2,
		.databases = { { .name = "db",
				   .access = LOCAL_ACCESS_OWNER,
				   .owner = 1001,
				   .port = 15400,
				   .claim = ACCESS_CLAIM_OWN,
				   .opening =
				       "10.0.1.3 is no address of Corosync",
				   .needs = { .own = { AF_INET,
						  { 10, 0, 1, 2 } },
				       .npeers = 2,
				       .peers = { { AF_INET, { 10, 0, 1, 1 } },
					   { AF_INET6,
					       { 0x20, 1, 0xd,
						   0xb8, [15] = 3 } } } },
				   .replication_access = "nodes 10.0.9.0/24",
				   .local_port = 15410 },
		    { .name = "other",
			.access = LOCAL_ACCESS_VIP,
			.owner = 1002,
			.port = 26000,
			.claim = ACCESS_CLAIM_SHARED } },
		.cluster = { .self = 2,
		    .nnodes = 2,
		    .nodes = {
			{ .id = 1,
			    .name = "n1",
			    .naddresses = 1,
			    .addresses = { { AF_INET, { 10, 0, 0, 1 } } } },
			{ .id = 2,
			    .name = "n2",
			    .naddresses = 2,
			    .addresses = { { AF_INET, { 10, 0, 0, 2 } },
				{ AF_INET6, { 0x20, 1, 0xd,
						0xb8, [15] = 2 } } } } } } };

	return FILES_PUT(buf, STORE_BYTES_MAX, NULL, STORED_ACCESS, &facts);
}

static size_t
repeat_access(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct access_facts facts;

	return FILES_GET(bytes, n, NULL, STORED_ACCESS, &facts)
		   ? FILES_PUT(
			 buf, STORE_BYTES_MAX, NULL, STORED_ACCESS, &facts)
		   : 0;
}

static size_t
write_settings(unsigned char *buf)
{
	static const struct primary_settings settings = { .owner = "omm",
		.version = "9.2",
		.conf = "port = 15400\nmax_connections = 200\n",
		.hba =
		    "local all all trust\nhost all omm 10.0.0.1/32 trust\n" };

	return MESSAGE_PUT(
	    buf, STORE_BYTES_MAX, "db", PACKET_SETTINGS, &settings);
}

static size_t
write_settings_request(unsigned char *buf)
{
	static const struct primary_settings none;

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_SETTINGS, &none);
}

static size_t
write_collect(unsigned char *buf)
{
	static const struct part_message message = { .kind = PART_CODE_COLLECT,
		.id = 77,
		.from_s = 1700000000,
		.to_s = 1700000600 };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_PART, &message);
}

static size_t
write_want(unsigned char *buf)
{
	static const struct part_message message = { .kind = PART_CODE_WANT,
		.offset = 16000 };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_PART, &message);
}

static size_t
write_piece(unsigned char *buf)
{
	static const struct part_message message = { .kind = PART_CODE_PIECE,
		.offset = 16000,
		.size = 16004,
		.nbytes = 4,
		.bytes = { 0x1f, 0x8b, 0, 8 } };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_PART, &message);
}

static size_t
write_failed(unsigned char *buf)
{
	static const struct part_message message = { .kind = PART_CODE_FAILED,
		.why = { "the disk is full" } };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_PART, &message);
}

static size_t
write_mute(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, STORE_BYTES_MAX, NULL, PACKET_MUTE, &(uint32_t){ 3 });
}

static size_t
write_here(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, STORE_BYTES_MAX, NULL, PACKET_HERE, &(uint32_t){ 3 });
}

/* The rest is since 0.6.0. */

static size_t
write_region_close(unsigned char *buf)
{
	const struct close_order order = { .node = 3,
		.access = LOCAL_ACCESS_OWNER,
		.port = 15400,
		.owner = "omm",
		.has_parameters = true,
		.replication_access = "nodes 10.0.9.0/24",
		.regions = "north=10.0.1.11 south=10.0.2.11" };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, "db", PACKET_CLOSE, &order);
}

static size_t
write_region_access(unsigned char *buf)
{
	static struct access_facts facts;
	struct access_database *database = &facts.databases[0];

	if (!FILES_GET(buf, write_access(buf), NULL, STORED_ACCESS, &facts))
		return 0;
	strcpy(database->owner_name, "omm");
	database->awaits_resource = true;
	database->regions =
	    (struct access_regions){ 77, 1, { { AF_INET, { 10, 0, 2, 11 } } } };
	database->nodes = (struct access_nodes){ true, 1,
		{ { 1, true, .proof = ACCESS_PROOF_WEAK } } };
	return FILES_PUT(buf, STORE_BYTES_MAX, NULL, STORED_ACCESS, &facts);
}

static size_t
write_settings_piece(unsigned char *buf)
{
	static const struct primary_settings settings = { .owner = "omm",
		.version = "9.2",
		.piece = {
		    PIECE_TEXT, 12287, 12300, 20, 77, "port = 15400\n" } };

	return MESSAGE_PUT(
	    buf, STORE_BYTES_MAX, "db", PACKET_SETTINGS, &settings);
}

static size_t
write_command(unsigned char *buf)
{
	const struct remote_call call = { 77, 3, 5 };

	return MESSAGE_PUT(buf, STORE_BYTES_MAX, NULL, PACKET_COMMAND, &call);
}

static size_t
write_watermark(unsigned char *buf)
{
	const struct watermark mark = { .incarnation = 77,
		.term = 41,
		.primary = "n1",
		.lsn = { 0x3000148 },
		.wrote_alone = true,
		.other_loss_id = 5,
		.lost = { { 0x3000000 }, { 0x3000100 }, true } };

	return FILES_PUT(buf, STORE_BYTES_MAX, "db", STORED_WATERMARK, &mark);
}

static size_t
write_identified_watermark(unsigned char *buf)
{
	const struct watermark mark = { .incarnation = 77, .cluster = 7 };

	return FILES_PUT(buf, STORE_BYTES_MAX, "db", STORED_WATERMARK, &mark);
}

static size_t
repeat_watermark(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct watermark mark;

	return FILES_GET(bytes, n, "db", STORED_WATERMARK, &mark)
		   ? FILES_PUT(
			 buf, STORE_BYTES_MAX, "db", STORED_WATERMARK, &mark)
		   : 0;
}

static const struct introduction sample_introduction = { .is_served = true,
	.roster = { .cluster = 7,
	    .node = 1,
	    .installation = 10,
	    .is_inherited = true,
	    .nseats = 2,
	    .seats = { { 1, 10, false }, { 2, 0, true } },
	    .nretired = 1,
	    .retired = { { 2, 20, 1700000000, true } } } };

static size_t
write_roster(unsigned char *buf)
{
	return FILES_PUT(buf, STORE_BYTES_MAX, NULL, STORED_ROSTER,
	    &sample_introduction.roster);
}

static size_t
repeat_roster(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct roster roster;

	return FILES_GET(bytes, n, NULL, STORED_ROSTER, &roster)
		   ? FILES_PUT(
			 buf, STORE_BYTES_MAX, NULL, STORED_ROSTER, &roster)
		   : 0;
}

static size_t
write_introduction(unsigned char *buf)
{
	return MESSAGE_PUT(buf, STORE_BYTES_MAX, NULL, PACKET_INTRODUCTION,
	    &sample_introduction);
}

static size_t
write_identified_link(unsigned char *buf)
{
	const struct link_message message = { .sender = 1,
		.is_answer = true,
		.numbers = { 5, 71 },
		.identity = { 7, 10, false, true, 600 } };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	return MESSAGE_SIGN(
	    buf, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &message);
}

static size_t
write_identified_peer_message(unsigned char *buf)
{
	const struct peer_message message = { .sender = 1,
		.epoch = 77,
		.way = PEER_MESSAGE_DIRECT,
		.installation = 10 };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_VOTES, key);
	return MESSAGE_SIGN(
	    buf, PEER_MESSAGE_BYTES_MAX, key, PACKET_VOTE, &message);
}

#endif
