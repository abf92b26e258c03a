/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/nodes/identity.h"

#include "protocol/files.h"
#include "protocol/messages.h"
#include "protocol/remote_command.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"
#include "tests/unit/scratch.h"

static struct keeper keeper;
static struct scratch scratch;
static bool has_ended;

static void
note_end(void)
{
	has_ended = true;
}

static bool
write_now(struct store_worker *worker, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes)
{
	(void)worker, (void)tag;
	return store_write(scratch.datadir, file, bytes, nbytes, NULL);
}

/* Returns its installation. */
static uint32_t
start_as(uint32_t self)
{
	const struct partition_group group = { .nnodes = 2,
		.nodes = { 1, self } };

	lone_keeper_init(&keeper, scratch.datadir);
	lone_io.loop_end = note_end;
	lone_io.store_worker_write = write_now;
	has_ended = false;
	identity_start(&keeper);
	identity_on_group(&keeper, self, &group, moment_now());
	return keeper.identity.roster.installation;
}

static void
write_watermark(const char *database, uint32_t cluster)
{
	const struct watermark mark = { .incarnation = 5, .cluster = cluster };
	char file[FILES_NAME_MAX];
	unsigned char buf[256];

	files_name(STORED_WATERMARK, database, file);
	CHECK(store_write(scratch.datadir, file, buf,
	    FILES_PUT(buf, sizeof(buf), database, STORED_WATERMARK, &mark),
	    NULL));
}

static void
a_clone_sets_its_records_aside(void)
{
	uint32_t original;

	scratch = scratch_make();
	scratch_file(&scratch, "db.record", "x");
	scratch_file(&scratch, "pay.record", "x");
	scratch_file(&scratch, "db.history", "x");
	scratch_file(&scratch, "db.last-run", "x");
	write_watermark("db", 7);
	write_watermark("pay", 0);
	original = start_as(2);
	CHECK(IS_EQ(start_as(2), original) && !has_ended);
	CHECK(left_out_save(scratch.datadir, 7, 1, NULL));
	CHECK(IS_EQ(start_as(4), original) && has_ended);
	CHECK(IS_NE(start_as(4), original) && !has_ended);
	CHECK(!keeper.identity.roster.is_inherited);
	CHECK(scratch_has(&scratch, "db.record.former") &&
	      scratch_has(&scratch, "pay.record.former") &&
	      scratch_has(&scratch, "db.history.former") &&
	      scratch_has(&scratch, "db.last-run.former") &&
	      scratch_has(&scratch, "pay.watermark.former") &&
	      scratch_has(&scratch, "db.watermark"));
	CHECK(!left_out_exists(scratch.datadir) &&
	      !scratch_has(&scratch, STATE_FILE_VOID));
	scratch_drop(&scratch);
}

static void
a_damaged_roster_costs_no_record(void)
{
	scratch = scratch_make();
	scratch_file(&scratch, "db.record", "x");
	scratch_file(&scratch, STATE_FILE_ROSTER, "x");
	CHECK(IS_NE(start_as(2), 0) && !has_ended &&
	      scratch_has(&scratch, "db.record"));
	scratch_drop(&scratch);
}

static void
void_records_that_stay_keep_the_node_out(void)
{
	struct why sentence, remedy;
	char path[PATH_MAX + 32];

	scratch = scratch_make();
	scratch_file(&scratch, "db.record", "x");
	scratch_file(&scratch, STATE_FILE_VOID, "");
	snprintf(path, sizeof(path), "%s/db.record.former", scratch.datadir);
	CHECK_EQ(mkdir(path, 0700), 0);
	start_as(2);
	CHECK(!daemon_may_join(&keeper) &&
	      identity_problem(&keeper, &sentence, &remedy));
	CHECK_HAS(sentence.text, "db.record cannot be renamed");
	CHECK_EQ(rmdir(path), 0);
	start_as(2);
	CHECK(daemon_may_join(&keeper) && !scratch_has(&scratch, "db.record"));
	scratch_drop(&scratch);
}

static void
meet_cluster(uint32_t cluster, bool is_served)
{
	const struct introduction other = {
		{ .cluster = cluster, .node = 1, .installation = 10 }, is_served
	};
	unsigned char buf[256];
	struct wire_packet packet;
	struct remote_call call;

	CHECK_EQ(wire_open(buf,
		     MESSAGE_PUT(
			 buf, sizeof(buf), NULL, PACKET_INTRODUCTION, &other),
		     &packet),
	    WIRE_GOOD);
	/* As release 0.6.0 reads it. */
	CHECK(
	    MESSAGE_GET(&packet, PACKET_COMMAND, &call) && IS_EQ(call.node, 0));
	CHECK(identity_on_packet(&keeper, 1, &packet));
}

static void
records_of_two_clusters_never_mix(void)
{
	struct why sentence, remedy;

	scratch = scratch_make();
	start_as(2);
	keeper.identity.sent.roster.cluster = 7;
	meet_cluster(8, false);
	CHECK(identity_ignores(&keeper, 1) && !has_ended &&
	      identity_problem(&keeper, &sentence, &remedy));
	CHECK_HAS(sentence.text, "records of different clusters");
	CHECK_HAS(remedy.text, "gaussha prepare");
	meet_cluster(7, true);
	CHECK(!identity_ignores(&keeper, 1) && !has_ended);
	meet_cluster(8, true);
	CHECK(has_ended && scratch_has(&scratch, STATE_FILE_VOID));
	scratch_drop(&scratch);
}

CHECK_CASES(a_clone_sets_its_records_aside, a_damaged_roster_costs_no_record,
    void_records_that_stay_keep_the_node_out, records_of_two_clusters_never_mix)
