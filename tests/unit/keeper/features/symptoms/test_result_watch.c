/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/symptoms/result_watch.h"

#include "protocol/files.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;
static struct database database;
static struct moment now = { 1000000 };
static unsigned nreads;

static ssize_t
read_note(const char *directory, const char *name, char *buf, size_t size)
{
	(void)directory, (void)name, (void)size;
	nreads++;
	return (ssize_t)FILES_PUT((unsigned char *)buf, MONITOR_NOTE_BYTES_MAX,
	    NULL, STORED_NOTE, &(struct monitor_note){ .obstacle = "no room" });
}

/* This node is the standby.  Returns the obstacle in its report. */
static const char *
pass(unsigned seconds, bool is_receiving)
{
	static struct report primary = { .node = 1,
		.has_database = true,
		.running = true,
		.answered = true,
		.role = ROLE_PRIMARY };
	static struct report own = {
		.node = 2, .has_database = true, .running = true
	};
	static struct symptoms symptoms;

	own.receiving = is_receiving;
	while (seconds-- > 0) {
		now = moment_after(now, 1000);
		primary.counter = ++own.counter;
		(void)peers_post(&database.peers, &primary, now);
		(void)peers_post(&database.peers, &own, now);
		result_watch_tick(&database, now);
	}
	result_watch_report(&database, &symptoms);
	return symptoms.note.obstacle;
}

static void
the_note_is_read_only_while_the_node_lacks_its_stream(void)
{
	static const uint32_t nodes[] = { 1, 2 };

	lone_keeper_init(&keeper, NO_DIRECTORY);
	lone_io.small_file_read_head = read_note;
	database.keeper = &keeper;
	database.self = 2;
	database.is_registered = true;
	database.view.verdict.nvoters = 2;
	for (unsigned i = 0; i < 2; i++)
		database.view.verdict.voters[i].node = nodes[i];
	peers_regroup(&database.peers, nodes, 2);
	CHECK(IS_STR(pass(10, true), "") && IS_EQ(nreads, 0));
	CHECK_STR(pass(1, false), "no room");
	CHECK_STR(pass(10, false), "no room");
	CHECK_STR(pass(RESULT_STEADY_MS / 1000, true), "");
	nreads = 0;
	CHECK(IS_STR(pass(10, true), "") && IS_EQ(nreads, 0));
}

CHECK_CASES(the_note_is_read_only_while_the_node_lacks_its_stream)
