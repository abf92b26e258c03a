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
#include "gauss/files/conf_change.h"
#include "gauss/files/last_run.h"
#include "gauss/files/restore_files.h"
#include "keeper/promotion/loss_limit.h"
#include "keeper/record/store.h"
#include "keeper/region/region_notice.h"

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

	loss_cause_write(&loss, (char *)buf);
	return strlen((char *)buf);
}

static size_t
repeat_loss(const unsigned char *bytes, size_t n, unsigned char *buf)
{
	struct loss loss;

	if (!loss_cause_read(sample_text(bytes, n), &loss))
		return 0;
	loss_cause_write(&loss, (char *)buf);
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

/* In a data directory: gaussha.restored. */
static const struct restore_mark sample_restore_mark = {
	.time_s = 1700000000, .term = 41, .origin = "n1:/backup/monday full"
};

#endif
