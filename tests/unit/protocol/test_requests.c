/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/requests.h"

#include <string.h>

#include "tests/unit/check.h"

/* The struct that 0.8.0 sends and expects. */
struct released {
	uint32_t version, kind;
	char database[64];
	struct request_registration registration;
	uint32_t deadline_ms;
	char cause[128], node[64];
	uint32_t action;
	char address[64];
	int64_t fenced_at_s;
	bool flag, is_reload;
	uint16_t monitor_s;
	struct qdevice_vote vote;
	union {
		struct qdevice_occasion occasion;
		struct lease_evidence evidence;
	};
	unsigned char extension[1024];
};

static const struct {
	struct request request;
	struct released released;
} samples[] = {
	{ { .kind = REQUEST_REGISTER,
	      .registers = { .is_anew = true, .monitor_s = 3, .held = 0x102 } },
	    { .flag = true, .monitor_s = 3, .action = 0x102 } },
	{ { .kind = REQUEST_REGISTER, .registers.is_reload = true },
	    { .is_reload = true } },
	{ { .kind = REQUEST_STAND_DOWN, .stays = true }, { .flag = true } },
	{ { .kind = REQUEST_GRANT_ASK,
	      .database = "db",
	      .grant = { 7, "why" } },
	    { .database = "db", .deadline_ms = 7, .cause = "why" } },
	{ { .kind = REQUEST_PAUSE, .is_paused = true }, { .flag = true } },
	{ { .kind = REQUEST_SWITCHOVER, .switchover = { "n2", "why", 7 } },
	    { .node = "n2", .cause = "why", .action = 7 } },
	{ { .kind = REQUEST_SWITCHOVER_TRIAL,
	      .switchover = { "n2", "why", 7 } },
	    { .node = "n2", .cause = "why", .action = 7 } },
	{ { .kind = REQUEST_FORCE, .switchover = { "n2", "why", 7 } },
	    { .node = "n2", .cause = "why", .action = 7 } },
	{ { .kind = REQUEST_STATUS, .only_surveys = true }, { .flag = true } },
	{ { .kind = REQUEST_VOTE_STATUS,
	      .vote = { .vote.nnodes = 2, .foreign_host = "2 a" } },
	    { .vote.nnodes = 2, .cause = "2 a" } },
	{ { .kind = REQUEST_OFF, .off = { "n2", "why", true, { .turn = 7 } } },
	    { .node = "n2",
		.cause = "why",
		.flag = true,
		.occasion.turn = 7 } },
	{ { .kind = REQUEST_FENCE,
	      .fence = { "n2", REQUEST_FENCE_ACTION_ISOLATE } },
	    { .node = "n2", .action = 2 } },
	{ { .kind = REQUEST_FENCE_GATE, .fence.node = "n2" },
	    { .node = "n2" } },
	{ { .kind = REQUEST_ADDRESS_ACQUIRE, .address = { "::1", "n2", 7 } },
	    { .address = "::1", .node = "n2", .fenced_at_s = 7 } },
	{ { .kind = REQUEST_ADDRESS_LEFT, .address.ip = "::1" },
	    { .address = "::1" } },
	{ { .kind = REQUEST_ADDRESS_CONFLICT, .address.ip = "::1" },
	    { .address = "::1" } },
	{ { .kind = REQUEST_TASK,
	      .task = { REQUEST_TASK_REBUILD, "n2", "n3" } },
	    { .action = 2, .node = "n2", .address = "n3" } },
	{ { .kind = REQUEST_NEW_PEER, .new_peer = { "::1", "::2" } },
	    { .node = "::1", .address = "::2" } },
	{ { .kind = REQUEST_SETTINGS, .settings_offset = 7 }, { .action = 7 } },
	{ { .kind = REQUEST_CLOSE, .close = { "omm", 5432, 3 } },
	    { .cause = "omm",
		.registration = { .port = 5432, .ndatabases = 3 } } },
	{ { .kind = REQUEST_DRAIN, .drain = { 7, 2000 } },
	    { .action = 7, .deadline_ms = 2000 } },
	{ { .kind = REQUEST_PARTS, .parts = { 7, 10, 20 } },
	    { .action = 7, .cause = "10 20" } },
	{ { .kind = REQUEST_REGION,
	      .region = { REQUEST_REGION_FOLLOW, true, "why" } },
	    { .action = 3, .flag = true, .cause = "why" } },
	{ { .kind = REQUEST_REMOTE, .remote = { 7, 2, 9 } },
	    { .action = 7, .cause = "2 9" } },
	{ { .kind = REQUEST_SOURCE, .wants_last_source = true },
	    { .flag = true } },
	{ { .kind = REQUEST_REBUILD_ERROR, .rebuild_error.ends_order = true },
	    { .flag = true } },
};

static struct request_frame frame;
static struct request got;

static void
the_bytes_of_each_request_are_those_of_080(void)
{
	static struct request_frame again;
	static struct released expected;

	CHECK_EQ(sizeof(frame), sizeof(expected));
	for (size_t i = 0; i < sizeof(samples) / sizeof(samples[0]); i++) {
		size_t n = request_put(&samples[i].request, &frame, NULL);

		memcpy(&expected, &samples[i].released, sizeof(expected));
		expected.version = 11;
		expected.kind = samples[i].request.kind;
		CHECK_EQ(n, offsetof(struct released, extension));
		CHECK(IS_MEM(&frame, &expected, n));
		CHECK(request_get(&frame, n, &got));
		CHECK_EQ(request_put(&got, &again, NULL), n);
		CHECK(IS_MEM(&again, &expected, n));
	}
}

#define CHECK_AT(type, member, offset) CHECK_EQ(offsetof(type, member), offset)

/* registry.c also stores these bytes. */
static void
a_registration_keeps_its_layout(void)
{
	CHECK_EQ(sizeof(struct request_sync_target), 16);
	CHECK_EQ(sizeof(struct request_registration), 2924);
	CHECK_AT(struct request_sync_target, zone, 0);
	CHECK_AT(struct request_sync_target, wanted, 4);
	CHECK_AT(struct request_sync_target, acks, 8);
	CHECK_AT(struct request_sync_target, least, 12);
	CHECK_AT(struct request_registration, node, 0);
	CHECK_AT(struct request_registration, datadir, 64);
	CHECK_AT(struct request_registration, regions, 688);
	CHECK_AT(struct request_registration, gausshome, 1088);
	CHECK_AT(struct request_registration, replication_access, 1860);
	CHECK_AT(struct request_registration, max_lag_bytes, 2108);
	CHECK_AT(struct request_registration, port, 2112);
	CHECK_AT(struct request_registration, watchdog, 2116);
	CHECK_AT(struct request_registration, zone, 2244);
	CHECK_AT(struct request_registration, zone_number, 2308);
	CHECK_AT(struct request_registration, city_number, 2312);
	CHECK_AT(struct request_registration, cascaded, 2316);
	CHECK_AT(struct request_registration, full, 2317);
	CHECK_AT(struct request_registration, preferences, 2318);
	CHECK_AT(struct request_registration, read_only_at, 2319);
	CHECK_AT(struct request_registration, ndatabases, 2320);
	CHECK_AT(struct request_registration, revive_s, 2324);
	CHECK_AT(struct request_registration, double_primary_s, 2328);
	CHECK_AT(struct request_registration, gateway_s, 2332);
	CHECK_AT(struct request_registration, sick, 2336);
	CHECK_AT(struct request_registration, wants_build, 2592);
	CHECK_AT(struct request_registration, metadatabase, 2593);
	CHECK_AT(struct request_registration, disk_warning, 2849);
	CHECK_AT(struct request_registration, local_access, 2850);
	CHECK_AT(struct request_registration, wal_limit, 2851);
	CHECK_AT(struct request_registration, sync_least, 2852);
	CHECK_AT(struct request_registration, nsync_targets, 2856);
	CHECK_AT(struct request_registration, sync_targets, 2860);
}

static void
a_tagged_value_follows_its_tag_and_its_size_without_padding(void)
{
	const struct __attribute__((packed)) {
		uint16_t tag, size;
		struct request_monitor monitor;
		uint16_t next_tag, next_size;
		uint8_t has_saved_rows;
	} sent = { 1, sizeof(sent.monitor), { .interval_s = 3 }, 3, 1, 1 };
	struct request request = { .kind = REQUEST_REGISTER,
		.registers.has_saved_rows = true };

	memcpy(&request.registers.monitor, (const char *)&sent + 4,
	    sizeof(sent.monitor));
	CHECK_EQ(request_put(&request, &frame, NULL),
	    offsetof(struct request_frame, extension) + sizeof(sent));
	CHECK(IS_MEM(frame.extension, &sent, sizeof(sent)));
	CHECK(request_get(&frame, sizeof(frame), &got));
	CHECK(got.registers.has_saved_rows &&
	      IS_EQ(got.registers.monitor.interval_s, 3));
}

static const char *
error_in(const void *extension, size_t size)
{
	frame = (struct request_frame){ .version = REQUEST_VERSION,
		.kind = REQUEST_REBUILD_ERROR };
	memcpy(frame.extension, extension, size);
	CHECK(request_get(&frame, sizeof(frame), &got));
	return got.rebuild_error.text;
}

static void
a_tagged_value_is_found_behind_an_unknown_one(void)
{
	const struct {
		uint16_t tag, size;
		char unknown[2];
		uint16_t next_tag, next_size;
		char text[4];
	} sent = { 1001, 2, "x", 2, 2, "no!" };

	CHECK_STR(error_in(&sent, sizeof(sent)), "no");
}

static void
no_value_reaches_beyond_the_extension(void)
{
	static struct {
		uint16_t tag, size;
		char text[sizeof(frame.extension) - 4];
	} sent = { .tag = 2, .size = sizeof(sent.text) };

	memset(sent.text, 'x', sizeof(sent.text));
	CHECK_EQ(strlen(error_in(&sent, sizeof(sent))),
	    sizeof(got.rebuild_error.text) - 1);
	sent.size++;
	CHECK_STR(error_in(&sent, sizeof(sent)), "");
}

static void
a_name_is_never_truncated(void)
{
	char name[REQUEST_NAME_MAX + 1] = "";
	struct why why;

	memset(name, 'x', REQUEST_NAME_MAX);
	CHECK_EQ(request_put(&(struct request){ .kind = REQUEST_STATUS,
				 .database = name },
		     &frame, &why),
	    0);
	CHECK_HAS(why.text, "the database's name is too long");
	CHECK_EQ(request_put(&(struct request){ .kind = REQUEST_FENCE,
				 .fence.node = name },
		     &frame, &why),
	    0);
	CHECK_HAS(why.text, "the node's name is too long");
}

static void
a_short_or_foreign_frame_is_refused(void)
{
	struct request request = { .kind = REQUEST_VOTE_STATUS };
	size_t n = request_put(&request, &frame, NULL);

	CHECK(
	    request_get(&frame, n, &got) && !request_get(&frame, n - 1, &got));
	frame.version++;
	CHECK(!request_get(&frame, n, &got));
	request.vote.vote.nnodes = QDEVICE_NODES_MAX + 1;
	CHECK(!request_get(&frame, request_put(&request, &frame, NULL), &got));
}

CHECK_CASES(the_bytes_of_each_request_are_those_of_080,
    a_registration_keeps_its_layout,
    a_tagged_value_follows_its_tag_and_its_size_without_padding,
    a_tagged_value_is_found_behind_an_unknown_one,
    no_value_reaches_beyond_the_extension, a_name_is_never_truncated,
    a_short_or_foreign_frame_is_refused)
