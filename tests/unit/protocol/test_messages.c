/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/database/database_send.h"

#include <string.h>

#include "gauss/settings/primary_settings.h"
#include "keeper/features/access/settings_exchange.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "protocol/request.h"
#include "tests/unit/check.h"

static unsigned char buf[MESSAGE_BYTES_MAX];

/* The largest record that there can be. */
static struct record
large_record(void)
{
	struct record record;

	memset(&record, 0, sizeof(record));
	record.view = 7;
	record.seq = 8;
	record.term = 9;
	record.paused = true;
	record.marks = 3;
	record.primary = (struct member){ 1, { 101 } };
	record.nmembers = PARTITION_NODES_MAX;
	for (unsigned i = 0; i < PARTITION_NODES_MAX; i++)
		record.members[i] = i + 1;
	record.nrules = RECORD_RULES_MAX;
	for (unsigned r = 0; r < RECORD_RULES_MAX; r++) {
		struct rule *rule = &record.rules[r];

		rule->owner = (struct member){ 100 + r, { 1000 + r } };
		rule->ngroups = RULE_GROUPS_MAX;
		for (unsigned g = 0; g < RULE_GROUPS_MAX; g++) {
			rule->groups[g].k = g + 1;
			for (uint32_t m = 1; m <= RULE_MEMBERS_MAX; m++)
				rule_group_add(&rule->groups[g],
				    (struct member){ m, { m * 10 } });
		}
	}
	return record;
}

static struct message
sample(enum message_kind kind)
{
	struct message message;

	memset(&message, 0, sizeof(message));
	message.kind = kind;

	message.ring = (struct ring){ 1, 1234567890123 };
	message.attempt = 3;
	message.view = 4;
	message.seq = 6;
	message.greeting = (struct greeting){ .promise = 77, .counts = true };
	if (kind == MESSAGE_PROMISE || kind == MESSAGE_UPDATE)
		message.record = large_record();
	return message;
}

static bool
same_message(const struct message *a, const struct message *b)
{
	return IS_EQ(a->kind, b->kind) && ring_equal(a->ring, b->ring) &&
	       IS_EQ(a->attempt, b->attempt) && IS_EQ(a->view, b->view) &&
	       IS_EQ(a->seq, b->seq) &&
	       IS_EQ(a->greeting.promise, b->greeting.promise) &&
	       IS_EQ(a->greeting.counts, b->greeting.counts) &&
	       IS_EQ(a->greeting.blank, b->greeting.blank) &&
	       IS_EQ(a->greeting.view, b->greeting.view) &&
	       IS_EQ(a->greeting.seq, b->greeting.seq) &&
	       electors_equal(&a->greeting.electors, &b->greeting.electors) &&
	       record_equal(&a->record, &b->record);
}

static bool
has_electors(enum message_kind kind)
{
	return IS_EQ(kind, MESSAGE_GREETING) || IS_EQ(kind, MESSAGE_PROMISE) ||
	       IS_EQ(kind, MESSAGE_UPDATE);
}

static void
name_electors(struct message *message)
{
	const struct electors electors = { 3, false, { 1, 2, 16 } };

	if (message->kind == MESSAGE_GREETING) {
		message->greeting.electors = electors;
		message->greeting.view = 12;
		message->greeting.seq = 3;
	} else if (has_electors(message->kind)) {
		message->record.electors = electors;
	}
}

static void
every_message_of_a_view_arrives_as_it_was_sent(void)
{
	static const enum message_kind kinds[] = { MESSAGE_GREETING,
		MESSAGE_PROMISE, MESSAGE_INSTALLED, MESSAGE_UPDATE,
		MESSAGE_STORED };

	for (size_t i = 0; i < 2 * sizeof(kinds) / sizeof(kinds[0]); i++) {
		struct message sent = sample(kinds[i / 2]), got;
		struct wire_packet packet;
		size_t n;

		if (i % 2 == 1)
			name_electors(&sent);
		n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_VIEW, &sent);
		CHECK(IS_GT(n, 0) &&
		      IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
		/* Who knows no electors must not take part. */
		CHECK_EQ(packet.kind > MESSAGE_STORED,
		    i % 2 == 1 && has_electors(sent.kind));
		CHECK(MESSAGE_GET(&packet, PACKET_VIEW, &got));
		CHECK(same_message(&sent, &got));
	}
}

static void
a_report_arrives_as_it_was_sent(void)
{
	struct report sent, got;
	struct wire_packet packet;
	size_t n;

	memset(&sent, 0, sizeof(sent));

	sent.counter = 99;
	strcpy(sent.name, "n2");
	strcpy(sent.application_name, "dn_2");
	strcpy(sent.zone, "east");
	sent.location = (struct location){ 3, 2 };
	strcpy(sent.version, "0.1.0");
	strcpy(sent.upstream, "10.0.0.1");
	strcpy(sent.ha_host, "10.0.0.2");
	sent.ha_port = 65535;
	sent.has_database = sent.running = sent.answered = true;
	sent.incarnation.id = UINT64_MAX;
	sent.role = ROLE_PRIMARY;
	sent.db_state = DB_STATE_COREDUMP;
	sent.detail = DETAIL_DCF_LOG_LOSS;
	sent.term = 12;
	sent.lsn.bytes = 0x3000148;
	sent.reviving = 255;
	sent.yields = 7;
	sent.sick = sent.relearning = true;
	sent.reach = (struct reach){ 3, 2 };
	sent.leased = true;
	sent.watchdog = WATCHDOG_ARMED;
	sent.receiving = sent.replayed_all = sent.cascaded = true;
	sent.wants_build = true;
	sent.building = sent.refusing = sent.has_grant = true;
	sent.percent = -1;
	sent.heeded = (struct report_heeded){ 17, 3 };
	sent.has_more = true;
	sent.preferences = PREFERENCE_NEVER_SYNC | PREFERENCE_NEVER_PROMOTED |
			   PREFERENCE_PROMOTED_LAST;
	sent.task = REQUEST_TASK_REBUILD;
	sent.is_inconsistent = true;
	sent.began = INT64_MAX;
	sent.survey = (struct survey){ .replay_ms = 60000,
		.delay_ms = 3600000,
		.is_made = true,
		.is_read_only = true,
		.lowers_locks = true,
		.used_percent = 100,
		.pending = "max_connections",
		.fingerprint = { .hba = 7,
		    .settings = { 1, 2, 3 },
		    .nofile = UINT32_MAX,
		    .memory_mb = 65536,
		    .free_mb = 1 },
		.is_replay_paused = true };
	sent.survey_request = 255;
	sent.obstacles = (struct promotion_obstacles){ "session 7",
		"it replays", "waiting" };
	sent.defect = (struct defect){ DEFECT_TLS, "no key" };
	strcpy(sent.fullest, "/space");
	sent.survey.has_kept_copy = true;
	sent.survey.conf_mark = UINT16_MAX;
	sent.limits.locks_followed = INT32_MAX;
	sent.nsenders = REPORT_SENDERS_MAX;
	for (unsigned i = 0; i < REPORT_SENDERS_MAX; i++) {
		strcpy(sent.senders[i].name, "dn_1");
		strcpy(sent.senders[i].state, "Streaming");
		strcpy(sent.senders[i].sync_state, "Quorum");
		sent.senders[i].flushed.bytes = i;
		sent.senders[i].replayed.bytes = i / 2;
	}
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_REPORT, &sent);
	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	memset(&got, 0, sizeof(got));
	CHECK(MESSAGE_GET(&packet, PACKET_REPORT, &got));
	CHECK(IS_MEM(&sent, &got, sizeof(sent)));
}

static void
a_value_of_a_later_release_reads_as_unknown(void)
{
	struct report sent, got;
	struct wire_packet packet;
	size_t n;

	memset(&sent, 0, sizeof(sent));
	sent.watchdog = WATCHDOG_MISSING + 1;
	sent.role = ROLE_PENDING + 1;
	sent.db_state = DB_STATE_COREDUMP + 1;
	sent.detail = UINT8_MAX;
	sent.term = 12;
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_REPORT, &sent);
	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_REPORT, &got));
	CHECK_EQ(got.watchdog, WATCHDOG_UNKNOWN);
	CHECK_EQ(got.role, ROLE_UNKNOWN);
	CHECK_EQ(got.db_state, DB_STATE_UNKNOWN);
	CHECK_EQ(got.detail, DETAIL_UNKNOWN);
	CHECK_EQ(got.term, 12);
}

static void
a_call_and_a_promotion_arrive_as_they_were_sent(void)
{
	struct message_call call = { 5, 6, 7 }, got_call;
	struct promotion_entry entry = { .term = 4,
		.when_s = 1700000000,
		.from = "n1",
		.to = "n2",
		.cause = "n1 left the cluster",
		.lsn = { 77 },
		.duration_ms = 640 };
	struct promotion_entry got;
	struct wire_packet packet;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_OVER, &call);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK_EQ(message_identify(&packet), PACKET_OVER);
	CHECK(MESSAGE_GET(&packet, PACKET_OVER, &got_call));
	CHECK(IS_EQ(got_call.serial, 5) && IS_EQ(got_call.view, 6) &&
	      IS_EQ(got_call.term, 7));
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_PROMOTION, &entry);
	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(MESSAGE_GET(&packet, PACKET_PROMOTION, &got));
	CHECK(IS_MEM(&got, &entry, sizeof(got)));
}

static void
a_packet_is_not_read_as_another_kind(void)
{
	struct message message = sample(MESSAGE_STORED);
	struct report report;
	struct message_call call;
	struct wire_packet packet;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_VIEW, &message);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(!MESSAGE_GET(&packet, PACKET_REPORT, &report));
	CHECK(!MESSAGE_GET(&packet, PACKET_OVER, &call));
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_REFUSE, &call);
	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(!MESSAGE_GET(&packet, PACKET_VIEW, &message));
}

static void
an_unsound_rule_is_not_let_in(void)
{
	struct message message = sample(MESSAGE_UPDATE);
	struct wire_packet packet;
	size_t n;

	message.record.rules[3].groups[1].k = 0;
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_VIEW, &message);
	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK(!MESSAGE_GET(&packet, PACKET_VIEW, &message));
}

static void
a_task_and_who_wants_another_primary_arrive(void)
{
	/* Static, so that the padding is zero too. */
	static struct switchover_message order_sent = { 2, true, 30000,
		"gaussha switchover, by root from 10.0.0.5" },
					 order_received = { 0 };
	static struct task_message task = { 2, REQUEST_TASK_REBUILD, 3,
		120000 },
				   got_task = { 0 };
	struct wire_packet packet;
	size_t n =
	    MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_SWITCHOVER, &order_sent);

	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_SWITCHOVER, &order_received));
	CHECK(IS_MEM(&order_sent, &order_received, sizeof(order_sent)));
	CHECK(!MESSAGE_GET(&packet, PACKET_TASK, &got_task));
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_TASK, &task);
	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_TASK, &got_task));
	CHECK(IS_MEM(&task, &got_task, sizeof(task)));
}

static void
the_primary_s_settings_arrive(void)
{
	static struct primary_settings settings = { .owner = "omm",
		.version = "9.2" },
				       got;
	struct wire_packet packet;
	size_t n;

	/* The longest that there can be. */
	memset(settings.conf, 'c', sizeof(settings.conf) - 1);
	memset(settings.hba, 'h', sizeof(settings.hba) - 1);
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_SETTINGS, &settings);
	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_SETTINGS, &got));
	CHECK(IS_MEM(&settings, &got, sizeof(settings)));
}

static void
a_piece_of_large_settings_arrives(void)
{
	static struct primary_settings settings = { .owner = "omm",
		.piece = { PIECE_TEXT, 70000, 9000, 900000, UINT32_MAX, "" } },
				       got;
	struct wire_packet packet;
	size_t n;

	memset(settings.piece.text, 't', sizeof(settings.piece.text) - 1);
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_SETTINGS, &settings);
	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_SETTINGS, &got));
	CHECK(IS_MEM(&settings, &got, sizeof(settings)));
}

static void
a_notice_of_silence_is_understood_and_no_other(void)
{
	struct wire_packet packet;
	uint32_t sent = 7, node;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_MUTE, &sent);

	CHECK_EQ(wire_open(buf, n, &packet), WIRE_GOOD);
	CHECK_EQ(message_identify(&packet), PACKET_MUTE);
	CHECK(MESSAGE_GET(&packet, PACKET_MUTE, &node) && IS_EQ(node, 7));
	CHECK(!MESSAGE_GET(&packet, PACKET_HERE, &node));
	packet.in.size--;
	CHECK(!MESSAGE_GET(&packet, PACKET_MUTE, &node));
	packet.kind = 31;
	CHECK_EQ(message_identify(&packet), PACKET_IDS);
}

CHECK_CASES(a_notice_of_silence_is_understood_and_no_other,
    a_piece_of_large_settings_arrives,
    every_message_of_a_view_arrives_as_it_was_sent,
    a_report_arrives_as_it_was_sent,
    a_value_of_a_later_release_reads_as_unknown,
    a_call_and_a_promotion_arrive_as_they_were_sent,
    a_packet_is_not_read_as_another_kind, an_unsound_rule_is_not_let_in,
    a_task_and_who_wants_another_primary_arrive, the_primary_s_settings_arrive)
