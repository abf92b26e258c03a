/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * samples.h - one sample of every message that a release sends to other nodes
 * and of every file that it leaves on disk, always with the same values.
 *
 * write.c, built with a release, writes its samples;
 * tests/unit/keeper/test_released.c checks that every later build reads
 * them whole and writes the same bytes.  A release has no sample of what came
 * after it: new samples go to the end.
 */
#ifndef TESTS_SAMPLES_H
#define TESTS_SAMPLES_H

#include <string.h>

#include "agents/opengauss/saved_state.h"
#include "fencing/lease.h"
#include "gauss/defect.h"
#include "gauss/markers/untried.h"
#include "keeper/core/lease/node_lease.h"
#include "keeper/core/record/pause.h"
#include "keeper/core/record/region.h"
#include "keeper/features/fencing/address_conflict.h"
#include "keeper/features/fencing/fence.h"
#include "keeper/features/history/cause_watch.h"
#include "keeper/features/tcp/tcp_transfer.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/store/fencings.h"
#include "keeper/services/store/store.h"
#include "links/link_message.h"
#include "links/path_probes.h"
#include "links/secret.h"
#include "protocol/files.h"
#include "protocol/messages.h"
#include "protocol/request.h"
#include "quorumd/peer_message.h"
#include "tests/unit/compat/samples_nodes.h"
#include "tests/unit/compat/samples_texts.h"

#define SAMPLE_MAX STORE_BYTES_MAX

/* What is written, and what is read and written again; 0: it cannot be. */
struct sample {
	const char *name;
	size_t (*write)(unsigned char *buf);
	size_t (*repeat)(
	    const unsigned char *bytes, size_t n, unsigned char *buf);
};

static struct rule
sample_rule(uint32_t owner)
{
	struct rule rule = { .owner = { owner, { owner * 11 } },
		.ngroups = 2,
		.groups = { { 1, 2, { { 7, { 77 } }, { 8, { 88 } } } },
		    { 1, 1, { { 9, { UINT64_MAX } } } } } };

	return rule;
}

static struct record
sample_record(void)
{
	struct record record = { .view = 12,
		.seq = 3,
		.nmembers = 3,
		.members = { 1, 2, 3 },
		.term = 41,
		.primary = { 2, { 22 } },
		.marks = 2,
		.paused = true,
		.spent = true,
		.nrules = 2,
		.rules = { sample_rule(1), sample_rule(2) } };

	return record;
}

static size_t
sample_message(unsigned char *buf, enum message_kind kind)
{
	static struct message message;

	message = (struct message){ .kind = kind,
		.ring = { 1, 0x100000002 },
		.attempt = 5,
		.view = 12,
		.seq = 3,
		.greeting = { .promise = 11, .counts = true, .blank = true },
		.record = sample_record() };
	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_VIEW, &message);
}

/* Since 0.4.0: the record names the nodes of which a view needs a majority. */
static struct record
sample_elected_record(void)
{
	struct record record = sample_record();

	record.electors =
	    (struct electors){ .n = 2, .is_whole = true, .nodes = { 1, 3 } };
	return record;
}

static size_t
write_elected(unsigned char *buf)
{
	static struct message message;

	message = (struct message){ .kind = MESSAGE_UPDATE,
		.ring = { 1, 0x100000002 },
		.view = 12,
		.seq = 3,
		.record = sample_elected_record() };
	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_VIEW, &message);
}

static size_t
repeat_as(
    enum packet_id id, const struct wire_packet *packet, unsigned char *buf)
{
	static max_align_t value[4096];
	const struct field_format *format = &message_rows[id].format;

	return id < PACKET_IDS && fields_decode(format, packet, value)
		   ? fields_encode(
			 format, buf, SAMPLE_MAX, packet->database, value)
		   : 0;
}

static size_t
repeat_packet(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct wire_packet packet;

	return wire_open(bytes, n, &packet) == WIRE_GOOD
		   ? repeat_as(message_identify(&packet), &packet, buf)
		   : 0;
}

static size_t
repeat_command(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct wire_packet packet;

	return wire_open(bytes, n, &packet) == WIRE_GOOD
		   ? repeat_as(PACKET_COMMAND, &packet, buf)
		   : 0;
}

static size_t
repeat_introduction(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct wire_packet packet;

	return wire_open(bytes, n, &packet) == WIRE_GOOD
		   ? repeat_as(PACKET_INTRODUCTION, &packet, buf)
		   : 0;
}

static size_t
repeat_pooler_message(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct wire_packet packet;

	return wire_open(bytes, n, &packet) == WIRE_GOOD
		   ? repeat_as(PACKET_POOLERS, &packet, buf)
		   : 0;
}

static size_t
write_greeting(unsigned char *buf)
{
	return sample_message(buf, MESSAGE_GREETING);
}

static size_t
write_promise(unsigned char *buf)
{
	return sample_message(buf, MESSAGE_PROMISE);
}

static size_t
write_installed(unsigned char *buf)
{
	return sample_message(buf, MESSAGE_INSTALLED);
}

static size_t
write_update(unsigned char *buf)
{
	return sample_message(buf, MESSAGE_UPDATE);
}

static size_t
write_stored(unsigned char *buf)
{
	return sample_message(buf, MESSAGE_STORED);
}

static const struct report sample_report = { .counter = 99,
	.name = "n2",
	.application_name = "dn_6002",
	.zone = "az2",
	.location = { 2, 1 },
	.version = "0.1.0",
	.has_database = true,
	.running = true,
	.reviving = 3,
	.yields = 4,
	.reach = { 2, 1 },
	.leased = true,
	.watchdog = WATCHDOG_MISSING,
	.answered = true,
	.incarnation = { 22 },
	.role = ROLE_PENDING,
	.db_state = DB_STATE_COREDUMP,
	.detail = DETAIL_DCF_LOG_LOSS,
	.term = 41,
	.lsn = { 0x3000148 },
	.replayed_all = true,
	.upstream = "10.0.0.1",
	.ha_host = "10.0.0.2",
	.ha_port = 26001,
	.wants_build = true,
	.percent = 45,
	.heeded = { 12, 2 },
	.has_grant = true,
	.nsenders = 1,
	.senders = { { "dn_6001", "Streaming", "Quorum", { 7 }, { 6 } } } };

static size_t
write_report(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, SAMPLE_MAX, "db", PACKET_REPORT, &sample_report);
}

/* With what is sent since 0.3.0, 0.4.0 and 0.4.2. */
static struct report *
sample_larger_report(void)
{
	static struct report report;

	report = sample_report;
	report.has_more = true;
	report.preferences = 2;
	report.task = 1;
	report.began = 1700000000123456;
	report.survey = (struct survey){ .replay_ms = 1234,
		.delay_ms = 60000,
		.is_made = true,
		.number = 7,
		.is_read_only = true,
		.lowers_locks = true,
		.used_percent = 81,
		.pending = "max_connections, shared_buffers",
		.peers = "10.0.0.1, 10.0.0.3",
		.fingerprint = { .hba = 5,
		    .settings = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 },
		    .nofile = 640000,
		    .memory_mb = 65536,
		    .free_mb = 1024 } };
	report.knows_electors = true;
	report.is_inconsistent = true;
	return &report;
}

static size_t
write_larger_report(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, SAMPLE_MAX, "db", PACKET_REPORT, sample_larger_report());
}

/* With what is sent since 0.5.0. */
static size_t
write_access_report(unsigned char *buf)
{
	struct report *report = sample_larger_report();
	struct survey *survey = &report->survey;

	survey->fingerprint.settings[10] = 11;
	survey->fingerprint.settings[11] = 12;
	survey->is_replay_paused = true;
	survey->archive = (struct wal_archive){ { 0x2000000 }, 3, 90 };
	survey->wal = (struct wal_usage){ 512, 2048, 1048576 };
	survey->slots = (struct slots){ .is_known = true,
		.are_logged = true,
		.nlogical = 2,
		.oldest = { "debezium", 300, true } };
	report->survey_request = 5;
	report->access = (struct access_state){ .rules = 1 + LOCAL_ACCESS_VIP,
		.problem = "nft is not installed" };
	report->drain = (struct report_drain){ true, true, 4, 42 };
	report->max_lag_bytes = 1048576;
	report->lsn_age_ms = 250;
	report->region = 11;
	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, report);
}

static size_t
write_refuse(unsigned char *buf)
{
	const struct message_call call = { 5, 12, 41 };

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REFUSE, &call);
}

static size_t
write_over(unsigned char *buf)
{
	const struct message_call call = { 5, 12, 41 };

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_OVER, &call);
}

static const struct promotion_entry sample_promotions[] = {
	{ .term = 40,
	    .when_s = 1700000000,
	    .to = "n1",
	    .cause = "the first primary",
	    .lsn = { 77 },
	    .duration_ms = 640 },
	{ .term = 41,
	    .when_s = 1700000600,
	    .from = "n1",
	    .to = "n2",
	    .cause = "n1 left the cluster",
	    .lsn = { 0x3000148 },
	    .duration_ms = 412 },
};

static size_t
write_promotion(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, SAMPLE_MAX, "db", PACKET_PROMOTION, &sample_promotions[1]);
}

static size_t
write_switchover(unsigned char *buf)
{
	const struct switchover_message wish = {
		.node = 3, .is_forced = true, .for_ms = 30000
	};

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_SWITCHOVER, &wish);
}

/* The cause is sent since 0.3.0. */
static size_t
write_reasoned_switchover(unsigned char *buf)
{
	const struct switchover_message wish = {
		.node = 3, .for_ms = 30000, .cause = "gaussha switchover"
	};

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_SWITCHOVER, &wish);
}

static size_t
write_task(unsigned char *buf)
{
	const struct task_message task = {
		.node = 3, .task = 1, .source = 2, .for_ms = 30000
	};

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_TASK, &task);
}

static size_t
write_peer(unsigned char *buf)
{
	const struct new_peer_message peer = { "10.0.0.2", "10.0.0.9" };

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_NEW_PEER, &peer);
}

/* By the key that a corosync key of "secret" makes. */
static size_t
write_link(unsigned char *buf)
{
	const struct link_message message = { .sender = 3,
		.served_s = 600,
		.is_answer = true,
		.nnodes = 2,
		.nodes = { 1, 3 },
		.heartbeats = { { .epoch = 77,
				    .number = 9,
				    .has_corosync = true,
				    .has_primary = true,
				    .has_lost_token = true,
				    .is_unfit = true,
				    .reports_fitness = true,
				    .deaf = 1,
				    .hears = 3,
				    .outside = 2 },
		    { .epoch = 78, .number = 1, .reports_fitness = true } },
		.lease = { .question = { 5, 77, 9, 5000 },
		    .nreplies = 1,
		    .replies = { { 1, 78, 4 } } } };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	return MESSAGE_SIGN(
	    buf, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &message);
}

/* Since 0.5.0: a reply to a question. */
static size_t
write_numbered_link(unsigned char *buf)
{
	const struct link_message message = { .sender = 3,
		.served_s = 600,
		.is_answer = true,
		.nnodes = 1,
		.nodes = { 3 },
		.heartbeats = { { .epoch = 77, .number = 9 } },
		.numbers = { 5, 71 } };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	return MESSAGE_SIGN(
	    buf, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &message);
}

static size_t
write_narrow_link(unsigned char *buf)
{
	const struct link_message message = { .sender = 3,
		.nnodes = 1,
		.nodes = { 3 },
		.heartbeats = { { .epoch = 77,
		    .sizes = { true, true, 2, 4, 6, 3, 1400 } } } };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	return MESSAGE_SIGN(
	    buf, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &message);
}

static size_t
write_path_probe(unsigned char *buf)
{
	const struct probe_message echo = { true, 3, 77, 1, 9, 1400, 1500,
		9000 };
	const uint8_t key[SHA256_BYTES] = { 7 };

	return MESSAGE_SIGN(buf, PROBE_MESSAGE_BYTES, key, PACKET_PROBE, &echo)
		   ? PROBE_MESSAGE_BYTES
		   : 0;
}

static size_t
repeat_path_probe(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	const uint8_t key[SHA256_BYTES] = { 7 };
	struct probe_message message;

	return n >= PROBE_MESSAGE_BYTES &&
		       MESSAGE_VERIFY(bytes, PROBE_MESSAGE_BYTES, key,
			   PACKET_PROBE, &message) &&
		       MESSAGE_SIGN(buf, PROBE_MESSAGE_BYTES, key, PACKET_PROBE,
			   &message)
		   ? PROBE_MESSAGE_BYTES
		   : 0;
}

static struct tcp_list sample_connections;
static struct tcp_transfer sample_transfer;

static size_t
write_connections(unsigned char *buf)
{
	static const struct tcp_entry entries[] = {
		{ { 192, 0, 2, 7 }, 5432, 40000, 0 },
		{ { 192, 0, 2, 7 }, 5432, 40001, 0 },
		{ { 198, 51, 100, 9 }, 15400, 1024, 0 },
	};

	(void)ip_parse("192.0.2.1", &sample_connections.address);
	sample_connections.nleft_out = 70000;
	sample_connections.n = sizeof(entries) / sizeof(entries[0]);
	memcpy(sample_connections.entries, entries, sizeof(entries));
	return tcp_list_put(buf, SAMPLE_MAX, &sample_connections);
}

static size_t
repeat_connections(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	return tcp_list_get(bytes, n, &sample_connections)
		   ? tcp_list_put(buf, SAMPLE_MAX, &sample_connections)
		   : 0;
}

static size_t
write_connections_piece(unsigned char *buf)
{
	sample_transfer.size =
	    (uint32_t)write_connections(sample_transfer.bytes);
	sample_transfer.ndone = 0;
	return tcp_transfer_put(&sample_transfer, buf, SAMPLE_MAX);
}

static size_t
repeat_connections_piece(
    const unsigned char *bytes, size_t n, unsigned char *buf)
{
	if (!tcp_transfer_get(&sample_transfer, bytes, n))
		return 0;
	sample_transfer.ndone = 0;
	return tcp_transfer_put(&sample_transfer, buf, SAMPLE_MAX);
}

static size_t
repeat_link(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct link_message message;
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	return MESSAGE_VERIFY(bytes, n, key, PACKET_LINK, &message)
		   ? MESSAGE_SIGN(buf, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK,
			 &message)
		   : 0;
}

static size_t
write_beat(unsigned char *buf)
{
	const struct lease_beat beat = { .epoch = UINT64_C(0x123456789abcdef0),
		.number = 77,
		.lease_ms = 5000,
		.blind_ms = 1200,
		.is_urgent = true,
		.nhashes = 1,
		.hashes = { 0xc0000201 },
		.nechoes = 2,
		.echoes = { { 1, 5, 6, 7 }, { 3, 0, 0, 4000 } } };

	return MESSAGE_PUT(buf, SAMPLE_MAX, NULL, PACKET_BEAT, &beat);
}

/* Since 0.5.0: node 2 returns its lease (fencing/lease.h). */
static size_t
write_returning_beat(unsigned char *buf)
{
	const struct lease_beat beat = { .epoch = 77,
		.number = 78,
		.nechoes = 1,
		.echoes = { { .node = 2, .epoch = 77 } } };

	return MESSAGE_PUT(buf, SAMPLE_MAX, NULL, PACKET_BEAT, &beat);
}

static size_t
write_fence(unsigned char *buf)
{
	const struct fence_message message = { .is_order = true,
		.target = 3,
		.is_insistent = true,
		.action = FENCE_ISOLATE,
		.reply = FENCE_SAYS_HARMLESS };

	return MESSAGE_PUT(buf, SAMPLE_MAX, NULL, PACKET_FENCE, &message);
}

static const struct fencing sample_fencings[] = {
	{ 1700000000, "n3", "n1", "fence_gaussha", "its lease has ended" },
	{ 1700000600, "n1", "n2", "fence_ipmilan", "" },
};

static size_t
write_fencing(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, SAMPLE_MAX, NULL, PACKET_FENCING, &sample_fencings[0]);
}

static size_t
write_claim(unsigned char *buf)
{
	const struct address_conflict_message message = { true, "192.0.2.1" };

	return MESSAGE_PUT(buf, SAMPLE_MAX, NULL, PACKET_ADDRESS, &message);
}

/* By the key that a corosync key of "secret" makes. */
static size_t
write_peer_message(unsigned char *buf)
{
	const struct peer_message word = { .sender = 3,
		.epoch = 77,
		.counter = 9,
		.way = PEER_MESSAGE_RELAYED,
		.ring = { 1, 44 },
		.has_corosync = true,
		.is_complete = true,
		.has_gateway = true,
		.casts = true,
		.rank = { 12, 4, true, 3 },
		.view = 12,
		.members = { 3, { 1, 2, 3 } },
		.nmembers = 3,
		.yields = 11,
		.hears = { 1, { 1 } },
		.yielded = { 1, { 2 } },
		.relayed = { 2, { 1, 2 } } };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_VOTES, key);
	return MESSAGE_SIGN(
	    buf, PEER_MESSAGE_BYTES_MAX, key, PACKET_VOTE, &word);
}

static size_t
repeat_peer_message(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct peer_message word;
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_VOTES, key);
	return MESSAGE_VERIFY(bytes, n, key, PACKET_VOTE, &word)
		   ? MESSAGE_SIGN(
			 buf, PEER_MESSAGE_BYTES_MAX, key, PACKET_VOTE, &word)
		   : 0;
}

static size_t
write_record(unsigned char *buf)
{
	static struct stored_state ledger;

	ledger = (struct stored_state){ 13, true, sample_record() };
	return FILES_PUT(buf, SAMPLE_MAX, "db", STORED_RECORD, &ledger);
}

static size_t
repeat_record(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct stored_state ledger;

	return FILES_GET(bytes, n, "db", STORED_RECORD, &ledger)
		   ? FILES_PUT(buf, SAMPLE_MAX, "db", STORED_RECORD, &ledger)
		   : 0;
}

static size_t
write_elected_record(unsigned char *buf)
{
	static struct stored_state ledger;

	ledger = (struct stored_state){ 13, true, sample_elected_record() };
	return FILES_PUT(buf, SAMPLE_MAX, "db", STORED_RECORD, &ledger);
}

/* Since 0.5.0: the record of a region that has offered its turn. */
static size_t
write_region_record(unsigned char *buf)
{
	const struct region region = { .stance = REGION_FOLLOWS,
		.turn = 3,
		.leader = 2,
		.offer_term = 200041,
		.offer_lsn = { 0x3000148 } };
	static struct stored_state ledger;

	ledger = (struct stored_state){ 13, true, sample_elected_record() };
	region_follow(&ledger.record, &region);
	return FILES_PUT(buf, SAMPLE_MAX, "db", STORED_RECORD, &ledger);
}

/* Since 0.5.0: the marks say who has paused promotions. */
static size_t
write_paused_record(unsigned char *buf)
{
	static struct stored_state ledger;

	ledger = (struct stored_state){ 13, true, sample_elected_record() };
	ledger.record.paused = false;
	ledger.record.marks = 0;
	pause_order(&ledger.record, PAUSE_BY_MAINTENANCE, true);
	return FILES_PUT(buf, SAMPLE_MAX, "db", STORED_RECORD, &ledger);
}

static struct history *
sample_history(void)
{
	static struct history history;

	memset(&history, 0, sizeof(history));
	(void)history_add(&history, &sample_promotions[0]);
	(void)history_add(&history, &sample_promotions[1]);
	return &history;
}

static size_t
write_history(unsigned char *buf)
{
	return FILES_PUT(
	    buf, SAMPLE_MAX, "db", STORED_HISTORY, sample_history());
}

static size_t
repeat_history(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct history history;

	return FILES_GET(bytes, n, "db", STORED_HISTORY, &history)
		   ? FILES_PUT(buf, SAMPLE_MAX, "db", STORED_HISTORY, &history)
		   : 0;
}

static size_t
put_marks(const struct history *history, unsigned char *buf)
{
	struct history_marks marks;

	history_get_marks(history, &marks);
	return FILES_PUT(buf, SAMPLE_MAX, "db", STORED_EXPORTED, &marks);
}

static size_t
write_told(unsigned char *buf)
{
	struct history *history = sample_history();

	(void)history_export_to(history, "host=10.0.0.9 dbname=history");
	(void)history_mark(history, 41, 1700000600);
	return put_marks(history, buf);
}

static size_t
repeat_told(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct history *history = sample_history();
	struct history_marks marks;

	if (!FILES_GET(bytes, n, "db", STORED_EXPORTED, &marks))
		return 0;
	history_set_marks(history, &marks);
	return put_marks(history, buf);
}

static size_t
write_fencings(unsigned char *buf)
{
	static struct fencings fencings;

	memset(&fencings, 0, sizeof(fencings));
	(void)fencings_add(&fencings, &sample_fencings[0]);
	(void)fencings_add(&fencings, &sample_fencings[1]);
	return FILES_PUT(buf, SAMPLE_MAX, NULL, STORED_FENCINGS, &fencings);
}

static size_t
repeat_fencings(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct fencings fencings;

	return FILES_GET(bytes, n, NULL, STORED_FENCINGS, &fencings)
		   ? FILES_PUT(
			 buf, SAMPLE_MAX, NULL, STORED_FENCINGS, &fencings)
		   : 0;
}

/* With the fields of 0.6.0. */
static size_t
write_service_report(unsigned char *buf)
{
	static struct report report;
	struct wire_packet packet;

	if (wire_open(buf, write_access_report(buf), &packet) != WIRE_GOOD ||
	    !MESSAGE_GET(&packet, PACKET_REPORT, &report))
		return 0;
	report.access.regions = 77;
	report.acknowledged.bytes = 0x3000148;
	report.held = 4;
	report.lost = (struct lost_wal){ { 0x3000000 }, { 0x3000100 }, true };
	report.ran_alone = true;
	report.service =
	    (struct service_state){ 15400, { 5, 6 }, 1, 30, 2, 1, true };
	report.obstacles =
	    (struct promotion_obstacles){ "session 7 (shop, report, local)",
		    "its replay is paused", "waiting for n3" };
	report.defect = (struct defect){ DEFECT_TLS, "server.key is missing" };
	strcpy(report.fullest, "/wal");
	report.survey.has_kept_copy = true;
	report.survey.conf_mark = 4711;
	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, &report);
}

/* Since 0.7.0. */
static size_t
write_limits_report(unsigned char *buf)
{
	struct report *report = sample_larger_report();

	report->defect = (struct defect){ DEFECT_LIMITS, "n2 has only 256" };
	report->limits.locks_followed = 512;
	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, report);
}

static size_t
write_awaiting_link(unsigned char *buf)
{
	const struct link_message message = { .sender = 3,
		.nnodes = 2,
		.nodes = { 3, 4 },
		.heartbeats = { { .epoch = 77,
		    .awaited = 2,
		    .sizes.is_reported = true } } };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_LINKS, key);
	return MESSAGE_SIGN(
	    buf, LINK_MESSAGE_BYTES_MAX, key, PACKET_LINK, &message);
}

/* Since 0.7.0. The file db.fallback is the beginning of this one. */
static const struct untried sample_untried = {
	.notice = { "wal_buffers", 1700000000, "wal_buffers, work_mem", true },
	.nfailures = 1,
	.n = 2,
	.changes = { { "wal_buffers", "9GB", "16MB", true, false, false, true,
			 false, 77, 4711 },
	    { "work_mem", "1GB", "", false, true, true, false, true, 78,
		4712 } },
};

static size_t
put_untried(const struct untried *list, unsigned char *buf)
{
	return FILES_PUT(buf, SAMPLE_MAX, NULL, STORED_UNTRIED, list);
}

static size_t
write_untried(unsigned char *buf)
{
	return put_untried(&sample_untried, buf);
}

static size_t
repeat_untried(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct untried list;

	(void)FILES_GET(bytes, n, NULL, STORED_UNTRIED, &list);
	return put_untried(&list, buf);
}

static size_t
write_fallback_report(unsigned char *buf)
{
	const struct report report = { .name = "n2",
		.has_more = true,
		.fallback = sample_untried.notice };

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, &report);
}

static size_t
write_replay_report(unsigned char *buf)
{
	const struct report report = {
		.name = "n2", .has_more = true, .replayed = { 0x5001EA0 }
	};

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, &report);
}

static size_t
write_ending(unsigned char *buf)
{
	const struct ending ending = { ENDING_CUT_OFF, 7 };

	return FILES_PUT(buf, SAMPLE_MAX, NULL, STORED_ENDING, &ending);
}

static size_t
repeat_ending(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct ending ending;

	return FILES_GET(bytes, n, NULL, STORED_ENDING, &ending)
		   ? FILES_PUT(buf, SAMPLE_MAX, NULL, STORED_ENDING, &ending)
		   : 0;
}

static size_t
write_ending_report(unsigned char *buf)
{
	const struct report report = {
		.name = "n2", .has_more = true, .ending = ENDING_RESET
	};

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, &report);
}

static const struct symptoms sample_symptoms = {
	.login = { LOGIN_REFUSED, "too many clients" },
	.commit_ms = 1500,
	.note = { "it waits for a dump", 4096, 2 },
	.log_subject = LOG_SUBJECT_STREAM,
	.log_line = "FATAL: no route",
};

static size_t
write_note(unsigned char *buf)
{
	return FILES_PUT(buf, MONITOR_NOTE_BYTES_MAX, NULL, STORED_NOTE,
	    &sample_symptoms.note);
}

static size_t
repeat_note(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct monitor_note note;

	(void)FILES_GET(bytes, n, NULL, STORED_NOTE, &note);
	return FILES_PUT(buf, MONITOR_NOTE_BYTES_MAX, NULL, STORED_NOTE, &note);
}

static size_t
write_symptoms_report(unsigned char *buf)
{
	const struct report report = {
		.name = "n2", .has_more = true, .symptoms = sample_symptoms
	};

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, &report);
}

static size_t
put_param(const char *zones, unsigned char *buf)
{
	return conf_text_assignment("zones", zones, (char *)buf)
		   ? strlen((char *)buf)
		   : 0;
}

/* A line of db.params. */
static size_t
write_param(unsigned char *buf)
{
	return put_param("az1@north az2@south", buf);
}

static size_t
repeat_param(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct conf_setting zones = { .name = "zones" };

	conf_file_parse(sample_text(bytes, n), &zones, 1);
	return put_param(zones.value, buf);
}

/* With the fields of 0.8.0 and 0.9.0. */
static size_t
write_tls_report(unsigned char *buf)
{
	const struct report report = { .name = "n2",
		.has_more = true,
		.trouble = { 2, true, 1, true, 5, 900, 400 },
		.examines_files = true,
		.wanted_source = 3,
		.rebuild_error = { 1, "the disk is full" },
		.wal_test = { true, 7, 7, WAL_TEST_STEP_OVER, 5 },
		.is_requested = true,
		.survey.wal_files = 40,
		.has_saved_rows = true,
		.tls = { .validity = 1, .days_left = 20, .plain_line = 93 } };

	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_REPORT, &report);
}

static size_t
write_detailed_promotion(unsigned char *buf)
{
	struct promotion_entry entry = sample_promotions[1];

	entry.details = (struct promotion_details){ HISTORY_WITHIN_LAG,
		{ 8192, 1500 }, { "n3", 1 } };
	return MESSAGE_PUT(buf, SAMPLE_MAX, "db", PACKET_PROMOTION, &entry);
}

static size_t
write_entitled_peer_message(unsigned char *buf)
{
	const struct peer_message message = { .sender = 1,
		.epoch = 77,
		.way = PEER_MESSAGE_DIRECT,
		.installation = 10,
		.is_entitled = true,
		.knows_declaration = true,
		.uses_switch = true };
	uint8_t key[SHA256_BYTES];

	secret_derive("secret", 6, SECRET_FOR_VOTES, key);
	return MESSAGE_SIGN(buf, SAMPLE_MAX, key, PACKET_VOTE, &message);
}

static const struct sample samples[] = {
	{ "greeting.packet", write_greeting, repeat_packet },
	{ "promise.packet", write_promise, repeat_packet },
	{ "installed.packet", write_installed, repeat_packet },
	{ "update.packet", write_update, repeat_packet },
	{ "stored.packet", write_stored, repeat_packet },
	{ "report.packet", write_report, repeat_packet },
	{ "refuse.packet", write_refuse, repeat_packet },
	{ "over.packet", write_over, repeat_packet },
	{ "promotion.packet", write_promotion, repeat_packet },
	{ "wish.packet", write_switchover, repeat_packet },
	{ "beat.packet", write_beat, repeat_packet },
	{ "fence.packet", write_fence, repeat_packet },
	{ "fencing.packet", write_fencing, repeat_packet },
	{ "claim.packet", write_claim, repeat_packet },
	{ "witness.packet", write_peer_message, repeat_peer_message },
	{ "db.record", write_record, repeat_record },
	{ "db.history", write_history, repeat_history },
	{ "db.told", write_told, repeat_told },
	{ "fencings", write_fencings, repeat_fencings },
	{ "elected.packet", write_elected, repeat_packet },
	{ "larger-report.packet", write_larger_report, repeat_packet },
	{ "reasoned-wish.packet", write_reasoned_switchover, repeat_packet },
	{ "task.packet", write_task, repeat_packet },
	{ "peer.packet", write_peer, repeat_packet },
	{ "link.packet", write_link, repeat_link },
	{ "elected.record", write_elected_record, repeat_record },
	{ "numbered-link.packet", write_numbered_link, repeat_link },
	{ "access-report.packet", write_access_report, repeat_packet },
	{ "returning-beat.packet", write_returning_beat, repeat_packet },
	{ "close.packet", write_close, repeat_packet },
	{ "settings.packet", write_settings, repeat_packet },
	{ "settings-request.packet", write_settings_request, repeat_packet },
	{ "collect.packet", write_collect, repeat_packet },
	{ "want.packet", write_want, repeat_packet },
	{ "piece.packet", write_piece, repeat_packet },
	{ "failed.packet", write_failed, repeat_packet },
	{ "mute.packet", write_mute, repeat_packet },
	{ "here.packet", write_here, repeat_packet },
	{ "local-access", write_access, repeat_access },
	{ "region.record", write_region_record, repeat_record },
	{ "paused.record", write_paused_record, repeat_record },
	{ "region.notice", write_notice, repeat_notice },
	{ "db.last-run", write_last_run, repeat_last_run },
	{ "built.state", write_built_state, repeat_state },
	{ "write-stop.conf", write_stop_line, repeat_stop_line },
	{ "loss.cause", write_loss, repeat_loss },
	{ "signed-region.notice", write_signed_notice, repeat_signed_notice },
	{ "narrow-link.packet", write_narrow_link, repeat_link },
	{ "path-probe.packet", write_path_probe, repeat_path_probe },
	{ "service-report.packet", write_service_report, repeat_packet },
	{ "awaiting-link.packet", write_awaiting_link, repeat_link },
	{ "region-close.packet", write_region_close, repeat_packet },
	{ "region-access", write_region_access, repeat_access },
	{ "settings-piece.packet", write_settings_piece, repeat_packet },
	{ "command.packet", write_command, repeat_command },
	{ "db.watermark", write_watermark, repeat_watermark },
	{ "tablespaces.last-run", write_tablespaces, repeat_last_run },
	{ "held.state", write_held_state, repeat_state },
	{ "set.change", write_set_change, repeat_change },
	{ "hba.change", write_hba_change, repeat_change },
	{ "upgrade.phases", write_phases, repeat_phases },
	{ "request.envelope", write_request_envelope, repeat_request_envelope },
	{ "reply.envelope", write_reply_envelope, repeat_reply_envelope },
	{ "pooler.packet", write_pooler_message, repeat_pooler_message },
	{ "limits-report.packet", write_limits_report, repeat_packet },
	{ "connections-192.0.2.1", write_connections, repeat_connections },
	{ "connections.packet", write_connections_piece,
	    repeat_connections_piece },
	{ "db.untried", write_untried, repeat_untried },
	{ "fallback-report.packet", write_fallback_report, repeat_packet },
	{ "db.params", write_param, repeat_param },
	{ "deferred.state", write_deferred_state, repeat_state },
	{ "repair.state", write_repair_state, repeat_state },
	{ "replay-report.packet", write_replay_report, repeat_packet },
	{ "roster", write_roster, repeat_roster },
	{ "introduction.packet", write_introduction, repeat_introduction },
	{ "identified-link.packet", write_identified_link, repeat_link },
	{ "identified-witness.packet", write_identified_peer_message,
	    repeat_peer_message },
	{ "identified.watermark", write_identified_watermark,
	    repeat_watermark },
	{ "db.ending", write_ending, repeat_ending },
	{ "ending-report.packet", write_ending_report, repeat_packet },
	{ "db.monitor-note", write_note, repeat_note },
	{ "symptoms-report.packet", write_symptoms_report, repeat_packet },
	{ "backup-config.property", write_backup_config, repeat_backup_config },
	{ "backup-result.property", write_backup_result, repeat_backup_result },
	{ "default.change", write_default_change, repeat_default_change },
	{ "lock.envelope", write_lock_envelope, repeat_lock_envelope },
	{ "failing-result.property", write_failing_result,
	    repeat_backup_result },
	{ "backup-options.property", write_backup_options,
	    repeat_backup_options },
	{ "unproven-options.property", write_unproven_options,
	    repeat_backup_options },
	{ "backup-proving.property", write_backup_proving,
	    repeat_backup_proving },
	{ "tls-report.packet", write_tls_report, repeat_packet },
	{ "detailed-promotion.packet", write_detailed_promotion,
	    repeat_packet },
	{ "entitled-witness.packet", write_entitled_peer_message,
	    repeat_peer_message },
};

#define SAMPLES_COUNT (sizeof(samples) / sizeof(samples[0]))

/* What an agent says, which the keeper keeps in /run as it is. */
static const struct request_registration sample_registration = {
	.node = "n1",
	.datadir = "/var/lib/opengauss/db",
	.gausshome = "/opt/openGauss",
	.port = 15400,
	.watchdog = "/dev/watchdog",
	.zone = "az1",
	.zone_number = 1,
	.city_number = 2,
	.cascaded = true,
	.full = true,
	.ndatabases = 3,
	.revive_s = 10,
	.double_primary_s = 11,
	.gateway_s = 12,
	.sick = "the disk is full",
	.wants_build = true,
	.metadatabase = "host=10.0.0.9 dbname=history",
	.sync_least = 1,
	.nsync_targets = 1,
	.sync_targets = { { 1, 2, 1, 1 } },
};

/* With what an agent says since 0.5.0. */
static const struct request_registration sample_region_registration = {
	.node = "n1",
	.datadir = "/var/lib/opengauss/db",
	.regions = "north=10.0.1.11,10.0.1.12 south=10.0.2.11,10.0.2.12",
	.gausshome = "/opt/openGauss",
	.replication_access = "nodes 10.0.9.0/24",
	.max_lag_bytes = 1048576,
	.preferences = 2,
	.read_only_at = 95,
	.disk_warning = 80,
	.local_access = LOCAL_ACCESS_OWNER,
	.wal_limit = 50,
};

static const struct saved_state_file sample_memory = { .fd = -1,
	.helper = 4711,
	.helper_begun = 123456789012ull,
	.memory = { .slow = 3,
	    .last_role = ROLE_PRIMARY,
	    .rebuilding = true,
	    .builds = 2,
	    .score_withdrawn = true,
	    .keeper_late = true,
	    .hangs = 4,
	    .misplaced = 6,
	    .restarts = 7,
	    .restarts_begun_s = 31536000,
	    .zone = "az1",
	    .zone_read_s = 5 } };

/* Since 0.6.0, these two are stored in /run as they are. */
static const struct defect_file sample_defects = { .worst = { DEFECT_FAILED,
						       "the port is in use" },
	.trial = { DEFECT_START, "line 7 is invalid" },
	.stamp = 77,
	.repeat_s = 600 };

static const struct lease_handover sample_handover = {
	.wait_ms = 6000, .ends = { 123456 }, .late_ms = 200
};

#endif
