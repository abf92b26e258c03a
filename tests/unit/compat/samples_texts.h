/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * samples_texts.h - samples of the messages and files that are text. Since
 * 0.5.0.
 */
#ifndef TESTS_SAMPLES_TEXTS_H
#define TESTS_SAMPLES_TEXTS_H

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "agents/opengauss/saved_state.h"
#include "cli/admin/pooler.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/envelope.h"
#include "cli/remote/remote_commands.h"
#include "cli/settings/change.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/restore_files.h"
#include "gauss/settings/conf_change.h"
#include "gauss/upgrade.h"
#include "keeper/core/promotion/loss_limit.h"
#include "keeper/services/group/region_notice.h"
#include "keeper/services/store/store.h"
#include "lib/why.h"
#include "protocol/backup_state.h"
#include "protocol/messages.h"

/* Returns a NUL-terminated copy, which the next call overwrites. */
static char *
sample_text(const unsigned char *bytes, size_t n)
{
	static char text[STORE_BYTES_MAX + 1];

	memcpy(text, bytes, n);
	text[n] = '\0';
	return text;
}

static size_t
put_notice(const struct region_notice *notice, unsigned char *buf)
{
	region_notice_put(notice, (char *)buf);
	return strlen((char *)buf);
}

static size_t
write_notice(unsigned char *buf)
{
	const struct region_notice notice = { .name = "north",
		.region = { .stance = REGION_FOLLOWS,
		    .turn = 3,
		    .offer_term = 200041,
		    .offer_lsn = { 0x3000148 } },
		.is_leaving = true,
		.is_paused = true,
		.is_ready = true,
		.nnodes = 3,
		.nstreaming = 2,
		.head = "n2",
		.head_host = "10.0.1.12",
		.head_streams = true,
		.position = { .term = 200041, .lsn = { 0x3000200 } },
		.nnames = 2,
		.names = { region_notice_hash("dn_6001"),
		    region_notice_hash("DN_6002") } };

	return put_notice(&notice, buf);
}

static size_t
repeat_notice(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct region_notice notice;

	return region_notice_get(sample_text(bytes, n), &notice)
		   ? put_notice(&notice, buf)
		   : 0;
}

/* Since 0.6.0: format 2, as it is posted on 10.0.1.12:15401. */
static size_t
put_signed_notice(const struct region_notice *notice, unsigned char *buf)
{
	uint8_t key[SHA256_BYTES];

	region_notice_put(notice, (char *)buf);
	return region_signature_key("0123456789abcdef", 16, key) &&
		       region_signature_add(
			   (char *)buf, key, "10.0.1.12", 15401)
		   ? strlen((char *)buf)
		   : 0;
}

static size_t
write_signed_notice(unsigned char *buf)
{
	struct region_notice notice;

	if (write_notice(buf) == 0 || !region_notice_get((char *)buf, &notice))
		return 0;
	notice.has_format_2 = notice.all_verify = true;
	notice.filter = ACCESS_PROOF_FULL;
	notice.answers = (struct region_answers){ 2, { 77, INT64_MAX } };
	return put_signed_notice(&notice, buf);
}

static size_t
repeat_signed_notice(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct region_notice notice;

	return region_notice_get(sample_text(bytes, n), &notice)
		   ? put_signed_notice(&notice, buf)
		   : 0;
}

static size_t
put_last_run(const struct last_run *last, unsigned char *buf)
{
	static char text[LAST_RUN_TEXT_MAX];
	int n = last_run_format(last, text);

	if (n < 0 || n > STORE_BYTES_MAX)
		return 0;
	memcpy(buf, text, (size_t)n);
	return (size_t)n;
}

static size_t
write_last_run(unsigned char *buf)
{
	static const struct last_run last = { .datadir =
						  "/var/lib/opengauss/db",
		.directory = "/data/open gauss/db",
		.uid = 1001,
		.gid = 1002,
		.version = "9.2",
		.wal = "/wal/db",
		.file_system = { .mount = "/data",
		    .id = 0xabc,
		    .device = 0x803 },
		.restores_hba = true };

	return put_last_run(&last, buf);
}

static size_t
repeat_last_run(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct last_run last;

	return last_run_parse(sample_text(bytes, n), &last)
		   ? put_last_run(&last, buf)
		   : 0;
}

static size_t
write_loss(unsigned char *buf)
{
	const struct loss loss = { .bytes = 8192, .unreported_ms = 1500 };

	history_write_loss(&loss, (char *)buf);
	return strlen((char *)buf);
}

static size_t
repeat_loss(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct loss loss;

	if (!history_read_loss(sample_text(bytes, n), &loss))
		return 0;
	history_write_loss(&loss, (char *)buf);
	return strlen((char *)buf);
}

static size_t
write_built_state(unsigned char *buf)
{
	const struct saved_state_file file = { .fd = -1,
		.memory = { .builds = 1, .built_s = 600, .built_term = 41 } };

	return (size_t)saved_state_format(&file, (char *)buf, STORE_BYTES_MAX);
}

static size_t
repeat_state(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct saved_state_file file = { .fd = -1 };

	saved_state_parse(sample_text(bytes, n), &file);
	return (size_t)saved_state_format(&file, (char *)buf, STORE_BYTES_MAX);
}

/* The line of postgresql.conf during a switchover. */
static size_t
write_stop_line(unsigned char *buf)
{
	return (size_t)sprintf(
	    (char *)buf, WRITE_STOP_SETTING " = '" WRITE_STOP_ON "'\n");
}

static size_t
repeat_stop_line(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	return conf_write_stop_is_marked(sample_text(bytes, n))
		   ? write_stop_line(buf)
		   : 0;
}

/* Since 0.7.0: the envelopes of a command for another node, and of a reply. */
static size_t
put_request(const struct pooler_request *request, unsigned char *buf)
{
	return envelope_format_request(
		   &pooler_guard_command, request, (char *)buf, STORE_BYTES_MAX)
		   ? strlen((char *)buf)
		   : 0;
}

static size_t
write_request_envelope(unsigned char *buf)
{
	static const struct pooler_name second = { NULL, "service=second" };
	static const struct pooler_name first = { &second,
		"host=10.0.0.50 port=6432 user=gaussha" };

	return put_request(
	    &(struct pooler_request){ "1700000000-4711", "db", &first }, buf);
}

static size_t
repeat_request_envelope(
    const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct envelope request;
	struct why why;

	return envelope_parse_request(sample_text(bytes, n),
		   pooler_guard_command.arguments, &request, &why) &&
		       strcmp(request.command, pooler_guard_command.name) == 0
		   ? put_request(request.body, buf)
		   : 0;
}

static size_t
put_reply(const struct envelope *reply, unsigned char *buf)
{
	struct json json = envelope_begin_reply((char *)buf, STORE_BYTES_MAX);

	envelope_add_members(&json, tolerate_node_command.data, reply->body);
	envelope_end_reply(&json, reply->result, reply->reason);
	return json.out.n;
}

static size_t
write_reply_envelope(unsigned char *buf)
{
	return put_reply(&(struct envelope){ .result = ENVELOPE_FAILED,
			     .reason = "the disk is full",
			     .body = &(struct tolerate_state){ 30, 2, 2 } },
	    buf);
}

static size_t
repeat_reply_envelope(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct envelope reply;
	struct why why;

	return envelope_parse_reply(sample_text(bytes, n),
		   tolerate_node_command.data, &reply, &why)
		   ? put_reply(&reply, buf)
		   : 0;
}

/* Since 0.7.0: the message to the guards of a pooler. */
static size_t
write_pooler_message(unsigned char *buf)
{
	return MESSAGE_PUT(
	    buf, STORE_BYTES_MAX, NULL, PACKET_POOLERS, &(uint32_t){ 2 });
}

/* In a data directory: gaussha.restored. */
static const struct restore_mark sample_restore_mark = {
	.time_s = 1700000000, .term = 41, .origin = "n1:/backup/monday full"
};

/* The rest is since 0.6.0. */

static size_t
write_tablespaces(unsigned char *buf)
{
	static struct last_run last;

	if (!last_run_parse(sample_text(buf, write_last_run(buf)), &last))
		return 0;
	strcpy(last.tablespaces, "/fast/one\t/slow/old sales");
	return put_last_run(&last, buf);
}

static size_t
write_held_state(unsigned char *buf)
{
	const struct saved_state_file file = { .fd = -1,
		.memory = { .held = 4, .built_data = 77 } };

	return (size_t)saved_state_format(&file, (char *)buf, STORE_BYTES_MAX);
}

static size_t
write_repair_state(unsigned char *buf)
{
	const struct saved_state_file file = { .fd = -1,
		.memory = { .repair = REPAIR_REFUSED,
		    .repair_s = 600,
		    .crashed_s = 590,
		    .copied_kb = 4096,
		    .built_leader = 77,
		    .is_damaged = true,
		    .is_ordered = true,
		    .repair_error = "no copy can be kept" } };

	return (size_t)saved_state_format(&file, (char *)buf, STORE_BYTES_MAX);
}

static size_t
write_deferred_state(unsigned char *buf)
{
	const struct saved_state_file file = { .fd = -1,
		.memory.start_deferred = true };

	return (size_t)saved_state_format(&file, (char *)buf, STORE_BYTES_MAX);
}

/* A queued change, as the value of its node attribute. */
static size_t
put_change(const struct change *change, unsigned char *buf)
{
	static char text[CHANGE_TEXT_MAX];

	return change_format(change, text)
		   ? (size_t)snprintf(
			 (char *)buf, STORE_BYTES_MAX, "%.1000s", text)
		   : 0;
}

static size_t
write_set_change(unsigned char *buf)
{
	static const struct change change = { .kind = CHANGE_SET,
		.n = 2,
		.items = {
		    { .name = "work_mem", .value = "64MB", .previous = 77 },
		    { .name = "archive_command",
			.value = "cp \"%p\" '/wal/%f' && sync; true" } } };

	return put_change(&change, buf);
}

static size_t
write_hba_change(unsigned char *buf)
{
	static const struct change change = { .kind = CHANGE_ADD,
		.n = 1,
		.items = { { .value = "host all shop 10.0.9.0/24 sha256",
		    .previous = 77,
		    .position = 78 } } };

	return put_change(&change, buf);
}

static size_t
repeat_change(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct change change;
	struct why why;

	return change_parse(sample_text(bytes, n), &change, &why)
		   ? put_change(&change, buf)
		   : 0;
}

/* The resource's parameter "upgrade" in each phase, one to a line. */
static size_t
put_phase(struct upgrade_state state, unsigned char *buf)
{
	char text[UPGRADE_STATE_MAX];

	upgrade_state_format(state, text);
	return (size_t)sprintf((char *)buf, "%s\n", text);
}

static size_t
write_phases(unsigned char *buf)
{
	struct upgrade_state state = { 92862, 92974, UPGRADE_PREPARING };
	size_t n = 0;

	for (; state.phase <= UPGRADE_REPAIRING; state.phase++)
		n += put_phase(state, buf + n);
	return n;
}

static size_t
repeat_phases(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	char *rest = sample_text(bytes, n);
	size_t size = 0;

	while (rest != NULL && *rest != '\0')
		size += put_phase(
		    upgrade_state_parse(strsep(&rest, "\n")), buf + size);
	return size;
}

/* Since 0.7.0: the cluster properties of gaussha backup. */
static size_t
write_backup_config(unsigned char *buf)
{
	static const struct backup_config config = { .directory = "/mnt/shop",
		.instance = "db",
		.keep = 7,
		.minute = 150,
		.since_s = 1767225600 };

	backup_config_format(&config, (char *)buf);
	return strlen((char *)buf);
}

static size_t
repeat_backup_config(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct backup_config config;

	if (!backup_config_parse(sample_text(bytes, n), &config))
		return 0;
	backup_config_format(&config, (char *)buf);
	return strlen((char *)buf);
}

static size_t
write_backup_result(unsigned char *buf)
{
	static const struct backup_result result = { .good_s = 1767232800,
		.took_s = 95,
		.event = BACKUP_EVENT_RESTORE,
		.begun_s = 1767319200,
		.ended_s = 1767319260,
		.node = "n2",
		.failure = "gs_probackup: good=1 is no word here" };

	backup_result_format(&result, (char *)buf);
	return strlen((char *)buf);
}

static size_t
repeat_backup_result(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct backup_result result;

	backup_result_parse(sample_text(bytes, n), &result);
	backup_result_format(&result, (char *)buf);
	return strlen((char *)buf);
}

/* Since 0.8.0: the result's word "failing", and a new value of "then". */
static size_t
write_failing_result(unsigned char *buf)
{
	static const struct backup_result result = { .good_s = 1767232800,
		.took_s = 95,
		.event = BACKUP_EVENT_TABLESPACE,
		.begun_s = 1767319200,
		.ended_s = 1767319260,
		.node = "n2",
		.failure = "the storage is full",
		.failing_s = 1767315600 };

	backup_result_format(&result, (char *)buf);
	return strlen((char *)buf);
}

/* Since 0.8.0: the properties of the options and of the proofs. */
static size_t
write_backup_options(unsigned char *buf)
{
	static const struct backup_options options = {
		.proof_directory = "/scratch", .full_days = 7, .archive_s = 60
	};

	backup_options_format(&options, (char *)buf);
	return strlen((char *)buf);
}

static size_t
write_unproven_options(unsigned char *buf)
{
	backup_options_format(
	    &(struct backup_options){ .skips_proofs = true }, (char *)buf);
	return strlen((char *)buf);
}

static size_t
repeat_backup_options(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct backup_options options;

	backup_options_parse(sample_text(bytes, n), &options);
	backup_options_format(&options, (char *)buf);
	return strlen((char *)buf);
}

static size_t
write_backup_proving(unsigned char *buf)
{
	static const struct backup_proving proving = { .proven_s = 1767146400,
		.waits_s = 1767232895,
		.has_failed = true,
		.lacks_room = true,
		.begun_s = 1767233000,
		.ended_s = 1767233060,
		.failing_s = 1767232960,
		.node = "n2",
		.cramped = "(1)(3)",
		.good_s = 1767232800,
		.place = 4711,
		.failure = "full=0 is no word here" };

	backup_proving_format(&proving, (char *)buf);
	return strlen((char *)buf);
}

static size_t
repeat_backup_proving(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct backup_proving proving;

	backup_proving_parse(sample_text(bytes, n), &proving);
	backup_proving_format(&proving, (char *)buf);
	return strlen((char *)buf);
}

/* Since 0.7.0: a queued setting that goes back to its default. */
static size_t
write_default_change(unsigned char *buf)
{
	return (size_t)sprintf(
	    (char *)buf, "set 0000004d 00000001 work_mem=64MB;");
}

static size_t
repeat_default_change(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	static struct change change;
	struct why why;

	if (!change_parse(sample_text(bytes, n), &change, &why) ||
	    !change.items[0].is_default)
		return 0;
	change.items[0].position = 0;
	return put_change(&change, buf);
}

/* Since 0.7.0: the reply of a node on which a command holds the lock. */
static size_t
write_lock_envelope(unsigned char *buf)
{
	return (size_t)sprintf((char *)buf,
	    "{\"data\":{\"state\":2,\"pid\":4711,\"since_s\":1700000000,\"command\":\"adopt --undo\"},\"result\":\"done\",\"reason\":\"\"}");
}

static size_t
repeat_lock_envelope(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct json json = envelope_begin_reply((char *)buf, STORE_BYTES_MAX);
	static struct envelope reply;
	struct why why;

	if (!envelope_parse_reply(
		sample_text(bytes, n), cluster_lock_command.data, &reply, &why))
		return 0;
	envelope_add_members(&json, cluster_lock_command.data, reply.body);
	envelope_end_reply(&json, reply.result, reply.reason);
	return json.out.n;
}

#endif
